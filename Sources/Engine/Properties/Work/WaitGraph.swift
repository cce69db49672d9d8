import MachineContract
public import Primitives
import ProgressGraph

/// Who waits for whom, from one piece of work down to the wait that causes all the others.
public struct WaitChain: Equatable, Sendable {
  /// Why a request or trigger cannot start.
  public enum Obstacle: String, Codable, Sendable {
    /// Work that waits forever holds every place of the node.
    case full
    /// Such work has the same value of the node's `serial` field.
    case serial
  }

  public struct Link: Equatable, Sendable {
    public var waiter: HandlerID
    /// Nil for a trigger that has not started.
    public var step: StepID?
    public var isRetried = false
    /// Where there is one, the next link is that of the work in the way.
    public var obstacle: Obstacle?
  }

  public var links: [Link] = []
  /// The position of the link that the last one waits for; nil without a cycle.
  public var cycleStart: Int?
}

/// A piece of work that waits with no limit at the end of a run.
struct Waiter {
  var unit: WorkUnit
  var step: StepID
  var isRetried = false
  /// Its attempts that wait: each holds a place of the node.
  var attempts = 1
  /// The work that it called, where that waits too.
  var callee: WorkUnit?
  /// Its latest request has started no work.
  var isUnserved = false
}

/// The waiters of all root triggers: work of one can be in the way of another's.
struct WaitGraph {
  private let catalogue: EffectCatalogue
  /// By root and path, so that it does not matter in which parts a run was judged.
  private let waiters: [Waiter]
  /// All three for look-up, with positions in `waiters`.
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

  /// Empty for work that does not wait.
  func chain(from unit: WorkUnit) -> WaitChain { extended(WaitChain(), from: positions[unit]) }

  /// For a root trigger that never started; nil where no waiter is in its way.
  func chain(ofQueued handler: HandlerID, root: UInt64) -> WaitChain? {
    let node = catalogue.graph[handler].node
    guard let (obstacle, holder) = blocker(at: node, root: root) else { return nil }
    return extended(WaitChain(links: [.init(waiter: handler, obstacle: obstacle)]), from: holder)
  }

  /// Each step is told once: recursion and other root triggers repeat it.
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
    // A client and a durable run hold no place while they wait.
    guard node.kind != .client, node.work != .durable, let held = holders[id] else { return nil }
    let readers = node.handlers.flatMap { catalogue.graph[$0].readers }
    let places = readers.compactMap(\.concurrency).reduce(node.concurrency, max) * node.instances
    return held.places >= places ? (.full, held.first) : nil
  }

  private func turn(at node: NodeID, root: UInt64) -> [UInt64]? {
    catalogue.graph[node].serial.map { [UInt64(node.raw), catalogue.value(of: $0, root: root)] }
  }
}
