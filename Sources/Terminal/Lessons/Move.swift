/// Something that a lesson does in the lab, or a learner who types instead of pressing keys.
///
/// A line of words: `until seen(DUP) >= 1`, `fault {crash: pay}`, `check`.
public enum Move: Equatable, Sendable {
  public enum Goal: Equatable, Sendable {
    case start, end
    case step(Int)
  }

  /// Forward; back where it is negative.
  case step(Int)
  case go(Goal)
  /// The next event that matters, or the one before.
  case next, previous
  case until(Expression)
  case fault(String)
  /// Nil: everything.
  case heal(String?)
  case quiet
  /// By a part of the line that offers it.
  case input(String)
  case choose(String)
  /// An option of a `choose`, or of a wait `from: outside`.
  case decide(String)
  /// A scenario, or the calm run.
  case run(String)
  case branch(String)
  case undo, redo
  case select(String)
  case show(View)
  case check, why
  /// The run of something that the last check found.
  case finding(String)
  /// Another design of the lesson.
  case design(String)
  /// The edit that the step offers.
  case apply
  case bench
  case answer(String)
}

/// What a learner can open, as lessons name it.
public enum View: String, CaseIterable, Sendable {
  case graph, inspector, time, log, events, lanes, properties, progress, coupling, why, check, compare, load
  case anatomy, boundaries
}

/// The words of moves, for readers, help texts and what typed words could have meant.
public enum MoveWord: String, CaseIterable, Sendable {
  case step, back, go, next, previous, until, fault, heal, quiet, input, choose, run, branch, undo, redo, select, show
  case check, why, finding, design, apply, bench, answer, decide

  /// What stands behind the word; in brackets where it may be left out.
  public var argument: String {
    switch self {
    case .step, .back: "[NUMBER]"
    case .go: "STEP|start|end"
    case .until: "GOAL"
    case .fault: "{crash: PLACE}"
    case .heal: "[PLACE]"
    case .input: "[TEXT]"
    case .choose, .answer: "TEXT"
    case .run: "SCENARIO|calm"
    case .branch, .decide: "NAME"
    case .select: "PLACE"
    case .show: "VIEW"
    case .finding: "CODE"
    case .design: "FILE"
    case .next, .previous, .quiet, .undo, .redo, .check, .why, .apply, .bench: ""
    }
  }

  /// At most 60 characters.
  public var help: String {
    switch self {
    case .step: "Go forward, one step or several"
    case .back: "Go back, one step or several"
    case .go: "Go to a step of this run"
    case .next: "Go to the next notable event"
    case .previous: "Go to the previous notable event"
    case .until: "Go forward to the first step at which this is true"
    case .fault: "Inject a fault, in graph file syntax; by default now"
    case .heal: "Heal all faults, or those of one node or channel"
    case .quiet: "Heal all faults, and cancel the planned ones"
    case .input: "Send an external trigger, timer or signal"
    case .choose: "Run the matching enabled action next"
    case .decide: "Pick the answer of the person or the model"
    case .run: "Run the design from its start"
    case .branch: "Show another run"
    case .undo: "Undo the last action"
    case .redo: "Redo the last undone action"
    case .select: "Select a node or a channel"
    case .show: "Show a view: events, inspector, log, coupling, ..."
    case .check: "Check the design with every single fault"
    case .why: "Show the steps that led to the violation"
    case .finding: "Show the run of a finding of the check"
    case .design: "Switch to another design of this lesson"
    case .apply: "Apply the edit that this step offers"
    case .bench: "Run this step's search on the log bench"
    case .answer: "Answer the question"
    }
  }
}

extension Move {
  /// - Throws: what is wrong, at a column of the text.
  public init(_ text: String) throws(LessonMistake) {
    let blank = text.firstIndex(of: " ") ?? text.endIndex
    let name = String(text[..<blank])
    let start = text[blank...].firstIndex { $0 != " " } ?? text.endIndex
    guard let word = MoveWord(rawValue: name) else {
      let known = MoveWord.allCases.map(\.rawValue).joined(separator: ", ")
      throw LessonMistake(line: 1, "there is no move `\(name)`; there are \(known)")
    }
    let column = text.distance(from: text.startIndex, to: start) + 1
    let words = text[start...].split(separator: " ").joined(separator: " ")
    do {
      self = try Self.move(word, words)
    } catch {
      throw LessonMistake(line: 1, column: column + error.column - 1, error.message)
    }
  }

  private static func move(_ word: MoveWord, _ rest: String) throws(LessonMistake) -> Move {
    if rest.isEmpty, !word.argument.isEmpty, !word.argument.hasPrefix("[") {
      throw LessonMistake(line: 1, "`\(word.rawValue)` needs an argument: \(word.rawValue) \(word.argument)")
    }
    if !rest.isEmpty, word.argument.isEmpty { throw LessonMistake(line: 1, "`\(word.rawValue)` takes no argument") }
    switch word {
    case .step: return .step(try count(rest))
    case .back: return .step(-(try count(rest)))
    case .go: return .go(try goal(rest))
    case .next: return .next
    case .previous: return .previous
    case .until: return .until(try Expression(rest))
    case .fault: return .fault(rest)
    case .heal: return .heal(rest.isEmpty ? nil : rest)
    case .quiet: return .quiet
    case .input: return .input(rest)
    case .choose: return .choose(rest)
    case .decide: return .decide(rest)
    case .run: return .run(rest)
    case .branch: return .branch(rest)
    case .undo: return .undo
    case .redo: return .redo
    case .select: return .select(rest)
    case .show: return .show(try view(rest))
    case .check: return .check
    case .why: return .why
    case .finding: return .finding(rest)
    case .design: return .design(rest)
    case .apply: return .apply
    case .bench: return .bench
    case .answer: return .answer(rest)
    }
  }

  private static func count(_ text: String) throws(LessonMistake) -> Int {
    if text.isEmpty { return 1 }
    guard let count = Int(text), (1...1_000_000).contains(count) else {
      throw LessonMistake(line: 1, "`\(text)` is not a number of steps")
    }
    return count
  }

  private static func goal(_ text: String) throws(LessonMistake) -> Goal {
    if text == "start" { return .start }
    if text == "end" { return .end }
    guard let step = Int(text), step >= 0 else {
      throw LessonMistake(line: 1, "`\(text)` is neither a step, nor `start` or `end`")
    }
    return .step(step)
  }

  static func view(_ text: String) throws(LessonMistake) -> View {
    guard let view = View(spelled: text) else {
      let known = View.allCases.map(\.rawValue).joined(separator: ", ")
      throw LessonMistake(line: 1, "there is no view `\(text)`; there are \(known)")
    }
    return view
  }
}

extension Move {
  /// As it can be typed.
  public var text: String {
    switch self {
    case .step(let count): count < 0 ? "back \(-count)" : "step \(count)"
    case .go(.start): "go start"
    case .go(.end): "go end"
    case .go(.step(let step)): "go \(step)"
    case .next: "next"
    case .previous: "previous"
    case .until(let expression): "until \(expression.text)"
    case .fault(let text): "fault \(text)"
    case .heal(let place): place.map { "heal \($0)" } ?? "heal"
    case .quiet: "quiet"
    case .input(let text): text.isEmpty ? "input" : "input \(text)"
    case .choose(let text): "choose \(text)"
    case .decide(let name): "decide \(name)"
    case .run(let name): "run \(name)"
    case .branch(let name): "branch \(name)"
    case .undo: "undo"
    case .redo: "redo"
    case .select(let name): "select \(name)"
    case .show(let view): "show \(view.rawValue)"
    case .check: "check"
    case .why: "why"
    case .finding(let code): "finding \(code)"
    case .design(let name): "design \(name)"
    case .apply: "apply"
    case .bench: "bench"
    case .answer(let text): "answer \(text)"
    }
  }
}
