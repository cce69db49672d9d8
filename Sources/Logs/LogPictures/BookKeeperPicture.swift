public import BookKeeperLog
import ClusterModel
public import LogViews
import Primitives
import Quorums

/// A topic's ledgers to be drawn: bookies by entries, one row for each ledger; then brokers,
/// the metadata store, and auto-recovery.
public typealias BookKeeperPicture = PictureBuilder<BookKeeperGroup, BookKeeperMachine>

extension BookKeeperPicture {
  private var view: BookKeeperView { BookKeeperView(group, cluster) }

  /// - Parameter confirmed: the last entry of a ledger that its writer ever confirmed; -1 for none.
  public func picture(confirmed: (LedgerID) -> EntryID) -> LogPicture {
    let metadata = view.contents
    var rows: [LogPicture.Row] = []
    for bookie in 0..<group.configuration.bookies {
      for ledger in 1...LedgerID(metadata.ledgers.count) {
        if let row = row(bookie, ledger, metadata, confirmed(ledger)) { rows.append(row) }
      }
    }
    for broker in group.fronts { rows.append(row(broker)) }
    let owner = metadata.owner.map { "owner \(group.name(of: $0))" } ?? "no owner"
    rows.append(row(for: group.metadataStore, role: "metadata store", facts: [owner]))
    if let replicator = group.autoRecovery { rows.append(row(replicator)) }
    let ledgers = metadata.ledgers.enumerated().map { "ledger \($0.offset + 1): \(words(for: $0.element))" }
    let listed = metadata.chain.links.map { "\($0.ledger)" }.joined(separator: " ")
    let terse = metadata.ledgers.enumerated().map { "L\($0.offset + 1) \(group.words(for: $0.element))" }
    return LogPicture(
      rows: rows, facts: ["listed ledgers \(listed)"] + ledgers, terse: ["list \(metadata.chain.words)"] + terse,
      segments: segments(of: metadata))
  }

  private func segments(of metadata: MetadataContents) -> [LogPicture.Segment] {
    var next: UInt64 = 1
    return metadata.chain.links.map { link in
      let count = metadata[link.ledger].flatMap { $0.status == .closed ? UInt64($0.lastEntry + 1) : nil }
      defer { next += count ?? 0 }
      return LogPicture.Segment(name: "ledger \(link.ledger)", first: next, last: count.map { next + $0 - 1 })
    }
  }
  /// `closed at entry 2 on bookies 1 2 3 (from entry 1 on 1 2 4)`. It has no comma, because commas separate facts.
  private func words(for metadata: LedgerMetadata) -> String {
    let status =
      switch metadata.status {
      case .open: "open"
      case .inRecovery: "in recovery"
      case .closed: metadata.lastEntry < 0 ? "closed empty" : "closed at entry \(metadata.lastEntry)"
      }
    let fragments = metadata.fragments.enumerated().map { place, fragment in
      let bookies = fragment.ensemble.bookies.map { "\($0 + 1)" }.joined(separator: " ")
      return place == 0 ? "on bookies \(bookies)" : "(from entry \(fragment.firstEntry) on \(bookies))"
    }
    return ([status] + fragments).joined(separator: " ")
  }

  /// Spells out the `L1`, `e0` and `-1` in the phase of a recovery or an audit.
  private func spelled(_ phase: String) -> String {
    guard phase != "closes at -1" else { return "closes it empty" }
    let words = phase.split(separator: ", lac")[0].split(separator: " ").map { word in
      guard let number = Int(word.dropFirst()), word.first == "L" || word.first == "e" else { return String(word) }
      return "\(word.first == "L" ? "ledger" : "entry") \(number)"
    }
    return words.joined(separator: " ")
  }

  /// Nil where the bookie has nothing to do with the ledger.
  private func row(
    _ bookie: Int, _ ledger: LedgerID, _ metadata: MetadataContents, _ confirmed: EntryID
  ) -> LogPicture.Row? {
    guard let record = metadata[ledger] else { return nil }
    let disk = view.disk(of: bookie)
    let held = disk[ledger]
    guard held != nil || record.fragments.contains(where: { $0.ensemble.set.contains(bookie) }) else { return nil }
    let durable = view.durable(of: bookie)[ledger]
    let ids = held?.entries.map(\.id) ?? []
    let cells = (0..<((ids.last ?? -1) + 1)).map { entry in
      guard let payload = held?[entry] else {
        return LogPicture.Cell("", epoch: UInt64(ledger), isDurable: false, state: .hole)
      }
      let end = record.status == .closed ? record.lastEntry : confirmed
      let state: LogPicture.Cell.State =
        entry <= end ? .committed : record.status == .closed ? .garbage : .stored
      return LogPicture.Cell(
        word(payload), epoch: UInt64(ledger), isDurable: durable?[entry] != nil, state: state)
    }
    var facts = [held.flatMap { $0.lac < 0 ? nil : "knows LAC \($0.lac)" } ?? "knows no LAC"]
    if held?.isFenced == true { facts.append("fenced") }
    if ledger < disk.limboEnd { facts.append("in limbo") }
    if !disk.hasCookie { facts.append("new disk") }
    let terse = facts.dropFirst().map { ["in limbo": "limbo", "new disk": "no cookie"][$0] ?? $0 }
    return row(
      for: group.bookie(bookie), part: "L\(ledger)", role: "bookie", firstPosition: observedIndex(ledger, 0),
      cells: cells, facts: facts, terse: ["bookie", "lac \(held?.lac ?? -1)"] + terse)
  }

  /// Of a machine without a disk.
  private func row(_ machine: MachineID) -> LogPicture.Row {
    let slot = cluster[machine]
    var (role, facts) = (group.isBroker(machine) ? "broker" : "replicator", [String]())
    var terse: [String]?
    if slot.status == .up, case .broker(let broker) = slot.machine {
      ((role, facts), terse) = (words(for: broker), terseWords(for: broker))
    } else if slot.status == .up, case .autoRecovery(let replicator) = slot.machine {
      (facts, terse) = ([spelled(replicator.words)], [role, replicator.words])
    }
    return row(for: machine, role: role, facts: facts, terse: terse)
  }

  private func terseWords(for broker: Broker) -> [String]? {
    switch broker.role {
    case .standby, .retired: nil
    case .acquiring: ["acquiring"]
    case .recovering(let recovery): ["recovering L\(recovery.ledger)", recovery.words]
    case .recovered: ["recovered"]
    case .opening(let record, _, _): ["opening \(record.map { "L\($0.ledger)" } ?? "a ledger")"]
    case .writing(let writer):
      ["writer L\(writer.ledger)", "lac \(writer.lac)", "lap \(writer.lastPushed)"]
        + (writer.isChanging ? ["changes metadata"] : [])
    }
  }

  private func words(for broker: Broker) -> (role: String, facts: [String]) {
    switch broker.role {
    case .standby: ("standby", [])
    case .acquiring: ("taking over", [])
    case .recovering(let recovery): ("recovering", ["ledger \(recovery.ledger)", spelled(recovery.words)])
    case .recovered: ("owner", ["no ledger yet"])
    case .opening(let record, _, _): ("owner", ["opens \(record.map { "ledger \($0.ledger)" } ?? "a ledger")"])
    case .writing(let writer):
      (
        "writer",
        ["ledger \(writer.ledger)", writer.lac < 0 ? "none confirmed" : "confirmed to entry \(writer.lac)"]
          + (writer.pending.isEmpty ? [] : ["\(writer.pending.count) in flight"])
          + (writer.isChanging ? ["changes metadata"] : [])
      )
    case .retired: ("retired", [])
    }
  }
}
