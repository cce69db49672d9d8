public import ClusterModel
public import IdealLog
public import LogContract
public import Primitives

/// One atomic log to be drawn: what was appended is stored and committed at once.
public struct IdealPicture<Payload: LogPayload> {
  private let machine: MachineID
  private let cluster: Cluster<IdealMachine<Payload>>
  private let word: (Payload) -> String

  /// - Parameter word: what a cell says of a payload.
  public init(
    _ machine: MachineID, of cluster: Cluster<IdealMachine<Payload>>, word: @escaping (Payload) -> String
  ) {
    self.machine = machine
    self.cluster = cluster
    self.word = word
  }

  public func picture() -> LogPicture {
    let slot = cluster[machine]
    let cells = slot.store.payloads.map {
      LogPicture.Cell(word($0), epoch: 1, isDurable: true, state: .committed)
    }
    let row = LogPicture.Row(
      "log", role: "ideal", isUp: slot.status == .up, isPaused: slot.isPaused, cells: cells,
      machine: machine)
    return LogPicture(rows: [row], facts: ["committed \(cells.count)"])
  }
}
