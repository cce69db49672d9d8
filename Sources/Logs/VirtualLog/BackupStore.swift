import MachineContract
public import Primitives

/// A store for cold data: BackupLoglets, each the entries of one closed segment.
///
/// It stands for a replicated store, as the MetaStore does: it can crash and never loses its disk.
public struct BackupStore: Equatable, Sendable, Fingerprintable {
  typealias Out = Outbox<VirtualLogMachine>

  public private(set) var memory: LogServerStore

  init(_ memory: LogServerStore) { self.memory = memory }

  mutating func onMessage(_ message: VirtualLogMessage, from sender: MachineID, into out: inout Out) {
    switch message {
    case .backUp(let address, let from, let entries):
      // A crash can come between the two writes, so what counts is the end.
      if memory[address.id]?.tail ?? 0 < from + UInt64(entries.count) {
        if from > 0 { write(.trim(address, before: from), into: &out) }
        write(.entries(address, from: from, entries), into: &out)
      }
      out.send(.backedUp(address.id), to: sender)
    case .trim(let address, let before):
      if let copy = memory[address.id], copy.trimmed < before { write(.trim(address, before: before), into: &out) }
    case .read(let address, let from, let end): onRead(address, from: from, to: end, by: sender, into: &out)
    // Others are told these.
    case .client, .shared, .replica, .append, .appended, .refused, .store, .stored, .seal, .tailQuery, .tail, .entries,
      .trimmed, .repair, .repaired, .foreignDisk, .backedUp, .getChain, .setChain, .chain:
      break
    }
  }

  private mutating func write(_ write: VirtualLogWrite, into out: inout Out) {
    memory.absorb(write)
    out.persist(write)
  }

  private func onRead(
    _ address: LogletAddress, from: UInt64, to end: UInt64, by reader: MachineID, into out: inout Out
  ) {
    guard let copy = memory[address.id] else { return }
    guard from >= copy.trimmed else { return out.send(.trimmed(address.id, before: copy.trimmed), to: reader) }
    let run = copy.run(from: from, to: end)
    guard !run.isEmpty else { return }
    out.send(.entries(address.id, from: from, run, knownTail: copy.tail), to: reader)
  }

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(memory) }
}
