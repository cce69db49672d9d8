import LabEngine
import Primitives
import ProgressGraph
public import Remedies
import Results
import Text

/// The text report of `headway load`. Each claim is followed by the command that reproduces it.
public struct LoadStudyText {
  private let study: LoadStudy
  private var text: StyledText
  private var hasExplainedPass = false

  public static func bytes(of study: LoadStudy, style: TextStyle) -> [UInt8] {
    var page = LoadStudyText(study: study, text: StyledText(style: style))
    page.writeCapacity()
    page.writeFaults()
    page.writeSmallest()
    page.writeHelp()
    page.writeEnd()
    return page.text.bytes
  }

  private mutating func claim(_ words: String, _ ink: Ink = .plain, shownBy command: String) {
    text.paragraph(words, indent: 2, ink)
    text.line("    \(command)", .muted)
  }

  private mutating func heading(_ words: String) {
    text.line()
    text.paragraph(words, .strong)
  }

  private mutating func writeCapacity() {
    let promise = enumerated(study.answers.map { "\($0.wanted) of requests at \(clipped($0.node)) are \($0.served)" })
    if let sustained = study.sustained {
      let least =
        study.at == nil && (study.notSustained == nil || study.unfinished.contains(.capacity)) ? "at least " : ""
      text.paragraph("\(study.file) sustains \(least)\(sustained.rate.written): \(promise).", .strong)
      text.line("    \(study.command(sustained))", .muted)
    } else if let failed = study.notSustained {
      let even = study.at == nil && study.unfinished.isEmpty ? "even " : ""
      text.paragraph("\(study.file) cannot \(even)sustain \(failed.rate.written): \(Self.shortfall(of: failed)).", .bad)
      text.line("    \(study.command(failed))", .muted)
      explainPass(of: failed)
    }
    guard let limit = study.bottleneck else { return }
    let sum =
      limit.places.map { "concurrency \($0) at \(limit.demand.rough) per trigger allows about" }
      ?? "its `rate` allows about"
    let isLimit = study.at != nil || study.sustained.map { 3 * $0.rate.perHour >= 2 * limit.capacity.perHour } == true
    text.paragraph(
      "The \(isLimit ? "bottleneck" : "busiest node") is \(clipped(limit.node)): \(sum) \(limit.capacity.written).",
      indent: 2)
    guard !isLimit, study.sustained != nil, let failed = study.notSustained else { return }
    claim("But already at \(failed.rate.written), \(Self.shortfall(of: failed)).", shownBy: study.command(failed))
    explainPass(of: failed)
  }

  /// Explains why a load that the search rejected can pass `headway run`: that checks only the file's expectations,
  /// while the search always requires timely responses and short backlogs.
  private mutating func explainPass(of trial: LoadStudy.Trial) {
    guard let measures = trial.measures, !hasExplainedPass,
      !measures.answers.contains(where: { $0.isExpected && $0.overload != nil }),
      !measures.channels.contains(where: { $0.overload != nil })
    else { return }
    hasExplainedPass = true
    let longest = measures.mainCharts.first { $0.kind == .waiting }?.name
    let channel = measures.channels.first { $0.name == longest && !measures.isOverloaded }
    let advice =
      if let channel {
        channel.drains == nil ? "add `drains: {\(clipped(channel.name)): 30s}` to `expect`" : "shorten its `drains`"
      } else if study.answers.contains(where: \.isExpected) {
        "give `answers` a shorter `within`"
      } else {
        "add `answers: [{within: 1s}]` to `expect`"
      }
    text.paragraph("That run can end in PASS, because it fails only on what the file expects: \(advice).", indent: 2)
  }

  private static func shortfall(of trial: LoadStudy.Trial) -> String {
    if let answers = trial.measures?.mainAnswers.first(where: { $0.overload != nil }) {
      return "fewer than \(answers.wanted) of requests at \(clipped(answers.node)) are \(answers.served)"
    }
    let longest = trial.measures?.mainCharts.first { $0.kind == .waiting }
    return "work piles up" + (longest.map { " at \(clipped($0.name))" } ?? "")
  }

  private mutating func writeFaults() {
    let tried = study.findings.compactMap { found in found.trial.map { (disturbance: found.disturbance, trial: $0) } }
    guard !tried.isEmpty else { return }
    heading("One fault at a time, under continued load; the design must recover within \(study.recovers.rough):")
    for (disturbance, trial) in study.staysDown {
      claim("\(study.words(for: trial)): \(disturbance.words)", .bad, shownBy: study.command(trial))
      if !study.answers.contains(where: \.isExpected) { explainPass(of: trial) }
      guard let forGood = study.forGood?.trial, study.forGood?.disturbance == disturbance else { continue }
      claim(
        "and at \(forGood.rate.written) or more it never recovers (metastable)", .bad, shownBy: study.command(forGood))
    }
    for (disturbance, trial) in tried where trial.result == .undecided {
      claim("\(study.words(for: trial)): \(disturbance.words)", .warning, shownBy: study.command(trial))
    }
    let served = tried.filter(\.trial.isServed)
    guard let slowest = served.max(by: { $0.trial.recovery ?? .zero < $1.trial.recovery ?? .zero }) else { return }
    let which =
      served.count == 1
      ? ""
      : served.count == tried.count ? "slowest of all \(served.count): " : "slowest of \(served.count) other faults: "
    claim(
      "\(study.words(for: slowest.trial)): \(which)\(slowest.disturbance.words)", .good,
      shownBy: study.command(slowest.trial)
    )
  }

  private mutating func writeSmallest() {
    guard let smallest = study.smallest, let trial = smallest.trial else { return }
    heading("The smallest fault that keeps it down at \(trial.rate.written): \(smallest.disturbance.words).")
    let calls = trial.measures?.calls.compactMap { call -> String? in
      guard let sent = call.sent.last, let meant = call.meant.last, meant > 0, 10 * sent > 11 * meant else {
        return nil
      }
      let attempts = tenths(Double(sent) / Double(meant))
      return "\(clipped(call.from)) makes \(attempts) attempts per call to \(clipped(call.to))"
    }
    let line = trial.measures?.mainCharts.first { $0.kind == .waiting }.map {
      "the backlog at \(clipped($0.name)) does not shrink"
    }
    claim(
      "Afterwards \(enumerated((calls ?? []).prefix(3) + [line ?? "too few requests are answered"])).",
      shownBy: study.command(trial, verb: "lab"))
  }

  private mutating func writeHelp() {
    guard let worst = study.staysDown.first, !study.help.isEmpty else { return }
    heading("What would help when \(worst.disturbance.words):")
    for help in study.help.sorted(by: { $0.trial?.rate.perHour ?? 0 > $1.trial?.rate.perHour ?? 0 }) {
      guard let trial = help.trial else { continue }
      let all = help.tried == study.staysDown.count ? "every fault" : "the first \(help.tried) faults"
      let others = help.remaining.map {
        $0.isEmpty ? ", from \(all) above" : ", but not when \(enumerated($0.map(\.words), "or"))"
      }
      claim(
        "\(help.remedy.words) recovers at \(trial.rate.written)\(others ?? "")",
        shownBy: study.command(trial, with: help.remedy))
    }
    let useless = study.help.filter { $0.trial == nil }.map(\.remedy.words)
    if !useless.isEmpty { text.paragraph("does not help: \(useless.joined(separator: ", "))", indent: 2) }
  }

  private mutating func writeEnd() {
    text.line()
    if !study.unfinished.isEmpty {
      let left = study.findings.filter { $0.trial == nil }.map(\.disturbance.words)
      let faults =
        left.isEmpty
        ? ""
        : " Not tried: \(left.prefix(10).joined(separator: "; "))\(left.count > 10 ? "; \(left.count - 10) more" : "")."
      text.paragraph(
        "Stopped before the end; `--budget` gives more time. "
          + "Not finished: \(enumerated(study.unfinished.map(\.words))).\(faults)",
        .warning)
    }
    if study.at != nil || study.verdict != .pass {
      text.add(study.verdict.rawValue.uppercased() + "  ", ReportText.ink(of: study.verdict))
    }
    let options = "seed \(study.options.seed), with --logs \(study.options.logs.rawValue)"
    text.line("\(counted(study.runs, "run")); \(options)", .muted)
  }
}

extension LoadStudy {
  public func words(for trial: Trial) -> String {
    switch trial.result {
    case .late, .down:
      at == nil && !unfinished.contains(.faults)
        ? "stays down at \(trial.rate.written) or more" : "stays down at \(trial.rate.written)"
    case .served(let time):
      "recovers at \(trial.rate.written) " + (time < .seconds(1) ? "within 1s" : "in \(time.rough)")
    case .undecided: "undecided at \(trial.rate.written)"
    }
  }

  /// The command line that reproduces one run of the load search. Remedies force `run`, since `lab` has no `--with`.
  func command(_ trial: Trial, verb: String = "run", with remedy: LoadRemedy? = nil) -> String {
    let remedies = changes + [remedy].compactMap(\.self)
    var words = ["headway", remedies.isEmpty ? verb : "run", pathArgument(file), "--load", trial.plan.load.written]
    words += trial.plan.faults.flatMap { ["--fault", $0.text] } + remedies.flatMap { ["--with", $0.written] }
    if trial.seed != 1 { words += ["--seed", "\(trial.seed)"] }
    if options.logs != .replicated { words += ["--logs", options.logs.rawValue] }
    return words.map(quoted).joined(separator: " ")
  }
}

extension LoadStudy.Trial {
  var recovery: SimDuration? { if case .served(let time) = result { time } else { nil } }
}

extension LoadStudy.Part {
  public var words: String {
    switch self {
    case .capacity: "the highest load"
    case .faults: "single faults"
    case .smallest: "the smallest fault"
    case .help: "what would help"
    }
  }
}

extension LoadRemedy {
  public var words: String { "\(clipped(node)) with `\(key): \(value)`" }
}

extension Disturbance {
  public var words: String {
    let (name, time) = (clipped(place), length.rough)
    return switch kind {
    case .pause: "\(name) stops for \(time)"
    case .slow: "\(name) is slower by 1s for \(time)"
    case .crash: "\(name) crashes for \(time)"
    case .down: "\(name) is down for \(time)"
    case .cut(let other): "\(name) and \(clipped(other)) are cut off from each other for \(time)"
    case .spike: "twice the load comes for \(time)"
    case .given(let fault): "\(fault.text) is injected"
    }
  }
}
