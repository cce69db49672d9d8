import LogBench
import LogPictures
import Text

/// A kind of sentence that names a set or a count, and the words that it must then have.
struct SentenceClaim: Sendable {
  let marker: String
  let expected: @Sendable (DecisionEvidence) -> String

  private init(_ marker: String, _ expected: @escaping @Sendable (DecisionEvidence) -> String) {
    self.marker = marker
    self.expected = expected
  }

  static let all: [BenchKind: [SentenceClaim]] = [
    .raft: raft, .multipaxos: multiPaxos, .kafka: kafka, .bookkeeper: bookKeeper, .virtualLog: virtualLog,
    .sequencedLog: sequencedLog, .objectLog: objectLog,
  ]

  private static func list(_ names: some Sequence<String>, limit: Int = .max) -> String {
    enumerated(Set(names).sorted(), limit: limit)
  }

  private static func brokers(_ numbers: some Sequence<String>, without others: [String] = []) -> String {
    list(numbers.filter { Int($0) != nil && !others.contains($0) }.map { "broker \($0)" }, limit: 3)
  }

  private static let raft = [
    SentenceClaim(" leads term ") {
      " of \(list($0.senders(of: "Vote yes t\($0.number(after: "term"))").union([$0.own])))."
    },
    SentenceClaim(" commits ") { step in
      guard let role = step.row(in: step.after)?.role.words, role[0] == "leader" else { return "because a quorum" }
      let end = step.fact("commit", in: step.after)[0].number
      let confirmed = step.senders(of: "Append ok") { $0[2].number >= end && $0[3] == role[1] }
      let holders = confirmed.union(step.holders(of: end).intersection([step.own]))
      let members = step.row(in: step.before)?.facts.first { $0.hasPrefix("members") }?.words ?? ["S1", "S2", "S3"]
      return "because \(list(holders.intersection(members))) ha"
    },
    SentenceClaim(" the members") { "makes \(list($0.fact("members", in: $0.after))) the" },
    SentenceClaim("starts to move") {
      "to \(list($0.fact("members", in: $0.after).drop { $0 != "and" }.dropFirst())),"
    },
  ]

  private static let multiPaxos = [
    SentenceClaim(" with the promise") {
      " of \(list($0.senders(of: "VoteResponse t\($0.number(after: "ballot")) given"), limit: 4))"
    },
    SentenceClaim("and reports a log") { " with \($0.row(in: $0.after)?.cells.count ?? -1) entr" },
    SentenceClaim(" up to date") { "brings \(list($0.wantedSafekeepers, limit: 4)) up" },
    SentenceClaim("the members are") { "are \(list($0.wantedSafekeepers, limit: 4))." },
  ]

  private static let kafka = [
    SentenceClaim("the whole ISR") { step in
      let waitedFor = step.fact("maximal ISR", in: step.before).filter(
        step.fact("maximal ISR", in: step.after).contains)
      let proposed = brokers(waitedFor, without: step.knownISR)
      return ": \(brokers(step.knownISR))." + (proposed.isEmpty ? "" : " It also waited for the proposed \(proposed).")
    },
    SentenceClaim("also waited") {
      "proposed \(brokers($0.fact("maximal ISR", in: $0.before), without: $0.knownISR))."
    },
    SentenceClaim("asks to add") { "add \(brokers($0.fact("maximal ISR", in: $0.after), without: $0.knownISR)) to" },
    SentenceClaim("asks to remove") { step in
      "remove \(brokers(step.knownISR, without: step.sent.filter { $0.to == "controller" }.flatMap(\.label.words))) from"
    },
    SentenceClaim(" removes ") {
      "removes \(brokers($0.fact("ISR", in: $0.before), without: $0.fact("ISR", in: $0.after))) from"
    },
    SentenceClaim(" adds ") {
      "adds \(brokers($0.fact("ISR", in: $0.after), without: $0.fact("ISR", in: $0.before))) to"
    },
    SentenceClaim("eligible to lead, as") {
      "keeps \(brokers($0.fact("eligible", in: $0.after), without: $0.fact("eligible", in: $0.before))) eligible"
    },
    SentenceClaim(" move") { step in
      " \(brokers(step.steps.last { $0.words.hasPrefix("controller: reassign") }?.words.words ?? []))"
    },
  ]

  private static let bookKeeper = [
    SentenceClaim(" sends [") { step in
      " to \(list(step.sent.map(\.to).filter { $0.hasPrefix("b") })),"
    },
    SentenceClaim(" to fence ") { "asks \(list($0.sent.map(\.to))) to" },
    SentenceClaim(" creates ledger ") { " on \(list($0.received.last?.words.filter { $0.hasPrefix("b") } ?? []))." },
    SentenceClaim("has confirmed it: ") { step in
      let answer = step.received.last?.words.joined(separator: " ") ?? ""
      return ": \(list(step.senders(of: answer).intersection(step.ensemble)))."
    },
    SentenceClaim("so no new entry") { "fenced \($0.answersLikeLast(2)) of 3 " },
    SentenceClaim("lacked it") { ": \($0.answersLikeLast(3)) of 3 " },
  ]

  private static let virtualLog = [
    SentenceClaim("a majority has stored") {
      $0.holders(of: $0.number(after: "position")).count >= 2 ? "majority" : "minority"
    },
    SentenceClaim("on a majority") { step in
      step.senders(of: "Tail") { $0[1] == step.received.last?.words[1] && $0.contains("sealed") }.count >= 2
        ? "majority" : "minority"
    },
    SentenceClaim("a majority has sealed") { step in
      let name = "L\(step.number(after: "loglet"))"
      return step.after.rows.count { $0.name.contains(name) && $0.facts.contains("sealed") } >= 2
        ? "majority" : "minority"
    },
  ]

  private static let sequencedLog = [
    SentenceClaim(" installs epoch ") {
      " on \(enumerated(Array($0.received.last?.words.dropFirst(6) ?? []), limit: 3))."
    },
    SentenceClaim("every member") { step in
      let layouts = step.received.filter { $0.words[0] == "Layout" }.map(\.words)
      let members = layouts.max { $0[1].number < $1[1].number }?.dropFirst(6) ?? ["S1", "S2", "S3"]
      let position = String(step.number(after: "position"))
      let confirmed = ["Written", "Holds"].flatMap { step.senders(of: $0) { $0.last == position } }
      return members.allSatisfy(confirmed.contains) ? "every member" : "only \(list(confirmed))"
    },
  ]

  private static let objectLog = [
    SentenceClaim(" condemns ") { step in
      let known = step.received.dropLast().filter { ["Commit", "Condemn", "Swap"].contains($0.words[0]) }.flatMap(
        \.words)
      return "condemns \(step.received.last?.words.dropFirst().count { !known.contains($0) } ?? 0) uncommitted"
    },
    SentenceClaim("each producer's order") { step in
      let answer = step.later.first { $0.words.contains("Committed \(step.received.last?.words[1] ?? ""):") }
      // A crash of the service may keep the answer from being sent.
      return answer.map { "refuses \($0.words.words.count { $0 == "out" }) entr" } ?? "refuses"
    },
    SentenceClaim(" unused object") { step in
      let (old, new) = (Set(step.before.rows[0].cells.map(\.epoch)), step.after.rows[0].cells.map(\.epoch))
      return "releases \(old.subtracting(new).count) unused"
    },
  ]
}

extension DecisionEvidence {
  /// That of the newest metadata that a Kafka broker has received.
  fileprivate var knownISR: [String] {
    let images = received.map(\.words).filter { $0[0] == "Metadata" || $0[0] == "Registered" }
    guard let newest = images.max(by: { $0[1].number < $1[1].number }) else { return ["1", "2", "3"] }
    return Array(newest.drop { $0 != "isr" }.dropFirst().prefix { Int($0) != nil })
  }

  /// Those of the last configuration that the controller has written.
  fileprivate var wantedSafekeepers: [String] {
    let written = steps.map(\.words).filter { $0.hasPrefix("controller: synced g") || $0.contains(": ConfSwitch g") }
    return (written.max { $0.number < $1.number }?.words.last ?? "ABC").map(String.init)
  }

  /// The bookies of a writer, as the metadata store has last confirmed them.
  fileprivate var ensemble: [String] {
    let answer =
      steps.lastIndex { $0.words.hasPrefix("store -> \(own): OK") || $0.words.hasPrefix("store -> \(own): Created") }
      ?? 0
    let request = steps[..<answer].last {
      $0.words.hasPrefix("\(own) -> store") && $0.words.words.last?.hasPrefix("b") == true
    }
    return request?.words.words.suffix(3).map { String($0.suffix(2)) } ?? ["b1", "b2", "b3"]
  }

  /// How many bookies have given an answer that begins like the last, since this recovery had no answer.
  fileprivate func answersLikeLast(_ words: Int) -> Int {
    let start = steps.lastIndex { row(in: $0.picture)?.facts.joined().contains(" 0 answered") == true }
    let since = received(in: steps.dropFirst(start.map { $0 + 1 } ?? steps.count)).reversed()
    return Set(since.filter { $0.words.prefix(words) == since.first?.words.prefix(words) }.map(\.from)).count
  }
}
