import Primitives
import ProgressGraph

/// The entry points that a search starts, alone and together (docs/graph-file.md#entry-points).
struct StartGroups {
  /// Each is the `starts` of a load. An empty one is the design's default start, and comes first.
  private(set) var all: [[Int]] = [[]]
  /// The groups that share something, and are not started together.
  private(set) var omitted = 0

  /// Each costs a search of the races between three triggers, and their number is cubic in the entry points.
  static let mostTriples = 10
  /// Bounds the pairs that share only an effect or an external, and so cannot race. Eight entry points have this many.
  static let mostLoosePairs = 28
  /// Of the signals to one waiter, in one run.
  static let mostSenders = 6

  /// Something through which the work of two entry points can interact.
  private enum Resource: Hashable {
    /// A declared row has no node.
    case row(NodeID?, NameID)
    case effect(NameID)
    case exclusion(Int)
    case implication(Int)
    case lock(NodeID)
    case external(HandlerID)

    var allowsRace: Bool {
      switch self {
      case .row, .exclusion, .implication, .lock: true
      case .effect, .external: false
      }
    }
  }

  init(_ graph: Graph) {
    guard graph.startsEverywhere else { return }
    let start = graph.workflow.start.flatMap { graph.isStartedByLoad($0) ? $0 : nil }
    let entries = graph.workflow.entryPoints
    if case .timer = entries[0].source {
      if start != nil { all = [[0]] }
      return
    }
    let usual = graph.defaultEntryPoint
    let others = entries.indices.filter { $0 != usual }
    all = (others.count < entries.count ? [[]] : []) + others.map { [$0] }
    guard entries.count > 1 else { return }
    let resources = Self.resources(ofEntryPointsIn: graph)
    addPairs(sharing: resources)
    addTriples(Self.partners(sharing: resources.map { $0.filter { if case .row = $0 { true } else { false } } }))
    let links = graph.signalLinks
    guard !links.isEmpty else { return }
    addSenders(of: links)
    for group in all {
      let starts = group.isEmpty ? [usual].compactMap(\.self) : group
      complete(starts, by: links, hasSeveralRequests: starts.count == 1 && graph.usualLoad.count > 1)
    }
  }

  /// A waiter with each sender in both orders, with any two, whose signals race, and with all: a step can
  /// need every signal.
  private mutating func addSenders(of links: [SignalLink]) {
    var triples: [[Int]] = []
    for waiter in links.flatMap(\.waiters).withoutRepeats {
      let senders = links.filter { $0.waiters.contains(waiter) }.flatMap(\.senders).withoutRepeats
      for sender in senders {
        all += [[waiter, sender], [sender, waiter]].filter { !all.contains($0) }
        triples += senders.filter { $0 > sender }.map { [waiter, sender, $0] }
      }
      if senders.count > 2 { addInAnyOrder([waiter] + senders.prefix(Self.mostSenders)) }
      if senders.count > 3 { omitted += 1 }
    }
    for triple in triples.prefix(Self.mostTriples) { addInAnyOrder(triple) }
    omitted += max(0, triples.count - Self.mostTriples)
  }

  /// Adds the group with the senders that its work needs to end. Only one request can have the key of a signal, so
  /// what two of them would do together after the wait is omitted.
  private mutating func complete(_ group: [Int], by links: [SignalLink], hasSeveralRequests: Bool) {
    var starts = group
    while let link = links.first(where: { $0.lacksSender(among: starts) && $0.connects(starts + $0.senders) }) {
      starts.append(link.senders[0])
    }
    if starts != group { addInAnyOrder(starts) }
    if links.contains(where: { $0.lacksSender(among: hasSeveralRequests ? group : starts) }) { omitted += 1 }
  }

  private mutating func addInAnyOrder(_ group: [Int]) {
    if !all.contains(where: { $0.sorted() == group.sorted() }) { all.append(group) }
  }

  private mutating func addPairs(sharing resources: [Set<Resource>]) {
    var loose = 0
    for (first, partners) in Self.partners(sharing: resources).enumerated() {
      for second in partners where first < second {
        if !resources[first].intersection(resources[second]).contains(where: \.allowsRace) {
          loose += 1
          guard loose <= Self.mostLoosePairs else { continue }
        }
        // Both orders, because only some of the runs with a fault are reordered.
        all += [[first, second], [second, first]]
      }
    }
    omitted += max(0, loose - Self.mostLoosePairs)
  }

  /// Two entry points may race only for a row that a third one creates.
  private mutating func addTriples(_ partners: [[Int]]) {
    var triples = 0
    for (middle, others) in partners.enumerated() {
      for first in others {
        // If all three are partners, each of them is a middle; count the triple once.
        for last in others where first < last && (middle < first || !partners[first].contains(last)) {
          triples += 1
          if triples <= Self.mostTriples { all.append([first, middle, last].sorted()) }
        }
      }
    }
    let components = Components(Arcs(partners))
    let larger = (0..<components.count).count { component in components.number.count { $0 == component } > 3 }
    omitted += max(0, triples - Self.mostTriples) + larger
  }

  private static func partners(sharing resources: [Set<Resource>]) -> [[Int]] {
    resources.indices.map { own in
      resources.indices.filter { $0 != own && !resources[$0].isDisjoint(with: resources[own]) }
    }
  }

  private static func resources(ofEntryPointsIn graph: Graph) -> [Set<Resource>] {
    let index = GraphIndex(graph)
    let flow = index.flow()
    func reached(from handlers: [HandlerID]) -> Set<Resource> {
      var vertices = flow.reached(from: handlers.map(\.index))
      let channels = graph.channelIDs.filter { vertices.contains(index.vertex(of: $0)) }
      vertices += flow.reached(from: channels.flatMap(index.deadLetters).map(index.vertex(of:)))
      return Set(vertices.filter { $0 < graph.handlers.count }.flatMap { resources(of: HandlerID($0), index) })
    }
    // A timer fires in every run, and connects the entry points whose rows it uses.
    let timers = graph.handlerIDs.filter { graph[$0].isFiredByTimer || graph[$0].triggers.contains(.boot) }.map {
      reached(from: [$0])
    }
    return graph.workflow.entryPoints.map { entry in
      let own = reached(from: index.handlers(of: entry))
      return timers.filter { !$0.isDisjoint(with: own) }.reduce(own) { $0.union($1) }
    }
  }

  private static func resources(of handler: HandlerID, _ index: GraphIndex) -> [Resource] {
    let graph = index.graph
    let node = graph[handler].node
    var resources: [Resource] = graph[node].isSerial ? [.lock(node)] : []
    if graph[handler].steps.isEmpty { resources.append(.external(handler)) }
    let exclusions = graph.expectations.exclusive
    for step in index.steps(of: handler).map({ graph[$0] }) {
      if let row = step.rowName { resources.append(.row(step.row?.declared == nil ? node : nil, row)) }
      let channel = step.verb.output.flatMap { index.name(spelled: graph[$0].name) }
      let effects = [step.verb.ownEffect, step.verb.event, channel].compactMap(\.self)
      for name in effects {
        resources.append(.effect(name))
        resources += exclusions.indices.filter { exclusions[$0].contains(name) }.map(Resource.exclusion)
      }
      let undone = graph.expectations.compensatedBy.filter { effects.contains($0.undoneBy) }.map(\.effect)
      for name in effects + undone + step.verb.awaitedSignals {
        resources += graph.expectations.implies.indices.filter { position in
          graph.expectations.implies[position].terms.contains { graph.name(in: $0) == name }
        }.map(Resource.implication)
      }
    }
    return resources
  }
}
