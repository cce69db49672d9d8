import LabTesting
import MachineContract
import Primitives
import ProgressGraph

/// Splits the run of a random job into the timing that the reference may know, and the rows that it must compute.
struct JobHistory {
  private struct OpenWork {
    var record: ReferenceJob.Record
    /// The reads, writes and commits that it has got through.
    var operations: Set<StepID> = []
  }

  private(set) var events: [ReferenceJob.Event] = []
  private(set) var lastingWrites: [ReferenceJob.RowKey: [RandomJob.Value]] = [:]
  private(set) var memory: [ReferenceJob.RowKey: RandomJob.Value] = [:]
  private(set) var crashes = 0
  private(set) var hasClosedWindow = false
  /// By the id of the message.
  private var records: [UInt64: ReferenceJob.Record] = [:]
  private var open: [OpenWork] = []

  /// - Parameter doubled: which record of the job's first topic is stored twice, from 1.
  init(_ trace: RunTrace, of job: RandomJob, doubled: Int? = nil) {
    var appendsToFirstTopic = 0
    let graph = trace.design.graph
    let publications = graph.stepIDs.filter { graph[$0].verb.output != nil }
    for entry in trace.entries {
      if case .crashed = entry {
        crashes += 1
        restart()
      }
      guard case .observed(.work(let event), _, let time) = entry else { continue }
      switch event {
      case .effect(let effect):
        guard let message = effect.record, let number = publications.firstIndex(of: effect.step) else { break }
        let record = ReferenceJob.Record(request: effect.unit.root, event: number)
        records[message] = record
        let append = ReferenceJob.Event.appended(record, milliseconds: Int(time.microseconds / 1_000))
        events.append(append)
        guard job.publications[number].topic == job.publications[0].topic else { break }
        appendsToFirstTopic += 1
        if appendsToFirstTopic == doubled { events.append(append) }
      case .rewound: restart()
      case .row(let access): read(access, of: job, in: graph)
      case .checkpointStored: events.append(.checkpoint)
      default: readProgress(event, in: graph)
      }
    }
  }

  /// Empty if the reference, given this job and the same timing, comes to the same rows.
  func differences(from job: RandomJob) -> [String] {
    let all = timings(of: job).map { differences(from: ReferenceJob(job, following: $0)) }
    return all.contains([]) ? [] : all[0]
  }

  /// The commit at the end of a record has no event, so a crash after the last step can be on either side of it.
  private func timings(of job: RandomJob) -> [[ReferenceJob.Event]] {
    guard job.work != .none, job.keepsState else { return [events] }
    return events.reduce([[]]) { timings, event in
      guard case .interrupted(let record, let operations, _) = event else { return timings.map { $0 + [event] } }
      return timings.flatMap {
        [$0 + [event], $0 + [.interrupted(record, operations: operations, hasCommitted: true)]]
      }
    }
  }

  private func differences(from reference: ReferenceJob) -> [String] {
    var lines = reference.problems
    for key in Set(lastingWrites.keys).union(reference.lastingWrites.keys) {
      let (found, expected) = (lastingWrites[key] ?? [], reference.lastingWrites[key] ?? [])
      if found != expected { lines.append("\(key): product \(found), reference \(expected)") }
    }
    if memory != reference.memory { lines.append("memory: product \(memory), reference \(reference.memory)") }
    return lines
  }

  private mutating func read(_ access: RowEvent, of job: RandomJob, in graph: Graph) {
    if access.outcome == .expired { hasClosedWindow = true }
    // A step with a branch is performed only after that branch.
    if [.found, .missing, .refused].contains(access.outcome), let slot = slot(of: access.unit) {
      open[slot].operations.insert(access.step)
    }
    guard access.outcome == .wrote, let row = graph[access.step].row?.declared else { return }
    let key = job.key(of: row, request: access.unit.root)
    let value = access.state == RowState.missing.raw ? nil : Int(access.state)
    if job.rows[row].isInMemory {
      memory.updateValue(value, forKey: key)
    } else {
      lastingWrites[key, default: []].append(value)
    }
  }

  private mutating func readProgress(_ event: WorkObservation, in graph: Graph) {
    switch event {
    case .arrived(let unit, _):
      guard let record = records[unit.trigger] else { break }
      open.append(OpenWork(record: record))
      events.append(.started(record))
    case .performed(let unit, let step) where graph[step].row != nil || graph[step].verb.isGroup:
      if let slot = slot(of: unit) { open[slot].operations.insert(step) }
    case .finished(let unit):
      if let slot = slot(of: unit) { events.append(.finished(open.remove(at: slot).record)) }
    default: break
    }
  }

  private func slot(of unit: WorkUnit) -> Int? { open.firstIndex { $0.record == records[unit.trigger] } }

  private mutating func restart() {
    events += open.map { .interrupted($0.record, operations: $0.operations.count, hasCommitted: false) } + [.restart]
    open = []
    memory = [:]
  }
}
