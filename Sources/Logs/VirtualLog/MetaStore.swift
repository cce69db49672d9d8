import MachineContract
public import Primitives

/// The MetaStore: one versioned register that holds the chain. Asked only when a chain changes or is out of date.
///
/// It stands for a replicated store of its own, so it can crash and never loses its disk.
public struct MetaStore: Equatable, Sendable, Fingerprintable {
  typealias Out = Outbox<VirtualLogMachine>

  let group: VirtualLogGroup
  public private(set) var chain: VirtualLogChain

  init(group: VirtualLogGroup, chain: VirtualLogChain) { (self.group, self.chain) = (group, chain) }

  mutating func onMessage(_ message: VirtualLogMessage, from sender: MachineID, into out: inout Out) {
    switch message {
    case .getChain: out.send(.chain(chain, .current), to: sender)
    case .setChain(let new, let expected): set(new, expected: expected, for: sender, into: &out)
    // Clients and loglets are told these.
    case .client, .shared, .replica, .append, .appended, .refused, .store, .stored, .seal, .tailQuery, .tail, .read,
      .entries, .trimmed, .repair, .repaired, .foreignDisk, .trim, .backUp, .backedUp, .chain:
      break
    }
  }

  private mutating func set(
    _ new: VirtualLogChain, expected: UInt64, for writer: MachineID, into out: inout Out
  ) {
    guard !group.configuration.metaCas || expected == chain.version else {
      out.send(.chain(chain, .conflict), to: writer)
      return
    }
    chain = VirtualLogChain(version: chain.version + 1, segments: new.segments)
    out.persist(.chain(chain))
    out.send(.chain(chain, .installed), to: writer)
  }

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(chain) }
}
