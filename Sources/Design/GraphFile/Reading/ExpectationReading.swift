import Documents
import Primitives
import ProgressGraph

/// What must hold, with the defaults that follow from the steps.
extension GraphAssembly {
  mutating func readExpectations() {
    let item = root["expect"]
    graph.expectations.isDeclared = item != nil
    let known = producedNames()
    if let item { readDeclared(item, known) }
    readFieldRelations()
    completeCompensations()
    completeCore(wanted: mentionedNames())
    completeExpectations(item, GraphIndex(graph))
  }

  /// Effect, write and event names, and channels: what an expectation can be about.
  func producedNames() -> Set<NameID> {
    let produced = graph.steps.compactMap { $0.effect ?? $0.verb.event }
    return Set(produced + graph.channels.compactMap { nameIDs[$0.name] })
  }

  private mutating func readDeclared(_ item: Item, _ known: Set<NameID>) {
    let once = countedNames(item["once"], known)
    graph.expectations.once = once
    graph.expectations.atMostOnce = countedNames(item["at_most_once"], known).filter { !once.contains($0) }
    graph.expectations.optional = graph.expectations.atMostOnce
    graph.expectations.eventually = names(item["eventually"]?.elements, known)
    for group in item["all_or_none"]?.elements ?? [] {
      graph.expectations.allOrNone.append(names(group.elements, known))
    }
    graph.expectations.impliesGroups = item["all_or_none"]?.elements?.isEmpty != true
    for pair in item["compensated_by"]?.pairs ?? [] {
      let (effect, undoing) = (name(pair.key, known), name(pair.value, known))
      if let effect, let undoing {
        graph.expectations.compensatedBy.append(.init(effect: effect, undoneBy: undoing))
      }
    }
    for element in item["ordered"]?.elements ?? [] {
      for pair in element.pairs ?? [] { readOrdering(pair) }
    }
    let branches = branchNames()
    for group in item["exclusive"]?.elements ?? [] {
      graph.expectations.exclusive.append(names(group.elements, known, also: branches))
    }
    readEndings(item)
    readImplications(item, known)
    readLoadExpectations(item)
    if let limits = item["rides_out"] { readRidesOut(limits) }
    readNever(item, known)
    for element in item["tolerate"]?.elements ?? [] { readTolerance(element, known) }
  }

  /// An element is a name, or names with the field that each is counted by.
  private mutating func countedNames(_ list: Item?, _ known: Set<NameID>) -> [NameID] {
    let elements = list?.elements ?? []
    let effects = names(elements.flatMap { $0.pairs?.map(\.key) ?? [$0] }, known)
    for pair in elements.flatMap({ $0.pairs ?? [] }) {
      guard let effect = nameIDs[pair.name], graph.expectations.value(of: effect) == nil else { continue }
      if isNone(pair.value) {
        graph.expectations.values.append(.init(effect, by: intern("none", at: pair.value), from: .statedRequest))
      } else if let field = countingField(pair.value) {
        graph.expectations.values.append(.init(effect, by: field, from: .stated))
      }
    }
    return effects
  }

  /// Nil with an error for a value that is new in each attempt.
  mutating func countingField(_ item: Item) -> NameID? {
    guard let field = requiredField(item) else { return nil }
    if graph.isFresh(field) { reportFresh(field, at: item, so: "nothing can be counted by it") }
    return graph.isFresh(field) ? nil : field
  }

  private mutating func readOrdering(_ pair: Pair) {
    guard let field = requiredField(pair.value) else { return }
    if let channel = channelIDs[pair.name] {
      graph.expectations.ordered.append(.init(place: .channel(channel), field: field))
    } else if let node = nodeIDs[pair.name] {
      graph.expectations.ordered.append(.init(place: .node(node), field: field))
    } else if !unread.mayInclude(pair.name) {
      findings.unknown(
        .unknownChannel, at: pair.key, "channel or node", named: pair.name,
        among: graph.channels.map(\.name) + graph.nodes.map(\.name))
    }
  }

  private mutating func readRidesOut(_ item: Item) {
    guard let pairs = item.pairs else { return addRidesOut(item, of: [nil]) }
    for pair in pairs {
      // A node and a channel may share a name.
      let places = [nodeIDs[pair.name].map(Edge.End.node), channelIDs[pair.name].map(Edge.End.channel)]
      if places == [nil, nil], !unread.mayInclude(pair.name) {
        findings.unknown(
          .unknownNode, at: pair.key, "node or channel", named: pair.name,
          among: graph.nodes.map(\.name) + graph.channels.map(\.name))
      } else if nodeIDs[pair.name].map({ graph[$0].kind }) == .client {
        findings.error(
          .misplacedKey, at: pair.key, "`\(shortened(pair.name))` is a client, which a check never takes down",
          hint: "name a node or channel that does the work")
      }
      addRidesOut(pair.value, of: places.filter { $0 != nil })
    }
  }

  private mutating func addRidesOut(_ item: Item, of places: [Edge.End?]) {
    guard let length = item.duration else { return }
    if length < .milliseconds(1) {
      findings.error(.outOfRange, at: item, "`rides_out` must be at least 1ms", hint: "raise it, or leave it out")
    } else if let longest = graph.maxOutage, length > longest {
      findings.error(
        .conflictingKeys, at: item,
        "`rides_out` is \(length.written), but `max_outage` limits the check to outages of \(longest.written)",
        hint: "raise `max_outage`, or lower `rides_out`")
    }
    // Faults last whole milliseconds.
    graph.expectations.ridesOut += places.map { RidesOut($0, length: .milliseconds(length.microseconds / 1_000)) }
  }

  private mutating func readTolerance(_ item: Item, _ known: Set<NameID>) {
    if item.pairs != nil, item["anomaly"] == nil, item["under"] == nil {
      findings.error(
        .missingKey, at: item, "a tolerance needs `anomaly` or `under`",
        hint: "name what it accepts, such as `anomaly: DUP` or `under: [poison]`")
    }
    let code = item["anomaly"]?.word(AnomalyCode.self)
    let under = (item["under"].map { $0.elements ?? [$0] } ?? []).compactMap { $0.word(FaultCondition.self) }
    guard code != nil || !under.isEmpty, let because = item["because"]?.text else { return }
    var subject: NameID?
    if let of = item["of"], let text = of.text {
      let isPart = nodeIDs[text] != nil || rowPositions[text] != nil || handlerTitles.contains(text)
      if !isPart, name(of, known, alsoNodes: true, suggesting: handlerTitles) == nil { return }
      subject = intern(of)
    }
    graph.expectations.tolerate.append(.init(anomaly: code, subject: subject, under: under, because: because))
  }

  private var handlerTitles: [String] {
    graph.handlerIDs.filter { graph[$0].name != nil && !graph[$0].isNested }.map(graph.title(of:))
  }

  private mutating func names(_ list: [Item]?, _ known: Set<NameID>, also branches: Set<String> = []) -> [NameID] {
    var result: [NameID] = []
    for element in list ?? [] {
      if let text = element.text, branches.contains(text) {
        result.append(intern(text, at: element))
      } else if let id = name(element, known) {
        append(id, named: graph[id], to: &result, at: element)
      }
    }
    return result
  }

  /// A name that some step produces, or a channel's; nil with an error where there is none.
  mutating func name(_ item: Item, _ known: Set<NameID>, alsoNodes: Bool = false, suggesting others: [String] = [])
    -> NameID?
  {
    guard let text = item.validName else { return nil }
    if let id = nameIDs[text], known.contains(id) { return id }
    if channelIDs[text] != nil { return intern(text, at: item) }
    if unread.mayInclude(text) { return nil }
    if rowPositions[text] != nil {
      guard lastingRow(item) != nil else { return nil }
      findings.error(
        .unknownName, at: item, "`\(shortened(text))` is a row, and a write with `to` or `add` is no effect",
        hint: "name its state under `ends` or `implies`: `{\(shortened(text)): STATE}`")
      return nil
    }
    var candidates = producedTexts(known)
    if alsoNodes { candidates += graph.nodes.map(\.name) + others }
    let what = alsoNodes ? "effect, event, channel or node" : "effect, event or channel"
    findings.unknown(.unknownName, at: item, what, named: text, among: candidates)
    return nil
  }

  func producedTexts(_ known: Set<NameID>) -> [String] {
    graph.names.indices.filter { known.contains(NameID($0)) }.map { graph.names[$0] } + graph.channels.map(\.name)
  }

  func branchNames() -> Set<String> {
    Set(graph.stepIDs.flatMap(graph.exclusiveBranches).map(\.name))
  }

  private func mentionedNames() -> Set<NameID> {
    let expectations = graph.expectations
    var names = Set(expectations.once + expectations.atMostOnce)
    names.formUnion(expectations.eventually)
    for group in expectations.allOrNone + expectations.exclusive { names.formUnion(group) }
    for pair in expectations.compensatedBy { names.formUnion([pair.effect, pair.undoneBy]) }
    names.formUnion(
      expectations.ends.map { graph.rows[$0.row].name } + expectations.implies.flatMap(\.terms).map(graph.name))
    return names
  }

  // MARK: Defaults

  /// `cancels` says what takes an effect back, so `compensated_by` need not repeat it.
  private mutating func completeCompensations() {
    for pair in graph.cancellations where !graph.expectations.compensatedBy.contains(pair) {
      graph.expectations.compensatedBy.append(pair)
    }
  }

  /// A list replaces its default, which is then kept for a warning. An empty one turns it off.
  private mutating func completeExpectations(_ item: Item?, _ design: GraphIndex) {
    func hasDefault(_ key: String) -> Bool { item?[key]?.elements?.isEmpty != true }
    let roots = graph.handlerIDs.filter { graph[$0].startsItself || !design.isTriggered($0) } + design.entryHandlers
    let undos = graph.expectations.compensatedBy.map(\.undoneBy)
    if hasDefault("once") {
      completeOnce(MainPath(design, roots: roots), design, Set(undos), isListed: item?["once"] != nil)
    }
    for name in undos where !(graph.expectations.once + graph.expectations.atMostOnce).contains(name) {
      graph.expectations.atMostOnce.append(name)
    }
    graph.expectations.values = GraphIndex(graph).effectValues()
    rejectAmbiguousSignals(design)
    if hasDefault("eventually"), graph.workflow.mustComplete {
      let starts = graph.workflow.startNodes.flatMap { graph[$0].handlers }.filter { !graph[$0].isRepair }
      completeEventually(
        MainPath(design, roots: starts), design, Set(undos), isListed: item?["eventually"] != nil)
    }
    if hasDefault("exclusive") { completeExclusive(isListed: item?["exclusive"] != nil) }
  }

  private mutating func completeOnce(
    _ path: MainPath, _ design: GraphIndex, _ compensations: Set<NameID>, isListed: Bool
  ) {
    let effects = graph.steps.map { step -> NameID? in if case .effect(let name, _) = step.verb { name } else { nil } }
    let main = Set(zip(effects, path.steps).compactMap { name, isMain in isMain ? name : nil })
      .union(forwardStepsInItems(design).compactMap { effects[$0.index] }).subtracting(compensations)
    let named = Set(graph.expectations.once + graph.expectations.atMostOnce + graph.expectations.forbidden)
    let open = effects.compactMap(\.self).withoutRepeats.filter { !named.contains($0) }
    if isListed {
      graph.expectations.replaced.once = open.filter(main.contains)
      graph.expectations.replaced.atMostOnce = open.filter { !main.contains($0) && !compensations.contains($0) }
    } else {
      graph.expectations.impliesOnce = true
      graph.expectations.once = open.filter(main.contains)
      graph.expectations.atMostOnce += open.filter { !main.contains($0) }
    }
  }

  private mutating func completeEventually(
    _ path: MainPath, _ design: GraphIndex, _ compensations: Set<NameID>, isListed: Bool
  ) {
    let core = Set(graph.workflow.core)
    var seen = compensations.union(graph.expectations.forbidden + graph.expectations.eventually)
    var required: [NameID] = []
    for (index, step) in graph.steps.enumerated() where path.steps[index] && core.contains(graph[step.handler].node) {
      let isOptional = design[StepID(index)].isSkippable || step.row?.otherwise != nil
      guard !isOptional, let name = step.effect else { continue }
      if seen.insert(name).inserted { required.append(name) }
    }
    if isListed {
      graph.expectations.replaced.eventually = required.filter { !graph.expectations.optional.contains($0) }
    } else {
      (graph.expectations.eventually, graph.expectations.impliesEventually) = (required, true)
    }
  }

  /// The branches of one `choose` exclude each other, by their names. So do the answers that have steps.
  private mutating func completeExclusive(isListed: Bool) {
    for step in graph.stepIDs {
      let item = sources.steps[step.index]
      let alternatives = graph.exclusiveBranches(of: step).enumerated().filter { _, branch in
        graph[step].verb.arms.isEmpty || !branch.steps.isEmpty && !asksAgain(branch)
      }
      if isListed { graph.expectations.replaced.exclusive += alternatives.map { Branch(at: step, option: $0.offset) } }
      guard !isListed, !alternatives.isEmpty else { continue }
      graph.expectations.impliesExclusive = true
      let group = alternatives.map { intern($0.element.name, at: item["choose"] ?? item) }
      if group.count > 1, !graph.expectations.exclusive.contains(group) { graph.expectations.exclusive.append(group) }
    }
  }

  /// True if every path through the branch fails the attempt, so that another answer is meant to follow.
  private func asksAgain(_ branch: Block) -> Bool {
    graph.alwaysFails(branch.steps)
      && graph.stepIDs.allSatisfy { step in
        guard case .fail(_, isRetryable: false) = graph[step].verb else { return true }
        return !graph.blocks(around: step).contains(branch)
      }
  }

  // MARK: Budgets and waivers

  mutating func readBudgetsAndWaivers() {
    for pair in root["budgets"]?.pairs ?? [] {
      guard let limit = pair.value.percentage ?? pair.value.count.map(Double.init) else { continue }
      graph.budgets.append(Budget(metric: pair.name, limit: limit))
    }
    let known = producedNames()
    for item in root["allow"]?.elements ?? [] {
      guard let rule = item["rule"]?.text, let because = item["because"]?.text else { continue }
      // The findings of `observe` also name what the design lacks.
      if let on = item["on"], let text = on.text, nodeIDs[text] == nil, rowPositions[text] == nil,
        !rule.hasPrefix("HW6")
      {
        _ = name(on, known, alsoNodes: true)
      }
      graph.waivers.append(
        Waiver(rule: rule, subject: item["on"]?.text, because: because, until: item["until"]?.text))
    }
  }

  // MARK: Warnings

  mutating func addWarnings() {
    guard !findings.hasError else { return }
    let design = GraphIndex(graph)
    warnAboutUntriggered(design)
    if root["expect"] == nil, (root["scenarios"]?.pairs ?? []).isEmpty {
      findings.add(
        Diagnostic(
          code: .nothingExpected, severity: .warning, message: "the file has neither expectations nor scenarios",
          hint: "add `expect:` or `scenarios:`"))
    }
    warnAboutLookalikes(design)
    warnAboutWaits()
    warnAboutMessageDelays(design)
    warnAboutMaxima(design)
    warnAboutIdleRows(design)
    warnAboutIdleKeys(design)
  }

  /// A wait is completed by a `signal`, a `reply_to` of its node, or a handler of its node with its name.
  private mutating func warnAboutWaits() {
    var completed = Set(
      graph.handlers.compactMap { handler in handler.name.map { Awaited(node: handler.node, name: $0) } })
    let routes = SignalRoutes(graph)
    for (index, step) in graph.steps.enumerated() {
      let node = graph[step.handler].node
      if case .send(let send) = step.verb, let name = send.replyTo {
        completed.insert(Awaited(node: node, name: graph[name]))
      }
      guard case .signal(let name, _) = step.verb else { continue }
      if let target = routes.target(of: name, from: node) {
        completed.insert(Awaited(node: target, name: graph[name]))
      } else if let item = sources.steps[index]["signal"] {
        findings.warning(.unheardSignal, at: item, "nothing waits for `\(shortened(graph[name]))`")
      }
    }
    for (index, step) in graph.steps.enumerated() {
      guard !step.verb.waitsForOutside, let item = sources.steps[index]["wait"] else { continue }
      for name in step.verb.awaitedSignals.map({ graph[$0] })
      where !completed.contains(Awaited(node: graph[step.handler].node, name: name)) {
        findings.warning(
          .unansweredWait, at: item.pair(name)?.key ?? item, "nothing completes the wait for `\(shortened(name))`",
          hint: "add a `signal`, a `reply_to` on the request message, or `from: outside` if a person answers")
      }
    }
  }
}

/// A wait of a node, by name.
private struct Awaited: Hashable {
  let node: NodeID
  let name: String
}
