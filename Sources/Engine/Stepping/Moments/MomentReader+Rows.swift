import ClusterModel
import Explaining
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Tracing

/// The declared rows at a step. Their values are named by the trace, because the machines have only hashes.
extension MomentReader {
  /// A line for each of the first values of each declared row that the node uses.
  func rowFacts(at node: NodeID, in track: LabTrack) -> [Fact] {
    let used = graph.steps.filter { graph[$0.handler].node == node }.compactMap(\.row?.declared)
    return graph.rows.indices.filter(used.contains).flatMap { position in
      pictures(ofRow: position, in: track).all.prefix(RowFacts.mostNamed).enumerated().map { number, picture in
        Fact(picture.name + (number == 0 ? "" : " \(number + 1)"), picture.text)
      }
    }
  }

  func pictures(ofRow position: Int, in track: LabTrack) -> RowPictures {
    let row = graph.rows[position]
    let name = graph[row.name]
    let changes = branch.trace.prefix { $0.step <= track.step }.filter { $0.changesRow && $0.subjectName == name }
    let lastChanges = changes.grouped { [$0.key, row.isInMemory ? $0.actor : nil] }.compactMap(\.last)
    let job = graph.storage(ofRow: position) == .job ? row.owner : nil
    let hasCheckpoint = job.map { graph[$0].state == .rewound } ?? false
    let exists = row.range != nil || row.isInMemory
    var unused = RowPicture(ofRow: position, in: graph, state: row.name(of: exists ? row.initial : .missing))
    if hasCheckpoint { unused.checkpoint = unused.current }
    guard let latest = lastChanges.firstIndex(where: { $0 == changes.last }) else {
      return RowPictures(all: [unused], latest: 0, unused: unused)
    }
    let inJob = job.map { states(ofRow: position, inJob: $0, track) } ?? [:]
    let hasSeveralValues = lastChanges.contains { $0.key != lastChanges[0].key }
    let pictures = lastChanges.map { change in
      let local = change.key.flatMap { inJob[$0] }
      let state = local.map { row.name(of: $0.state) } ?? change.state(of: row)
      var picture = RowPicture(ofRow: position, in: graph, state: state)
      picture.key = change.key
      if hasSeveralValues, let key = change.key { picture.suffix += " for \(key)" }
      if row.isInMemory, change.actor != change.node { picture.suffix += " at \(change.actor)" }
      if hasCheckpoint { picture.checkpoint = row.name(of: local?.stored ?? row.initial) }
      picture.reset = local?.isExpired == true ? .expired : change.reset
      return picture
    }
    return RowPictures(all: pictures, latest: latest, unused: unused)
  }

  /// By value. A window closes by the job's own clock, without an event, so only the job can say what it has.
  private func states(ofRow position: Int, inJob job: NodeID, _ track: LabTrack) -> [String: JobRow] {
    func value(of local: LocalRow) -> String {
      graph.label(ofKey: track.execution.deployment.value(of: graph.rows[position].field, for: local.lineage).packed)
    }
    let cluster = track.execution.simulator.cluster
    guard case .node(let store) = cluster[representative(of: job, in: track)].store else { return [:] }
    var rows: [String: JobRow] = [:]
    // What a restart would find comes first, and then what a living instance has beyond that.
    for local in NodeMachine(job, in: track.execution.deployment, store: store).localRows where local.row == position {
      let stored = local.stored ?? local.state
      let isExpired = local.isExpired || stored != local.state
      rows[value(of: local)] = JobRow(state: stored, stored: stored, isExpired: isExpired)
    }
    for machine in deployment.machines(of: job) where cluster[machine].status != .crashed {
      for local in cluster[machine].machine.node?.localRows ?? [] where local.row == position {
        guard let stored = local.stored, stored != local.state else { continue }
        rows[value(of: local)] = JobRow(state: local.state, stored: stored, isExpired: local.isExpired)
      }
    }
    return rows
  }

  private struct JobRow {
    let state: RowState
    let stored: RowState
    let isExpired: Bool
  }
}

extension TraceEvent {
  fileprivate var changesRow: Bool { resetsRow || isOne(of: .rowCreated, .movedRow, .stagedRow, .wrote) }

  fileprivate var reset: RowPicture.Reset? {
    guard resetsRow else { return nil }
    return verb == .rowRolledBack ? .rolledBack : verb == .rowLost ? .lost : .expired
  }

  /// The state in which this change leaves the row.
  fileprivate func state(of row: DeclaredRow) -> String {
    if case .state(let state) = detail { state } else { row.name(of: resetsRow ? row.initial : .found) }
  }
}
