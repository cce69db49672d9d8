import ClusterModel
public import LogContract
public import LogViews
public import MachineContract
import Primitives

/// Builds a drawable snapshot (`LogPicture`) of a log's machines. Each protocol adds its `picture` in an extension.
public struct PictureBuilder<Group: MachineNaming, M: Machine> {
  let group: Group
  let cluster: ClusterView<M>
  let word: (Payload) -> String

  /// - Parameter word: returns the label with which a payload is drawn in the picture of the log.
  public init(_ group: Group, of cluster: ClusterView<M>, word: @escaping (Payload) -> String) {
    self.group = group
    self.cluster = cluster
    self.word = word
  }

  /// One drawn row for a machine. `part` names the segment or object shown, if the machine has a row for each.
  func row(
    for machine: MachineID, part: String? = nil, role: String, firstPosition: UInt64 = 1,
    cells: [LogPicture.Cell] = [], facts: [String] = [], terse: [String]? = nil
  ) -> LogPicture.Row {
    let slot = cluster[machine]
    var row = LogPicture.Row(
      group.name(of: machine) + (part.map { " \($0)" } ?? ""), role: role, isUp: slot.status == .up,
      isPaused: slot.isPaused, firstPosition: firstPosition, cells: cells, facts: facts, machine: machine)
    row.terse = terse
    return row
  }
}
