import MachineContract
import Primitives
import ProgressGraph

/// What the steps of one durable run did, across crashes; in any other node, those of one attempt.
struct WorkHistory {
  enum Action: Equatable {
    case began, ended, timedOut, replaced
    case took(NameID?)
    case control(ControlEvent)
  }

  struct Event {
    var action: Action
    var step: StepID
    var items: ItemPath
    var time: SimInstant

    /// True unless the events are of different items or turns.
    func sharesItem(with other: Event) -> Bool { items.depth == 0 || other.items.depth == 0 || items == other.items }
  }

  let isDurable: Bool
  private let key: OutcomeTable.Key
  private let machine: MachineID
  private(set) var events: [Event] = []
  private var isOpen = true
  private var isOverlapped = false

  /// Leaves out work that overlaps with another attempt at it, because a trace does not tell their steps apart.
  /// That includes the steps of an activity from the moment that its server gives an attempt up.
  static func all(in trace: RunTrace) -> [WorkHistory] {
    var reader = Reader(graph: trace.design.graph)
    for entry in trace.entries {
      switch entry {
      case .crashed(let machine): reader.crash(machine)
      case .observed(.work(let event), let machine, let time): reader.read(event, from: machine, at: time)
      case .observed: break
      }
    }
    let overlapped = reader.histories.filter(\.isOverlapped).map(\.key)
    return reader.histories.filter { !overlapped.contains($0.key) }
  }

  private struct Reader {
    let graph: Graph
    var histories: [WorkHistory] = []
    /// The activities of which an attempt runs on, although its server has given it up.
    var abandoned: [(root: UInt64, activity: StepID)] = []
    var namesOfSignals: [UInt64: NameID] = [:]

    mutating func crash(_ machine: MachineID) {
      for index in histories.indices where histories[index].machine == machine && !histories[index].isDurable {
        histories[index].isOpen = false
      }
    }

    mutating func read(_ event: WorkObservation, from machine: MachineID, at time: SimInstant) {
      func add(_ action: Action, _ unit: WorkUnit, _ step: StepID) {
        let endsAttempt = action == .control(.interrupted) || action == .control(.blockFailed(at: step, .timedOut))
        if endsAttempt, graph.serverTimeout(of: step) != nil { abandoned.append((unit.root, step)) }
        let isAbandoned = abandoned.contains {
          $0.root == unit.root && graph.bodies(around: step).contains($0.activity)
        }
        guard let index = latest(of: unit), !isAbandoned || action == .replaced else { return }
        histories[index].events.append(Event(action: action, step: step, items: unit.items, time: time))
      }
      switch event {
      case .arrived(let unit, _) where graph[unit.node].work != .durable, .accepted(let unit): open(unit, on: machine)
      case .finished(let unit), .aborted(let unit): close(unit)
      case .failed(let unit, let step, let reason):
        if reason == .replaced { add(.replaced, unit, step ?? graph[unit.handler].steps[0]) }
        if graph[unit.node].work != .durable { close(unit) }
      case .began(let unit, let step): add(.began, unit, step)
      case .ended(let unit, let step): add(.ended, unit, step)
      case .timedOut(let unit, let step): add(.timedOut, unit, step)
      case .signalled(let signal): namesOfSignals[signal.id] = signal.name
      case .signalTaken(let unit, let step, let signal): add(.took(namesOfSignals[signal]), unit, step)
      case .control(let unit, let step, let control): add(.control(control), unit, step)
      default: break
      }
    }

    private func latest(of unit: WorkUnit) -> Int? {
      histories.lastIndex { $0.key.root == unit.root && $0.key.handler == unit.handler }
    }

    private mutating func open(_ unit: WorkUnit, on machine: MachineID) {
      let isOverlapped = latest(of: unit).map { histories[$0].isOpen } ?? false
      let key = OutcomeTable.Key(root: unit.root, handler: unit.handler)
      histories.append(
        WorkHistory(
          isDurable: graph[unit.node].work == .durable, key: key, machine: machine, isOverlapped: isOverlapped))
    }

    private mutating func close(_ unit: WorkUnit) {
      if let index = latest(of: unit) { histories[index].isOpen = false }
    }
  }
}
