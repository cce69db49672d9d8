public import LogBench
import Text

/// What happened to one log on the bench, for people: what was ordered, the steps with what they changed in the
/// picture, and what it comes to.
public struct BenchText {
  private let outcome: BenchOutcome
  /// A saved run has no search to tell of.
  private let isReplay: Bool
  private let picture: BenchPictureText
  private var report: BenchReport { outcome.report }

  init(_ outcome: BenchOutcome, isReplay: Bool = false) {
    self.outcome = outcome
    self.isReplay = isReplay
    let report = outcome.report
    picture = BenchPictureText([report.start] + report.told.map(\.picture))
  }

  public static func bytes(of outcome: BenchOutcome, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    BenchText(outcome).write(to: &text)
    return text.bytes
  }

  func write(to text: inout StyledText) {
    writeOrder(to: &text)
    writeSteps(to: &text)
    writeSummary(to: &text)
  }

  /// The picture after some steps of a saved run.
  ///
  /// - Parameter step: 0 is the start; there is no step after the last.
  public static func picture(of outcome: BenchOutcome, step: Int, style: TextStyle) -> [UInt8] {
    let page = BenchText(outcome, isReplay: true)
    let steps = outcome.report.told
    precondition((0...steps.count).contains(step), "a step of the run")
    var text = StyledText(style: style)
    page.writeOrder(to: &text)
    text.line()
    text.line("step \(step)/\(steps.count)", .strong)
    if step > 0 { page.writeAction(of: steps[step - 1], step, to: &text) }
    page.picture.write(step == 0 ? outcome.report.start : steps[step - 1].picture, to: &text)
    return text.bytes
  }

  // MARK: What was ordered

  private func writeOrder(to text: inout StyledText) {
    let order = report.order
    var parts = [isReplay ? "saved run" : words(for: order.mode)]
    if !isReplay, order.mode != .exhaustive, order.mode != .run || order.script == nil {
      parts.append("seed \(order.seed)")
    }
    text.title(order.kind.rawValue, parts)
    let settings = order.kind.settings.map(\.name)
    let chosen = report.configuration.filter { settings.contains($0.name) }.map(\.words)
    if !chosen.isEmpty { line("set", [chosen.joined(separator: " ")], to: &text) }
    if !report.weakened.isEmpty {
      text.line("WEAKENED: " + report.weakened.map(\.words).joined(separator: " "), .bad)
    }
    var bounds = Budget.allCases.filter { order.limits[$0] > 0 }.map { "\($0.name) \(order.limits[$0])" }
    if let late = order.lateAnswers { bounds.append("late-answers \(late)") }
    line("bounds", bounds.isEmpty ? ["nothing"] : bounds, to: &text)
    if order.clients != 1 { line("clients", ["\(order.clients)"], to: &text) }
    if order.mode == .exhaustive { line("without", order.reductions.turnedOff, to: &text) }
    for warning in report.warnings { line("warning", [warning], ink: .warning, to: &text) }
  }

  private func words(for mode: BenchOrder.Mode) -> String {
    guard let script = report.order.script else { return mode.words }
    return mode == .run ? "the script \(script.name)" : "\(mode.words) after the script \(script.name)"
  }

  private func line(_ label: String, _ words: [String], ink: Ink = .plain, to text: inout StyledText) {
    guard !words.isEmpty else { return }
    text.add(label, padded: 10, .muted)
    text.line(benchWords(words.joined(separator: ", "), text.style), ink)
  }

  // MARK: Steps

  private func writeSteps(to text: inout StyledText) {
    text.line()
    let steps = report.told
    guard !steps.isEmpty || report.order.mode == .run else { return }
    picture.write(report.start, to: &text)
    for line in BenchPictureText.legend + report.order.kind.abbreviations {
      text.line(benchWords(line, text.style), indent: 8, .muted)
    }
    text.line()
    var before = report.start
    for (number, step) in steps.enumerated() {
      writeAction(of: step, number + 1, to: &text)
      picture.write(step.picture, after: before, to: &text)
      before = step.picture
    }
    text.line()
  }

  private func writeAction(of step: BenchStep, _ number: Int, to text: inout StyledText) {
    text.add("\(number)", rightAligned: 4, .muted)
    text.blanks(2)
    let style = text.style
    let isASCII = style.glyphs == .ascii
    switch step.shape {
    case .message(let from, let to, let label):
      text.add("\(from) \(isASCII ? "->" : "→") \(to)", padded: actorWidth, .accent)
      text.line(benchWords(label, style))
    case .lost(let from, let to, let label):
      text.add("\(from) \(isASCII ? "-x" : "✗") \(to)", padded: actorWidth, .bad)
      text.line("\(benchWords(label, style))  (lost)")
    case .note(let machine, let label):
      text.add(machine, padded: actorWidth, .accent)
      text.line(benchWords(label, style))
    }
    for observation in step.observations {
      text.add(.happened, indent: 6, .strong)
      text.line(" \(benchWords(observation, style))", .strong)
    }
    for law in step.broken {
      text.add(.wrong, indent: 6, .bad)
      text.line(" \(law.id) \(law.name): \(benchWords(law.message, style))", .bad)
    }
  }

  private var actorWidth: Int { 2 * widest(report.machines) + 6 }

  // MARK: What it comes to

  private func writeSummary(to text: inout StyledText) {
    let finding = report.finding
    if let violation = finding.violation {
      line("broken", ["\(violation.law.id) \(violation.law.name): \(violation.law.message)"], ink: .bad, to: &text)
      if finding.brokenLaws.count > 1 { line("violated", finding.brokenLaws, ink: .bad, to: &text) }
      if !violation.isWithinTolerance {
        line("note", ["this took more faults than the unweakened protocol claims to tolerate"], to: &text)
      }
    }
    line("explored", lookedAt, to: &text)
    if finding.acknowledging == 0, finding.violation == nil, report.order.limits[.appends] > 0 {
      line("note", ["no append was acknowledged: the invariants were barely tested"], ink: .warning, to: &text)
    }
    if let milliseconds = outcome.milliseconds {
      let rate = outcome.statesPerSecond.map { ["\($0) a second"] } ?? []
      line("time", ["\(Double(milliseconds) / 1_000) s"] + rate, to: &text)
    }
    if !isReplay { line("again", [report.order.again(finding.violation).command], to: &text) }
    if let run = outcome.run { line("saved", ["headway replay \(quoted(run))"], to: &text) }
    text.add(verdict: finding.verdictWord)
    text.line(conclusion)
  }

  private var lookedAt: [String] {
    let finding = report.finding
    switch isReplay ? .run : report.order.mode {
    case .run:
      return [counted(finding.transitions, "step")]
    case .seeds:
      return [
        counted(finding.schedules, "schedule"), counted(finding.transitions, "step"), "\(finding.depth) in the longest",
        "\(finding.acknowledging) with an append acknowledged",
      ]
    case .exhaustive:
      return [
        counted(finding.distinctStates, "distinct state"),
        counted(finding.transitions, "transition"), "depth \(finding.depth)",
        finding.isComplete ? "complete" : "incomplete",
      ]
    }
  }

  private var conclusion: String {
    let finding = report.finding
    guard let violation = finding.violation else {
      let isStopped = finding.verdict == .inconclusive
      return isStopped ? "no invariant is broken so far; it was stopped before the end" : "no invariant is broken"
    }
    let steps = counted(violation.steps.count, "step")
    let seed = violation.seed.map { ", seed \($0)" } ?? ""
    let shrunk = report.order.mode == .run || violation.seed == nil ? "" : " (shortened)"
    let law = "\(violation.law.id) \(violation.law.name) in \(steps)\(shrunk)\(seed)"
    return switch finding.verdict {
    case .pass, .fail: law
    case .beyond: "\(law), beyond the tolerated faults"
    case .inconclusive: "\(law), beyond the tolerated faults; it was stopped before the end"
    }
  }
}

extension BenchOrder.Mode {
  var words: String {
    switch self {
    case .run: "one run"
    case .seeds(let count): counted(count, "random schedule")
    case .exhaustive: "every interleaving"
    }
  }
}

extension BenchFinding.Verdict {
  /// What the program ends with: 0 all that was asked holds, or breaks only beyond what is claimed; 1 a law is broken;
  /// 3 a bound was reached first.
  public var exitCode: Int32 {
    switch self {
    case .pass, .beyond: 0
    case .fail: 1
    case .inconclusive: 3
    }
  }
}

extension BenchKind {
  /// The legend lines for the abbreviations in this protocol's pictures and messages.
  fileprivate var abbreviations: [String] {
    let text =
      switch self {
      case .raft:
        "t1 = term 1; prev 2/t1 = the preceding entry is at position 2, of term 1\n"
          + "2.. = from position 2; round = a leadership check before a read"
      case .multipaxos:
        "t1 = ballot 1; 1@2 = ballot 1 starts at position 2; g1 = membership version 1\n"
          + "flush, commit = first position not yet synced, not yet committed"
      case .kafka:
        "e1, b1, p1 = leader, broker, partition epoch 1\n"
          + "hw = high watermark; isr = in-sync, elr = eligible leader replicas"
      case .bookkeeper:
        "L1 = ledger 1; e0 = entry 0; at 1:0 = ledger 1, entry 0; v0 = version 0\n"
          + "lac = last add confirmed; -1 = none yet"
      case .virtualLog: "L1 = loglet (log segment) 1; v1 = version 1; known = known committed tail"
      case .sequencedLog: "e1 = epoch 1; tail = last used position; open = assigned, not committed"
      case .objectLog: "o1 = object 1; pointer = a log entry that refers to an object"
      }
    return text.split(separator: "\n").map(String.init)
  }
}
