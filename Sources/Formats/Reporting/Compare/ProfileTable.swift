import Checking
import CouplingRuns
import Primitives
import ProgressGraph
import Properties
import Results
import Text

extension Comparison {
  /// The table with a column for each design (docs/compare.md#which-design); nil without profiles.
  var table: FactTable? {
    guard !profiles.isEmpty else { return nil }
    var questions: [(String, (DesignProfile) -> FactTable.Cell)] = [
      ("verdict", \.verdict), ("can go wrong", \.damage), ("answers in", \.answer), ("finishes in", \.finish),
      ("refuses work", \.refusal), ("work ends unfinished", \.harm), ("people must", \.tasks),
      ("coupled by", \.ties), ("you operate", { profile in OperatedPart.cell { profile.parts[$0] ?? 0 } }),
    ]
    if profiles.contains(where: { $0.loadTest != nil }) { questions.insert(("under load", \.load), at: 4) }
    return FactTable(
      headings: designs.labels { clipped($0, to: 60) }, rows: questions.map { FactTable.Row($0, profiles.map($1)) })
  }
}

extension DesignProfile {
  typealias Cell = FactTable.Cell

  private var incidents: [Incident] { report.search?.incidents ?? [] }

  var verdict: Cell {
    let word = report.verdictWord
    return Cell(word == .known ? "KNOWN to fail" : word.rawValue, word.ink)
  }

  var damage: Cell {
    let problems = report.problemPhrases()
    // Beside failures, only what the file tolerates on purpose is worth the space.
    let listed = incidents.filter { problems.isEmpty || $0.because != nil }
    let unfinished = listed.compactMap(\.request).filter { $0.result == .lost || $0.result == .partial }
    let allowed = (listed.compactMap(\.anomaly?.failure).phrases + unfinished.map(\.fate)).withoutRepeats
    let words = (problems + (allowed.isEmpty ? [] : ["allowed: " + allowed.joined(separator: ", ")])).joined(
      separator: "; ")
    guard problems.isEmpty else {
      return report.provenProblems.contains { $0.severity == .error }
        ? Cell(words, .bad) : Cell("warning: \(words)", .warning)
    }
    guard report.isWhole, report.verdictWord == .pass else { return Cell("not fully checked", .warning) }
    return words.isEmpty ? Cell("nothing found", .good) : Cell(words)
  }

  fileprivate var answer: Cell {
    guard let times else { return Cell("not measured", .warning) }
    return Cell(times.answer?.roundedDown ?? (times.request.caller == nil ? "no caller" : "never ok"))
  }

  fileprivate var finish: Cell {
    guard let times else { return Cell("not measured", .warning) }
    return Cell(
      times.finish?.roundedDown ?? (times.request.result == .done ? "no effect" : "never: \(times.request.fate)"))
  }

  /// Of the scenarios with a measured load, an overloaded one, or else the one with the fewest answers in time.
  fileprivate var loadTest: ScenarioReport? {
    let measured = report.scenarios.filter { $0.load?.brief != nil }
    func inTime(_ run: ScenarioReport) -> Int { run.load?.answers.first?.whole.outcomes.inTime ?? 0 }
    return measured.first { $0.outcome.contains(.overload) } ?? measured.reversed().min { inTime($0) < inTime($1) }
  }

  fileprivate var load: Cell {
    guard let run = loadTest, let brief = run.load?.brief else { return Cell("no load scenario", .muted) }
    return Cell(
      "\(clipped(run.name, to: 40)): \(run.outcome.contains(.overload) ? "overloaded; " : "")answers \(brief)")
  }

  fileprivate var refusal: Cell { shortestOutage(isRefusal: true).map { Cell($0.condition) } ?? noOutage }

  fileprivate var harm: Cell {
    shortestOutage(isRefusal: false).map { Cell("\($0.condition): \($0.request.fate)") } ?? noOutage
  }

  private func shortestOutage(isRefusal: Bool) -> OutageLimit? {
    report.limits?.all.filter { $0.bound == .result && ($0.request.result == .refused) == isRefusal }
      .min { $0.length < $1.length }
  }

  private var noOutage: Cell {
    guard let limits = report.limits, limits.omitted.isEmpty, !limits.measured.isEmpty else {
      return Cell("not measured", .warning)
    }
    let longest = limits.all.filter { $0.bound == .maxOutage || $0.bound == .steps }.map(\.length).min()
    return Cell(longest.map { "in no outage up to \($0.roundedDown)" } ?? "in no outage tried")
  }

  fileprivate var ties: Cell {
    let edges = [(coupling.calls, "call"), (coupling.subscriptions, "subscription")].filter { $0.0 > 0 }
    let words = edges.isEmpty ? "no inner edge" : edges.map { counted($0, $1) }.joined(separator: ", ")
    return Cell(words + (coupling.nodesToAnswer > 1 ? "; an answer needs \(coupling.nodesToAnswer) nodes" : ""))
  }

  fileprivate var tasks: Cell {
    let requests =
      incidents.compactMap(\.request)
      + (report.limits?.all ?? []).flatMap { [$0.request, $0.deadLetter] }.compactMap(\.self)
    let parked = requests.filter { $0.result == .parked || $0.circumstance == .strayDeadLetter }
      .flatMap(\.atEachPlace)
    let places = [
      ("redrive", parked.compactMap(\.channel)), ("resume", parked.filter { $0.channel == nil }.compactMap(\.holder)),
      ("unblock", requests.filter { $0.result == .waiting }.compactMap(\.holder)),
    ]
    var tasks = places.filter { !$1.isEmpty }.map { "\($0) \(cellNames($1, limit: 2))" }
    if report.provenProblems.contains(where: { $0.cause != nil }) {
      tasks.insert("repair the damage", at: 0)
    } else if requests.contains(where: \.isAbandoned) {
      tasks.append("redo work")
    }
    return Cell(tasks.isEmpty ? (report.isWhole ? "do nothing" : "not fully checked") : tasks.joined(separator: "; "))
  }
}

extension OutageLimit {
  fileprivate var condition: String {
    "if \(clipped(place, to: 30)) is down" + (isNegligible ? " at all" : " >\(length.roundedDown)")
  }
}
