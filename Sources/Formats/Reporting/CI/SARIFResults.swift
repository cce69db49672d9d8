import Checking
import Results
import Text

/// The problems of a report, trimmed to fit the limits of GitHub's code scanning.
///
/// GitHub rejects the whole file if one limit is exceeded. The limits on runs, rules, tags and locations cannot be
/// reached: there is one run, one rule per code, no tag and one location per result. To meet the other limits, code
/// flows are shortened first, then the least urgent results are dropped.
struct SARIFResults {
  struct Result {
    var entry: ReportEntry
    var fingerprint: String
    /// The ascending indices of the trace events that the result's SARIF code flow shows.
    var flow: [Int] = []

    var problem: Problem { entry.lead }
  }

  struct Limits {
    var results = 25_000
    /// The limit on the results' gzipped size. GitHub accepts 10 MB; 1 MB is reserved for rules and notifications.
    var bytes = 9_000_000
  }

  /// The results, in the order of the report.
  private(set) var results: [Result] = []
  /// Messages that tell the user what was omitted to stay within GitHub's limits.
  private(set) var notes: [String] = []

  init(of problems: [Problem], omittingSuppressed: Bool, within limits: Limits = Limits()) {
    // Compute fingerprints before dropping waived results, so that waiving one does not change a similar one's.
    results = problems.fingerprintedEntries.map { Result(entry: $0.entry, fingerprint: $0.fingerprint) }
    results.removeAll(where: \.problem.isRepeat)
    if omittingSuppressed { results.removeAll { $0.problem.suppression != nil } }
    var room = limits.bytes
    keepMostUrgent(limits.results, in: &room)
    addFlows(in: room)
  }

  private mutating func keepMostUrgent(_ limit: Int, in room: inout Int) {
    let urgencies = results.map { ($0.problem.suppression == nil ? 1 : 0, $0.problem.severity) }
    var kept: [Int] = []
    for position in results.indices.sorted(by: { urgencies[$0] > urgencies[$1] }) where kept.count < limit {
      let size = results[position].entry.compressedSize
      guard size <= room else { continue }
      room -= size
      kept.append(position)
    }
    guard kept.count < results.count else { return }
    notes.append(
      "only the \(kept.count) most urgent of \(results.count) results fit into a file for code scanning; "
        + "`--format json` lists all")
    results = kept.sorted().map { results[$0] }
  }

  /// Fills `room` bytes with trace events, most important first, taking one for each result's code flow in turn.
  private mutating func addFlows(in room: Int) {
    let ranked = results.map { TraceExcerpt.ranked($0.problem.trace) }
    var sizeOfTurn = Array(repeating: 0, count: TraceExcerpt.limit)
    for (result, events) in zip(results, ranked) {
      for (turn, event) in events.enumerated() { sizeOfTurn[turn] += result.problem.compressedSize(ofEvent: event) }
    }
    var used = 0
    let turns = sizeOfTurn.prefix { size in
      used += size
      return used <= room
    }.count
    for position in results.indices { results[position].flow = ranked[position].prefix(turns).sorted() }
    if turns < TraceExcerpt.limit {
      notes.append("code flows show at most \(counted(turns, "event")), to fit into a file for code scanning")
    }
  }
}

extension Problem {
  var helpLines: [String] {
    [help.map { "help: \($0)" }, trialCommand.map { "again: \($0)" }, confirmCommand.map { "confirm: \($0)" }]
      .compactMap(\.self)
  }

  var justification: String? {
    if case .waived(let reason) = suppression { return reason }
    return suppression == nil ? nil : isKnown ? "the baseline lists it" : "declared by the file"
  }
}

/// Upper bounds on the gzipped size: text counts uncompressed, plus a fixed amount for numbers and repeated keys.
extension ReportEntry {
  fileprivate var compressedSize: Int {
    let edits = (lead.fix?.hunks ?? []).reduce(0) { $0 + 32 + $1.added.joined().utf8.count }
    let places = otherPlaces.reduce(0) { $0 + 48 + words(on: $1.problem).utf8.count + lead.file.utf8.count }
    return 96 + headingAndHelp.utf8.count + lead.file.utf8.count + (lead.justification?.utf8.count ?? 0) + edits
      + places
  }
}

extension Problem {
  fileprivate func compressedSize(ofEvent position: Int) -> Int {
    48 + trace[position].actor.utf8.count + trace[position].text.utf8.count + file.utf8.count
  }
}
