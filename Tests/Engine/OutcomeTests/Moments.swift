import MachineContract
import Primitives
import ProgressGraph

/// The effects that a run applied and the signals that it took, in order. The writes of one commit are one moment.
struct Moments {
  struct Fact {
    var name: NameID
    var unit: WorkUnit
    var step: StepID
    var time: SimInstant

    /// False for different values of one `by`.
    func goesTogether(with other: Fact) -> Bool {
      (0..<min(unit.items.depth, other.unit.items.depth)).allSatisfy { unit.items[$0] == other.unit.items[$0] }
    }
  }

  /// None is empty.
  private(set) var all: [[Fact]] = []
  private var signals: [UInt64: ReceivedSignal] = [:]
  private var taken: Set<UInt64> = []
  /// True if no step has begun or ended since the last write of a transaction.
  private var isCommitting = false

  func hasUnreadSignal(_ name: NameID, of root: UInt64) -> Bool {
    signals.values.contains { $0.name == name && $0.root == root && !taken.contains($0.id) }
  }

  mutating func read(_ event: WorkObservation, at time: SimInstant, in graph: Graph) {
    switch event {
    case .signalled(let signal): signals[signal.id] = signal
    case .signalTaken(let unit, let step, let signal):
      taken.insert(signal)
      if let name = signals[signal]?.name { all.append([Fact(name: name, unit: unit, step: step, time: time)]) }
    case .effect(let effect):
      let isWrite = if case .write = graph[effect.step].verb { true } else { false }
      let isInTransaction =
        graph.transaction(around: effect.step) != nil || graph[effect.unit.node].work == .transactional
      let isSameCommit = isCommitting && isWrite && isInTransaction && all.last?.last?.time == time
      if !isSameCommit { all.append([]) }
      all[all.count - 1].append(Fact(name: effect.name, unit: effect.unit, step: effect.step, time: time))
      isCommitting = isWrite && isInTransaction
    case .began, .ended, .finished: isCommitting = false
    default: break
    }
  }
}
