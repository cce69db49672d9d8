public import LogContract
public import Primitives

/// Everything that the machines of a virtual log, and its clients, send to each other.
public enum VirtualLogMessage: Equatable, Sendable {
  case client(LogMessage<Payload>)

  // MARK: App server and the log under a loglet
  indirect case shared(LogMessage<LogletRecord>)
  /// Among the machines of that log.
  case replica(Erased)

  // MARK: App server and sequencer
  /// With the whole loglet: a sequencer holds soft state only, and may hear of its loglet for the first time.
  indirect case append(Loglet, VirtualLogEntry)
  /// At this position of the loglet.
  case appended(LogletID, AppendID, position: UInt64)
  /// The loglet takes no more appends: it is sealed, or its sequencer has stopped. Whether this one was stored, the end
  /// of the loglet will tell.
  case refused(LogletID, AppendID)

  // MARK: Sequencer and LogServer
  /// Entries from a position on, and how far the sequencer knows the loglet to be committed.
  indirect case store(LogletAddress, from: UInt64, [VirtualLogEntry], knownTail: UInt64)
  case stored(LogletID, StoreOutcome)

  // MARK: App server and LogServer
  case seal(LogletAddress)
  case tailQuery(LogletAddress, round: UInt64)
  /// Answers `seal`, then without a round, and `tailQuery`.
  case tail(LogletID, TailReport, round: UInt64?)
  /// Entries from a position up to another.
  case read(LogletAddress, from: UInt64, to: UInt64)
  indirect case entries(LogletID, from: UInt64, [VirtualLogEntry], knownTail: UInt64)
  /// What was asked for was deleted, with everything else below this position.
  case trimmed(LogletID, before: UInt64)
  /// Stored although the loglet is sealed.
  indirect case repair(LogletAddress, from: UInt64, [VirtualLogEntry])
  case repaired(LogletID, localTail: UInt64)
  /// The asked LogServer does not have the disk that the loglet was placed on, but this one.
  case foreignDisk(LogletID, disk: UInt32)
  case trim(LogletAddress, before: UInt64)

  // MARK: App server and backup store
  indirect case backUp(LogletAddress, from: UInt64, [VirtualLogEntry])
  case backedUp(LogletID)

  // MARK: App server and MetaStore
  case getChain
  indirect case setChain(VirtualLogChain, expected: UInt64)
  /// The newest chain, whatever became of the request.
  indirect case chain(VirtualLogChain, ChainAnswer)
}

/// What a LogServer did with a store.
public enum StoreOutcome: Equatable, Sendable {
  /// It holds these positions.
  case ok(from: UInt64, through: UInt64)
  case isSealed
  /// It holds nothing between its own tail and what it was to store.
  case gap(localTail: UInt64)
  /// It holds another entry at one of the positions: somebody else orders for this loglet.
  case conflict
}

/// What a LogServer tells about its copy of a loglet.
public struct TailReport: Equatable, Sendable {
  /// Behind the last position that it holds, durably.
  public var localTail: UInt64
  /// Behind the last position that it knows to be committed.
  public var knownTail: UInt64
  public var isSealed: Bool

  public init(localTail: UInt64, knownTail: UInt64, isSealed: Bool) {
    (self.localTail, self.knownTail, self.isSealed) = (localTail, knownTail, isSealed)
  }
}

public enum ChainAnswer: UInt8, Equatable, Sendable {
  case current, installed, conflict
}

extension VirtualLogMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .client(let message):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(message)
    case .append(let loglet, let entry):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(entry)
    case .appended(let loglet, let request, let position):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(request)
      fingerprinter.feed(position)
    case .refused(let loglet, let request):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(request)
    case .store, .stored, .repair, .repaired, .trim, .backUp, .backedUp: feedStores(into: &fingerprinter)
    case .seal, .tailQuery, .tail, .read, .entries, .trimmed, .foreignDisk: feedQueries(into: &fingerprinter)
    case .shared(let message):
      fingerprinter.feed(22 as UInt64)
      fingerprinter.feed(message)
    case .replica(let message):
      fingerprinter.feed(23 as UInt64)
      fingerprinter.feed(message)
    case .getChain: fingerprinter.feed(5 as UInt64)
    case .setChain(let chain, let expected):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(chain)
      fingerprinter.feed(expected)
    case .chain(let chain, let answer):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(chain)
      fingerprinter.feed(UInt64(answer.rawValue))
    }
  }

  private func feedStores(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .store(let address, let from, let entries, let knownTail):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(from)
      fingerprinter.feed(entries)
      fingerprinter.feed(knownTail)
    case .stored(let loglet, let outcome):
      fingerprinter.feed(9 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(outcome)
    case .repair(let address, let from, let entries):
      fingerprinter.feed(10 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(from)
      fingerprinter.feed(entries)
    case .repaired(let loglet, let localTail):
      fingerprinter.feed(11 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(localTail)
    case .trim(let address, let before):
      fingerprinter.feed(12 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(before)
    case .backUp(let address, let from, let entries):
      fingerprinter.feed(20 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(from)
      fingerprinter.feed(entries)
    case .backedUp(let loglet):
      fingerprinter.feed(21 as UInt64)
      fingerprinter.feed(loglet)
    case .client, .shared, .replica, .append, .appended, .refused, .seal, .tailQuery, .tail, .read, .entries, .trimmed,
      .foreignDisk, .getChain, .setChain, .chain:
      break
    }
  }

  private func feedQueries(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .seal(let address):
      fingerprinter.feed(13 as UInt64)
      fingerprinter.feed(address)
    case .tailQuery(let address, let round):
      fingerprinter.feed(14 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(round)
    case .tail(let loglet, let report, let round):
      fingerprinter.feed(15 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(report)
      fingerprinter.feed(round)
    case .read(let address, let from, let to):
      fingerprinter.feed(16 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(from)
      fingerprinter.feed(to)
    case .entries(let loglet, let from, let entries, let knownTail):
      fingerprinter.feed(17 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(from)
      fingerprinter.feed(entries)
      fingerprinter.feed(knownTail)
    case .trimmed(let loglet, let before):
      fingerprinter.feed(19 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(before)
    case .foreignDisk(let loglet, let disk):
      fingerprinter.feed(18 as UInt64)
      fingerprinter.feed(loglet)
      fingerprinter.feed(UInt64(disk))
    case .client, .shared, .replica, .append, .appended, .refused, .store, .stored, .repair, .repaired, .trim, .backUp,
      .backedUp, .getChain, .setChain, .chain:
      break
    }
  }
}

extension StoreOutcome: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .ok(let from, let through):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(from)
      fingerprinter.feed(through)
    case .isSealed: fingerprinter.feed(2 as UInt64)
    case .gap(let localTail):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(localTail)
    case .conflict: fingerprinter.feed(4 as UInt64)
    }
  }
}

extension TailReport: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(localTail)
    fingerprinter.feed(knownTail)
    fingerprinter.feed(isSealed)
  }
}
