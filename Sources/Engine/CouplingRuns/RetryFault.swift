import MachineContract
import Primitives
import ProgressGraph
import Searching

/// A fault after which a piece of work may run again.
struct RetryFault {
  let unit: WorkUnit
  let fault: Fault

  /// True if the network repeats the request, whether or not anything in the design would.
  var isDuplicate: Bool { if case .message(.duplicate, _) = fault.kind { true } else { false } }

  /// For each way into the node: its request arrives twice, its reply is lost, or it crashes after its work. A node
  /// that remembers its progress also crashes in each step, before it can record that.
  static func all(at node: NodeID, in run: ObservedRun, _ graph: Graph) -> [RetryFault] {
    var reader = Reader(node: node, graph: graph)
    for entry in run.entries { reader.read(entry.observation) }
    return reader.faults
  }
}

/// Counts messages and attempts, because a fault names its occurrence by `nth`. Dictionaries are for lookup only.
private struct Reader {
  private struct Request {
    let sender: FaultTarget
    /// The calling step; nil for a record.
    let step: StepID?
    let nth: Int
  }

  private struct Origin: Hashable {
    let handler: HandlerID
    let call: StepID?
  }

  let node: NodeID
  let graph: Graph
  private(set) var faults: [RetryFault] = []
  private var requests: [UInt64: Request] = [:]
  private var messages: [FaultLink: Int] = [:]
  private var finished = 0
  /// The first piece of work of each origin. Later ones would show the same.
  private var firsts: [Origin: WorkUnit] = [:]
  private var performed: Set<StepID> = []

  init(node: NodeID, graph: Graph) {
    self.node = node
    self.graph = graph
  }

  mutating func read(_ observation: WorkObservation) {
    let crash = FaultKind.crash(.node(node), restart: .seconds(1), disk: .keep)
    if case .called(let unit, let step, let id, _) = observation, case .call(let call) = graph[step].verb {
      requests[id] = Request(sender: .node(unit.node), step: step, nth: count(.node(unit.node), .node(call.target)))
    } else if case .delivered(let record, _) = observation, record.consumer == node, requests[record.message] == nil {
      requests[record.message] = Request(
        sender: .channel(record.channel), step: nil, nth: count(.channel(record.channel), .node(node)))
    } else if case .arrived(let unit, _) = observation, unit.node == node, firsts[origin(of: unit)] == nil {
      firsts[origin(of: unit)] = unit
      guard let request = requests[unit.trigger] else { return }
      add(.message(.duplicate, .link(from: request.sender, to: .node(node))), nth: request.nth, to: unit)
    } else if case .replied(let unit, _) = observation, let request = requests[unit.trigger], request.step != nil {
      let nth = count(.node(unit.node), request.sender)
      if isFirst(unit) { add(.message(.drop, .link(from: .node(node), to: request.sender)), nth: nth, to: unit) }
    } else if case .finished(let unit) = observation, unit.node == node {
      finished += 1
      if isFirst(unit) { add(crash, at: .after(.work(node)), nth: finished, to: unit) }
    } else if case .performed(let unit, let step) = observation, unit.node == node, graph[node].work != .none {
      let verb = graph[step].verb
      guard verb.ownEffect != nil || verb.callee != nil || verb.output != nil, graph[step].handler == unit.handler,
        performed.insert(step).inserted
      else { return }
      add(crash, at: .during(.step(step)), to: unit)
    }
  }

  private func origin(of unit: WorkUnit) -> Origin { Origin(handler: unit.handler, call: requests[unit.trigger]?.step) }

  private func isFirst(_ unit: WorkUnit) -> Bool { firsts[origin(of: unit)] == unit }

  private mutating func count(_ sender: FaultTarget, _ receiver: FaultTarget) -> Int {
    messages[.link(from: sender, to: receiver), default: 0] += 1
    return messages[.link(from: sender, to: receiver), default: 0]
  }

  private mutating func add(_ kind: FaultKind, at point: FaultPoint = .at(.start), nth: Int = 1, to unit: WorkUnit) {
    // As in `check`, a managed node does not crash.
    if case .crash = kind, graph[node].isManaged { return }
    faults.append(RetryFault(unit: unit, fault: Fault(kind: kind, point: point, nth: nth, text: "")))
  }
}
