import CouplingAnalysis
import DesignRules
import Documents
import GraphFile
import Infrastructure
public import LabEngine
import Primitives
import ProgressGraph
import Results

/// A setting of one node that may relieve an overload. `--with` takes it as `shop.max_waiting=20`.
public struct LoadRemedy: Hashable, Sendable {
  private static let callKeys = ["retry_budget", "retry", "breaker", "jitter"]
  private static let keys = ["max_waiting", "max_wait", "concurrency"] + callKeys

  public let node: String
  public let key: String
  public let value: String
  /// The setting's `value`, normalised to the spelling that a graph file uses.
  private let canonical: String

  public var written: String { "\(node).\(key)=\(value)" }

  /// Parses `node.key=value`; nil for invalid text.
  public init?(_ text: String) {
    guard let dot = text.firstIndex(of: "."), let sign = text[dot...].firstIndex(where: "=:".contains),
      let key = Spelling.word(Spelling.trimmed(text[dot..<sign].dropFirst()), among: Self.keys)
    else { return nil }
    self.init(Spelling.trimmed(text[..<dot]), key, Spelling.trimmed(text[sign...].dropFirst()))
  }

  init?(_ node: String, _ key: String, _ value: String) {
    func number(_ text: Substring, in range: ClosedRange<Int>) -> Int? {
      (try? Spelling.wholeNumber(text)).flatMap { Int($0) }.flatMap { range.contains($0) ? $0 : nil }
    }
    let canonical: String? =
      switch key {
      case "max_waiting": number(value[...], in: 0...1_000_000).map(String.init)
      case "concurrency": number(value[...], in: 1...1_000_000).map(String.init)
      case "max_wait", "breaker": (try? TypedDuration(value).length)?.written
      case "retry_budget" where value.last == "%": number(value.dropLast(), in: 0...100).map { "\($0)%" }
      case "retry" where value == "0", "jitter" where value == "full": value
      default: nil
      }
    guard let canonical else { return nil }
    (self.node, self.key, self.value, self.canonical) = (node, key, value, canonical)
  }

  /// The file edit that applies this setting. A setting for calls goes on the node and on each call that overrides it;
  /// `retry` goes on the calls and their blocks alone, since on a node it would also limit other steps.
  func change(in draft: Draft) -> Change {
    let graph = draft.graph
    let calls = graph.stepIDs.filter { graph[$0].verb.callee != nil && graph[graph.node(of: $0)].name == node }
      .flatMap { key == "retry" ? [$0] + graph.blocks(repeating: $0) : [$0] }.withoutRepeats
      .map(graph.part).filter { key == "retry" || Self.callKeys.contains(key) && draft.writes(key, of: $0) }
    let parts = (key == "retry" ? [] : [.node(node)]) + calls
    return Change(key.hasPrefix("retry") ? .fewerRetries : .limit, node, parts.map { .set($0, key, .word(canonical)) })
  }

  static func proposals(for draft: Draft, after report: LoadReport) -> [Proposal] {
    candidates(for: draft, after: report).map { [$0.change(in: draft)] }
  }

  /// The remedies to try after an overloaded run, at the nodes with a backlog and at their callers. Limits come first,
  /// starting at the longest queue, and extra capacity last.
  static func candidates(for draft: Draft, after report: LoadReport) -> [LoadRemedy] {
    let graph = draft.graph
    let calls: [(caller: NodeID, step: StepID, call: Call)] = graph.stepIDs.compactMap { step in
      if case .call(let call) = graph[step].verb { (graph[graph[step].handler].node, step, call) } else { nil }
    }
    func pressure(on node: NodeID) -> SimDuration {
      let meter = report.nodes[node.index]
      return graph[node].handlers.flatMap { graph[$0].channels }
        .reduce(meter.lineTime + .seconds(Int64(meter.refused))) { $0 + report.channels[$1.index].lineTime }
    }
    let crowded = graph.nodeIDs.filter { pressure(on: $0) > report.length }
      .sorted { pressure(on: $0) > pressure(on: $1) }.prefix(3)
    var (limits, callers, capacity): ([LoadRemedy?], [LoadRemedy?], [LoadRemedy?]) = ([], [], [])
    for id in crowded {
      let (node, incoming) = (graph[id], calls.filter { $0.call.target == id })
      capacity.append(LoadRemedy(node.name, "concurrency", "\(2 * node.concurrency)"))
      guard let timeout = incoming.map(\.call.timeout).min(), let places = report.nodes[id.index].places else {
        continue
      }
      if node.admission.maxWaiting != places { limits.append(LoadRemedy(node.name, "max_waiting", "\(places)")) }
      if let timeout = timeout.finite, node.work != .durable {
        limits.append(LoadRemedy(node.name, "max_wait", SimDuration.microseconds(timeout.microseconds / 2).written))
      }
      for (caller, step, call) in incoming {
        let name = graph[caller].name
        if graph.retry(of: step) != .times(0) {
          if call.policy.budget == nil { callers.append(LoadRemedy(name, "retry_budget", "10%")) }
          callers.append(LoadRemedy(name, "retry", "0"))
          if call.policy.jitter == .share(0) { callers.append(LoadRemedy(name, "jitter", "full")) }
        } else if graph.retryOwner(of: step) != nil {
          callers.append(LoadRemedy(name, "retry", "0"))
        }
        if call.policy.breaker == nil { callers.append(LoadRemedy(name, "breaker", "5s")) }
      }
    }
    return (limits + callers + capacity).compactMap(\.self).withoutRepeats.filter {
      $0.change(in: draft).isFeasible(in: graph)
    }
  }
}

extension LoadedGraph {
  /// The design with these settings written into its text. If the edited text is invalid, the result has diagnostics
  /// and no graph. Nil if the text cannot be edited.
  public func with(_ remedies: [LoadRemedy]) -> LoadedGraph? {
    guard !remedies.isEmpty else { return self }
    // An edit through an alias would change other nodes too, so aliases are expanded first.
    let hasAliases = graph?.isOnPlatform == false && text.contains(/[\s\[,]\*\w/)
    let expanded = hasAliases ? decoded.sources.flowText(at: []).map { Lab.load(Array($0.utf8), file: file) } : nil
    return Draft(expanded?.quoting(except: decoded.source.unquoted) ?? self).flatMap { draft in
      draft.loading(remedies.flatMap { $0.change(in: draft).operations })
    }
  }
}
