import MachineContract
import Primitives
import ProgressGraph

/// The replies, signals and states of rows that work would have passed on, had it taken its `ShadowPath`.
///
/// Other work decides by them, so an expiry can withhold an effect far from its row. No later write cancels a state,
/// and a state that is unknown may be any: in doubt, the effect is reported as lost.
struct ShadowOutputs {
  enum Place: Hashable {
    case row(NameID, value: UInt64)
    /// Of the work at this position in `WorkLedger.works`.
    case reply(work: Int)
    case signal(NameID, root: UInt64)
  }

  enum Value: Equatable {
    /// Nil if it is unknown.
    case state(RowState?)
    case answer(String)
    /// The text of a `fail`.
    case error(NameID)
  }

  struct Output {
    let value: Value
    /// The first work that would have given it, as a position in `WorkLedger.works`.
    let work: Int
    /// The row that has lost a write, as a position in `Graph.rows`.
    let cause: Int
  }

  /// For lookup only.
  private var outputs: [Place: [Output]] = [:]

  /// Follows the outputs from work to work, until no path adds another.
  ///
  /// - Parameter events: indexed by work, the event of its trigger.
  init(_ evidence: Evidence, events: [NameID?]) {
    var hasGrown = true
    while hasGrown {
      hasGrown = false
      for work in events.indices where evidence.ledger.works[work].isFinished || evidence.isErrorCaught(of: work) {
        let paths = evidence.itemPaths(of: work).flatMap {
          self.paths(of: work, item: $0, event: events[work], evidence)
        }
        for (place, output) in paths.filter({ !$0.isHandled }).flatMap(\.outputs) {
          guard !self[place].contains(where: { $0.value == output.value }) else { continue }
          outputs[place, default: []].append(output)
          hasGrown = true
        }
      }
    }
  }

  subscript(place: Place) -> [Output] { outputs[place] ?? [] }

  /// The paths that the work has missed: by its own rows alone, and by the outputs of other work too.
  func paths(of work: Int, item: ItemPath?, event: NameID?, _ evidence: Evidence) -> [ShadowPath] {
    let inputs: [ShadowOutputs?] = outputs.isEmpty ? [nil] : [nil, self]
    return inputs.compactMap { ShadowPath(of: work, item: item, event: event, inputs: $0, evidence) }
  }

  /// The visits of scans that would have selected a row of this work, and found it in no such state.
  func missedVisits(after work: Int, _ evidence: Evidence) -> [(visit: HandlerID, lineage: Lineage, cause: Int)] {
    let unit = evidence.ledger.works[work].unit
    var missed: [(visit: HandlerID, lineage: Lineage, cause: Int)] = []
    for step in evidence.catalogue.rows.flow.scans {
      guard let scan = evidence.graph[step].row, let visit = scan.visit, let row = scan.declared else { continue }
      let declared = evidence.graph.rows[row]
      for item in evidence.itemPaths(of: work) {
        let lineage = Lineage(root: unit.root, items: item ?? unit.items.positions)
        let entries = evidence.history(of: row, under: unit.root, item: lineage.items)?.entries ?? []
        guard !entries.contains(where: { scan.selects($0.state) }) else { continue }
        let place = Place.row(declared.name, value: evidence.catalogue.value(of: declared.field, for: lineage))
        let selected = self[place].first { output in
          guard output.work == work, case .state(let state) = output.value else { return false }
          return state.map { evidence.graph.isOwedVisit(of: scan, in: $0) } ?? true
        }
        if let selected { missed.append((visit, lineage, selected.cause)) }
      }
    }
    return missed
  }
}

extension Graph {
  /// A scan with `older` is not owed a row that other work can move on in time.
  fileprivate func isOwedVisit(of scan: RowAccess, in state: RowState) -> Bool {
    guard state != .missing, scan.selects(state) else { return false }
    guard scan.older ?? .zero > .zero else { return true }
    return !steps.contains { step in
      guard step.writesRow, step.handler != scan.visit, let write = step.row else { return false }
      return write.declared == scan.declared && write.accepts(state, age: .zero) && write.state(after: state) != state
    }
  }
}

extension Evidence {
  /// True if the work ended at a `fail`, and a caller can catch that error.
  fileprivate func isErrorCaught(of work: Int) -> Bool {
    let record = ledger.works[work]
    let hasFailed = record.begun.elements.contains { graph[$0].verb.endsHandler && !graph[$0].verb.isStop }
    let callers = catalogue.index.callers(of: record.unit.handler)
    return hasFailed && callers.flatMap(graph.nesting).contains { graph[$0].verb.onError != .fail }
  }

  /// Nil for the work as a whole, and then each of its items.
  fileprivate func itemPaths(of work: Int) -> [ItemPath?] {
    let steps = catalogue.index.steps(of: ledger.works[work].unit.handler)
    let inItems = steps.filter { !catalogue.values.itemSteps[$0.index].isEmpty }
    return [nil] + inItems.flatMap { items(owing: $0, in: work) }.withoutRepeats
  }
}
