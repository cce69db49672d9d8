import Primitives
import ProgressGraph

/// How work comes to each handler: from which reliable trigger, or from nothing that would ask again.
///
/// A handler has a root only if every way into it has one: work that comes in over the other way would be lost. Found
/// by two searches over calls that nothing stores: from the handlers where work starts unprotected, and from those
/// where a reliable trigger strikes.
struct TriggerPaths: Sendable {
  /// Indexed by handler: the nearest reliable trigger; nil where some way in has none.
  private(set) var roots: [ReliableRoots.Root?]
  /// Indexed by handler: the fewest calls between a client and the reliable trigger, or the handler itself.
  private(set) var hops: [Int]
  /// Indexed by handler: some trigger can start it.
  private(set) var isReached: [Bool]
  /// Indexed by node: a reliable trigger strikes here, and makes it responsible for what it calls.
  private(set) var isResponsible: [Bool]

  /// Indexed by handler: it commits all it does together with a message that carries the rest.
  let isAtomic: [Bool]

  private let wiring: Wiring
  private let graph: Graph

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    self.wiring = wiring
    self.graph = graph
    var acceptance = AtomicAcceptance(wiring)
    isAtomic = graph.handlerIDs.map { acceptance.holds(for: $0) }
    roots = Array(repeating: nil, count: graph.handlers.count)
    hops = Array(repeating: 0, count: graph.handlers.count)
    isReached = Array(repeating: false, count: graph.handlers.count)
    isResponsible = Array(repeating: false, count: graph.nodes.count)
    let struck = strikes()
    let bare = unprotected()
    spread(struck, except: bare)
    measure()
  }

  /// What asks a node again; nil where some way into it has nothing that would.
  func trigger(of node: NodeID) -> ReliableRoots.Root? {
    let reached = graph[node].handlers.filter { isReached[$0.index] }
    return reached.contains { roots[$0.index] == nil } ? nil : reached.first.flatMap { roots[$0.index] }
  }

  // MARK: Roots

  /// Where a reliable trigger comes in, by handler.
  private mutating func strikes() -> [ReliableRoots.Root?] {
    var struck: [ReliableRoots.Root?] = graph.handlerIDs.map { id in
      let node = graph[id].node
      if graph[node].resumesRuns { return .durableNode(node) }
      for trigger in graph[id].triggers {
        switch trigger {
        case .channel(let channel): if !isForgetful(trigger, of: id) { return .channel(channel) }
        // The next firing or restart finds the row again.
        case .every, .boot, .scan: return .timer(node)
        case .rpc, .cron, .start: break
        }
      }
      return nil
    }
    for call in wiring.calls where struck[call.callee.index] == nil {
      if call.isStored { struck[call.callee.index] = .reliableCall(call.from) }
      if isPersistent(call) { struck[call.callee.index] = .sender(call.from) }
    }
    for id in graph.handlerIDs where struck[id.index] != nil { isResponsible[graph[id].node.index] = true }
    return struck
  }

  /// A foreign system that tries again, at a node that can bear it. A person presses the button again, or does not.
  private func isPersistent(_ call: WiredCall) -> Bool {
    guard graph[call.from].kind == .external, call.attempts != 1 else { return false }
    switch graph[call.to].work {
    case .idempotent, .transactional: return true
    case .none, .durable: return false
    }
  }

  /// Handlers that work comes to with nothing behind it that would ask again, by handler.
  private func unprotected() -> [Bool] {
    var isBare = Array(repeating: false, count: graph.handlers.count)
    var waiting = graph.handlerIDs.filter { id in
      !graph[graph[id].node].resumesRuns && graph[id].triggers.contains { isForgetful($0, of: id) }
    }
    // Nobody waits for the answer to these, so nobody notices that it does not come.
    waiting += wiring.calls.filter { !$0.isStored && isDetached($0) && !graph[$0.to].resumesRuns }.map(\.callee)
    while let handler = waiting.popLast() {
      guard !isBare[handler.index] else { continue }
      isBare[handler.index] = true
      for call in wiring.calls(by: handler)
      where !call.isStored && !graph[call.to].resumesRuns && !isPersistent(call) {
        waiting.append(call.callee)
      }
    }
    return isBare
  }

  private func isForgetful(_ trigger: Trigger, of handler: HandlerID) -> Bool {
    switch trigger {
    case .cron, .start: true
    case .channel(let channel):
      !wiring.sweeps.resends(channel)
        && (!Consumption(of: channel, by: handler, in: graph).returnsAfterCrash
          || wiring.skipsDuringOutage(handler, reading: channel))
    case .rpc, .every, .boot, .scan: false
    }
  }

  /// One-way, or made after the caller has given its own answer and so has ended its caller's interest. A record's
  /// acknowledgement is no answer: it comes after all of the work.
  private func isDetached(_ call: WiredCall) -> Bool {
    !call.isAwaited || call.isAfterReply && graph[call.caller].triggers.contains(.rpc)
  }

  /// A reliable trigger asks again for everything below it that nothing else asks for.
  private mutating func spread(_ struck: [ReliableRoots.Root?], except isBare: [Bool]) {
    var waiting = graph.handlerIDs.filter { struck[$0.index] != nil && !isBare[$0.index] }
    for handler in waiting { roots[handler.index] = struck[handler.index] }
    var next = 0
    while next < waiting.count {
      let handler = waiting[next]
      next += 1
      for call in wiring.calls(by: handler) where roots[call.callee.index] == nil && !isBare[call.callee.index] {
        roots[call.callee.index] = roots[handler.index]
        waiting.append(call.callee)
      }
    }
  }

  // MARK: Hops

  /// Breadth first from the outside, nearer handlers before farther ones: a call costs a hop as long as nothing has
  /// stored the work.
  private mutating func measure() {
    var level = graph.handlerIDs.filter { graph[$0].startsItself || graph[$0].isRepair } + wiring.index.entryHandlers
    var distance = 0
    let forwarding = wiring.index.forwarding()
    var filled: Set<Int> = []
    while !level.isEmpty {
      var farther: [HandlerID] = []
      while let handler = level.popLast() {
        guard !isReached[handler.index] else { continue }
        isReached[handler.index] = true
        hops[handler.index] = distance
        for call in wiring.calls(by: handler) {
          if roots[handler.index] != nil || call.isStored {
            level.append(call.callee)
          } else {
            farther.append(call.callee)
          }
        }
        var channels = wiring.index.outputs(of: handler).map(\.index)
        while let channel = channels.popLast() {
          guard filled.insert(channel).inserted else { continue }
          level += wiring.index.consumers(of: ChannelID(channel))
          channels += forwarding[channel]
        }
      }
      level = farther
      distance += 1
    }
  }
}
