import Primitives
import ProgressGraph
import Text

/// Who suffers from each outage, worst first; with a second design, what that design changes.
///
/// Most marks of the matrix only say that a node is downstream. Here those are counted, and the other nodes are named.
public struct OutageRanking: Sendable {
  /// One row of the matrix.
  public struct Entry: Sendable {
    /// Ends in `?` for an estimate.
    public let name: String
    /// The worst impact, in either design.
    public let impact: Impact
    /// `web and shop fail; 2 miss work`.
    public let words: String
    /// The cells behind the words, worst first. Never empty: a harmless outage has a run too.
    public let cells: [OutageMatrix.Cursor]
    /// The number of nodes with each impact, worst first.
    fileprivate let weight: [Int]
  }

  private struct Sufferer {
    let name: String
    let cell: OutageMatrix.Cursor
    let impact: Impact
    /// In the first design, if both have the place that is down.
    var before: Impact?

    var worst: Impact { max(impact, before ?? impact) }
  }

  public let entries: [Entry]
  public let caption: String
  private let isComparison: Bool

  private static let mostNames = 3

  public init(_ matrix: OutageMatrix) {
    isComparison = matrix.isComparison
    entries = matrix.rows.indices.compactMap { Self.entry(row: $0, of: matrix) }
      .sorted { $1.weight.lexicographicallyPrecedes($0.weight) }
    let graphs = matrix.sides.map(\.study.graph)
    let length = graphs.map { $0.duration(of: .long).written }.withoutRepeats.joined(separator: " or ")
    let subject =
      isComparison
      ? "What changes from \(graphs[0].name) to \(graphs[1].name) if this is down for"
      : "Who suffers if this is down for up to"
    caption = "\(subject) \(length)" + (matrix.rows.indices.contains(where: matrix.isEstimate) ? " (? estimate)" : "")
  }

  /// The list for a report. Equal outages share a line, and so do all that reach only nodes downstream.
  public var folded: [(names: [String], impact: Impact, words: String)] {
    func words(_ entry: Entry) -> String {
      if entry.impact == .unaffected { return isComparison ? "no change" : "no other node suffers" }
      guard entry.impact.isDownstream else { return entry.words }
      return "only nodes downstream " + (isComparison ? "change" : entry.impact.words(count: 2))
    }
    return entries.grouped(by: words).map { ($0.map(\.name), $0[0].impact, words($0[0])) }
  }

  /// Nil for a row without claims, such as a client's.
  private static func entry(row: Int, of matrix: OutageMatrix) -> Entry? {
    let claims = [0, 1].map { matrix.claims(inRow: row, side: $0) }
    let columns = (0..<matrix.columns).filter { claims[0][$0] != nil || claims[1][$0] != nil }
    guard let firstColumn = columns.first else { return nil }
    let absentSide = matrix.rows[row].places.firstIndex(of: nil)
    let showsChange = matrix.isComparison && absentSide == nil
    let sufferers = columns.compactMap { column -> Sufferer? in
      let (left, right) = (claims[0][column]?.impact ?? .unaffected, claims[1][column]?.impact ?? .unaffected)
      let name = matrix.rows[column].name
      // A brief outage can do more harm than a long one.
      let cell = OutageMatrix.Cursor(row: row, column: column, side: left > right ? 0 : 1)
      if showsChange { return left == right ? nil : Sufferer(name: name, cell: cell, impact: right, before: left) }
      return max(left, right) == .unaffected ? nil : Sufferer(name: name, cell: cell, impact: max(left, right))
    }
    .sorted { $0.worst > $1.worst }
    let design = absentSide.map { $0 == 0 ? "new: " : "removed; before: " } ?? ""
    let harmless = showsChange ? "no change" : "no other node suffers"
    return Entry(
      name: matrix.rows[row].name + (matrix.isEstimate(row) ? "?" : ""), impact: sufferers.first?.worst ?? .unaffected,
      words: design + (sufferers.isEmpty ? harmless : words(for: sufferers)),
      cells: sufferers.isEmpty ? [.init(row: row, column: firstColumn, side: 1)] : sufferers.map(\.cell),
      weight: Impact.allCases.reversed().map { impact in sufferers.count { $0.worst == impact } })
  }

  private static func words(for sufferers: [Sufferer]) -> String {
    sufferers.grouped { [$0.before, $0.impact] }.map { group in
      let (first, count) = (group[0], group.count)
      let isCounted = first.before == nil && first.worst.isDownstream
      let who = isCounted ? "\(count)" : enumerated(group.map(\.name), limit: mostNames)
      let now = first.impact.words(count: count)
      guard let before = first.before else { return "\(who) \(now)" }
      if first.impact == .unaffected { return "\(who) no longer \(before.words(count: count))" }
      return "\(who) now \(now)" + (before == .unaffected ? "" : " (before: \(before.words(count: count)))")
    }
    .joined(separator: "; ")
  }
}

extension Impact {
  /// True if the node itself works, and only gets its work late or never.
  fileprivate var isDownstream: Bool { self == .behind || self == .starved }
}
