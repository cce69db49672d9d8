package import ClusterModel
package import GraphNodes
package import LabEngine
import MachineContract
package import Primitives
import ProgressGraph
package import Results
import Simulation

/// Folds the notes of a run into `RunAttempts`. All numbers are positions in `entries`; dictionaries are for lookup.
package struct AttemptRecorder {
  /// The execution of a step in one strand of a piece of work, whichever attempt or instance does it.
  struct Site: Hashable {
    let work: WorkUnit
    let step: StepID
  }

  struct Attempt {
    /// How often its machine had crashed before.
    let life: Int
    /// The latest try of each step in hand.
    var tries: [Site: Int] = [:]
    /// The sends of each open transaction that has begun a step. The key is nil for that of a whole handler.
    var transactions: [Site?: [Site]] = [:]
  }

  struct Turn: Hashable {
    enum Stage { case working, recording }

    let stage: Stage
    let site: Site
  }

  private struct Worker: Hashable {
    let machine: MachineID
    let serial: UInt32
  }

  let deployment: Deployment
  package internal(set) var entries: [RunAttempts.Entry] = []
  var now = RunAttempts.Moment()
  var states: [Int: Attempt] = [:]
  var messages: MessageLedger
  /// The tries of each request, and those of all requests that have reached their callee.
  var calls: [UInt64: [Int]] = [:]
  var received: Set<Int> = []
  /// Tries that may yet take effect, oldest first.
  var unapplied: [Site: [Int]] = [:]
  /// The attempt that the present action is about.
  var acting: Int?
  /// The durable runs that wait at a step for something other than a timer of their own, oldest first.
  var turns: [Turn: [Int]] = [:]
  var steps = StepHistory()
  /// The attempt that holds each leased lock. It is nil at first, because a lock is taken before the attempt begins.
  var lockHolders: [WorkUnit: Int?] = [:]
  private(set) var attemptsOfRoot: [UInt64: [Int]] = [:]
  /// The attempts that have finished at this instant, and reply or acknowledge in their next action.
  private var finishing: [Int] = []
  private var attemptsOfWork: [WorkUnit: [Int]] = [:]
  private var workers: [Worker: Int] = [:]
  /// The attempt whose timer is the next one to be set.
  private var settling: Int?
  private var lives: [MachineID: Int] = [:]
  /// All entries of a machine since it was last cut off.
  private var begun: [MachineID: [Int]] = [:]

  var graph: Graph { _read { yield deployment.graph } }

  package init(_ deployment: Deployment) { (self.deployment, messages) = (deployment, MessageLedger(deployment)) }

  mutating func follow(_ run: inout Execution, pace: () -> Pace) {
    while run.advanceToWork(atMost: .max, pace: pace) { record(run) }
  }

  /// Takes in the last action of the run, and returns the attempt of each of its events.
  @discardableResult
  package mutating func record(_ run: Execution) -> [TraceEvent.Owner?] {
    record(run.simulator.events, step: run.simulator.steps, at: run.simulator.now)
  }

  package mutating func record(_ events: [Event<LabMachine>], step: Int, at instant: SimInstant) -> [TraceEvent.Owner?]
  {
    move(to: step, at: instant)
    (acting, settling) = (nil, nil)
    var owners = events.map { WorkNote($0).flatMap { take($0) } }
    // A lock is reported before its attempt, and a send before its record.
    for position in events.indices where owners[position] == nil {
      guard case .observed(let machine, .work(let observation)) = events[position] else { continue }
      owners[position] = owner(of: observation, on: machine)
    }
    return owners
  }

  private mutating func take(_ note: WorkNote) -> TraceEvent.Owner? {
    switch note.content {
    case .observed(let observation):
      take(observation, on: note.machine)
      guard let owner = owner(of: observation, on: note.machine) else { return nil }
      noteStep(of: observation, in: owner.attempt)
      return owner
    case .shortCircuited: close(entries.count - 1, as: .discarded)
    case .crashed: cutOff(note.machine, isCrash: true)
    case .wakes(let serial), .decides(let serial, _):
      acting = workers[Worker(machine: note.machine, serial: serial)]
      finishing.removeAll { [acting] in $0 == acting }
    case .waits(let serial), .asks(let serial):
      if let attempt = settling.take() { workers[Worker(machine: note.machine, serial: serial)] = attempt }
    }
    return nil
  }

  package mutating func attempts(atEndOf run: Execution) -> RunAttempts {
    let last = run.workNotes
    move(to: last.step, at: last.instant)
    for entry in entries.indices.reversed() { close(entry, as: .unfinished) }
    return RunAttempts(deployment: deployment, entries: entries, attemptsOfRoot: attemptsOfRoot, steps: steps)
  }

  // MARK: Entries

  private mutating func move(to step: Int, at instant: SimInstant) {
    // Five centuries, which leaves room for the nanoseconds that keep the order.
    let microseconds = min((instant - SimInstant.start).microseconds, 16_000_000_000_000_000)
    if instant > now.time { finishing = [] }
    now = RunAttempts.Moment(step: step, nanoseconds: max(now.nanoseconds, UInt64(microseconds) * 1_000))
  }

  mutating func stamp() -> RunAttempts.Moment {
    now.nanoseconds += 1
    return now
  }

  mutating func open(_ subject: RunAttempts.Subject, in items: ItemPath, below parent: Int) -> Int {
    let owner = entries[parent]
    let entry = open(subject, at: owner.node, on: owner.machine, root: owner.root, below: parent)
    entries[entry].items = items
    return entry
  }

  private mutating func open(
    _ subject: RunAttempts.Subject, at node: NodeID, on machine: MachineID, root: UInt64, below parent: Int?
  ) -> Int {
    let start = stamp()
    entries.append(
      .init(subject: subject, node: node, machine: machine, root: root, parent: parent, start: start, end: start))
    begun[machine, default: []].append(entries.count - 1)
    return entries.count - 1
  }

  mutating func close(_ entry: Int, as outcome: RunAttempts.Outcome) {
    guard entries[entry].outcome == .unfinished else { return }
    (entries[entry].end, entries[entry].outcome) = (stamp(), outcome)
  }

  private mutating func cutOff(_ machine: MachineID, isCrash: Bool) {
    lives[machine, default: 0] += 1
    for entry in (begun.removeValue(forKey: machine) ?? []).reversed() {
      let isCut = entries[entry].outcome == .unfinished || finishing.contains(entry)
      close(entry, as: .crashed)
      guard entries[entry].handler != nil else { continue }
      if isCut { note(.crashed, in: entry) }
      if isCrash, isCut || owesAcknowledgement(entries[entry]) { entries[entry].crash = now }
    }
  }

  /// A batch, a checkpoint or a periodic commit can put the acknowledgement long after the work.
  private func owesAcknowledgement(_ attempt: RunAttempts.Entry) -> Bool {
    attempt.outcome == .succeeded && attempt.message != nil && !attempt.isAcknowledged
      && graph[attempt.node].acknowledgement == .after && graph[attempt.node].work != .durable
  }

  // MARK: Observations

  private mutating func take(_ observation: WorkObservation, on machine: MachineID) {
    switch observation {
    case .arrived(let work, let number): arrive(work, number: number, on: machine)
    case .began(let work, let step):
      within(work, on: machine) { $0.begin(Site(work: work, step: step), in: $1) }
      settling = acting
    case .performed(let work, let step):
      within(work, at: step, on: machine) { $0.perform(Site(work: work, step: step), in: $1) }
    case .called(let work, let step, let request, let number):
      takeTurn(.working, Site(work: work, step: step))
      within(work, on: machine) { $0.call(Site(work: work, step: step), request, number: number, in: $1) }
    case .answered(let work, let step, let request): answer(request, of: step, work, as: .succeeded, on: machine)
    case .callFailed(let work, let step, let request, let reason):
      answer(request, of: step, work, as: RunAttempts.Outcome(reason), on: machine)
    case .ended(let work, let step): takeTurn(.recording, Site(work: work, step: step))
    case .strandFailed(let work, let step, let reason):
      endTry(of: step, work, as: RunAttempts.Outcome(reason), on: machine)
    case .timedOut(let work, let step): endTry(of: step, work, as: .timedOut, on: machine)
    case .control(let work, let step, .interrupted): endTry(of: step, work, as: .timedOut, on: machine)
    case .control(let work, let block, .blockFailed(let step, let reason)):
      endTry(of: step, work, as: RunAttempts.Outcome(reason), on: machine)
      within(work, on: machine) { $0.rollBack(Site(work: work, step: block), in: $1) }
    case .suspended(let work, let step): endTry(of: step, work, as: .failed, on: machine)
    case .retrying(let work, let step, let number):
      within(work, on: machine) { $0.retry(Site(work: work, step: step), number: number, in: $1) }
    case .effect(let effect) where graph[effect.step].verb.output != nil: messages.announced = effect
    case .effect(let effect): apply(effect.step, effect.unit, as: .succeeded, on: machine)
    case .row(let write) where write.outcome == .wrote && !reportsEffect(write.step):
      apply(write.step, write.unit, as: .succeeded, on: machine)
    case .deduplicated(let work, let step): apply(step, work, as: .succeeded, on: machine)
    case .outdated(let work, let step): apply(step, work, as: .failed, on: machine)
    case .finished(let work): finish(work, on: machine)
    case .failed(let work, let step, let reason): fail(work, at: step, reason, on: machine)
    case .aborted(let work): if let attempt = attempt(at: work, on: machine) { close(attempt, as: .failed) }
    case .rewound: cutOff(machine, isCrash: false)
    case .lock(let work, .taken): lockHolders[work] = .some(nil)
    case .stored(let trigger): store(trigger)
    case .delivered(let trigger, _): messages.deliver(trigger)
    case .parked(let trigger): park(trigger)
    case .acknowledged(let trigger):
      if let attempt = messages.lastAttempt(at: trigger) { entries[attempt].isAcknowledged = true }
    case .accepted, .replayed, .chose, .checkpointed, .checkpointStored, .outputAborted, .attached,
      .compensating, .waiting, .signalled, .signalTaken, .read, .row, .rowUpdated, .lock, .replied, .replyIgnored,
      .storedAgain, .control, .secondStart, .client,
      .leaseExpired, .passedOver, .dropped, .expired, .started, .due, .missed, .recovery:
      break
    }
  }

  private func reportsEffect(_ write: StepID) -> Bool {
    !graph[write].isTransition && graph.rowStorage(at: write) != .memory
  }

  // MARK: Attempts

  private mutating func arrive(_ work: WorkUnit, number: Int, on machine: MachineID) {
    guard !deployment.isTableJob(work.node) else { return }
    let record = messages.take(for: work, attempt: entries.count)
    let attempt = openAttempt(at: work, on: machine, below: record?.sender ?? caller(of: work, number: number))
    (entries[attempt].message, entries[attempt].number) = (record?.message, number)
    (acting, settling) = (attempt, attempt)
    if case .some(nil) = lockHolders[work] { lockHolders[work] = attempt }
  }

  private mutating func openAttempt(at work: WorkUnit, on machine: MachineID, below parent: Int?) -> Int {
    let attempt = open(.attempt(work.handler), at: work.node, on: machine, root: work.root, below: parent)
    entries[attempt].work = work.workID
    entries[attempt].items = work.items
    states[attempt] = Attempt(life: lives[machine] ?? 0)
    attemptsOfWork[work.whole, default: []].append(attempt)
    attemptsOfRoot[work.root, default: []].append(attempt)
    return attempt
  }

  /// Of several attempts at the same work: the one that acts, else the oldest that waits at the step, else the latest.
  func attempt(at work: WorkUnit, step: StepID? = nil, on machine: MachineID) -> Int? {
    guard let all = attemptsOfWork[work.whole], all.count > 1 else { return attemptsOfWork[work.whole]?.first }
    if let acting, entries[acting].machine == machine, all.lastIndex(of: acting) != nil { return acting }
    let recent = all.suffix(Self.mostOverlapping).filter { entries[$0].machine == machine }
    let waiting = recent.first { attempt in
      guard let step, let entry = states[attempt]?.tries[Site(work: work, step: step)] else { return false }
      return entries[entry].outcome == .unfinished
    }
    return waiting ?? recent.last { entries[$0].outcome == .unfinished } ?? recent.last
  }

  /// Keeps an endless redelivery from taking quadratic time.
  static let mostOverlapping = 32

  /// Records something that an attempt does. A durable run that has lost its worker gets a new attempt for it.
  mutating func within(
    _ work: WorkUnit, at step: StepID? = nil, on machine: MachineID, _ record: (inout Self, Int) -> Void
  ) {
    guard var attempt = attempt(at: work, step: step, on: machine) else { return }
    if states[attempt]?.life != lives[machine] ?? 0 {
      let (lost, first) = (entries[attempt], entries[attempt].resumes ?? attempt)
      attempt = openAttempt(at: work, on: machine, below: lost.parent)
      (entries[attempt].message, entries[attempt].number, entries[attempt].resumes) = (lost.message, lost.number, first)
      entries[attempt].items = lost.items
    }
    acting = attempt
    record(&self, attempt)
    // Compensations come after the failure, and are part of the attempt.
    if entries[attempt].outcome == .failed { entries[attempt].end = stamp() }
  }

  private mutating func finish(_ work: WorkUnit, on machine: MachineID) {
    // A replay comes to the end of a finished run again.
    guard let known = attempt(at: work, on: machine), entries[known].outcome != .succeeded else { return }
    within(work, on: machine) { recorder, attempt in
      recorder.commit(nil, in: attempt)
      recorder.close(attempt, as: .succeeded)
      recorder.finishing.append(attempt)
    }
  }

  private mutating func fail(_ work: WorkUnit, at step: StepID?, _ reason: FailureReason, on machine: MachineID) {
    if let step { endTry(of: step, work, as: RunAttempts.Outcome(reason), on: machine) }
    within(work, on: machine) { recorder, attempt in
      recorder.states[attempt]?.transactions = [:]
      guard reason == .killed else { return recorder.close(attempt, as: .failed) }
      for entry in attempt..<recorder.entries.count where recorder.entries[entry].parent == attempt {
        recorder.close(entry, as: .crashed)
      }
      recorder.close(attempt, as: .crashed)
    }
  }
}

extension WorkUnit {
  /// The same for all strands of an attempt.
  fileprivate var whole: WorkUnit { WorkUnit(node: node, handler: handler, root: root, path: path, trigger: trigger) }
}
