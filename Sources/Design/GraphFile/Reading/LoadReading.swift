import Documents
import Primitives
public import ProgressGraph

extension GraphReader {
  /// Parses the value of `--load`. The syntax is that of a scenario's `load`, except that `same` is not allowed.
  public static func decodeLoad(_ text: String) -> Result<Load, FaultMistakes> {
    var findings = Findings(checking: Array(text.utf8), file: "--load")
    if !text.allSatisfy(\.isWhitespace), !findings.hasError, let typed = YamlDocument.read(&findings) {
      let item = Respelling.canonical(typed, as: LoadTables.load)
      findings.check(item, LoadTables.load)
      if let same = item.pair("same") { findings.error(.misplacedKey, at: same.key, "`same` is for a scenario") }
      if let load = findings.load(item), !findings.hasError { return .success(load) }
    }
    if !findings.hasError {
      findings.add(Diagnostic(code: .emptyFile, message: "expected a load such as `50/s for 1m`"))
    }
    return .failure(FaultMistakes(diagnostics: findings.sorted(), source: findings.source))
  }

  /// Reads a rate such as `50/s`.
  public static func decodeRate(_ text: String) -> Rate? {
    (try? Shape.Scalar.rate.canonical(text)).flatMap { try? ScalarReading.rate($0, from: 1).get() }
  }
}

extension Findings {
  /// Reads a workload description. If it is invalid, reports an error and returns nil.
  mutating func load(_ item: Item) -> Load? {
    if item.pairs != nil { return load(ofMap: item) }
    if let count = item.count { return Load(count: count, every: .zero) }
    let parts = item.oneOrMore.compactMap { $0.text.flatMap { try? ScalarReading.load($0).get() } }
    guard !parts.isEmpty, parts.count == item.oneOrMore.count else { return nil }
    let load = Load(.open(parts))
    if (1...Load.mostTriggers).contains(load.count) { return load }
    error(.outOfRange, at: item, "a load has between 1 and \(Load.mostTriggers) triggers")
    return nil
  }

  private mutating func load(ofMap item: Item) -> Load? {
    let isClosed = item["users"] != nil
    for pair in (isClosed ? ["count", "every"] : ["think", "for"]).compactMap(item.pair) {
      error(.conflictingKeys, at: pair.key, "`\(pair.name)` is for a load with\(isClosed ? "out" : "") `users`")
      return nil
    }
    if item[isClosed ? "for" : "count"] == nil {
      error(.missingKey, at: item, isClosed ? "a load with `users` needs `for`" : "a load needs `count` or `users`")
    }
    guard let users = item["users"]?.count, let length = item["for"]?.duration else {
      return item["count"]?.count.map { Load(count: $0, every: item["every"]?.duration ?? .zero) }
    }
    return Load(.closed(users: users, think: item["think"]?.latency ?? .immediately, length: length))
  }
}

extension Item {
  var jitter: Jitter { text == "full" ? .full : duration.map(Jitter.added) ?? .share(percentage ?? 0) }

  var breaker: Breaker? {
    guard text != "none" else { return nil }
    var breaker = Breaker()
    breaker.length = duration ?? self["for"]?.duration ?? breaker.length
    breaker.failures = self["failures"]?.percentage ?? breaker.failures
    breaker.window = self["of"]?.count ?? breaker.window
    return breaker
  }

  var cache: Cache {
    var cache = Cache()
    (cache.hits, cache.keys) = (self["hits"]?.percentage ?? cache.hits, self["keys"]?.count ?? cache.keys)
    return cache
  }
}

/// Reads admission limits and load expectations.
extension GraphAssembly {
  mutating func readAdmission(_ keys: Settings, into node: inout Node) {
    node.statesConcurrency = keys.written["concurrency"] != nil
    for pair in ["max_waiting", "max_wait"].compactMap(keys.written.pair) {
      if node.kind == .client {
        findings.warning(.misplacedKey, at: pair.key, "`\(pair.name)` has no effect: nothing waits at a client")
      } else if node.work == .durable, pair.name == "max_wait" ? !node.isSerial : !node.statesConcurrency {
        findings.warning(
          .misplacedKey, at: pair.key, "`\(pair.name)` has no effect: a durable node accepts each run at once",
          hint: "limit it with `concurrency` and `max_waiting`")
      }
    }
  }

  mutating func readLoadExpectations(_ item: Item) {
    for entry in item["answers"]?.elements ?? [] {
      guard let node = answering(entry) else { continue }
      var answers = Expectations.Answers(of: node)
      answers.share = entry["at_least"]?.percentage ?? answers.share
      answers.within = entry["within"]?.limit ?? answers.within
      answers.recovers = entry["recovers"]?.duration ?? answers.recovers
      graph.expectations.answers.append(answers)
    }
    for pair in item["drains"]?.pairs ?? [] {
      guard let channel = channelIDs[pair.name] else {
        if unread.mayInclude(pair.name) { continue }
        findings.unknown(.unknownChannel, at: pair.key, "channel", named: pair.name, among: graph.channels.map(\.name))
        continue
      }
      if graph[channel].kind == .table {
        findings.error(.misplacedKey, at: pair.key, "`drains` is for queues and topics, and this is a table")
      }
      if let limit = pair.value.duration { graph.expectations.drains.append(.init(channel, within: limit)) }
    }
  }

  private mutating func answering(_ entry: Item) -> NodeID? {
    guard let item = entry["of"], let name = item.text else { return graph.workflow.start }
    return nodeIDs[name] ?? (unread.mayInclude(name) ? nil : node(item))
  }
}
