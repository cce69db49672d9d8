import ClusterModel
public import LogViews
import Primitives
public import VirtualLog

/// A virtual log to be drawn: a row for each LogServer and loglet, one for each client, one for the MetaStore.
public typealias VirtualLogPicture = PictureBuilder<VirtualLogGroup, VirtualLogMachine>

extension VirtualLogPicture {
  private var view: VirtualLogView { VirtualLogView(cluster: cluster, group: group) }

  /// - Parameter committed: the last virtual position that is committed.
  public func picture(committed: UInt64) -> LogPicture {
    var rows: [LogPicture.Row] = []
    for position in group.logServers.indices { rows += logServerRows(position) }
    rows += group.appServers.map(clientRow)
    let chain = view.chain.segments.map(words)
    let (version, terse) = ("chain version \(view.chain.version)", "chain \(group.words(for: view.chain))")
    rows.append(row(for: group.metaStore, role: "MetaStore", facts: [version] + chain, terse: ["MetaStore", terse]))
    rows += group.replicas.map(replicaRow)
    if group.configuration.loglet == .backup { rows.append(backupRow()) }
    return LogPicture(
      rows: rows, facts: ["committed \(committed)"] + chain, terse: ["committed \(committed)", terse],
      segments: view.chain.segments.map(link))
  }

  private func link(_ segment: VirtualLogSegment) -> LogPicture.Segment {
    let home = segment.loglet.home
    return LogPicture.Segment(
      name: group.configuration.kind(of: home).rawValue, first: segment.start + 1, last: segment.stop,
      isHosted: home == .sharedLog)
  }
  private func logServerRows(_ position: Int) -> [LogPicture.Row] {
    let machine = group.logServers[position]
    let logServer = cluster[machine].status == .up ? cluster[machine].machine.logServer : nil
    return view.known(position).copies.map { copy in
      let orders = logServer?.ordered.contains { $0.id == copy.id } == true
      var facts = (copy.isSealed ? ["sealed"] : []) + ["\(copy.tail) stored"]
      let (role, known) = (orders ? "sequencer" : "LogServer", logServer?.knownTail(of: copy.id) ?? 0)
      if known > 0 { facts.append("\(known) known committed") }
      let terse =
        [role, "tail \(copy.tail)"] + (known > 0 ? ["known \(known)"] : []) + (copy.isSealed ? ["sealed"] : [])
      return row(
        for: machine, part: group.name(of: copy.id), role: role,
        firstPosition: copy.start + copy.id.offset(of: copy.trimmed) + 1, cells: cells(of: copy, at: position),
        facts: facts, terse: terse)
    }
  }

  /// A stripe has its entries where they stand in the whole.
  private func cells(of copy: LogletCopy, at server: Int) -> [LogPicture.Cell] {
    let segment = view.chain.segment(of: copy.id.whole)
    let durable = view.durable(server)[copy.id]
    let end = segment.map { $0.stop.map { $0 - copy.start } ?? .max } ?? 0
    let committed = segment.map { $0.stop.map { $0 - copy.start } ?? view.committedTail(of: $0.loglet) } ?? 0
    let others = LogPicture.Cell("", epoch: copy.id.version, isDurable: true, state: .hole)
    let between = Array(repeating: others, count: Int(copy.id.stripe?.count ?? 1) - 1)
    let cells = copy.entries.enumerated().map { offset, entry in
      let place = copy.trimmed + UInt64(offset)
      let position = copy.id.offset(of: place)
      let state: LogPicture.Cell.State =
        entry == nil ? .hole : position >= end ? .garbage : position < committed ? .committed : .stored
      return LogPicture.Cell(
        entry.map { word($0.payload) } ?? "", epoch: copy.id.version, isDurable: durable?[place] != nil,
        state: state)
    }
    return Array(cells.map { [$0] }.joined(separator: between))
  }

  private func backupRow() -> LogPicture.Row {
    let moved = view.chain.segments.filter { $0.loglet.home == .backupStore }
    var row = row(for: group.backupStore, role: "backup store", terse: ["backup store"])
    for segment in moved {
      let entries = view.backup(of: segment.loglet)?.entries.compactMap { $0.map { word($0.payload) } } ?? []
      let (id, held) = (segment.loglet.id, entries.joined(separator: " "))
      row.facts.append("loglet \(id.version) [\(held)]")
      row.terse?.append("\(group.name(of: id)) \(segment.start)..\(segment.stop.map(String.init) ?? "") \(held)")
    }
    return row
  }

  private func replicaRow(_ machine: MachineID) -> LogPicture.Row {
    guard case .replica(let replica) = cluster[machine].machine, let host = group.host else {
      preconditionFailure("the log below has machines of its own")
    }
    let facts = view.chain.segments.filter { $0.loglet.home == .sharedLog }.compactMap { segment -> String? in
      guard let held = view.shared(segment.loglet, by: machine) else { return nil }
      let entries = held.entries.map { word($0.entry.payload) }.joined(separator: " ")
      return "loglet \(segment.loglet.id.version) [\(entries)]" + (held.isSealed ? " sealed" : "")
    }
    let role = cluster[machine].status == .up ? host.role(of: replica) : "down"
    return row(for: machine, role: role, facts: facts, terse: [role] + facts.map { $0.replacing("loglet ", with: "L") })
  }

  private func clientRow(_ machine: MachineID) -> LogPicture.Row {
    guard let client = cluster[machine].machine.appServer else {
      preconditionFailure("clients talk to app servers")
    }
    let loglet = "loglet \(client.chain.last.id.version)"
    var facts = [client.isStale ? "refused by \(loglet)" : "uses \(loglet)", "applied \(client.learner.end)"]
    if !client.appends.isEmpty {
      facts.append("appending " + client.appends.map { word($0.entry.payload) }.joined(separator: " "))
    }
    if !client.reads.isEmpty { facts.append("reading") }
    if let step = client.change?.step { facts.append(words(for: step)) }
    let chain = "chain v\(client.chain.version)\(client.isStale ? " stale" : "")"
    let terse = facts.dropFirst().map { $0.replacing("adding loglet ", with: "installing v") }
    return row(for: machine, role: "client", facts: facts, terse: ["client", chain] + terse)
  }

  /// Positions are counted from 1, like the columns of the picture.
  private func words(for segment: VirtualLogSegment) -> String {
    let first = segment.start + 1
    let range =
      segment.stop.map { $0 < first ? "closed empty" : $0 == first ? "position \($0)" : "positions \(first) to \($0)" }
      ?? "open from \(first)"
    return "loglet \(segment.loglet.id.version): \(range)" + (segment.loglet.home == .backupStore ? " in backup" : "")
  }

  private func words(for step: Reconfiguration.Step) -> String {
    switch step {
    case .sealing: "sealing"
    case .tails: "looking for the tail"
    case .fetching(let tail), .repairing(let tail, _, _): "repairing up to \(tail)"
    case .installing(let chain): "adding loglet \(chain.last.id.version)"
    }
  }
}
