import LabEngine
import Primitives
import ProgressGraph
public import Remedies
import Results
import Text

/// The text report of `headway load`: a headline, a table of faults, a table of remedies, and one command.
public struct LoadStudyText {
  /// A row of a table, with the command that reproduces it.
  private struct Row {
    var cells: [String]
    var ink = Ink.plain
    var command: String?
  }

  private let study: LoadStudy
  private let isVerbose: Bool
  /// The unit of every rate in the report: the shortest time in which each rate that was run is a whole number.
  private let unit: (perHour: Int, name: String)
  private var text: StyledText

  private static let mostFaults = 12

  public static func bytes(of study: LoadStudy, isVerbose: Bool = false, style: TextStyle) -> [UInt8] {
    let findings = study.findings + [study.forGood, study.smallest].compactMap(\.self)
    let trials = [study.sustained, study.notSustained] + findings.map(\.trial) + study.help.map(\.trial)
    let rates = trials.compactMap { $0?.rate.perHour }
    let unit = [(3_600, "s"), (60, "m")].first { size, _ in rates.allSatisfy { $0 % size == 0 } } ?? (1, "h")
    var page = LoadStudyText(study: study, isVerbose: isVerbose, unit: unit, text: StyledText(style: style))
    page.writeCapacity()
    page.writeFaults()
    page.writeSmallest()
    page.writeHelp()
    page.writeCommand()
    page.writeEnd()
    return page.text.bytes
  }

  private func written(_ rate: Rate) -> String { "\((rate.perHour + unit.perHour / 2) / unit.perHour)/\(unit.name)" }

  private mutating func claim(_ words: String, _ ink: Ink = .plain, shownBy command: String) {
    text.paragraph(words, ink)
    if isVerbose { text.line("    \(command)", .muted) }
  }

  private mutating func table(_ header: [String], _ rows: [Row]) {
    let all = [Row(cells: header, ink: .strong)] + rows
    let widths = header.indices.map { column in widest(all.map { printable($0.cells[column], text.style.glyphs) }) + 3 }
    text.line()
    for row in all {
      text.line(cells: row.cells, padded: widths, row.ink)
      if isVerbose, let command = row.command { text.line("    \(command)", .muted) }
    }
  }

  private mutating func writeCapacity() {
    let promise = enumerated(study.answers.map { "\($0.wanted) of requests at \(clipped($0.node)) are \($0.served)" })
    if let sustained = study.sustained {
      let least =
        study.at == nil && (study.notSustained == nil || study.unfinished.contains(.capacity)) ? "at least " : ""
      let words = "\(study.file) handles \(least)\(written(sustained.rate)): \(promise)."
      claim(words, .strong, shownBy: study.command(sustained))
    } else if let failed = study.notSustained {
      let even = study.at == nil && study.unfinished.isEmpty ? "even " : ""
      let words = "\(study.file) cannot \(even)handle \(written(failed.rate)): \(Self.shortfall(of: failed))."
      claim(words, .bad, shownBy: study.command(failed))
    }
    guard let limit = study.bottleneck else { return }
    let cause = limit.places.map { "concurrency \($0), \(limit.demand.rough) each" } ?? "its `rate`"
    let isLimit = study.at != nil || study.sustained.map { 3 * $0.rate.perHour >= 2 * limit.capacity.perHour } == true
    text.paragraph(
      "\(isLimit ? "Bottleneck" : "Busiest node"): \(clipped(limit.node)) (\(cause)), "
        + "at most about \(written(limit.capacity)).")
    guard !isLimit, study.sustained != nil, let failed = study.notSustained else { return }
    claim("But already at \(written(failed.rate)), \(Self.shortfall(of: failed)).", shownBy: study.command(failed))
  }

  /// Explains why a load that the search rejected can pass `headway run`: that checks only the file's expectations,
  /// while the search always requires timely responses and short backlogs.
  private mutating func explainPass(of trial: LoadStudy.Trial) {
    guard let measures = trial.measures,
      !measures.answers.contains(where: { $0.isExpected && $0.overload != nil }),
      !measures.channels.contains(where: { $0.overload != nil })
    else { return }
    let longest = measures.mainCharts.first { $0.kind == .waiting }?.name
    let channel = measures.channels.first { $0.name == longest && !measures.isOverloaded }
    let advice =
      if let channel {
        channel.drains == nil
          ? "add `drains: {\(FaultText.quoted(clipped(channel.name))): 30s}` to `expect`" : "shorten its `drains`"
      } else if study.answers.contains(where: \.isExpected) {
        "give `answers` a shorter `within`"
      } else {
        "add `answers: [{within: 1s}]` to `expect`"
      }
    text.paragraph("That run can exit with 0, because it fails only on what the file expects: \(advice).", .muted)
  }

  private static func shortfall(of trial: LoadStudy.Trial) -> String {
    if let answers = trial.measures?.mainAnswers.first(where: { $0.overload != nil }) {
      return "fewer than \(answers.wanted) of requests at \(clipped(answers.node)) are \(answers.served)"
    }
    let longest = trial.measures?.mainCharts.first { $0.kind == .waiting }
    return "work piles up" + (longest.map { " at \(clipped($0.name))" } ?? "")
  }

  /// The remedy that was tried against the worst faults, and left the fewest of them.
  private var bestHelp: LoadStudy.Help? {
    study.help.filter { $0.remaining != nil }.min { $0.remaining?.count ?? 0 < $1.remaining?.count ?? 0 }
  }

  private mutating func writeFaults() {
    let tried = study.findings.compactMap { found in found.trial.map { (disturbance: found.disturbance, trial: $0) } }
    guard !tried.isEmpty else { return }
    let (down, best) = (study.staysDown, bestHelp)
    let bound = study.at == nil && !study.unfinished.contains(.faults) ? "from" : "at"
    var rows = down.enumerated().prefix(isVerbose ? .max : Self.mostFaults).map { position, found in
      var cured = ""
      if let best, let rate = best.trial?.rate {
        let result = best.remaining?.contains(found.disturbance) == true ? "stays down" : "recovers"
        cured = position < best.tried ? "\(result) at \(written(rate))" : "not tried"
      }
      let cells = [found.disturbance.words, "stays down \(bound) \(written(found.trial.rate))", cured]
      return Row(cells: cells, command: study.command(found.trial))
    }
    if rows.count < down.count, let last = down.last {
      let rates = "\(written(down[rows.count].trial.rate)) to \(written(last.trial.rate))"
      rows.append(Row(cells: ["\(down.count - rows.count) more (-v)", "stays down \(bound) \(rates)", ""]))
    }
    for (disturbance, trial) in tried where trial.result == .undecided {
      let cells = [disturbance.words, "undecided at \(written(trial.rate))", ""]
      rows.append(Row(cells: cells, ink: .warning, command: study.command(trial)))
    }
    let served = tried.filter(\.trial.isServed).sorted { $0.trial.recovery ?? .zero > $1.trial.recovery ?? .zero }
    for (disturbance, trial) in served.prefix(isVerbose ? .max : 1) {
      let group = counted(served.count, served.count == tried.count ? "fault" : "other fault")
      let time = max(trial.recovery ?? .zero, .seconds(1)).rough
      let name = isVerbose || served.count == 1 ? disturbance.words : group
      let cells = [name, "recovers at \(written(trial.rate)) within \(time)", ""]
      rows.append(Row(cells: cells, ink: .good, command: study.command(trial)))
    }
    table(["fault", "\(study.recovers.rough) after it ends", best.map { "with \($0.remedy.written)" } ?? ""], rows)
  }

  private mutating func writeSmallest() {
    if study.forGood?.trial != nil || study.smallest?.trial != nil { text.line() }
    if let found = study.forGood, let trial = found.trial {
      let words = "From \(written(trial.rate)) it never recovers after \(found.disturbance.words) (metastable)."
      claim(words, .bad, shownBy: study.command(trial))
    }
    guard let smallest = study.smallest, let trial = smallest.trial else { return }
    text.paragraph("The smallest fault that keeps it down at \(written(trial.rate)): \(smallest.disturbance.words).")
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
    let ranked = study.help.sorted { $0.trial?.rate.perHour ?? 0 > $1.trial?.rate.perHour ?? 0 }
    let rows = ranked.compactMap { help in
      help.trial.map { trial in
        Row(
          cells: [help.remedy.written, "recovers at \(written(trial.rate))"],
          command: study.command(trial, with: help.remedy))
      }
    }
    if rows.isEmpty { text.line() } else { table(["try --with", "when \(worst.disturbance.words)"], rows) }
    let useless = study.help.filter { $0.trial == nil }.map(\.remedy.written)
    if !useless.isEmpty { text.paragraph("Does not help: \(useless.joined(separator: ", ")).", .muted) }
  }

  /// The command for the worst result.
  private mutating func writeCommand() {
    let failed = study.staysDown.first?.trial ?? (study.sustained == nil ? study.notSustained : nil)
    guard let trial = failed ?? study.sustained else { return }
    text.line()
    let which = !study.staysDown.isEmpty ? "the first fault" : "this load"
    text.line("To see \(which)\(isVerbose ? "" : " (-v has a command for each result)"):")
    text.line("  \(study.command(trial))", .accent)
    if failed != nil, study.sustained == nil || !study.answers.contains(where: \.isExpected) { explainPass(of: trial) }
  }

  private mutating func writeEnd() {
    text.line()
    if !study.unfinished.isEmpty {
      let left = study.findings.filter { $0.trial == nil }.map(\.disturbance.words)
      let named = left.prefix(10) + (left.count > 10 ? ["\(left.count - 10) more"] : [])
      let faults = left.isEmpty ? "" : " Not tried: \(named.joined(separator: "; "))."
      let parts = enumerated(study.unfinished.map(\.words))
      text.paragraph("Stopped before the end; `--budget` gives more time. Not finished: \(parts).\(faults)", .warning)
    }
    if study.at != nil || study.verdict != .pass { text.add(verdict: VerdictWord(study.verdict)) }
    if study.verdict == .inconclusive { text.add("cut short after ", .muted) }
    let options = "seed \(study.options.seed), with --logs \(study.options.logs.rawValue)"
    text.line("\(counted(study.runs, "run")); \(options)", .muted)
  }
}

extension LoadStudy {
  /// The results of a search that still runs, one line each: the sustained rate, then the faults that keep it down.
  public var headlines: [String] {
    let capacity = sustained.map { ["sustains \($0.rate.written) without a fault"] } ?? []
    return capacity + staysDown.map { "\(words(for: $1)): \($0.words)" }
  }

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

  /// The command line that reproduces one run of the load search.
  func command(_ trial: Trial, verb: String = "run", with remedy: LoadRemedy? = nil) -> String {
    let remedies = changes + [remedy].compactMap(\.self)
    var words = ["headway", verb, pathArgument(file), "--load", trial.plan.load.written]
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
