import CouplingAnalysis
import DesignRules
import Documents
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results

/// Remedies for node behaviour: work that was repeated, abandoned or lost.
extension Diagnosis {
  var nodeSettings: [Proposal] {
    var changes = nodes(.outputAborted).map {
      set("transaction_timeout", .duration(outage.withMargin), on: $0, .guarantee)
    }
    changes += nodes(.failed) { $0.detail == .failure(.killed) }.map {
      let work = max(workTime(of: $0) + outage, graph[$0].maxRuntime ?? .zero)
      return set("max_runtime", .duration(work.withMargin), on: $0, .runtime)
    }
    let timed = steps(failing: .timedOut).filter { graph[$0].verb.callee == nil && graph.serverTimeout(of: $0) != nil }
    changes += timed.map { id in
      let (node, work) = (graph.node(of: id), graph.workTime(ofAttemptAt: id).typical + outage)
      return set("timeout", .duration(max(work, graph[node].stepTimeout).withMargin), on: node, .timeouts)
    }
    let (publishers, suspects) = (nodes(.published, .sent, .began), suspects)
    for id in publishers where graph[id].kind == .stream && graph[id].guarantee != .exactlyOnce {
      changes.append(set("guarantee", "exactly_once", on: id, .guarantee))
    }
    let memory = YamlValue.duration(max(span(upTo: .wrote, .did), .hours(24)))
    for id in eachOnce(publishers + suspects) where shows(.dup) {
      let forgetsKeys = graph[id].dedupWindow != nil && anomalies.contains(where: \.isForgotten)
      guard forgetsKeys || graph[id].startMemory != .forever else { continue }
      changes.append(set("dedup_window", memory, on: id, .dedupWindow))
    }
    for id in suspects where showsUnfinishedWork {
      if graph[id].acknowledgement.isEarly { changes.append(set("ack", "after", on: id, .acknowledgement)) }
      changes += proposer(for: []).durableTimers(of: id)
    }
    return changes.map { [$0] }
  }

  var journaling: [Proposal] {
    proposer(for: nodes(.began).filter { graph[$0].work == .durable }).proposals(of: .recorded)
  }

  var races: [Proposal] {
    guard shows(.stale, .dup, .diverge, .state) || count(of: .held) > 0 else { return [] }
    return nodes(.foundRow, .missedRow).flatMap { node in
      let rows = proposer(for: [node])
      let (locks, conditions) = (rows.locks, rows.conditionalWrites + rows.isolations)
      return rows.actsBeforeWriting(node) ? locks + conditions : conditions + locks
    }
  }

  var states: [Proposal] {
    guard shows(.stuck, .state, .stale) else { return [] }
    let writers = proposer(for: nodes(.movedRow))
    return writers.transitions + (shows(.stuck) ? [] : writers.transactions)
  }

  var lockLeases: [Proposal] {
    let abandoned = shows(.stuck) ? nodes(.locked).filter { graph[$0].lockLease == .forever } : []
    let outlived = nodes(.lockExpired).filter { !nodes(.crashed).contains($0) }
    return abandoned.map { proposer(for: []).lockLease(of: $0, outlasting: workTime(of: $0)) }
      + outlived.map { proposer(for: []).lockLease(of: $0, outlasting: workTime(of: $0) + outage) }
  }

  /// Proposals to give a key to the calls of a durable node that started two runs for one request.
  var runKeys: [Proposal] {
    let proposer = proposer(for: [])
    let handlers = nodes(repeating: .journaled).flatMap { graph[$0].handlers }
    let calls = handlers.flatMap(index.callers).filter { graph[$0].verb.key == nil }
    return calls.isEmpty ? [] : proposer.keyFields.map { field in calls.map { proposer.key(field, on: $0) } }
  }

  /// Proposals to set idempotency keys on effects that were duplicated, or wrongly deduplicated as another trigger's.
  var keys: [Proposal] {
    let names = symptoms.filter { $0.code == .dup }.map { TraceEvent.Subject.name($0.subject) }
    let doubled = steps(.wrote, .did, .sent, .published) { $0.subject.map(names.contains) ?? false }
    let mistaken = shows(.lost) ? steps(.deduplicated).filter { graph[$0].verb.key != nil } : []
    let proposer = proposer(for: [])
    return proposer.keyFields.map { field in
      (doubled + mistaken).flatMap { id -> Proposal in
        let (verb, node, key) = (graph[id].verb, graph.node(of: id), proposer.key(field, on: id))
        if proposer.countingField(at: id) != nil { return [key] }
        if case .call(let call) = verb { return [key, set("idempotency", "true", on: call.target, .providerKeys)] }
        let requests = index.callers(of: graph[id].handler).filter { graph[$0].verb.key == nil }
          .map { proposer.key(field, on: $0) }
        if graph[node].kind == .external { return requests + [set("idempotency", "true", on: node, .providerKeys)] }
        // Do not key a step in a loop: with one idempotency key for all iterations, only the first would take effect.
        if verb.output == nil, graph.mostExecutions(of: id) == 1 { return [key] }
        let idempotent = graph[node].work == .none ? self.proposer(for: [node]).work(.idempotent, .idempotent) : []
        return idempotent.joined() + requests + deduplication(at: verb.output.map { [$0] } ?? [])
      }
    }
  }

  var calls: [Proposal] {
    let (late, crashed) = (steps(failing: .timedOut), nodes(.crashed))
    // Limit the failed calls to 256: each proposal lists all upstream callers, and no search budget could try more.
    let failed = steps(.gaveUp).prefix(256).flatMap { id -> [Proposal] in
      guard case .call(let call) = graph[id].verb else { return [] }
      // Only a durable workflow can wait out an outage of hours, so propose no timeout or retry for other callers.
      guard !isLongOutage || graph[graph.node(of: id)].work == .durable else { return [] }
      // Propose longer timeouts only if the callee did not crash: a crashed callee never replies.
      let isSlow = late.contains(id) && !crashed.contains(call.target)
      return (isSlow ? timeouts(for: call, id) : []) + [retries(for: call, id), endlessRetries(at: id)]
    }
    let unattended = steps(.called).filter {
      if case .call(let call) = graph[$0].verb { !call.isAwaited && !call.isReliable } else { false }
    }
    return [failingFast(late)] + failed + [
      shows(.lost, .partial, .saga) ? unattended.map { set("reliable", "true", on: $0, .reliable) } : []
    ]
  }

  /// A proposal to drop retries and shorten timeouts on optional calls (`on_error: ignore`) that delay callers.
  private func failingFast(_ late: [StepID]) -> Proposal {
    late.flatMap { id -> Proposal in
      guard shows(.orphan), case .call(let call) = graph[id].verb, call.onError == .ignore else { return [] }
      let shorter = SimDuration.milliseconds(call.timeout.microseconds / 4_000)
      return [set("retry", "0", on: id, .fewerRetries)]
        + (shorter > workTime(of: call.target) ? [set("timeout", .duration(shorter), on: id, .timeouts)] : [])
    }
  }

  /// Two proposals for a call's timeout: long enough for the callee's own work, and for the callee's backlog too.
  private func timeouts(for call: Call, _ id: StepID) -> [Proposal] {
    let work = max(call.timeout, workTime(of: call.target) + outage).withMargin
    let backlog = span(upTo: .replied) { $0.place == .node(call.target) }
    return [work, max(work, backlog)].map {
      [set("timeout", .duration($0), on: id, .timeouts)] + callersWaiting($0, for: id)
    }
  }

  private func retries(for call: Call, _ id: StepID) -> Proposal {
    let (waits, made) = (graph.backoff(of: id), graph.retry(of: id))
    guard made != .forever || call.policy.byKind != nil else { return [] }
    // A workflow that must outlast an outage of hours retries without limit.
    let count = (isLongOutage ? [] : [3, 5, 8, 10, 15, 20, 30, 50]).first {
      waits.total(ofRetries: $0) * 4 >= outage * 5 && (call.policy.byKind != nil || !made.allowsAnother(after: $0 - 1))
    }
    var retry = set("retry", count.map(YamlValue.count) ?? "forever", on: id, .retry)
    retry.isLastResort = count == nil
    return [retry] + callersWaiting(outage * 2 + (call.timeout.finite ?? .zero), for: id)
  }

  /// No number of retries outlasts every outage, but a durable node can wait.
  private func endlessRetries(at id: StepID) -> Proposal {
    guard graph[graph.node(of: id)].work == .durable, graph.retry(of: id) != .forever else { return [] }
    var retry = set("retry", "forever", on: id, .retry)
    retry.isLastResort = true
    return [retry]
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

  var workControls: [Proposal] {
    suspects.flatMap { id -> [Proposal] in
      let proposer = proposer(for: [id])
      guard graph[id].work != .durable else { return showsUnfinishedWork ? proposer.acknowledgements : [] }
      return proposer.work(.transactional, .transactional) + proposer.work(.durable, .durable)
    }
  }
}
