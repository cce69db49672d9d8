import MachineContract
import Primitives
import ProgressGraph
import Results

/// What led to each event of a trace, from its recorded `cause`, `owner` and `links`. Built in one pass.
struct CausalGraph {
  /// Positions of earlier events.
  struct Parents {
    /// What sent its message or set its timer. For work that waited in a queue, what put it there.
    var trigger: Int?
    /// The event before it of the same attempt, or about the same record.
    var previous: Int?
    /// The other work that decided it: how far the work got that a timeout waited for, the write that a read saw, the
    /// effect that makes it a duplicate, or the expiry that freed a lock.
    var dependency: Int?
  }

  let trace: [TraceEvent]
  /// Indexed like the trace.
  private(set) var parents: [Parents] = []
  private var latest = Latest()
  /// For each event, the next one of its attempt. For lookup only.
  private var successors: [Int: Int] = [:]

  /// The latest event of each sort so far. For lookup only.
  private struct Latest {
    struct Row: Hashable {
      let name: TraceEvent.Subject?
      let key: String?
      let place: Edge.End?
      let instance: String?

      init(_ event: TraceEvent) {
        name = event.subject
        key = event.key
        place = event.isRowShared ? nil : event.place
        instance = event.isRowInMemory ? event.actor : nil
      }
    }

    /// Equal for a staged write and its commit.
    struct StagedWrite: Hashable {
      let row: Row
      let site: StepID?
      let work: UInt64?
      let state: TraceEvent.Detail?

      init(_ event: TraceEvent) {
        row = Row(event)
        site = event.site
        work = event.links.work
        state = event.isEffect ? nil : event.detail
      }
    }

    var ofBranch: [TraceEvent.Owner: Int] = [:]
    var ofAttempt: [Int: Int] = [:]
    var ofWork: [UInt64: Int] = [:]
    /// By work and message.
    var ofRecord: [[UInt64?]: Int] = [:]
    /// By message: the call or the send.
    var sending: [UInt64: Int] = [:]
    /// By work: what would start its next attempt, if no call does.
    var start: [UInt64: Int] = [:]
    var redrive: [UInt64: Int] = [:]
    var crash: [TraceEvent.Lane: Int] = [:]
    var skip: [TraceEvent.Lane: Int] = [:]
    var rewind: [Edge.End?: Int] = [:]
    var replacement: [Edge.End?: Int] = [:]
    /// The last write or reset.
    var write: [Row: Int] = [:]
    var staged: [StagedWrite: Int] = [:]
    var effect: [TraceEvent.Subject?: Int] = [:]
    var lockExpiry: [TraceEvent.Subject?: Int] = [:]
    /// By message: the work that took it up.
    var receiver: [UInt64: UInt64] = [:]
  }

  init(_ trace: [TraceEvent]) {
    self.trace = trace
    for (position, event) in trace.enumerated() {
      let found = Parents(
        trigger: trigger(of: position), previous: previous(of: event), dependency: dependency(of: event))
      parents.append(found)
      if let previous = found.previous, !event.isAboutRecord { successors[previous] = successors[previous] ?? position }
      note(event, at: position)
    }
  }

  // MARK: Queries

  /// These events and all that led to them, ascending.
  ///
  /// - Parameter isDirect: true to follow only the flow of control, and no `dependency`.
  func ancestors(of ends: [Int], isDirect: Bool = false) -> [Int] {
    var isAncestor = Array(repeating: false, count: trace.count)
    for end in ends { isAncestor[end] = true }
    for position in trace.indices.reversed() where isAncestor[position] {
      let own = parents[position]
      for case let parent? in [own.trigger, own.previous, isDirect ? nil : own.dependency] { isAncestor[parent] = true }
    }
    return trace.indices.filter { isAncestor[$0] }
  }

  /// What the same attempt does next.
  func next(after position: Int) -> TraceEvent? { successors[position].map { trace[$0] } }

  func rest(after position: Int) -> some Sequence<TraceEvent> {
    sequence(first: position) { successors[$0] }.dropFirst().lazy.map { trace[$0] }
  }

  /// The step that made a write, if this event only commits it; otherwise the event itself.
  func origin(ofWrite position: Int) -> Int {
    trace[position].commitsStagedRow ? parents[position].dependency ?? position : position
  }

  /// The work that took up a call or a record.
  func receiver(of event: TraceEvent) -> UInt64? { event.links.message.flatMap { latest.receiver[$0] } }

  /// The latest event of some work; then, while that is a call, the latest of its callee.
  func frontier(of work: UInt64?) -> [Int] {
    guard let first = work.flatMap({ latest.ofWork[$0] }) else { return [] }
    return Array(
      sequence(first: first) { position in
        guard trace[position].isOne(of: .called), let callee = receiver(of: trace[position]) else { return nil }
        return latest.ofWork[callee].flatMap { $0 > position ? $0 : nil }
      })
  }

  // MARK: Building

  private func trigger(of position: Int) -> Int? {
    let event = trace[position]
    if event.isOne(of: .restarted) { return latest.crash[event.lane] }
    if let cause = event.cause, trace[cause].isOne(of: .scanned) { return cause }
    // Another request only made room for this one.
    let cause = event.cause.flatMap { [nil, trace.request(at: position)].contains(trace.request(at: $0)) ? $0 : nil }
    guard event.isOne(of: .began, .journaled), let work = event.links.work, let message = event.links.message else {
      return cause
    }
    if let cause, trace[cause].links.message == message || trace[cause].isOne(of: .duplicated, .restarted, .rerun) {
      return cause
    }
    return [latest.sending[message], latest.start[work]].compactMap { $0 }.max() ?? cause
  }

  private func previous(of event: TraceEvent) -> Int? {
    guard event.isAboutRecord else {
      return event.owner.flatMap { latest.ofBranch[$0] ?? latest.ofAttempt[$0.attempt] }
    }
    let links = event.links
    return latest.ofRecord[[links.work, links.message]] ?? links.work.flatMap { latest.redrive[$0] }
      ?? links.message.flatMap { latest.sending[$0] }
  }

  private func dependency(of event: TraceEvent) -> Int? {
    if event.isOne(of: .gaveUp), event.detail == .failure(.timedOut) { return frontier(of: receiver(of: event)).last }
    if event.isOne(of: .leaseExpired, .parked, .discarded, .expired, .rerun, .skippedRecord, .requeued)
      || event.isOne(of: .delivered) && event.count > 1
    {
      return frontier(of: event.links.work).last
    }
    if event.isOne(of: .began), let earlier = event.links.work.flatMap({ latest.ofWork[$0] }) {
      return latest.rewind[event.place].flatMap { $0 > earlier ? $0 : nil }
    }
    if event.isOne(of: .failed), event.detail == .failure(.replaced) { return latest.replacement[event.place] }
    if event.isOne(of: .skippedUnprocessed) { return latest.skip[event.lane] }
    if event.commitsStagedRow { return latest.staged[Latest.StagedWrite(event)] }
    if event.attempt != nil || event.resetsRow { return latest.write[Latest.Row(event)] }
    if event.isOne(of: .deduplicated, .skipped) { return latest.effect[event.subject] }
    return event.isOne(of: .locked) ? latest.lockExpiry[event.subject] : nil
  }

  private mutating func note(_ event: TraceEvent, at position: Int) {
    if event.isOne(of: .crashed, .wiped) { latest.crash[event.lane] = position }
    if event.isOne(of: .skippedRecord) { latest.skip[event.lane] = position }
    if event.isOne(of: .rewound) { latest.rewind[event.place] = position }
    if event.isOne(of: .replacedRun) { latest.replacement[event.place] = position }
    if event.isOne(of: .lockExpired) { latest.lockExpiry[event.subject] = position }
    if event.isOne(of: .restarted), let crash = latest.crash[event.lane] {
      for work in trace[crash].links.interrupted { latest.start[work] = position }
    }
    if event.writesRow || event.resetsRow { latest.write[Latest.Row(event)] = position }
    if event.isOne(of: .stagedRow) { latest.staged[Latest.StagedWrite(event)] = position }
    if event.isEffect { latest.effect[event.subject] = position }
    if let message = event.links.message {
      if event.isOne(of: .called, .sent, .published, .storedAgain, .storedInvocation, .storedUncommitted) {
        latest.sending[message] = position
      }
      if event.isOne(of: .began, .journaled, .attached, .refusedAsBusy, .serverStoredStart) {
        latest.receiver[message] = event.links.work
      }
    }
    guard let work = event.links.work else { return }
    if event.isOne(of: .delivered, .serverStoredStart) { latest.start[work] = position }
    if event.isOne(of: .redriven) { latest.redrive[work] = position }
    if event.isAboutRecord {
      latest.ofRecord[[work, event.links.message]] = position
    } else if let owner = event.owner {
      latest.ofWork[work] = position
      latest.ofBranch[owner] = position
      latest.ofAttempt[owner.attempt] = position
    }
  }
}
