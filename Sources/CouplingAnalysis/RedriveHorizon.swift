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

  /// What a crash adds to the time that the design plans for.
  private static let restart = SimDuration.seconds(60)

  init(_ wiring: Wiring) {
    graph = wiring.graph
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
    guard let window = graph[graph[handler].node].dedupWindow else { return false }
    guard let horizon = self[handler] else { return true }
    return horizon > .zero && horizon + Self.restart > window
  }

  private mutating func askFurther(_ handler: HandlerID, _ wiring: Wiring) {
    let own = horizons[handler.index]
    let work = graph[graph[handler].node].work
    for call in wiring.calls(by: handler) {
      // Of a journalled run only the step that it was at comes again, and that is what its engine's patience is for.
      extend(call.callee.index, to: work == .durable ? .zero : own, and: graph.patience(of: call))
    }
    // With any control a record has the same id again, and its channel drops it.
    guard work == .none else { return }
    for channel in wiring.index.outputs(of: handler) { extend(wiring.index.vertex(of: channel), to: own, and: .zero) }
  }

  private mutating func deliver(_ channel: ChannelID, _ wiring: Wiring) {
    for consumer in wiring.index.consumers(of: channel) where graph[graph[consumer].node].acknowledgement == .after {
      extend(consumer.index, to: horizons[wiring.index.vertex(of: channel)], and: wiring.patience(of: channel))
    }
  }

  private mutating func extend(_ place: Int, to first: SimDuration?, and second: SimDuration?) {
    guard let known = horizons[place], let first, let second else { return horizons[place] = nil }
    horizons[place] = max(known, first + second)
  }
}

extension Wiring {
  /// For how long a channel gives out a record again; nil for ever.
  fileprivate func patience(of channel: ChannelID) -> SimDuration? {
    // Whoever puts dead letters back, a person or a node that reads them, can do so for as long as they are kept.
    let isRedriven = graph[channel].deadLetters.map { graph[channel].redrive != nil || !consumers[$0.index].isEmpty }
    guard let deliveries = graph[channel].maxDeliveries, isRedriven != true else { return graph[channel].retention }
    return graph[channel].lease * Int64(deliveries)
  }
}

extension Graph {
  /// For how long a caller asks again; nil for ever.
  fileprivate func patience(of call: WiredCall) -> SimDuration? {
    guard case .call(let verb) = self[call.step].verb else { return .zero }
    switch verb.retry {
    case .times(0): return .zero
    case .times(let extra): return verb.duration(attempts: 1 + extra, each: verb.timeout)
    case .forever: return nil
    // An engine asks until it is answered.
    case nil: return call.isStored ? nil : .zero
    }
  }
}

extension Call {
  /// How long so many attempts take, with the pauses between them, each twice as long as the one before.
  func duration(attempts: Int, each: SimDuration) -> SimDuration {
    var total = each * Int64(attempts)
    // The sum saturates long before the shift could overflow.
    for extra in 0..<min(attempts - 1, 40) { total = total + backoff * (1 << Int64(extra)) }
    return total
  }
}
