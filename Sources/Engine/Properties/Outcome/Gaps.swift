import MachineContract
import Primitives
import ProgressGraph

/// A place where the flow to some effects ended (Tests/Engine/OutcomeTests/README.md#a-missing-effect).
struct Gap {
  /// Of several copies of one record, the lowest state counts.
  enum State: Comparable {
    case parked, expired, stuck, skipped, lost, handled, ignored, told, unanswered, gaveUp, cancelled, superseded
    /// A dead letter whose consumer takes the work over.
    case forwarded
    /// `busy` replaced the work, or joined it to another run. `Excuses.state` makes that superseded or given up.
    case displaced

    /// True if an `on_error` let a caller go on without the work.
    var isCaught: Bool { self == .handled || self == .ignored }

    /// Of the gaps before one effect, only those of the highest rank need an excuse.
    var rank: Int {
      switch self {
      case .skipped: 0
      case .forwarded: 1
      case .handled, .ignored: 2
      case .parked, .expired, .stuck, .lost, .told, .unanswered, .gaveUp, .cancelled, .superseded, .displaced: 3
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
  /// The item or turn that owes them.
  var items = ItemPath.none
  /// Why the work was taken for that of another value, if it was.
  var confusion: AnomalyReason?
  /// The row that made the work skip the step by losing a write, as a position in `Graph.rows`.
  var forgottenRow: Int?
  /// True at a step that a shared row guards, which any trigger may do for all.
  var isGuarded = false
  /// True in a branch that its `join` did not need.
  var isSpare = false
}

/// Finds the gaps of a settled run. Every state but `lost` needs evidence, so that what is not understood is reported.
struct Gaps {
  /// Its owner.
  private unowned let evidence: Evidence
  /// Those of the owner, which is slower to reach.
  private let ledger: WorkLedger
  private let catalogue: EffectCatalogue
  private var byRoot = LookupTable<UInt64, [Gap]>()
  /// By effect, the work of sweeps that has declined it.
  private var declines = LookupTable<NameID, [(lineage: Lineage, at: EventStep)]>()
  /// Indexed by work: the records that started it.
  private var records: [[Int]]
  /// Indexed by work, for unfinished work. Callers come first, so that a chain of calls is walked once.
  private var holders: [Gap?]
  /// The finished work that a fallback has parked, oldest first.
  private(set) var reruns: [Rerun] = []
  /// Nil unless a row has misled some work by losing a write.
  private var shadowOutputs: ShadowOutputs?
  private lazy var begun = evidence.begunWork()

  private var graph: Graph { @inline(__always) _read { yield catalogue.graph } }

  init(_ evidence: Evidence) {
    self.evidence = evidence
    ledger = evidence.ledger
    catalogue = evidence.catalogue
    let stored = evidence.ledger.stored
    records = Array(repeating: [], count: evidence.ledger.works.count)
    holders = Array(repeating: nil, count: records.count)
    for record in stored.indices { addGaps(ofRecord: record) }
    if ledger.shadows.hasMisled { shadowOutputs = ShadowOutputs(evidence, events: records.indices.map(event(of:))) }
    for work in records.indices where !evidence.hasJoinedRun(work) { addGaps(ofWork: work) }
    let isBlocked = ledger.roots.contains { $0.work == nil } && !evidence.waiters.isEmpty
    for root in ledger.roots where root.work == nil {
      guard let handler = evidence.entryPoint(of: root) else { continue }
      let state = isBlocked && catalogue.queuedHandler(of: root) != nil ? .stuck : state(ofEntry: root)
      let gap = Gap(state: state, handler: handler, step: root.startedAt)
      add(gap, .work(handler), catalogue.flow.effects(of: handler, event: nil), to: root.root)
    }
  }

  subscript(root: UInt64) -> [Gap] { byRoot[root] ?? [] }

  /// The gaps before an effect. One that was lost is only skipped once a later attempt has declined the effect.
  func open(before name: NameID, under root: UInt64) -> [Gap] {
    self[root].filter { $0.effects.contains(name) }.map { gap in
      var gap = gap
      let isLost = gap.state == .lost && gap.confusion == nil || gap.state == .ignored
      if isLost, isDeclined(name, for: Lineage(root: root, items: gap.items), after: gap.step) { gap.state = .skipped }
      return gap
    }
  }

  /// True if work that a sweep started for the same value has declined the effect since then.
  func isDeclined(_ name: NameID, for lineage: Lineage, after step: EventStep) -> Bool {
    guard let declines = declines[name], !catalogue.copied.contains(name) else { return false }
    return declines.contains { decline in
      let isSameValue = decline.lineage.root == lineage.root || catalogue.values.common.contains(name)
      return decline.at > step && isSameValue && !graph.areSiblings(decline.lineage.items, lineage.items)
    }
  }

  /// The channel whose record the holder consumes.
  func channel(of gap: Gap) -> ChannelID? {
    (gap.record ?? gap.work.flatMap { records[$0].first }).map { ledger.stored[$0].channel }
  }

  /// The event of the record that started the work.
  func event(of work: Int) -> NameID? { records[work].first.flatMap { evidence.event(of: ledger.stored[$0]) } }

  func shadowPaths(of work: Int, item: ItemPath?) -> [ShadowPath] {
    shadowOutputs?.paths(of: work, item: item, event: event(of: work), evidence) ?? []
  }

  /// The channels whose records led to this work or record, at whatever distance.
  func channels(above work: Int?, record: Int?) -> [ChannelID] {
    var channels: [ChannelID] = []
    var place = (work: work, record: record)
    for _ in 0...ledger.works.count {
      if let position = place.record ?? place.work.flatMap({ records[$0].first }) {
        let record = ledger.stored[position]
        let channel = record.channel
        let sources = [channel] + graph[channel].subscriptions + catalogue.index.channels(parkingIn: channel)
        channels += evidence.copies(of: record).map(\.channel).filter(sources.contains)
        place = (evidence.origin(of: record)?.work, nil)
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
    byRoot.update(root, default: []) { $0.append(gap) }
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
    where !record.isUncommitted && !evidence.copies(of: record).contains(where: { $0.channel == queue }) {
      unstarted += catalogue.index.consumers(of: queue).map {
        Gap(state: .stuck, handler: $0, record: position, step: record.seenAt)
      }
    }
    for var gap in unstarted {
      if catalogue.values.hasItems { gap.items = evidence.origin(of: record)?.items ?? .none }
      let effects = catalogue.flow.effects(of: gap.handler, event: evidence.event(of: record))
      add(gap, .work(gap.handler), effects, to: record.root)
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
    if let letter = evidence.copies(of: record).first(where: { $0.channel == queue && $0.expiredAt >= 0 }) {
      return evidence.outlastsRetention(of: letter) ? .expired : .lost
    }
    let readers = catalogue.index.recipients(of: queue)
    guard !readers.isEmpty else { return evidence.isRead(queue) || graph[queue].keepsUnread ? parked : .lost }
    // An infrastructure file does not say what the consumer does.
    guard graph.isOnPlatform || !isDiscarded(record, by: readers) else { return .lost }
    let isTakenOver = evidence.hasTakeover(under: record.root) {
      $0.channel == record.channel && $0.message == record.message && $0.consumer == graph[handler].node
    }
    return isTakenOver ? .forwarded : parked
  }

  /// True if the consumers of a dead letter have finished, and left no effect.
  private func isDiscarded(_ record: StoredRecord, by readers: [HandlerID]) -> Bool {
    let works = evidence.copies(of: record).flatMap { letter in
      catalogue.consumers(of: letter).filter(readers.contains).compactMap {
        ledger.workPosition(of: letter, at: graph[$0].node, handler: $0)
      }
    }
    return !works.isEmpty
      && works.allSatisfy {
        ledger.works[$0].isFinished && ledger.works[$0].rare.recognised.isEmpty && evidence.effects(below: $0).isEmpty
      }
  }

  // MARK: Work

  private mutating func addGaps(ofWork position: Int) {
    let work = ledger.works[position]
    if !work.isFinished {
      var holder = holder(of: position)
      holder.items = work.unit.items.positions
      holders[position] = holder
      // Work with no forward step left may still have to undo something.
      add(holder, .work(work.unit.handler), IdentifierSet(), to: work.unit.root)
    }
    var done = IdentifierSet<StepID>()
    if catalogue.hasOperatorQueue, evidence.isParkedByFallback(position) {
      reruns.append(Rerun(work: work.unit, event: event(of: position)))
    }
    for effect in work.effects { done.insert(catalogue.step(in: work, applying: ledger.effects[effect])) }
    for call in work.calls {
      done.insert(ledger.calls[call].step)
      if ledger.calls[call].callees.allSatisfy(evidence.hasJoinedRun) { addGap(atCall: call) }
    }
    for step in catalogue.stepsLeadingToEffects[work.unit.handler.index] {
      if catalogue.values.itemSteps[step.index].isEmpty {
        guard !done.contains(step) else { continue }
        let hasMovedRow = graph[step].isTransition && ledger.rows.hasWritten(position, at: step)
        if !hasMovedRow { addGap(at: step, in: position, item: nil) }
      } else {
        for item in evidence.items(owing: step, in: position)
        where !evidence.entry(at: step, in: position, item: item).facts.contains(.acted) {
          addGap(at: step, in: position, item: item)
        }
      }
    }
    if catalogue.values.canConfuseValues, work.isFinished { addConfusedGaps(ofWork: position) }
    if shadowOutputs != nil { addMissedVisits(after: position) }
  }

  /// For the scans that would have gone on with the work, had no row lost a write.
  private mutating func addMissedVisits(after position: Int) {
    for (visit, lineage, cause) in shadowOutputs?.missedVisits(after: position, evidence) ?? [] {
      let missing = catalogue.flow.effects(of: visit, event: nil).elements.filter {
        !evidence.isApplied($0, for: lineage)
      }
      guard missing.contains(where: evidence.isRequired) else { continue }
      var gap = gap(.lost, in: position)
      gap.items = lineage.items
      gap.forgottenRow = cause
      add(gap, .work(visit), IdentifierSet(missing), to: lineage.root)
    }
  }

  /// For work that did all its steps, and yet was taken for that of another value.
  private mutating func addConfusedGaps(ofWork position: Int) {
    let work = ledger.works[position]
    for write in catalogue.index.steps(of: work.unit.handler) {
      let names = evidence.effectsLeftToOthersRow(by: write, in: position)
      guard !names.isEmpty else { continue }
      var gap = gap(.lost, in: position)
      gap.confusion = .skipped
      add(gap, .step(write, work: position), IdentifierSet(names), to: work.unit.root)
    }
    // An external without steps recognises a key under the calling step.
    guard work.unit.items != .none, catalogue.isSingleEffect(work.unit.handler), let call = work.parentCall,
      let step = work.rare.recognised.first
    else { return }
    var gap = gap(.lost, in: position)
    gap.items = work.unit.items.positions
    gap.effects = IdentifierSet(catalogue.names[step.index])
    splitOffConfused(.keyShared, from: &gap, at: step, in: ledger.calls[call].work)
  }

  /// For a call that started no work.
  private mutating func addGap(atCall position: Int) {
    let call = ledger.calls[position]
    let root = ledger.works[call.work].unit.root
    var gap = gap(atCall: position, callee: nil)
    gap.items = call.items
    gap.effects = catalogue.flow.effects(of: call.step, hasBegun: true)
    // The run that it joins has gaps of its own.
    if call.sharesRun, let callee = graph[call.step].verb.callee {
      if begun.contains(BegunWork(handler: callee, lineage: Lineage(root: root, items: call.items))) { return }
      splitOffConfused(.runShared, from: &gap, at: call.step, in: call.work)
      if begun.contains(BegunWork(handler: callee, lineage: Lineage(root: root))) { return }
    }
    add(gap, .step(call.step, work: call.work), gap.effects, to: root)
  }

  /// - Parameter item: nil for a step that is in no `each` or loop with `by`.
  private mutating func addGap(at step: StepID, in position: Int, item: ItemPath?) {
    let work = evidence.record(of: position, item: item)
    let hasBegun =
      work.begun.contains(step) || evidence.hasLeftFallback(at: step, in: position, item: item)
      || catalogue.index[step].role == .fallback && work.isFinished
        && shadowPaths(of: position, item: item).contains { $0.row(withholding: step) != nil }
    let effects = catalogue.flow.effects(of: step, hasBegun: hasBegun)
    guard !effects.isEmpty else { return }
    let dependsOnEvent = catalogue.index[step].event != nil && !work.begun.contains(step)
    if dependsOnEvent, !catalogue.index.runs(step, for: event(of: position)) { return }
    var gap = gap(at: step, in: position, item: item)
    gap.items = work.unit.items.positions
    gap.effects = effects
    if work.rare.recognised.contains(step), !work.rare.outdated.contains(step) {
      // A message that was sent before has gaps of its own.
      let isRepeat =
        graph[step].verb.output != nil
        && catalogue.names[step.index].contains { evidence.isApplied($0, for: work.unit.lineage) }
      if !isRepeat { splitOffConfused(.keyShared, from: &gap, at: step, in: position) }
      if evidence.isKnown(step, in: work) { return }
    } else if work.isFinished && gap.state == .skipped || gap.state.isCaught {
      splitOffConfused(.skipped, from: &gap, at: step, in: position)
      if gap.state == .skipped, catalogue.rows.canForget { splitOffForgotten(from: &gap, at: step, in: position) }
      if gap.state == .skipped { noteDeclines(at: gap, of: step, in: position) }
    }
    if gap.state == .displaced {
      splitOff(
        gap.effects.elements.filter { evidence.isLostByJoining($0, at: step, in: work) }, as: .runShared, from: &gap,
        at: step, in: position)
    }
    if !gap.effects.isEmpty { add(gap, .step(step, work: position), gap.effects, to: work.unit.root) }
  }

  private mutating func noteDeclines(at gap: Gap, of step: StepID, in position: Int) {
    guard !catalogue.rows.flow.scans.isEmpty else { return }
    let starters = sequence(first: position) { [evidence] work in
      evidence.start(of: work).flatMap { $0.work < work ? $0.work : nil }
    }
    guard starters.contains(where: { graph[ledger.works[$0].unit.handler].isVisit }) else { return }
    let work = ledger.works[position]
    for name in gap.effects.elements
    where evidence.blame(for: name, at: step, in: position, item: gap.items) == .declined {
      declines.update(name, default: []) {
        $0.append((Lineage(root: work.unit.root, items: gap.items), work.finishedAt))
      }
    }
  }

  /// Moves the effects that another value's key or row has skipped to a gap of their own, which is lost.
  private mutating func splitOffConfused(_ reason: AnomalyReason, from gap: inout Gap, at step: StepID, in work: Int) {
    guard catalogue.values.canConfuseValues, reason == .skipped || gap.state == .lost || gap.state == .superseded else {
      return
    }
    let lineage = Lineage(root: ledger.works[work].unit.root, items: gap.items)
    let confused = gap.effects.elements.filter { name in
      guard !evidence.isApplied(name, for: lineage) else { return false }
      guard reason != .skipped else {
        guard evidence.isRequired(name), evidence.hasMetWrite(work) else { return false }
        return evidence.blame(for: name, at: step, in: work, item: gap.items, isHandled: gap.state == .handled)
          == .otherValue
      }
      return evidence.isKeyTooCoarse(at: step, for: name, lineage, isSharedOnPurpose: gap.state == .superseded)
    }
    splitOff(confused, as: reason, from: &gap, at: step, in: work)
  }

  /// Moves the effects that were skipped only because a row has lost a write to a gap of their own.
  private mutating func splitOffForgotten(from gap: inout Gap, at step: StepID, in work: Int) {
    guard let path = shadowPaths(of: work, item: gap.items).first(where: { $0.row(withholding: step) != nil }),
      let row = path.row(withholding: step)
    else { return }
    let root = ledger.works[work].unit.root
    let (lineage, isShared) = (Lineage(root: root, items: gap.items), gap.isGuarded && gap.items == .none)
    func exists(_ name: NameID) -> Bool {
      evidence.isApplied(name, for: lineage) || isShared && !evidence.effects(named: name).isEmpty
    }
    // A message that other work has sent has gaps of its own.
    if catalogue.names[step.index].first.map(exists) == true { return }
    let missing = gap.effects.elements.filter { !exists($0) }
    // Another way has led to all that its messages were for.
    let lacksOnlyMessages =
      missing.count < gap.effects.count
      && missing.allSatisfy { catalogue.requests.carriers.contains($0) && !evidence.isRequired($0) }
    guard !missing.isEmpty, !lacksOnlyMessages else { return }
    var forgotten = gap
    forgotten.state = path.isHandled ? .handled : .lost
    forgotten.forgottenRow = row
    add(forgotten, .step(step, work: work), IdentifierSet(missing), to: root)
    gap.effects = IdentifierSet(gap.effects.elements.filter { !missing.contains($0) })
  }

  private mutating func splitOff(
    _ confused: [NameID], as reason: AnomalyReason, from gap: inout Gap, at step: StepID, in work: Int
  ) {
    guard !confused.isEmpty else { return }
    var lost = gap
    (lost.state, lost.confusion, lost.isGuarded) = (.lost, reason, false)
    add(lost, .step(step, work: work), IdentifierSet(confused), to: ledger.works[work].unit.root)
    gap.effects = IdentifierSet(gap.effects.elements.filter { !confused.contains($0) })
  }

  private func gap(_ state: Gap.State, in work: Int) -> Gap {
    Gap(state: state, handler: ledger.works[work].unit.handler, work: work, step: ledger.works[work].lastSeenAt)
  }

  private func gap(at step: StepID, in work: Int, item: ItemPath?) -> Gap {
    guard let state = evidence.state(of: step, in: work, item: item) else {
      return holders[work] ?? gap(.lost, in: work)
    }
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
    return isReleased ? atCallee(.lost) : gap(at: record.step, in: record.work, item: record.items)
  }

  private func holder(of position: Int) -> Gap {
    let work = ledger.works[position]
    if evidence.isCancelled(work) { return gap(.cancelled, in: position) }
    if evidence.isUnfinishedRun(work) {
      if evidence.facts.missing.contains(work.unit.trigger) { return gap(.lost, in: position) }
      return gap(work.suspendedAt >= 0 ? .parked : .stuck, in: position)
    }
    if work.isDisplaced {
      let isKept = records[position].contains {
        [.parked, .stuck].contains(state(ofRecord: $0, for: work.unit.handler))
      }
      if !isKept { return gap(.displaced, in: position) }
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
