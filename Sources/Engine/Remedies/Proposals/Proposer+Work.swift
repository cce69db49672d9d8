import Checking
import CouplingAnalysis
import DesignRules
import Documents
import LabEngine
import Primitives
import ProgressGraph

/// Remedies for a node's own work: idempotency keys and transactions.
extension Proposer {
  /// The fields to try as an idempotency key. A field that the triggers may share comes before an invented one, and the
  /// check rejects it if it makes two different requests look like a repeat.
  var keyFields: [String] {
    let fields = graph.keyFields.filter { field in !graph.steps.contains { $0.verb.version == field } }
    if let own = fields.first(where: namesOneTrigger) { return [graph[own]] }
    // To invent a key name such as `order_id`, use a write named after a thing (`order`), not an action (`reserved`).
    let stored = graph.stepIDs.filter(isWrite).compactMap { graph[$0].verb.ownEffect }.map { graph[$0] }
    let made = stored.first { fields.isEmpty && !$0.hasSuffix("ed") }.map { $0.replacing("-", with: "_") + "_id" }
    return fields.prefix(1).map { graph[$0] } + [
      made.flatMap { index.name(spelled: $0) == nil ? $0 : nil } ?? "request_id"
    ]
  }

  /// The name of a field whose value is unique to each trigger, for use as an idempotency key.
  var identity: String { keyFields.last ?? "request_id" }

  private func namesOneTrigger(_ field: NameID) -> Bool {
    let shared =
      graph.expectations.ordered.map(\.field) + graph.nodes.compactMap(\.serial) + graph.usualLoad.same
      + graph.scenarios.flatMap(\.load.same)
    let isComputed = graph.steps.contains { if case .compute = $0.verb { $0.label == graph[field] } else { false } }
    return !graph.isFresh(field) && !shared.contains(field) && !isComputed
  }

  /// Sets the key of a step, and of the steps in other handlers that perform the same effect: a receiver deduplicates
  /// only if all of them pass it. An effect that `once` counts by a field needs that field.
  func key(_ field: String, on id: StepID) -> Change {
    let (effect, key) = (graph[id].verb.ownEffect, graph[id].verb.key)
    let same = graph.stepIDs.filter {
      effect != nil && graph[$0].verb.ownEffect == effect && graph[$0].verb.key == key
        && graph[graph.node(of: $0)].kind != .external
    }
    // If two steps of one handler apply the effect, it is meant to happen twice, so key only the given step.
    let steps = same.contains(id) && eachOnce(same.map { graph[$0].handler }).count == same.count ? same : [id]
    let value = YamlValue.string(countingField(at: id).map { graph[$0] } ?? field)
    return Change(.key, subject(of: steps[0]), steps.map { .set(graph.part($0), "key", value) })
  }

  func countingField(at step: StepID) -> NameID? {
    graph[step].verb.ownEffect.flatMap(graph.expectations.countingField)
  }

  private func keys(_ field: String, for steps: [StepID]) -> Proposal {
    // Keep an idempotency key on a checked row's field: triggers share it on purpose, as they request the same work.
    let guarded = graph.steps.filter { $0.readsRow && $0.row?.branches.isEmpty == false }.compactMap(\.row?.field)
    return steps.filter { id in
      guard countingField(at: id) == nil, let key = graph[id].verb.key else { return true }
      return !namesOneTrigger(key) && !guarded.contains(key)
    }.map { key(field, on: $0) }
  }

  /// Proposals to set idempotency keys: on effects only, and also on calls and sends so that receivers can deduplicate.
  var keys: [Proposal] {
    let effects = steps.filter { graph[$0].effect != nil }
    let sent = steps.filter { if case .send = graph[$0].verb { true } else { false } }
    return keyFields.flatMap { [keys($0, for: effects), keys($0, for: effects + calls.map(\.step) + sent)] }
  }

  var providerKeys: [Proposal] {
    calls.filter { graph[$0.to].kind == .external && !graph[$0.to].acceptsKeys }.flatMap { call in
      keyFields.map { [set("idempotency", "true", on: call.to, .providerKeys)] + keys($0, for: [call.step]) }
    }
  }

  func work(_ control: WorkControl, _ kind: RemedyKind) -> [Proposal] {
    nodes.filter { id in
      guard [.service, .function, .agent].contains(graph[id].kind), graph[id].work != .durable else { return false }
      // A transaction covers writes and, as an outbox, messages. It cannot roll back calls or external effects.
      return control != .transactional || graph[id].handlers.flatMap { graph[$0].steps }.allSatisfy(fitsTransaction)
    }.map { id in
      var change = set("work", .word(control.rawValue), on: id, kind)
      change.isLastResort = control == .durable && isGateway(id)
      return [change]
    }
  }

  /// True for a node that passes each request on to one other node, apart from queries. It has no work to resume, so a
  /// journal would only retry for it.
  private func isGateway(_ node: NodeID) -> Bool {
    func changesState(_ step: StepID) -> Bool { graph[step].verb.ownEffect != nil || graph[step].verb.output != nil }
    return graph[node].handlers.allSatisfy { handler in
      let steps = index.steps(of: handler)
      let commands = steps.compactMap { graph[$0].verb.callee }.filter { callee in
        index.steps(of: callee).contains { changesState($0) || graph[$0].verb.callee != nil }
      }
      let isOwn = steps.allSatisfy { graph[$0].verb.callee.map { graph[graph[$0].node].kind != .external } ?? true }
      let waits = steps.contains { if case .wait = graph[$0].verb { true } else { false } }
      return graph[handler].triggers == [.rpc] && commands.count == 1 && isOwn && !waits
        && !steps.contains(where: changesState)
    }
  }

  private func fitsTransaction(_ id: StepID) -> Bool {
    switch graph[id].verb {
    case .write, .send, .publish, .read, .compute:
      graph[id].undo == nil && !graph[id].isScan && !graph[id].verb.isUnconfirmed
        && (graph[id].row?.branches ?? []).joined().allSatisfy(fitsTransaction)
    case .stop: true
    case .call, .effect, .transaction, .checkpoint, .wait, .choose, .parallel, .each, .signal, .reply, .fail: false
    }
  }

  /// Proposals to wrap adjacent steps in a transaction (`tx`), where they include a write and can commit together.
  var transactions: [Proposal] {
    // Exclude stream jobs: they commit with their checkpoint, so their fix is the `guarantee` key, not a transaction.
    let open = steps.filter {
      fitsTransaction($0) && index[$0].transaction == nil && index[$0].role != .compensating
        && graph[graph.node(of: $0)].kind != .stream
    }
    var runs: [[StepID]] = []
    for id in open {
      let path = graph.path(of: id)
      let previous = path.last.flatMap { Int($0) }.map { Array(path.dropLast()) + [String($0 - 1)] }
      // Test adjacency by file path, not by step id: the ids of a step's nested branches lie between the two.
      if let run = runs.lastIndex(where: { $0.last.map(graph.path) == previous }) {
        runs[run].append(id)
      } else {
        runs.append([id])
      }
    }
    return runs.compactMap { run in
      let changing = run.filter { isWrite($0) || graph[$0].verb.output != nil }
      guard changing.contains(where: isWrite), let first = changing.first, let last = changing.last else { return nil }
      let name = graph[graph.node(of: first)].name
      return [Change(.transaction, name, [.group(graph.part(first), through: graph.part(last))])]
    }
  }

  func isUnrecorded(_ id: StepID) -> Bool {
    if case .choose(let choose) = graph[id].verb { choose.isRecorded == false } else { !graph[id].isRecorded }
  }

  /// Edits that move a reply after the work it acknowledges, and a non-transactional step after the commit.
  var reorderings: [Proposal] {
    steps.compactMap { id in
      // Never move a step out of a `found`, `missing` or `else` branch, because it would then run unconditionally.
      guard graph.nesting(of: id).allSatisfy({ graph[$0].row == nil }) else { return nil }
      var target = fitsTransaction(id) ? nil : index[id].transaction
      if case .reply = graph[id].verb, graph[id].parent == nil {
        target = graph[graph[id].handler].steps.first { later in
          if case .transaction = graph[later].verb { return later > id }
          return later > id && (isWrite(later) || graph[later].verb.output != nil)
        }
      }
      return target.map { [Change(.reorder, subject(of: id), [.move(graph.part(id), behind: graph.part($0))])] }
    }
  }

  func durableTimers(of node: NodeID) -> Proposal {
    let triggers = graph[node].handlers.filter { !graph[$0].isVisit }.flatMap { graph[$0].triggers }
    let words = triggers.map { trigger -> YamlValue in
      switch trigger {
      case .every(let interval), .cron(let interval): .string("every \(interval.written)")
      case .channel(let channel): .string(graph[channel].name)
      case .rpc: "rpc"
      case .start: "start"
      case .boot, .scan: "on boot"
      }
    }
    guard triggers.contains(where: { if case .cron = $0 { true } else { false } }) else { return [] }
    return [set("trigger", words.count == 1 ? words[0] : .list(words), on: node, .durableTimer)]
  }

  /// Proposals for longer deduplication windows: `dedup_window` on nodes, and `dedup` on channels.
  var memories: [Proposal] {
    let ofNodes = nodes.filter { graph[$0].dedupWindow != nil || graph[$0].startMemory != .forever }.flatMap { node in
      let horizon = graph[node].handlers.map { coupling.redrive[$0] ?? .forever }.max()?.finite
      let length = horizon.map { max($0.withMargin, .hours(24)) } ?? .forever
      // Also propose an unlimited deduplication window, because an outage can outlast every finite one.
      return [length, .forever].withoutRepeats.map { set("dedup_window", .duration($0), on: node, .dedupWindow) }
    }
    let ofChannels = channels.flatMap { channel in
      [.hours(24), .forever].map { set("dedup", .duration($0), on: channel, .dedupWindow) }
    }
    return (ofNodes + ofChannels).map { [$0] }
  }

  var guarantees: [Proposal] {
    nodes.filter { graph[$0].kind == .stream }.flatMap { id in
      [
        [set("transaction_timeout", "none", on: id, .guarantee)],
        [set("guarantee", "exactly_once", on: id, .guarantee)],
        [set("guarantee", "at_least_once", on: id, .guarantee)],
      ]
    }
  }
}
