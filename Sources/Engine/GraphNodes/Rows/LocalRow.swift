public import Primitives
public import ProgressGraph

/// A row in the state of a stream job or in the memory of an instance, for display.
public struct LocalRow: Equatable, Sendable {
  /// A position in `Graph.rows`.
  public let row: Int
  public let lineage: Lineage
  /// What the node sees.
  public let state: RowState
  /// What a crash takes a job's row back to; nil for a row in memory.
  public let stored: RowState?
  public let isExpired: Bool
}

extension NodeMachine {
  /// Ordered by row, and then by trigger.
  public var localRows: [LocalRow] {
    let inMemory = memory.all.compactMap { row in
      row.declared.map {
        LocalRow(row: $0, lineage: row.lineage, state: row.state, stored: nil, isExpired: row.age > .zero)
      }
    }
    return (inMemory + jobRows).sorted { ($0.row, $0.lineage.root) < ($1.row, $1.lineage.root) }
  }

  private var jobRows: [LocalRow] {
    guard isStream else { return [] }
    var latest = database.rows
    for write in job.epoch.writes + units.all.flatMap({ $0.buffer?.writes ?? [] }) { latest.set(write.row) }
    return latest.all.compactMap { row in
      guard let position = row.declared, graph.rows[position].owner == id else { return nil }
      let initial = graph.rows[position].initial
      let stored = database.rows[row.key].flatMap { isExpired($0, at: checkpointedClock.latest) ? nil : $0.state }
      let hasExpired = isExpired(row, at: job.clock.latest)
      return LocalRow(
        row: position, lineage: row.lineage, state: hasExpired ? initial : row.state, stored: stored ?? initial,
        isExpired: hasExpired)
    }
  }
}
