import GraphFile
import Primitives
import ProgressGraph
import Properties
import Results
import Spans

/// Judges which effects of a trigger stand and which are missing: ORPHAN, LOST, PARTIAL, SAGA and DIVERGE.
extension TriggerJudge {
  func findOrphans(_ effects: StandingEffects) {
    guard let orphan = facts.first(where: { $0.flags.contains(.orphaned) && $0.step.map(effects.stands) == true }),
      let handler = orphan.handler,
      !facts.contains(where: { $0.kind == .attempt && $0.handler == handler && $0.result == .succeeded })
    else { return }
    let steps = design.graph[handler].steps
    // A compensation or a successful retry may be among the missing spans.
    let isFinal =
      !design.catalogue.canUndo && design.businessKey == nil
      && design.index.callers(of: handler).allSatisfy {
        design.graph.retry(of: $0) == .times(0) && design[$0].passes == 1
      }
      && (!design.graph.startsTraces(handler) || steps.count == 1 && !design.graph[steps[0]].verb.isBlock)
    let deviation = Deviation.anomaly(.orphan, .node(design.graph[handler].node), handler, nil)
    add(deviation, orphan.root.certainty.union(isFinal ? [] : .refutable), orphan)
  }

  func findMissingSteps(_ effects: StandingEffects, acknowledged: [Fact]) {
    for attempts in facts.filter({ mayLackSteps($0, effects) }).groups(by: { UInt64($0.handler?.raw ?? .max) }) {
      guard let last = attempts.last, let handler = last.handler, let node = last.node,
        design.graph[node].kind != .external
      else { continue }
      let hasSucceeded = attempts.contains { $0.result == .succeeded }
      let (steps, isDurable) = (design.index.steps(of: handler), design.graph[node].work == .durable)
      let missing = steps.filter { isMissing($0, effects) }
      // A run may catch its failure, compensate, and return normally.
      let hasGivenUp =
        !missing.isEmpty && steps.contains { design.index[$0].role == .compensating && effects.isDone($0) }
      if isDurable, !hasSucceeded || hasGivenUp {
        findAbandonedRun(last, of: handler, effects)
        continue
      }
      guard let first = missing.first, attempts.contains(where: { $0.result != .unknown }) else { continue }
      var certainty = last.root.certainty.union(.absence)
      let hasBegun = steps.contains { design[$0].isMandatory && effects.isDone($0) }
      if !hasBegun, [.join, .replace].contains(design.graph[node].busy) {
        add(.secondStart(node), .absence, last)
        continue
      }
      // An earlier trigger with the same key may have done it, but a durable run is skipped only as a whole.
      let mayBeSkipped = isDurable ? !hasBegun : design.graph[node].work != .none || design[first].isProtected
      let delivery = acknowledged.first { $0.handler == handler }
      let mayBeParked = delivery?.channel.map { mayHideRejection(by: handler, in: $0) } ?? false
      if hasSucceeded && mayBeSkipped || mayBeParked || tally.steps[first.index].isGuessed {
        certainty.insert(.guessed)
      }
      let hasOwnEffect = steps.contains { design.graph[$0].verb.callee == nil && effects.stands($0) }
      let lacksOwnEffect = missing.contains { design.graph[$0].verb.callee == nil }
      if hasOwnEffect && (lacksOwnEffect || delivery != nil) || hasSucceeded && hasBegun {
        add(.anomaly(.partial, .node(node), handler, first), certainty, last)
      } else if let channel = delivery?.channel {
        add(.anomaly(.lost, .channel(channel), handler, first), certainty, last)
      } else if attempts.contains(where: isTakenAsDone) {
        add(.anomaly(.lost, .node(node), handler, first), certainty, last)
      }
    }
  }

  private func mayLackSteps(_ fact: Fact, _ effects: StandingEffects) -> Bool {
    guard fact.kind == .attempt, let handler = fact.handler, let node = fact.node else { return false }
    return design.graph[node].work == .durable || design.index.steps(of: handler).contains { isMissing($0, effects) }
  }

  private func isMissing(_ step: StepID, _ effects: StandingEffects) -> Bool {
    design[step].isMandatory && isVisible(step) && !effects.isDone(step)
  }

  private func mayHideRejection(by handler: HandlerID, in channel: ChannelID) -> Bool {
    Tracing.of(design.graph[channel].product).hidesRejections
      && design.graph.reader(handler, of: channel).deadLetters != nil
  }

  /// True if the caller got a success, or waits for no answer and so never learns of a failure.
  private func isTakenAsDone(_ attempt: Fact) -> Bool {
    guard attempt.result != .succeeded else {
      return !attempt.flags.isDisjoint(with: [.called, .top]) && tally.workingRoutes.contains(attempt.value)
    }
    guard attempt.flags.contains(.called), let handler = attempt.handler else { return false }
    return design.index.callers(of: handler).allSatisfy { step in
      if case .call(let call) = design.graph[step].verb { !call.isAwaited && !call.isReliable } else { false }
    }
  }

  private func isVisible(_ step: StepID) -> Bool { tally.steps[step.index].isSeen }

  private func findAbandonedRun(_ last: Fact, of handler: HandlerID, _ effects: StandingEffects) {
    // A declared group says which effects must agree.
    let groups = design.graph.expectations.allOrNone.filter { $0.contains { design.catalogue.reaches(handler, $0) } }
    let local = groups.filter { !design.catalogue.isSpread($0) }.joined()
    let isLeft = effects.standingNames.contains {
      design.catalogue.reaches(handler, $0) && (groups.isEmpty || local.contains($0))
    }
    guard isLeft else { return }
    add(.anomaly(.saga, .node(design.graph[handler].node), handler, nil), doubts, last)
  }

  func findSplitGroups(_ effects: StandingEffects) {
    guard !design.spreadGroups.isEmpty else { return }
    let standing = effects.standingNames
    for position in design.spreadGroups {
      let group = design.graph.expectations.allOrNone[position]
      let missing = group.filter { !standing.contains($0) && design.steps(doing: $0).contains(where: isVisible) }
      guard !missing.isEmpty, group.contains(where: standing.contains) else { continue }
      let isGuess = missing.allSatisfy { design.steps(doing: $0).contains { mayBeOutdated($0, effects) } }
      add(.anomaly(.saga, .group(position), nil, nil), isGuess ? doubts.union(.guessed) : doubts, facts[0])
    }
  }

  /// Spans do not tell a write that was rejected as an old version from an error that the handler ignored.
  private func mayBeOutdated(_ id: StepID, _ effects: StandingEffects) -> Bool {
    let step = design.graph[id]
    return step.verb.version != nil && !effects.isDone(id)
      && facts.contains { $0.kind == .attempt && $0.handler == step.handler && $0.result == .succeeded }
  }

  func findDivergence(_ effects: StandingEffects) {
    guard design.catalogue.hasDecisions || !design.graph.expectations.exclusive.isEmpty else { return }
    let standing = effects.standingNames
    for (position, group) in design.graph.expectations.exclusive.enumerated()
    where !design.isDecidedByTurns[position] && group.count(where: standing.contains) > 1 {
      add(.anomaly(.diverge, .exclusion(position), nil, nil), doubts, facts[0])
    }
    // A step that several branches have does not tell which one ran.
    let steps = effects.done.filter { step in
      effects.leavesEffect(step)
        && !design.index.steps(of: design.graph[step].handler).contains {
          $0 != step && design.isAlike($0, step)
        }
    }
    for choose in eachOnce(steps.flatMap(design.graph.nesting)) {
      guard case .choose(let decision) = design.graph[choose].verb, decision.loop == nil,
        Set(steps.compactMap { design.branch(of: choose, containing: $0) }).count > 1, bounds[choose] == 1
      else { continue }
      add(.anomaly(.diverge, .node(design[choose].node), design.graph[choose].handler, choose), doubts, facts[0])
    }
  }

  /// Of a judgement on all effects of the trigger.
  private var doubts: Certainty {
    facts.reduce(.absence) { $1.flags.contains(.applied) ? $0.union($1.root.certainty) : $0 }
  }
}
