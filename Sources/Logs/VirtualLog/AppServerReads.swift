import LogContract
import MachineContract
public import Primitives
import Quorums

/// A linearizable read that was not answered.
public struct PendingRead: Equatable, Sendable, Fingerprintable {
  public enum State: Equatable, Sendable {
    /// Asked while an earlier question for the tail was on its way, which must not answer it.
    case waiting
    case inCheck
    /// Answered once the learner is there.
    case tail(UInt64)
  }

  public let request: UInt64
  /// Where the client wants to read from, counted from 1.
  public let from: UInt64
  /// Nil when the outside asked.
  public let client: MachineID?
  public internal(set) var state = State.waiting

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(request)
    fingerprinter.feed(from)
    fingerprinter.feed(client)
    switch state {
    case .waiting: fingerprinter.feed(1 as UInt64)
    case .inCheck: fingerprinter.feed(2 as UInt64)
    case .tail(let tail):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(tail)
    }
  }
}

/// A question for the tail of the last loglet (checkTail).
struct TailCheck: Equatable, Sendable, Fingerprintable {
  /// What was told of one stripe.
  struct Answers: Equatable, Sendable {
    var answered = ServerSet()
    /// The largest of each.
    var localTail: UInt64 = 0
    var knownTail: UInt64 = 0
  }

  let round: UInt64
  /// By stripe; a loglet that has none is one.
  var stripes: [Answers]

  init(round: UInt64, stripes: Int = 1) {
    self.round = round
    self.stripes = Array(repeating: Answers(), count: stripes)
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(round)
    for stripe in stripes {
      fingerprinter.feed(stripe.answered)
      fingerprinter.feed(stripe.localTail)
      fingerprinter.feed(stripe.knownTail)
    }
  }
}

// Linearizable reads: find the tail, apply up to it, answer.
extension AppServer {
  mutating func read(_ request: UInt64, from position: UInt64, for client: MachineID?, into out: inout Out) {
    guard !reads.contains(where: { $0.request == request && $0.client == client }) else { return }
    reads.append(PendingRead(request: request, from: position, client: client))
    startTailCheck(into: &out)
  }

  // MARK: The tail

  mutating func startTailCheck(into out: inout Out) {
    guard tailCheck == nil, !isStale, reads.contains(where: { $0.state == .waiting }) else { return }
    for index in reads.indices where reads[index].state == .waiting { reads[index].state = .inCheck }
    if chain.last.home == .sharedLog {
      tailCheck = TailCheck(round: readShared(into: &out))
      return
    }
    round += 1
    tailCheck = TailCheck(round: round, stripes: chain.last.stripeCount)
    repeatTailCheck(into: &out)
    finishTailCheck(into: &out)
  }

  mutating func repeatTailCheck(into out: inout Out) {
    guard let tailCheck else { return startTailCheck(into: &out) }
    if chain.last.isOnLogServers {
      toServers(of: chain.last, into: &out) { .tailQuery($0, round: tailCheck.round) }
    }
  }

  /// The chain moved on, or the loglet was found sealed: the question is open again.
  private mutating func abandonTailCheck() {
    tailCheck = nil
    for index in reads.indices where reads[index].state == .inCheck { reads[index].state = .waiting }
  }

  mutating func restartTailCheck(into out: inout Out) {
    abandonTailCheck()
    startTailCheck(into: &out)
  }

  mutating func onTail(
    _ report: TailReport, of loglet: LogletID, round: UInt64?, from server: MachineID, into out: inout Out
  ) {
    guard loglet.whole == chain.last.id, let position = group.position(of: server) else { return }
    if change != nil, loglet == ending.id { onReport(report, round: round, from: position, into: &out) }
    guard var check = tailCheck, round == check.round, loglet.whole == chain.last.id else { return }
    if report.isSealed { return onSealedTail(into: &out) }
    let stripe = Int(loglet.stripe?.number ?? 0)
    check.stripes[stripe].answered.insert(position)
    check.stripes[stripe].localTail = max(check.stripes[stripe].localTail, report.localTail)
    check.stripes[stripe].knownTail = max(check.stripes[stripe].knownTail, report.knownTail)
    tailCheck = check
    finishTailCheck(into: &out)
  }

  /// With every answer unsealed, whatever was acknowledged before lies below the largest local tail; what lies below it
  /// may yet be lost, so it has to be known as committed.
  private mutating func finishTailCheck(into out: inout Out) {
    let quorum = group.configuration.tailQuorumSize
    guard let check = tailCheck,
      check.stripes.allSatisfy({ $0.answered.count >= quorum && $0.knownTail >= $0.localTail })
    else { return }
    tailCheck = nil
    useTail(chain.last.start + chain.last.end(ofStripes: check.stripes.map(\.localTail)), into: &out)
    startTailCheck(into: &out)
  }

  /// Everybody who waited for this tail reads up to it.
  mutating func useTail(_ tail: UInt64, into out: inout Out) {
    for index in reads.indices where reads[index].state == .inCheck { reads[index].state = .tail(tail) }
    learner.goal = max(learner.goal, tail)
    noteProgress(into: &out)
    learnFurther(into: &out)
  }

  /// Somebody ends this loglet. Two who look for the end of a sealed loglet can find different ones, so only the one in
  /// the chain counts (cases b and c).
  mutating func onSealedTail(into out: inout Out) {
    guard group.configuration.trustLogletSealedTail else {
      abandonTailCheck()
      becomeStale(into: &out)
      return
    }
    tailCheck = nil
    findSealedTailForReads(into: &out)
  }

  // MARK: Answers

  mutating func answerReads(into out: inout Out) {
    var index = 0
    while index < reads.count {
      guard case .tail(let tail) = reads[index].state, tail <= learner.end else {
        index += 1
        continue
      }
      let read = reads.remove(at: index)
      out.observe(.readAnswered(request: read.request, tail: tail))
      guard let client = read.client else { continue }
      let payloads = learner.payloads(from: max(read.from, 1) - 1, to: tail)
      // Ahead of the disk: everything below a tail is durable on a quorum.
      out.sendAhead(.client(.entries(request: read.request, from: read.from, payloads)), to: client)
    }
  }
}
