import GraphNodes
package import LabEngine
import MachineContract
package import Primitives
package import ProgressGraph
package import Results

/// A fault of the search after which a node's work may run again.
package struct RetryFault {
  package enum Kind: CaseIterable {
    /// The network repeats a request or a delivery, whether or not anything in the design would.
    case duplicate
    case lostReply, crashAfterWork, crashAtStep
  }

  package let kind: Kind
  package let node: NodeID
  /// Nil if the fault does not tell which work of the node it strikes.
  package let handler: HandlerID?
  package let fault: Fault

  /// The work that it strikes. Later faults with the same origin, as in the firings of a timer, would show the same.
  private let origin: Origin

  private struct Origin: Hashable {
    let kind: FaultKind
    let point: FaultPoint
    var handler: HandlerID?
    var call: StepID?
    var path: UInt64?
  }

  /// Those that `FaultMenu` offers in a run without faults, by `Kind`. Nil if `pace` stops that run.
  package static func all(in plan: RunPlan, _ menu: FaultMenu, seed: UInt64, pace: () -> Pace) -> [RetryFault]? {
    var run = Execution(menu.deployment, load: plan.load, faults: [], choices: plan.choices, seed: seed)
    run.recoveryMode = .never
    var trail = Trail(run, menu)
    var sites = trail.begin()
    while let found = trail.advance(pace: pace) { sites += found }
    guard trail.run.isComplete else { return nil }
    let graph = menu.deployment.graph
    let faults = sites.compactMap { RetryFault($0, in: graph) }.grouped(by: \.origin).map { $0[0] }
    return Kind.allCases.flatMap { kind in faults.filter { $0.kind == kind } }
  }

  private init?(_ site: FaultSite, in graph: Graph) {
    fault = site.offer.fault
    guard site.offer.rank.variant == 0, fault.instance == nil, let found = Self.classify(site, in: graph) else {
      return nil
    }
    (kind, node) = found
    var origin = Origin(kind: fault.kind, point: fault.point)
    if case .called(_, let step, _, _) = site.occasion, kind == .duplicate {
      (origin.handler, origin.call) = (graph[step].verb.callee, step)
    } else if case .delivered(let record, _) = site.occasion {
      origin.path = record.path
    } else if let unit = site.occasion?.progressingUnit {
      (origin.handler, origin.path) = (unit.handler, unit.path)
    }
    self.origin = origin
    handler = origin.handler.flatMap { graph[$0].node == found.node ? $0 : nil }
  }

  private static func classify(_ site: FaultSite, in graph: Graph) -> (kind: Kind, node: NodeID)? {
    let fault = site.offer.fault
    if case .message(.duplicate, .link(_, .node(let receiver))) = fault.kind {
      return site.message == .request || site.message == .delivery ? (.duplicate, receiver) : nil
    }
    if case .message(.drop, .link(.node(let sender), _)) = fault.kind {
      return site.message == .reply ? (.lostReply, sender) : nil
    }
    guard let node = fault.crashedNode else { return nil }
    switch fault.point {
    case .after(.work): return (.crashAfterWork, node)
    case .after(.step(let step)), .during(.step(let step)):
      return graph[step].verb.hasSideEffect || graph[step].verb.isTransaction ? (.crashAtStep, node) : nil
    case .before, .during, .after, .at: return nil
    }
  }
}

extension Fault {
  package var crashedNode: NodeID? { if case .crash(.node(let node), _, _) = kind { node } else { nil } }

  /// True if it repeats a message, whether or not anything in the design would.
  package var isDuplicate: Bool { kind.keyword == .duplicate }
}

extension WorkObservation {
  /// The work that has just done a step, replied or finished.
  fileprivate var progressingUnit: WorkUnit? {
    if case .performed(let unit, _) = self { return unit }
    if case .ended(let unit, _) = self { return unit }
    if case .replied(let unit, _) = self { return unit }
    return if case .finished(let unit) = self { unit } else { nil }
  }
}
