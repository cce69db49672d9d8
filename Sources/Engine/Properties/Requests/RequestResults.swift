import MachineContract
import Primitives
import ProgressGraph

/// Reads the result of each request from the outcome of a settled run (Tests/Engine/OutcomeTests/README.md#results).
final class RequestResults {
  private let outcome: Outcome
  private let excuses: Excuses
  /// By root. For lookup only.
  private let anomalies: [UInt64: [Anomaly]]
  private lazy var works = ledger.works.indices.reduce(into: LookupTable<UInt64, [Int]>()) { byRoot, work in
    byRoot.update(ledger.works[work].unit.root, default: []) { $0.append(work) }
  }
  private lazy var storedRoots = Set(ledger.stored.map(\.root))

  private var evidence: Evidence { outcome.evidence }
  private var ledger: WorkLedger { _read { yield outcome.evidence.ledger } }
  private var catalogue: EffectCatalogue { outcome.evidence.catalogue }
  private var graph: Graph { _read { yield outcome.evidence.graph } }

  init(_ outcome: Outcome, _ excuses: Excuses, anomalies: [Anomaly]) {
    self.outcome = outcome
    self.excuses = excuses
    // A repeat changes no result.
    let relevant = anomalies.filter { $0.code != .dup && $0.code != .orphan && !outcome.evidence.isCountedTwice($0) }
    self.anomalies = Dictionary(grouping: relevant, by: \.root)
  }

  /// One for each request.
  var groups: [RequestGroup] {
    // Most runs of a search end like this, and need no look at their gaps.
    let isClean =
      anomalies.isEmpty && evidence.unfinished.isEmpty && !evidence.isUndone.contains(true) && !catalogue.hasRows
      && !catalogue.hasControlEvents
      && ledger.calls(where: { $0.hasFailed || $0.callees.isEmpty }).isEmpty
      && !ledger.stored.contains { $0.expiredAt >= 0 || $0.consumers.contains { $0.droppedAt >= 0 } }
    let requests = outcome.rows.indices.filter { isRequest(ledger.roots[$0]) }
    return (requests.isEmpty ? Array(outcome.rows.indices) : requests).map { position in
      let root = ledger.roots[position]
      let row = outcome.rows[position]
      var all = row.remaining
      all.formUnion(row.owed)
      guard isClean, root.work != nil, all.count == row.remaining.count else { return examine(root, row) }
      return RequestGroup(outcome: answer(to: root), root: root.root, step: 0)
    }
  }

  private func isRequest(_ root: RootRecord) -> Bool {
    if let timer = root.timer { return catalogue.requests.timers.contains(timer.handler) || !root.effects.isEmpty }
    return root.work.map { !graph[ledger.works[$0].unit.handler].isRepair } ?? true
  }

  /// The outcome of the request if it is done.
  private func answer(to root: RootRecord) -> RequestOutcome {
    guard root.timer == nil, let entry = evidence.entryPoint(of: root), !graph[entry].isFiredByTimer else {
      return RequestOutcome(told: .nothing, isAccepted: true)
    }
    var told: Told =
      switch evidence.answer(to: root).0 {
      case .accepted: .ok
      case .failed: .error
      case .timedOut, .unanswered: .nothing
      }
    if told == .ok, let calls = root.work.map({ ledger.works[$0].calls }) {
      // A client that handles a terminal error has still been told of it.
      let isAnswered = calls.contains { ledger.calls[$0].outcome == .answered }
      if !isAnswered, calls.contains(where: { ledger.calls[$0].hasFailed }) { told = .error }
    }
    if !evidence.isOutside(entry), let work = root.work.map({ ledger.works[$0] }) {
      // A service hides the errors that it handles from its own caller.
      if work.hasAnswered || work.isFinished { told = .ok } else if work.lastAttemptFailed { told = .error }
    }
    return RequestOutcome(
      told: told, caller: graph[entry].node, isAccepted: told == .ok || storedRoots.contains(root.root))
  }

  private func examine(_ root: RootRecord, _ row: Outcome.Row) -> RequestGroup {
    var request = answer(to: root)
    let open = OpenWork(of: row, works: works[root.root] ?? [], anomalies[root.root] ?? [], excuses, evidence)
    let undone = root.effects.filter { evidence.isUndone[$0] }
    let isRefused = !request.isAccepted && root.effects.isEmpty && !open.hasMovedRow
    guard !open.isEmpty || !undone.isEmpty || isRefused else {
      if let parked = anomalies[root.root]?.first(where: { $0.code == .parked && !evidence.isDealtWith($0) }) {
        request.circumstance = .strayDeadLetter
        request.holder = parked.handler
        if case .channel(let channel) = parked.subject { request.channel = channel }
      }
      return RequestGroup(outcome: request, root: root.root, step: 0)
    }
    let standing = root.effects.filter { effect in
      evidence.stands(effect) && !catalogue.requests.carriers.contains(ledger.effects[effect].identity.name)
    }
    let hasEnded = open.isRecorded || !undone.isEmpty
    let left = hasEnded && !open.isHalfDone ? standing.filter { !isRecord($0) } : standing
    // A run may give up, and compensate, after all its effects have happened.
    let gap = open.gaps.min { $0.state < $1.state } ?? evidence.gaps[root.root].first { $0.state == .gaveUp }
    request.result =
      if gap?.state == .parked {
        .parked
      } else if open.isWaiting {
        .waiting
      } else if !left.isEmpty && (!open.isEmpty || open.isHalfDone)
        || open.hasStuckRow && (!request.isAccepted || !undone.isEmpty)
      {
        .partial
      } else if !undone.isEmpty {
        .undone
      } else if !request.isAccepted {
        .refused
      } else {
        open.isRecorded ? .failed : .lost
      }
    request.isDeclined = open.isDeclined
    request.holder = gap?.handler
    request.channel = gap.flatMap(channel)
    request.alsoParked = Array(parkedPlaces(of: open).dropFirst())
    request.circumstance = gap?.state == .expired ? .expired : gap?.state == .handled ? .fellBack : nil
    request.missing = open.missing.elements
    request.undone = evidence.names(ofEffects: undone)
    request.remaining = evidence.names(ofEffects: standing)
    let expiredRow = gap.flatMap { ExpiryCauses(evidence: evidence).row(behind: $0, under: root.root) }
    return RequestGroup(outcome: request, root: root.root, step: gap?.step ?? root.startedAt, expiredRow: expiredRow)
  }

  /// One for each action of an operator: a redrive serves all readers of its channel.
  private func parkedPlaces(of open: OpenWork) -> [RequestOutcome.ParkedPlace] {
    let places = open.gaps.filter { $0.state == .parked }.map {
      RequestOutcome.ParkedPlace(holder: $0.handler, channel: channel(holding: $0))
    }
    return places.grouped { [$0.channel?.index, $0.channel == nil ? $0.holder?.index : nil] }.map { $0[0] }
  }

  /// Nil for a durable run that is still open: its journal has the work.
  private func channel(holding gap: Gap) -> ChannelID? {
    guard let work = gap.work.map({ ledger.works[$0] }) else { return evidence.gaps.channel(of: gap) }
    guard !evidence.isUnfinishedRun(work) else { return nil }
    let outputs = work.effects.compactMap { graph[ledger.effects[$0].step].verb.output }
    return outputs.first { work.isFinished && catalogue.isOperatorQueue($0) } ?? evidence.gaps.channel(of: gap)
  }

  /// True for an effect that only records the request or its failure: no work is half done because it remains.
  private func isRecord(_ effect: Int) -> Bool {
    let record = ledger.effects[effect]
    let name = record.identity.name
    let isOwed = ledger.root(record.identity.root).flatMap(evidence.entryPoint).map { catalogue.reaches($0, name) }
    guard catalogue.index[record.step].role == .forward, isOwed != false else { return true }
    if case .effect = graph[record.step].verb { return false }
    return !catalogue.requests.listed.contains(name)
  }
}

extension Evidence {
  /// True for a counter that misses its `ends`, and would meet them if no work had repeated its `add`.
  fileprivate func isCountedTwice(_ anomaly: Anomaly) -> Bool {
    guard anomaly.reason == .rowStuck, case .row(let row, let state) = anomaly.subject,
      let history = history(of: row, under: anomaly.root, item: anomaly.lineage.items)
    else { return false }
    let writes = history.entries.compactMap { entry in entry.writer.map { ($0.work, $0.step, entry.items) } }
    let surplus = writes.grouped { [UInt64($0), UInt64($1.index), $2.raw] }.reduce(0) { sum, same in
      guard case .add(let amount) = graph[same[0].1].row?.change,
        graph.mostExecutions(of: same[0].1) == 1 || same[0].2 != .none
      else { return sum }
      return sum + Int(amount) * (same.count - 1)
    }
    let without = RowState(raw: Int32(clamping: Int(state.raw) - surplus))
    return graph.expectations.ends.contains { $0.row == row && $0.states.contains(without) }
  }

  /// How often each effect that a scenario counts was applied.
  var effectCounts: LookupTable<NameID, Int> {
    var counts = LookupTable<NameID, Int>()
    for name in catalogue.requests.counted {
      counts[name] = ledger.effects.indices.reduce(0) { $0 + (isNamed(name, $1) ? ledger.effects[$1].count : 0) }
    }
    return counts
  }
}
