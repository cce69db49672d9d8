import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results

/// Picks, among the ancestors of an anomaly, the events at which its run left the usual path.
struct DecidingEvents {
  typealias Link = CausalChain.Link

  private let anomaly: AnomalyReport
  private let events: AnomalyEvents
  private let hasFault: Bool
  private let graph: CausalGraph
  /// Ascending, without the anomaly's last event.
  private let ancestors: [Int]
  /// Nil if the anomaly consists of events that happened.
  private let unfinished: UnfinishedWork?
  /// The refused writes, and the reads after which work has ended early. One stands for its repetitions.
  private var guards: [Int] = []

  private var trace: [TraceEvent] { graph.trace }
  private var reason: AnomalyReason? { anomaly.account?.reason }
  /// True if something has turned the work from its path. The usual changes of a status before that are no news.
  private var isDiverted: Bool {
    hasFault || !guards.isEmpty || ancestors.contains { trace[$0].detail == .failure(.terminal) && isUnfinished($0) }
  }

  init(of anomaly: AnomalyReport, _ events: AnomalyEvents, hasFault: Bool, in graph: CausalGraph) {
    self.anomaly = anomaly
    self.events = events
    self.hasFault = hasFault
    self.graph = graph
    let roots = Set(([anomaly.origin?.root] + events.standing.map { graph.trace[$0].root }).compactMap { $0 })
    let lacksWork = events.last == nil && ![.contradiction, .preconditionMissing].contains(anomaly.account?.reason)
    unfinished = lacksWork ? UnfinishedWork(behind: anomaly, of: roots, in: graph) : nil
    let ends = [events.last, events.rival].compactMap { $0 } + events.standing + (unfinished?.ends ?? [])
    ancestors = graph.ancestors(of: ends).filter { $0 != events.last }
    guards = findGuards()
  }

  var links: [Link] {
    let endings = endings
    // The last attempt at a call says how many there were.
    let counted = Set(endings.map { trace[$0.position].site })
    let troubles = troubles.filter {
      !trace[$0.position].isOne(of: .retrying) || !counted.contains(trace[$0.position].site)
    }
    let changes = effects + handover + reopening + recount + rowResets + rowAccesses
    return (changes + blamed + decisions + troubles + endings + loop + blocker + turns)
      .grouped { Identity(position: $0.position, role: $0.role) }.map { $0[0] }
  }

  private struct Identity: Hashable {
    let position: Int
    let role: Link.Role
  }

  /// Equal for the repetitions of an event.
  private struct Series: Hashable {
    let verb: UInt8
    let place: Edge.End?
    let subject: TraceEvent.Subject?
    let detail: TraceEvent.Detail?

    init(_ event: TraceEvent) {
      verb = event.verb.tag
      place = event.place
      subject = event.subject
      detail = event.count > 0 || event.isRepeat ? nil : event.detail
    }
  }

  /// One link for each series, at its first event.
  private func links(_ positions: [Int], rank: Link.Rank = .essential) -> [Link] {
    positions.grouped { Series(trace[$0]) }.map { Link(position: $0[0], count: $0.count, rank: rank) }
  }

  // MARK: Effects and rows

  private var effects: [Link] {
    let isAboutRow = anomaly.code == .state || anomaly.account?.row != nil
    // A write that leaves a row as it was says nothing.
    let changes = events.standing.indices.filter {
      $0 == 0 || Series(trace[events.standing[$0]]) != Series(trace[events.standing[$0 - 1]])
    }.map { events.standing[$0] }
    let latest = changes.grouped { trace[$0].subject }.compactMap(\.last).sorted()
    let shown = reason == .rowCycles ? changes.prefix(3) : (isDiverted ? latest : changes).suffix(isAboutRow ? 4 : 1)
    let standing = shown.map { Link(position: graph.origin(ofWrite: $0), rank: isAboutRow ? .cause : .standingEffect) }
    let start = ancestors.first { trace[$0].isOne(of: .started) && trace[$0].root == anomaly.origin?.root }
    return [events.rival.map(graph.origin), anomaly.code == .ooo ? start : nil].compactMap {
      $0.map { Link(position: $0) }
    } + standing
  }

  /// The message by which unfinished work has set off an effect that stays.
  private var handover: [Link] {
    guard anomaly.code == .saga else { return [] }
    let path = graph.ancestors(of: events.standing, isDirect: true)
    return links(path.filter { trace[$0].isOne(of: .sent, .published) && isUnfinished($0) }.suffix(1), rank: .cause)
  }

  /// The write by which the first of two requests in conflict, after its own effect, has let the second pass a guard.
  private var reopening: [Link] {
    guard anomaly.code == .diverge, let last = events.last, let rival = events.rival,
      trace[last].root != trace[rival].root
    else { return [] }
    let transitions = ancestors.filter { trace[$0].root == trace[last].root && trace[$0].isOne(of: .movedRow) }
    let earlier = transitions.compactMap { graph.parents[$0].dependency }
    return links(earlier.filter { $0 > rival && trace[$0].root == trace[rival].root }.suffix(1))
  }

  /// The first work on the way to the anomaly that a counter has counted twice.
  private var recount: [Link] {
    let counts = ancestors.filter { trace[$0].counterValue != nil }
    let repeats = counts.grouped { trace[$0].links.work }.flatMap { $0.dropFirst() }
    // Each test scans the trace.
    for second in repeats.prefix(16) {
      guard let first = trace.earlierCount(repeatedBy: trace[second]) else { continue }
      return [Link(position: first), Link(position: second)]
    }
    return []
  }

  /// The last time that each row was forgotten, with the write that this undid and the step that then missed it.
  private var rowResets: [Link] {
    let resets = ancestors.filter { trace[$0].resetsRow }.grouped { Series(trace[$0]) }.compactMap { $0.last }
    return resets.flatMap { reset -> [Link] in
      let next = ancestors.first { graph.parents[$0].dependency == reset && trace[$0].attempt != nil }
      let write = sequence(first: reset) { graph.parents[$0].dependency }.first { trace[$0].writesRow }
      let around = [write, next].compactMap { $0 }
      // A replay usually repairs a rollback.
      let isRollback = trace[reset].isOne(of: .rowRolledBack)
      return [Link(position: reset, rank: isRollback ? .cause : .essential)]
        + around.map { Link(position: $0, rank: isRollback ? .context : .cause) }
    }
  }

  /// The guards that turned work away, the reads on which the anomaly's events rest, and the writes that decided them.
  private var rowAccesses: [Link] {
    var reads = [events.last, events.rival].compactMap { $0.flatMap { lastRead(before: $0) } }
    // If the second attempt began after the first had acted, what the first read does not matter.
    if let rival = events.rival, let read = reads.first, read > rival { reads = [read] }
    if anomaly.code == .state {
      reads += events.standing.suffix(2).compactMap { action in
        lastRead(before: action).flatMap { !isDiverted || isOvertaken($0, before: action) ? $0 : nil }
      }
    }
    // The request has checked the row earlier, and another has changed it since.
    let checks = guards.filter { trace[$0].isOne(of: .writeRefused) }.compactMap { refusal in
      lastRead(before: refusal, ofSameRow: true).flatMap { isOvertaken($0, before: refusal) ? $0 : nil }
    }
    let overtaking = ancestors.filter { write in
      reads.contains { $0 < write && overtakes(write, $0) } && trace[write].step != events.last.map { trace[$0].step }
    }
    let writes = guards.compactMap { graph.parents[$0].dependency } + overtaking.prefix(anomaly.code == .dup ? 0 : 2)
    return (guards + checks + reads + writes).map { Link(position: $0, rank: .cause) }
  }

  private func lastRead(before action: Int, ofSameRow: Bool = false) -> Int? {
    graph.ancestors(of: [action], isDirect: true).last {
      (trace[$0].readsRow || trace[$0].isOne(of: .scanned)) && (!ofSameRow || trace[$0].isAbout(sameAs: trace[action]))
    }
  }

  private func overtakes(_ write: Int, _ read: Int) -> Bool {
    trace[write].writesRow && trace[write].isAbout(sameAs: trace[read]) && trace[write].owner != trace[read].owner
  }

  private func isOvertaken(_ read: Int, before action: Int) -> Bool { (read..<action).contains { overtakes($0, read) } }

  private func findGuards() -> [Int] {
    // Each test of a repeat scans the trace, and a poller reads thousands of times.
    let lastReads = unfinished == nil ? [] : ancestors.filter { trace[$0].readsRow }.suffix(16)
    let refusals = ancestors.filter { position in
      guard trace[position].readsRow else {
        return trace[position].isOne(of: .writeRefused) && isUnfinished(position) && !isHarmless(refusal: position)
      }
      guard graph.next(after: position)?.verb != .stopped else { return isUnfinished(position) }
      return lastReads.contains(position) && trace.isIdleRepeat(read: position)
    }
    // Work that ignores its error counts as done, so no other work would have repeated it.
    let swallowing = ignoredErrors.map { trace[$0].links.work }
    return links(refusals.filter { swallowing.isEmpty || swallowing.contains(trace[$0].links.work) }).map(\.position)
  }

  /// True if the same request has made this very change, and the refused work goes on or another path has finished.
  private func isHarmless(refusal: Int) -> Bool {
    guard trace[refusal].links.isAlreadySet, let write = graph.parents[refusal].dependency,
      trace[write].root == trace[refusal].root
    else { return false }
    let goesOn = graph.next(after: refusal)?.isOne(of: .stopped, .failed, .branchFailed) == false
    return goesOn || !isUnfinished(write) && trace[write].site != trace[refusal].site
  }

  // MARK: Decisions

  private func isUnfinished(_ position: Int) -> Bool {
    trace[position].links.work.map { unfinished?.ids.contains($0) == true } ?? false
  }

  /// The branch or the stale write that a check has blamed.
  private var blamed: [Link] {
    guard let condition = anomaly.origin?.condition else { return [] }
    let all = trace.indices.filter { position in
      let event = trace[position]
      return event.isOne(of: .chose) && event.object == condition.branch
        || event.isOne(of: .overwrote) && condition == .overwrites(row: event.object)
    }
    guard let shown = all.first(where: { trace[$0].root == anomaly.origin?.root }) ?? all.first else { return [] }
    // The write may have a line already.
    let told = (effects + rowAccesses).map(\.position) + [events.last].compactMap(\.self)
    let isTold = trace[shown].isOne(of: .overwrote) && told.contains { trace[$0].step == trace[shown].step }
    return isTold ? [] : [Link(position: shown)]
  }

  /// What lets work disappear or run twice without an error.
  private var decisions: [Link] {
    let runs = ancestors.filter { trace[$0].isOne(of: .journaled) }.grouped { trace[$0].links.work }
    // Some tests scan the trace, and the thousandth round of a loop is like the first.
    let candidates = ancestors.grouped { Series(trace[$0]) }.flatMap {
      $0.count > 16 ? Array($0.prefix(8) + $0.suffix(8)) : $0
    }.sorted()
    // A fault or a refused write already says why the effect is missing.
    let isExplained = hasFault || guards.contains { trace[$0].isOne(of: .writeRefused) }
    let choices = ancestors.filter { isDecidingChoice($0, isExplained: isExplained) }
    let heldLock = ancestors.last { reason == .lockHeld && trace[$0].isOne(of: .locked) }
    return links(candidates.filter(decides) + runs.compactMap { $0.dropFirst().first } + [heldLock].compactMap { $0 })
      + links(choices, rank: .context).suffix(2) + slowAttempt
  }

  /// The last turns of an agent, and the last answers, on the way to the anomaly.
  private var turns: [Link] {
    let isWrongPath = reason == .forbiddenEffect || reason == .preconditionMissing
    let all = ancestors.filter { position in
      let event = trace[position]
      return event.takesAnswer || event.isOne(of: .chose) && (event.count > 0 || isWrongPath)
    }
    let distinct = all.grouped { "\(trace[$0].object) \(trace[$0].count)" }.map { $0[0] }
    let late = ancestors.filter { trace[$0].isOne(of: .willBeAnsweredLate) }.suffix(1)
    return (late + distinct.suffix(3).reversed()).map { Link(position: $0, rank: .context) }
  }

  private func decides(_ position: Int) -> Bool {
    let event = trace[position]
    if event.isOne(of: .lockExpired, .storedAgain, .redriven, .resumedRun, .rerun, .caught, .deadlinePassed) {
      return true
    }
    if event.isOne(of: .requeued) { return true }
    // Of two requests in conflict, the second may pass for a repeat of the first.
    if event.isOne(of: .deduplicated), let rival = events.rival, trace[rival].root != event.root { return true }
    if event.isOne(of: .storedUncommitted) {
      return !trace[position...].contains { $0.isEffect && $0.links.message == event.links.message }
    }
    guard let unfinished, anomaly.code != .orphan else { return false }
    if event.isOne(of: .discarded, .expired, .passedOver, .timerMissed, .joinedRun, .serverStoredStart) { return true }
    if event.isOne(of: .skippedRecord, .skippedUnprocessed, .abandoned) { return true }
    if event.isOne(of: .sentUnconfirmed) { return trace.isNeverStored(position) }
    if event.isOne(of: .called) {
      return event.links.isEarly && graph.receiver(of: event).map(unfinished.ids.contains) != false
    }
    guard isUnfinished(position) else { return false }
    if event.isOne(of: .acknowledged) { return event.links.isEarly && needsRedelivery(after: position) }
    if event.isOne(of: .replied) { return isEarlyReply(position) }
    if event.isOne(of: .deduplicated, .attached) { return reason == .keyShared || reason == .runShared }
    if event.isOne(of: .stopped) {
      // The guard that turned it away has a link of its own.
      return graph.parents[position].previous.map { !trace[$0].readsRow && !trace[$0].isOne(of: .writeRefused) } ?? true
    }
    return event.isOne(of: .compensating, .skipped)
  }

  /// False if the work has come to an end that a second delivery would not change.
  private func needsRedelivery(after acknowledgement: Int) -> Bool {
    guard let work = trace[acknowledgement].links.work else { return false }
    let later = trace[acknowledgement...]
    let steps = later.filter { $0.links.work == work && !$0.isAboutRecord }
    return steps.isEmpty || later.contains { $0.links.interrupted.contains(work) }
      || steps.contains { $0.isOne(of: .failed, .timedOut) && $0.detail != .failure(.terminal) }
  }

  /// A journal keeps the work of a durable node, however early that replies.
  private func isEarlyReply(_ position: Int) -> Bool {
    guard let work = trace[position].links.work,
      !ancestors.contains(where: { trace[$0].links.work == work && trace[$0].isOne(of: .journaled) })
    else { return false }
    return reason == .repliedEarly
      || graph.next(after: position).map { !$0.isOne(of: .unlocked, .sent, .published) }
        ?? trace[position...].contains { $0.links.interrupted.contains(work) }
  }

  /// A branch that declines the work, or that lacks the effect which nothing else has prevented.
  private func isDecidingChoice(_ position: Int, isExplained: Bool) -> Bool {
    guard unfinished != nil, trace[position].isOne(of: .chose) else { return false }
    let rest = graph.rest(after: position).prefix { !$0.isOne(of: .chose) }
    return rest.contains { $0.detail == .failure(.terminal) || $0.isOne(of: .stopped) }
      || !isExplained && !rest.contains { anomaly.account?.effects.contains($0.object) == true }
  }

  private var slowAttempt: [Link] {
    let expiry = ancestors.first { trace[$0].isOne(of: .leaseExpired) }
    guard !hasFault, let expiry, let latest = graph.parents[expiry].dependency,
      graph.rest(after: latest).contains(where: { $0.step > trace[expiry].step })
    else { return [] }
    return [Link(position: latest, role: .slowAttempt, rank: .cause)]
  }

  // MARK: Failures and repeats

  /// The failures, and the retries, redeliveries and restarts that answer them.
  private var troubles: [Link] {
    var own = ancestors
    if let last = events.last, let rival = events.rival {
      // What led to both of two effects does not explain why there are two.
      let shared = Set(graph.ancestors(of: [last])).intersection(graph.ancestors(of: [rival]))
      own.removeAll(where: shared.contains)
    }
    let repeats = own.filter(repeatsWork).grouped { Series(trace[$0]) }.compactMap { series -> Link? in
      let last = series[series.count - 1]
      let count = series.count > 1 && isEndless(last) ? .max : max(1, trace[last].count - 1)
      return count == .max || !isCompensating(at: series[0])
        ? Link(position: series[0], count: count, rank: .cause) : nil
    }
    // Of several ways in which one call fails, the first is enough.
    let failures = own.filter(beginsFailure).grouped { [trace[$0].node, trace[$0].links.callee ?? trace[$0].object] }
      .map { $0[0] }
    let parkings = own.filter { trace[$0].isOne(of: .parked, .suspended) }
    return repeats + links(parkings, rank: .context)
      + failures.enumerated().map { Link(position: $1, rank: $0 == 0 ? .cause : .laterFailure) }
  }

  private func isCompensating(at position: Int) -> Bool {
    unfinished != nil
      && trace[..<position].contains { $0.isOne(of: .compensating) && $0.owner == trace[position].owner }
  }

  private func repeatsWork(_ position: Int) -> Bool {
    let event = trace[position]
    if event.isOne(of: .delivered) { return event.count > 1 || isReplay(position) }
    guard event.isOne(of: .restarted) else { return event.isOne(of: .retrying, .rewound, .blockRestarted) }
    if ancestors.contains(where: { trace[$0].isOne(of: .abandoned) && trace[$0].place == event.place }) { return false }
    // A restart also makes a channel redeliver, which has a link of its own.
    return (ancestors + [events.last].compactMap { $0 }).contains {
      graph.parents[$0].trigger == position && trace[$0].place == event.place && !trace[$0].isAboutRecord
        && trace[$0].root != nil
    }
  }

  /// A job that restarts gets the records since its checkpoint again, and their channel does not count that.
  private func isReplay(_ delivery: Int) -> Bool {
    let parents = graph.parents[delivery]
    guard let restart = parents.trigger, let earlier = parents.previous else { return false }
    let isConsumerRestart = trace[restart].isOne(of: .restarted) && trace[restart].place != trace[delivery].place
    return isConsumerRestart && trace[earlier].isOne(of: .delivered)
  }

  private func isEndless(_ last: Int) -> Bool {
    let event = trace[last]
    guard unfinished != nil, !trace[last...].contains(where: { $0.isOne(of: .recoveryBegan) }) else { return false }
    let earlier = trace[..<last].reversed().filter { $0.links.work == event.links.work }
    let isActivity = earlier.first?.verb == .blockFailed
    let activitySteps = isActivity ? earlier.dropFirst().prefix { $0.site != event.site } : []
    return !trace[last...].contains { later in
      guard later.links.work == event.links.work else { return false }
      if event.isOne(of: .delivered) { return later.isOne(of: .acknowledged, .parked, .discarded, .expired) }
      // The steps of an activity have sites of their own, and run in each of its attempts.
      if activitySteps.contains(where: { $0.site == later.site }) { return false }
      return later.site != event.site || later.isOne(of: .receivedReply, .suspended, .failed, .caught)
    }
  }

  /// False for a failure that only passes another one on.
  private func beginsFailure(_ position: Int) -> Bool {
    let event = trace[position]
    let parents = graph.parents[position]
    if event.isOne(of: .gaveUp) {
      if graph.next(after: position)?.verb == .interrupted { return false }
      return parents.trigger.map { !trace[$0].isOne(of: .repliedError, .failed, .shed, .refusedAsBusy) } ?? true
    }
    if event.isOne(of: .failed), event.detail == .failure(.replaced) { return true }
    guard event.isOne(of: .failed, .branchFailed, .blockFailed) else {
      return event.isOne(of: .shed, .timedOut, .unserializable, .deadlocked, .refusedAsBusy)
    }
    return !trace[..<position].reversed().prefix { $0.step == event.step }.contains {
      $0.kind == .failure && $0.links.work == event.links.work && !$0.isOne(of: .writeRefused, .repliedError)
    }
  }

  /// The calls of unfinished work that have failed for good.
  private var finalErrors: [Int] {
    ancestors.filter { trace[$0].isOne(of: .gaveUp) && isUnfinished($0) && !isHandledLater($0) }
  }

  private var ignoredErrors: [Int] {
    finalErrors.filter { position in
      !graph.rest(after: position).contains {
        $0.isOne(of: .failed, .branchFailed, .stopped, .compensating, .suspended)
      }
    }
  }

  /// The errors that were ignored, and the last caller that could have tried again.
  private var endings: [Link] {
    let ignored = ignoredErrors
    var found = links(ignored).map { Link(position: $0.position, role: .ignoredError) }
    if let last = finalErrors.last, ignored.last != last, trace[last].detail != .failure(.terminal),
      graph.next(after: last)?.verb != .stopped,
      !ancestors.contains(where: {
        $0 > last && trace[$0].isAboutRecord && trace[$0].links.work == trace[last].links.work
          && !trace[$0].isOne(of: .acknowledged)
      })
    {
      let call = trace[..<last].last { $0.site == trace[last].site && $0.owner == trace[last].owner && $0.count > 0 }
      found.append(Link(position: last, role: .lastAttempt(call?.count ?? 1), rank: .cause))
    }
    return found
  }

  /// True for a failed call that is retried, or whose error goes to a block or comes from an interruption.
  private func isHandledLater(_ failure: Int) -> Bool {
    graph.next(after: failure)?.isOne(of: .retrying, .blockFailed, .interrupted) == true
  }

  // MARK: Work that never ends, or never starts

  private var loop: [Link] {
    guard reason == .endless else { return [] }
    // The run ends as soon as it is known to be endless, which can be after one round.
    let sent = ancestors.filter { trace[$0].isOne(of: .sent, .published, .called) }.dropFirst()
    let messages = sent.filter { !trace[$0].isOne(of: .called) }
    return links(messages.isEmpty ? Array(sent) : messages).map { Link(position: $0.position, role: .loop) }
  }

  private var blocker: [Link] {
    unfinished?.blocker.map { [Link(position: $0, role: .blocker)] } ?? []
  }
}
