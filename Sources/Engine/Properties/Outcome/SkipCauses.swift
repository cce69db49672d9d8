import MachineContract
import Primitives
import ProgressGraph

/// A branch that took work off its way to a goal. The work took it itself, or a callee did, whose answer stands for it.
struct SkipCause {
  /// Nil for the decision of a `choose` or a wait.
  let fork: Fork?
  /// The calls from the work down to the branch, and last the step with the branch.
  let steps: [StepID]
  /// False if the branch can only fail the attempt, so that another one may follow.
  let canEndWork: Bool
  /// True if the work did something instead, such as an effect, a message or a call.
  let hasActed: Bool
}

/// What a branch that leaves a step out means for the effects behind that step
/// (Tests/Engine/OutcomeTests/README.md#why-work-skipped-it).
enum Blame: Comparable {
  /// It leaves them to the attempt that wrote the row.
  case otherAttempt
  /// The row was written for another value, so they are lost.
  case otherValue
  /// An earlier attempt of this work wrote the row and never came to the step, so they are lost.
  case ownClaim
  /// No other attempt has written the row. This work does not owe them, but it says nothing about the others.
  case nothingToDo
  /// The design does not want them for this work.
  case declined

  var isLoss: Bool { self == .otherValue || self == .ownClaim }
}

extension Evidence {
  /// Nil if no recorded branch has left the step out. One decline outweighs all other causes.
  ///
  /// - Parameters:
  ///   - name: the missing effect; nil to ask only about the step.
  ///   - isHandled: whether an `on_error` above the work has acted on its failure.
  func blame(for name: NameID?, at step: StepID, in work: Int, item: ItemPath?, isHandled: Bool = false) -> Blame? {
    guard let paths = catalogue.paths else { return nil }
    let own = Lineage(root: ledger.works[work].unit.root, items: item ?? ledger.works[work].unit.items.positions)
    func blame(_ cause: SkipCause) -> Blame? {
      let decline: Blame? = cause.canEndWork ? .declined : nil
      guard let fork = cause.fork else { return decline }
      if isOwnClaim(cause, of: work, leadingOn: { paths.canFollow(step, write: $0) }) { return .ownClaim }
      if let name, isForOtherValue(fork, of: name, own) {
        return isRefused(name, own, at: fork, hasActed: cause.hasActed || isHandled) ? decline : .otherValue
      }
      guard let write = fork.writer, !isInputOfAttempt(write, to: cause, of: work) else {
        return cause.canEndWork ? .nothingToDo : nil
      }
      let writer = ledger.works[write.work.index].unit.handler
      let owesSame = catalogue.reach[writer.index].intersects(catalogue.flow.effects(of: step, hasBegun: true))
      return owesSame || descent(of: write, from: ledger.works[work].unit.handler) != nil ? .otherAttempt : decline
    }
    let way = paths.way(to: step)
    return causes(leaving: way, to: step, in: work, item: item).compactMap { cause in
      detours(before: cause, from: way, in: work, item: item).compactMap(blame).filter(\.isLoss).max() ?? blame(cause)
    }.max()
  }

  func metOwnClaim(before step: StepID, in work: Int, item: ItemPath?) -> Bool {
    hasMetWrite(work) && blame(for: nil, at: step, in: work, item: item) == .ownClaim
  }

  /// False if no branch of the work or its callees met a written row. Then none is a loss, which is quick to see.
  func hasMetWrite(_ position: Int) -> Bool {
    ledger.works[position].rare.forks.contains { $0.writer != nil || $0.rival != nil }
      || ledger.works[position].calls.contains {
        ledger.calls[$0].callees.contains { $0 > position && hasMetWrite($0) }
      }
  }

  /// True if the error that this step caught came from the work's own claim.
  func caughtOwnClaim(at catcher: StepID, before step: StepID, in work: Int, item: ItemPath?) -> Bool {
    guard let paths = catalogue.paths else { return false }
    let way = paths.way(to: step)
    return causes(leaving: way, to: step, in: work, item: item)
      .filter { graph.nesting(of: $0.steps[0]).contains(catcher) }
      .flatMap { [$0] + detours(before: $0, from: way, in: work, item: item) }
      .contains { isOwnClaim($0, of: work) { paths.canFollow(step, write: $0) } }
  }

  /// True if the work has failed at a row that an earlier attempt of its own wrote.
  func hasFailedAtOwnClaim(_ work: Int) -> Bool {
    guard let paths = catalogue.paths else { return false }
    let way = paths.way(through: ledger.works[work].unit.handler)
    return causes(leaving: way, to: nil, in: work, item: nil)
      .flatMap { [$0] + detours(before: $0, from: way, in: work, item: nil) }
      .contains { isOwnClaim($0, of: work) { paths.isOn(way, .accepted($0)) } }
  }

  // MARK: Finding the branches

  /// Of the branches that the attempts took at one step, the last counts.
  private func causes(leaving way: Way, to goal: StepID?, in position: Int, item: ItemPath?, success: Way? = nil)
    -> [SkipCause]
  {
    guard let paths = catalogue.paths, !way.isEmpty else { return [] }
    let work = record(of: position, item: item)
    let success = success ?? paths.way(through: work.unit.handler)
    lazy var hasActed = work.begun.elements.contains { step in
      let acts = graph[step].verb.isEffectOrMessage || graph[step].verb.callee != nil
      let followsGoal = goal.map { paths.isOn(paths.way(to: step), $0) } ?? false
      return acts && !graph.usesMemory(step) && !paths.isOn(way, step) && !followsGoal
    }
    let decisions = work.rare.decisions.filter { graph[$0.choose].verb.callee == nil }
      .grouped(by: \.choose).flatMap { $0.grouped(by: \.strand).compactMap(\.last) }
    let taken =
      work.lastForks.map { ($0.branch, Optional($0)) }
      + decisions.map { (Branch(at: $0.choose, option: $0.option), nil) }
    var found: [SkipCause] = []
    for (branch, fork) in taken where paths.leaves(way, branch) {
      // A decision between the goal and other work is not the cause of a failure that follows both.
      let isBetweenBranches = fork == nil && goal.map(graph.nesting)?.contains(branch.step) == true
      let canEndWork = paths.isOn(success, branch) || isBetweenBranches && !paths.isOn(success, branch.step)
      found.append(SkipCause(fork: fork, steps: [branch.step], canEndWork: canEndWork, hasActed: hasActed))
    }
    for call in calls(of: work).map({ ledger.calls[$0] }) where paths.isOn(way, call.step) {
      let (inner, innerSuccess) = (paths.way(below: call.step, on: way), paths.way(below: call.step, on: success))
      for callee in call.callees where callee > position {
        for cause in causes(leaving: inner, to: nil, in: callee, item: nil, success: innerSuccess) {
          found.append(
            SkipCause(
              fork: cause.fork, steps: [call.step] + cause.steps, canEndWork: cause.canEndWork,
              hasActed: cause.hasActed || hasActed))
        }
      }
    }
    return found
  }

  /// The branches at rows without which the work would not have come to the cause, such as the refused claim in whose
  /// `else` it lies. None if other work has decided by its write, as a cancellation does.
  private func detours(before cause: SkipCause, from way: Way, in work: Int, item: ItemPath?) -> [SkipCause] {
    guard let paths = catalogue.paths else { return [] }
    var places = cause.steps
    if let write = cause.fork?.writer {
      guard let descent = descent(of: write, from: ledger.works[work].unit.handler) else { return [] }
      if isInputOfAttempt(write, to: cause, of: work) { places += descent.steps }
    }
    return forks(below: work, item: item).filter { fork, _ in
      places.contains { paths.leads(fork.branch, to: $0, besides: way) }
    }.map { SkipCause(fork: $0, steps: $1, canEndWork: cause.canEndWork, hasActed: cause.hasActed) }
  }

  /// Those of the work and its callees, each with the steps that lead down to it.
  private func forks(below position: Int, item: ItemPath?) -> [(fork: Fork, steps: [StepID])] {
    let work = record(of: position, item: item)
    return work.lastForks.map { ($0, [$0.branch.step]) }
      + calls(of: work).map { ledger.calls[$0] }.flatMap { call in
        call.callees.filter { $0 > position }.flatMap { forks(below: $0, item: nil) }.map { ($0, [call.step] + $1) }
      }
  }

  // MARK: Whose write it was

  /// - Parameter leadingOn: whether the attempt that made this write still owed the goal.
  private func isOwnClaim(_ cause: SkipCause, of work: Int, leadingOn: (StepID) -> Bool) -> Bool {
    guard let fork = cause.fork, let write = fork.writer, write.lineage.root == ledger.works[work].unit.root,
      !graph.areSiblings(write.lineage.items, fork.items), leadingOn(write.step),
      let (attempt, steps) = descent(of: write, from: ledger.works[work].unit.handler)
    else { return false }
    return !comes(steps, before: cause.steps) && isEarlierAttempt(attempt, of: work, writing: write.step)
      && !isClosedByOtherWork(write, users: steps + cause.steps)
  }

  /// True if the work makes this write itself before the test, so that it only passes on a decision.
  private func isInputOfAttempt(_ write: RowWrite, to cause: SkipCause, of work: Int) -> Bool {
    guard let (attempt, steps) = descent(of: write, from: ledger.works[work].unit.handler) else { return false }
    return attempt.index == work && comes(steps, before: cause.steps)
  }

  /// The work of this handler that made the write or started its writer, and the steps from there down to the write.
  private func descent(of write: RowWrite, from handler: HandlerID) -> (attempt: WorkID, steps: [StepID])? {
    var (work, steps) = (write.work.index, [write.step])
    while ledger.works[work].unit.handler != handler {
      guard let (starter, step) = start(of: work), starter < work else { return nil }
      work = starter
      steps.insert(step, at: 0)
    }
    return (WorkID(work), steps)
  }

  /// The work and the step that called this work, or sent its record.
  func start(of work: Int) -> (work: Int, step: StepID)? {
    if let call = ledger.works[work].parentCall { return (ledger.calls[call].work, ledger.calls[call].step) }
    let record = ledger.storedRecord(of: ledger.works[work].unit.trigger)
    return record.flatMap { origin(of: ledger.stored[$0]) }.map { ($0.work, $0.step) }
  }

  /// Compares two descents from one handler, at the first step in which they differ.
  private func comes(_ write: [StepID], before test: [StepID]) -> Bool {
    guard let paths = catalogue.paths, let (one, other) = zip(write, test).first(where: { $0 != $1 }) else {
      return false
    }
    return paths.isOn(paths.way(to: other), one)
  }

  /// Other work of the same handler counts if it has not succeeded, as when a fallback or a sweep starts it again.
  private func isEarlierAttempt(_ attempt: WorkID, of work: Int, writing write: StepID) -> Bool {
    let owner = graph[write].row?.declared.flatMap { graph.rows[$0].owner }
    // Such a job loses a claim together with the attempt that made it.
    if owner.map(catalogue.rows.rewindingJobs.contains) == true { return false }
    guard attempt.index != work else { return true }
    // The votes of a count and the sides of a join have one request and one handler too.
    guard owner.map({ catalogue.isStream[$0.index] }) != true else { return false }
    let earlier = ledger.works[attempt.index]
    return !isUnfinishedRun(earlier) && (!earlier.isFinished || earlier.calls.contains { ledger.calls[$0].hasFailed })
  }

  /// True if a watchdog has given the work up since. One that only marks it as done has not.
  ///
  /// - Parameter users: steps of the handlers that have written or tested the claim.
  private func isClosedByOtherWork(_ claim: RowWrite, users: [StepID]) -> Bool {
    guard let row = graph[claim.step].row?.declared,
      let last = history(of: row, under: claim.lineage.root, item: claim.lineage.items)?.last,
      graph.expectations.ends.contains(where: { $0.row == row && $0.states.contains(last.state) })
    else { return false }
    return !users.map { graph[$0].handler }.contains { handler in
      last.writer.map { graph[$0.step].handler } == handler
        || catalogue.index.forwardSteps(of: handler).contains {
          graph[$0].row?.declared == row && graph[$0].row?.change == .set(last.state)
        }
    }
  }
}
