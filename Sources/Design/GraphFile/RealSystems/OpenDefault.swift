import Documents
package import Primitives
import ProgressGraph

/// A key that a file leaves open at one node, although the real client's default is less careful than the model.
package struct OpenDefault: Equatable, Sendable {
  /// A place in the node that would take the key.
  package struct Site: Equatable, Sendable {
    package let real: ClientDefault
    /// The channel whose product has the default; nil for a setting of an engine's node.
    package var channel: ChannelID?
    /// The `send` or `publish`.
    package var step: StepID?
  }

  package let node: NodeID
  /// Never empty. All have the same key.
  package let sites: [Site]

  package var key: ClientDefault.Key { sites[0].real.key }
  /// True if no named product or engine has it.
  package var isOfModel: Bool { sites[0].real == .severalAtOnce }
  package var channels: [ChannelID] { sites.compactMap(\.channel).withoutRepeats }
}

extension Decoded {
  /// In the order of the nodes.
  package var openDefaults: [OpenDefault] {
    guard let graph else { return [] }
    let namesSystems = graph.channels.contains { $0.product != nil } || graph.nodes.contains { $0.engine != nil }
    return namesSystems || graph.hasRows ? OpenDefaultFinder(graph, sources).all : []
  }

  /// The steps `tx` that leave `dedup` open, and so count as an inbox.
  package var openTransactions: [StepID] {
    guard let graph, !graph.isOnPlatform else { return [] }
    return graph.stepIDs.filter { graph[$0].verb.isTransaction && sources.steps[$0.index]["dedup"] == nil }
  }

  /// The sends of clients that leave `await` open. They get no trial: no design can save a request that never reaches
  /// it, so each would fail.
  package var openClientSends: [OpenDefault] {
    guard let graph, !graph.isOnPlatform, graph.channels.contains(where: \.isUnconfirmedByDefault) else { return [] }
    return OpenDefaultFinder(graph, sources).ofClients
  }
}

/// Decides which defaults can matter to a node, and which of those the file has settled.
private struct OpenDefaultFinder {
  private typealias Site = OpenDefault.Site

  private let graph: Graph
  private let sources: SourceMap
  /// For look-up only.
  private var sends: [NodeID: [StepID]] = [:]
  /// The channels to which a stream job writes in transactions. For look-up only.
  private var transactional: Set<ChannelID> = []
  /// The handlers that read or write a row, themselves or through calls. For look-up only.
  private var usingRows: Set<HandlerID> = []

  init(_ graph: Graph, _ sources: SourceMap) {
    self.graph = graph
    self.sources = sources
    let calls = Dictionary(grouping: graph.steps, by: \.verb.callee)
    var found = graph.steps.filter { $0.row != nil }.map(\.handler)
    while let handler = found.popLast() {
      if usingRows.insert(handler).inserted { found += (calls[handler] ?? []).map(\.handler) }
    }
    for step in graph.stepIDs {
      guard let channel = graph[step].verb.output else { continue }
      let node = graph[graph[step].handler].node
      sends[node, default: []].append(step)
      if graph[node].kind == .stream, graph[node].guarantee == .exactlyOnce { transactional.insert(channel) }
    }
  }

  var all: [OpenDefault] {
    // Clients and externals stand for the outside, whose code is not the user's.
    graph.nodeIDs.filter { ![.client, .external].contains(graph[$0].kind) }.flatMap { node -> [OpenDefault] in
      // The sends of a template are guesses, and it says how its workflows are started.
      var sites = readerSites(of: node) + (graph.isOnPlatform ? [] : sendSites(of: node) + engineSites(of: node))
      if !sites.contains(where: { $0.real.key == .concurrency }), keepsWorkApartByDefault(node) {
        sites.append(Site(real: .severalAtOnce))
      }
      return sites.grouped(by: \.real.key).map { OpenDefault(node: node, sites: $0) }
    }
  }

  var ofClients: [OpenDefault] {
    graph.nodeIDs.filter { graph[$0].kind == .client }.compactMap { node in
      let sites = sendSites(of: node)
      return sites.isEmpty ? nil : OpenDefault(node: node, sites: sites)
    }
  }

  /// True if the node takes one piece of work at a time only because the file says nothing, and that work uses rows.
  private func keepsWorkApartByDefault(_ id: NodeID) -> Bool {
    let node = graph[id]
    guard !graph.isOnPlatform, node.kind != .stream, node.work != .durable, !node.statesConcurrency,
      node.concurrency == 1
    else { return false }
    return node.handlers.contains(where: usingRows.contains)
  }

  private func defaults(of channel: ChannelID) -> [ClientDefault] {
    RealSystem.products.first { $0.name == graph[channel].product }?.client ?? []
  }

  private func defaults(ofEngineOf node: NodeID) -> [ClientDefault] {
    RealSystem.engines.first { $0.name == graph[node].engine }?.client ?? []
  }

  private func states(_ key: String, at node: NodeID) -> Bool { sources.nodes[node.index].value[key] != nil }

  private func sendSites(of node: NodeID) -> [Site] {
    // A framework sends for these, and the relay of an outbox sends for a transaction.
    let isSentByOthers =
      graph[node].kind == .stream || graph[node].work == .transactional
      || sources.nodes[node.index].value.isStateMachine
    guard !isSentByOthers else { return [] }
    return (sends[node] ?? []).flatMap { step -> [Site] in
      let isOpen = sources.steps[step.index]["await"] == nil && !graph.isInTransaction(step)
      guard isOpen, let channel = graph[step].verb.output else { return [] }
      return defaults(of: channel).filter { $0.key == .confirmation }.map {
        Site(real: $0, channel: channel, step: step)
      }
    }
  }

  private func engineSites(of id: NodeID) -> [Site] {
    let node = graph[id]
    return defaults(ofEngineOf: id).filter { real in
      guard !states(real.key.rawValue, at: id) else { return false }
      return switch real.key {
      case .startID: node.work == .durable && node.startMemory != StartMemory.none && !areStartsKeyed(id)
      // Whatever takes a run over resumes it.
      case .onRestart: node.work == .durable && node.takeover == .forever
      case .concurrency: node.concurrency == 1
      case .confirmation, .poll, .onError, .isolation: false
      }
    }.map { Site(real: $0) }
  }

  /// The `key` of a call is the id of the run that it starts. That of a record may only select a partition, but
  /// some engines take its offset.
  private func areStartsKeyed(_ node: NodeID) -> Bool {
    let calls = graph.stepIDs.filter { graph[$0].verb.callee.map { graph[$0].node } == node }
    let traits = RealSystem.engine(of: sources.nodes[node.index].value)?.traits ?? .init()
    let channels = graph[node].handlers.flatMap { graph[$0].channels }
    guard channels.allSatisfy({ traits.namesRuns(of: graph[$0]) }), !calls.isEmpty || !channels.isEmpty else {
      return false
    }
    return calls.allSatisfy { step in
      let call = graph[step]
      if let key = call.verb.key { return !graph.isFresh(key) }
      // The id of a child is its position in the parent's history: a replay has the same one, and a retry the next.
      if let retries = sources.steps[step.index]["retry"], retries.text != "0" { return false }
      return traits.namesChildRuns && call.isRecorded && graph[graph[call.handler].node].engine == graph[node].engine
    }
  }

  private func readerSites(of node: NodeID) -> [Site] {
    // A platform reads for a function, as the product's `functionReader` says.
    guard graph[node].kind != .function else { return [] }
    return graph[node].handlers.flatMap { graph[$0].channels }.withoutRepeats.flatMap { channel in
      let all = graph[node].kind == .stream ? defaults(ofJob: node, reading: channel) : defaults(of: channel)
      return all.filter { isOpen($0, at: node, reading: channel) }.map { Site(real: $0, channel: channel) }
    }
  }

  /// A stream engine brings its own client.
  private func defaults(ofJob node: NodeID, reading channel: ChannelID) -> [ClientDefault] {
    guard let engine = RealSystem.engine(of: sources.nodes[node.index].value) else { return [] }
    let isSetByEngine = engine.traits.exactlyOnceReadsCommitted && graph[node].guarantee == .exactlyOnce
    let keepsAborted = graph[channel].product == nil || graph[channel].productFacts.keepsAbortedRecords
    return keepsAborted && !isSetByEngine ? engine.client : []
  }

  private func isOpen(_ real: ClientDefault, at id: NodeID, reading channel: ChannelID) -> Bool {
    let node = graph[id]
    let reader = sources.readerKeys(of: id, channel: graph[channel].name)
    guard reader[real.key.rawValue] == nil else { return false }
    // Such a node only starts a run for each record.
    let handsOver = node.work == .durable && node.acknowledgement != .end
    switch real.key {
    case .poll: return !handsOver && node.busy == .wait
    case .onError:
      guard !handsOver, [.after, .end].contains(node.acknowledgement), reader["partial"] == nil else { return false }
      if real.value == Reader.ErrorResponse.later.rawValue { return graph[channel].isOrdered }
      // Code that counts attempts or parks a record does not skip it at its first error.
      let written = reader.over(sources.channels[channel.index].value)
      let parks = graph.reader(id, of: channel).deadLetters != nil
      return !parks && written["max_deliveries"] == nil && !states("skip_poison", at: id)
    case .isolation: return graph[channel].kind == .topic && transactional.contains(channel)
    case .concurrency: return node.work != .durable && !states("concurrency", at: id)
    case .confirmation, .startID, .onRestart: return false
    }
  }
}

extension SourceMap {
  /// What the node's `trigger` states about reading the channel.
  func readerKeys(of node: NodeID, channel: String) -> Item {
    nodes[node.index].value["trigger"]?.oneOrMore.compactMap { $0[channel] }.first ?? .noKeys
  }
}
