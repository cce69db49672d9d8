public import LogContract
public import Primitives
public import Quorums

/// What a safekeeper keeps beside its WAL.
public struct MultiPaxosControlFile: Equatable, Sendable, Fingerprintable {
  /// The highest that it voted in or saw elected.
  public var term: UInt64 = 0
  /// May run ahead of the WAL.
  public var history = MultiPaxosTermHistory()
  public var membership: MultiPaxosMembership
  /// As last written: lazily, along with whatever else changes.
  public var commitLsn: UInt64 = 1

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(term)
    fingerprinter.feed(history)
    fingerprinter.feed(membership)
    fingerprinter.feed(commitLsn)
  }
}

/// What a machine's disk holds. Computes and pageservers keep nothing on theirs.
public struct MultiPaxosStore: Equatable, Sendable, Fingerprintable {
  /// A safekeeper's. Generation 0 on an empty disk.
  public var control = MultiPaxosControlFile(membership: .none)
  /// A safekeeper's.
  public var wal = MultiPaxosWal()
  /// At the storage controller, the register that holds the newest configuration; at a compute, the configuration that
  /// the control plane starts it with. Nil: the group's first.
  public var membership: MultiPaxosMembership?
  /// The object store's part of a pageserver, which outlives its machine. Empty without `trim`.
  public var uploaded = MultiPaxosWal()

  public init() {}

  mutating func replaceControl(by written: MultiPaxosControlFile) {
    let term = written.term == 0 ? control.term : written.term
    control = written
    control.term = term
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(control)
    fingerprinter.feed(wal)
    fingerprinter.feed(membership)
    if uploaded.end > 1 { fingerprinter.feed(uploaded) }
  }
}

/// One write to a machine's disk.
public enum MultiPaxosWrite: Equatable, Sendable {
  /// The control file, as a whole; of term 0, all but the term (`persist_vote` off). `candidate`: who was voted for
  /// with it.
  case control(MultiPaxosControlFile, candidate: MachineID?)
  /// Deletes WAL from a position on and writes the control file, in one: no crash leaves a history without the cut that
  /// it asks for.
  case adoption(MultiPaxosControlFile, truncatingFrom: UInt64)
  /// Records at a position up to the end of the WAL.
  case records(at: UInt64, [MultiPaxosRecord])
  /// A timeline that was pulled from another safekeeper.
  case timeline(MultiPaxosControlFile, MultiPaxosWal)
  /// The register, after a conditional write, or a compute's configuration.
  case membership(MultiPaxosMembership)
  /// Deletes WAL that nobody will ask this safekeeper for.
  case trimming(below: UInt64)
  /// Records for the object store, at its end.
  case upload(at: UInt64, [MultiPaxosRecord])
}

extension MultiPaxosWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .control(let control, let candidate):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(control)
      fingerprinter.feed(candidate)
    case .adoption(let control, let lsn):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(control)
      fingerprinter.feed(lsn)
    case .records(let lsn, let records):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(lsn)
      fingerprinter.feed(records)
    case .timeline(let control, let wal):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(control)
      fingerprinter.feed(wal)
    case .membership(let membership):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(membership)
    case .trimming(let lsn):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(lsn)
    case .upload(let lsn, let records):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(lsn)
      fingerprinter.feed(records)
    }
  }
}

/// All of them only keep an idle group alive, so a run settles while they are armed.
public enum MultiPaxosTimer: UInt8, Equatable, Sendable, Fingerprintable {
  /// A compute: news for safekeepers that lack it; those that stay silent are greeted anew.
  case heartbeat
  /// A compute that is down or starting: begin, or try the present stage again.
  case boot
  /// A pageserver: listen anew to every safekeeper.
  case listen
  /// The storage controller, during a change: ask again for what is awaited.
  case drive

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(UInt64(rawValue)) }
}

/// What the outside asks of a machine directly.
public enum MultiPaxosOperation: LogOperation {
  case append(request: UInt64, Payload)
  /// Everything from a client's position on.
  case read(request: UInt64, from: UInt64)
  /// The control plane starts a compute, with the configuration that it knows; one that runs is killed first.
  case start(MultiPaxosMembership)
  /// Asks the storage controller for another set of safekeepers.
  case reconfigure(ServerSet)
  /// Asks the storage controller to go back to the old set, while the change is not final.
  case abortChange
}

extension MultiPaxosOperation: Fingerprintable {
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
    case .start(let membership):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(membership)
    case .reconfigure(let members):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(members)
    case .abortChange: fingerprinter.feed(5 as UInt64)
    }
  }
}
