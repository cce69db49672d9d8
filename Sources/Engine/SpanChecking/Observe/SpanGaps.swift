import CouplingAnalysis
import GraphFile
import Observing
import Primitives
import ProgressGraph
import Properties
import Results
import Spans
import Text

/// What the spans cannot tell, and whether they contradict the promise that they are complete.
struct SpanGaps {
  private typealias Gap = SpanReport.Gap

  private let analysis: SpanAnalysis
  private let sources: SourceMap
  private let contradictions: [String]

  init(_ analysis: SpanAnalysis, _ sources: SourceMap, isWhole: Bool) {
    (self.analysis, self.sources) = (analysis, sources)
    let tally = analysis.tally
    let reasons = [
      (tally.orphanCount > 0, counted(tally.orphanCount, "span lacks its", "spans lack their") + " parent"),
      (tally.danglingLinkCount > 0, counted(tally.danglingLinkCount, "link leads", "links lead") + " nowhere"),
      (tally.hasDroppedLinks, "a span has dropped links"), (tally.isSampled, "`traceState` has a sampling threshold"),
      (!isWhole || tally.oversizedCount > 0, "a part of the input was not read"),
    ]
    contradictions = reasons.filter(\.0).map(\.1)
  }

  var isComplete: Bool { analysis.options.isComplete && contradictions.isEmpty }

  var all: [SpanReport.Gap] {
    guard tally.triggerCount > 0 else {
      let reason = tally.spanCount == 0 ? "there are no spans" : "no span stands for a handler of the design"
      return oversized.isEmpty
        ? [Gap("everything", reason, isBlocking: true)] + promise.filter(\.isBlocking) : oversized
    }
    let general = Gap("STALE, OVERLOAD", "spans do not show them")
    let limits = graph.expectations.ridesOut.isEmpty ? [] : [Gap("`rides_out`", "spans do not show outages")]
    return promise + unfinishedWork + oversized + unknownStatements + unnamedSends + invisibleEffects + uncountedEffects
      + orders
      + rows + forbiddenEffects + controlFlow + tasks + joins + limits + [general]
  }

  private var tally: Tally { analysis.tally }
  private var design: ObservedDesign { analysis.design }
  private var graph: Graph { design.graph }

  private var promise: [Gap] {
    let codes = "LOST, STUCK, PARTIAL, SAGA, DIVERGE"
    guard analysis.options.isComplete else {
      return [Gap(codes, "they need --complete"), Gap("repeats", "sampling and crashes can hide them")]
    }
    guard isComplete else {
      return [Gap(codes, "--complete is withdrawn: \(enumerated(contradictions))", isBlocking: true)]
    }
    return tally.openCount == 0
      ? [] : [Gap(counted(tally.openCount, "trigger"), "work was still open when the spans end")]
  }

  private var unfinishedWork: [Gap] {
    func gap(_ deviation: Deviation, _ reason: String) -> Gap? {
      guard let found = tally.occurrences(of: deviation, isComplete: isComplete)?.all else { return nil }
      let example = found.examples.first.map { ", as in trace \($0.place.trace.text)" } ?? ""
      return Gap(counted(found.count, "trigger"), reason + example, isBlocking: !expected.isEmpty || forbidsMissingWork)
    }
    let hidden = gap(.hiddenWork, "the work on a message is in a batch, or not below its delivery")
    let shared = gap(.openWithSeveralKeys, "it has several business keys, and the work for one was still open")
    return [hidden, shared].compactMap(\.self)
      + graph.channelIDs.compactMap {
        gap(.overdue(.channel($0)), "a message of `\(graph[$0].name)` has only failed or waited")
      }
      + graph.nodeIDs.compactMap {
        gap(.overdue(.node($0)), "a run of `\(graph[$0].name)` has not ended, although a later one has")
      }
      + graph.nodeIDs.compactMap {
        gap(.secondStart($0), "`\(graph[$0].name)` did no work; spans do not show whether another run took its place")
      }
  }

  /// Such a statement may be an expected write, or its repeat.
  private var unknownStatements: [Gap] {
    let writes = expected.flatMap(design.steps).filter { if case .write = graph[$0].verb { true } else { false } }
    return graph.nodeIDs.flatMap { node in
      Deviation.Obstacle.allCases.compactMap { obstacle in
        let reason =
          switch obstacle {
          case .notUnderstood: "not understood"
          case .tooLong: "too long (the limit for a span is \(DatabaseStatement.limits))"
          case .lacksSavepoint: "a rollback to a savepoint that no span identifies"
          }
        let isBlocking = writes.contains { design[$0].node == node }
        return gap(.unknownStatement(node, obstacle), "database statement", of: node, reason, isBlocking: isBlocking)
      }
    }
  }

  /// Such a message may lead to an expected effect once more.
  private var unnamedSends: [Gap] {
    let isBlocking = !expected.isEmpty
    return graph.nodeIDs.compactMap {
      gap(.unnamedSend($0), "send", of: $0, "no destination is named", isBlocking: isBlocking)
    }
  }

  private func gap(_ deviation: Deviation, _ noun: String, of node: NodeID, _ reason: String, isBlocking: Bool) -> Gap?
  {
    guard let found = tally.occurrences(of: deviation, isComplete: isComplete)?.all else { return nil }
    let example = found.examples.first.map { ", as in trace \($0.place.trace.text)" } ?? ""
    let advice =
      deviation == .unknownStatement(node, .lacksSavepoint)
      ? "record its `SAVEPOINT` with the name" : "name or ignore the span under `spans`"
    return Gap(
      "\(counted(found.count, noun)) of `\(graph[node].name)`",
      "\(reason)\(example); \(advice)", isBlocking: isBlocking)
  }

  private var oversized: [Gap] {
    let reason = "over the limit of \(SpanAnalysis.largestGroup) spans, or on a long cycle of messages"
    return tally.oversizedCount == 0 ? [] : [Gap(counted(tally.oversizedCount, "trace"), reason, isBlocking: true)]
  }

  /// The names that a written expectation needs to be visible. What happens only after a failure may well be absent.
  private var expected: [NameID] {
    let all = graph.expectations
    let names = all.once + all.eventually + all.allOrNone.joined()
    let optional = (all.atMostOnce + all.exclusive.joined()).filter { name in
      design.steps(doing: name).allSatisfy { graph[$0].verb.ownEffect != nil && hasPassedUnseen($0) }
    }
    return (names + optional).withoutRepeats.filter { sources.expects(graph[$0]) }
  }

  private var forbidsMissingWork: Bool {
    [AnomalyCode.lost, .stuck, .partial, .saga].contains {
      graph.expectations.never.contains($0) && sources.expects($0.rawValue)
    }
  }

  private func hasPassedUnseen(_ step: StepID) -> Bool {
    design[step].isMandatory && tally.finished[graph[step].handler.index] != nil
  }

  private var invisibleEffects: [Gap] {
    let needed = expected.map(design.steps).filter { !$0.contains { tally.steps[$0.index].isSeen } }.flatMap { $0 }
    let effects = graph.stepIDs.filter { graph[$0].verb.ownEffect != nil && !graph.usesMemory($0) }
    let others = effects.filter { !tally.steps[$0.index].isSeen && !needed.contains($0) }
    // The other table may be unrelated, and then its write would hide that the expected one is missing.
    let doubtful = expected.flatMap(design.steps).filter { tally.steps[$0.index].isOtherTable }
    let guessed = effects.filter { tally.steps[$0.index].isGuessed && !doubtful.contains($0) }
    return gap(needed, "`expect` names it, but no span stands for it; name one under `spans`", isBlocking: true)
      + gap(
        doubtful, "`expect` names it, but its span shows another table or none; name it under `spans`", isBlocking: true
      )
      + gap(others, "no span stands for it")
      + gap(guessed, "its span is guessed, so it gives only warnings; name it under `spans`")
  }

  private func gap(_ steps: [StepID], _ reason: String, isBlocking: Bool = false) -> [Gap] {
    let names = enumerated(steps.withoutRepeats.map { "`\(graph.fullName(of: $0))`" }, limit: 8)
    return steps.isEmpty ? [] : [Gap(names, reason, isBlocking: isBlocking)]
  }

  private var uncountedEffects: [Gap] {
    let needed = Set(expected.flatMap(design.steps))
    return tally.deviations.flatMap { gap(inCount: $0, needed: needed) }
      + graph.expectations.oncePerValue.filter { !isSeen($0.field) }.map {
        let reason = "no span has the field; name it under `spans.fields`"
        return Gap("`once \(graph[$0.effect]) by \(graph[$0.field])`", reason, isBlocking: true)
      }
  }

  private func gap(inCount deviation: Deviation, needed: Set<StepID>) -> [Gap] {
    guard let (found, isProven) = tally.occurrences(of: deviation, isComplete: isComplete) else { return [] }
    let (triggers, times) = (counted(found.count, "trigger"), counted(found.count, "time"))
    let unknown = "for an unknown trigger; name its key under `spans.fields`"
    if case .askedAgain(let step) = deviation {
      return gap([step], "asked again for \(triggers); spans do not show that it was skipped")
    }
    if case .retriedAfterFailure(let step) = deviation {
      return gap([step], "failed and was retried for \(triggers); spans do not show whether it had happened")
    }
    if case .inBatch(let step) = deviation {
      return gap([step], "\(times) in a batch, \(unknown)", isBlocking: needed.contains(step))
    }
    if case .withoutKey(let step) = deviation {
      let reason = "\(times) without a business key, in a trace that has several; put the key on its span"
      return gap([step], reason, isBlocking: needed.contains(step) || forbidsMissingWork)
    }
    if case .outsideDelivery(let step) = deviation {
      // Where the recording ends, each message in progress may leave such an effect.
      let isExcess = found.count > tally.openCount
      return gap(
        [step], "\(times) outside a delivery or request, \(unknown)", isBlocking: isExcess && needed.contains(step))
    }
    guard case .tooOften(let step) = deviation, !isProven, needed.contains(step) else { return [] }
    return gap([step], "repeated within an attempt; spans do not show whether it was rolled back", isBlocking: true)
  }

  private func isSeen(_ field: NameID) -> Bool { design.field(field).map { tally.isFieldSeen[$0] } ?? false }

  private var orders: [Gap] {
    graph.expectations.ordered.compactMap { ordering in
      let nodes: [NodeID] =
        switch ordering.place {
        case .node(let node): [node]
        case .channel(let channel): design.index.consumingNodes(of: channel)
        }
      let name = "`ordered \(graph.name(of: ordering.place)) by \(graph[ordering.field])`"
      guard isSeen(ordering.field) else {
        return Gap(name, "no span has the field; name it under `spans.fields`", isBlocking: true)
      }
      return nodes.contains { tally.nodes[$0.index].hasOrder } ? nil : Gap(name, "no delivery has an offset")
    }
  }

  private var rows: [Gap] {
    let expectations = WorkJudge(graph: graph).expectations.filter { expectation in
      if case .ends = expectation { return true }
      if case .implies = expectation { return true }
      return if case .inRange = expectation { true } else { false }
    }
    return expectations.map { Gap("`\($0.name(in: graph))`", obstacle(to: $0), isBlocking: true) }
  }

  private func obstacle(to expectation: Expectation) -> String {
    guard case .implies(let position) = expectation, case let implication = graph.expectations.implies[position],
      implication.terms.allSatisfy({ $0.row == nil })
    else { return "spans do not show the state of a row" }
    return implication.isAlways
      ? "spans do not show which signals were taken, or the order of effects between instances"
      : "only `check` tests it"
  }

  /// That no span shows a forbidden effect means something only if the effect would have had one.
  private var forbiddenEffects: [Gap] {
    let unreported = graph.expectations.forbidden.filter { name in
      !design.steps(doing: name).contains { tally.deviations.contains(.forbidden(name, $0)) }
    }
    return unreported.flatMap(design.steps).flatMap { step -> [Gap] in
      if let obstacle = obstacle(toMissing: step) {
        return gap([step], "`never` names it, but \(obstacle)", isBlocking: true)
      }
      return isComplete ? [] : gap([step], "`never` names it, and sampling can hide it")
    }
  }

  private func obstacle(toMissing step: StepID) -> String? {
    let node = design[step].node
    if tally.steps[step.index].isSeen { return "its spans have failed, or may be those of another step" }
    if !design[step].hasSelector, graph[step].verb.ownEffect != nil {
      return "it may happen without a span; name one under `spans`"
    }
    return tally.nodes[node.index].hasSpans || graph[node].kind == .external
      ? nil : "`\(graph[node].name)` has no spans"
  }

  private var controlFlow: [Gap] {
    let branching = graph.stepIDs.filter { !graph[$0].verb.arms.isEmpty || graph[$0].verb.waitsForOutside }
    let catching = graph.stepIDs.filter { graph[$0].verb.isBlock && graph[$0].verb.onError != .fail }
    let deadlines = graph.stepIDs.filter { graph[$0].within != nil }
    let secondStarts = graph.nodes.filter { $0.busy != .wait }.map {
      Gap("`busy: \($0.busy.rawValue)` of `\($0.name)`", "spans do not show what became of a second start")
    }
    return gap(branching, "spans do not show which answer came, only the steps that followed")
      + gap(catching, "a caught error may have no span, so missing steps and ORPHAN are not judged there")
      + gap(
        deadlines, "`within` counts only from the first span, and not in loops, retried blocks or engine activities")
      + secondStarts
  }

  private var tasks: [Gap] {
    let needed = expected.flatMap(design.steps).map { graph[$0].handler }
    return graph.stepIDs.filter { graph[$0].verb.startsTask }.flatMap { step in
      let reached = design.index.handlers(below: graph[step].verb.callee.map { [$0.index] } ?? [])
      return gap(
        [step], "spans do not show that a background task has ended, so its missing steps are not judged",
        isBlocking: isComplete && reached.contains(where: needed.contains))
    }
  }

  private var joins: [Gap] {
    var gaps = graph.channelIDs.filter { tally.hasUnjoinedDeliveries[$0.index] }.map {
      Gap("messages of `\(graph[$0].name)`", "some deliveries lead to no send", isBlocking: isComplete)
    }
    if design.hasIgnores, tally.toplessCount > 0 {
      let reason = "the top span is missing and `ignore` might match it, so there are only warnings"
      gaps.append(
        Gap(counted(tally.toplessCount, "trace"), reason, isBlocking: tally.toplessCount >= tally.triggerCount))
    }
    let retried = graph.stepIDs.filter {
      graph[design[$0].node].kind == .client && graph[$0].verb.callee != nil && graph.retryOwner(of: $0) != nil
    }
    if design.businessKey.map({ tally.isFieldSeen[$0] }) != true {
      gaps += gap(retried, "a retry in a new trace counts as a new trigger; name a key under `spans.fields`")
      gaps += eachOnce(graph.handlers.filter(\.isFiredByTimer).map(\.node)).compactMap(gap(ofTimerOf:))
    }
    return gaps
  }

  private func gap(ofTimerOf node: NodeID) -> Gap? {
    let meter = tally.nodes[node.index]
    guard meter.hasSpans else { return nil }
    // The instances may take turns, or all do the same work.
    let isShared = meter.hasSeveralTimers && meter.instances > 1
    let reason = isShared ? "it did work in several instances" : "each firing in each instance is a trigger"
    return Gap("the timer of `\(graph[node].name)`", reason + "; name a key under `spans.fields`", isBlocking: isShared)
  }
}
