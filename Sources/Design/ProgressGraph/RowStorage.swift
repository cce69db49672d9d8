public import Primitives

/// Where a declared row lives, which decides what a crash does to it (docs/rows.md#where-a-row-lives).
public enum RowStorage: Sendable {
  case database
  /// The state of a stream job. `Node.state` says whether a write waits for the checkpoint.
  case job
  /// The state of a durable node.
  case journal
  /// Each instance has its own copy, and loses it in a crash.
  case memory
}

extension Graph {
  /// - Parameter row: a position in `rows`.
  public func storage(ofRow row: Int) -> RowStorage {
    guard let owner = rows[row].owner else { return .database }
    if rows[row].isInMemory { return .memory }
    return self[owner].kind == .stream ? .job : .journal
  }

  /// Nil for a step that uses no row.
  public func rowStorage(at step: StepID) -> RowStorage? {
    self[step].row.map { $0.declared.map(storage) ?? .database }
  }

  /// The positions in `rows` of those that live in the node.
  public func rows(in node: NodeID) -> [Int] { rows.indices.filter { rows[$0].owner == node } }

  /// The rows of a stream job that expire by the append times of its records.
  public func windows(of node: NodeID) -> [Int] {
    rows(in: node).filter { rows[$0].expires != nil && storage(ofRow: $0) == .job }
  }
}
