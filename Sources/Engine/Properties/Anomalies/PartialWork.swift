import MachineContract
import Primitives
import ProgressGraph

/// PARTIAL: some of a work's own effects stand, others do not exist, and no attempt ever finished.
///
/// Effects of a work are its own `write`, `effect`, `send` and `publish` on the path taken: not its calls, not undo,
/// else or on_error steps, not branches not taken. A durable run that aborted is judged as SAGA instead.
///
/// Once its trigger is gone, acknowledged, answered or never stored, a work whose own effects all stand is partial too
/// while one of its calls was not made or not answered: the tree below it is one unit, and nobody else would tell.
///
/// Work that may skip steps is partial while it `owesSteps`, whether or not an attempt finished.
///
/// What an external has half done is its own affair: outside of it there is a reply or none.
func partialWork(_ evidence: Evidence) -> [Anomaly] {
  var anomalies: [Anomaly] = []
  let skipping = evidence.catalogue.rows.skipping
  for index in evidence.ledger.works.indices
  where !evidence.ledger.works[index].isFinished || skipping.contains(evidence.ledger.works[index].unit.handler) {
    let work = evidence.ledger.works[index]
    guard !work.isAborted, !evidence.catalogue.isSingleEffect(work.unit.handler),
      evidence.graph[work.unit.node].kind != .external
    else { continue }
    if work.effects.isEmpty, work.rare.recognised.isEmpty { continue }
    let hasUnfinishedItem = evidence.hasUnfinishedItem(index)
    if skipping.contains(work.unit.handler), !hasUnfinishedItem, !evidence.owesSteps(work) { continue }
    let standing = evidence.standingEffects(ofWork: index)
    guard standing > 0,
      work.isFinished || hasUnfinishedItem || standing < evidence.catalogue.expectedEffects(of: work)
        || evidence.abandonsCalls(work)
    else { continue }
    let last = work.effects.map { evidence.ledger.effects[$0].lastAt }.max() ?? work.lastSeenAt
    let step = max(last, work.failedAt, work.interruptedAt)
    var anomaly = Anomaly(.partial, in: work.unit, count: standing, step: step)
    if work.isFinished { anomaly.reason = .restSkipped }
    anomaly.standing = evidence.names(ofEffects: work.effects.filter(evidence.stands))
    anomalies.append(anomaly)
  }
  return anomalies
}

extension Evidence {
  /// True when nothing triggers the work any more and a call on its path is still owed.
  fileprivate func abandonsCalls(_ work: WorkRecord) -> Bool {
    let isTimer = ledger.root(work.unit.root)?.timer?.isDurable == false && work.unit.trigger == work.unit.root
    let isAnswered = work.hasAnswered && work.parentCall.map { ledger.calls[$0].outcome == .answered } ?? false
    guard isTimer || isAnswered || ledger.isReleased(message: work.unit.trigger, for: work.unit.node),
      !isUnfinishedRun(work), !catalogue.hasRefused(work)
    else { return false }
    return owesCall(among: graph[work.unit.handler].steps, in: work)
  }

  private func owesCall(among steps: [StepID], in work: WorkRecord) -> Bool {
    steps.contains { step in
      if graph[step].when != nil && !work.begun.contains(step) { return false }
      if case .block(let block) = graph[step].verb {
        return !work.hasCaughtError(in: step) && owesCall(among: block.steps, in: work)
      }
      guard case .call(let call) = graph[step].verb else { return false }
      guard let record = work.calls.first(where: { ledger.calls[$0].step == step }) else { return true }
      switch ledger.calls[record].outcome {
      case .answered: return false
      case .pending: return call.isAwaited
      case .failed: return call.onError == .fail
      }
    }
  }

  /// How many distinct forward effects of this work exist and were not taken back.
  func standingEffects(ofWork index: Int) -> Int {
    let work = ledger.works[index]
    let applied = work.effects.lazy.filter { [self] in catalogue.index[ledger.effects[$0].step].role == .forward }
    let elsewhere = work.rare.recognised.reduce(0) { sum, step in
      let effects = catalogue.recognisedEffects[step.index]
      return sum + effects.count { own in !applied.contains { ledger.effects[$0].step == own } }
    }
    return applied.count { !isUndone[$0] } + elsewhere
  }
}

extension EffectCatalogue {
  /// How many effects of its own the work would have had, had it gone on along its path.
  func expectedEffects(of work: WorkRecord) -> Int {
    let path = WorkPath(work: work, isEnded: hasRefused(work))
    return count(graph[work.unit.handler].steps, on: path)
      - work.rare.outdated.count { index[$0].role == .forward && !graph[$0].isTransition }
  }

  /// True when the work came to a `fail` or `stop` step of its own: its path ends there.
  func hasRefused(_ work: WorkRecord) -> Bool {
    index.steps(of: work.unit.handler).contains { work.begun.contains($0) && endsPath($0, of: work) }
  }

  private func count(_ steps: [StepID], on path: WorkPath) -> Int {
    steps.reduce(0) { $0 + count($1, on: path) + count(branchesOfRow: $1, on: path) }
  }

  /// Of a read that no attempt has passed, the least is expected.
  private func count(branchesOfRow id: StepID, on path: WorkPath) -> Int {
    guard let branches = graph[id].row?.branches else { return 0 }
    let taken = branches.filter { $0.contains(where: path.work.begun.contains) }
    guard taken.isEmpty else { return taken.reduce(0) { $0 + count($1, on: path) } }
    return graph[id].readsRow && graph[id].when == nil ? branches.map { count($0, on: path) }.min() ?? 0 : 0
  }

  private func count(_ id: StepID, on path: WorkPath) -> Int {
    let step = graph[id]
    let hasBegun = path.work.begun.contains(id)
    // Whether a `when` matches is known only once the step began.
    if step.isTransition || !hasBegun && (step.when != nil || path.isEnded && !step.verb.isGroup) { return 0 }
    // With a key it is one effect, whichever strands do it.
    if step.verb.category == .effect, let key = step.verb.key, !freshKeys.contains(key) { return min(1, path.strands) }
    if step.verb.isEffectOrMessage { return path.strands }
    if hasControlEvents, !step.verb.arms.isEmpty { return count(armsOf: id, on: path) }
    var expected = 0
    for block in groupBlocks[id.index] {
      switch block.kind {
      case .alternative: return count(alternativesOf: id, on: path)
      case .transaction: expected += count(block.steps, on: path.ended(path.isEnded && !hasBegun))
      case .body where path.work.hasCaughtError(in: id):
        let causes = path.work.rare.control.errors.filter { $0.block == id }.map(\.cause)
        let passed = block.steps.filter { step in
          path.work.ended.contains(step) && !causes.contains { nestings[$0.index].contains(step) }
        }
        expected += count(passed, on: path.ended(true))
      case .body: expected += count(block.steps, on: path)
      case .strand:
        let strands = path.ended(path.isEnded || step.verb.join != .all).forked(step.verb.iterations ?? 1)
        expected += count(block.steps, on: strands)
      case .fallback, .compensation: break
      }
    }
    return expected
  }

  /// Each strand owes the arm of its last answer. Before that it owes the least, which is nothing if none has to run.
  private func count(armsOf id: StepID, on path: WorkPath) -> Int {
    let arms = graph[id].verb.arms.map(\.steps)
    let taken = path.work.rare.decisions.filter { $0.choose == id }.grouped(by: \.strand).compactMap(\.last?.option)
    let expected = arms.indices.reduce(0) { sum, arm in
      sum + count(arms[arm], on: path.with(strands: taken.count { $0 == arm }))
    }
    guard case .wait(let wait) = graph[id].verb, wait.otherwise.isEmpty else { return expected }
    let open = path.with(strands: max(0, path.strands - taken.count))
    return expected + (arms.map { count($0, on: open) }.min() ?? 0)
  }

  /// Each strand takes a branch of its own; of one that has not chosen the least is expected.
  private func count(alternativesOf id: StepID, on path: WorkPath) -> Int {
    let branches = groupBlocks[id.index].map(\.steps)
    let taken = branches.indices.filter { option in branches[option].contains { hasBegun($0, path.work.begun) } }
    var open = path.strands
    var expected = 0
    if path.strands > 1 {
      let decided = path.work.rare.decisions.filter { $0.choose == id }
      for option in taken {
        expected += count(branches[option], on: path.with(strands: decided.count { $0.option == option }))
      }
      open -= min(open, Set(decided.map(\.strand)).count)
    } else if !taken.isEmpty {
      return taken.reduce(0) { $0 + count(branches[$1], on: path) }
    }
    if path.isEnded || open == 0 { return expected }
    return expected + (branches.map { count($0, on: path.with(strands: open)) }.min() ?? 0)
  }

  /// True when this step or one inside it began: branches may announce only their leaves.
  func hasBegun(_ id: StepID, _ begun: IdentifierSet<StepID>) -> Bool {
    // Nested steps follow their parent.
    let inner = graph.steps[(id.index + 1)...].prefix { $0.parent.map { $0 >= id } ?? false }
    return begun.contains(id) || inner.indices.contains { begun.contains(StepID($0)) }
  }
}

/// How far a work came on its way, as far as its effects can be told from that.
private struct WorkPath {
  let work: WorkRecord
  /// A `fail` step, or a join that waits for some branches only, ended the path: steps that never began are not on it.
  var isEnded: Bool
  /// How many strands are on this part of the path.
  var strands = 1

  func ended(_ isEnded: Bool) -> WorkPath { WorkPath(work: work, isEnded: isEnded, strands: strands) }

  func with(strands: Int) -> WorkPath { WorkPath(work: work, isEnded: isEnded, strands: strands) }

  func forked(_ times: Int) -> WorkPath { with(strands: strands * times) }
}
