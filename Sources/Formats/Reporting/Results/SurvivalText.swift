import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// What a design that does not fail survives, what needs a person, and what else can happen.
struct SurvivalText {
  private struct Entry {
    let words: String
    let run: RunSpecification
  }

  let graph: GraphReport
  let report: Report
  let isFull: Bool

  /// With more of one sort, the short report merges those that are alike.
  private static let mostEntries = 3

  private var incidents: [Incident] { graph.search?.incidents ?? [] }

  func write(to text: inout StyledText) {
    guard let limits = graph.limits else { return }
    LimitTable(limits, isFull: isFull).write(seed: report.seed, to: &text)
    for (heading, entries) in lists {
      text.line(heading, .strong)
      for entry in entries {
        text.paragraph(entry.words, indent: 2)
        let options = entry.run.options(seed: report.seed)
        text.line(options.isEmpty ? "with no fault" : options.joined(separator: " "), indent: 4, .muted)
      }
    }
    guard !limits.measured.isEmpty || !incidents.isEmpty else { return }
    text.add("look", padded: StyledText.rowIndent, .muted)
    let logs = report.logs == .ideal ? " --logs ideal" : ""
    text.line("add a row's options to: headway lab \(quotedPath(graph.file))\(logs)", .muted)
  }

  var markdownLines: [String] {
    guard let limits = graph.limits else { return [] }
    let table = LimitTable(limits, isFull: isFull)
    func command(_ run: RunSpecification) -> String { markdownCode(run.command("run", on: graph.file, in: report)) }
    var lines = table.rows.isEmpty ? [] : ["", "| if this is down | rides out | after that |", "|---|---|---|"]
    lines += table.rows.map {
      markdownRow([markdown($0.places), $0.lengths.joined(separator: ", "), markdownSentence($0.consequence)])
    }
    lines += table.remarks.flatMap { ["", markdownSentence($0.capitalizedFirst)] }
    for (heading, entries) in lists {
      lines += ["", "**\(heading.capitalizedFirst)**", ""]
      lines += entries.map { "- \(markdownSentence($0.words)): \(command($0.run))" }
    }
    return lines
  }

  private var lists: [(heading: String, entries: [Entry])] {
    [("needs a person", tasks), ("can also happen", (results + anomalies).grouped(by: \.words).map { $0[0] })].filter {
      !$0.1.isEmpty
    }
  }

  /// The short report has one entry for all incidents of a kind, if there are many.
  private func grouped(_ all: [Incident], by kind: (Incident) -> [String?]) -> [[Incident]] {
    let sorted = all.sorted { $0.run.faults.cause < $1.run.faults.cause }
    return isFull || all.count <= Self.mostEntries ? sorted.map { [$0] } : sorted.grouped(by: kind)
  }

  private var tasks: [Entry] {
    grouped(incidents.filter(\.needsPerson)) { [$0.request?.result.rawValue] }.map { group in
      let requests = group.compactMap(\.request)
      let causes = group.count == 1 ? [group[0].causeWords] : group.map(\.generalCause).withoutRepeats
      let tasks = requests.flatMap(\.byTask).map(\.task).withoutRepeats
      let state = "work \(requests[0].result.predicate)"
      let words = "\(causes.joined(separator: " or ")), \(state): \(tasks.joined(separator: "; "))"
      return Entry(words: words + (group.count == 1 ? group[0].acceptance : ""), run: group[0].run)
    }
  }

  private var results: [Entry] {
    let all = incidents.filter { $0.request != nil && !$0.needsPerson && (isFull || !isInTable($0)) }
    return grouped(all) { [$0.request?.result.rawValue, "\($0.request?.told == .ok)", $0.because] }.map { group in
      // Of partial work, that which went furthest: a charge without a sale matters more than a hold without a charge.
      let shown = group.min { $0.partialEffects > $1.partialEffects } ?? group[0]
      let others = group.compactMap(\.request?.holder).withoutRepeats.filter { $0 != shown.request?.holder }
      let more = others.isEmpty ? "" : "; likewise at \(abridged(others))"
      let words = "\(shown.causeWords): \(shown.request?.words ?? "")"
      return Entry(words: words + more + shown.acceptance, run: shown.run)
    }
  }

  private func isInTable(_ incident: Incident) -> Bool {
    guard let request = incident.request else { return false }
    let listed = (graph.limits?.all ?? []).map(\.request)
    return switch request.result {
    case .undone, .failed: listed.contains { $0.result == request.result && $0.holder == request.holder }
    case .done: incident.run.faults.cause == .longOutage && listed.contains { $0.words == request.words }
    case .refused, .parked, .waiting, .lost, .partial: false
    }
  }

  private var anomalies: [Entry] {
    let all = incidents.filter { $0.anomaly != nil }
    return grouped(all) { [$0.anomaly?.code.rawValue, "\($0.repeatsExternal)", $0.because] }.map { group in
      let found = group.compactMap(\.anomaly)
      guard group[0].repeatsExternal, group[0].because == nil else {
        // A missing consequence always violates its `implies`, so in a run that passes it has an excuse.
        let isExcused = found[0].account?.reason == .consequenceMissing
        let verdict = isExcused ? ", which is excused while its work is unfinished" : ", which breaks no expectation"
        let remark = group[0].because == nil ? verdict : group[0].acceptance
        let others = likewise(found.dropFirst().map(\.subject), limit: 12)
        return Entry(words: found[0].damage.clause + others + remark, run: group[0].run)
      }
      let names = enumerated(found.map { quotedName($0.subject) }, limit: 12)
      let question = "say what \(found.count == 1 ? "it does" : "they do") under `do`, or pass a `key`"
      return Entry(words: "\(names) called twice: \(question)", run: group[0].run)
    }
  }
}

extension Incident {
  var anomaly: AnomalyReport? { if case .anomaly(let anomaly) = subject { anomaly } else { nil } }

  fileprivate var partialEffects: Int { request?.result == .partial ? request?.remaining.count ?? 0 : 0 }
  fileprivate var repeatsExternal: Bool { anomaly?.account?.reason == .calledTwice }
  fileprivate var acceptance: String { because.map { " (tolerated: \"\(clipped($0, to: 100))\")" } ?? "" }

  fileprivate var causeWords: String {
    guard run.faults.count == 1, run.faults[0].isPoison, let step = run.faults[0].names.first else {
      return generalCause
    }
    return "if `\(clipped(step))` always fails"
  }

  var generalCause: String {
    guard run.faults.withoutHolds.count < 2 else { return "after several faults" }
    return switch run.faults.cause {
    case .noFault: "without a fault"
    case .race: "in a race"
    case .shortFault: "after one short fault"
    case .longOutage: "after a long outage"
    case .poisonOrLostDisk: "if a step always fails"
    }
  }
}
