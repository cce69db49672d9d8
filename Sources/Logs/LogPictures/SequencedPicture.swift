import ClusterModel
public import LogContract
public import LogViews
import Primitives
public import SequencedLog

/// Builds a drawable snapshot of a sequenced log: the current epoch's storage servers in order, the other storage
/// servers, then the machines that hold no entries.
public typealias SequencedPicture = PictureBuilder<SequencedGroup, SequencedMachine>

extension SequencedPicture {
  public func picture() -> LogPicture {
    let view = SequencedView(group, cluster)
    let handedOut = handedOut(view)
    let end = max(handedOut, view.members.map(\.log.tail).max() ?? 0)
    let decided = (0..<end).map(view.decided(at:))
    let members = view.layout.members.map(\.server)
    let rows =
      (members + group.servers.filter { !members.contains($0) }).map { storageRow($0, decided, view) }
      + (group.sequencers + group.appServers + [group.layoutStore]).map { row(of: $0, view) }
    let open = (min(view.trimmed, end)..<end).filter { decided[$0] == nil }.map { String($0 + 1) }
    var facts = ["committed \(view.decidedEnd)", "positions handed out \(handedOut)"]
    if !open.isEmpty { facts.append("undecided at \(open.prefix(6).joined(separator: " "))") }
    if view.trimmed > 0 { facts.append("trimmed up to \(view.trimmed)") }
    let starts = view.layout.starts.map(UInt64.init)
    let epochs = starts.indices.map {
      LogPicture.Segment(name: "epoch \($0 + 1)", first: starts[$0] + 1, last: starts.dropFirst($0 + 1).first)
    }
    return LogPicture(
      rows: rows.map { withTerseWords($0, view) }, facts: facts, terse: facts.map(terse), segments: epochs)
  }

  private func withTerseWords(_ row: LogPicture.Row, _ view: SequencedView) -> LogPicture.Row {
    var row = row
    let isLayout = row.machine == group.layoutStore
    row.terse = isLayout ? ["layout", group.words(for: view.layout)] : ([row.role] + row.facts).map(terse)
    return row
  }

  private func terse(_ fact: String) -> String {
    [
      ("app server", "client"), ("positions handed", "handed"), ("undecided at", "open"), ("trimmed up to", "trimmed"),
      ("no member", "outside"),
      ("epoch ", "e"), (", empty", ", tail 0"), (", up to", ", tail"), ("next position", "next"),
      ("counter lost", "idle"), ("replaced", "over"), ("reconfigures", "seals"),
    ].reduce(fact) { $0.replacing($1.0, with: $1.1) }
  }

  /// The number of log positions known to be assigned: the sequencer's counter, or a lower bound if a crash lost it.
  private func handedOut(_ view: SequencedView) -> Int {
    let slot = cluster[group.sequencer(of: view.layout.epoch)]
    guard slot.status == .up, case .sequencer(let sequencer) = slot.machine, sequencer.epoch == view.layout.epoch,
      let next = sequencer.next
    else { return max(view.layout.start, view.members.map(\.log.tail).max() ?? 0) }
    return next
  }

  /// The drawn row for a storage server. `decided` has the final content of each log position in use, nil if undecided.
  private func storageRow(_ server: Int, _ decided: [Content?], _ view: SequencedView) -> LogPicture.Row {
    let slot = cluster[group.machine(server)]
    let (disk, durable) = (slot.disk(withUnsynced: true), slot.disk(withUnsynced: false))
    let isMember = view.layout.member(server).map { !view.isLost($0) } ?? false
    let end = max(disk.log.tail, isMember ? decided.count : 0)
    let cells = (disk.log.first..<end).map { position in
      let cell = disk.log[position]
      guard let content = cell.content else { return LogPicture.Cell("", epoch: 0, isDurable: false, state: .hole) }
      let isDecided = isMember && position < decided.count && decided[position] == content
      let isVoid = view.layout.voids(position, of: cell.rank.epoch)
      return LogPicture.Cell(
        content.payload.map(word) ?? LogPicture.Cell.noOp, epoch: UInt64(cell.rank.epoch),
        isDurable: durable.log[position].content == content, state: isDecided ? .committed : isVoid ? .garbage : .stored
      )
    }
    return row(
      for: group.machine(server), role: isMember ? role(of: server, among: view.layout.members) : "no member",
      firstPosition: UInt64(disk.log.first + 1), cells: cells, facts: [disk.words])
  }

  private func role(of server: Int, among members: [Layout.Member]) -> String {
    guard group.rules.isChain, members.count > 1 else { return "member" }
    return server == members.first?.server ? "first" : server == members.last?.server ? "last" : "middle"
  }

  private func row(of machine: MachineID, _ view: SequencedView) -> LogPicture.Row {
    let slot = cluster[machine]
    var (role, facts) = ("layout store", facts(of: view.layout))
    if case .sequencer(let sequencer) = slot.machine {
      let isOver = sequencer.next != nil && sequencer.epoch != view.layout.epoch
      (role, facts) = ("sequencer", slot.status == .up ? [sequencer.words] + (isOver ? ["replaced"] : []) : [])
    } else if case .appServer(let server) = slot.machine {
      (role, facts) = ("app server", slot.status == .up ? server.facts(word: word) : [])
    }
    return row(for: machine, role: role, facts: facts)
  }

  private func facts(of layout: Layout) -> [String] {
    let members = layout.members.map { group.name(of: group.machine($0.server)) }.joined(separator: " ")
    let sequencer = group.name(of: group.sequencer(of: layout.epoch))
    return ["epoch \(layout.epoch) on \(members)", "\(sequencer) orders from \(layout.start + 1)"]
  }
}

// MARK: - Labels, with positions counted from 1

extension StorageDisk {
  public var words: String {
    epoch == 0 ? "a new disk" : "epoch \(epoch), " + (log.tail == 0 ? "empty" : "up to \(log.tail)")
  }
}

extension Sequencer {
  public var words: String {
    guard let epoch else { return "a new disk" }
    return epoch == 0 ? "standby" : "epoch \(epoch), " + (next.map { "next position \($0 + 1)" } ?? "counter lost")
  }
}

extension AppServer {
  public func facts(word: (Payload) -> String) -> [String] {
    let writing = appends.map { append in
      append.position.map { "writes \(word(append.payload)) at \($0 + 1)" }
        ?? "needs a position for \(word(append.payload))"
    }
    let reading = reads.map { $0.tail == nil ? "asks for the tail" : "reads at \($0.next + 1)" }
    return ["epoch \(layout.epoch)"] + (isReconfiguring ? ["reconfigures"] : []) + writing + reading
  }
}
