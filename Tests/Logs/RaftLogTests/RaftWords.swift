import LabTesting
import LogContract
import Primitives
import Quorums
import RaftLog

/// How Raft's messages, servers and logs read in transcripts.
enum RaftWords {
  static var vocabulary: ClusterVocabulary<Raft> {
    ClusterVocabulary(
      describeMessage: describe, describeMachine: describe, describeLog: { describe($0.log) },
      timer: { ["election": .election, "heartbeat": .heartbeat, "lease": .lease][$0] }, operation: operation)
  }

  static func operation(_ verb: String, _ words: [String]) -> RaftOperation? {
    if verb == "propose", words.count == 2, let request = UInt64(words[0]) {
      return .append(request: request, Letters(words[1]))
    }
    if verb == "read", words.count == 1, let request = UInt64(words[0]) { return .read(request: request, from: 1) }
    if verb == "members" {
      return .reconfigure(words.compactMap { Int($0.dropFirst()) }.reduce(ServerSet()) { $0.adding($1 - 1) })
    }
    return nil
  }

  private static func describe(_ machine: Raft) -> String {
    let vote = machine.votedFor.map { "S\($0.index + 1)" } ?? "-"
    return "\(machine.role) t\(machine.currentTerm) vote \(vote) "
      + "last \(machine.log.lastIndex) durable \(machine.durableIndex) commit \(machine.commitIndex)"
  }

  private static func describe(_ log: RaftEntries) -> String {
    let snapshot = log.firstIndex > 1 ? describe(log.snapshot) + " " : ""
    let entries = log.entries(from: log.firstIndex, limit: .max)
    return snapshot + "[" + entries.map(describe).joined(separator: " ") + "]"
  }

  private static func describe(_ snapshot: RaftSnapshot) -> String {
    "\(snapshot.lastIndex):\(snapshot.lastTerm)(\(snapshot.values.map(\.text).joined(separator: " ")))"
  }

  private static func describe(_ entry: RaftEntry) -> String {
    switch entry.content {
    case .value(let letters): "\(entry.term):\(letters.text)"
    case .noOp: "\(entry.term):-"
    case .membership(let membership): "\(entry.term):{\(describe(membership))}"
    }
  }

  private static func describe(_ membership: RaftMembership) -> String {
    let joining = membership.joining.map { " and " + describe($0) } ?? ""
    return describe(membership.members) + joining
  }

  private static func describe(_ servers: ServerSet) -> String {
    servers.map { "S\($0 + 1)" }.joined(separator: " ")
  }

  private static func describe(_ message: RaftMessage) -> String {
    switch message {
    case .requestVote(let request):
      "\(request.isPreVote ? "pre-vote?" : "vote?") t\(request.term) log \(request.lastIndex):\(request.lastTerm)"
    case .voteReply(let term, let granted, let isPreVote):
      "\(isPreVote ? "pre-vote" : "vote") \(granted ? "yes" : "no") t\(term)"
    case .appendEntries(let append):
      "append t\(append.term) after \(append.previousIndex):\(append.previousTerm) "
        + "[\(append.entries.map(describe).joined(separator: " "))] commit \(append.commitIndex)"
    case .appendReply(let reply):
      "\(describe(reply.outcome)) t\(reply.term)"
    case .installSnapshot(let install):
      "install t\(install.term) \(describe(install.snapshot))"
    case .fetch(let fetch):
      "fetch t\(fetch.term) after \(fetch.index):\(fetch.indexTerm) commit \(fetch.commitIndex)"
    case .client(let message):
      "\(message)"
    }
  }

  private static func describe(_ outcome: RaftAppendReply.Outcome) -> String {
    switch outcome {
    case .matches(let index): "matches through \(index)"
    case .conflicts(let previous, let from, let term):
      "conflict at \(previous): from \(from)" + (term.map { " of term \($0)" } ?? "")
    case .isStale: "stale"
    }
  }
}
