import Lessons
import Screen

/// What the lesson's panel says about the current step, and what can be done there.
struct LessonCard {
  /// Something that a key of the panel does.
  struct Option {
    var key: Key
    var name: String
    var effect: Menu.Effect
  }

  static let applyKey = Key.character("A")

  private let desk: LessonDesk
  private let keys: KeyMap
  private var play: LessonPlay { desk.play }

  /// True if the design is no longer the one that the lesson began with.
  private let hasTried: Bool

  private let fileError: String?
  init(_ desk: LessonDesk, _ keys: KeyMap, hasEdits: Bool = false, fileError: String? = nil) {
    self.fileError = fileError
    (self.desk, self.keys) = (desk, keys)
    hasTried = hasEdits || desk.play.lesson.designs.first?.bytes.elementsEqual(desk.design.utf8) == false
  }

  var place: String { "\(play.position + 1)/\(play.lesson.steps.count)" }
  var panelKey: String { keys.keyName(of: .lesson) }

  // MARK: What to read

  var task: StyledLine {
    switch play.stage {
    case .open: LessonText(keys).line(play.step.task, Style(.accent))
    case .asked: StyledLine("Answer the question.", Style(.accent))
    case .done where play.step.challenge != nil && play.verdict?.score == nil:
      LessonText(keys).line(play.step.task, Style(.accent))
    case .done where play.step.challenge != nil: StyledLine("The challenge is solved.", Style(.good, bold: true))
    case .done: StyledLine(play.isLast ? "The lesson is done." : "This step is done.", Style(.good, bold: true))
    }
  }

  /// The question and each choice, while the learner has yet to guess.
  var guess: [StyledLine] {
    play.takesGuess
      ? [LessonText(keys).line("Guess first. \(play.step.question?.text ?? "")", Style(.plain, bold: true))]
        + choiceLines : []
  }

  /// - Parameter isSpacious: false in a low panel, where a question needs the room of the text before it.
  func page(isSpacious: Bool) -> Page {
    var page = Page()
    switch play.stage {
    case _ where play.step.challenge != nil: addChallenge(to: &page)
    case .open:
      page.add(lines(play.step.text))
      addEdit(to: &page)
      if let guess = play.guess {
        page.add(lines("Your guess: \(play.step.question?.choices[guess].text ?? "")", Style(.accent)))
      }
    case .asked:
      if isSpacious || play.step.goal == nil { page.add(lines(play.step.text, Style(.muted))) }
      addQuestion(to: &page)
    case .done: addEnd(to: &page)
    }
    for (position, hint) in play.step.hints.prefix(play.stage == .done ? 0 : play.hints).enumerated() {
      page.add(lines("Hint \(position + 1): \(hint)", Style(.accent)))
    }
    page.add(lines(warning, Style(.warning)))
    return page
  }

  private var choices: [LessonStep.Question.Choice] { desk.choices }

  private var warning: String {
    switch desk.turn {
    case .deadEnd(let text, let branch):
      "\(text)\nYou are back where the step began."
        + (branch.map { " Your attempt is kept as the run \($0)." } ?? "")
    case .answered(let answer, .wrong(let reason)): "No, it is not \"\(answer)\". \(reason ?? "Look again.")"
    case .trouble(let message): message
    case .step, .hint, .edited, .judged, .nearMiss, .reached, .answered(_, .right), .answered(_, .guessed), .solved:
      desk.nearMiss ?? play.wrongGuess ?? ""
    }
  }

  private func addQuestion(to page: inout Page) {
    page.add(lines(play.step.question?.text ?? "", Style(.plain, bold: true)))
    page.add(rows: choiceLines)
  }

  private var choiceLines: [StyledLine] {
    choices.enumerated().map {
      StyledLine(pieces: [.init(" \($0 + 1)  ", Style(.accent, bold: true))] + LessonText(keys).line($1.text).pieces)
    }
  }

  /// Once the learner has tried something, its verdict comes before the situation.
  private func addChallenge(to page: inout Page) {
    guard let challenge = play.step.challenge else { return }
    if let fileError { return page.add([StyledLine("Your file cannot be read: \(fileError)", Style(.bad))]) }
    let isSolved = play.verdict?.score != nil
    let text =
      play.verdict == nil && challenge.unit == .edits ? "Judging ..." : play.verdictLines.joined(separator: "\n")
    let verdict = lines(text, Style(isSolved ? .good : .warning))
    let isFirst = hasTried || challenge.unit == .faults
    if isFirst { page.add(verdict) }
    guard !isSolved else { return addEnd(to: &page) }
    page.add(lines(play.step.text))
    page.add(lines(challenge.terms))
    if !isFirst { page.add(verdict) }
    guard challenge.unit == .edits else { return }
    page.add(lines("<whatIf> edits here, <editSource> in your editor, and <check> lists the runs.", Style(.muted)))
    page.add(desk.path.map { [StyledLine("Each save of \($0) is judged.", Style(.muted))] } ?? [])
  }

  private func addEdit(to page: inout Page) {
    guard !desk.edit.isEmpty else { return }
    page.add([StyledLine("The edit:", Style(.plain, bold: true))])
    page.add(
      rows: desk.edit.map { StyledLine(" \($0.mark) \($0.text)", Style(["+": .good, "-": .bad][$0.mark] ?? .muted)) })
  }

  /// What the step means; at the end of the lesson, what all of it does.
  private func addEnd(to page: inout Page) {
    if case .solved(let answer) = desk.turn {
      // The last hint names the exact keys.
      let how = play.step.hints.last.map { " \($0)" } ?? ""
      page.add(lines("The solution has been played.\(how)", Style(.accent)))
      if let answer { page.add(lines("The answer is \(answer).", Style(.accent))) }
    } else if play.step.challenge == nil {
      let isGuessed = play.guess != nil && desk.turn == .reached
      page.add([
        StyledLine(
          play.step.question == nil ? "Done." : isGuessed ? "You guessed right." : "Right.", Style(.good, bold: true))
      ])
    }
    page.add(lines(play.step.done))
    guard play.isLast else { return }
    page.add(lines(play.lesson.aha, Style(.plain, bold: true)))
    if let next = desk.next { page.add([StyledLine("Next: \(next)", Style(.accent))]) }
    let readings = play.lesson.readings.map { reading in
      switch reading {
      case .explain(let term): "- headway explain \(term.contains(" ") ? "'\(term)'" : term)"
      case .source(let source, let reason): "- \(source)" + (reason.isEmpty ? "" : ": \(reason)")
      }
    }
    if !readings.isEmpty { page.add((["Further reading:"] + readings).map { StyledLine($0, Style(.muted)) }) }
  }

  private func lines(_ text: String, _ style: Style = .plain) -> [StyledLine] {
    text.isEmpty ? [] : LessonText(keys).lines(text, style)
  }

  // MARK: What to do

  /// The keys of the panel. Enter does the first one that is named after it.
  var options: [Option] {
    func option(_ key: Unicode.Scalar, _ name: String, _ wish: LessonWish) -> Option {
      Option(key: .character(key), name: name, effect: .command(.lesson(wish)))
    }
    let leaving = [option("a", "again", .again), Option(key: .character("l"), name: "leave", effect: .action(.close))]
    guard play.stage != .done else {
      if !play.isLast { return [option("n", "next step", .goOn)] + leaving }
      return desk.next == nil ? leaving.reversed() : [option("n", "next lesson", .nextLesson)] + leaving
    }
    var options = answers
    if play.stage == .asked, choices.isEmpty {
      options.append(Option(key: .character("w"), name: "type the answer", effect: .prompt(Prompt(.answer))))
    }
    if !desk.edit.isEmpty {
      options.append(Option(key: Self.applyKey, name: "apply this edit", effect: .command(.lesson(.apply))))
    }
    if play.step.search != nil { options.append(option("s", "run the search", .search)) }
    if play.hints < play.step.hints.count { options.append(option("h", "hint", .hint)) }
    return options + [option("p", "solution", .solution)] + leaving
  }

  var answers: [Option] {
    choices.indices.map {
      Option(
        key: .character(Unicode.Scalar(UInt8(ascii: "1") + UInt8($0))), name: "", effect: .command(.lesson(.choose($0)))
      )
    }
  }

  /// What Enter does in the panel; nil where it only returns the keys to the lab.
  private var mainOption: Option? {
    switch play.stage {
    case .open: play.step.search == nil && desk.edit.isEmpty ? nil : options.first { !$0.name.isEmpty }
    case .asked: choices.isEmpty ? options.first : nil
    case .done: options.first
    }
  }

  /// What Enter does once the text is read. In the lab it never applies an edit, which could replace the learner's.
  var enterOption: Option? {
    guard !desk.hasKeys else { return mainOption }
    return mainOption.flatMap { $0.key == Self.applyKey || play.stage == .done && !desk.isStepOver ? nil : $0 }
  }

  /// The keys to show, as they have to be pressed now.
  ///
  /// - Parameters:
  ///   - enter: what has to be pressed for the lesson to get an Enter.
  ///   - hasMore: true while there is text below the visible part.
  func hints(enter: String, hasMore: Bool) -> [KeyBar.Hint] {
    let onward = hasMore ? "read on" : enterOption?.name
    var hints = onward.map { [KeyBar.Hint(key: enter, name: $0)] } ?? []
    if !choices.isEmpty {
      hints.append(KeyBar.Hint(key: "1-\(choices.count)", name: play.takesGuess ? "guess" : "answer"))
    }
    let others = options.filter { !$0.name.isEmpty && $0.name != onward }
    if desk.hasKeys {
      return hints + others.map { KeyBar.Hint(key: $0.key.name, name: $0.name) }
        + [KeyBar.Hint(key: panelKey, name: "back to the lab")]
    }
    if choices.isEmpty, let apply = others.first(where: { $0.key == Self.applyKey }) {
      let prefix = keys.action(for: apply.key) == nil ? "" : panelKey + " "
      hints.append(KeyBar.Hint(key: prefix + apply.key.name, name: apply.name))
      hints.append(KeyBar.Hint(key: keys.keyName(of: .whatIf), name: "edit it yourself"))
    }
    return hints + (desk.isStepOver ? [] : [KeyBar.Hint(key: panelKey, name: play.stage == .done ? "more" : "hints")])
  }
}

extension AppState {
  /// What a search on the log bench tells. Its pictures have columns, which no line may leave.
  static func searchPage(_ lines: [String]) -> Menu {
    let item = Menu.Item(key: .escape, label: "back", effect: nil, hint: "back")
    var menu = Menu(title: "What the search found", items: [item])
    menu.page.add(rows: lines.map { StyledLine($0) })
    return menu
  }
}
