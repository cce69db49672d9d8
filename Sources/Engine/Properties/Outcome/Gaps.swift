import MachineContract
import Primitives
import ProgressGraph

/// A place where the flow to some effects ended (docs/judge.md#a-missing-effect).
struct Gap {
  /// Of several copies of one record, the lowest state counts.
  enum State: Comparable {
    case parked, expired, stuck, skipped, lost, handled, ignored, told, unanswered, gaveUp, cancelled, superseded
    /// A dead letter whose consumer takes the work over.
    case forwarded

    /// Of the gaps before one effect, only those of the highest rank need an excuse.
    var rank: Int {
      switch self {
      case .skipped: 0
      case .forwarded: 1
      case .handled, .ignored: 2
      case .parked, .expired, .stuck, .lost, .told, .unanswered, .gaveUp, .cancelled, .superseded: 3
      }
    }
  }

  /// What did not happen.
  enum Omitted {
    /// The work of this handler never began, or never finished.
    case work(HandlerID)
    /// A step of the work at this position in `WorkLedger.works`.
    case step(StepID, work: Int)
  }

  var state: State
  /// Nil until the gap is recorded.
  var omitted: Omitted?
  /// The holder: the handler whose work determines the state, such as the outermost caller of a failed chain.
  var handler: HandlerID
  /// The holder's position in `WorkLedger.works`, or that of its caller if it never began.
  var work: Int?
  /// Its position in `WorkLedger.stored`, if the holder is a consumer.
  var record: Int?
  var step: EventStep
  var effects = IdentifierSet<NameID>()
  /// True at a step that a shared row guards, which any trigger may do for all.
  var isGuarded = false
  /// True in a branch that its `join` did not need.
  var isSpare = false
}

/// Finds the gaps of a settled run. Every state but `lost` needs evidence, so that what is not understood is reported.
struct Gaps {
  private let evidence: Evidence
  private var byRoot: [UInt64: [Gap]] = [:]
  /// The records of one send, by root and path: repeats, the copies of a topic's queues, and dead letters.
  private let copies: [SIMD2<UInt64>: [Int]]
  /// Indexed by work: the records that started it.
  private var records: [[Int]]
  /// Indexed by work, for unfinished work. Callers come first, so that a chain of calls is walked once.
  private var holders: [Gap?]
  /// The finished work that a fallback has parked, oldest first.
  private(set) var reruns: [Rerun] = []
  /// Root and handler of all work.
  private lazy var begunHandlers = Set(ledger.works.map { SIMD2($0.unit.root, UInt64($0.unit.handler.raw)) })

  private var ledger: WorkLedger { _read { yield evidence.ledger } }
  private var graph: Graph { _read { yield evidence.graph } }
  private var catalogue: EffectCatalogue { evidence.catalogue }

  init(_ evidence: Evidence) {
    self.evidence = evidence
    let stored = evidence.ledger.stored
    copies = Dictionary(grouping: stored.indices) { SIMD2(stored[$0].root, stored[$0].path) }
    records = Array(repeating: [], count: evidence.ledger.works.count)
    holders = Array(repeating: nil, count: records.count)
    for record in stored.indices { addGaps(ofRecord: record) }
    for work in records.indices { addGaps(ofWork: work) }
    let isBlocked = ledger.roots.contains { $0.work == nil } && !evidence.waiters.isEmpty
    for root in ledger.roots where root.work == nil {
      guard let handler = evidence.entryPoint(of: root) else { continue }
      let state = isBlocked && catalogue.queuedHandler(of: root) != nil ? .stuck : state(ofEntry: root)
      let gap = Gap(state: state, handler: handler, step: root.startedAt)
      add(gap, .work(handler), catalogue.flow.effects(of: handler, event: nil), to: root.root)
    }
  }

  subscript(root: UInt64) -> [Gap] { byRoot[root] ?? [] }

  /// The channel whose record the holder consumes.
  func channel(of gap: Gap) -> ChannelID? {
    (gap.record ?? gap.work.flatMap { records[$0].first }).map { ledger.stored[$0].channel }
  }

  /// The channels whose records led to this work or record, at whatever distance.
  func channels(above work: Int?, record: Int?) -> [ChannelID] {
    var channels: [ChannelID] = []
    var place = (work: work, record: record)
    for _ in 0...ledger.works.count {
      if let record = place.record ?? place.work.flatMap({ records[$0].first }) {
        let channel = ledger.stored[record].channel
        let sources = [channel] + graph[channel].subscriptions + catalogue.index.channels(parkingIn: channel)
        channels += copies(of: record).map(\.channel).filter(sources.contains)
        place = (origin(of: record)?.work, nil)
      } else if let call = place.work.flatMap({ ledger.works[$0].parentCall }) {
        place.work = ledger.calls[call].work
      } else {
        break
      }
    }
    return channels
  }

  private mutating func add(_ gap: Gap, _ omitted: Gap.Omitted, _ effects: IdentifierSet<NameID>, to root: UInt64) {
    var gap = gap
    gap.omitted = omitted
    gap.effects = effects
    byRoot[root, default: []].append(gap)
  }

  // MARK: Records

  private mutating func addGaps(ofRecord position: Int) {
    let record = ledger.stored[position]
    guard record.channel.index < graph.channels.count else { return }
    var unstarted: [Gap] = []
    for handler in catalogue.consumers(of: record) {
      if let work = ledger.workPosition(of: record, at: graph[handler].node, handler: handler) {
        records[work].append(position)
      } else {
        let state = state(ofRecord: position, for: handler)
        unstarted.append(Gap(state: state, handler: handler, record: position, step: record.seenAt))
      }
    }
    for queue in catalogue.index.subscribers(of: record.channel)
    where !copies(of: position).contains(where: { $0.channel == queue }) {
      unstarted += catalogue.index.consumers(of: queue).map {
        Gap(state: .stuck, handler: $0, record: position, step: record.seenAt)
      }
    }
    for gap in unstarted {
      add(gap, .work(gap.handler), catalogue.flow.effects(of: gap.handler, event: event(of: position)), to: record.root)
    }
  }

  private func state(ofRecord position: Int, for handler: HandlerID) -> Gap.State {
    let record = ledger.stored[position]
    let consumer = record.consumers.first { $0.node == graph[handler].node }
    if let consumer, consumer.parkedAt >= 0 { return state(ofDeadLetter: position, for: handler) }
    if consumer?.acknowledgedAt ?? never < 0, evidence.outlastsRetention(of: record) { return .expired }
    if consumer?.isDone == true { return .lost }
    guard evidence.waitingConsumers(of: record).contains(handler) else { return .skipped }
    return evidence.facts.missing.contains(record.message) ? .lost : .stuck
  }

  private func state(ofDeadLetter position: Int, for handler: HandlerID) -> Gap.State {
    let record = ledger.stored[position]
    let work = ledger.workPosition(of: record, at: graph[handler].node, handler: handler)
    let parked: Gap.State = work.map(evidence.isRejected) == true ? .skipped : .parked
    guard let queue = graph.reader(handler, of: record.channel).deadLetters else { return parked }
    if let letter = copies(of: position).first(where: { $0.channel == queue && $0.expiredAt >= 0 }) {
      return evidence.outlastsRetention(of: letter) ? .expired : .lost
    }
    let readers = catalogue.index.recipients(of: queue)
    guard !readers.isEmpty else { return evidence.isRead(queue) || graph[queue].keepsUnread ? parked : .lost }
    // An infrastructure file does not say what the consumer does.
    guard graph.isOnPlatform || !isDiscarded(position, by: readers) else { return .lost }
    let isTakenOver = evidence.hasTakeover(under: record.root) {
      $0.channel == record.channel && $0.message == record.message && $0.consumer == graph[handler].node
    }
    return isTakenOver ? .forwarded : parked
  }

  /// True if the consumers of a dead letter have finished, and left no effect.
  private func isDiscarded(_ record: Int, by readers: [HandlerID]) -> Bool {
    let works = copies(of: record).flatMap { letter in
      catalogue.consumers(of: letter).filter(readers.contains).compactMap {
        ledger.workPosition(of: letter, at: graph[$0].node, handler: $0)
      }
    }
    return !works.isEmpty
      && works.allSatisfy {
        ledger.works[$0].isFinished && ledger.works[$0].rare.recognised.isEmpty && evidence.effects(below: $0).isEmpty
      }
  }

  private func copies(of record: Int) -> some Sequence<StoredRecord> {
    let stored = ledger.stored
    return copies[SIMD2(stored[record].root, stored[record].path), default: []].lazy.map { stored[$0] }
  }

  private func origin(of record: Int) -> StoredRecord.Origin? { copies(of: record).first { $0.origin != nil }?.origin }

  private func event(of record: Int) -> NameID? {
    if let origin = origin(of: record) { return graph[origin.step].verb.event }
    guard case .channel(_, let event) = graph.entryPoint(ofRoot: ledger.stored[record].root)?.source else { return nil }
    return event
  }

  // MARK: Work

  private mutating func addGaps(ofWork position: Int) {
    let work = ledger.works[position]
    if !work.isFinished {
      let holder = holder(of: position)
      holders[position] = holder
      // Work with no forward step left may still have to undo something.
      add(holder, .work(work.unit.handler), IdentifierSet(), to: work.unit.root)
    }
    let event = records[position].first.flatMap(event)
    var done = IdentifierSet<StepID>()
    if catalogue.hasOperatorQueue, evidence.isParkedByFallback(position) {
      reruns.append(Rerun(work: work.unit, event: event))
    }
    for effect in work.effects { done.insert(catalogue.step(in: work, applying: ledger.effects[effect])) }
    for call in work.calls {
      let step = ledger.calls[call].step
      done.insert(step)
      guard ledger.calls[call].callees.isEmpty else { continue }
      // A second request joins the run of the first, which has gaps of its own.
      if ledger.calls[call].sharesRun, let callee = graph[step].verb.callee,
        begunHandlers.contains(SIMD2(work.unit.root, UInt64(callee.raw)))
      {
        continue
      }
      let effects = catalogue.flow.effects(of: step, hasBegun: true)
      add(gap(atCall: call, callee: nil), .step(step, work: position), effects, to: work.unit.root)
    }
    for step in catalogue.index.steps(of: work.unit.handler) where !done.contains(step) {
      if graph[step].isTransition, ledger.rows.has(position, step, .wrote) { continue }
      let hasBegun = work.begun.contains(step) || evidence.hasLeftFallback(at: step, in: position)
      let effects = catalogue.flow.effects(of: step, hasBegun: hasBegun)
      guard !effects.isEmpty, work.begun.contains(step) || catalogue.index.runs(step, for: event) else { continue }
      if work.rare.recognised.contains(step), !work.rare.outdated.contains(step), evidence.isKnown(step, in: work) {
        continue
      }
      add(gap(at: step, in: position), .step(step, work: position), effects, to: work.unit.root)
    }
  }

  private func gap(_ state: Gap.State, in work: Int) -> Gap {
    Gap(state: state, handler: ledger.works[work].unit.handler, work: work, step: ledger.works[work].lastSeenAt)
  }

  private func gap(at step: StepID, in work: Int) -> Gap {
    guard let state = evidence.state(of: step, in: work) else { return holders[work] ?? gap(.lost, in: work) }
    // The fallback of a consumer of dead letters is as visible as any other alert of its.
    let isAlert =
      state == .handled
      && records[work].contains { !catalogue.index.channels(parkingIn: ledger.stored[$0].channel).isEmpty }
    var gap = gap(isAlert ? .forwarded : state, in: work)
    gap.isSpare = state == .handled && graph.isLeftBehind(step)
    gap.isGuarded = catalogue.rows.guarded.contains(step)
    return gap
  }

  private func gap(atCall position: Int, callee: Int?) -> Gap {
    let record = ledger.calls[position]
    guard case .call(let call) = graph[record.step].verb else { preconditionFailure("only a call has a call record") }
    func atCallee(_ state: Gap.State) -> Gap {
      callee.map { gap(state, in: $0) }
        ?? Gap(state: state, handler: call.handler, work: record.work, step: record.calledAt)
    }
    if callee == nil, record.sharesRun, evidence.isKeyedByWork(record.step) { return atCallee(.superseded) }
    if evidence.isHeldByEngine(record) {
      return atCallee(evidence.facts.missing.contains(record.request) ? .lost : .stuck)
    }
    let isReleased = call.isAwaited ? record.outcome == .answered : ledger.works[record.work].isFinished
    return isReleased ? atCallee(.lost) : gap(at: record.step, in: record.work)
  }

  private func holder(of position: Int) -> Gap {
    let work = ledger.works[position]
    if evidence.isCancelled(work) { return gap(.cancelled, in: position) }
    if evidence.isUnfinishedRun(work) {
      if evidence.facts.missing.contains(work.unit.trigger) { return gap(.lost, in: position) }
      return gap(work.suspendedAt >= 0 ? .parked : .stuck, in: position)
    }
    if work.isAborted, records[position].isEmpty || evidence.isTakenOver(work) {
      // A caller that retries forever has not given up.
      guard let call = work.parentCall.map({ ledger.calls[$0] }),
        evidence.endlessWaits(of: call.work).contains(where: { $0.step == call.step })
      else { return gap(.gaveUp, in: position) }
      return gap(.stuck, in: call.work)
    }
    if !evidence.endlessWaits(of: position).isEmpty { return gap(.stuck, in: position) }
    if let state = records[position].map({ state(ofRecord: $0, for: work.unit.handler) }).min() {
      return gap(state, in: position)
    }
    if let call = work.parentCall { return gap(atCall: call, callee: position) }
    if graph[work.unit.handler].isVisit { return gap(.lost, in: position) }
    let root = ledger.root(work.unit.root).flatMap { $0.node == work.unit.node ? $0 : nil }
    return gap(root.map(state(ofEntry:)) ?? .lost, in: position)
  }

  private func state(ofEntry root: RootRecord) -> Gap.State {
    if let timer = root.timer { return timer.isDurable ? .stuck : .lost }
    guard let work = root.work.map({ ledger.works[$0] }) else { return .unanswered }
    if work.hasAnswered { return .lost }
    if evidence.toldFailed(root) != nil { return .told }
    return work.isInHand ? .stuck : .unanswered
  }
}
