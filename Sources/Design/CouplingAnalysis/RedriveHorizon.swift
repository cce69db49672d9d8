public import Primitives
import ProgressGraph

/// For how long after it was first done a piece of work can still be asked for again: whoever recognises a repetition
/// by its key has to remember the key for as long.
///
/// An upper bound, from time-outs, leases and retention: along calls and channels it adds up what each of them allows.
/// Inside a circle of calls each of them counts once.
public struct RedriveHorizon: Sendable {
  /// Indexed by place, the handlers and then the channels: zero where one trigger starts it once; nil where no end is
  /// set.
  private var horizons: [SimDuration?]
  private let graph: Graph
  private let index: GraphIndex

  /// What a crash adds to the time that the design plans for.
  private static let restart = SimDuration.seconds(60)

  init(_ wiring: Wiring) {
    (graph, index) = (wiring.graph, wiring.index)
    let handlers = graph.handlers.count
    horizons = Array(repeating: .zero, count: handlers + graph.channels.count)
    // Whoever asks comes before whoever is asked.
    for place in Components(wiring.index.flow()).sourcesFirst {
      if place < handlers { askFurther(HandlerID(place), wiring) } else { deliver(ChannelID(place - handlers), wiring) }
    }
  }

  /// Crashes not counted. Nil where no end is set.
  public subscript(_ handler: HandlerID) -> SimDuration? { horizons[handler.index] }

  /// True where a handler can be started once more after its node has forgotten the first time.
  public func outlastsMemory(of handler: HandlerID) -> Bool {
    outlasts(graph[graph[handler].node].dedupWindow, at: handler)
  }

  /// True where a handler can be started once more after a row that it wrote has expired. A stream job goes by the
  /// append times of its records, which a redelivery does not change.
  public func outlasts(row: Int, at handler: HandlerID) -> Bool {
    graph.storage(ofRow: row) != .job && outlasts(graph.rows[row].expires, at: handler)
  }

  private func outlasts(_ window: SimDuration?, at handler: HandlerID) -> Bool {
    guard let window else { return false }
    guard let horizon = self[handler] else { return true }
    return horizon > .zero && horizon + Self.restart > window
  }

  /// True where a durable node can be given the same start after it has forgotten its id, and begins a second run.
  public func outlastsStartMemory(of handler: HandlerID) -> Bool {
    let node = graph[graph[handler].node]
    guard node.work == .durable, self[handler] != .zero else { return false }
    switch node.startMemory {
    case .forever: return false
    case .none, .running: return true
    case .keyed where hasStartWithoutKey(handler): return true
    case .window(let window), .keyed(let window): return (self[handler] ?? .forever) + Self.restart > window
    }
  }

  private func hasStartWithoutKey(_ handler: HandlerID) -> Bool {
    !graph[handler].channels.isEmpty || index.callers(of: handler).contains { graph[$0].verb.key == nil }
  }

  private mutating func askFurther(_ handler: HandlerID, _ wiring: Wiring) {
    let own = horizons[handler.index]
    let work = graph[graph[handler].node].work
    for call in wiring.calls(by: handler) {
      // Of a journalled run only the step that it was at comes again, and that is what its engine's patience is for.
      extend(call.callee.index, to: work == .durable ? .zero : own, and: graph.patience(of: call))
    }
    // With any control a record has the same id again, which helps for as long as its channel remembers it.
    for channel in wiring.index.outputs(of: handler) where work == .none || graph[channel].dedup == SendMemory.none {
      extend(wiring.index.vertex(of: channel), to: own, and: .zero)
    }
  }

  private mutating func deliver(_ channel: ChannelID, _ wiring: Wiring) {
    let own = horizons[index.vertex(of: channel)]
    for queue in index.subscribers(of: channel) { extend(index.vertex(of: queue), to: own, and: .zero) }
    for consumption in index.consumptions(of: channel) where consumption.canRunTwice {
      extend(consumption.handler.index, to: own, and: wiring.redeliveryTime(of: consumption))
    }
  }

  private mutating func extend(_ place: Int, to first: SimDuration?, and second: SimDuration?) {
    guard let known = horizons[place], let first, let second else {
      horizons[place] = nil
      return
    }
    horizons[place] = max(known, first + second).bounded
  }
}

extension Wiring {
  /// For how long a channel gives out a record again; nil for ever.
  fileprivate func redeliveryTime(of consumption: Consumption) -> SimDuration? {
    let (reader, retention) = (consumption.reader, consumption.channel.retention)
    // Whoever puts dead letters back, a person or a node that reads them, can do so for as long as they are kept.
    if let dead = reader.deadLetters, !owners(of: dead, from: reader.channel).isEmpty {
      return graph[dead].isDeclared ? max(retention ?? .forever, graph[dead].retention ?? .forever).finite : retention
    }
    guard let span = consumption.deliverySpan else { return retention }
    guard case .every(let interval) = reader.commit else { return span }
    return span + interval
  }
}

extension Graph {
  /// For how long a caller asks again; nil for ever.
  fileprivate func patience(of call: WiredCall) -> SimDuration? {
    let longest = scopes(of: call.step).reduce(SimDuration.zero) { inner, owner in
      min(max(inner, retryTime(of: owner) ?? .forever), self[owner].within ?? .forever)
    }
    return longest.finite
  }

  /// For how long a call or a block repeats itself by its own `retry`; nil if unlimited.
  private func retryTime(of step: StepID) -> SimDuration? {
    guard case .times(let extra) = retry(of: step) else { return nil }
    guard extra > 0 else { return .zero }
    if case .call(let call) = self[step].verb { return duration(of: step, attempts: 1 + extra, each: call.timeout) }
    guard case .block(let block) = self[step].verb else { return .zero }
    // A clock that has measured no callee lets every call run into its timeout.
    return HandlerClock(self).time(of: block.steps).flatMap { duration(of: step, attempts: 1 + extra, each: $0) }
  }
}
