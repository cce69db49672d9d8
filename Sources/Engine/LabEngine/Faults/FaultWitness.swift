import ClusterModel
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Simulation

/// Tells which faults of a run came to nothing, because the moment they wait for never came. A run under a fault that
/// does not happen shows nothing about it.
package struct FaultWitness: Sendable {
  private let deployment: Deployment
  /// The faults by their number in the simulator; nil for one that the deployment cannot have, such as that of a
  /// replica under an ideal log.
  private var planned: [(fault: Fault, number: Int?)] = []
  /// By channel, the messages that its log took, each once.
  private var stored: [[UInt64]]
  private var countsRecords = false
  /// The redrives that brought a dead letter back, by number.
  private var redriven: [Int] = []
  /// What the recovery does is no part of the plan.
  private var isRecovering = false

  init(_ deployment: Deployment, faults: [(fault: Fault, isPlanned: Bool)]) {
    self.deployment = deployment
    stored = Array(repeating: [], count: deployment.graph.channels.count)
    for (fault, isPlanned) in faults { add(fault, isPlanned: isPlanned) }
  }

  mutating func add(_ fault: Fault, isPlanned: Bool) {
    if Self.doubledChannel(of: fault) != nil { countsRecords = true }
    planned.append((fault, isPlanned ? planned.count { $0.number != nil } : nil))
  }

  /// The simulator's number for a fault, by its position in the plan.
  package func number(at position: Int) -> Int? { planned[position].number }

  /// May not see the observations with `isRoutine`.
  @inline(__always)
  mutating func observe(_ observation: WorkObservation, isInjected: (Int) -> Bool) {
    if case .recovery(let event) = observation { return observe(event, isInjected: isInjected) }
    guard countsRecords, !isRecovering, case .stored(let trigger) = observation,
      !stored[trigger.channel.index].contains(trigger.message)
    else { return }
    stored[trigger.channel.index].append(trigger.message)
  }

  @inline(never)
  private mutating func observe(_ event: RecoveryEvent, isInjected: (Int) -> Bool) {
    if event == .began { isRecovering = true }
    guard !isRecovering, case .redriven(let record) = event else { return }
    let begun = planned.filter { $0.fault.kind == .redrive(record.channel) && $0.number.map(isInjected) == true }
    func time(_ fault: Fault) -> SimInstant { if case .at(let instant) = fault.point { instant } else { .start } }
    let latest = begun.last { $0.fault.isRedriveAtRest } ?? begun.max { time($0.fault) < time($1.fault) }
    if let number = latest?.number, !redriven.contains(number) { redriven.append(number) }
  }

  /// In the order of the plan.
  func unstruck(in simulator: Simulator<LabMachine>) -> [Fault] {
    planned.indices.filter { isUnstruck(at: $0, in: simulator) }.map { planned[$0].fault }
  }

  func isUnstruck(at position: Int, in simulator: Simulator<LabMachine>) -> Bool {
    planned[position].number.map { !hasStruck(planned[position].fault, $0, in: simulator) } ?? false
  }

  private func hasStruck(_ fault: Fault, _ number: Int, in simulator: Simulator<LabMachine>) -> Bool {
    if let channel = Self.doubledChannel(of: fault) { return stored[channel.index].count >= fault.nth }
    if case .redrive = fault.kind { return redriven.contains(number) }
    guard case .poison(let step) = fault.kind else { return simulator.injector.hasInjected(number) }
    // It lies in wait from the start and strikes the trigger that it binds itself to.
    let node = deployment.graph[deployment.graph[step].handler].node
    guard case .node(let store) = simulator.cluster[deployment.machine(of: node)].store else { return false }
    return store.poisons.contains { $0.step == step && $0.root != nil }
  }

  private static func doubledChannel(of fault: Fault) -> ChannelID? {
    if case .message(.duplicate, .channel(let channel)) = fault.kind { channel } else { nil }
  }
}
