import LogContract
import MachineContract
import Primitives
import Quorums

// Computes: from their start to the moment in which they write, and their end.
extension MultiPaxosCompute {
  /// For each stage of a start: long against a round trip, spread so that two computes rarely start over together.
  private static var bootTimeout: DurationRange {
    .uniform(low: .milliseconds(150), high: .milliseconds(300))
  }

  func armBoot(into out: inout Out) { out.arm(.boot, after: Self.bootTimeout, purpose: .background) }

  /// A new process in this place, with nothing of the one before.
  mutating func boot(into out: inout Out) {
    stop(into: &out)
    armBoot(into: &out)
    if rules.syncBeforeBasebackup {
      isSyncing = true
      greet(into: &out)
    } else {
      awaitImage(at: nil, into: &out)
    }
  }

  mutating func onBootTimer(into out: inout Out) {
    switch phase {
    case .down:
      boot(into: &out)
    case .greeting:
      armBoot(into: &out)
      for position in 0..<group.safekeeperCount
      where membership.everybody.contains(position) && !greeted.contains(position) {
        out.send(.greeting(connection: connection, membership), to: group.safekeeper(position))
      }
    case .campaigning:
      armBoot(into: &out)
      greet(into: &out)
    case .elected where isSyncing:
      armBoot(into: &out)
      out.disarm(.heartbeat)
      greet(into: &out)
    case .elected:
      // What the database wrote already is not in its image: it cannot be elected anew, only started anew.
      if commitLsn < termStartLsn { boot(into: &out) }
    case .awaitingImage:
      armBoot(into: &out)
      askForImage(into: &out)
    }
  }

  // MARK: Election

  /// Begins a campaign: which term is free, and which configuration is the newest.
  mutating func greet(into out: inout Out) {
    forgetElection()
    phase = .greeting
    sendToMembers(.greeting(connection: connection, membership), into: &out)
  }

  mutating func onGreeting(
    _ connection: UInt32, _ membership: MultiPaxosMembership, term: UInt64, at position: Int, into out: inout Out
  ) {
    if membership.generation > self.membership.generation {
      follow(membership, into: &out)
      return
    }
    guard connection == self.connection, membership == self.membership else { return }
    switch phase {
    case .greeting:
      greeted.insert(position)
      greetedTerm = max(greetedTerm, term)
      if membership.isQuorum(greeted, by: rules) { campaign(into: &out) }
    case .elected:
      if term > self.term {
        giveUp(into: &out)
      } else if needsConnection(position) {
        let request = MultiPaxosMessage.voteRequest(
          connection: connection, generation: membership.generation, term: self.term)
        out.send(request, to: group.safekeeper(position))
      }
    case .down, .campaigning, .awaitingImage:
      break
    }
  }

  /// Whether what this safekeeper holds has to be found out.
  private func needsConnection(_ position: Int) -> Bool {
    switch peers[position] {
    case .silent, .voted: true
    case .repairing, .streaming: overdue.contains(position)
    }
  }

  /// A quorum's terms are known, and every vote of a higher term was given by somebody of it.
  private mutating func campaign(into out: inout Out) {
    term = max(term, greetedTerm) + 1
    phase = .campaigning
    armBoot(into: &out)
    greeted.removeAll()
    greetedTerm = 0
    peers = Array(repeating: .silent, count: group.safekeeperCount)
    sendToMembers(
      .voteRequest(connection: connection, generation: membership.generation, term: term), into: &out)
  }

  mutating func onVote(_ vote: MultiPaxosVote, at position: Int, into out: inout Out) {
    guard phase == .campaigning || phase == .elected else { return }
    if vote.term > term {
      giveUp(into: &out)
      return
    }
    guard vote.connection == connection, vote.term == term, vote.generation == membership.generation else { return }
    if phase == .elected {
      if needsConnection(position) { repair(vote.history, endingAt: vote.flushLsn, at: position, into: &out) }
      return
    }
    guard vote.isGiven else { return }
    peers[position] = .voted(vote.history, flushLsn: vote.flushLsn)
    let candidate = Donor(
      safekeeper: group.safekeeper(position), history: vote.history, flushLsn: vote.flushLsn)
    if isBetter(candidate, than: donor) { donor = candidate }
    var voters = ServerSet()
    for position in peers.indices {
      if case .voted = peers[position] { voters.insert(position) }
    }
    if membership.isQuorum(voters, by: rules) { becomeElected(into: &out) }
  }

  /// The log that was written last wins, then the longer one: what is committed is in it.
  private func isBetter(_ candidate: Donor, than donor: Donor?) -> Bool {
    guard let donor else { return true }
    return switch rules.donorRule {
    case .lastLogTermThenLsn:
      LogTip(epoch: donor.history.last.term, index: donor.flushLsn)
        < LogTip(epoch: candidate.history.last.term, index: candidate.flushLsn)
    case .lsnOnly: donor.flushLsn < candidate.flushLsn
    }
  }

  private mutating func becomeElected(into out: inout Out) {
    guard let donor else { return }
    phase = .elected
    history = donor.history.adding(term: term, at: donor.flushLsn)
    buffer = MultiPaxosWal(start: donor.flushLsn)
    commitLsn = 1
    out.observe(.becameLeader(epoch: term))
    let wonBefore = lastWonTerm > 0 && donor.history.last.term == lastWonTerm
    lastWonTerm = term
    if !isSyncing, rules.basebackupCheck, image?.lsn != donor.flushLsn, !wonBefore {
      // Somebody else wrote since the image was made. The database would go on from a state that is not the log's.
      stop(into: &out)
      armBoot(into: &out)
      return
    }
    armBoot(into: &out)
    armHeartbeat(into: &out)
    for position in peers.indices {
      guard case .voted(let history, let flushLsn) = peers[position] else { continue }
      repair(history, endingAt: flushLsn, at: position, into: &out)
    }
  }

  // MARK: Image

  /// `sync-safekeepers` is done: everything below the term's start is committed, and a quorum knows.
  mutating func finishSync(into out: inout Out) {
    let lsn = termStartLsn
    out.disarm(.heartbeat)
    forgetElection()
    isSyncing = false
    armBoot(into: &out)
    awaitImage(at: lsn, into: &out)
  }

  private mutating func awaitImage(at lsn: UInt64?, into out: inout Out) {
    phase = .awaitingImage
    awaitedLsn = lsn
    askForImage(into: &out)
  }

  private func askForImage(into out: inout Out) {
    for pageserver in group.pageservers {
      out.send(.getBasebackup(connection: connection, lsn: awaitedLsn), to: pageserver)
    }
  }

  mutating func onBasebackup(
    _ connection: UInt32, _ image: MultiPaxosImage, into out: inout Out
  ) {
    guard phase == .awaitingImage, connection == self.connection else { return }
    if let awaitedLsn, awaitedLsn != image.lsn { return }
    self.image = image
    awaitedLsn = nil
    armBoot(into: &out)
    greet(into: &out)
  }

  // MARK: Configurations and the end

  mutating func remember(_ membership: MultiPaxosMembership, into out: inout Out) {
    self.membership = membership
    out.commit(.membership(membership))
  }

  /// Goes to a later configuration: at once when elected, from the beginning when not yet.
  private mutating func follow(_ membership: MultiPaxosMembership, into out: inout Out) {
    remember(membership, into: &out)
    switch phase {
    case .greeting, .campaigning:
      greet(into: &out)
    case .elected:
      for position in peers.indices where membership.everybody.contains(position) {
        overdue.insert(position)
        out.send(.greeting(connection: connection, membership), to: group.safekeeper(position))
      }
    case .down, .awaitingImage:
      break
    }
  }

  /// Somebody has a higher term. Whoever runs alone in its group is started again; among several, the other writes.
  mutating func giveUp(into out: inout Out) {
    stop(into: &out)
    if group.computes == 1 { armBoot(into: &out) }
  }

  /// Appends that were not committed stay unanswered: they may yet be. Reads changed nothing, so their clients are sent
  /// elsewhere.
  private mutating func stop(into out: inout Out) {
    let reads = pendingReads
    forgetElection()
    phase = .down
    isSyncing = false
    lastWonTerm = 0
    image = nil
    awaitedLsn = nil
    out.disarm(.heartbeat)
    out.disarm(.boot)
    for read in reads { turnAway(read.request, client: read.client, into: &out) }
  }

  private mutating func forgetElection() {
    greeted.removeAll()
    greetedTerm = 0
    peers.removeAll()
    donor = nil
    history = MultiPaxosTermHistory()
    buffer = MultiPaxosWal()
    commitLsn = 1
    truncateLsn = 1
    fetching = nil
    overdue.removeAll()
    pendingAppends.removeAll()
    pendingReads.removeAll()
    round = 0
    roundAnswered.removeAll()
  }
}
