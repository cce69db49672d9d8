public import LogContract
public import Primitives
public import Quorums

/// What the outside asks of an app server. The answers are observations.
public enum VirtualLogOperation: LogOperation {
  case append(request: UInt64, Payload)
  /// A linearizable read: everything from a client's position to the tail.
  case read(request: UInt64, from: UInt64)
  /// The learner reads on, as far as what it is given may be read.
  case learn
  /// Replaces the last loglet by a new one on these LogServers; nil for the same.
  case reconfigure(servers: ServerSet?)
  /// Replaces the last loglet by one of another kind.
  case move(to: Loglet.Home)
  /// Deletes what this app server has applied and lies before this index, counted from 1.
  case trim(before: UInt64)
}

extension VirtualLogOperation: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .append(let request, let payload):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(request)
      fingerprinter.feed(payload)
    case .read(let request, let position):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(request)
      fingerprinter.feed(position)
    case .learn: fingerprinter.feed(3 as UInt64)
    case .reconfigure(let servers):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(servers)
    case .trim(let index):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(index)
    case .move(let home):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(UInt64(home.rawValue))
    }
  }
}

/// Timers of the virtual log itself stand for work that somebody waits for: an idle one has none.
public enum VirtualLogTimer: Equatable, Sendable, Fingerprintable {
  /// An app server asks again for what was not answered.
  case retry
  /// An app server has waited too long: it replaces the last loglet.
  case reconfigure
  /// A sequencer sends again what is not committed.
  case resend(LogletID)
  /// Of a machine of the log under loglets.
  /// In four bytes, so that the whole fits into a `Replica.Timer` again.
  case replica(ErasedTimer<UInt32>)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .retry: fingerprinter.feed(1 as UInt64)
    case .reconfigure: fingerprinter.feed(2 as UInt64)
    case .resend(let loglet):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(loglet)
    case .replica(let timer):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(timer)
    }
  }
}
