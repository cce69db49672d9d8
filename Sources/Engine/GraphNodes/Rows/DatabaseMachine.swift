import MachineContract
public import Primitives
public import ProgressGraph

/// What nodes and their shared database tell each other.
public enum DatabaseNotice: Equatable, Sendable {
  /// A trigger or an item has started, which is about these rows.
  case started(Lineage, RowSet)
  case written(key: UInt64)
  /// A broker has stored a record for a stream job with windows.
  case appended(AppendedRecord)
  /// Locks were released. The database passes that on to every node.
  case unlocked
  /// The sender's process has died, and its transactions with it.
  case disconnected
}

/// The part of the shared database that acts on its own: it creates `initial` rows, ages rows and records by its own
/// clock, and ends the locks of dead connections. No fault reaches it
/// (Sources/Engine/GraphNodes/README.md#why-rows-are-built-this-way).
public struct DatabaseMachine: Equatable, Sendable {
  let deployment: Deployment
  var rows = RowTable()

  public init(in deployment: Deployment) { self.deployment = deployment }

  mutating func receive(_ notice: DatabaseNotice, from sender: MachineID, into out: inout LabOutbox) {
    switch notice {
    case .started(let lineage, let started):
      for position in started.positions { create(position, for: lineage, into: &out) }
    case .written(let key):
      if let row = rows[key] { timeAge(of: row, into: &out) }
    case .appended(let record): noteTime(of: record, into: &out)
    case .disconnected:
      let holders = rows.locks.filter { $0.instance == sender.index }.map(\.holder)
      for write in rows.releases(of: holders) { commit(write, into: &out) }
      fallthrough
    case .unlocked:
      for machine in deployment.sharedRows.users { out.send(.instant(.database(.unlocked)), to: machine) }
    }
  }

  mutating func fire(_ timer: LabTimer, into out: inout LabOutbox) {
    if case .node(.rowAge(let key)) = timer { return age(key, into: &out) }
    guard case .node(.recordAge(let number, let row)) = timer else { misrouted() }
    set(.aged(row: row), to: max(number, rows.appendTimes[.aged(row: row)]), into: &out)
  }

  /// The row has reached the next age that matters.
  private mutating func age(_ key: UInt64, into out: inout LabOutbox) {
    guard var row = rows[key], let age = deployment.sharedRows.nextAge(of: row) else { return }
    row.age = age
    guard age == deployment.sharedRows.lifetime(of: row) else { return update(row, into: &out) }
    out.observe(.rowUpdated(row.expire(in: deployment.graph)))
    commit(deployment.sharedRows.write(row), into: &out)
    timeAge(of: row, into: &out)
  }

  private mutating func noteTime(of record: AppendedRecord, into out: inout LabOutbox) {
    guard rows.appendTimes[.number(of: record)] == 0 else { return }
    let number = rows.appendTimes[.count(record.job)] + 1
    set(.count(record.job), to: number, into: &out)
    set(.number(of: record), to: number, into: &out)
    for row in deployment.graph.windows(of: record.job) {
      guard let window = deployment.graph.rows[row].expires else { continue }
      set(.agedBefore(number, row: row), to: rows.appendTimes[.aged(row: row)], into: &out)
      out.arm(.recordAge(number: number, row: row), after: .exactly(window), purpose: .expiry)
    }
  }

  private mutating func set(_ entry: AppendTimes.Entry, to value: UInt64, into out: inout LabOutbox) {
    if rows.appendTimes[entry] != value { commit(entry.write(value), into: &out) }
  }

  private mutating func create(_ position: Int, for lineage: Lineage, into out: inout LabOutbox) {
    let declared = deployment.graph.rows[position]
    let key = deployment.rowKey(declared.name, by: declared.field, for: lineage)
    var row = rows[key] ?? StoredRow(key: key, declared: position, state: declared.initial)
    guard row.root == 0, row.state != .missing, !declared.isInMemory else { return }
    (row.root, row.items) = (lineage.root, lineage.items)
    update(row, into: &out)
  }

  private mutating func update(_ row: StoredRow, into out: inout LabOutbox) {
    guard let position = row.declared else { preconditionFailure("the database has only declared rows") }
    commit(deployment.sharedRows.write(row), into: &out)
    out.observe(
      .rowUpdated(RowUpdate(row: position, root: row.root, items: row.items, state: row.state.raw, age: row.age)))
    timeAge(of: row, into: &out)
  }

  private func timeAge(of row: StoredRow, into out: inout LabOutbox) {
    guard let age = deployment.sharedRows.nextAge(of: row) else { return out.disarm(.rowAge(key: row.key)) }
    // Without a timer that could act on the age, a run need not wait for it.
    let isTested = age != deployment.sharedRows.lifetime(of: row)
    let purpose: TimerPurpose = isTested && deployment.sharedRows.hasTimer ? .work : .expiry
    out.arm(.rowAge(key: row.key), after: .exactly(age - row.age), purpose: purpose)
  }

  private mutating func commit(_ write: RowWrite, into out: inout LabOutbox) {
    rows.absorb(write)
    out.commit(.rows(write))
  }
}

extension LabOutbox {
  /// Tells the database of a new trigger, if that may have to create rows.
  mutating func announce(_ lineage: Lineage, starting rows: RowSet, in deployment: Deployment) {
    guard !rows.isEmpty, let database = deployment.database else { return }
    send(.instant(.database(.started(lineage, rows))), to: database)
  }
}
