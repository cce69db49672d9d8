import MachineContract
public import Primitives
import Quorums

/// A LogServer: stores positions in order, holds a seal bit for each loglet, and runs the sequencers that were placed
/// on it. Alone on a machine, or inside an app server (`placement: converged`).
///
/// Owner: the machine it is a field of. What it answers waits for its disk, unless the method says why not.
public struct LogServer: Equatable, Sendable, Fingerprintable {
  typealias Out = Outbox<VirtualLogMachine>

  public let id: MachineID
  public let group: VirtualLogGroup
  /// As the disk will be once every write is done.
  public internal(set) var memory: LogServerStore
  /// Volatile: behind the last position known to be committed, for loglets where that is not 0.
  var knownTails: [KnownTail] = []
  var sequencers: [Sequencer] = []
  /// Of striped loglets.
  var dealers: [Dealer] = []
  /// What a sequencer or dealer answers to whoever asked on its own machine. Empty between steps.
  var ownAnswers: [VirtualLogMessage] = []

  struct KnownTail: Equatable, Sendable, Fingerprintable {
    let loglet: LogletID
    var tail: UInt64

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(loglet)
      fingerprinter.feed(tail)
    }
  }

  init(id: MachineID, group: VirtualLogGroup, store: LogServerStore) {
    (self.id, self.group, memory) = (id, group, store)
  }

  /// Announces what the disk holds. An empty disk is numbered by the incarnation that finds it: no earlier one has that
  /// number.
  mutating func onStart(_ incarnation: UInt32, into out: inout Out) {
    if memory.disk == nil {
      memory.disk = incarnation
      out.persist(.format(disk: incarnation))
    }
    if incarnation > 0 { out.observe(.truncated(from: 1)) }
    for copy in memory.copies {
      for position in copy.trimmed..<copy.tail { announce(copy, position, into: &out) }
      if copy.isSealed { out.observe(.sealed(epoch: copy.id.version)) }
    }
  }

  /// - Returns: false for what is not a LogServer's to answer.
  mutating func onMessage(
    _ message: VirtualLogMessage, from sender: MachineID, into out: inout Out
  ) -> Bool {
    switch message {
    case .append(let loglet, let entry): onAppend(entry, to: loglet, for: sender, into: &out)
    case .store(let address, let from, let entries, let knownTail):
      onStore(entries, at: from, of: address, knownTail: knownTail, from: sender, into: &out)
    case .stored(let loglet, let outcome): onStored(outcome, of: loglet, from: sender, into: &out)
    case .seal(let address): onSeal(address, from: sender, into: &out)
    case .tailQuery(let address, let round):
      guard accepts(address, from: sender, into: &out) else { break }
      out.send(.tail(address.id, report(on: address.id), round: round), to: sender)
    case .read(let address, let from, let end): onRead(address, from: from, to: end, by: sender, into: &out)
    case .repair(let address, let from, let entries):
      onRepair(entries, at: from, of: address, from: sender, into: &out)
    case .trim(let address, let before): onTrim(address, before: before, from: sender, into: &out)
    case .appended(let loglet, let request, let position) where loglet.stripe != nil:
      onDealt(request, at: position, of: loglet, into: &out)
    case .refused(let loglet, _) where loglet.stripe != nil: onStripeRefused(loglet, into: &out)
    case .client, .shared, .replica, .appended, .refused, .tail, .entries, .trimmed, .repaired, .foreignDisk, .backUp,
      .backedUp, .getChain, .setChain, .chain:
      return false
    }
    return true
  }

  mutating func onPersisted(_ write: VirtualLogWrite, into out: inout Out) {
    switch write {
    case .entries(let address, let from, let entries):
      noteOwnCopy(of: address.id, from: from, through: from + UInt64(entries.count), into: &out)
    case .seal(let address): out.observe(.sealed(epoch: address.id.version))
    case .format, .trim: break
    case .chain, .replica: preconditionFailure("another machine's write")
    }
  }

  /// A message that means another disk finds nothing here: this server has no memory of what that one promised.
  func accepts(_ address: LogletAddress, from sender: MachineID, into out: inout Out) -> Bool {
    guard let disk = memory.disk, disk != address.disk else { return true }
    out.send(.foreignDisk(address.id, disk: disk), to: sender)
    return false
  }

  /// The loglets that this machine orders for.
  public var ordered: [Loglet] { sequencers.map(\.loglet) + dealers.map(\.loglet) }

  // MARK: Known tails

  public func knownTail(of loglet: LogletID) -> UInt64 { knownTails.first { $0.loglet == loglet }?.tail ?? 0 }

  mutating func raiseKnownTail(of loglet: LogletID, to tail: UInt64) {
    guard tail > knownTail(of: loglet) else { return }
    if let position = knownTails.firstIndex(where: { $0.loglet == loglet }) {
      knownTails[position].tail = tail
    } else {
      knownTails.append(KnownTail(loglet: loglet, tail: tail))
    }
  }

  func report(on loglet: LogletID) -> TailReport {
    let copy = memory[loglet]
    return TailReport(
      localTail: copy?.tail ?? 0, knownTail: knownTail(of: loglet), isSealed: copy?.isSealed ?? false)
  }

  func announce(_ copy: LogletCopy, _ position: UInt64, into out: inout Out) {
    guard let entry = copy[position] else { return }
    let index = copy.start + copy.id.offset(of: position) + 1
    out.observe(detail: .appended(index: index, epoch: copy.id.version, entry: entry.payload.fingerprint))
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(memory)
    fingerprinter.feed(knownTails)
    fingerprinter.feed(sequencers)
    for dealer in dealers { fingerprinter.feed(dealer) }
  }
}
