import MachineContract
public import Primitives
import ProgressGraph

/// A chain of waits, from one piece of work down to the wait that causes all the others.
public struct WaitChain: Equatable, Sendable {
  /// The reason why a request or trigger cannot start.
  public enum Obstacle: String, Codable, Sendable {
    /// Work that waits forever holds every slot of the node.
    case full
    /// Other work with the same value of the node's `serial` field holds the lock and waits forever.
    case serial
  }

  public struct Link: Equatable, Sendable {
    public var waiter: HandlerID
    /// The step at which this link's work waits; nil for a queued trigger that has not started.
    public var step: StepID?
    public var isRetried = false
    /// The reason why this work cannot start. If set, the next link of the chain belongs to the blocking work.
    public var obstacle: Obstacle?
  }

  public var links: [Link] = []
  /// In a deadlock, the index of the link that the chain's last link waits for; nil if the chain has no cycle.
  public var cycleStart: Int?
}

/// A piece of work that waits with no limit at the end of a run.
struct Waiter {
  var unit: WorkUnit
  var step: StepID
  var isRetried = false
  /// The number of this work's attempts that are waiting. Each holds one of the node's concurrency slots.
  var attempts = 1
  /// The work that this work called, if that called work is also waiting forever.
  var callee: WorkUnit?
  /// True if the callee has not started to serve this work's latest request.
  var isUnserved = false
}

/// The wait-for graph over all root triggers, since one trigger's work can block another's.
struct WaitGraph {
  private let catalogue: EffectCatalogue
  /// All work that waits forever. Sorted, so that results do not depend on how the checker grouped the triggers.
  private let waiters: [Waiter]
  /// The index in `waiters` of each piece of work. The next two tables find the holders of slots and `serial` locks.
  private var positions: [WorkUnit: Int] = [:]
  private var holders: [NodeID: (first: Int, places: Int)] = [:]
  private var serialHolders: [[UInt64]: Int] = [:]

  init(_ waiters: [Waiter], catalogue: EffectCatalogue) {
    self.catalogue = catalogue
    self.waiters = waiters.sorted { ($0.unit.root, $0.unit.path) < ($1.unit.root, $1.unit.path) }
    for (position, waiter) in self.waiters.enumerated() {
      positions[waiter.unit] = position
      holders[waiter.unit.node, default: (position, 0)].places += waiter.attempts
      if let turn = turn(at: waiter.unit.node, root: waiter.unit.root), serialHolders[turn] == nil {
        serialHolders[turn] = position
      }
    }
  }

  var isEmpty: Bool { waiters.isEmpty }

  /// The chain of waits that blocks this piece of work; empty if the work is not waiting.
  func chain(from unit: WorkUnit) -> WaitChain { extended(WaitChain(), from: positions[unit]) }

  /// The chain of waits that keeps a queued trigger from starting; nil if no waiting work blocks the trigger.
  func chain(ofQueued handler: HandlerID, root: UInt64) -> WaitChain? {
    let node = catalogue.graph[handler].node
    guard let (obstacle, holder) = blocker(at: node, root: root) else { return nil }
    return extended(WaitChain(links: [.init(waiter: handler, obstacle: obstacle)]), from: holder)
  }

  /// Extends a wait chain to its cause, from the waiter at index `first`. No step appears twice, even in recursion.
  private func extended(_ start: WaitChain, from first: Int?) -> WaitChain {
    var chain = start
    var next = first
    for _ in waiters.indices {
      guard let waiter = next.map({ waiters[$0] }) else { break }
      var link = WaitChain.Link(waiter: waiter.unit.handler, step: waiter.step, isRetried: waiter.isRetried)
      next = waiter.callee.flatMap { positions[$0] }
      if next == nil, waiter.isUnserved, case .call(let call) = catalogue.graph[waiter.step].verb,
        let (obstacle, holder) = blocker(at: call.target, root: waiter.unit.root)
      {
        (link.obstacle, next) = (obstacle, holder)
      }
      if let known = chain.links.firstIndex(where: { $0.step == link.step }) { chain.links.removeSubrange(known...) }
      chain.links.append(link)
      guard link.obstacle != nil, let holder = next else { continue }
      chain.cycleStart = chain.links.firstIndex { $0.step == waiters[holder].step }
      if chain.cycleStart != nil { break }
    }
    return chain
  }

  private func blocker(at id: NodeID, root: UInt64) -> (WaitChain.Obstacle, Int)? {
    if let holder = turn(at: id, root: root).flatMap({ serialHolders[$0] }) { return (.serial, holder) }
    let node = catalogue.graph[id]
    // Waiting work at a client or a durable node holds no concurrency slot, so such a node is never full.
    guard node.kind != .client, node.work != .durable, let held = holders[id] else { return nil }
    let readers = node.handlers.flatMap { catalogue.graph[$0].readers }
    let places = readers.compactMap(\.concurrency).reduce(node.concurrency, max) * node.instances
    return held.places >= places ? (.full, held.first) : nil
  }

  private func turn(at node: NodeID, root: UInt64) -> [UInt64]? {
    if catalogue.graph[node].hasOneLock { return [UInt64(node.raw)] }
    return catalogue.graph[node].serial.map { [UInt64(node.raw), catalogue.value(of: $0, for: Lineage(root: root))] }
  }
}

extension Evidence {
  /// Nil if no work waits, as in most runs.
  var waitGraph: WaitGraph? {
    let waiters = waiters
    return waiters.isEmpty ? nil : WaitGraph(waiters, catalogue: catalogue)
  }
}
