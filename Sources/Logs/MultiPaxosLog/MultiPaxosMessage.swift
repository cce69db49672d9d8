public import LogContract
public import Primitives
import Quorums

/// Everything that the machines of a timeline, and its clients, send to each other.
///
/// What stands for a connection is `connection`, the incarnation of the compute: an answer to an earlier life of the
/// same machine is told apart by it. Within one life no term is used twice.
public enum MultiPaxosMessage: Equatable, Sendable {
  // From a compute to safekeepers.
  case greeting(connection: UInt32, MultiPaxosMembership)
  case voteRequest(connection: UInt32, generation: UInt64, term: UInt64)
  case elected(MultiPaxosElected)
  case append(MultiPaxosAppend)
  /// For WAL in `from..<to` that the compute lacks and another safekeeper needs.
  case fetch(term: UInt64, from: UInt64, to: UInt64)

  // From a safekeeper to a compute.
  case acceptorGreeting(connection: UInt32, MultiPaxosMembership, term: UInt64)
  case voteResponse(MultiPaxosVote)
  case appendResponse(MultiPaxosAppendResponse)
  case fetched(term: UInt64, from: UInt64, [MultiPaxosRecord])
  /// Instead of what was fetched: it is gone, up to here.
  case trimmed(term: UInt64, below: UInt64)

  // Between learners and safekeepers.
  /// Everything readable from here on, now and as it becomes so.
  case getWal(from: UInt64)
  case walChunk(from: UInt64, [MultiPaxosRecord])
  /// This much is in the learner's object store.
  case feedback(uploadedLsn: UInt64)

  // Between a compute and pageservers.
  /// Nil: whatever is there. Otherwise the answer waits until that much is.
  case getBasebackup(connection: UInt32, lsn: UInt64?)
  case basebackup(connection: UInt32, MultiPaxosImage)

  // Between the storage controller and safekeepers (RFC 035). A compute asks to pull as well, where WAL is gone.
  case confSwitch(MultiPaxosMembership)
  /// What a safekeeper is asked for where it is not to follow the new configuration.
  case confQuery(generation: UInt64)
  case confStatus(MultiPaxosStatus)
  case bumpTerm(MultiPaxosMembership, term: UInt64)
  case pullTimeline(MultiPaxosMembership, from: MachineID)
  // Among safekeepers: only to seed a new member.
  case timelineRequest
  case timeline(MultiPaxosTermHistory, MultiPaxosWal)

  case client(LogMessage<Payload>)
}

/// A safekeeper's answer to a request for its vote.
public struct MultiPaxosVote: Equatable, Sendable {
  public var connection: UInt32
  public var generation: UInt64
  public var term: UInt64
  public var isGiven: Bool
  public var flushLsn: UInt64
  /// Effective: without the terms that the WAL does not reach.
  public var history: MultiPaxosTermHistory
}

/// Who is elected tells a safekeeper where its own WAL leaves the term's, and the term's history.
public struct MultiPaxosElected: Equatable, Sendable {
  public var generation: UInt64
  public var term: UInt64
  public var startStreamingAt: UInt64
  public var history: MultiPaxosTermHistory
}

/// WAL at `beginLsn`, or only the news of what is committed.
public struct MultiPaxosAppend: Equatable, Sendable {
  public var generation: UInt64
  public var term: UInt64
  public var beginLsn: UInt64
  public var records: [MultiPaxosRecord]
  public var commitLsn: UInt64
  /// The last round of confirmation that the compute had begun; the answer echoes it.
  public var round: UInt64
  /// Every member has what stands below; 1 without `trim`.
  public var truncateLsn: UInt64 = 1
}

/// How far a safekeeper has come in a term. One of a higher term than the compute's says only that.
public struct MultiPaxosAppendResponse: Equatable, Sendable {
  public var term: UInt64
  public var flushLsn: UInt64
  public var commitLsn: UInt64
  public var round: UInt64
}

/// Where a safekeeper stands, for the driver of a membership change.
public struct MultiPaxosStatus: Equatable, Sendable {
  public var generation: UInt64
  public var term: UInt64
  public var lastLogTerm: UInt64
  public var flushLsn: UInt64
}

/// The state of the database at a position: for a log, everything below it.
public struct MultiPaxosImage: Equatable, Sendable {
  /// Exclusive: the image holds all that stands below.
  public var lsn: UInt64 { wal.end }
  var wal = MultiPaxosWal()

  public var payloads: [Payload] { wal.records(from: 1, to: wal.end).map(\.payload) }
}

extension MultiPaxosMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(kind)
    switch self {
    case .greeting(let connection, let membership):
      fingerprinter.feed(UInt64(connection))
      fingerprinter.feed(membership)
    case .voteRequest(let connection, let generation, let term):
      fingerprinter.feed(UInt64(connection))
      fingerprinter.feed(generation)
      fingerprinter.feed(term)
    case .elected(let elected): fingerprinter.feed(elected)
    case .append(let append): fingerprinter.feed(append)
    case .fetch(let term, let lower, let upper):
      fingerprinter.feed(term)
      fingerprinter.feed(lower)
      fingerprinter.feed(upper)
    case .acceptorGreeting(let connection, let membership, let term):
      fingerprinter.feed(UInt64(connection))
      fingerprinter.feed(membership)
      fingerprinter.feed(term)
    case .voteResponse(let vote): fingerprinter.feed(vote)
    case .appendResponse(let response): fingerprinter.feed(response)
    case .fetched(let term, let start, let records):
      fingerprinter.feed(term)
      fingerprinter.feed(start)
      fingerprinter.feed(records)
    case .trimmed(let term, let lsn):
      fingerprinter.feed(term)
      fingerprinter.feed(lsn)
    case .getWal(let start): fingerprinter.feed(start)
    case .feedback(let lsn): fingerprinter.feed(lsn)
    case .walChunk(let start, let records):
      fingerprinter.feed(start)
      fingerprinter.feed(records)
    case .getBasebackup, .basebackup, .confSwitch, .confQuery, .confStatus, .bumpTerm, .pullTimeline, .timelineRequest,
      .timeline, .client:
      feedControl(into: &fingerprinter)
    }
  }

  /// What passes no safekeeper's WAL on: images, configurations, clients.
  private func feedControl(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .getBasebackup(let connection, let lsn):
      fingerprinter.feed(UInt64(connection))
      fingerprinter.feed(lsn)
    case .basebackup(let connection, let image):
      fingerprinter.feed(UInt64(connection))
      fingerprinter.feed(image.wal)
    case .confSwitch(let membership): fingerprinter.feed(membership)
    case .confQuery(let generation): fingerprinter.feed(generation)
    case .confStatus(let status): fingerprinter.feed(status)
    case .bumpTerm(let membership, let term):
      fingerprinter.feed(membership)
      fingerprinter.feed(term)
    case .pullTimeline(let membership, let source):
      fingerprinter.feed(membership)
      fingerprinter.feed(source)
    case .timelineRequest: break
    case .timeline(let history, let wal):
      fingerprinter.feed(history)
      fingerprinter.feed(wal)
    case .client(let message): fingerprinter.feed(message)
    case .greeting, .voteRequest, .elected, .append, .fetch, .acceptorGreeting, .voteResponse, .appendResponse,
      .fetched, .trimmed, .getWal, .walChunk, .feedback:
      break
    }
  }

  private var kind: UInt64 {
    switch self {
    case .greeting: 1
    case .voteRequest: 2
    case .elected: 3
    case .append: 4
    case .fetch: 5
    case .acceptorGreeting: 6
    case .voteResponse: 7
    case .appendResponse: 8
    case .fetched: 9
    case .getWal: 10
    case .walChunk: 11
    case .getBasebackup: 12
    case .basebackup: 13
    case .confSwitch: 14
    case .confQuery: 15
    case .confStatus: 16
    case .bumpTerm: 17
    case .pullTimeline: 18
    case .timelineRequest: 19
    case .timeline: 20
    case .client: 21
    case .trimmed: 22
    case .feedback: 23
    }
  }
}

extension MultiPaxosVote: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(connection))
    fingerprinter.feed(generation)
    fingerprinter.feed(term)
    fingerprinter.feed(isGiven)
    fingerprinter.feed(flushLsn)
    fingerprinter.feed(history)
  }
}

extension MultiPaxosElected: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(generation)
    fingerprinter.feed(term)
    fingerprinter.feed(startStreamingAt)
    fingerprinter.feed(history)
  }
}

extension MultiPaxosAppend: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(generation)
    fingerprinter.feed(term)
    fingerprinter.feed(beginLsn)
    fingerprinter.feed(records)
    fingerprinter.feed(commitLsn)
    fingerprinter.feed(round)
    if truncateLsn > 1 { fingerprinter.feed(truncateLsn) }
  }
}

extension MultiPaxosAppendResponse: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(term)
    fingerprinter.feed(flushLsn)
    fingerprinter.feed(commitLsn)
    fingerprinter.feed(round)
  }
}

extension MultiPaxosStatus: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(generation)
    fingerprinter.feed(term)
    fingerprinter.feed(lastLogTerm)
    fingerprinter.feed(flushLsn)
  }
}
