import GraphNodes
import LabEngine
package import Primitives
package import ProgressGraph
import Results
package import Screen
package import Stepping
import Text
package import Tracing

/// A request's progress in two sentences: how far it is, and where it is stored.
///
/// Each comes in several forms, the longest first, so that a narrow screen loses detail and not the end.
package struct ProgressWords {
  private let request: RequestProgress
  private let graph: Graph
  private let glyphs: GlyphSet
  /// Those of the request, without a channel that has lost records while its broker is away.
  private let stores: [RequestProgress.Store]
  private let lossyChannel: ChannelID?
  private let crashed: [NodeID]
  /// The work that the sentences are about; nil if no node has any.
  private let subject: RequestProgress.Work?

  package init(_ request: RequestProgress, in graph: Graph, at moment: LabMoment, selection: Edge.End, glyphs: GlyphSet)
  {
    (self.request, self.graph, self.glyphs) = (request, graph, glyphs)
    let lossy = request.stores.compactMap { store -> ChannelID? in
      if case .channel(let channel) = store, moment.isInDoubt(channel) { channel } else { nil }
    }
    let stores = request.stores.filter { store in !lossy.contains { store == .channel($0) } }
    self.stores = stores
    lossyChannel = lossy.first
    crashed = graph.nodeIDs.filter { moment[.node($0)].health == .crashed }
    // A client is selected when the lab opens, but its crash is not the design's concern.
    let served = request.works.filter { graph[$0.node].kind != .client }
    let own = served.filter { graph[$0.node].kind != .external && !$0.held.isFinished }
    // Without a selection, work that nothing would bring back matters most. The longest handler says most of the rest.
    subject =
      served.last { .node($0.node) == selection } ?? own.last { $0.backing == .nothing }
      ?? own.reversed().max { graph[$0.handler].steps.count < graph[$1.handler].steps.count } ?? served.last
      ?? (stores.isEmpty ? request.works.last : nil)
  }

  /// False before the request starts, and once nothing is left of it.
  package var isActive: Bool { subject != nil || !stores.isEmpty || !request.destinations.isEmpty }

  /// The node of the design's own that has the request, or had it last.
  package var worker: NodeID? {
    let begun = request.handlers.reversed().filter { $0.index < graph.handlers.count }.map { graph[$0].node }
    return ([subject?.node].compactMap(\.self) + request.destinations + begun).first {
      ![.client, .external].contains(graph[$0].kind)
    }
  }

  // MARK: How far

  package var position: [String] {
    guard let subject else { return ["\(request.name) \(whereabouts).", "\(whereabouts.capitalizedFirst)."] }
    let undoing = subject.held.isCompensating ? " is undoing its steps and" : ""
    let (node, now) = (graph[subject.node].name, activity(of: subject))
    let last = request.works.last.flatMap {
      $0.node == subject.node ? nil : "; \(graph[$0.node].name) \(activity(of: $0))"
    }
    return [
      "\(request.name): \(node)\(undoing) \(now)\(last ?? "").", "\(request.name): \(node)\(undoing) \(now).",
      "\(node) \(now).",
    ]
  }

  private var whereabouts: String {
    if let node = request.destinations.first { return "is on its way to \(graph[node].name)" }
    if let lossyChannel { return "was in \(name(of: lossyChannel)), which has lost work" }
    let jobs = request.handlers.filter { $0.index < graph.handlers.count && graph[graph[$0].node].kind == .stream }
    if let job = jobs.first(where: { job in
      !request.interrupted.contains(job) && graph[job].channels.contains { stores.contains(.channel($0)) }
    }) {
      let node = graph[job].node
      return "waits for the \(crashed.contains(node) ? "restart" : "checkpoint") of \(graph[node].name)"
    }
    if !stores.isEmpty { return "waits for delivery from \(storeNames)" }
    if request.handlers.isEmpty { return "has not started" }
    guard let lost = request.interrupted.last(where: { $0.index < graph.handlers.count }) else {
      return "has no work left"
    }
    return "has ended: \(graph[graph[lost].node].name) lost its work"
  }

  private func activity(of work: RequestProgress.Work) -> String {
    let positions = work.held.positions.filter { $0.wait != .branches }
    if graph[work.node].onRestart == .abandon, positions.contains(where: { $0.wait == .person }) {
      return "has stopped, and does not resume by itself"
    }
    let waits = positions.compactMap(awaited).withoutRepeats
    guard waits.isEmpty else { return "waits for \(enumerated(waits, limit: 3))" }
    guard let position = positions.first, let step = position.step else {
      return work.held.isFinished || graph[work.handler].steps.last.map { request.marks[$0] } == .done
        ? "is finishing" : "is starting"
    }
    return "\(position.hasActed ? "has yet to record" : "is at its step") \(graph[step].label)"
  }

  private func awaited(at position: HeldWork.Position) -> String? {
    guard case .signals(let names)? = position.wait, let step = position.step, graph[step].verb.waitsForOutside else {
      return position.wait.map(name)
    }
    return "a person (\(either(names)))"
  }

  private func either(_ names: [NameID]) -> String { names.map { graph[$0] }.joined(separator: " or ") }

  private func name(of wait: HeldWork.Wait) -> String {
    switch wait {
    case .node(let node): graph[node].name
    case .channel(let channel): name(of: channel)
    case .signals(let names): "the signal \(either(names))"
    case .timer: "its timer"
    case .backoff: "its next retry"
    case .journal: "its journal"
    case .lock: "a lock"
    case .slot: "its turn"
    case .branches: "its branches"
    case .confirmation: "a confirmation"
    case .person: "an operator"
    case .restart: "its restart"
    case .timeout: "a timeout"
    }
  }

  // MARK: Where it is stored

  package var custody: [String] {
    if isPartlyStored { return ["\(glyphs.inMemory) Partly in memory only."] }
    guard stores.isEmpty else {
      return ["\(glyphs.stored) Stored in \(storeNames).", "\(glyphs.stored) In \(name(of: stores[0]))."]
    }
    return ["\(glyphs.inMemory) Only \(subject == nil ? "on the network" : "in memory")."]
  }

  package var custodyStyle: Style { Style(stores.isEmpty || isPartlyStored ? .warning : .good, bold: true) }

  /// What is stored for one consumer does not bring back the work of another.
  private var isPartlyStored: Bool {
    guard let subject, !stores.isEmpty, graph[subject.node].kind != .client else { return false }
    return !request.isStored(subject) && !subject.held.isFinished
  }

  private var storeNames: String { enumerated(stores.map(name), limit: 3) }

  private func name(of store: RequestProgress.Store) -> String {
    switch store {
    case .journal(let node): "\(graph[node].name)'s journal"
    case .outbox(let node): "\(graph[node].name)'s outbox"
    case .schedule(let node): "\(graph[node].name)'s schedule"
    case .channel(let channel): name(of: channel)
    case .engine: "the engine"
    }
  }

  /// A deployment adds channels that the design does not have.
  private func name(of channel: ChannelID) -> String {
    channel.index < graph.channels.count ? graph[channel].name : "a channel"
  }
}
