import Primitives
import ProgressGraph
import Properties
import Results
import Spans

/// Finds the anomalies of one trigger in its facts.
struct TriggerJudge {
  var facts: [Fact]
  let design: ObservedDesign
  let tally: Tally
  let bounds: ExecutionBounds
  let store: FactStore
  /// Added to the certainty of every finding.
  var doubt = Certainty.certain

  /// False saves the work of looking for what is absent.
  var isPromisedComplete: Bool { store.options.isComplete }

  func run() {
    findDuplicates()
    findRepeatsUnderNewKeys()
    findUncountedEffects()
    let effects = StandingEffects(facts, design)
    let messages = judgeMessages(effects)
    guard facts.contains(where: { $0.kind == .attempt || $0.kind == .delivery }) else { return }
    count()
    if let focus = tally.focus, facts.contains(where: { $0.place.trace == focus }) {
      tally.focusTraces = (tally.focusTraces + traces).withoutRepeats
    }
    findOrphans(effects)
    let runs = openRuns
    if isPromisedComplete { findOverdue(runs, effects) }
    guard !messages.isOpen, runs.isEmpty, !facts.contains(where: { $0.kind == .unfinished }) else {
      tally.openCount += 1
      if isPromisedComplete, facts.hasSeveralKeys { add(.openWithSeveralKeys, .absence, facts[0]) }
      return
    }
    guard isPromisedComplete else { return }
    guard !messages.isHidden else { return add(.hiddenWork, .absence, facts[0]) }
    findMissingSteps(effects, acknowledged: messages.acknowledged)
    findSplitGroups(effects)
    findDivergence(effects)
    if facts.hasSeveralKeys { findMissingWorkByKey(acknowledged: messages.acknowledged) }
  }

  func add(_ deviation: Deviation, _ certainty: Certainty, _ fact: Fact, seen: Int = 0, allowed: Int = 0) {
    tally.add(deviation, certainty.union(doubt), at: fact.place, traces: traces, seen: seen, allowed: allowed)
  }

  private var traces: [TraceID] {
    let first = facts.prefix(256).sorted { $0.time < $1.time }.map(\.place.trace)
    return first.withoutRepeats
  }

  private func count() {
    // Stray work belongs to a trigger that is counted with its send.
    guard facts.contains(where: { ($0.handler != nil || $0.step != nil) && (!$0.root.isStray || $0.businessKey != 0) })
    else { return }
    tally.triggerCount += 1
    guard let top = facts.first(where: { $0.flags.contains(.top) && isArrival($0) }), top.time > 0 else { return }
    tally.arrivalCount += 1
    tally.arrivalTime = (min(tally.arrivalTime.first, top.time), max(tally.arrivalTime.last, top.time))
    tally.arrivals[(top.time - tally.time.first) / 60_000_000_000, default: 0] += 1 / Double(max(1e-9, top.probability))
  }

  /// True for an attempt of the node at which the load starts, or of its callee if that node records nothing.
  private func isArrival(_ top: Fact) -> Bool {
    guard let start = design.graph.workflow.start, let handler = top.handler else { return false }
    guard isOnWorkingRoute(top) else { return false }
    if tally.nodes[start.index].hasSpans { return top.node == start }
    return design.stepsOfNode[start.index].lazy.compactMap { design.index.receivers(of: $0).first }.first == handler
  }

  func isOnWorkingRoute(_ attempt: Fact) -> Bool {
    attempt.handler.map { !design.alwaysShowsStep[$0.index] } == true || tally.workingRoutes.contains(attempt.value)
  }

  /// The first attempt of each durable run that has not ended.
  private var openRuns: [Fact] {
    var (begun, ended): ([Fact], [NodeID?]) = ([], [])
    for fact in facts where fact.kind == .attempt {
      guard let node = fact.node, design.graph[node].work == .durable else { continue }
      if !begun.contains(where: { $0.node == node }) { begun.append(fact) }
      if fact.result != .unknown, !fact.flags.contains(.interrupted), !ended.contains(node) { ended.append(node) }
    }
    return begun.filter { !ended.contains($0.node) }
  }

  /// A run that was cancelled or terminated has no span for its end.
  private func findOverdue(_ runs: [Fact], _ effects: StandingEffects) {
    for run in runs {
      guard let node = run.node, let handler = run.handler, !effects.hasAll(of: handler) else { continue }
      if run.time < store.latestStarts[handler.index] { add(.overdue(.node(node)), .absence, run) }
    }
  }

  // MARK: Duplicates

  private func findDuplicates() {
    guard hasEffectTwice else { return }
    // If the receiver has spans, they tell what became of a request that timed out.
    let applied = facts.filter {
      $0.flags.contains(.applied) && !$0.flags.contains(.setsState)
        && ($0.result == .succeeded || !hasRecordedReceiver($0))
    }
    for all in applied.groups(by: { UInt64($0.step.flatMap { design[$0].effect }?.raw ?? 0) }) where all.count > 1 {
      guard let step = all[0].step, let effect = design[step].effect, all.contains(where: { $0.result == .succeeded })
      else { continue }
      let isPerValue = all[0].flags.contains(.perValue)
      let bound = isPerValue ? 1 : bounds[effect]
      var found: (facts: [Fact], certainty: Certainty)?
      // Doubtful facts must not weaken what the others prove.
      for doubts in [Certainty.certain, .refutable, [.refutable, .guessed]] where found == nil {
        let usable = all.filter { doubts.isSuperset(of: $0.certaintyOfCount) }
        found = repeats(in: usable, bound: bound, byPath: !doubts.isEmpty || bound == 1).map { ($0, doubts) }
      }
      guard var found, let last = found.facts.max(by: { $0.time < $1.time }) else {
        let isRepeated =
          all.groups { mixed($0.path, UInt64($0.source)) }.contains { $0.count > 1 }
          || all.groups { mixed($0.businessKey, UInt64($0.source)) }.contains { $0.count > bound }
        if isRepeated { add(.askedAgain(effect), .certain, all[0]) }
        continue
      }
      // After a refund, another trigger may charge for the same order.
      if isPerValue, design.catalogue.canUndo { found.certainty.insert(.guessed) }
      let deviation = Deviation.anomaly(.dup, subject(of: effect), design.graph[effect].handler, effect)
      add(deviation, found.certainty, last, seen: found.facts.count, allowed: found.facts.count > bound ? bound : 1)
    }
  }

  /// False for nearly every trigger. A collision of two steps only costs time.
  private var hasEffectTwice: Bool {
    var seen: UInt64 = 0
    for fact in facts where fact.flags.contains(.applied) {
      let bit: UInt64 = 1 &<< UInt64(fact.step.flatMap { design[$0].effect }?.raw ?? 0)
      if seen & bit != 0 { return true }
      seen |= bit
    }
    return false
  }

  /// Notes the effects that may have been applied more often than the facts of the trigger show.
  private func findUncountedEffects() {
    guard facts.contains(where: { $0.kind == .failure || $0.root.isStray }) else { return }
    let hasKey = facts.contains { $0.businessKey != 0 }
    var found: [Deviation] = []
    for fact in facts where fact.flags.contains(.applied) && fact.flags.isDisjoint(with: [.protected, .perValue]) {
      guard let effect = fact.step.flatMap({ design[$0].effect }) else { continue }
      let isStray = fact.root.isStray && !hasKey
      let deviation: Deviation = isStray ? .outsideDelivery(effect) : .retriedAfterFailure(effect)
      guard !found.contains(deviation) else { continue }
      found.append(deviation)
      if isStray || facts.contains(where: { $0.kind == .failure && $0.step == effect }) {
        add(deviation, .certain, fact)
      }
    }
  }

  /// A retry may have made up a new business key, or may have gone on with the next order.
  private func findRepeatsUnderNewKeys() {
    let apart = facts.filter { $0.flags.contains(.countedApart) && !$0.flags.contains(.setsState) }
    for tries in apart.groups(by: \.path) {
      guard let other = tries.first(where: { $0.businessKey != tries[0].businessKey }),
        let effect = other.step.flatMap({ design[$0].effect }), bounds[effect] == 1
      else { continue }
      add(
        .anomaly(.dup, subject(of: effect), design.graph[effect].handler, effect), .guessed, other, seen: 2, allowed: 1)
    }
  }

  private func hasRecordedReceiver(_ fact: Fact) -> Bool {
    guard let step = fact.step, case let receiver = design[step].peer ?? design[step].node else { return false }
    return receiver != fact.node && tally.nodes[receiver.index].hasSpans
  }

  /// Finds more applications than the design leads to, or two of which one repeats the other.
  private func repeats(in applied: [Fact], bound: Int, byPath: Bool) -> [Fact]? {
    // The caller and the server may both have a span for one application.
    for alike in applied.groups(by: { UInt64($0.source) }) + [applied.filter { $0.flags.contains(.entry) }]
    where alike.count > 1 {
      let unprotected = alike.filter { !$0.flags.contains(.protected) }
      // A key protects only against a repeat under the same field.
      let keyed = alike.filter { $0.flags.contains(.protected) && keyField(of: $0) != 0 }.groups(by: keyField)
      if unprotected.count + keyed.count > bound { return unprotected + keyed.map { $0[0] } }
      guard byPath else { continue }
      for tries in alike.groups(by: \.path) where tries.count > 1 {
        if tries.allSatisfy({ !$0.flags.contains(.protected) }) { return tries }
        let keys = tries.filter { $0.value != 0 }.groups(by: \.value)
        if keys.count > 1, bound == 1 { return keys.map { $0[0] } }
      }
    }
    return nil
  }

  /// One more than the name of the key of a write or effect; 0 if it has none.
  private func keyField(of fact: Fact) -> UInt64 {
    guard let step = fact.step, design.graph[step].verb.ownEffect != nil, design.graph[step].verb.version == nil,
      design.graph[design[step].node].kind != .stream
    else { return 0 }
    return design.graph[step].verb.key.map { UInt64($0.raw) + 1 } ?? 0
  }

  func subject(of step: StepID) -> AnomalySubject {
    let verb = design.graph[step].verb
    return verb.ownEffect.map { .effect($0) } ?? verb.output.map { .channel($0) }
      ?? .node(design[step].peer ?? design[step].node)
  }
}

extension [Fact] {
  /// In the order of their keys.
  func groups(by key: (Fact) -> UInt64) -> [[Fact]] {
    guard let least = first.map(key) else { return [] }
    if dropFirst().allSatisfy({ key($0) == least }) { return [self] }
    let keys = map(key)
    var groups: [[Fact]] = []
    var previous: UInt64?
    for position in indices.sorted(by: { keys[$0] < keys[$1] }) {
      if keys[position] != previous { groups.append([]) }
      groups[groups.count - 1].append(self[position])
      previous = keys[position]
    }
    return groups
  }
}
