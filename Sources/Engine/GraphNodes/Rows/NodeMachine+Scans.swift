import MachineContract
package import Primitives
import ProgressGraph

/// A row that a scan has selected, as it was then.
struct SelectedRow: Equatable, Fingerprintable, Sendable {
  let root: UInt64
  /// Not fed, since the row's key follows from it.
  var items = ItemPath.none
  let version: RowVersion

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(root)
    fingerprinter.feed(version)
  }
}

/// Work that repairs work: scans, and the handler of a restart.
///
/// A scanning unit waits while its visits run one after another in its slot.
extension NodeMachine {
  func scan(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard let access = graph[step].row else { preconditionFailure("a scan has a row") }
    var rows = database.rows.scanned.filter { $0.declared == access.declared && access.accepts($0.state, age: $0.age) }
    if units[unit].replay.isResumed {
      // The journal has brought back the visit that was under way, and an engine would not start it a second time.
      let resumed = units.all.filter { $0.work.handler == access.visit && $0.replay.isResumed }
      let visited = resumed.map(\.trigger.work.lineage)
      rows.removeAll { visited.contains(Lineage(root: $0.root, items: $0.items)) }
    }
    observe(.scanned, RowState(raw: Int32(clamping: rows.count)), step, unit, into: &out)
    units[unit].selected = rows.reversed().map {
      SelectedRow(root: $0.root, items: $0.items, version: RowVersion(row: $0.key, version: $0.writes))
    }
    units[unit].phase = .scanning
    visitNext(unit, into: &out)
  }

  func visitNext(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let row = units[unit].selected.last, let handler = currentStep(of: unit).flatMap({ graph[$0].row?.visit })
    else { return completeStep(unit, into: &out) }
    let request = freshID()
    let work = WorkUnit(
      node: id, handler: handler, root: row.root, path: handler.fingerprint ^ row.items.raw, trigger: request,
      items: row.items)
    let arrival = Arrival(work: work, identity: request)
    guard !isBlocked(arrival) else { return }
    units[unit].selected.removeLast()
    units.setAwaited(request, at: unit)
    var visit = Unit(serial: takeSerial(), trigger: arrival)
    (visit.takesNoSlot, visit.reads) = (true, [row.version])
    start(units.insert(visit), into: &out)
  }

  /// Lets the scan or the restart that waited for this unit go on. Precondition: the unit has been removed.
  @inline(never)
  func resumeRepairs(after ended: WorkUnit, into out: inout LabOutbox) {
    for serial in serials(awaiting: ended.trigger, in: { $0 == .scanning }) {
      guard let unit = units.handle(of: serial) else { continue }
      units.setAwaited(0, at: unit)
      endPhaseNext(unit, into: &out)
    }
    resumeLockedScans(into: &out)
    if phase == .booting, ended.trigger == bootRoot { phase = .serving }
  }

  /// A visit may have been kept waiting by the lock of `serial`.
  func resumeLockedScans(into out: inout LabOutbox) {
    guard node.isSerial, deployment[id].repairsWork else { return }
    for unit in units.handles(where: { $0.phase == .scanning && $0.attempts.awaited == 0 }) {
      endPhaseNext(unit, into: &out)
    }
  }

  /// A visit runs in the process of its scan, and is killed with it.
  func killVisit(of unit: UnitHandle, into out: inout LabOutbox) {
    guard units[unit].phase == .scanning, let visit = units.first(ofRun: units[unit].attempts.awaited) else { return }
    units.setAwaited(0, at: unit)
    units[unit].phase = .ready
    kill(visit, into: &out)
  }

  // MARK: Restarts

  /// Keeps other work waiting if the node has an `on boot` handler.
  func beginBoot() { if bootRoot != nil { phase = .booting } }

  func runBootHandler(into out: inout LabOutbox) {
    guard phase == .booting, let handler = deployment[id].bootHandler, let root = bootRoot else { return }
    out.observe(.due(TimerFiring(node: id, handler: handler, root: root, isDurable: false)))
    start(
      units.insert(Unit(serial: takeSerial(), trigger: arrival(root: root, handler: handler, attempt: 1))), into: &out)
  }

  /// Numbered like the firing of a timer, by restart and instance.
  private var bootRoot: UInt64? {
    let number = (Int(incarnation) - 1) * machineCount + instance + 1
    return deployment[id].bootHandler.map { handler in
      let first = graph[handler].isFiredByTimer ? RootNumber.mostFirings : 0
      return RootNumber.tick(handler, (first + number) & RootNumber.mostTicks).root
    }
  }
}

extension RootNumber {
  /// The restarts of a handler that also has a timer are numbered above this, and its firings up to it.
  package static let mostFirings = 16_000_000
}
