import ClusterModel
public import LogContract
public import LogViews
public import ObjectLog
import Primitives
import Text

/// Builds a drawable snapshot of a log on object storage: the pointers to entries, the newest objects and the brokers.
/// The `epoch` field of each drawn cell holds the number of the object that stores the entry.
public typealias ObjectPicture = PictureBuilder<ObjectGroup, ObjectMachine>

extension ObjectPicture {
  /// The most rows drawn for objects in use, and again for unused ones. A long log has an object for every few entries.
  private static var mostRows: Int { 4 }

  public func picture() -> LogPicture {
    let view = ObjectView(group, cluster)
    let log = view.catalog.log
    var newest: [ObjectKey] = []
    for pointer in log.pointers.reversed() where newest.count < Self.mostRows && !newest.contains(pointer.key) {
      newest.insert(pointer.key, at: 0)
    }
    let unused = view.objects.keys.filter { view.catalog.fates[$0]?.pointerCount ?? 0 == 0 }
    let service = row(
      for: group.service, role: "service", firstPosition: UInt64(log.first + 1),
      cells: (log.first..<log.end).map { cell(at: $0, view) }, facts: ["next position \(log.end + 1)"],
      terse: ["service", "next \(log.end + 1)"])
    let store = row(for: group.objectStore, role: "store", facts: [counted(view.objects.keys.count, "object")])
    let rows = newest.map { row(ofUsed: $0, view) } + unused.suffix(Self.mostRows).map { row(ofUnused: $0, view) }
    let orphans = unused.count { view.catalog.fates[$0] == nil && owner(of: $0) == nil }
    return LogPicture(
      rows: [service, store] + rows + group.brokers.map(row(ofBroker:)),
      facts: ["committed \(log.end)", "orphans \(orphans)"] + (log.first > 0 ? ["trimmed \(log.first)"] : []))
  }

  private func cell(at position: Int, _ view: ObjectView) -> LogPicture.Cell {
    let number = view.catalog.log[position].map { group.number(of: $0.key) } ?? 0
    return LogPicture.Cell(
      view.payload(at: position).map(word) ?? "?", epoch: UInt64(number), isDurable: true, state: .committed)
  }

  private func row(ofUsed key: ObjectKey, _ view: ObjectView) -> LogPicture.Row {
    let log = view.catalog.log
    let positions = (log.first..<log.end).filter { log[$0]?.key == key }
    var row = row(of: key, facts: [view.objects[key] == nil ? "gone" : counted(positions.count, "pointer")])
    guard view.objects[key] != nil, let first = positions.first, let last = positions.last else { return row }
    row.firstPosition = UInt64(first + 1)
    row.cells = (first...last).map { position in
      log[position]?.key == key
        ? cell(at: position, view) : LogPicture.Cell("", epoch: 0, isDurable: false, state: .hole)
    }
    return row
  }

  /// The drawn row for an object that the log does not point to. Lacking positions, its entries are listed as text.
  private func row(ofUnused key: ObjectKey, _ view: ObjectView) -> LogPicture.Row {
    let held = view.objects[key]?.entries.map { word($0.payload) }.joined(separator: " ") ?? ""
    let fate = view.catalog.fates[key].map { $0.isCondemned ? "condemned" : "to be deleted" }
    let waiting = owner(of: key).map { "commit of \(group.name(of: $0)) on its way" }
    return row(of: key, facts: ["\(held): no pointer", fate ?? waiting ?? "orphan"])
  }

  /// The broker that is still uploading or committing an object.
  private func owner(of key: ObjectKey) -> MachineID? {
    group.brokers.first { broker(at: $0)?.isUploading(key) == true }
  }

  private func broker(at machine: MachineID) -> Broker? {
    if cluster[machine].status == .up, case .broker(let broker) = cluster[machine].machine { broker } else { nil }
  }

  private func row(ofBroker machine: MachineID) -> LogPicture.Row {
    let facts = broker(at: machine)?.facts(word: word) ?? []
    let terse = facts.map { $0.replacing("ts object ", with: "ts o") }
    return row(for: machine, role: "broker", facts: facts, terse: ["broker"] + terse)
  }

  private func row(of key: ObjectKey, facts: [String]) -> LogPicture.Row {
    row(for: group.objectStore, part: group.words(for: [key]), role: "object", facts: facts)
  }
}

extension Broker {
  public func facts(word: (Payload) -> String) -> [String] {
    let gathering = gathered.entries.map { word($0.payload) }.joined(separator: " ")
    return (gathering.isEmpty ? [] : ["gathers \(gathering)"])
      + uploads.map { "\($0.isStored ? "commits" : "puts") object \(group.number(of: $0.key))" }
      + (isCompacting ? ["compacts"] : reads.map { "reads from \($0.from + 1)" })
  }
}
