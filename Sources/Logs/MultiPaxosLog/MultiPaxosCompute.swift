import MachineContract
public import Primitives
public import Quorums

/// A compute with its WAL proposer: it has no disk, and is whoever a quorum of safekeepers lets it be.
///
/// A start is two elections. The first (`sync-safekeepers`) commits what predecessors left and tells at which position
/// the image has to be; the second is that of the database started from the image, which then writes.
///
/// Invariants: what belongs to one phase is empty in every other, so that two computes with the same future are equal;
/// `term` only grows, so that no term is asked for twice in one life.
public struct MultiPaxosCompute: Equatable, Sendable {
  typealias Out = Outbox<MultiPaxosMachine>

  public enum Phase: UInt8, Equatable, Sendable {
    case down
    /// Asks safekeepers for their terms.
    case greeting
    /// Asks for votes.
    case campaigning
    /// Elected: repairs safekeepers, and commits.
    case elected
    /// Waits for the image of the database.
    case awaitingImage
  }

  /// A safekeeper as the proposer knows it.
  enum Peer: Equatable, Sendable {
    case silent
    /// Voted for this campaign.
    case voted(MultiPaxosTermHistory, flushLsn: UInt64)
    /// Was told of the election.
    case repairing
    /// Holds the proposer's log up to `acked`; `sent` is beyond where records are on their way: one message at a time,
    /// because what overtakes would be refused.
    case streaming(acked: UInt64, sent: UInt64, commitLsn: UInt64)
  }

  /// Whose log a term goes on from: the best of the voters, the first of equals.
  struct Donor: Equatable, Sendable, Fingerprintable {
    var safekeeper: MachineID
    var history: MultiPaxosTermHistory
    var flushLsn: UInt64

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(safekeeper)
      fingerprinter.feed(history)
      fingerprinter.feed(flushLsn)
    }
  }

  public let id: MachineID
  let group: MultiPaxosGroup

  public internal(set) var membership: MultiPaxosMembership
  /// The incarnation: what stands for its connections.
  var connection: UInt32 = 0
  public internal(set) var phase = Phase.down
  /// Whether the election is that of `sync-safekeepers`.
  public internal(set) var isSyncing = false
  /// The highest that it asked for.
  public internal(set) var term: UInt64 = 0
  /// The last that it won since it was started; 0 for none.
  public internal(set) var lastWonTerm: UInt64 = 0
  public internal(set) var image: MultiPaxosImage?
  /// Of the image that is awaited; nil for whatever is there.
  var awaitedLsn: UInt64?

  // Greeting.
  public internal(set) var greeted = ServerSet()
  var greetedTerm: UInt64 = 0

  // Campaigning and elected.
  /// By position of the safekeeper; empty in other phases.
  var peers: [Peer] = []
  var donor: Donor?

  // Elected.
  public internal(set) var history = MultiPaxosTermHistory()
  /// The own term's records, and those before that some safekeeper lacks, as far as they were fetched.
  public internal(set) var buffer = MultiPaxosWal()
  public internal(set) var commitLsn: UInt64 = 1
  /// What stands below every member has, and the database instead of the buffer; 1 without `trim`.
  public internal(set) var truncateLsn: UInt64 = 1
  /// From where on WAL was asked for that the buffer does not hold.
  var fetching: UInt64?
  /// Safekeepers that were behind at the last heartbeat and have not answered since.
  var overdue = ServerSet()
  /// Sorted by position.
  var pendingAppends: [MultiPaxosPendingAppend] = []
  /// In the order of their rounds.
  var pendingReads: [MultiPaxosPendingRead] = []
  /// Counts the rounds of confirmation of this term.
  var round: UInt64 = 0
  /// By position of the safekeeper, the last round that it answered; empty while no read waits.
  var roundAnswered: [UInt64] = []

  /// A place in which no compute runs.
  init(id: MachineID, group: MultiPaxosGroup, membership: MultiPaxosMembership?) {
    self.id = id
    self.group = group
    self.membership = membership ?? group.firstMembership
  }

  /// The compute that was elected in term 1, before anything was written.
  var electedAtStart: Self {
    var compute = self
    compute.phase = .elected
    compute.term = 1
    compute.lastWonTerm = 1
    compute.image = MultiPaxosImage()
    compute.history = history.adding(term: 1, at: 1)
    compute.peers = (0..<group.safekeeperCount).map {
      membership.members.contains($0) ? .streaming(acked: 1, sent: 1, commitLsn: 1) : .silent
    }
    return compute
  }

  var rules: MultiPaxosConfiguration { group.rules }
  /// Whether the database is there for its clients.
  public var isServing: Bool { phase == .elected && !isSyncing }
  public var termStartLsn: UInt64 { history.last.lsn }

  mutating func step(_ input: Input<MultiPaxosMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation): onStart(incarnation, into: &out)
    case .message(let message, let sender): onMessage(message, from: sender, into: &out)
    case .timer(.boot): onBootTimer(into: &out)
    case .timer(.heartbeat): onHeartbeat(into: &out)
    case .invoke(.append(let request, let payload)): onAppend(request, payload, from: nil, into: &out)
    case .invoke(.read(let request, let position)): onRead(request, from: position, by: nil, into: &out)
    case .invoke(.start(let membership)):
      if membership.generation > self.membership.generation { remember(membership, into: &out) }
      boot(into: &out)
    case .invoke(.reconfigure), .invoke(.abortChange), .timer(.listen), .timer(.drive), .persisted: break
    case .chosen: preconditionFailure("a compute leaves nothing open")
    }
  }

  /// A compute that died is started again by the control plane.
  private mutating func onStart(_ incarnation: UInt32, into out: inout Out) {
    connection = incarnation
    if incarnation > 0 {
      boot(into: &out)
    } else if phase == .elected {
      out.observe(.adoptedEpoch(term))
      out.observe(.becameLeader(epoch: term))
      armHeartbeat(into: &out)
    }
  }

  private mutating func onMessage(
    _ message: MultiPaxosMessage, from sender: MachineID, into out: inout Out
  ) {
    switch message {
    case .client(let message): onClient(message, from: sender, into: &out)
    case .basebackup(let connection, let image): onBasebackup(connection, image, into: &out)
    case .acceptorGreeting, .voteResponse, .appendResponse, .fetched, .trimmed:
      guard phase != .down, let position = group.position(of: sender) else { return }
      onAnswer(message, at: position, into: &out)
    case .greeting, .voteRequest, .elected, .append, .fetch, .getWal, .walChunk, .feedback, .getBasebackup,
      .confSwitch, .confQuery, .confStatus, .bumpTerm, .pullTimeline, .timelineRequest, .timeline:
      break
    }
  }

  private mutating func onAnswer(_ message: MultiPaxosMessage, at position: Int, into out: inout Out) {
    switch message {
    case .acceptorGreeting(let connection, let membership, let term):
      onGreeting(connection, membership, term: term, at: position, into: &out)
    case .voteResponse(let vote): onVote(vote, at: position, into: &out)
    case .appendResponse(let response): onAppendResponse(response, at: position, into: &out)
    case .fetched(let term, let start, let records): onFetched(records, from: start, term: term, into: &out)
    case .trimmed(let term, let lsn): onTrimmed(below: lsn, term: term, at: position, into: &out)
    case .client, .basebackup, .greeting, .voteRequest, .elected, .append, .fetch, .getWal, .walChunk, .feedback,
      .getBasebackup, .confSwitch, .confQuery, .confStatus, .bumpTerm, .pullTimeline, .timelineRequest, .timeline:
      break
    }
  }

  /// To every safekeeper that has a say.
  func sendToMembers(_ message: MultiPaxosMessage, into out: inout Out) {
    for position in 0..<group.safekeeperCount where membership.everybody.contains(position) {
      out.send(message, to: group.safekeeper(position))
    }
  }
}

/// An append that a compute took and has not committed.
struct MultiPaxosPendingAppend: Equatable, Sendable, Fingerprintable {
  var lsn: UInt64
  var request: UInt64
  /// Nil when the outside asked.
  var client: MachineID?

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(lsn)
    fingerprinter.feed(request)
    fingerprinter.feed(client)
  }
}

/// A read that a compute took and has not answered.
struct MultiPaxosPendingRead: Equatable, Sendable, Fingerprintable {
  /// The round that has to confirm that nobody else was elected before it.
  var round: UInt64
  var request: UInt64
  var position: UInt64
  /// Nil when the outside asked.
  var client: MachineID?

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(round)
    fingerprinter.feed(request)
    fingerprinter.feed(position)
    fingerprinter.feed(client)
  }
}

extension MultiPaxosCompute.Peer: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .silent: fingerprinter.feed(0 as UInt64)
    case .voted(let history, let flushLsn):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(history)
      fingerprinter.feed(flushLsn)
    case .repairing: fingerprinter.feed(2 as UInt64)
    case .streaming(let acked, let sent, let commitLsn):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(acked)
      fingerprinter.feed(sent)
      fingerprinter.feed(commitLsn)
    }
  }
}

extension MultiPaxosCompute: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(membership)
    fingerprinter.feed(UInt64(connection))
    fingerprinter.feed(UInt64(phase.rawValue))
    fingerprinter.feed(isSyncing)
    fingerprinter.feed(term)
    fingerprinter.feed(lastWonTerm)
    fingerprinter.feed(image?.wal)
    fingerprinter.feed(awaitedLsn)
    fingerprinter.feed(greeted)
    fingerprinter.feed(greetedTerm)
    fingerprinter.feed(byMachine: peers)
    fingerprinter.feed(donor)
    fingerprinter.feed(history)
    fingerprinter.feed(buffer)
    fingerprinter.feed(commitLsn)
    if truncateLsn > 1 { fingerprinter.feed(truncateLsn) }
    fingerprinter.feed(fetching)
    fingerprinter.feed(overdue)
    fingerprinter.feed(pendingAppends)
    fingerprinter.feed(pendingReads)
    fingerprinter.feed(round)
    fingerprinter.feed(byMachine: roundAnswered)
  }
}
