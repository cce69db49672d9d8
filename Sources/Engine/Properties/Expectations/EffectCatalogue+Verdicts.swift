package import Primitives
package import ProgressGraph

/// What the expectations say about an anomaly of a run or of recorded spans, as far as the graph alone decides it.
extension EffectCatalogue {
  package func reaches(_ handler: HandlerID, _ name: NameID) -> Bool { reach[handler.index].contains(name) }

  /// True if the anomaly is of the kind, and about the names, that the expectation rules out.
  package func concerns(_ anomaly: Anomaly, _ expectation: Expectation) -> Bool {
    let code = anomaly.code
    switch expectation {
    case .once(let name): return code == .dup ? isAbout(name, anomaly) : blocks(name, anomaly)
    case .atMostOnce(let name): return code == .dup && isAbout(name, anomaly)
    case .eventually(let name): return blocks(name, anomaly)
    case .allOrNone(let group):
      if case .group(let position) = anomaly.subject { return graph.expectations.allOrNone[position] == group }
      guard let handler = anomaly.handler else { return false }
      return group.contains { code == .saga && reaches(handler, $0) || code == .partial && does(handler, $0) }
    case .wholeHandler(let handler): return anomaly.handler == handler && (code == .partial || code == .saga)
    case .ordered(let ordering): return code == .ooo && breaks(anomaly, ordering)
    case .exclusive(let group):
      if case .exclusion(let position) = anomaly.subject { return graph.expectations.exclusive[position] == group }
      guard code == .diverge, let step = anomaly.site else { return false }
      let branches = anomaly.branches ?? Array(branchNames[step.index].indices)
      return branches.count { branch in group.contains { isNamed($0, branch: branch, of: step) } } > 1
    case .mustComplete: return (code == .lost || code == .stuck) && isCore(anomaly.handler)
    case .maxAge(let table): return code == .stale && anomaly.subject == .channel(table)
    case .freshWrite(let row): return code == .stale && anomaly.subject == .effect(row)
    case .unlocks(let node): return anomaly.reason == .lockHeld && anomaly.subject == .node(node)
    case .answers, .drains, .ends, .implies, .inRange: return anomaly.expectation == expectation
    case .never(let forbidden): return code == forbidden
    case .forbidden(let name): return code == .state && anomaly.subject == .effect(name)
    case .settles: return code == .stuck
    case .ridesOut: return false
    }
  }

  /// The entries that have its code and apply to the run, whatever their `of`.
  func tolerances(withCodeOf anomaly: Anomaly, under conditions: [FaultCondition]) -> [Expectations.Tolerance] {
    var codes = [anomaly.code]
    if case .group(let position) = anomaly.subject, isLocalGroup[position] { codes.append(.partial) }
    return graph.expectations.tolerate.filter { codes.contains(where: $0.covers) && $0.applies(under: conditions) }
  }

  /// The entry of `tolerate` that accepts the anomaly (docs/expectations-reference.md#tolerances).
  ///
  /// - Parameter channels: those whose records led to its work.
  package func tolerance(
    of anomaly: Anomaly, after channels: [ChannelID], under conditions: [FaultCondition] = [],
    isMissing: (NameID) -> Bool
  ) -> Expectations.Tolerance? {
    let entries = tolerances(withCodeOf: anomaly, under: conditions)
    func entry(_ name: NameID) -> Expectations.Tolerance? { entries.first { $0.subject == name } }
    var absent: [NameID]?
    if case .group(let position) = anomaly.subject, !anomaly.standing.isEmpty {
      absent = graph.expectations.allOrNone[position].filter { !anomaly.standing.contains($0) && isMissing($0) }
    }
    // A node or channel accepts a group only if the other members would be consistent without its work.
    func isAnswerable(_ handlers: [HandlerID]) -> Bool {
      func isOwn(_ name: NameID) -> Bool {
        entry(name) != nil
          || handlers.flatMap(index.steps(of:)).contains { flow.effects(of: $0, hasBegun: true).contains(name) }
      }
      if case .exclusion = anomaly.subject, anomaly.standing.count > 2 {
        return anomaly.standing.count { !isOwn($0) } < 2
      }
      return absent.map { [anomaly.standing, $0].contains { $0.allSatisfy(isOwn) } } ?? true
    }
    var places = channels.filter { isAnswerable(index.recipients(of: $0)) }.map { graph[$0].name }
    places.append(anomaly.subject.name(in: graph))
    if let node = anomaly.handler.map({ graph[graph[$0].node] }), isAnswerable(node.handlers) {
      places.append(node.name)
    }
    if let handler = anomaly.handler, isAnswerable([handler]) { places.append(graph.title(of: handler)) }
    if let entry = entries.first(where: { $0.subject.map { places.contains(graph[$0]) } ?? true }) { return entry }
    func entry(forAll names: [NameID], but spared: Int = 0) -> Expectations.Tolerance? {
      names.count { entry($0) == nil } <= spared ? names.compactMap(entry).first : nil
    }
    switch anomaly.subject {
    case .effect: return entries.first { $0.subject.map { isAbout($0, anomaly) } ?? false }
    case .exclusion(let position):
      return entry(forAll: anomaly.standing.isEmpty ? graph.expectations.exclusive[position] : anomaly.standing, but: 1)
    case .group(let position):
      // Spans do not tell which members remain.
      guard let absent else { return entry(forAll: graph.expectations.allOrNone[position], but: 1) }
      return entry(forAll: anomaly.standing) ?? entry(forAll: absent)
    case .row(let row, _): return entry(graph.rows[row].name)
    case .implication(let position):
      return graph.expectations.implies[position].terms.compactMap { entry(graph.name(in: $0)) }.first
    case .node, .channel:
      var own = (anomaly.handler.map { effectSteps[$0.index] } ?? []).compactMap { names[$0.index].first }
      if anomaly.code == .lost || anomaly.code == .stuck {
        own += zip(graph.steps, names).flatMap { $0.verb.output == nil ? $1 : [] }.filter { blocks($0, anomaly) }
      }
      let missing = own.filter(isMissing)
      return entry(forAll: anomaly.standing) ?? entry(forAll: missing.isEmpty ? own : missing)
    }
  }

  /// An expectation may name the channel where the effect is counted by the event, or the reverse.
  private func isAbout(_ name: NameID, _ anomaly: Anomaly) -> Bool {
    anomaly.subject == .effect(name) || anomaly.site.map { names[$0.index].contains(name) } == true
  }

  /// True for unfinished work that would have led to the effect.
  private func blocks(_ name: NameID, _ anomaly: Anomaly) -> Bool {
    guard [.lost, .stuck, .partial].contains(anomaly.code), let handler = anomaly.handler else { return false }
    if case .effect(let effect) = anomaly.subject { return effect == name }
    // The effect may lie behind a scan, which no step of the handler leads to.
    if anomaly.forgottenRow != nil, anomaly.other == .effect(name) { return true }
    if anomaly.reason == .rowCycles { return false }
    guard let first = anomaly.site else { return reaches(handler, name) }
    return index.forwardSteps(of: handler).contains { $0 >= first && reach(of: $0).contains(name) }
  }

  /// By the declared field, at the consumers of the declared channel, among the records put there, or at the node.
  private func breaks(_ anomaly: Anomaly, _ ordering: Expectations.Ordering) -> Bool {
    guard KeyValue(packed: anomaly.key).field ?? ordering.field == ordering.field else { return false }
    if case .channel(let channel) = ordering.place, case .effect(let name) = anomaly.subject,
      graph[name] == graph[channel].name
    {
      return true
    }
    return anomaly.handler.map { covers(ordering, $0) } ?? false
  }

  /// A workflow's goal is the concern of its core and its start alone; without a declared core, of every node.
  private func isCore(_ handler: HandlerID?) -> Bool {
    guard !graph.workflow.core.isEmpty, let handler else { return true }
    return index.isCore(graph[handler].node) || graph.workflow.startNodes.contains(graph[handler].node)
  }

  func does(_ handler: HandlerID, _ name: NameID) -> Bool {
    effectSteps[handler.index].contains { names[$0.index].contains(name) }
  }
}
