import ClusterModel
public import LogViews
public import MultiPaxosLog
import Primitives
import Quorums

/// A timeline to be drawn: safekeepers by positions, with the computes that write and the pageservers that read.
public typealias MultiPaxosPicture = PictureBuilder<MultiPaxosGroup, MultiPaxosMachine>

extension MultiPaxosPicture {
  /// - Parameter committed: how many records were ever committed.
  public func picture(committed: UInt64) -> LogPicture {
    let view = MultiPaxosView(group, cluster)
    var rows = (0..<group.safekeeperCount).map { safekeeperRow($0, view) }
    rows += group.fronts.map { computeRow($0, view) }
    rows += group.pageservers.map { pageserverRow($0, view) }
    rows.append(controllerRow(view))
    return LogPicture(
      rows: rows, facts: ["committed \(committed)", words(for: view.register)],
      terse: ["committed \(committed)", group.words(for: view.register)])
  }

  private func safekeeperRow(_ position: Int, _ view: MultiPaxosView) -> LogPicture.Row {
    let machine = group.safekeeper(position)
    let store = view.cluster[machine].store
    let control = view.safekeeper(position)?.control ?? store.control
    let commitLsn = view.safekeeper(position)?.commitLsn ?? control.commitLsn
    let isMember = view.register.everybody.contains(position)
    var row = row(for: machine, role: "\(isMember ? "acceptor" : "spare"), ballot \(control.term)")
    let wal = view.wal(position)
    row.firstPosition = wal.start
    row.cells = cells(of: wal, committedBelow: commitLsn) { lsn in
      lsn >= store.wal.start && lsn < store.wal.end && store.wal[lsn] == wal[lsn]
    }
    row.facts = ["commit \(commitLsn - 1)"]
    row.terse = [row.role.replacing(", ballot ", with: " t"), control.history.words, "commit \(commitLsn)"]
    if control.membership.generation != view.register.generation {
      let generation = control.membership.generation
      row.facts.append(generation == 0 ? "no configuration" : "configuration \(generation)")
      row.terse?.append("g\(generation)")
    }
    row.facts += words(for: control.history)
    return row
  }

  private func cells(
    of wal: MultiPaxosWal, committedBelow commitLsn: UInt64, _ isDurable: (UInt64) -> Bool
  ) -> [LogPicture.Cell] {
    (wal.start..<wal.end).map { lsn in
      LogPicture.Cell(
        word(wal[lsn].payload), epoch: wal[lsn].term, isDurable: isDurable(lsn),
        state: lsn < commitLsn ? .committed : .stored)
    }
  }

  private func computeRow(_ machine: MachineID, _ view: MultiPaxosView) -> LogPicture.Row {
    guard let compute = view.compute(machine) else { return row(for: machine, role: "compute") }
    let role =
      switch compute.phase {
      case .down: "no compute"
      case .greeting: "asks for ballots"
      case .campaigning: "candidate, ballot \(compute.term)"
      case .elected: "\(compute.isSyncing ? "recovers" : "proposer"), ballot \(compute.term)"
      case .awaitingImage: "waits for its image"
      }
    let terse = [
      ("asks for ballots", "greets"), ("candidate", "asks for votes"), ("recovers", "syncs"), (", ballot ", " t"),
    ]
    var row = row(for: machine, role: role, terse: [terse.reduce(role) { $0.replacing($1.0, with: $1.1) }])
    if compute.phase == .elected {
      row.firstPosition = compute.buffer.start
      row.cells = cells(of: compute.buffer, committedBelow: compute.commitLsn) { _ in false }
      row.facts = ["commit \(compute.commitLsn - 1)", "writes from \(compute.termStartLsn)"]
      row.terse? += ["from \(compute.termStartLsn)", "commit \(compute.commitLsn)"]
    }
    if let image = compute.image {
      row.facts.append("image up to \(image.lsn - 1)")
      row.terse?.append("image \(image.lsn)")
    }
    return row
  }

  private func pageserverRow(_ machine: MachineID, _ view: MultiPaxosView) -> LogPicture.Row {
    var row = row(for: machine, role: "learner")
    guard view.cluster[machine].status == .up, case .pageserver(let pageserver) = view.cluster[machine].machine
    else { return row }
    let uploaded = view.cluster[machine].store.uploaded
    row.cells = cells(of: pageserver.wal, committedBelow: pageserver.wal.end) { $0 < uploaded.end }
    return row
  }

  private func controllerRow(_ view: MultiPaxosView) -> LogPicture.Row {
    var row = row(for: group.storageController, role: "configuration store")
    let stages = [view.runningController?.stage].compactMap(\.self)
    row.facts = [words(for: view.register)] + stages.map(words)
    row.terse = [row.role, group.words(for: view.register)] + stages.map { "\($0)" }
    return row
  }

  // MARK: Words

  /// `configuration 2: A B C to B C D`.
  private func words(for membership: MultiPaxosMembership) -> String {
    let sets = [membership.members, membership.newMembers].compactMap { $0?.map(group.letter).joined(separator: " ") }
    return "configuration \(membership.generation): \(sets.joined(separator: " to "))"
  }

  /// `ballot 3 from 2`, the latest first: a narrow table drops the last facts.
  private func words(for history: MultiPaxosTermHistory) -> [String] {
    history.switches.dropFirst().reversed().map { "ballot \($0.term) from \($0.lsn)" }
  }

  private func words(for stage: MultiPaxosStorageController.Stage) -> String {
    switch stage {
    case .writing: "writes it"
    case .informing: "tells the old members"
    case .syncing: "waits for the new members"
    case .delivering: "announces it"
    }
  }
}
