public import Primitives
public import ProgressGraph
import Text

/// M11: whether something will ask again for each core effect after a crash, and what.
public struct ReliableRoots: CouplingMetric {
  public static let card = MetricCard(
    id: "M11", theme: .progress, title: "reliable triggers",
    definition: """
      For each core effect, its root: the nearest upstream trigger that is stored and fires until the work is done. \
      The gap is the number of calls between the client and that trigger.
      """,
    formula: "RTC = core effects with a root(x) / core effects; gap(x) = synchronous hops from the client to root(x)",
    advice: """
      Without a root, one crash can lose the effect or leave it half done. Work in the gap is lost if the client goes \
      away, so move the first stored edge closer to the client.
      """,
    source: "J. Vanlightly, *Coordinated Progress* (2025), part 2: reliable progress is a reliable trigger and "
      + "progressable work")

  /// What asks again.
  public enum Root: Hashable, Sendable {
    /// Its records are delivered until they are acknowledged.
    case channel(ChannelID)
    /// It stores what it accepts, and goes on after a crash.
    case durableNode(NodeID)
    /// An engine has stored the call of this node.
    case reliableCall(NodeID)
    /// A timer that survives, at this node.
    case timer(NodeID)
    /// A foreign system that repeats its request to a node which can bear that.
    case sender(NodeID)
    /// The effects of the handler commit with the message that carries the rest: all of it, or the caller knows.
    case atomicAcceptance(HandlerID)
  }

  public struct Effect: Equatable, Sendable {
    public var step: StepID
    public var name: String
    public var root: Root?
    /// Nil without a root.
    public var gap: Int?
  }

  /// Every effect of a core node that some trigger reaches, in the order of the file.
  public let effects: [Effect]
  /// Share of `effects` with a root; 1 where there is none.
  public let coverage: Double

  public var uncovered: [Effect] { effects.filter { $0.root == nil } }

  init(_ wiring: Wiring, _ triggers: TriggerPaths) {
    let graph = wiring.graph
    effects = graph.stepIDs.compactMap { id in
      let handler = graph[id].handler
      guard wiring.index.isCore(graph[handler].node), triggers.isReached[handler.index],
        let name = graph.effectName(of: id)
      else { return nil }
      let root = triggers.roots[handler.index] ?? (triggers.isAtomic[handler.index] ? .atomicAcceptance(handler) : nil)
      return Effect(step: id, name: name, root: root, gap: root == nil ? nil : triggers.hops[handler.index])
    }
    let covered = effects.count { $0.root != nil }
    coverage = effects.isEmpty ? 1 : Double(covered) / Double(effects.count)
  }

  public func value(in graph: Graph) -> MetricValue {
    let effects = effects.map { effect in
      [
        MetricValue.Field(name: "effect", value: .word(effect.name)),
        .init(name: "root", value: effect.root.map { .word($0.words(in: graph)) } ?? .nothing),
        .init(name: "gap", value: .optional(effect.gap)),
      ]
    }
    return .object(["coverage": .number(coverage), "effects": .records(effects)])
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard !effects.isEmpty else { return MetricReading("-", .plain, "No core node has an effect.") }
    let missing = uncovered
    guard let first = missing.first else {
      let gap = effects.compactMap(\.gap).max() ?? 0
      let hops = gap == 0 ? "" : " Before it, only the client retries (\(counted(gap, "call")))."
      return MetricReading("100%", .good, "A reliable trigger retries every core effect.\(hops)")
    }
    let others = missing.count == 1 ? "" : " or \(counted(missing.count - 1, "other"))"
    return MetricReading(
      percentage(coverage), .bad, "After a crash nothing retries the effect \(first.name)\(others).")
  }
}

extension ReliableRoots.Root {
  public func words(in graph: Graph) -> String {
    switch self {
    case .channel(let channel): "\(graph[channel].kind.rawValue) \(graph[channel].name)"
    case .durableNode(let node): "durable node \(graph[node].name)"
    case .reliableCall(let node): "reliable call by \(graph[node].name)"
    case .timer(let node): "timer of \(graph[node].name)"
    case .sender(let node): "retries of \(graph[node].name)"
    case .atomicAcceptance(let handler): "atomic acceptance by \(graph[graph[handler].node].name)"
    }
  }
}

extension Graph {
  /// The name of what a step changes for others to see: a write, an effect, a record that it puts into a channel, or a
  /// request to somebody who only answers.
  func effectName(of id: StepID) -> String? {
    let verb = self[id].verb
    if let channel = verb.output { return verb.event.map { self[$0] } ?? self[channel].name }
    if case .call(let call) = verb { return self[call.handler].steps.isEmpty ? self[call.target].name : nil }
    return self[id].effect.map { self[$0] }
  }

  /// The steps whose `effectName` is one of these.
  func steps(withEffects effects: [NameID]) -> [StepID] {
    let names = Set(effects.map { self[$0] })
    return stepIDs.filter { effectName(of: $0).map(names.contains) ?? false }
  }
}
