import ClusterModel
public import LogContract
public import Primitives
public import VirtualLog

// The log of another protocol under loglets, as somebody sees it who sees every machine.
extension VirtualLogView {
  public typealias Record = LogletRecord

  /// A record that a machine stores, and where in the log.
  struct Held: Equatable {
    let place: UInt64
    let record: Record
  }

  /// What a loglet is by some records of that log: its entries before its first seal, each append once.
  public struct Contents {
    public var entries: [(entry: VirtualLogEntry, copies: Int)] = []
    public var isSealed = false
  }

  /// What a majority of copies says. Nothing else is ever confirmed there, whatever the protocol.
  public func shared(_ loglet: Loglet) -> Contents {
    var held = group.replicas.flatMap { self.held(by: $0) ?? [] }.filter { $0.record.loglet == loglet.id }
    var common: [(held: Held, copies: Int)] = []
    while let first = held.first {
      let copies = held.count { $0 == first }
      held.removeAll { $0 == first }
      if copies >= group.configuration.majority { common.append((first, copies)) }
    }
    common.sort { $0.held.place < $1.held.place }
    return Self.contents(common.map { ($0.held.record, $0.copies) })
  }

  /// What one machine alone would say; nil of who stores nothing.
  public func shared(_ loglet: Loglet, by replica: MachineID) -> Contents? {
    held(by: replica).map { held in
      Self.contents(held.filter { $0.record.loglet == loglet.id }.map { ($0.record, 1) })
    }
  }

  private static func contents(_ records: [(record: Record, copies: Int)]) -> Contents {
    var contents = Contents()
    for (record, copies) in records {
      guard let entry = record.entry else {
        contents.isSealed = true
        break
      }
      if !contents.entries.contains(where: { $0.entry.request == entry.request }) {
        contents.entries.append((entry, copies))
      }
    }
    return contents
  }

  /// In the order of the log: from memory while the machine is up, else from its disk. Nil for who stores nothing.
  private func held(by replica: MachineID) -> [Held]? {
    let slot = cluster[replica]
    guard case .replica(let machine) = slot.machine, case .replica(let disk) = slot.store else { return nil }
    let copies = slot.status == .up ? group.host?.copies(in: machine) : group.host?.copies(on: disk)
    return copies?.map { Held(place: $0.position, record: $0.payload[as: Record.self]) }
  }
}

extension LogletHost {
  fileprivate func copies(in replica: Replica) -> [StoredCopy]? { Self.copies(in: replica.state[as: M.self]) }
  fileprivate func copies(on store: Replica.Store) -> [StoredCopy]? { Self.copies(on: store.disk[as: M.Store.self]) }
  public func role(of replica: Replica) -> String { Self.role(of: replica.state[as: M.self]) }
}
