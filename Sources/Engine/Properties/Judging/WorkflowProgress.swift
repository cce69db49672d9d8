public import MachineContract
public import Primitives
import ProgressGraph

/// How far one root trigger has come, as a tree: its work, the steps of the work, and below each step the work that the
/// step started.
///
/// Made from the judge's ledger at any moment, by what machines let observers see alone.
public struct WorkflowProgress: Equatable, Sendable {
  public var root: UInt64
  /// The work of the start, then any that a scan or a dead letter has started; empty before the first arrived.
  public var works: [WorkProgress]
  /// True when everything in the tree is done.
  public var isComplete: Bool
  /// True where the tree was too large to be told whole.
  public var isCut: Bool

  /// How many works a report tells of.
  public static let usualLimit = 500
}

/// One piece of work within a workflow.
public struct WorkProgress: Equatable, Sendable {
  public enum State: String, CaseIterable, Codable, Sendable {
    /// Its record is in a channel, and nobody has begun on it.
    case stored
    /// It was asked for, and nothing has been seen of it.
    case requested
    case running
    case done
    /// Its latest attempt ended without success, and another one may come.
    case failed
    /// Its latest attempt went with the memory of its node, and another one may come.
    case interrupted
    /// A durable run that ended with a terminal error, its compensations done.
    case aborted
    case parked
    case dropped
  }
  /// Nil until its first attempt arrives.
  public var unit: WorkUnit?
  public var handler: HandlerID
  public var state: State
  /// Attempts that arrived.
  public var attempts: Int
  public var steps: [StepProgress]
}

/// One step of a piece of work.
public struct StepProgress: Equatable, Sendable {
  public enum State: String, CaseIterable, Codable, Sendable {
    case pending, running, done
    /// The work is done without it: a branch not taken, an event that it is not for.
    case skipped
    /// The work is done although this failed: a join waited for other strands.
    case failed
  }
  /// Whom a step in flight waits for.
  public enum Wait: Equatable, Sendable {
    case node(NodeID)
    case channel(ChannelID)
    case signal(NameID)
    case timer
  }
  public var step: StepID
  public var state: State
  public var waitsFor: Wait?
  /// Attempts at the step beyond the first, within the latest attempt at the work.
  public var retries: Int
  public var below: [WorkProgress]
}

extension WorkJudge {
  /// Every root in the order in which they started, as far as the bound on works allows.
  ///
  /// - Parameter limit: works told in all; a loop of events that feeds itself has a tree of any size.
  public func progress(limit: Int = WorkflowProgress.usualLimit) -> [WorkflowProgress] {
    var left = limit
    return progress(within: &left)
  }

  func progress(within left: inout Int) -> [WorkflowProgress] {
    var reader = ProgressReader(ledger: ledger, catalogue: catalogue, left: left)
    defer { left = reader.left }
    return reader.workflows()
  }
}

private struct ProgressReader {
  let ledger: WorkLedger
  let catalogue: EffectCatalogue
  /// Works that may still be told.
  var left: Int
  private var isCut = false
  private var isComplete = true
  /// By work: the records that its steps put into channels.
  private var records: [Int: [Int]] = [:]

  /// By root, its work. Empty unless some can be started by a scan or a dead letter, and so by no step of its own.
  private var worksOfRoot: [UInt64: [Int]] = [:]
  /// For lookup only.
  private var reported: Set<Int> = []

  /// A tree deeper than this is no design's intention.
  private static let depthLimit = 40

  init(ledger: WorkLedger, catalogue: EffectCatalogue, left: Int) {
    self.ledger = ledger
    self.catalogue = catalogue
    self.left = left
    let graph = catalogue.graph
    if graph.handlers.contains(where: { $0.isVisit || $0.channels.contains { graph[$0].parksFor != nil } }) {
      worksOfRoot = Dictionary(grouping: ledger.works.indices) { ledger.works[$0].unit.root }
    }
    for (position, record) in ledger.stored.enumerated() {
      if let origin = record.origin { records[origin.work, default: []].append(position) }
    }
  }

  mutating func workflows() -> [WorkflowProgress] {
    ledger.roots.filter { $0.node != nil }.compactMap { root in
      guard left > 0 else { return nil }
      (isCut, isComplete) = (false, root.work != nil)
      var works = root.work.map { [work($0, depth: 0)] } ?? []
      for other in worksOfRoot[root.root] ?? [] where !reported.contains(other) && !isCut && isRoom(0) {
        works.append(work(other, depth: 0))
      }
      return WorkflowProgress(root: root.root, works: works, isComplete: isComplete && !isCut, isCut: isCut)
    }
  }

  // MARK: Work

  private mutating func work(_ index: Int, record: StoredRecord.Consumer? = nil, depth: Int) -> WorkProgress {
    let work = ledger.works[index]
    left -= 1
    reported.insert(index)
    let state = state(of: work, record: record)
    if state != .done { isComplete = false }
    var steps: [StepProgress] = []
    for id in catalogue.index.steps(of: work.unit.handler) where isTold(id, work) {
      steps.append(step(id, of: index, state, depth: depth))
    }
    return WorkProgress(
      unit: work.unit, handler: work.unit.handler, state: state, attempts: work.arrivals, steps: steps)
  }

  private func state(of work: WorkRecord, record: StoredRecord.Consumer?) -> WorkProgress.State {
    if work.isFinished { return .done }
    if let record, record.parkedAt >= 0 { return .parked }
    if let record, record.droppedAt >= 0 { return .dropped }
    if work.isAborted { return .aborted }
    if work.lastAttemptFailed { return .failed }
    if work.isDisplaced { return .done }
    return work.isInterrupted ? .interrupted : .running
  }

  /// Leaves of the way to the goal, and of every other way that the work has taken.
  private func isTold(_ id: StepID, _ work: WorkRecord) -> Bool {
    !catalogue.graph[id].verb.isGroup && (catalogue.index[id].role == .forward || work.begun.contains(id))
  }

  // MARK: Steps

  private mutating func step(_ id: StepID, of index: Int, _ state: WorkProgress.State, depth: Int) -> StepProgress {
    let work = ledger.works[index]
    let isDone =
      catalogue.hasEnded(id, in: work) || work.rare.recognised.contains(id) || work.rare.outdated.contains(id)
    let inHand = work.current.filter { $0.step == id }
    let isRunning = !inHand.isEmpty && state == .running
    // One strand's end is not the step's.
    let isElsewhere = isRunning && inHand.contains { $0.strand != work.unit.strand }
    let leftOut: StepProgress.State = work.begun.contains(id) ? .failed : .skipped
    let stepState: StepProgress.State =
      isDone && !isElsewhere ? .done : isRunning ? .running : state == .done ? leftOut : .pending
    return StepProgress(
      step: id, state: stepState, waitsFor: isRunning ? wait(at: id) : nil,
      retries: work.rare.retries.first { $0.step == id }?.count ?? 0, below: below(id, of: index, depth: depth + 1))
  }

  private func wait(at id: StepID) -> StepProgress.Wait? {
    let verb = catalogue.graph[id].verb
    if case .call(let call) = verb { return .node(call.target) }
    guard case .wait(let wait) = verb else { return verb.output.map { .channel($0) } }
    return wait.signals.first.map { .signal($0) } ?? .timer
  }

  /// The work that a step started: what its requests reached, and what every consumer does with its records.
  private mutating func below(_ id: StepID, of index: Int, depth: Int) -> [WorkProgress] {
    var works: [WorkProgress] = []
    for call in ledger.works[index].calls where ledger.calls[call].step == id {
      works += below(call: ledger.calls[call], id, depth: depth)
    }
    for position in records[index] ?? [] where ledger.stored[position].origin?.step == id {
      works += below(record: ledger.stored[position], depth: depth)
    }
    return works
  }

  private mutating func below(call record: CallRecord, _ id: StepID, depth: Int) -> [WorkProgress] {
    guard case .call(let call) = catalogue.graph[id].verb else { return [] }
    if record.callees.isEmpty, record.outcome == .pending {
      return [unseen(call.handler, .requested)]
    }
    return record.callees.compactMap { callee in isRoom(depth) ? work(callee, depth: depth) : nil }
  }

  private mutating func below(record: StoredRecord, depth: Int) -> [WorkProgress] {
    catalogue.takers(of: record).compactMap { consumer in
      guard isRoom(depth) else { return nil }
      let node = catalogue.graph[consumer].node
      let seen = record.consumers.first { $0.node == node }
      if let index = ledger.workPosition(of: record, at: node, handler: consumer) {
        return work(index, record: seen, depth: depth)
      }
      let isParked = seen.map { $0.parkedAt >= 0 } ?? false
      let isDropped = seen.map { $0.droppedAt >= 0 } ?? false
      return unseen(consumer, isParked ? .parked : isDropped ? .dropped : .stored)
    }
  }

  private mutating func unseen(_ handler: HandlerID, _ state: WorkProgress.State) -> WorkProgress {
    left -= 1
    isComplete = false
    return WorkProgress(handler: handler, state: state, attempts: 0, steps: [])
  }

  private mutating func isRoom(_ depth: Int) -> Bool {
    if left > 0, depth <= Self.depthLimit { return true }
    isCut = true
    return false
  }
}
