import Documents
import GraphFile
import LogBench
import Primitives

extension Lesson {
  /// What a lesson's own file is called.
  public static let fileName = "lesson.yaml"

  /// `02-break-it` is lesson 2, `break-it`; a folder without a number is a lesson outside of the course.
  public static func name(ofFolder folder: String) -> (number: Int?, id: String) {
    let digits = folder.prefix { $0.isASCII && $0.isNumber }
    guard let number = Int(digits), folder.dropFirst(digits.count).first == "-" else { return (nil, folder) }
    return (number, String(folder.dropFirst(digits.count + 1)))
  }

  /// Reads a lesson from the files of its folder.
  ///
  /// - Parameters:
  ///   - folder: its name alone: `02-break-it`.
  ///   - designs: every other YAML file of the folder, sorted by name.
  /// - Returns: the lesson, or everything that is wrong with it, in the order of the file.
  public static func read(
    _ bytes: [UInt8], folder: String, designs: [File]
  ) -> (lesson: Lesson?, mistakes: [LessonMistake]) {
    let (lesson, diagnostics) = decode(bytes, folder: folder, designs: designs)
    guard lesson == nil else { return (lesson, []) }
    let source = TextGuard.clean(bytes, file: fileName, isForeign: true).source
    let causes = PastedText.explain(diagnostics, of: source) { decode($0, folder: folder, designs: designs).errors }
    let mistakes = causes.map { cause in
      // The hint for an empty file is about designs.
      let hint = cause.code == DiagnosticCode.emptyFile.rawValue ? nil : cause.hint
      return LessonMistake(
        line: cause.span.line, column: cause.span.column, cause.message + (hint.map { "; " + $0 } ?? ""))
    }
    return (nil, mistakes)
  }

  private static func decode(_ bytes: [UInt8], folder: String, designs: [File]) -> (
    lesson: Lesson?, errors: [Diagnostic]
  ) {
    let (document, diagnostics) = YamlDocument.readForeign(bytes, file: fileName)
    guard let document else { return (nil, diagnostics) }
    var reader = LessonReader(designs: designs)
    var lesson = reader.lesson(document, folder)
    var fingerprinter = Fingerprinter()
    for file in [File(name: fileName, bytes: bytes)] + designs {
      fingerprinter.feed(name: file.name)
      fingerprinter.feed(name: String(decoding: file.bytes, as: UTF8.self))
    }
    lesson.contentHash = fingerprinter.value
    lesson.designHash = lesson.designs.first.map(LessonFingerprints.ofDesign) ?? 0
    let mistakes = reader.mistakes.sorted { ($0.line, $0.column) < ($1.line, $1.column) }
    let errors = mistakes.map {
      let span = SourceSpan(line: $0.line, column: $0.column, endLine: $0.line, endColumn: $0.column)
      return Diagnostic(code: .wrongType, message: $0.message, span: span)
    }
    return (errors.isEmpty ? lesson : nil, errors)
  }
}

/// Makes a lesson of a document, and collects what is wrong with it.
struct LessonReader {
  let designs: [Lesson.File]
  var mistakes: [LessonMistake] = []

  init(designs: [Lesson.File]) { self.designs = designs }

  mutating func report(_ message: String, at item: Item) {
    mistakes.append(LessonMistake(line: item.line, column: item.column, message))
  }

  /// Tells of keys that nobody reads.
  mutating func expect(_ keys: [String], in item: Item, of what: String) {
    if item.pairs == nil { report("\(what) must be a map with \(keys.joined(separator: ", "))", at: item) }
    for entry in item.entries() where !keys.contains(entry.name) {
      report("\(what) has no `\(entry.name)`; it has \(keys.joined(separator: ", "))", at: entry.key)
    }
  }

  mutating func text(_ key: String, of item: Item, isNeeded: Bool = true) -> String {
    guard let value = item[key] else {
      if isNeeded { report("`\(key)` is missing here", at: item) }
      return ""
    }
    guard let text = value.text else {
      report("`\(key)` must be a string", at: value)
      return ""
    }
    let trimmed = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    return trimmed.reversed().drop { $0.isEmpty }.reversed().joined(separator: "\n")
  }

  /// One text or a list of them.
  mutating func texts(_ key: String, of item: Item) -> [String] {
    guard let value = item[key] else { return [] }
    if let text = value.text { return [text] }
    return (value.elements ?? []).compactMap { element in
      if element.text == nil { report("`\(key)` must be a list of strings", at: element) }
      return element.text
    }
  }

  private mutating func flag(_ key: String, of item: Item) -> Bool {
    guard let value = item[key] else { return false }
    let flag = value.text.flatMap(Spelling.flag)
    if flag == nil { report("`\(key)` must be `true` or `false`", at: value) }
    return flag == true
  }

  // MARK: The lesson

  mutating func lesson(_ document: Item, _ folder: String) -> Lesson {
    expect(
      ["title", "summary", "about", "minutes", "needs", "design", "own", "steps", "aha", "read"], in: document,
      of: "a lesson")
    let (number, id) = Lesson.name(ofFolder: folder)
    var lesson = Lesson(id: id, number: number)
    lesson.title = text("title", of: document)
    lesson.summary = text("summary", of: document)
    lesson.about = texts("about", of: document)
    lesson.needs = texts("needs", of: document)
    lesson.aha = text("aha", of: document)
    lesson.isAboutAny = flag("own", of: document)
    if let minutes = document["minutes"] {
      if let number = minutes.text.flatMap({ Int($0) }), (1...600).contains(number) {
        lesson.minutes = number
      } else {
        report("`minutes` must be a number", at: minutes)
      }
    }
    lesson.readings = (document["read"]?.elements ?? []).compactMap { reading($0) }
    let steps = document["steps"]?.elements ?? []
    if steps.isEmpty { report("a lesson needs a list of `steps`", at: document["steps"] ?? document) }
    lesson.steps = steps.map { step($0) }
    let needsDesign = document["design"] != nil || steps.isEmpty || steps.contains { $0["log"] == nil }
    if needsDesign { lesson.designs = orderedDesigns(document) }
    if let challenge = steps.compactMap({ $0["challenge"] }).first, steps.count > 1 || lesson.isAboutAny {
      report("a challenge is a lesson of one step, on its own design", at: challenge)
    }
    return lesson
  }

  /// The design that the lesson begins with comes first.
  private mutating func orderedDesigns(_ document: Item) -> [Lesson.File] {
    guard let first = design("design", of: document) else { return designs }
    return [first] + designs.filter { $0.name != first.name }
  }

  private mutating func design(_ key: String, of item: Item) -> Lesson.File? {
    let name = text(key, of: item)
    let design = designs.first { $0.name == name }
    if design == nil, !name.isEmpty {
      let known = designs.isEmpty ? "none" : designs.map(\.name).joined(separator: ", ")
      report("the folder has no design `\(name)`; it has \(known)", at: item[key] ?? item)
    }
    return design
  }

  private mutating func reading(_ item: Item) -> Lesson.Reading? {
    if let term = item["explain"]?.text { return .explain(term) }
    expect(["source", "for"], in: item, of: "something to read")
    return .source(text("source", of: item), for: text("for", of: item))
  }

  // MARK: A step

  private mutating func step(_ item: Item) -> LessonStep {
    expect(
      [
        "say", "task", "begin", "goal", "ask", "answer", "value", "within", "bench", "dead_end", "hints", "solution",
        "done", "choices", "edit", "view", "guess", "ask_first", "log", "beside", "challenge",
      ], in: item, of: "a step")
    var step = LessonStep(line: item.line)
    step.goalHash = LessonFingerprints.ofStep(item)
    step.text = text("say", of: item)
    step.task = text("task", of: item)
    step.done = text("done", of: item)
    step.hints = texts("hints", of: item)
    step.begin = moves("begin", of: item)
    step.solution = moves("solution", of: item)
    step.goal = item["goal"].flatMap { expression($0) }
    step.question = question(item)
    step.isGuess = flag("guess", of: item)
    if item["edit"] != nil { step.edit = design("edit", of: item) }
    for case .show(let view) in step.begin { step.view = view }
    if let name = item["view"] {
      do throws(LessonMistake) { step.view = try Move.view(name.text ?? "") } catch { report(error.message, at: name) }
    }
    if step.goal == nil, step.question == nil, item["goal"] == nil, item["ask"] == nil, item["challenge"] == nil {
      report("a step needs a `goal` or an `ask`", at: item)
    }
    step.asksFirst = flag("ask_first", of: item)
    if step.asksFirst, item["choices"] == nil { report("`ask_first` needs `choices`", at: item) }
    step.challenge = item["challenge"].flatMap { challenge($0, of: item) }
    step.log = item["log"].flatMap { log($0) }
    if item["beside"] != nil {
      step.beside = item["log"] == nil ? design("beside", of: item)?.name : kind("beside", of: item)?.rawValue
    }
    step.search = item["bench"].flatMap { search($0) }
    if let end = item["dead_end"] {
      step.deadEnds = (end.pairs == nil ? end.elements ?? [] : [end]).compactMap { deadEnd($0) }
    }
    return step
  }

  private mutating func question(_ item: Item) -> LessonStep.Question? {
    guard let ask = item["ask"] else {
      if let choices = item["choices"] { report("`choices` needs an `ask`", at: choices) }
      return nil
    }
    let (question, choices) = (text("ask", of: item), item["choices"].map { answerChoices($0) } ?? [])
    if let value = item["value"] {
      var tolerance = 0.0
      if let within = item["within"] {
        guard let number = within.text.flatMap({ Double($0) }), number >= 0 else {
          report("`within` must be a number: the tolerance of an answer", at: within)
          return nil
        }
        tolerance = number
      }
      return expression(value).map {
        LessonStep.Question(text: question, answer: .value($0, within: tolerance), choices: choices)
      }
    }
    var answers = texts("answer", of: item)
    if answers.isEmpty { answers = choices.filter { $0.objection == nil }.map(\.text) }
    if answers.isEmpty, item["choices"] == nil {
      report("a question needs `choices`, an `answer`, or a `value` to compare with", at: ask)
    }
    return LessonStep.Question(text: question, answer: .words(answers), choices: choices)
  }

  private mutating func answerChoices(_ list: Item) -> [LessonStep.Question.Choice] {
    let choices = (list.elements ?? []).map { item in
      guard item["right"] == nil else {
        expect(["right"], in: item, of: "a right answer")
        return LessonStep.Question.Choice(text: text("right", of: item))
      }
      expect(["right", "wrong", "because"], in: item, of: "a choice")
      return LessonStep.Question.Choice(text: text("wrong", of: item), objection: text("because", of: item))
    }
    // Each has a digit for its key.
    if !(2...9).contains(choices.count) {
      report("`choices` must be a list of 2 to 9 answers", at: list)
    } else if choices.allSatisfy({ $0.objection != nil }) {
      report("one of the `choices` must be `right`", at: list)
    }
    return choices
  }

  private mutating func deadEnd(_ item: Item) -> LessonStep.DeadEnd? {
    expect(["when", "say", "way"], in: item, of: "a dead end")
    let (text, way) = (text("say", of: item), moves("way", of: item))
    guard let when = item["when"] else {
      report("a dead end needs a `when`", at: item)
      return nil
    }
    return expression(when).map { LessonStep.DeadEnd(when: $0, text: text, way: way) }
  }

  private mutating func expression(_ item: Item) -> Expression? {
    guard let text = item.text else {
      report("expected an expression, such as `seen(DUP) >= 1`", at: item)
      return nil
    }
    do throws(LessonMistake) {
      return try Expression(text)
    } catch {
      mistakes.append(LessonMistake(line: item.line, column: item.column + error.column - 1, error.message))
      return nil
    }
  }

  /// Each is a text, or a map of its word to what it takes: `{fault: {crash: pay}}`.
  private mutating func moves(_ key: String, of item: Item) -> [Move] {
    (item[key]?.elements ?? []).compactMap { element in
      let text: String
      if let entry = element.entries().first, element.entries().count == 1 {
        text = "\(entry.name) \(entry.value.text ?? FlowText.text(of: entry.value))"
      } else if let line = element.text {
        text = line
      } else {
        report("a move must be a word, or a word with its argument: `{go: end}`", at: element)
        return nil
      }
      do throws(LessonMistake) {
        return try Move(text)
      } catch {
        report(error.message, at: element)
        return nil
      }
    }
  }

}
