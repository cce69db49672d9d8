import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results

/// Translates what happens to rows into trace events. Nil means that the event is not traced.
struct RowTranslator: Sendable {
  private let deployment: Deployment
  /// For each piece of work, the id of its attempt that last accessed a row.
  private var attempts: [WorkUnit: UInt32] = [:]
  /// The steps whose writes wait for a commit.
  private var stagingSteps: Set<StepID> = []
  /// The rows whose closed window has been traced. Each step meets it again until one writes the row.
  private var closed: Set<VolatileRows.Row> = []
  private var volatile = VolatileRows()
  private var graph: Graph { deployment.graph }

  init(_ deployment: Deployment) { self.deployment = deployment }

  // MARK: Steps

  mutating func event(for access: RowEvent, on machine: MachineID) -> TraceEvent? {
    attempts[access.unit] = access.attempt
    let step = graph[access.step]
    let key = label(step.row?.field, access.unit.lineage)
    if let position = step.row?.declared {
      let row = VolatileRows.Row(position: position, key: key)
      if access.outcome == .expired, !closed.insert(row).inserted { return nil }
      track(access, of: row, on: machine)
    }
    guard let verb = verb(for: access), let name = step.rowName else { return nil }
    var event = TraceEvent(deployment.lane(of: machine), verb, .name(graph[name]), for: key)
    event.attempt = access.attempt
    event.isRowShared = step.row?.declared != nil
    event.isRowInMemory = graph.rowStorage(at: access.step) == .memory
    event.detail = step.row?.declared.flatMap { detail(of: access, on: graph.rows[$0]) }
    if verb == .scanned { event.key = nil }
    if verb == .scanned || verb == .windowClosed { event.attempt = nil }
    if verb == .movedRow { markCommit(of: access.step, in: &event) }
    return event
  }

  /// Completes the event of an effect that writes a row.
  func addRow(of effect: AppliedEffect, to event: inout TraceEvent) {
    guard let access = graph[effect.step].row else { return }
    event.key = label(access.field, effect.unit.lineage)
    event.attempt = attempts[effect.unit]
    event.isRowShared = access.declared != nil
    markCommit(of: effect.step, in: &event)
  }

  /// A commit is no access: otherwise all records of one checkpoint would seem to race.
  private func markCommit(of step: StepID, in event: inout TraceEvent) {
    guard stagingSteps.contains(step) else { return }
    event.commitsStagedRow = true
    event.attempt = nil
  }

  private func verb(for access: RowEvent) -> TraceEvent.Verb? {
    switch access.outcome {
    case .found: .foundRow
    case .missing: .missedRow
    case .blocked: .blockedOnRow
    case .stale: .overwrote
    case .refused: .writeRefused
    case .scanned: .scanned
    case .unserializable: .unserializable
    case .deadlocked: .deadlocked
    case .staged: .stagedRow
    case .expired: .windowClosed
    // Any other write is traced as an effect.
    case .wrote: graph[access.step].isTransition || graph.rowStorage(at: access.step) == .memory ? .movedRow : nil
    case .locked: nil
    }
  }

  private func detail(of access: RowEvent, on row: DeclaredRow) -> TraceEvent.Detail? {
    var state: TraceEvent.Detail { .state(row.name(of: RowState(raw: access.state))) }
    switch access.outcome {
    case .scanned: return .number(UInt64(clamping: access.state))
    case .expired: return row.expires.map { .duration($0) }
    case .found: return row.hasValue ? state : nil
    case .refused: return state
    case .wrote, .staged:
      let isMarkerInNode = row.owner != nil && !row.hasValue && access.state != RowState.missing.raw
      return isMarkerInNode ? nil : state
    case .missing, .blocked, .stale, .unserializable, .deadlocked, .locked: return nil
    }
  }

  private mutating func track(_ access: RowEvent, of row: VolatileRows.Row, on machine: MachineID) {
    let state = RowState(raw: access.state)
    if access.outcome == .staged {
      closed.remove(row)
      stagingSteps.insert(access.step)
      volatile.stage(row, as: state, by: access.unit.workID, on: machine)
    }
    guard access.outcome == .wrote else { return }
    if !stagingSteps.contains(access.step) { closed.remove(row) }
    switch graph.storage(ofRow: row.position) {
    case .job: volatile.commit(row, as: state, by: access.unit.workID, on: machine)
    case .memory: volatile.setInMemory(row, to: state, on: machine)
    case .database, .journal: break
    }
  }

  // MARK: Changes that no step makes

  mutating func event(for update: RowUpdate, on machine: MachineID) -> TraceEvent? {
    let declared = graph.rows[update.row]
    let row = VolatileRows.Row(position: update.row, key: label(declared.field, update.lineage))
    var lane = deployment.lane(of: machine)
    // The database's machine keeps the time for these rows, but they belong to their node.
    if let owner = declared.owner, machine == deployment.database {
      lane = TraceEvent.Lane(actor: graph[owner].name, place: .node(owner))
    }
    if update.age == .zero {
      return event(.rowCreated, row, at: lane, detail: .state(declared.name(of: RowState(raw: update.state))))
    }
    guard update.isExpiry else { return event(.rowAged, row, at: lane, detail: .duration(update.age)) }
    // The step that met the closed window has already told of it.
    guard graph.storage(ofRow: update.row) != .job else { return nil }
    if declared.isInMemory { volatile.setInMemory(row, to: declared.initial, on: machine) }
    return event(.rowExpired, row, at: lane, detail: .duration(update.age))
  }

  /// An event for each row that a crash or a rollback of this machine changes.
  mutating func losses(on machine: MachineID) -> [TraceEvent] {
    let changes = volatile.discard(on: machine, in: graph)
    closed.subtract(changes.map(\.row))
    return changes.map { row, state in
      let declared = graph.rows[row.position]
      let verb: TraceEvent.Verb = declared.isInMemory ? .rowLost : .rowRolledBack
      return event(verb, row, at: deployment.lane(of: machine), detail: .state(declared.name(of: state)))
    }
  }

  private func event(
    _ verb: TraceEvent.Verb, _ row: VolatileRows.Row, at lane: TraceEvent.Lane, detail: TraceEvent.Detail
  ) -> TraceEvent {
    let declared = graph.rows[row.position]
    var event = TraceEvent(lane, verb, .name(graph[declared.name]), for: row.key, detail: detail)
    event.isRowShared = true
    event.isRowInMemory = declared.isInMemory
    return event
  }

  private func label(_ field: NameID?, _ lineage: Lineage) -> String {
    graph.label(ofKey: deployment.value(of: field, for: lineage).packed)
  }
}
