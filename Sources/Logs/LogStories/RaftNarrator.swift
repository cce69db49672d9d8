import LogContract
import MachineContract
import Primitives
import Quorums
import RaftLog

/// Tells of elections, commits and truncations, with the comparison of logs that decides each vote.
struct RaftNarrator: LogNarrator {
  typealias M = RaftMachine
  private typealias Step = ReplicaStep<M>

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }

  func part(of machine: M) -> LogPart { .ordersAndStores }

  func state(of server: M) -> ReplicaState {
    let role =
      switch server.role {
      case .follower: server.isRetired ? "new disk" : isMember(server) ? "follower" : "spare"
      case .preCandidate: "pre-candidate"
      case .candidate: "candidate"
      case .leader: "leader"
      }
    return ReplicaState(
      role, ["term \(server.currentTerm)", "commit \(server.commitIndex)"], epoch: server.currentTerm,
      isOrderer: server.role == .leader)
  }

  func timeout(_ timer: RaftTimer, of server: M) -> String? {
    timer == .election && server.role != .leader && isMember(server) ? "election timeout" : nil
  }

  private func isMember(_ server: M) -> Bool {
    server.configuration.servers.firstIndex(of: server.id).map(server.membership.all.contains) ?? false
  }

  func label(of message: M.Message) -> MessageLabel {
    switch message {
    case .requestVote(let request):
      MessageLabel(.control, "\(request.isPreVote ? "PreVote" : "RequestVote") \(request.term)")
    case .voteReply(_, let isGranted, _): MessageLabel(.control, isGranted ? "vote granted" : "vote denied")
    case .appendEntries(let append) where append.entries.isEmpty: MessageLabel(.routine, "heartbeat")
    case .appendEntries(let append): MessageLabel(.data, "AppendEntries \(words(for: append.entries))")
    case .appendReply(let reply):
      switch reply.outcome {
      case .matches(let index): MessageLabel(.data, "has up to \(index)")
      case .conflicts(let index, _, _): MessageLabel(.data, "no match at \(index)")
      case .isStale: MessageLabel(.control, "stale term")
      }
    case .installSnapshot: MessageLabel(.data, "InstallSnapshot")
    case .fetch(let fetch): MessageLabel(.data, "Fetch after \(fetch.index)")
    case .client(let message): label(ofClient: message)
    }
  }

  func events(in step: ReplicaStep<M>) -> [LogEvent] {
    guard step.crashed == nil else { return restart(step) }
    return [candidacy, resignation, vote, victory, refusal, truncation, append, commit].compactMap { $0(step) }
  }

  // MARK: Elections

  private func candidacy(_ step: Step) -> LogEvent? {
    let (own, server) = (name(step.id), step.after)
    guard server.role == .candidate || server.role == .preCandidate else { return nil }
    guard step.input == .timer(.election) else {
      let hasPreVotes = step.before.role == .preCandidate && server.role == .candidate
      return hasPreVotes ? step.event(.vote, "\(own) could win, so it stands in term \(server.currentTerm).") : nil
    }
    let action =
      server.role == .candidate ? "asks for votes in term \(server.currentTerm)" : "asks whether it could win"
    return step.event(.suspicion, "\(own) hears from no leader, so it \(action).")
  }

  private func resignation(_ step: Step) -> LogEvent? {
    guard step.before.role == .leader, step.after.role != .leader else { return nil }
    let reason =
      step.after.currentTerm > step.before.currentTerm
      ? "it sees term \(step.after.currentTerm)"
      : step.input == .timer(.election) ? "no majority answers it" : "it is no longer a member"
    return step.event(.leadership, "\(name(step.id)) steps down, because \(reason).")
  }

  private func vote(_ step: Step) -> LogEvent? {
    guard case .message(.requestVote(let request), let sender) = step.input, !request.isPreVote,
      case .voteReply(_, let isGranted, _)? = step.sent.last?.message
    else { return nil }
    let (own, candidate, log) = (name(step.id), name(sender), step.before.log)
    let isBehind = (request.lastTerm, request.lastIndex) < (log.term(at: log.lastIndex) ?? 0, log.lastIndex)
    if isGranted {
      let reason =
        isBehind
        ? "although its own log is newer"
        : request.lastTerm > log.term(at: log.lastIndex) ?? 0
          ? "whose log ends in a later term than its own" : "whose log ends in the same term and is no shorter"
      return step.event(.vote, "\(own) votes in term \(request.term) for \(candidate), \(reason).", isUnsafe: isBehind)
    }
    let reason =
      request.term < step.after.currentTerm
      ? "term \(request.term) is over"
      : step.after.votedFor.map { $0 == step.id ? "it stands itself" : "it has voted for \(name($0))" }
        ?? "its own log is newer"
    return step.event(.vote, "\(own) denies \(candidate) its vote, because \(reason).")
  }

  private func victory(_ step: Step) -> LogEvent? {
    guard step.before.role != .leader, step.after.role == .leader else { return nil }
    var voters = servers(step.before.votes, of: step.after)
    if case .message(_, let sender) = step.input { voters.append(sender) } else { voters.append(step.id) }
    let votes = "\(voters.count == 1 ? "vote" : "votes") of \(list(voters.sorted()))"
    return step.event(.leadership, "\(name(step.id)) leads term \(step.after.currentTerm), with the \(votes).")
  }

  private func refusal(_ step: Step) -> LogEvent? {
    guard case .message(.appendEntries(let append), let sender) = step.input, append.term < step.before.currentTerm
    else { return nil }
    return step.event(
      .fence, "\(name(step.id)) rejects an AppendEntries of \(name(sender)), because term \(append.term) is over.")
  }

  // MARK: Entries

  private func append(_ step: Step) -> LogEvent? {
    let log = step.after.log
    guard step.before.role == .leader, log.lastIndex > step.before.log.lastIndex, step.after.role == .leader else {
      return nil
    }
    if case .membership(let membership) = log[log.lastIndex].content {
      let members = list(servers(membership.joining ?? membership.members, of: step.after))
      let sentence =
        membership.joining == nil
        ? "makes \(members) the members" : "starts to move to \(members), so both sets must agree"
      return step.event(.membership, "\(name(step.id)) \(sentence).")
    }
    let entry = words(for: [log[log.lastIndex]])
    return step.event(.append, "\(name(step.id)) appends \(entry) at \(log.lastIndex).")
  }

  private func commit(_ step: Step) -> LogEvent? {
    let (server, first) = (step.after, max(step.before.commitIndex + 1, step.before.log.firstIndex))
    guard step.before.role == .leader, server.commitIndex >= first else { return nil }
    // A snapshot may have replaced the entries in this very step.
    let log = server.log.firstIndex <= first ? server.log : step.before.log
    let entries = log.entries(from: first, limit: Int(server.commitIndex - first + 1))
    let holders = server.matchIndex.indices.filter {
      server.matchIndex[$0] >= server.commitIndex && step.before.membership.all.contains($0)
    }
    .map { server.configuration.servers[$0] }
    if let term = entries.last?.term, term != step.before.currentTerm {
      let action = "\(name(step.id)) commits \(words(for: entries))"
      return step.event(
        .commit, "\(action) by counting copies, although it is of the old term \(term).", isUnsafe: true)
    }
    let own = entries.filter { $0.term == step.before.currentTerm }
    let reason = holders.isEmpty ? "a quorum has" : "\(list(holders)) \(holders.count == 1 ? "has" : "have")"
    let action = "\(name(step.id)) commits \(words(for: own)), because \(reason) \(own.count == 1 ? "it" : "them")."
    let earlier = Array(entries.dropLast(own.count))
    return step.event(
      .commit, action + (earlier.isEmpty ? "" : " So it knows \(words(for: earlier)) as committed too."))
  }

  private func truncation(_ step: Step) -> LogEvent? {
    guard case .message(let message, let leader) = step.input else { return nil }
    if case .installSnapshot = message, step.after.log.firstIndex > step.before.log.firstIndex {
      return step.event(.recovery, "\(name(step.id)) is too far behind, so it installs a snapshot of \(name(leader)).")
    }
    for case .truncated(let index) in step.observed {
      let lost = words(
        for: step.before.log.entries(
          from: max(index, step.before.log.firstIndex), limit: Int(step.before.log.lastIndex)))
      return step.event(
        .truncation, "\(name(step.id)) deletes \(lost), because the log of the leader \(name(leader)) differs.",
        isUnsafe: index <= step.before.commitIndex)
    }
    return nil
  }

  private func restart(_ step: Step) -> [LogEvent] {
    guard let old = step.crashed else { return [] }
    let (own, server) = (name(step.id), step.before)
    if server.isRetired { return [step.event(.truncation, "\(own) has an empty disk, so it may not vote or store.")] }
    var events: [LogEvent] = []
    if server.log.lastIndex < old.log.lastIndex {
      let lost = words(
        for: old.log.entries(from: max(server.log.lastIndex + 1, old.log.firstIndex), limit: Int(old.log.lastIndex)))
      events.append(step.event(.truncation, "\(own) has lost \(lost), which its disk does not have."))
    }
    if let vote = old.votedFor, !old.configuration.persistVote || !old.configuration.persistTerm,
      server.votedFor != vote || server.currentTerm < old.currentTerm
    {
      let sentence = "\(own) has forgotten its vote for \(name(vote)) in term \(old.currentTerm)."
      events.append(step.event(.vote, sentence, isUnsafe: true))
    }
    return events
  }

  // MARK: Words

  private func servers(_ set: ServerSet, of server: M) -> [MachineID] { set.map { server.configuration.servers[$0] } }

  private func words(for entries: [RaftEntry]) -> String {
    let words = entries.map { entry in
      switch entry.content {
      case .value(let payload): names.entry(payload)
      case .noOp: "no-op"
      case .membership: "members"
      }
    }
    return bracketed(words)
  }
}
