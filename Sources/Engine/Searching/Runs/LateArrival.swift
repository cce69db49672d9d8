import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Work that can meet an open run, and the holds that make it arrive at each step of that run
/// (Sources/Engine/Searching/README.md#a-second-arrival).
struct LateArrival: Hashable, Sendable {
  /// A step of the earlier work at which this work can arrive.
  struct Moment {
    /// A hash of the steps up to this one, and of what the run's faults excuse.
    let history: UInt64
    /// The numbers of choices and of actions that the holds leave as they are.
    let choices: Int
    let actions: Int
    /// Lets this work go on when the previous step ends, so it usually arrives during this one. Nil if there is none.
    let release: Fault?
    /// Makes the step wait for this work.
    let pause: Fault
    /// Makes the step's journal entry wait instead, where this work can replace the run.
    let latePause: Fault?
  }

  /// The work is delayed as the `nth` arrival at this machine.
  private let machine: MachineID
  private let nth: Int
  /// Where it meets the open run.
  private let node: NodeID

  /// The executions of one step that are moments, as for the races at a row.
  private static let mostRepeats = 3

  /// Each later request of a run that comes to one of these nodes, and each further start there by the same request.
  static func all(in order: AccessOrder, meetingAt nodes: [NodeID], _ deployment: Deployment) -> [LateArrival] {
    nodes.flatMap { node -> [LateArrival] in
      let arrivals = order.events.filter { $0.resource == .door(deployment.machine(of: node)) }
      let requests = arrivals.grouped(by: \.root)
      // The first request can take the longer way, and so arrive second.
      let later = requests.enumerated().filter { $0.offset > 0 || $0.element[0].root != order.events[0].root }
      var delayed = requests.count > 1 ? later.compactMap { order.entry(of: $0.element[0].root) } : []
      if deployment.graph[node].busy != .wait {
        delayed += requests.prefix(1).flatMap { $0.grouped(by: \.path).dropFirst().map { $0[0] } }
      }
      return delayed.compactMap(\.gate).map { LateArrival(machine: $0.machine, nth: $0.nth, node: node) }
    }
  }

  /// Delays the work until nothing else can happen.
  func holdUntilRest(_ menu: FaultMenu) -> Fault {
    let isClient = menu.deployment.node(at: machine).map { menu.deployment.graph[$0].kind == .client } ?? false
    return hold(until: nil, times: isClient ? 1 : 100, menu)
  }

  private func hold(until step: StepID?, times: Int, _ menu: FaultMenu) -> Fault {
    menu.offer(.hold(menu.end(machine), until: step, times: times), .at(.start), nth, .init(.hold, 0)).fault
  }

  private func pause(at point: FaultPoint, nth: Int, _ menu: FaultMenu) -> Fault {
    menu.offer(.hold(.node(node), until: nil, times: 1), point, nth, .init(.hold, 0)).fault
  }

  /// The steps of any node, from the first work at the meeting node to its last.
  ///
  /// - Parameter start: a run that has not begun, whose only hold is `holdUntilRest`.
  func moments(in start: Execution, _ menu: FaultMenu, pace: () -> Pace) -> [Moment] {
    let graph = menu.deployment.graph
    let isReplaceable = graph[node].busy == .replace && graph[node].work == .durable
    var run = start
    var history = Fingerprinter()
    start.plannedFacts.feedDemands(into: &history)
    var begun = Array(repeating: 0, count: graph.steps.count)
    var performed = begun
    var endedInHold = begun
    var lastEnd: (step: StepID, actions: Int)?
    var moments: [Moment] = []
    var whileOpen: Int?
    while run.advance(pace: pace) != nil, run.recoveryStep == nil, !run.simulator.hasJustReleasedWork {
      for case .observed(let place, .work(let observation)) in run.simulator.events {
        defer { if menu.deployment.node(at: place) == node { whileOpen = moments.count } }
        if case .ended(_, let step) = observation, run.simulator.begunHolds > 0 {
          endedInHold[step.index] += 1
          lastEnd = (step, run.simulator.steps - 1)
        }
        if case .performed(_, let step) = observation { performed[step.index] += 1 }
        guard case .began(let unit, let step) = observation else { continue }
        begun[step.index] += 1
        guard whileOpen != nil, graph[unit.node].kind != .client, begun[step.index] <= Self.mostRepeats else {
          continue
        }
        history.feed(step)
        let hasHalf = isReplaceable && unit.node == node && graph[step].verb.hasSideEffect
        moments.append(
          Moment(
            history: history.value, choices: run.simulator.choiceCount, actions: lastEnd?.actions ?? 0,
            release: lastEnd.map { hold(until: $0.step, times: endedInHold[$0.step.index], menu) },
            pause: pause(at: .before(.step(step)), nth: begun[step.index], menu),
            latePause: hasHalf ? pause(at: .during(.step(step)), nth: performed[step.index] + 1, menu) : nil))
      }
    }
    return Array(moments.prefix(whileOpen ?? 0))
  }

  /// The first action in which a step begins once all requests but one have ended; nil if there is none.
  ///
  /// - Parameter start: a run that has not begun.
  static func endOfOverlap(in start: Execution, pace: () -> Pace) -> Int? {
    var run = start
    var seen: [(root: UInt64, action: Int)] = []
    var beginnings: [Int] = []
    let pollers = start.deployment.pollers(under: start.load).map(\.handler)
    while run.advance(pace: pace) != nil, run.recoveryStep == nil {
      for case .observed(_, .work(let observation)) in run.simulator.events {
        guard let root = observation.work?.root else { continue }
        // A timer that keeps firing follows the requests, and is none itself.
        if case .tick(let handler, _) = RootNumber(root), pollers.contains(handler) { continue }
        seen.append((root, run.simulator.steps))
        if case .began = observation { beginnings.append(run.simulator.steps) }
      }
    }
    return seen.last { $0.root != seen.last?.root }.flatMap { end in beginnings.first { $0 > end.action } }
  }
}

extension Simulator {
  var hasJustReleasedWork: Bool {
    interferences.contains { if case .releasedWork = $0.kind { true } else { false } }
  }
}
