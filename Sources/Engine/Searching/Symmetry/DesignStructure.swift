import Primitives
import ProgressGraph

/// A design reduced to a graph for finding symmetries: its parts labelled with their settings, and their references.
///
/// A label is the part's own value with its references blanked. So a new setting of a node, channel or step
/// distinguishes parts automatically, and a reference that is forgotten here finds less symmetry, never more.
struct DesignStructure: Sendable {
  typealias Part = Symmetry.Part

  enum Label: Hashable, Sendable {
    case node(Node, isStart: Bool, isCore: Bool, ridesOut: SimDuration?)
    case channel(Channel, ridesOut: SimDuration?)
    case handler([Trigger], [Reader])
    case step(Verb, RowAccess?, isRecorded: Bool, isTask: Bool, Isolation?, within: SimDuration?)
    /// `unique` is the name itself, if `rows` or `implies` has it: those parts have no symmetry.
    case name(
      isFresh: Bool, isExpected: [Bool], source: EffectValue.Source?, tolerated: [Expectations.Tolerance],
      unique: NameID?)
    case allOrNone, exclusive
  }

  let parts: [Part]
  /// The label of each design part, indexed like `parts`. `edges` and `sequences` refer to parts by the same indices.
  private(set) var labels: [Label] = []
  /// The references from one design part to another. `role` tells the different references of one part apart.
  private(set) var edges: [(from: Int, role: Int, to: Int)] = []
  /// Each list of steps that run one after another, as indices into `parts`.
  private(set) var sequences: [[Int]] = []
  private let index: GraphIndex
  private let positions: [Part: Int]
  /// Counts the references of the design part being labelled, so that each reference gets its own edge label.
  private var role = 0

  init(_ graph: Graph) {
    let expected = graph.expectations
    var parts = graph.nodeIDs.map(Part.node) + graph.channelIDs.map(Part.channel)
    parts += graph.handlerIDs.map(Part.handler) + graph.stepIDs.map(Part.step)
    parts += graph.names.indices.map { Part.name(NameID($0)) }
    parts += expected.allOrNone.indices.map(Part.allOrNone) + expected.exclusive.indices.map(Part.exclusive)
    self.parts = parts
    index = GraphIndex(graph)
    positions = Dictionary(uniqueKeysWithValues: zip(parts, 0...))
    for part in parts {
      role = 0
      labels.append(label(part, in: graph))
    }
  }

  func position(of part: Part) -> Int {
    guard let position = positions[part] else { preconditionFailure("a part of another design") }
    return position
  }

  // MARK: Labels

  private mutating func label(_ part: Part, in graph: Graph) -> Label {
    switch part {
    case .node(let id):
      var node = graph[id]
      refer(to: node.handlers.map(Part.handler))
      refer(to: graph.expectations.ordered.filter { $0.place == .node(id) }.map { .name($0.field) })
      (node.name, node.team, node.handlers, node.serial) = ("", "", [], blank(node.serial))
      // Ignore the availability when comparing nodes: only metrics read it.
      node.availability = 1
      return .node(
        node, isStart: graph.workflow.start == id, isCore: graph.workflow.core.contains(id),
        ridesOut: ridesOut(.node(id)))
    case .channel(let id):
      var channel = graph[id]
      refer(to: graph.expectations.ordered.filter { $0.place == .channel(id) }.map { .name($0.field) })
      (channel.name, channel.redrive, channel.schema, channel.key) = ("", nil, nil, blank(channel.key))
      channel.deadLetters = blank(channel.deadLetters)
      (channel.source, channel.parksFor) = (blank(channel.source), blank(channel.parksFor))
      refer(to: channel.subscriptions.map(Part.channel))
      channel.subscriptions = []
      return .channel(channel, ridesOut: ridesOut(.channel(id)))
    case .handler(let id):
      _ = blank([graph[id].steps])
      let readers = graph[id].readers.map { reader in
        var reader = reader
        (reader.channel, reader.deadLetters) = (blank(reader.channel), blank(reader.deadLetters))
        return reader
      }
      return .handler(
        graph[id].triggers.map { if case .channel(let from) = $0 { .channel(blank(from)) } else { $0 } }, readers)
    case .step(let id):
      _ = blank(graph[id].when)
      _ = blank(graph[id].itemField)
      refer(to: graph[id].undo.map { [.step($0)] } ?? [])
      refer(to: graph[id].cancelledBy.map(Part.step))
      return .step(
        blank(graph[id].verb), graph[id].row.map { blank($0) }, isRecorded: graph[id].isRecorded,
        isTask: graph[id].isTask, graph[id].isolation,
        within: graph[id].within)
    case .name(let id): return label(id, in: graph)
    case .allOrNone(let group):
      refer(to: graph.expectations.allOrNone[group].map(Part.name))
      return .allOrNone
    case .exclusive(let group):
      refer(to: graph.expectations.exclusive[group].map(Part.name))
      return .exclusive
    }
  }

  private func ridesOut(_ place: Edge.End) -> SimDuration? {
    index.graph.expectations.ridesOut.first { $0.place == place }?.length
  }

  private mutating func label(_ name: NameID, in graph: Graph) -> Label {
    let expected = graph.expectations
    // An expectation can name a channel, a node or a handler (`psp.charge`), so link this name to what it spells.
    let node = index.node(named: graph[name]) ?? index.node(named: String(graph[name].prefix { $0 != "." }))
    let handlers = node.map { node in
      graph[node].handlers.filter { handler in graph[handler].name.map { graph[name].hasSuffix(".\($0)") } ?? false }
    }
    refer(to: node.map { [.node($0)] } ?? [])
    refer(to: handlers?.map(Part.handler) ?? [])
    _ = blank(index.channel(named: graph[name]))
    refer(to: expected.compensatedBy.filter { $0.effect == name }.map { .name($0.undoneBy) })
    _ = blank(expected.value(of: name)?.field)
    refer(to: graph.workflow.belongsTo.filter { $0.field == name }.map { .name($0.owner) })
    let lists = [expected.once, expected.atMostOnce, expected.eventually, expected.forbidden, graph.workflow.unique]
    let named = expected.implies.flatMap(\.terms).map(graph.name) + expected.implies.compactMap(\.scope?.field)
    return .name(
      isFresh: graph.isFresh(name), isExpected: lists.map { $0.contains(name) },
      source: expected.value(of: name)?.source,
      tolerated: expected.tolerate.filter { $0.subject == name }.map {
        .init(anomaly: $0.anomaly, subject: nil, under: $0.under, because: "")
      },
      unique: (graph.rows.flatMap { [$0.name, $0.field] } + named).first {
        $0 == name
      })
  }

  private mutating func blank(_ verb: Verb) -> Verb {
    switch verb {
    case .call(var call):
      refer(to: [.handler(call.handler)])
      (call.target, call.handler, call.key) = (NodeID(0), HandlerID(0), blank(call.key))
      if case .steps(let steps) = call.onError { call.onError = .steps(blank([steps])) }
      // A reply keeps its name, as in the callee's step.
      call.answers = call.answers.map { NamedAnswer($0.name, steps: blank([$0.steps])) }
      return .call(call)
    case .block(var block):
      block.steps = blank([block.steps])
      if case .steps(let steps) = block.onError { block.onError = .steps(blank([steps])) }
      return .block(block)
    case .send(var send):
      (send.channel, send.key, send.replyTo) = (blank(send.channel), blank(send.key), blank(send.replyTo))
      send.event = blank(send.event)
      return .send(send)
    case .publish(var publish):
      (publish.channel, publish.key, publish.event) = (blank(publish.channel), blank(publish.key), blank(publish.event))
      return .publish(publish)
    case .wait(var wait):
      wait.otherwise = blank([wait.otherwise])
      if !wait.isTimer {
        wait.subject = .signals(wait.answers.map { NamedAnswer(blank($0.name), steps: blank([$0.steps])) })
      }
      return .wait(wait)
    case .choose(var choose):
      for branch in choose.branches.indices { choose.branches[branch].steps = blank([choose.branches[branch].steps]) }
      return .choose(choose)
    case .write(let name, let key, let version):
      return .write(effect: blank(name), key: blank(key), version: blank(version))
    case .read(let name, let table, let age): return .read(name: blank(name), table: blank(table), maxAge: age)
    case .effect(let name, let key): return .effect(effect: blank(name), key: blank(key))
    case .signal(let name, let key): return .signal(name: blank(name), key: blank(key))
    case .transaction(let steps, let dedup): return .transaction(steps: blank([steps]), dedup: dedup)
    case .parallel(let branches, let join): return .parallel(branches: [blank(branches)], join: join)
    case .each(let count, let steps, let join): return .each(count: count, steps: blank([steps]), join: join)
    case .compute, .checkpoint, .reply, .fail, .stop: return verb
    }
  }

  private mutating func blank(_ access: RowAccess) -> RowAccess {
    var access = access
    (access.field, access.found, access.missing) = (blank(access.field), blank([access.found]), blank([access.missing]))
    access.otherwise = access.otherwise.map { blank([$0]) }
    for position in access.cases.indices { access.cases[position].steps = blank([access.cases[position].steps]) }
    if let visit = access.visit.take() { refer(to: [.handler(visit)]) }
    return access
  }

  // MARK: References

  // Each `blank` function records a reference as graph edges, and returns a constant to put in the reference's place.

  private mutating func blank(_ name: NameID?) -> NameID {
    refer(to: name.map { [.name($0)] } ?? [])
    return NameID(0)
  }

  private mutating func blank(_ channel: ChannelID?) -> ChannelID {
    refer(to: channel.map { [.channel($0)] } ?? [])
    return ChannelID(0)
  }

  /// - Parameter branches: sequences of steps that run in parallel.
  private mutating func blank(_ branches: [[StepID]]) -> [StepID] {
    refer(to: branches.joined().map(Part.step))
    for steps in branches {
      let sequence = steps.map { position(of: .step($0)) }
      sequences.append(sequence)
      // A parallel branch has no vertex of its own in this graph, so link each of its steps to its first step.
      if branches.count > 1 { edges += sequence.dropFirst().map { (sequence[0], Self.sameBranch, $0) } }
    }
    return []
  }

  /// The edge label that links the steps of one parallel branch. Large, so that it collides with no other edge label.
  private static let sameBranch = 1 << 20

  private mutating func refer(to targets: [Part]) {
    for target in targets { edges.append((labels.count, role, position(of: target))) }
    role += 1
  }
}
