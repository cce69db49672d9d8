import Foundation
import Testing

/// The words of one cell of a decision card, judged by what `run` and `check` print about `edited.yaml`.
struct CellClaim {
  private struct Event {
    let milliseconds: Int
    let who: String
    let what: String
  }

  let text: String
  let sender: String
  let receiver: String
  let isCall: Bool
  /// Of the cell's run; nil if it has none.
  let options: [String]?
  let folder: Folder

  /// Blocked work is retried for thousands of lines.
  private static let mostLines = 400
  private static let results = [
    "work done": ["done"], "work waits": ["done"], "work refused": ["refused"], "work undone": ["undone"],
    "work lost": ["lost"], "work given up": ["failed"], "dead letter": ["parked"], "work blocked": ["waiting"],
    "work half done": ["partial"], "a step is skipped": ["partial"], "message expires": ["lost", "partial"],
  ]

  func holds(for question: String) throws -> Bool {
    switch question {
    // These two describe the file, and no run.
    case "edits", "parts": options == nil
    case "problems": try problemsHold()
    case "answer": try waitHolds()
    case "meaning": try meaningHolds()
    case "refusal": try refusalHolds()
    case "outage", "brokerOutage": try text == "no broker" ? isCall : outageHolds()
    case "repeats": try repeatsHold()
    case "order": try orderHolds()
    case "secondReader": try secondReaderHolds()
    default: false
    }
  }

  private func problemsHold() throws -> Bool {
    guard options == nil else { return try !run().contains("no anomaly") || !result(of: run()).hasPrefix("done") }
    let report = try Program.run(["check", "edited.yaml", "--format", "json"], in: folder.url).output
    let root = try JSONSerialization.jsonObject(with: Data(report.utf8)) as? [String: Any]
    let search = (root?["graphs"] as? [[String: Any]])?.first?["search"] as? [String: Any]
    return (search?["violations"] as? [Any])?.isEmpty == true
  }

  private func waitHolds() throws -> Bool {
    let events = try trace()
    let wait = try Self.milliseconds(in: text)
    guard isCall else {
      // A send has no line for its start, which follows an event at once, by a write to the journal (5 ms) or by the
      // node's latency (10 ms). Its line is that of the record being stored, 1 ms before the confirmation.
      return wait == 0
        || events.contains { end in
          isSend(end)
            && events.contains { [wait, wait + 5, wait + 10].contains(end.milliseconds + 1 - $0.milliseconds) }
        }
    }
    return events.indices.contains { start in
      events[start].who == sender && events[start].what.hasPrefix("calls \(receiver)")
        && events[start...].first(where: isReply)?.milliseconds == events[start].milliseconds + wait
    }
  }

  private func meaningHolds() throws -> Bool {
    let events = try trace()
    guard isCall else {
      let sent = events.firstIndex(where: isSend) ?? .max
      return text.hasPrefix("only") && sent < events.lastIndex { $0.who == receiver } ?? 0
    }
    let reply = try #require(events.lastIndex(where: isReply))
    let effect = text.firstMatch(of: /done: (\w+)/)?.1 ?? "replies"
    let goesOn = events[reply...].contains { $0.who == receiver && $0.what.contains(/^(calls|writes|performs)/) }
    return events[..<reply].contains { $0.what.contains(effect) } && goesOn == text.contains("is still working")
  }

  private func refusalHolds() throws -> Bool {
    let output = try run()
    let isTold = Self.events(in: output).contains { $0.who == sender && $0.what.hasPrefix("gives up on \(receiver)") }
    return try isTold == text.contains(" is told") && describes(result(of: output), by: text)
  }

  /// The run has an outage just beyond the limit. One as long as the limit must do no harm.
  private func outageHolds() throws -> Bool {
    let first = String(text.prefix { $0 != ";" })
    guard try describes(result(of: run()), by: first) else { return false }
    guard first.contains("after") else { return true }
    let limit = try Self.milliseconds(in: first)
    let shorter = options?.map { $0.replacing(/(for|restart): \w+/) { "\($0.1): \(limit)ms" } }
    return try result(of: run(shorter)).hasPrefix("done, and")
  }

  private func repeatsHold() throws -> Bool {
    guard options != nil else { return text == "no effect" }
    let events = try trace()
    let twice = events.filter { $0.what.contains("second time") && $0.what.contains(/^(writes|performs)/) }
    guard text.hasSuffix("no effect") else {
      let effect = try #require(text.firstMatch(of: /(?:the \w+; )?(\w+)/)?.1)
      return twice.contains { $0.what.contains(effect) }
    }
    let attempts = events.count { $0.what.hasPrefix("calls \(receiver)") || isDelivery($0, to: receiver) }
    return twice.isEmpty && attempts > 1
  }

  private func orderHolds() throws -> Bool {
    let own = try trace().filter { $0.who == receiver }
    let ends = try ["1", "2"].map { number in
      try #require(
        own.lastIndex { $0.what.firstMatch(of: /(?:for|acknowledges) [a-z_]+-(\d)/).map { $0.1 == number } == true })
    }
    return (ends[1] < ends[0]) == text.hasPrefix("yes")
  }

  private func secondReaderHolds() throws -> Bool {
    let events = try trace()
    let readers = [receiver, "second-reader"].count { reader in events.contains { isDelivery($0, to: reader) } }
    guard isCall else { return (readers == 2) == (text == "only to subscribe") }
    return events.contains { $0.who == sender && $0.what.hasPrefix("calls second-reader") }
  }

  // MARK: Reading a run

  private func run(_ other: [String]? = nil) throws -> String {
    try Program.run(["run", "edited.yaml", "--verbose"] + #require(other ?? options), in: folder.url).output
  }

  private func trace() throws -> [Event] { Self.events(in: try run()) }

  private static func events(in output: String) -> [Event] {
    var time = 0
    let pattern = /\ *\d* +(?:(\d+)\.(\d{3})s +)?(?:[^\w\s] )? *([a-z]\S*) {2,}(\S.*)/
    return output.components(separatedBy: "\n").prefix(Self.mostLines).compactMap { line in
      guard let match = line.wholeMatch(of: pattern) else {
        return nil
      }
      if let seconds = match.1, let fraction = match.2 { time = Int(seconds + fraction) ?? time }
      return Event(milliseconds: time, who: String(match.3), what: String(match.4))
    }
  }

  private func isReply(_ event: Event) -> Bool {
    event.who == sender && event.what.hasPrefix("receives the reply of \(receiver)")
  }

  private func isSend(_ event: Event) -> Bool { event.who == sender && event.what.contains(/sent|sends|publish/) }

  private func isDelivery(_ event: Event, to node: String) -> Bool {
    event.what.contains("delivers") && event.what.contains(" to \(node)")
  }

  private func result(of output: String) throws -> Substring {
    try #require(output.components(separatedBy: "\n").last { $0.hasPrefix("result ") }).dropFirst(6).drop { $0 == " " }
  }

  private func describes(_ result: Substring, by words: String) -> Bool {
    let named = Self.results.filter { words.contains($0.key) }.flatMap(\.value)
    return (named.isEmpty ? ["refused"] : named).contains(where: result.hasPrefix)
      && ["told ok", "an error", "no answer"].filter(words.contains).allSatisfy(result.contains)
  }

  private static func milliseconds(in text: String) throws -> Int {
    let match = try #require(text.firstMatch(of: /([\d.]+)(ms|s|m|h|d)/))
    let units: [Substring: Double] = ["ms": 1, "s": 1e3, "m": 6e4, "h": 36e5, "d": 864e5]
    return Int(((Double(match.1) ?? 0) * (units[match.2] ?? 0)).rounded())
  }
}
