import MachineContract
import Primitives
import ProgressGraph

/// Gives each item of an `each`, and each turn of a loop, its value of the step's `by`.
extension NodeMachine {
  func enterItem(_ position: Int, of step: StepID, _ strand: UnitHandle, into out: inout LabOutbox) {
    guard let field = graph.itemField(graph[step].itemField) else { return }
    units[strand].trigger.work.items = field.item(position, in: units[strand].work.items)
    createRows(by: field, for: units[strand].work, into: &out)
  }

  /// A turn begins with the value of its last decision, which it keeps if that decision was recorded.
  func restoreTurn(of loop: StepID, _ unit: UnitHandle) {
    guard let field = graph.itemField(graph[loop].itemField) else { return }
    let earlier = database.versions[turnRow(of: loop, unit)] ?? 0
    let items = field.item(units[unit].turn(of: loop) - 1, in: units[unit].work.items, earlierDecisions: Int(earlier))
    guard let position = units[unit].turns.firstIndex(where: { $0.loop == loop }) else {
      preconditionFailure("a `choose` with `by` is a loop")
    }
    units[unit].turns[position].items = items
  }

  /// A new decision gets a value that no earlier one for this turn had, in whichever attempt or run.
  func renewTurn(of loop: StepID, option: Int, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard let field = graph.itemField(graph[loop].itemField), case .choose(let choose) = graph[loop].verb else {
      return
    }
    let turn = Lineage(root: units[unit].work.root, items: units[unit].work.items.positions)
    let counter = deployment.value(of: field.name, for: turn).packed.fingerprint
    let earlier = database.versions[counter] ?? 0
    let rows = [
      RowVersion(row: counter, version: earlier + 1), RowVersion(row: turnRow(of: loop, unit), version: earlier),
    ]
    commit(.transaction(keys: [], rows: rows, messages: []), into: &out)
    restoreTurn(of: loop, unit)
    let hasSteps = option < choose.branches.count && !choose.branches[option].steps.isEmpty
    if hasSteps { createRows(by: field, for: units[unit].work, into: &out) }
  }

  private func turnRow(of loop: StepID, _ unit: UnitHandle) -> UInt64 {
    let work = node.work == .durable ? units[unit].identity : decisionsKey(of: unit)
    return work.fingerprint ^ decisionKey(of: loop, unit)
  }

  private func createRows(by field: ItemField, for work: WorkUnit, into out: inout LabOutbox) {
    let rows = graph.rows.indices.filter { graph.rows[$0].field == field.name && graph.rows[$0].initial != .missing }
    out.announce(work.lineage, starting: RowSet(rows.map(RowSet.init(row:))), in: deployment)
  }
}
