public import Primitives
public import ProgressGraph

/// The states of a declared row for one value of its field, and the state that it is in.
public struct RowPicture: Equatable, Sendable {
  /// Why a row is back at an earlier state.
  public enum Reset: String, Sendable {
    case rolledBack = "rolled back"
    case lost, expired
  }

  public let name: String
  /// Nil for a row of the shared database.
  public let owner: NodeID?
  public let storage: RowStorage
  /// In the order of the file. Of a counter only the current value, and `missing` only while the row is.
  public let states: [String]
  public let current: String
  /// The value of its field; nil for a row that nothing has written.
  var key: String?
  /// What follows the states: the range of a counter, and the value and instance if the run has several.
  public internal(set) var suffix = ""
  /// The state in the last checkpoint; nil unless a crash takes the row back to that.
  public internal(set) var checkpoint: String?
  /// Nil once the row is written again.
  public internal(set) var reset: Reset?
  /// The name of its state before the first write.
  private let missing: String

  /// - Parameter position: in `Graph.rows`.
  init(ofRow position: Int, in graph: Graph, state: String) {
    let row = graph.rows[position]
    name = graph[row.name]
    owner = row.owner
    missing = row.name(of: .missing)
    storage = graph.storage(ofRow: position)
    if let range = row.range {
      current = Int32(state).map(String.init) ?? row.name(of: row.initial)
      states = [current]
      suffix = " of \(range.lowerBound) to \(range.upperBound)"
    } else {
      current = state
      states = row.values.map(row.name).filter { $0 != row.name(of: .missing) || $0 == state }
    }
  }

  /// What keeps the row; nil in the shared database.
  public var keeping: String? {
    switch storage {
    case .database: nil
    case .job: checkpoint.map { $0 == missing ? "not checkpointed" : "checkpoint: \($0)" } ?? "no rollback"
    case .journal: "in journal"
    case .memory: "in memory"
    }
  }

  /// ` (rolled back, checkpoint: 0)`; empty if there is nothing to say.
  public var remark: String {
    let parts = [reset?.rawValue, keeping].compactMap(\.self)
    return parts.isEmpty ? "" : " (\(parts.joined(separator: ", ")))"
  }

  /// `queued [drawing] done`.
  public var text: String { states.map { $0 == current ? "[\($0)]" : $0 }.joined(separator: " ") + suffix + remark }
}

/// One declared row at a step, for all values of its field.
struct RowPictures: Equatable, Sendable {
  /// One for each value, and in memory for each instance, in the order of their first use. Never empty.
  let all: [RowPicture]
  /// The position of the one that has changed last.
  let latest: Int
  /// That of a value which nothing has written.
  let unused: RowPicture

  func picture(for key: String?) -> RowPicture {
    guard let key, all[latest].key != key, all[latest].key != nil else { return all[latest] }
    var missing = unused
    missing.suffix += " for \(key)"
    return all.last { $0.key == key } ?? missing
  }
}
