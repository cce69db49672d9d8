import MachineContract
public import Primitives
import Quorums

/// An acceptor: votes in terms, and stores WAL of the proposer elected last.
///
/// Invariants: `wal.start <= commitLsn <= flushLsn <= wal.end`; terms and generations only grow.
public struct MultiPaxosSafekeeper: Equatable, Sendable {
  typealias Out = Outbox<MultiPaxosMachine>

  /// A learner that listens, and how far it was sent WAL.
  struct Listener: Equatable, Sendable, Fingerprintable {
    var learner: MachineID
    var sent: UInt64
    /// It has this much in its object store; 1 without `trim`.
    var uploaded: UInt64 = 1

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(learner)
      fingerprinter.feed(sent)
      if uploaded > 1 { fingerprinter.feed(uploaded) }
    }
  }

  /// WAL that is written over in place (`truncate_at_divergence` off): up to where, and the history that is adopted
  /// once its last term's start is reached.
  struct Overwriting: Equatable, Sendable, Fingerprintable {
    var position: UInt64
    var history: MultiPaxosTermHistory

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(position)
      fingerprinter.feed(history)
    }
  }

  public let id: MachineID
  let group: MultiPaxosGroup

  // Persistent. What is in memory may be ahead of the disk; nobody is told before it is not.
  /// Its `commitLsn` is what was last written.
  public internal(set) var control: MultiPaxosControlFile
  public internal(set) var wal: MultiPaxosWal

  // Volatile.
  public internal(set) var flushLsn: UInt64
  public internal(set) var commitLsn: UInt64
  var overwriting: Overwriting?
  /// Sorted by learner.
  var listeners: [Listener] = []
  /// Every member has what stands below; 1 without `trim`.
  var peerHorizon: UInt64 = 1

  /// As it comes up from its disk.
  init(id: MachineID, group: MultiPaxosGroup, store: MultiPaxosStore) {
    self.id = id
    self.group = group
    control = store.control
    wal = store.wal
    flushLsn = wal.end
    // Only without fsync can a crash take WAL that was known to be committed.
    // What was trimmed was committed, whatever the control file says.
    commitLsn = max(min(control.commitLsn, wal.end), wal.start)
  }

  /// As a group begins with it: every pageserver listens.
  var heard: Self {
    var copy = self
    copy.listeners = group.pageservers.map { Listener(learner: $0, sent: commitLsn) }
    return copy
  }

  static func settledControl(of id: MachineID, in group: MultiPaxosGroup) -> MultiPaxosControlFile {
    guard let position = group.position(of: id), group.firstMembership.members.contains(position) else {
      return MultiPaxosControlFile(membership: .none)
    }
    var control = MultiPaxosControlFile(membership: group.firstMembership)
    control.term = 1
    control.history = control.history.adding(term: 1, at: 1)
    return control
  }

  var rules: MultiPaxosConfiguration { group.rules }

  /// Where the next record goes.
  var writeLsn: UInt64 { overwriting?.position ?? wal.end }
  public var effectiveHistory: MultiPaxosTermHistory { control.history.effective(at: wal.end) }
  /// Up to where learners may read.
  public var readableLsn: UInt64 {
    switch rules.learnerBound {
    case .commit: min(commitLsn, flushLsn)
    case .flush: flushLsn
    }
  }

  mutating func step(_ input: Input<MultiPaxosMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation): onStart(incarnation, into: &out)
    case .message(let message, let sender): onMessage(message, from: sender, into: &out)
    case .persisted(let write): onPersisted(write, into: &out)
    case .timer, .invoke: break
    case .chosen: preconditionFailure("a safekeeper leaves nothing open")
    }
  }

  /// Announces what the disk holds, because observers cannot know what a crash left of it.
  private mutating func onStart(_ incarnation: UInt32, into out: inout Out) {
    if incarnation > 0 { out.observe(.truncated(from: 1)) }
    out.observe(.adoptedEpoch(control.term))
    announceAppended(from: 1, into: &out)
  }

  private mutating func onMessage(
    _ message: MultiPaxosMessage, from sender: MachineID, into out: inout Out
  ) {
    switch message {
    case .greeting(let connection, let membership):
      onGreeting(connection, membership, from: sender, into: &out)
    case .voteRequest(let connection, let generation, let term):
      onVoteRequest(connection, generation: generation, term: term, from: sender, into: &out)
    case .elected(let elected): onElected(elected, from: sender, into: &out)
    case .append(let append): onAppend(append, from: sender, into: &out)
    case .fetch(let term, let lower, let upper):
      onFetch(term: term, from: lower, to: upper, by: sender, into: &out)
    case .getWal(let start): onGetWal(from: start, by: sender, into: &out)
    case .feedback(let lsn): onFeedback(lsn, from: sender, into: &out)
    case .confSwitch(let membership): onConfSwitch(membership, from: sender, into: &out)
    case .confQuery(let generation): reportStatus(generation: generation, to: sender, into: &out)
    case .bumpTerm(let membership, let term): onBumpTerm(membership, term, from: sender, into: &out)
    case .pullTimeline(let membership, let source):
      onPullTimeline(membership, source, from: sender, into: &out)
    case .timelineRequest: sendTimeline(to: sender, into: &out)
    case .timeline(let history, let wal): onTimeline(history, wal, into: &out)
    case .acceptorGreeting, .voteResponse, .appendResponse, .fetched, .trimmed, .walChunk, .getBasebackup, .basebackup,
      .confStatus, .client:
      break
    }
  }

  private mutating func onPersisted(_ write: MultiPaxosWrite, into out: inout Out) {
    switch write {
    case .control(let control, let candidate):
      if let candidate { out.observe(.voted(epoch: control.term, candidate: candidate)) }
    case .adoption, .membership, .trimming, .upload:
      break
    case .records(let lsn, let records):
      noteFlushed(records, at: lsn)
      sendToListeners(into: &out)
    case .timeline(_, let pulled):
      noteFlushed(pulled.records(from: pulled.start, to: pulled.end), at: pulled.start)
      sendToListeners(into: &out)
    }
  }

  /// These are durable, and everything before them, as writes complete in the order in which they were made; but not
  /// what was cut or written over in memory since. What was trimmed since was durable.
  private mutating func noteFlushed(_ records: [MultiPaxosRecord], at lsn: UInt64) {
    var end = lsn
    for record in records {
      guard end < wal.start || end < wal.end && wal[end] == record else { break }
      end += 1
    }
    flushLsn = max(flushLsn, end)
  }

  /// Writes the control file, and with it how much is known to be committed.
  mutating func persistControl(votingFor candidate: MachineID? = nil, into out: inout Out) {
    control.commitLsn = commitLsn
    out.persist(.control(writtenControl, candidate: candidate))
  }

  /// What goes to the disk of the control file: without `persist_vote` no term.
  var writtenControl: MultiPaxosControlFile {
    var written = control
    if !rules.persistVote { written.term = 0 }
    return written
  }

  func announceAppended(from first: UInt64, into out: inout Out) {
    guard first < wal.end else { return }
    for lsn in max(first, wal.start)..<wal.end {
      out.observe(detail: .appended(index: lsn, epoch: wal[lsn].term, entry: wal[lsn].payload.fingerprint))
    }
  }
}

extension MultiPaxosSafekeeper: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(control)
    fingerprinter.feed(wal)
    fingerprinter.feed(flushLsn)
    fingerprinter.feed(commitLsn)
    fingerprinter.feed(overwriting)
    fingerprinter.feed(listeners)
    if peerHorizon > 1 { fingerprinter.feed(peerHorizon) }
  }
}
