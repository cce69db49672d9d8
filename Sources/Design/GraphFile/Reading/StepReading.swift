import Documents
import Primitives
import ProgressGraph

/// The steps of every handler, in the order of the file.
extension GraphAssembly {
  mutating func readAllSteps() {
    for step in writtenSteps(with: "fail") {
      guard let text = step["fail"]?.text else { continue }
      if step["retry"]?.flag == true { retryableTexts.insert(text) } else { failureTexts.insert(text) }
    }
    for index in graph.handlers.indices {
      let pair = sources.handlers[index]
      // An implied handler stands where its node stands, and has no list.
      guard pair.value.elements != nil else { continue }
      let first = graph.steps.count
      graph.handlers[index].steps = readSteps(pair.value, HandlerID(index), parent: nil)
      numberLabels(from: first, besides: labels(around: HandlerID(index)))
    }
    readCancellations()
    checkAnswers()
    for node in graph.nodeIDs { applyEngine(toStepsOf: node) }
  }

  /// Makes every label the name of one step of its handler: the first keeps its object's name, later ones get the next
  /// number that no other step of the handler has. `work` is the whole handler's name.
  private mutating func numberLabels(from first: Int, besides others: [String]) {
    var taken = Set(["work"] + others)
    let repeated = graph.steps.indices.dropFirst(first).filter { !taken.insert(graph.steps[$0].label).inserted }
    var ordinals: [String: Int] = [:]
    for index in repeated {
      let name = graph.steps[index].label
      var ordinal = ordinals[name, default: 1]
      repeat { ordinal += 1 } while !taken.insert("\(name)-\(ordinal)").inserted
      ordinals[name] = ordinal
      graph.steps[index].label = "\(name)-\(ordinal)"
      sources.numberedSteps.append((StepID(index), name))
    }
  }

  mutating func readSteps(_ item: Item?, _ handler: HandlerID, parent: StepID?) -> [StepID] {
    (item?.elements ?? []).compactMap { readStep($0, handler, parent: parent) }
  }

  private mutating func readStep(_ item: Item, _ handler: HandlerID, parent: StepID?) -> StepID? {
    let verbs = StepTables.steps.verbs(among: item.pairs ?? [])
    guard verbs.count == 1, let verb = verbs.first, !verb.value.isEmpty, !verb.value.isFaulty,
      hasRoom(graph.steps.count, for: "steps", at: item)
    else {
      unread.add(item)
      return nil
    }
    let id = StepID(graph.steps.count)
    graph.steps.append(
      Step(handler: handler, parent: parent, label: label(verb), verb: .checkpoint, when: intern(item["when"])))
    sources.steps.append(item)
    if graph[handler].isBackgroundTask { checkStepOfTask(item, verb: verb) }
    if isInActivity {
      readStepOfActivity(id, item, verb: verb)
    } else if verb.name != "choose" {
      readRecording(of: id)
    }
    guard let meaning = meaning(verb, item, id, handler) else {
      unread.add(item)
      return id
    }
    graph.steps[id.index].verb = meaning
    if verb.name == "read" || verb.name == "write" { readRow(of: id, item) }
    if verb.name == "scan" { readScan(of: id, item) }
    if verb.name == "each" || verb.name == "choose" { graph.steps[id.index].itemField = optionalField(item["by"]) }
    if meaning.isBlock || verb.name == "call" { readDeadline(of: id, item) }
    if verb.name == "tx" { readIsolation(of: id, item) }
    if meaning.isUnconfirmed, isWrittenInTransaction(id), let key = item.pair("await")?.key {
      findings.error(.misplacedKey, at: key, "a message in a `tx` goes through the outbox, which always waits")
    }
    if let undo = item["undo"] { readUndo(undo, of: id) }
    return id
  }

  private mutating func readUndo(_ item: Item, of id: StepID) {
    // A compensation runs after the blocks around its owner have ended.
    let wasInActivity = exchange(&isInActivity, with: false)
    defer { isInActivity = wasInActivity }
    guard let undo = readStep(item, graph[id].handler, parent: id) else { return }
    graph.steps[id.index].undo = undo
    guard graph[undo].isPlainBlock, let body = item.pair("do") else { return }
    findings.error(
      .missingKey, at: body.key, "a block that is an `undo` needs `retry`",
      hint: "add `retry: forever`, or `retry: 0` for one attempt")
  }

  /// A group does nothing by itself, so its `recorded` is the default of the steps in it.
  private mutating func readRecording(of id: StepID) {
    if let pair = sources.steps[id.index].pair("recorded") {
      requireDurable(graph[graph[id].handler].node, for: "recorded", at: pair.key)
      graph.steps[id.index].isRecorded = pair.value.flag ?? true
    } else if let group = unrecordedGroup(around: id) {
      let item = sources.steps[id.index]
      let isInBranch = group != graph[id].parent || graph.stepsJournaledByRelease5.contains(group)
      // An activity in a branch is the engine's work, so it keeps its journal entry and its timeout.
      if isInBranch, item["do"] != nil, item["retry"] != nil { return }
      graph.steps[id.index].isRecorded = false
      if isInBranch { graph.stepsJournaledByRelease5.append(id) }
    }
  }

  /// The innermost group around the step, if it is not recorded. The `undo` of a step in it runs after it has ended.
  private func unrecordedGroup(around id: StepID) -> StepID? {
    guard let parent = graph[id].parent else { return nil }
    let item = sources.steps[parent.index]
    if ["tx", "parallel", "do"].contains(where: { item[$0] != nil }) { return graph[parent].isRecorded ? nil : parent }
    return item["undo"]?.place == sources.steps[id.index].place ? nil : unrecordedGroup(around: parent)
  }

  /// The object of the step, or the verb where the object is no name of its own; still without a number.
  private func label(_ verb: Pair) -> String {
    StepTables.verbsWithoutObject.contains(verb.name) ? verb.name : verb.value.text ?? verb.name
  }

  private mutating func meaning(_ verb: Pair, _ item: Item, _ id: StepID, _ handler: HandlerID) -> Verb? {
    let value = verb.value
    switch verb.name {
    case "compute": return .compute(takes: item["takes"]?.latency ?? duration(inName: value, of: id))
    case "call": return call(value, item, id, handler).map { .call($0) }
    case "send": return send(value, item)
    case "publish": return publish(value, item)
    case "write": return intern(value).map { write($0, item) }
    case "read":
      let table = value.text.flatMap { channelIDs[$0] }.flatMap { graph[$0].kind == .table ? $0 : nil }
      return intern(value).map { .read(name: $0, table: table, maxAge: item["max_age"]?.duration) }
    case "scan": return intern(value).map { .read(name: $0, table: nil, maxAge: nil) }
    case "effect": return intern(value).map { .effect(effect: $0, key: idempotencyKey(of: item)) }
    case "tx":
      return .transaction(steps: readSteps(value, handler, parent: id), dedup: item["dedup"]?.flag ?? true)
    case "do": return item.backgroundTask == nil ? .block(block(value, item, id)) : task(verb, item, id)
    case "checkpoint": return value.text == nil ? nil : .checkpoint
    case "wait": return wait(value, item, id).map { .wait($0) }
    case "choose": return choose(value, item, id, handler)
    case "parallel":
      let branches = (value.elements ?? []).map { readSteps($0, handler, parent: id) }
      return .parallel(branches: branches, join: join(item["join"], of: branches.count))
    case "each": return each(value, item, id, handler)
    case "signal": return intern(value).map { .signal(name: $0, key: optionalField(item["key"])) }
    case "reply": return intern(value).map { .reply(value: $0) }
    case "fail": return intern(value).map { .fail(reason: $0, isRetryable: item["retry"]?.flag ?? false) }
    case "stop": return intern(value).map { .stop(reason: $0) }
    default: return nil
    }
  }

  // MARK: Verbs with modifiers

  /// The time that the name of a `compute` spells, in any way that `takes` accepts.
  private mutating func duration(inName name: Item, of id: StepID) -> DurationRange {
    let text = name.text ?? ""
    if let spelled = try? Shape.Scalar.latency.canonical(text), let time = try? ScalarReading.latency(spelled).get() {
      if spelled != text { graph.stepsUntimedByRelease6.append(id) }
      return time
    }
    // A number without a known unit, a time of the clock, or a duration of ISO 8601.
    if text.wholeMatch(of: /[\d.,:]+( ?[mM]| [A-Za-z]+)?|P(\d+[DW])?(T(\d+[HMS])+)?/) != nil, text != "P" {
      findings.warning(
        .idleKey, at: name, "`\(shortened(text))` is read as a name, so this step takes no time",
        hint: "write a duration with its unit, such as `2m` or `120s`")
    }
    return .immediately
  }

  private mutating func each(_ value: Item, _ item: Item, _ id: StepID, _ handler: HandlerID) -> Verb? {
    guard let count = value.count else { return nil }
    let around = strands
    defer { strands = around }
    strands *= count
    guard strands <= Self.mostStrands else {
      findings.error(
        .outOfRange, at: value, "with the enclosing `each`, this makes \(strands) branches in one work unit",
        hint: "the limit is \(Self.mostStrands); send the rest to a queue")
      return nil
    }
    return .each(
      count: count, steps: readSteps(item["do"], handler, parent: id), join: join(item["join"], of: count))
  }

  /// Of one work unit, all levels of fan-outs together: each is work under way that a run has to hold.
  private static var mostStrands: Int { 10_000 }

  private mutating func call(_ value: Item, _ item: Item, _ id: StepID, _ handler: HandlerID) -> Call? {
    guard let text = value.validName else { return nil }
    let (name, method) = callTarget(text)
    guard let target = nodeIDs[name] else {
      findings.error(.malformedName, at: value, "`\(shortened(text))` names no node")
      return nil
    }
    guard let callee = handlerIDs[target.index][method ?? ""], !graph[callee].isNested else {
      reportHandler(value, target, method)
      return nil
    }
    var call = Call(target: target, handler: callee)
    let caller = graph[handler].node
    let keys = inheritedSettings(from: caller).overridden(by: item)
    StepTables.call.table.read(keys, into: &call)
    call.policy = keys.retryPolicy(in: graph[caller])
    checkRetries(in: item, of: caller)
    call.key = idempotencyKey(of: item)
    call.cache = item["cache"]?.cache
    // The callee is outside of an engine that would otherwise run both sides.
    if item["reliable"]?.flag == false, item["late"] == nil, call.policy.late == .joins { call.policy.late = .ignored }
    call.answers = replies(of: id, item)
    (call.onError, call.catches) = errorHandling(item["on_error"], of: id)
    return call
  }

  private mutating func reportHandler(_ value: Item, _ target: NodeID, _ method: String?) {
    let node = graph[target]
    let names = node.handlers.filter { !graph[$0].isNested }.compactMap { graph[$0].name }
    // A node whose own mistake is reported has no handlers, through no fault of its callers.
    if node.handlers.isEmpty { return }
    guard let method else {
      let callable = node.handlers.filter { graph[$0].triggers.contains(.rpc) && !graph[$0].isNested }.compactMap {
        graph[$0].name
      }
      let candidates = (callable.isEmpty ? names : callable).prefix(4).map { "`\(node.name).\($0)`" }
      findings.error(
        .unknownHandler, at: value, "`\(shortened(node.name))` has named handlers: say which one",
        hint: candidates.joined(separator: ", "))
      return
    }
    if names.isEmpty {
      findings.error(
        .unknownHandler, at: value, "`\(shortened(node.name))` has a single handler without a name",
        hint: "write `call: \(shortened(node.name))`, or give it `handlers: {NAME: [STEPS], …}` in place of `do`")
    } else {
      findings.unknown(
        .unknownHandler, at: value, "`\(shortened(node.name))` has no handler `\(shortened(method))`", word: method,
        candidates: names)
    }
  }

  private mutating func send(_ value: Item, _ item: Item) -> Verb? {
    channel(value, as: .queue).map { channel in
      var send = Send(
        channel: channel, key: messageKey(item, on: channel), delay: item["delay"]?.duration ?? .zero,
        replyTo: intern(item["reply_to"]))
      send.event = intern(item["event"])
      send.isAwaited = item["await"]?.flag ?? true
      return .send(send)
    }
  }

  private mutating func publish(_ value: Item, _ item: Item) -> Verb? {
    channel(value, as: .topic).map { channel in
      var publish = Publish(
        channel: channel, key: messageKey(item, on: channel), event: intern(item["event"]))
      publish.isAwaited = item["await"]?.flag ?? true
      return .publish(publish)
    }
  }

  private mutating func messageKey(_ item: Item, on channel: ChannelID) -> NameID? {
    item["key"] == nil ? graph[channel].key : optionalField(item["key"])
  }

  private mutating func choose(_ value: Item, _ item: Item, _ id: StepID, _ handler: HandlerID) -> Verb? {
    guard let pairs = value.pairs else { return nil }
    var weights: [String: Double] = [:]
    for weight in item["weights"]?.pairs ?? [] {
      if value[weight.name] == nil {
        findings.unknown(
          .unknownName, at: weight.key, "this `choose` has no branch `\(shortened(weight.name))`", word: weight.name,
          candidates: pairs.map(\.name))
      }
      weights[weight.name] = weight.value.percentage ?? weight.value.number
    }
    let branches = pairs.map { pair in
      Choose.Branch(
        name: pair.name, weight: weights[pair.name] ?? 1, steps: readSteps(pair.value, handler, parent: id))
    }
    if let weights = item["weights"], !branches.isEmpty, branches.allSatisfy({ $0.weight == 0 }) {
      findings.error(.wrongType, at: weights, "expected a weight above 0 for at least one branch, found only 0")
    }
    var isRecorded = item["recorded"]?.flag
    if isRecorded == nil, !isInActivity, !isWrittenInTransaction(id), unrecordedGroup(around: id) != nil {
      isRecorded = false
      graph.stepsJournaledByRelease5.append(id)
    }
    return .choose(Choose(branches: branches, isRecorded: isRecorded, loop: item["loop"]?.count))
  }

  private mutating func join(_ item: Item?, of branches: Int) -> Join {
    guard let item else { return .all }
    if item.text == "any" { return .any }
    guard let count = item.count else { return .all }
    if count > branches {
      findings.error(.outOfRange, at: item, "`join` waits for \(count) of \(branches) branches")
    }
    return .count(count)
  }
}
