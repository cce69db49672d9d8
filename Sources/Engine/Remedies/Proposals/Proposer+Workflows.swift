import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// Remedies for second starts, deadlines, and expectations that hold at every moment.
extension Proposer {
  /// Proposals to let a second start wait. None for a node whose `replace` is its way to cancel a run.
  var waitingStarts: [Proposal] {
    nodes.compactMap { id in
      let node = graph[id]
      let hasCancellation =
        node.busy == .replace
        && node.handlers.contains { handler in
          !index.steps(of: handler).contains { graph[$0].verb.hasSideEffect }
        }
      guard node.busy != .wait, !hasCancellation, let field = node.serial else { return nil }
      var change = Change(.busy, node.name, [.set(["nodes", node.name, "serial", "busy"], to: "wait")])
      change.assumption = Assumption(
        "new work for one `\(clipped(graph[field]))` may wait until the open run has ended",
        ask: "may new work for one `\(clipped(graph[field]))` wait until the open run has ended?")
      return [change]
    }
  }

  func keepingEarlySignals(at step: StepID) -> Change? {
    guard case .wait(let wait) = graph[step].verb, wait.early == .dropped else { return nil }
    return set("early", "kept", on: step, .earlySignals)
  }

  /// Proposals to record the decisions behind an answer on which a suspect branches, so that a retry gets the same one.
  var recordedAnswers: [Proposal] {
    steps.filter { !graph[$0].verb.arms.isEmpty }.compactMap { graph[$0].verb.callee }.map { callee in
      let node = graph[graph[callee].node]
      return index.steps(of: callee).compactMap { step in
        guard case .choose(let choose) = graph[step].verb, choose.isRecorded == nil, node.work != .durable else {
          return nil
        }
        var change = set("recorded", "true", on: step, .recorded)
        change.assumption = Assumption(
          "the real `\(clipped(node.name))` stores its decision before it acts, and repeats it",
          ask: "can `\(clipped(node.name))` store its decision before it acts, and repeat it?")
        return change
      }
    }
  }

  /// A node without a journal stores each decision under the id of its request, and a retry reads it from there.
  var storedDecisions: [Proposal] {
    nodes.filter { graph[$0].work != .durable && [.agent, .service, .function].contains(graph[$0].kind) }.map { node in
      graph[node].handlers.flatMap(index.steps).flatMap { step -> Proposal in
        guard case .choose(let choose) = graph[step].verb, choose.isRecorded == nil, index.changesSomething(step) else {
          return []
        }
        var change = set("recorded", "true", on: step, .recorded)
        change.assumption = Assumption(
          "the real `\(clipped(graph[node].name))` stores its decision before it acts, and repeats it",
          ask: "can `\(clipped(graph[node].name))` store its decision before it acts, and repeat it?")
        return [change] + keys(toRepeat: [step])
      }
    }
  }

  /// Edits that raise each `within` that passes before one of its calls can be answered.
  var longerDeadlines: Proposal {
    let bounded = coupling.wiring.calls.filter { $0.isAwaited && nodes.contains($0.from) }
    return bounded.grouped { graph.deadlineOwner(of: $0.step) }.compactMap { calls in
      let needed = calls.compactMap { coupling.slowest.answer[$0.callee.index] }.reduce(SimDuration.zero, +)
      guard let owner = graph.deadlineOwner(of: calls[0].step), needed > graph.shortestDeadline(of: owner) else {
        return nil
      }
      return set("within", .duration(needed.withMargin), on: owner, .timeouts)
    }
  }

  /// For each `always` between two effects, proposals to move the step of its `if` behind that of its `then`.
  var preconditions: [Proposal] {
    graph.expectations.implies.flatMap { implication -> [Proposal] in
      guard implication.isAlways, !implication.isNegated, case .effect(let early) = implication.condition,
        case .effect(let required) = implication.consequence
      else { return [] }
      let targets = steps(leadingTo: required)
      return steps(leadingTo: early).compactMap { step in
        // Within one list, the step keeps its conditions, retries and error handling.
        guard let target = siblings(of: step).first(where: { $0 > step && targets.contains($0) }) else { return nil }
        return [Change(.precondition, subject(of: step), [.move(graph.part(step), behind: graph.part(target))])]
      }
    }
  }

  /// The steps that have this effect, call a handler that has it, or contain such a step.
  private func steps(leadingTo effect: NameID) -> [StepID] {
    let own = graph.stepIDs.filter { index.effectNames(of: graph[$0]).contains(effect) }
    return eachOnce((own + own.flatMap { index.callers(of: graph[$0].handler) }).flatMap(graph.nesting))
  }

  /// The list that has the step.
  func siblings(of step: StepID) -> [StepID] { index.block(around: step)?.steps ?? graph[graph[step].handler].steps }

  /// True if the caller branches on the call's answer, or has steps for its error. An edit must not bypass them.
  func handlesOutcome(of call: StepID) -> Bool {
    let fallbacks = graph.catchers(of: call).flatMap(graph.blocks(of:)).filter { $0.kind == .fallback }
    return !graph[call].verb.arms.isEmpty || fallbacks.contains { !$0.steps.isEmpty }
  }
}
