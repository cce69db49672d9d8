public import ClusterModel
public import MachineContract
public import Primitives
public import ProgressGraph

/// Generates the triggers (external requests) of an uneven load. To save memory, each is scheduled only when the
/// previous one arrives.
public struct ArrivalProcess<M: Machine>: Sendable {
  let load: Load
  /// Builds the action that delivers the load's nth trigger (external request), counting from 1.
  let trigger: @Sendable (Int) -> Action<M>
  var instants: Arrivals
  var thinking: SeededGenerator
  /// The number of triggers that have arrived.
  public internal(set) var count = 0

  public init(_ load: Load, seed: UInt64, trigger: @escaping @Sendable (Int) -> Action<M>) {
    (self.load, self.trigger) = (load, trigger)
    instants = Arrivals(of: load, seed: seed)
    thinking = SeededGenerator(seed: seed).fork(label: "thinking")
  }
}

extension Simulator {
  public mutating func start(_ process: ArrivalProcess<M>) {
    arrivals = process
    guard case .closed(let users, _, _) = process.load.shape else { return scheduleArrival() }
    for _ in 0..<users { schedule(.arrival(number: 0), at: now) }
  }

  /// In a closed-loop load, schedules a user's next request one think time after that user's previous request ended.
  public mutating func releaseUser(afterAtLeast least: SimDuration) {
    guard case .closed(_, let think, let length) = arrivals?.load.shape, let drawn = arrivals?.thinking.draw(think),
      case let pause = max(least, drawn),
      now + pause < .start + length
    else { return }
    // If the last action ended with a zero-length timer, schedule that timer first to keep the order of events.
    armBoundary()
    schedule(.arrival(number: 0), at: now + pause)
  }

  /// The action that delivers an external request. `number` is 0 for a new request, else that of a postponed one.
  mutating func arrive(_ number: Int) -> Action<M>? {
    if number == 0 {
      arrivals?.count += 1
      scheduleArrival()
    }
    guard let number = number == 0 ? arrivals?.count : number,
      case .invoke(let first, let operation) = arrivals?.trigger(number)
    else { return nil }
    let machine = cluster.instanceForWork(at: first)
    // In a closed-loop load, a request waits for a crashed machine: if it were lost, its user would never send another.
    let waits = cluster[machine].isPaused || cluster[machine].status == .crashed && arrivals?.load.isClosed == true
    return waits ? putOff(.arrival(number: number), until: machine) : .invoke(machine, operation)
  }

  private mutating func scheduleArrival() {
    if let instant = arrivals?.instants.next() { schedule(.arrival(number: 0), at: max(now, instant)) }
  }
}
