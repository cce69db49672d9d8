import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Tracing

/// The observations of one run, sorted by request and by place. Cost: one simulation.
struct RunObservations {
  struct Entry {
    let observation: WorkObservation
    let machine: MachineID
    let step: Int
  }

  /// The observations of each root until the first rest, in the order in which the roots began. None is empty.
  private(set) var roots: [(root: UInt64, entries: [Entry])] = []
  private(set) var places: PlaceTally
  /// The last step before the recovery, or else the last of the run.
  private(set) var rest: Int
  private var crashes: [(machine: MachineID, step: Int)] = []
  /// Positions in `roots`. For lookup only.
  private var positions: [UInt64: Int] = [:]
  private let instants: [SimInstant]
  private let deployment: Deployment

  /// The observations of a longer run would take hundreds of megabytes, so it has none.
  private static let mostSteps = 600_000

  init(of branch: LabBranch, in deployment: Deployment) {
    self.deployment = deployment
    instants = branch.chronology.instants
    places = PlaceTally(deployment.graph)
    rest = branch.trace.first { $0.verb == .recoveryBegan }.map { $0.step - 1 } ?? branch.tip
    guard branch.tip <= Self.mostSteps else { return }
    branch.walk { track in
      if track.step > 0 { record(track) }
      return .goOn
    }
  }

  private mutating func record(_ track: LabTrack) {
    let step = track.step
    if step + 1 == instants.count || instants[step + 1] - instants[step] >= .milliseconds(50) {
      places.measureBacklogs(in: track)
    }
    for event in track.execution.simulator.events {
      if case .crashed(let machine, _, _) = event, step <= rest { crashes.append((machine, step)) }
      guard case .observed(let machine, .work(let observation)) = event else { continue }
      places.record(observation, at: step, in: deployment.graph)
      guard step <= rest, let root = observation.root else { continue }
      let position = positions[root] ?? roots.count
      if position == roots.count {
        positions[root] = position
        roots.append((root, []))
      }
      roots[position].entries.append(Entry(observation: observation, machine: machine, step: step))
    }
  }

  /// The result of one request, from a judge that sees no other: the run's own judge reports only totals.
  func result(of entries: [Entry], by blank: WorkJudge, _ facts: RunFacts) -> RequestResult? {
    var judge = blank
    var pending = crashes[...]
    func crash(before step: Int) {
      while let next = pending.first, next.step < step {
        pending.removeFirst()
        guard let node = deployment.node(at: next.machine) else { continue }
        judge.noteLostMemory(of: node, on: next.machine, step: next.step)
      }
    }
    for entry in entries {
      crash(before: entry.step)
      judge.observe(entry.observation, on: entry.machine, step: entry.step, at: instants[entry.step])
    }
    crash(before: .max)
    return judge.verdict(settled: true, facts: facts).requests.first?.outcome.result
  }

  /// How long a client waits for each of its calls and messages that succeeds, measured as on the decision card.
  func waits(in entries: [Entry]) -> [SimDuration] {
    let graph = deployment.graph
    return entries.indices.compactMap { position in
      guard case .began(let unit, let step) = entries[position].observation, graph[unit.node].kind == .client,
        graph[step].verb.callee != nil || graph[step].verb.output != nil
      else { return nil }
      let end = entries[position...].first { entry in
        if case .answered(_, step, _) = entry.observation { return true }
        if case .performed(_, step) = entry.observation { return true }
        return if case .ended(_, step) = entry.observation { true } else { false }
      }
      return end.map { instants[$0.step] - instants[entries[position].step] }
    }
  }
}
