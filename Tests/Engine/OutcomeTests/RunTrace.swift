import ClusterModel
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation

@testable import LabEngine

/// The observations and crashes of a run, from which the reference judge reads its tables.
struct RunTrace {
  enum Entry {
    case observed(Observation, MachineID, SimInstant)
    case crashed(MachineID)
  }

  let design: GraphIndex
  var entries: [Entry] = []
  /// The ids of the records and durable runs that a log has lost.
  var lostByLogs: Set<UInt64> = []

  /// One table for each innermost item or turn, with the work for it and around it. Without `by`, one of everything.
  var tables: [OutcomeTable] {
    // Each `by` of a random design has two values, and they nest in one chain.
    let items = design.graph.itemFields.reduce([[Int]()]) { outer, _ in
      outer.flatMap { item in [-1, 0].map { item + [2 * (item.last ?? 1) + $0] } }
    }
    return items.map(table)
  }

  private func table(of item: [Int]) -> OutcomeTable {
    var table = OutcomeTable(design, item: item, lostByLogs: lostByLogs)
    var itemsOfRecords: [UInt64: [Int]] = [:]
    for case .observed(.work(.effect(let effect)), _, _) in entries {
      if let record = effect.record { itemsOfRecords[record] = effect.unit.item }
    }
    for entry in entries {
      switch entry {
      case .crashed(let machine): table.crash(machine)
      case .observed(let observation, let machine, let time):
        let isOwn = item.isEmpty || item.starts(with: self.item(of: observation, itemsOfRecords))
        table.read(observation, from: machine, at: time, isOwn: isOwn)
      }
    }
    return table
  }

  private func item(of observation: Observation, _ itemsOfRecords: [UInt64: [Int]]) -> [Int] {
    guard case .work(let event) = observation else { return [] }
    switch event {
    // An attempt that ends in one turn has ended for all.
    case .arrived(let unit, _), .accepted(let unit), .finished(let unit), .failed(let unit, _, _), .aborted(let unit),
      .suspended(let unit, _), .replied(let unit, _), .attached(let unit), .recovery(.resumed(let unit, _)):
      return Array(unit.item.prefix(design.itemOwners(above: design.graph[unit.handler].steps[0]).count))
    case .began(let unit, _), .ended(let unit, _), .replayed(let unit, _), .chose(let unit, _, _, _),
      .deduplicated(let unit, _), .control(let unit, _, _), .timedOut(let unit, _), .signalTaken(let unit, _, _),
      .retrying(let unit, _, _),
      .outdated(let unit, _), .called(let unit, _, _, _), .answered(let unit, _, _), .callFailed(let unit, _, _, _):
      return unit.item
    case .effect(let effect): return effect.unit.item
    case .row(let access): return access.unit.item
    case .stored(let record), .storedAgain(let record), .delivered(let record, _), .acknowledged(let record),
      .parked(let record), .dropped(let record), .expired(let record), .recovery(.redriven(let record)):
      return itemsOfRecords[record.message] ?? []
    default: return []
    }
  }
}

extension RunTrace {
  /// The trace until the first rest. Nil for a run that is too long.
  init?(_ run: RandomRun) {
    self.init(design: GraphIndex(run.deployment.graph))
    var execution = Execution(run.deployment, load: run.plan.load, faults: run.plan.faults, seed: run.seed)
    execution.recoveryMode = .never
    while advance(&execution) {
      if entries.count > 5_000 { return nil }
    }
  }

  /// Records one action. Returns false if the run is at rest.
  mutating func advance(_ execution: inout Execution) -> Bool {
    guard execution.advance(pace: { .goOn }) != nil else { return false }
    for event in execution.simulator.events {
      if case .crashed(let machine, _, _) = event { entries.append(.crashed(machine)) }
      guard case .observed(let machine, let observation) = event else { continue }
      entries.append(.observed(observation, machine, execution.simulator.now))
    }
    return true
  }
}

extension WorkUnit {
  /// The numbers of the items and turns that the work is in, outermost first.
  var item: [Int] { (0..<items.depth).map { items[$0].number } }
}

extension GraphIndex {
  /// The steps with `by` on the way from the entry point to this step, outermost first.
  func itemOwners(above step: StepID) -> [StepID] {
    guard !graph.itemFields.isEmpty else { return [] }
    let way = sequence(first: step) { [self] step in
      let handler = graph[step].handler
      return graph[step].parent ?? (callers(of: handler) + graph[handler].channels.flatMap(publishers)).first
    }
    return way.dropFirst().filter { graph[$0].itemField != nil }.reversed()
  }
}
