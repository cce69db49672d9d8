import Documents
public import GraphFile
import Primitives
import ProgressGraph

/// Splits a design into small designs, so that a fault is simulated only with the parts that it concerns.
///
/// Each node and channel is a target of one section, which runs the faults of that target. Sections overlap.
public struct DesignSections: Sendable {
  /// How much of the design surrounds the targets of a section.
  public enum Extent: Sendable {
    /// Their callers, callees and channels. The client `outside` stands in for other senders.
    case local
    /// All that their faults can affect, and all that feeds those parts, so that expectations can be checked.
    case affected
  }

  private let whole: Decoded
  private let index: GraphIndex
  private let dependencies: Dependencies
  /// For each section, its nodes and channels as sorted vertices of `dependencies`.
  private var members: [[Int]] = []
  /// For each section, the names of the nodes and channels whose faults it runs. For lookup only.
  public private(set) var targets: [Set<String>] = []

  /// Fails for a design that was not read from infrastructure files, or whose parts interact in ways that sections do
  /// not reproduce: through rows, items, tables or `implies`, or through a client that an overlay has defined.
  public init?(_ decoded: Decoded, extent: Extent) {
    guard decoded.platform != nil, let graph = decoded.graph, !graph.hasRows, graph.itemFields.isEmpty,
      !graph.channels.contains(where: { $0.kind == .table }), graph.expectations.implies.isEmpty,
      graph.workflow.start.map({ graph[$0].name }) == Dependencies.client,
      decoded.sources.span(inOverlay: "nodes", Dependencies.client) == nil
    else { return nil }
    (whole, index) = (decoded, GraphIndex(graph))
    dependencies = Dependencies(index, isExpected: decoded.sources.expects, isLocal: extent == .local)
    var positions: [[Int]: Int] = [:]
    for vertex in dependencies.vertices {
      let section = dependencies.section(of: vertex)
      let position = positions[section] ?? members.count
      if position == members.count {
        positions[section] = position
        members.append(section)
        targets.append([])
      }
      targets[position].insert(dependencies.name(of: vertex))
    }
  }

  public var count: Int { members.count }

  /// The number of nodes and channels in a section.
  public func size(of position: Int) -> Int { members[position].count }

  /// One section as a design of its own, built on demand. Its source locations are those of the whole design.
  public subscript(position: Int) -> Decoded {
    guard members[position].count < dependencies.vertices.count else { return whole }
    let root = whole.sources.root
    let nodes = members[position].compactMap(dependencies.node)
    let (nodeNames, used) = (Set(nodes.map { graph[$0].name }), channels(of: members[position]))
    var section = root.without("scenarios", "expect", "allow", "workflow", "budgets", "spans")
    let ways = waysIn(to: nodes.flatMap { graph[$0].handlers }, members[position].compactMap(dependencies.channel))
    let steps = ways.count > 1 ? [root.map(["parallel": root.list(ways.map { root.list([$0]) })])] : ways
    let client = root.map([Dependencies.client: root.map(["kind": root.word("client"), "do": root.steps(steps)])])
    let declared = root.entries("nodes").filter { nodeNames.contains($0.name) }
    section.set("nodes", root.map(pairs: client.entries() + declared))
    section.set("channels", root.map(pairs: root.entries("channels").filter { used.contains($0.name) }))
    var decoded = GraphReader.assemble(section, Findings(source: whole.source))
    decoded.graph?.isOnPlatform = true
    guard !dependencies.isLocal else {
      // The effects that such work would have had may lie in another section, so no other expectation has to notice.
      decoded.graph?.expectations.never = [.lost, .stuck]
      return decoded
    }
    decoded.graph?.adoptExpectations(of: graph) { dependencies.producers(of: $0).contains(where: nodes.contains) }
    return decoded
  }

  private var graph: Graph { index.graph }

  /// The section's channels and those that its nodes write, plus their topics and dead-letter channels, transitively.
  private func channels(of vertices: [Int]) -> Set<String> {
    let handlers = vertices.compactMap(dependencies.node).flatMap { graph[$0].handlers }
    var (open, names) = (vertices.compactMap(dependencies.channel) + handlers.flatMap(index.outputs), Set<String>())
    while let id = open.popLast() {
      if names.insert(graph[id].name).inserted { open += graph[id].subscriptions + index.deadLetters(of: id) }
    }
    return names
  }

  /// The client's own steps that lead into the section, and a message for each channel whose senders are left out.
  private func waysIn(to handlers: [HandlerID], _ channels: [ChannelID]) -> [Item] {
    let signals = handlers.flatMap(index.steps).flatMap { graph[$0].signalNames }
    let direct = graph.workflow.start.map { graph[$0].handlers.flatMap(index.steps) }?.filter { id in
      let step = graph[id]
      return step.verb.callee.map(handlers.contains) ?? step.verb.output.map(channels.contains)
        ?? step.signalNames.contains(where: signals.contains)
    }
    let written = handlers.flatMap(index.outputs) + (direct ?? []).compactMap { graph[$0].verb.output }
    let inputs = handlers.flatMap { graph[$0].channels }.map { graph[$0].subscriptions + [$0] }
    let unfed = inputs.filter { dependencies.isLocal && !$0.contains(where: written.contains) }
    let messages = eachOnce(unfed.map { $0[0] }).map {
      whole.sources.root.words([graph[$0].kind == .queue ? "send" : "publish": graph[$0].name])
    }
    return (direct ?? []).map { whole.sources.steps[$0.index] } + messages
  }
}

extension Graph {
  /// Replaces the expectations of a section by those of the whole design that concern it.
  ///
  /// - Parameter isProduced: whether a node of the section has an effect, or a branch, of this name.
  fileprivate mutating func adoptExpectations(of whole: Graph, isProduced: (String) -> Bool) {
    func own(_ name: NameID) -> NameID {
      if let known = names.firstIndex(of: whole[name]) { return NameID(known) }
      names.append(whole[name])
      return NameID(names.count - 1)
    }
    func concerns(_ name: NameID) -> Bool { isProduced(whole[name]) }
    let all = whole.expectations
    var kept = expectations
    kept.once = all.once.filter(concerns).map(own)
    kept.values = all.values.filter { concerns($0.effect) }.map { value in
      var translated = value
      (translated.effect, translated.field, translated.otherReadings) = (own(value.effect), own(value.field), [])
      return translated
    }
    kept.atMostOnce = all.atMostOnce.filter(concerns).map(own)
    kept.forbidden = all.forbidden.filter(concerns).map(own)
    kept.eventually = all.eventually.filter(concerns).map(own)
    kept.allOrNone = all.allOrNone.filter { $0.contains(where: concerns) }.map { $0.map(own) }
    kept.exclusive = all.exclusive.filter { $0.contains(where: concerns) }.map { $0.map(own) }
    kept.compensatedBy = all.compensatedBy.filter { concerns($0.effect) || concerns($0.undoneBy) }.map {
      .init(effect: own($0.effect), undoneBy: own($0.undoneBy))
    }
    for ordering in all.ordered {
      guard let place = counterpart(of: ordering.place, in: whole) else { continue }
      kept.ordered.append(.init(place: place, field: own(ordering.field)))
    }
    kept.optional = all.optional.filter(concerns).map(own)
    kept.ridesOut = all.ridesOut.compactMap { limit in
      guard let place = limit.place else { return limit }
      return counterpart(of: place, in: whole).map { RidesOut($0, length: limit.length) }
    }
    kept.tolerate = all.tolerate.map {
      .init(anomaly: $0.anomaly, subject: $0.subject.map(own), under: $0.under, because: $0.because)
    }
    (kept.never, kept.isDeclared) = (all.never, all.isDeclared)
    kept.impliesOnce = all.impliesOnce
    kept.impliesEventually = all.impliesEventually
    kept.impliesExclusive = all.impliesExclusive
    kept.impliesGroups = all.impliesGroups
    expectations = kept
    workflow.unique = whole.workflow.unique.map(own)
    workflow.belongsTo = whole.workflow.belongsTo.map { .init(own($0.field), to: own($0.owner)) }
    workflow.mustComplete = whole.workflow.mustComplete
    guard !whole.workflow.core.isEmpty else {
      workflow.core = []
      return
    }
    let core = Set(whole.workflow.core.map { whole[$0].name })
    workflow.core = nodeIDs.filter { core.contains(self[$0].name) || $0 == workflow.start }
  }
}
