import Primitives

/// Groups the values of each counter that are too far from every threshold for a race to tell them apart.
///
/// A threshold lies at each end of the range, and between two values that a step or an expectation treats differently.
public struct CounterClasses: Sendable {
  /// Indexed by row: the stretches of values without a threshold nearby.
  private let stretches: [[ClosedRange<Int32>]]
  private let rows: [DeclaredRow]

  /// How many of its largest changes must not carry a value across a threshold: two triggers and a repeat.
  private static let margin = 3

  public init(_ graph: Graph) {
    rows = graph.rows
    stretches = graph.rows.indices.map { Self.stretches(ofRow: $0, in: graph) }
  }

  /// True if other values of this row behave like this one.
  public func isOrdinary(_ state: RowState, ofRow row: Int) -> Bool {
    stretches[row].contains { $0.contains(state.raw) }
  }

  /// The one value that stands for all of its class. Those outside the range are a class too.
  public func representative(of state: RowState, ofRow row: Int) -> RowState {
    stretches[row].first { $0.contains(state.raw) }.map { RowState(raw: $0.lowerBound) } ?? rows[row].bounded(state)
  }

  private static func stretches(ofRow row: Int, in graph: Graph) -> [ClosedRange<Int32>] {
    guard let range = graph.rows[row].range else { return [] }
    let accesses = graph.steps.compactMap(\.row).filter { $0.declared == row }
    var tests = accesses.compactMap(\.states) + accesses.flatMap(\.cases).map { [$0.state] }
    tests += graph.expectations.ends.filter { $0.row == row }.map(\.states)
    for case .row(row, let states) in graph.expectations.implies.flatMap(\.terms) { tests.append(states) }
    var reach = margin
    for case .add(let amount)? in accesses.map(\.change) { reach = max(reach, margin * abs(Int(amount))) }

    let thresholds = range.dropFirst().filter { value in
      tests.contains { $0.contains(RowState(raw: value)) != $0.contains(RowState(raw: value - 1)) }
    }
    let ends = thresholds.map { $0 - 1 } + [range.upperBound]
    return zip([range.lowerBound] + thresholds, ends).compactMap { low, high in
      high - low > 2 * reach ? low + Int32(reach)...high - Int32(reach) : nil
    }
  }
}
