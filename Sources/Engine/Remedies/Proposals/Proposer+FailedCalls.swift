import CouplingAnalysis
import DesignRules
import Documents
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// Timeouts and retries that fit the calls which failed in a run.
extension Proposer {
  func timeouts(after run: Diagnosis) -> [Proposal] {
    let late = run.steps(failing: .timedOut)
    let ofSteps = late.filter { graph[$0].verb.callee == nil && graph.serverTimeout(of: $0) != nil }.map { id in
      let node = graph.node(of: id)
      let work = graph.workTime(ofAttemptAt: id).typical + run.outage
      return [set("timeout", .duration(max(work, graph[node].stepTimeout).withMargin), on: node, .timeouts)]
    }
    // A crashed callee never replies.
    let crashed = run.nodes(.crashed)
    return ofSteps
      + failedCalls(in: run).filter { late.contains($1) && !crashed.contains($0.target) }.flatMap {
        timeouts(for: $0, $1, run)
      }
  }

  func retries(after run: Diagnosis) -> [Proposal] {
    failedCalls(in: run).flatMap {
      [unsharedRetries(for: $0, $1), retries(for: $0, $1, run), endlessRetries(of: $1)]
    }
  }

  /// At most 256: each proposal lists all upstream callers, and no search budget could try more.
  private func failedCalls(in run: Diagnosis) -> [(Call, StepID)] {
    run.steps(.gaveUp).prefix(256).compactMap { id in
      // Only a durable workflow can wait out an outage of hours.
      guard case .call(let call) = graph[id].verb, !run.isLongOutage || graph[graph.node(of: id)].work == .durable
      else { return nil }
      return (call, id)
    }
  }

  /// A proposal to drop retries and shorten timeouts on optional calls (`on_error: ignore`) that delay callers.
  func failingFast(after run: Diagnosis) -> Proposal {
    run.steps(failing: .timedOut).flatMap { id -> Proposal in
      guard run.shows(.orphan), case .call(let call) = graph[id].verb, call.onError == .ignore else { return [] }
      let shorter = SimDuration.milliseconds(call.timeout.microseconds / 4_000)
      return [set("retry", "0", on: id, .fewerRetries)]
        + (shorter > run.workTime(of: call.target) ? [set("timeout", .duration(shorter), on: id, .timeouts)] : [])
    }
  }

  /// Two proposals for a call's timeout: long enough for the callee's own work, and for the callee's backlog too.
  private func timeouts(for call: Call, _ id: StepID, _ run: Diagnosis) -> [Proposal] {
    let work = max(call.timeout, run.workTime(of: call.target) + run.outage).withMargin
    let backlog = run.span(upTo: .replied) { $0.place == .node(call.target) }
    return [work, max(work, backlog)].map {
      [set("timeout", .duration($0), on: id, .timeouts)] + callersWaiting($0, for: id)
    }
  }

  private func retries(for call: Call, _ id: StepID, _ run: Diagnosis) -> Proposal {
    let owner = graph.retryOwner(of: id) ?? id
    let (waits, made) = (graph.backoff(of: owner), graph.retry(of: owner))
    guard made != .forever || call.policy.byKind != nil else { return [] }
    // A workflow that must outlast an outage of hours retries without limit.
    let count = (run.isLongOutage ? [] : [3, 5, 8, 10, 15, 20, 30, 50]).first {
      waits.total(ofRetries: $0) * 4 >= run.outage * 5
        && (call.policy.byKind != nil || !made.allowsAnother(after: $0 - 1))
    }
    if count == nil, !mayRetryForever(id) { return [] }
    var retry = retry(count.map(YamlValue.count) ?? "forever", of: id, on: owner)
    if count == nil { retry.burden = .lastResort }
    return [retry] + callersWaiting(run.outage * 2 + (call.timeout.finite ?? .zero), for: id)
  }

  /// After a lost reply, a callee that refuses repeats would tell the client that its work failed, or that it is too
  /// late. No expectation shows that wrong answer, so the same edit makes the callee give its first answer again.
  ///
  /// - Parameter owner: the call, or the block that retries it.
  func retry(_ count: YamlValue, of call: StepID, on owner: StepID) -> Change {
    var retry = set("retry", count, on: owner, .retry)
    guard graph[graph.node(of: call)].kind == .client, let handler = graph[call].verb.callee else { return retry }
    if lacksRequestID(call) {
      retry = Change(.retry, retry.subject, retry.operations + [.set(graph.part(call), "key", .string(identity))])
    }
    guard refusesRepeat(handler), graph[graph[handler].node].work == .none else { return retry }
    let callee = graph[graph[handler].node]
    let replay = set("work", .word(WorkControl.idempotent.rawValue), on: graph[handler].node, .idempotent)
    guard replay.isFeasible(in: graph) else {
      retry.assumption = Assumption(
        "the client can tell when `\(clipped(callee.name))` refuses a retry of work that it has done",
        ask: "can the client tell when `\(clipped(callee.name))` refuses a retry of work that it has done?")
      return retry.costing(.lastResort)
    }
    var both = Change(.retry, retry.subject, retry.operations + replay.operations)
    both.assumption = Assumption(
      "each request has an id, under which `\(clipped(callee.name))` stores its answer for a retry",
      ask: "does each request have an id, under which `\(clipped(callee.name))` can store its answer?")
    return both
  }

  /// In the model a retry keeps the id of its request. A real client has to send one, if an effect depends on it.
  private func lacksRequestID(_ call: StepID) -> Bool {
    guard !graph.isOnPlatform, graph[call].verb.key == nil, graph.mostExecutions(of: call) == 1,
      let callee = graph[call].verb.callee
    else { return false }
    return handlers(below: callee).flatMap(index.steps).contains { step in
      graph[step].effect != nil && graph[step].row == nil
        && graph[step].verb.identity.map { graph.itemField($0) != nil } ?? true
    }
  }

  /// True if the handler fails or stops on a row in the state that it has itself written.
  private func refusesRepeat(_ handler: HandlerID) -> Bool {
    func refuses(_ branch: [StepID]) -> Bool { index.nested(in: branch).contains { graph[$0].verb.endsHandler } }
    let steps = index.steps(of: handler).map { graph[$0] }
    return steps.filter(\.writesRow).contains { write in
      guard let row = write.row else { return false }
      // A counter, or a write that only tests its row, leaves no state that is known here.
      let written = row.state(after: .missing)
      guard row.change == nil || row.change == .set(written) else { return false }
      if row.states?.contains(written) == false, row.otherwise.map(refuses) ?? true { return true }
      return steps.contains { read in
        guard read.readsRow, read.rowName == write.rowName, let row = read.row, !row.branches.isEmpty else {
          return false
        }
        return refuses(row.branches[row.branch(for: written)])
      }
    }
  }

  /// More retries ride out no outage while the other requests use up the budget, or keep the breaker open.
  private func unsharedRetries(for call: Call, _ id: StepID) -> Proposal {
    guard !graph.expectations.ridesOut.isEmpty else { return [] }
    let keys = (call.policy.budget == nil ? [] : ["retry_budget"]) + (call.policy.breaker == nil ? [] : ["breaker"])
    return keys.map { set($0, "none", on: id, .retry) }
  }

  /// No number of retries outlasts every outage, but a durable node can wait.
  private func endlessRetries(of call: StepID) -> Proposal {
    let id = graph.retryOwner(of: call) ?? call
    guard graph[graph.node(of: id)].work == .durable, graph.retry(of: id) != .forever, mayRetryForever(call) else {
      return []
    }
    var retry = set("retry", "forever", on: id, .retry)
    retry.burden = .lastResort
    return [retry]
  }

  /// False if endless retries would switch off a fallback, or finish the work after its caller was told that it failed.
  /// A customer then pays again, and a compensation or a lock waits for the whole outage.
  func mayRetryForever(_ step: StepID) -> Bool { !fallsBackInOutage(step) && !mayOutlastCaller(step) }

  /// True if a caller waits for the step, and can give up.
  func hasImpatientCaller(_ step: StepID) -> Bool {
    !index[step].isAfterReply
      && index.callers(of: graph[step].handler).contains { id in
        guard case .call(let call) = graph[id].verb else { return false }
        return call.isAwaited && call.timeout != .forever
          && graph.scopes(of: id).allSatisfy { graph.retry(of: $0) != .forever }
      }
  }

  /// True for a call that only an outage or a timeout sends to its `on_error`. Endless retries would switch that off.
  func fallsBackInOutage(_ step: StepID) -> Bool {
    guard let callee = graph[step].verb.callee, !graph.catchers(of: step).isEmpty else { return false }
    return !index.canFailTerminally(index.steps(of: callee))
  }

  /// Edits that raise each upstream caller's timeout above its callee's, so that all wait for a step of this length.
  private func callersWaiting(_ length: SimDuration, for step: StepID) -> Proposal {
    var (level, seen, length, changes) = ([step], Set([step]), length, Proposal())
    while !level.isEmpty {
      length = length.withMargin
      level = level.flatMap { index.callers(of: graph[$0].handler) }.filter { seen.insert($0).inserted }
      for id in level {
        guard case .call(let call) = graph[id].verb, call.isAwaited, call.timeout < length else { continue }
        changes.append(set("timeout", .duration(length), on: id, .timeouts))
      }
    }
    return changes
  }
}
