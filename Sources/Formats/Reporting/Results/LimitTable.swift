import Primitives
import ProgressGraph
import Properties
package import Results
import Text

/// How long each part of a design may be down, and what happens then. `check` and `coupling` print it.
package struct LimitTable {
  package struct Row: Sendable {
    package let places: String
    let length: String
    /// The shorter limit of a channel that has a backlog, if it has one.
    let backlog: String?
    package let consequence: String
    /// Of its first place.
    package let run: RunSpecification
    let ink: Ink

    package var lengths: [String] { [length, backlog].compactMap(\.self) }
  }

  package let rows: [Row]
  private let limits: OutageLimits

  /// With more rows, the short report merges those that are alike.
  private static let mostRows = 8

  package init(_ limits: OutageLimits, isFull: Bool) {
    self.limits = limits
    let sorted = limits.all.sorted { $0.sortKey < $1.sortKey }
    let equal = sorted.grouped { [$0.lengthWords, $0.consequence] }
    let groups = isFull ? sorted.map { [$0] } : equal.count > Self.mostRows ? Self.alike(sorted) : equal
    rows = groups.map { group in
      let first = group[0]
      let lengths = [first.lengthWords, group[group.count - 1].lengthWords].withoutRepeats
      let isUniform = group.allSatisfy { $0.consequence == first.consequence }
      return Row(
        places: group.map(\.label).joined(separator: ", "), length: lengths.joined(separator: "-"),
        backlog: group.compactMap(\.shorterBacklog).min().map { "backlog: \($0.roundedDown)" },
        consequence: isUniform ? first.consequence : group.map(\.request).generalWords, run: first.run,
        ink: first.bound == .result && first.request.result != .refused ? .warning : .plain)
    }
  }

  /// Groups with one result and one person to act, whose limits are at most twice as long as the first.
  private static func alike(_ sorted: [OutageLimit]) -> [[OutageLimit]] {
    var groups: [[OutageLimit]] = []
    for limit in sorted {
      let position = groups.firstIndex { group in
        let first = group[0]
        return first.bound == limit.bound && first.request.headline == limit.request.headline
          && first.request.circumstance == limit.request.circumstance
          && (first.isNegligible ? limit.isNegligible : limit.length <= first.length * 2)
          && (first.unnoticed == nil && first.deadLetter == nil && limit.deadLetter == nil
            && limit.request.circumstance != .strayDeadLetter && !limit.request.needsPerson
            || first.consequence == limit.consequence)
      }
      if let position { groups[position].append(limit) } else { groups.append([limit]) }
    }
    return groups
  }

  package var remarks: [String] { followUps + omissions }

  /// Who has to act where the rows do not say.
  private var followUps: [String] {
    limits.all.map(\.request).filter(\.isAbandoned).grouped(by: \.person).map { requests in
      let results = requests.map(\.result.rawValue).withoutRepeats.joined(separator: " or ")
      let holders = requests.filter { !$0.isWithCaller }.compactMap(\.holder).withoutRepeats
      let place = holders.isEmpty ? "" : " at \(abridged(holders))"
      return "nothing finishes \(results) work\(place): \(requests[0].person) must follow up"
    }
  }

  /// The places without a row, and why.
  private var omissions: [String] {
    [
      (limits.unused, "without a fault, no finished request uses"), (limits.omitted, "the budget for limits left out"),
    ].filter { !$0.0.isEmpty }.map { "not measured: \($1) \(abridged($0))" }
  }

  func write(seed: UInt64, to text: inout StyledText) {
    guard !rows.isEmpty || !remarks.isEmpty else { return }
    let heading = "if this is down"
    let names = max(heading.count, min(widest(rows.map(\.places)) + 2, text.style.width / 3)) + 2
    let lengths = widest(rows.flatMap(\.lengths) + ["rides out"]) + 2
    let rest = text.style.width - names - lengths
    let isUnlucky = rows.flatMap(\.run.faults).flatMap(\.entries).contains { $0.key == "jitter" }
    let isNarrow = rest < 36 || rows.isEmpty
    text.line(
      cells: isNarrow
        ? [heading] : [heading, "rides out", "after that" + (isUnlucky ? " (with unlucky backoffs)" : "")],
      padded: [names, lengths, 0], .strong)
    for row in rows {
      let options = row.run.options(seed: seed).joined(separator: " ")
      guard !isNarrow else {
        text.paragraph(
          "\(row.places): rides out \(row.lengths.joined(separator: ", ")); then \(row.consequence)", indent: 2, row.ink
        )
        text.line(options, indent: 4, .muted)
        continue
      }
      var left = wrapped(row.places, to: names - 4)
      // Options are copied, so they are never wrapped. Long ones begin further left, below the row.
      let excess = widest([options]) - rest
      let right = wrapped(row.consequence, to: rest).map { ($0, row.ink) } + (excess > 0 ? [] : [(options, .muted)])
      let start = max(4, names + lengths - excess)
      let hasSpareLine = excess > 0 && left.count > max(right.count, row.lengths.count)
      var beforeOptions = hasSpareLine && widest([left[left.count - 1]]) + 4 <= start ? left.removeLast() : ""
      var figures = row.lengths
      let isBacklogAlone = excess > 0 && beforeOptions.isEmpty && figures.count > max(left.count, right.count)
      if isBacklogAlone, widest(figures) + 6 <= start { beforeOptions = "  " + figures.removeLast() }
      for line in 0..<max(left.count, right.count, figures.count) {
        text.add(line < left.count ? left[line] : "", indent: 2, padded: names - 2)
        text.add(figures.dropFirst(line).first ?? "", padded: lengths, .strong)
        if line < right.count { text.line(right[line].0, right[line].1) } else { text.line() }
      }
      guard excess > 0 else { continue }
      text.add(beforeOptions, indent: 2, padded: start - 2)
      text.line(options, .muted)
    }
    for remark in remarks { text.paragraph(remark, indent: 2, .muted) }
  }
}

extension OutageLimit {
  fileprivate var label: String { clipped(place, to: 30) + (occasion.map { " (\($0))" } ?? "") }
  fileprivate var shorterBacklog: SimDuration? { backlog.flatMap { bound == .none || $0 < length ? $0 : nil } }
  fileprivate var sortKey: SimDuration { bound != .result ? .forever : isNegligible ? .zero : length }
}
