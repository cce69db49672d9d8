import Checking
import CouplingAnalysis
import DesignRules
import Documents
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// Remedies that make a repeat harmless: idempotency keys, and how long they are remembered.
extension Proposer {
  /// The fields to try as an idempotency key: one by which the file already deduplicates, or else a placeholder. If
  /// some load shares the former, both are tried.
  var keyFields: [String] {
    let ids = borrowableIDs(at: steps)
    if let own = ids.first(where: namesOneTrigger) { return [graph[own]] }
    // Requests that have an order are different work, although they share its field.
    let unordered = ids.filter { !graph.expectations.ordered.map(\.field).contains($0) }
    return unordered.prefix(1).map { graph[$0] } + [placeholderKey]
  }

  /// Records of which a request makes one. A key that is named after any other, such as `account_id`, would be taken
  /// for a real field that many requests share.
  private static let recordsOfOneRequest = ["order", "payment", "booking", "transfer", "job"]

  /// Those who make many requests. One step may rightly happen once for each of them, as a welcome mail does.
  private static let parties = [
    "user", "customer", "account", "member", "employee", "patient", "tenant", "org", "organization", "company", "team",
    "merchant", "seller", "store", "device", "driver", "rider", "courier", "guest", "client", "buyer", "vendor",
    "supplier", "partner", "student", "subscriber", "player", "owner", "donor",
  ]

  /// The ids that a new key at these steps can take over, with those under `unique` first. The key of a write can also
  /// name a row that many requests use, such as a cart by `user_id`. On a charge, that drops the user's next order.
  private func borrowableIDs(at steps: [StepID]) -> [NameID] {
    let nouns = Self.recordsOfOneRequest + ["request", "event", "message"]
    let usual = ["id", "idempotency_key"] + nouns.map { $0 + "_id" }
    let ofOtherSteps = graph.stepIDs.filter { !isWrite($0) }.compactMap { graph[$0].verb.identity }
    let ids = fields.ids(ofRequestsAt: steps, usualNames: usual)
    let ofParties = Self.parties.flatMap { [$0, $0 + "_id"] }
    let borrowed = ids.filter {
      ofOtherSteps.contains($0) && !ofParties.contains(graph[$0]) || usual.contains(graph[$0])
    }
    return (ids.filter(graph.workflow.unique.contains) + borrowed.filter { !fields.groupsRequests($0) }).withoutRepeats
  }

  /// A name for the id of a request, which no field has that requests can share.
  private var placeholderKey: String {
    let taken = graph.keyFields.filter { !fields.ids.contains($0) || !namesOneTrigger($0) }.map { graph[$0] }
    // A consumer may get many events about one record.
    let writes = graph.stepIDs.filter { isWrite($0) && graph[graph[$0].handler].channels.isEmpty }
    let written = writes.compactMap { graph[$0].effect }.map { graph[$0] }
    let nouns = written.filter(Self.recordsOfOneRequest.contains) + ["request"]
    return nouns.map { $0 + "_id" }.first { !taken.contains($0) } ?? "idempotency_key"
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
    // The field of the row as its key would drop the second request.
    if let counting = counting(at: id) { return counting }
    if let kept = keepingKey(at: id) { return kept }
    let (effect, key) = (graph[id].verb.ownEffect, graph[id].verb.key)
    let same = graph.stepIDs.filter {
      effect != nil && graph[$0].verb.ownEffect == effect && graph[$0].verb.key == key
        && graph[graph.node(of: $0)].kind != .external
    }
    // If two steps of one handler apply the effect, it is meant to happen twice, so key only the given step.
    let steps = same.contains(id) && eachOnce(same.map { graph[$0].handler }).count == same.count ? same : [id]
    let value = YamlValue.string((neededKey(at: id) ?? statedField(ofProviderCall: id)).map { graph[$0] } ?? field)
    // A provider only repeats the key that its callers send.
    let isProvider = graph[graph.node(of: id)].kind == .external
    let senders =
      isProvider ? index.callers(of: graph[id].handler).filter { key != nil && graph[$0].verb.key == key } : []
    var operations = (steps + senders).map { Change.Operation.set(graph.part($0), "key", value) }
    // The model's items belong to one request, but a real `worker_id` comes again on the next timesheet.
    let item = graph.itemField(neededKey(at: id))
    if item != nil {
      let commented = senders.isEmpty ? steps : senders
      operations += commented.map {
        .annotate(graph.part($0), "key", heading: "in code", "joined with the request's id")
      }
    }
    var change = Change(.key, subject(of: steps[0]), operations)
    if let item {
      change.assumption = Assumption(
        "the real key joins `\(clipped(graph[item.name]))` with the request's id, and the receiver drops a repeat",
        ask: "does the receiver drop a repeated key made of `\(clipped(graph[item.name]))` and the request's id?")
    } else if let shared = countingField(at: id) ?? statedField(ofProviderCall: id) {
      change.assumption = .oneOperation(per: graph[shared])
    } else if neededKey(at: id) == nil, let name = index.name(spelled: field), fields.groupsRequests(name) {
      change.assumption = Assumption(
        "no two requests have the same `\(clipped(field))`, and the receiver drops a repeated key",
        ask: "is `\(clipped(field))` one operation, and does the receiver drop a repeated key?")
    } else if case .effect = graph[id].verb {
      change.assumption = Assumption(
        "the receiver of a keyed `effect` drops a repeat",
        ask: "does the receiver of `\(clipped(graph[id].label))` drop a repeated key?")
    }
    return change
  }

  func countingField(at step: StepID) -> NameID? {
    graph[step].verb.ownEffect.flatMap(graph.expectations.countingField)
  }

  /// The field by which the file counts the effect of the external that this step calls.
  private func statedField(ofProviderCall step: StepID) -> NameID? {
    guard let callee = graph[step].verb.callee, graph[graph[callee].node].kind == .external else { return nil }
    let effects = index.steps(of: callee).compactMap { graph[$0].verb.ownEffect }
    return graph.expectations.oncePerValue.first { $0.isStated && effects.contains($0.effect) }?.field
  }

  /// The field by which the step's work is counted, or else that of the innermost item that it runs for.
  func neededKey(at step: StepID) -> NameID? {
    countingField(at: step) ?? itemScopes.innermostField(at: [step])?.name
  }

  /// Proposals to give an `each` or a loop a `by`, and to make that the key of its keyed steps.
  private var itemKeys: [Proposal] {
    steps.filter { graph[$0].verb.iterations ?? 1 > 1 && graph[$0].itemField == nil }.compactMap { group in
      let keyed = index.steps(of: graph[group].handler).filter { step in
        let verb = graph[step].verb
        let deduplicates = verb.key != nil && verb.version == nil && [.effect, .call].contains(verb.category)
        return deduplicates && countingField(at: step) == nil && graph.nesting(of: step).contains(group)
      }
      let noun = graph[group].verb.forks ? "item" : "turn"
      let names = (1...).lazy.map { $0 == 1 ? "\(noun)_id" : "\(noun)\($0)_id" }
      guard let first = keyed.first, let field = names.first(where: { index.name(spelled: $0) == nil }) else {
        return nil
      }
      let keys = keyed.map { Change.Operation.set(graph.part($0), "key", .string(field)) }
      var change = Change(.key, subject(of: first), [.set(graph.part(group), "by", .string(field))] + keys)
      change.assumption = Assumption(
        "each \(noun) is work of its own, and has an id that a retry keeps",
        ask: "is each \(noun) work of its own, with an id that a retry keeps?")
      return [change]
    }
  }

  private func keys(_ field: String, for steps: [StepID]) -> Proposal {
    // Keep an idempotency key on a checked row's field: triggers share it on purpose, as they request the same work.
    let guarded = graph.steps.filter { $0.readsRow && $0.row?.branches.isEmpty == false }.compactMap(\.row?.field)
    return steps.filter { id in
      guard neededKey(at: id) == nil, let key = graph[id].verb.key else { return true }
      return !namesOneTrigger(key) && !guarded.contains(key)
    }.map { key(field, on: $0) }
  }

  /// Proposals to set idempotency keys: on effects only, and also on calls and sends so that receivers can deduplicate.
  var keys: [Proposal] {
    let effects = steps.filter { graph[$0].effect != nil }
    let sent = steps.filter { if case .send = graph[$0].verb { true } else { false } }
    return keyFields.flatMap { [keys($0, for: effects), keys($0, for: effects + calls.map(\.step) + sent)] } + itemKeys
  }

  var providerKeys: [Proposal] {
    calls.filter { graph[$0.to].kind == .external && !graph[$0.to].acceptsKeys }.flatMap { call in
      keyFields.map { [acceptingKeys(call.to)] + keys($0, for: [call.step]) }
    }
  }

  func keys(after run: Diagnosis) -> [Proposal] {
    let tables = graph.channelIDs.filter {
      graph[$0].kind == .table && graph[$0].key == nil && run.symptoms.contains(FailureID(.dup, graph[$0].name))
    }
    return tables.map { [set("key", .string(identity), on: $0, .key)] } + effectKeys(after: run)
  }

  /// Proposals to set idempotency keys on effects that were duplicated, or wrongly deduplicated as another trigger's.
  private func effectKeys(after run: Diagnosis) -> [Proposal] {
    let names = run.symptoms.filter { $0.code == .dup }.map { TraceEvent.Subject.name($0.subject) }
    let doubled = run.steps(.wrote, .did, .sent, .published) { $0.subject.map(names.contains) ?? false }
    let mistaken = run.shows(.lost) ? run.steps(.deduplicated).filter { graph[$0].verb.key != nil } : []
    return keyFields.map { field in
      (doubled + mistaken).flatMap { id -> Proposal in
        let (verb, node, key) = (graph[id].verb, graph.node(of: id), self.key(field, on: id))
        if countingField(at: id) != nil { return [key] }
        if case .call(let call) = verb { return [acceptingKeys(call.target), key] }
        let requests = index.callers(of: graph[id].handler).filter { graph[$0].verb.key == nil }
          .map { self.key(field, on: $0) }
        if graph[node].kind == .external { return [acceptingKeys(node)] + requests }
        // Do not key a step in a loop: with one idempotency key for all iterations, only the first would take effect.
        if verb.output == nil, graph.mostExecutions(of: id) == 1 || neededKey(at: id) != nil { return [key] }
        let idempotent =
          graph[node].work == .none
          ? Proposer(draft, index, about: [], suspects: [node]).work(.idempotent, .idempotent) : []
        return idempotent.joined() + requests + (verb.output.map { [deduplication(at: $0)] } ?? [])
      }
    }
  }

  /// Counts an effect by the id of its request, where the file counts it by a row that many requests use.
  private func counting(at id: StepID) -> Change? {
    guard let effect = graph[id].verb.ownEffect, let field = countingField(at: id), graph.itemField(field) == nil,
      let entry = plainEntry(of: effect)
    else { return nil }
    let ownKey = graph[id].verb.key.flatMap { graph.isFresh($0) ? nil : $0 }
    let isCountedByID = ownKey.map { $0 == field } ?? fields.ids(ofRequestsAt: [id]).contains(field)
    guard !isCountedByID, !fields.usesUpRow(by: field, at: id) else { return nil }
    let key = YamlValue.string((ownKey ?? borrowableIDs(at: [id]).first).map { graph[$0] } ?? placeholderKey)
    let count = Change.Operation.set(entry, to: [graph[effect]: key])
    var change =
      ownKey == nil
      ? Change(.key, subject(of: id), [.set(graph.part(id), "key", key), count])
      : Change(.counting, graph[effect], [count])
    let (requests, work) = ("two requests with one `\(clipped(graph[field]))`", "`\(clipped(graph[effect]))`")
    var (claim, question) = ("\(requests) each deserve their \(work)", "do \(requests) each deserve their \(work)")
    if ownKey == nil {
      let otherwise = " (if not, write `{\(clipped(graph[effect])): \(clipped(graph[field]))}` under `\(entry[1])`)"
      (claim, question) = (claim + otherwise, question + otherwise)
    }
    if ownKey == nil, case .effect = graph[id].verb {
      claim += ", and its receiver drops a repeated key"
      question += ", and does its receiver drop a repeated key"
    }
    change.assumption = Assumption(claim, ask: question + "?")
    return change
  }

  /// Counts an effect by its own key, where the file says that requests with one value of it are the same work. A finer
  /// key would satisfy `once` too, but then a second approval of one loan would wire the money again.
  private func keepingKey(at id: StepID) -> Change? {
    guard let effect = graph[id].verb.ownEffect, let key = graph[id].verb.identity, neededKey(at: id) == nil else {
      return nil
    }
    let ofHandler = index.steps(of: graph[id].handler).compactMap { graph[$0].effect }
    let related = ofHandler + graph.expectations.allOrNone.filter { $0.contains(effect) }.joined()
    let counts = graph.expectations.oncePerValue
    guard counts.contains(where: { $0.isStated && $0.field == key && related.contains($0.effect) }) else { return nil }
    let field = YamlValue.string(graph[key])
    guard let entry = plainEntry(of: effect) else { return set("key", field, on: id, .key) }
    var change = Change(.counting, graph[effect], [.set(entry, to: [graph[effect]: field])])
    change.assumption = .oneOperation(per: graph[key])
    return change
  }

  /// The path of the entry under `expect` that counts the effect without naming a field.
  private func plainEntry(of effect: NameID) -> [String]? {
    ["once", "at_most_once"].compactMap { list in
      let position = draft.text[["expect", list]]?.elements?.firstIndex { $0.text == graph[effect] }
      return position.map { ["expect", list, String($0)] }
    }.first
  }

  /// A provider's only call gets its key in the same edit. A durable caller would pass without it, but real code has to
  /// send one. A later edit may choose another field.
  func acceptingKeys(_ provider: NodeID) -> Change {
    var operations = set("idempotency", "true", on: provider, .providerKeys).operations
    let calls = graph[provider].handlers.flatMap(index.callers)
    let lacksKey =
      calls.count == 1 && graph[calls[0]].verb.key == nil
      && (graph.mostExecutions(of: calls[0]) == 1 || neededKey(at: calls[0]) != nil)
    if lacksKey, !graph[provider].acceptsKeys, !graph.isOnPlatform {
      operations += key(identity, on: calls[0]).operations
    }
    var change = Change(.providerKeys, graph[provider].name, operations)
    change.assumption = Assumption(
      "the real `\(clipped(graph[provider].name))` accepts idempotency keys",
      ask: "does the real `\(clipped(graph[provider].name))` accept idempotency keys?")
    return change
  }

  /// Proposals for longer deduplication windows: `dedup_window` on nodes, and `dedup` on channels.
  var memories: [Proposal] {
    let ofNodes = nodes.filter { graph[$0].dedupWindow != nil || graph[$0].startMemory != .forever }.flatMap { node in
      let horizon =
        run?.span(upTo: .wrote, .did)
        ?? graph[node].handlers.map { coupling.redrive[$0] ?? .forever }.max()?.finite?.withMargin
      let length = horizon.map { max($0, .hours(24)) } ?? .forever
      // Also propose an unlimited deduplication window, because an outage can outlast every finite one.
      return [length, .forever].withoutRepeats.map { set("dedup_window", .duration($0), on: node, .dedupWindow) }
    }
    let ofChannels = channels.flatMap { channel in
      [deduplication(at: channel), set("dedup", "forever", on: channel, .dedupWindow)]
    }
    return (ofNodes + ofChannels).map { [$0] }
  }

  private func deduplication(at channel: ChannelID) -> Change {
    let window = run.map { max($0.span(upTo: .storedAgain, .sent, .published), .seconds(300)) } ?? .hours(24)
    return set("dedup", .duration(window), on: channel, .dedupWindow)
  }
}
