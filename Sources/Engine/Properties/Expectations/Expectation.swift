public import Primitives
public import ProgressGraph

/// One thing that must hold (docs/graph-file.md#expectations), as one line of a report.
///
/// `compensated_by` and `tolerate` are no lines of their own: they say how the others are judged.
public enum Expectation: Hashable, Sendable {
  case once(NameID)
  /// The form that `once` takes for effects off the main path.
  case atMostOnce(NameID)
  /// A declared group.
  case allOrNone([NameID])
  /// The default group: what one handler does.
  case wholeHandler(HandlerID)
  case ordered(Expectations.Ordering)
  case exclusive([NameID])
  case eventually(NameID)
  case mustComplete
  /// Decisions on a table that is read with `max_age`.
  case maxAge(ChannelID)
  /// No write of this row rests on an outdated read.
  case freshWrite(NameID)
  /// The lock of this node, whose lease never ends, is released.
  case unlocks(NodeID)
  /// The declared row, by position in `Graph.rows`, remains in a state that the file lists.
  case ends(Int)
  /// By position in `Expectations.implies`.
  case implies(Int)
  /// The counter, by position in `Graph.rows`, stays in its range.
  case inRange(Int)
  /// By position in `Expectations.answers`.
  case answers(Int)
  case drains(ChannelID)
  /// By position in `Expectations.ridesOut`.
  case ridesOut(Int)
  case never(AnomalyCode)
  /// An effect under `never`.
  case forbidden(NameID)
  /// What no file has to declare: once nothing is broken any more, everything comes to rest. Listed only where a run
  /// does not.
  case settles

  /// The name as printed: `once charge`, `all_or_none reserved, charged`, `never ORPHAN`.
  public func name(in graph: Graph) -> String {
    func counted(_ name: NameID) -> String {
      graph[name] + (graph.expectations.value(of: name).flatMap { $0.isInName ? " by \(graph[$0.field])" : nil } ?? "")
    }
    switch self {
    case .once(let name): return "once " + counted(name)
    case .freshWrite(let row): return "fresh_write \(graph[row])"
    case .unlocks(let node): return "unlocks \(graph[node].name)"
    case .atMostOnce(let name): return "at_most_once " + counted(name)
    case .ends(let row): return "ends \(graph[graph.rows[row].name])"
    case .implies(let position): return "implies " + graph.text(of: graph.expectations.implies[position])
    case .inRange(let row): return "range \(graph[graph.rows[row].name])"
    case .allOrNone(let group): return "all_or_none \(group.map { graph[$0] }.joined(separator: ", "))"
    case .wholeHandler(let handler):
      let node = graph[graph[handler].node].name
      return "all_or_none \(graph[handler].name.map { "\(node).\($0)" } ?? node)"
    case .ordered(let ordering): return "ordered \(graph.name(of: ordering.place)) by \(graph[ordering.field])"
    case .exclusive(let group): return "exclusive \(group.map { graph[$0] }.joined(separator: ", "))"
    case .eventually(let name): return "eventually \(graph[name])"
    case .mustComplete: return "must_complete"
    case .settles: return "settles"
    case .maxAge(let table): return "max_age \(graph[table].name)"
    case .answers(let position):
      let node = graph.expectations.answers[position].node
      let earlier = graph.expectations.answers[..<position].count { $0.node == node }
      return "answers \(graph[node].name)" + (earlier > 0 ? " (\(earlier + 1))" : "")
    case .drains(let channel): return "drains \(graph[channel].name)"
    case .ridesOut(let position):
      let limit = graph.expectations.ridesOut[position]
      return "rides_out " + (limit.place.map { "\(graph.name(of: $0)) " } ?? "") + limit.length.written
    case .forbidden(let name): return "never \(graph[name])"
    case .never(let code): return "never \(code.rawValue)"
    }
  }

  /// The names of every expectation on work that a graph holds, as they are judged and printed.
  public static func names(in graph: Graph) -> [String] { all(in: graph).map { $0.name(in: graph) } }

  public static func all(in graph: Graph) -> [Expectation] { EffectCatalogue(graph: graph, same: []).expectations }

  /// The field for each value of which it is judged; nil for each request, and for other kinds than these.
  public func field(in graph: Graph) -> NameID? {
    switch self {
    case .once(let name), .atMostOnce(let name), .eventually(let name):
      graph.expectations.value(of: name).flatMap { $0.source == .statedRequest ? nil : $0.field }
    case .implies(let position): graph.field(of: graph.expectations.implies[position])
    case .allOrNone, .wholeHandler, .ordered, .exclusive, .mustComplete, .maxAge, .freshWrite, .unlocks, .ends,
      .inRange,
      .answers, .drains, .ridesOut, .never, .forbidden, .settles:
      nil
    }
  }

  /// Why it is checked, or what it counts by, where the file need not say so.
  public func origin(in graph: Graph) -> String? {
    let expected = graph.expectations
    switch self {
    case .once(let name), .atMostOnce(let name):
      if let field = expected.countingField(of: name), let row = graph.rows.first(where: { $0.field == field }) {
        return "counted for each `\(graph[field])`, the field of the row `\(graph[row.name])`, and not for each request"
      }
      let isDefault = expected.impliesOnce && !expected.optional.contains(name)
      return isDefault ? "the default for every `effect`, as the file lists none under `once`" : nil
    case .wholeHandler: return "by default, the effects of one handler happen together or not at all"
    case .exclusive(let group):
      let isOfAnswers = graph.steps.contains { $0.verb.arms.contains { group.contains($0.name) } }
      let branches = isOfAnswers ? "the steps for different answers" : "the branches of a `choose`"
      return expected.impliesExclusive ? "by default, \(branches) exclude each other" : nil
    case .eventually: return expected.impliesEventually ? "follows from `must_complete`" : nil
    case .freshWrite: return "by default, no write may rest on an outdated read of its row"
    case .unlocks: return "a lock without a lease has to be released"
    case .settles: return "every run has to come to rest"
    case .allOrNone(let group): return Self.remark(onFieldsOf: group, in: graph)
    case .ordered, .mustComplete, .maxAge, .ends, .implies, .inRange, .answers, .drains, .ridesOut, .never, .forbidden:
      return nil
    }
  }

  /// Names the implication to write if one member of a group serves many requests, and another one does not.
  private static func remark(onFieldsOf group: [NameID], in graph: Graph) -> String? {
    guard let serving = group.first(where: { graph.expectations.countingField(of: $0) != nil }),
      let field = graph.groupingField(of: serving), graph.itemField(field) == nil,
      !graph.workflow.unique.contains(field),
      let other = group.first(where: { graph.groupingField(of: $0) != field })
    else { return nil }
    return
      "each request needs all members, since their fields differ. If one `\(graph[serving])` serves several, write "
      + "`implies: [{if: \(graph[other]), then: \(graph[serving]), by: \(graph[field])}]` instead"
  }

  /// Every expectation on work that a graph holds, in the order of the list above, each once.
  static func all(in catalogue: EffectCatalogue) -> [Expectation] {
    let graph = catalogue.graph
    let expected = graph.expectations
    var all: [Expectation] = expected.once.map { .once($0) }
    all += expected.atMostOnce.map { .atMostOnce($0) }
    all += expected.allOrNone.map { .allOrNone($0) }
    if expected.impliesGroups { all += graph.handlerIDs.filter(catalogue.isGroup).map { .wholeHandler($0) } }
    all += expected.ordered.map { .ordered($0) }
    all += expected.exclusive.map { .exclusive($0) }
    all += expected.eventually.map { .eventually($0) }
    all += expected.ends.map { .ends($0.row) } + expected.implies.indices.map { .implies($0) }
    all += graph.rows.indices.filter { graph.rows[$0].range != nil }.map { .inRange($0) }
    if graph.workflow.mustComplete { all.append(.mustComplete) }
    all += catalogue.boundedTables.map { .maxAge($0.table) }
    all += eachOnce(graph.stepIDs.filter(catalogue.rewritesRow).compactMap { graph[$0].rowName }).map {
      .freshWrite($0)
    }
    all += graph.nodeIDs.filter { graph[$0].lockLease == .forever }.map { .unlocks($0) }
    all += expected.answers.indices.map { .answers($0) } + expected.drains.map { .drains($0.channel) }
    all += expected.ridesOut.indices.map { .ridesOut($0) }
    all += expected.never.map { .never($0) } + expected.forbidden.map { .forbidden($0) }
    return all
  }
}

extension EffectCatalogue {
  /// True for a write of a row that its handler also reads, or was started for by a scan.
  func rewritesRow(_ step: StepID) -> Bool {
    guard graph[step].writesRow, let access = graph[step].row, access.declared == nil || !access.isAtomic else {
      return false
    }
    // A job runs the records of one row in turn, and no expectation judges memory.
    if [.job, .memory].contains(graph.rowStorage(at: step)) { return false }
    let handler = graph[step].handler
    return (index.steps(of: handler) + [graph.scan(of: handler)].compactMap(\.self)).contains {
      graph[$0].readsRow && graph[$0].rowName == graph[step].rowName
    }
  }

  /// True for a handler whose effects can disagree: two of its own, one in an `each`, or anything at all that a durable
  /// run may leave behind when it aborts.
  func isGroup(_ handler: HandlerID) -> Bool {
    if effectSteps[handler.index].count > 1 { return true }
    for step in effectSteps[handler.index] where graph[step].verb.identity.map(graph.isFresh) ?? true {
      for case .each(2..., _, .all) in graph.nesting(of: step).map({ graph[$0].verb }) { return true }
    }
    return graph[graph[handler].node].work == .durable && !reach[handler.index].isEmpty
  }
}

/// What violates an expectation.
public enum ViolationCause: Equatable, Sendable {
  case anomaly(Anomaly)
  /// An effect is missing, and no anomaly explains it.
  case failure(CleanFailure)

  package var anomaly: Anomaly? { if case .anomaly(let anomaly) = self { anomaly } else { nil } }
  package var failure: CleanFailure? { if case .failure(let failure) = self { failure } else { nil } }

  package var code: AnomalyCode {
    switch self {
    case .anomaly(let anomaly): anomaly.code
    case .failure(let failure): failure.code
    }
  }

  package var step: Int {
    switch self {
    case .anomaly(let anomaly): anomaly.step
    case .failure(let failure): failure.step
    }
  }

  /// Anomalies in their own order, then failures.
  static func precedes(_ left: Self, _ right: Self) -> Bool {
    guard case .anomaly(let left) = left else { return false }
    return right.anomaly.map { Anomaly.precedes(left, $0) } ?? true
  }
}

/// An expectation and everything that violates it, in the order of the anomalies, then of the failures.
public struct ExpectationResult: Equatable, Sendable {
  public var expectation: Expectation
  public var violatedBy: [ViolationCause]
  /// The earliest of each kind, in the order of the kinds' names.
  private(set) var excuses: [Excuse] = []
  public var holds: Bool { violatedBy.isEmpty }

  mutating func removeProvisionalExcuses() { excuses.removeAll(where: \.kind.isProvisional) }

  mutating func add(_ excuse: Excuse) {
    if let known = excuses.firstIndex(where: { $0.kind == excuse.kind }) {
      if excuse.step < excuses[known].step { excuses[known] = excuse }
    } else {
      excuses.insert(excuse, at: excuses.count { $0.kind.rawValue < excuse.kind.rawValue })
    }
  }
}

/// One violation.
public struct ExpectationViolation: Equatable, Sendable {
  public var expectation: Expectation
  public var cause: ViolationCause
}
