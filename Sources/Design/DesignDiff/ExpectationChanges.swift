import DesignRules
import Primitives
import ProgressGraph

/// What a version demands of its runs, compared with what the other one demands.
///
/// A demand that is gone lets the gate pass what it stopped before, so it is a risk like any other; a new one is safe.
/// Only what both versions have can be demanded more or less: an effect that is gone takes its demands with it.
extension DesignDiff {
  func expectationChanges() -> [DesignChange] {
    let (before, after) = (Demand.all(in: old), Demand.all(in: new))
    let (known, unknown) = (Demand.subjects(of: old), Demand.subjects(of: new))
    // A workflow that must complete demands its effects by itself, and is told as one change.
    let isTold = old.workflow.mustComplete != new.workflow.mustComplete
    func isMissing(_ demand: Demand, in others: [String: [Demand]], among names: Set<String>) -> Bool {
      if demand.kind == .eventually, isTold { return false }
      return !demand.isMet(by: others, among: names)
    }
    let (asked, asks) = (Demand.bySubject(before), Demand.bySubject(after))
    let dropped = before.filter { isMissing($0, in: asks, among: unknown) }.map { demand in
      DesignChange(
        listed(demand.subjects),
        .risky(demand.kind.leave, because: "the check is weaker: this no longer fails a run", by: demand.kind.rule),
        at: demand.place, inOld: true)
    }
    let raised = after.filter { isMissing($0, in: asked, among: known) }.map { demand in
      DesignChange(
        listed(demand.subjects), .safe(demand.kind.order, because: "the check is stricter", by: demand.kind.rule),
        at: demand.place)
    }
    return dropped + raised + ratedChanges() + compensationChanges(known, unknown) + loadExpectationChanges()
      + impliedGroupChanges()
  }

  private func impliedGroupChanges() -> [DesignChange] {
    let isStricter = new.expectations.impliesGroups
    guard old.expectations.impliesGroups != isStricter else { return [] }
    let change = DesignChange(
      "each handler",
      isStricter
        ? .safe("must now apply all of its effects or none", because: "the check is stricter")
        : .risky("may now apply only some of its effects", because: "the check is weaker: this no longer fails a run"),
      at: .path(["expect", "all_or_none"]), inOld: isStricter)
    return [change]
  }

  /// An effect that counts as undone satisfies what it would break. A compensation that is new itself is no weakening.
  private func compensationChanges(_ known: Set<String>, _ unknown: Set<String>) -> [DesignChange] {
    func pairs(_ graph: Graph) -> [[String]] {
      graph.expectations.compensatedBy.map { [graph[$0.effect], graph[$0.undoneBy]] }
    }
    let (before, after) = (pairs(old), pairs(new))
    // What follows from `cancels` is reported with its step.
    let implied = [old, new].flatMap { graph in graph.cancellations.map { [graph[$0.effect], graph[$0.undoneBy]] } }
    return after.filter { !(before + implied).contains($0) && known.isSuperset(of: $0) }.map { pair in
      DesignChange(
        pair[0],
        .risky(
          "counts as undone by `\(pair[1])` now", because: "the check is weaker: it accepts that undo", by: "HW403"),
        at: .path(["expect", "compensated_by", pair[0]]))
    }
      + before.filter { !(after + implied).contains($0) && unknown.isSuperset(of: $0) }.map { pair in
        DesignChange(
          pair[0], .safe("no longer counts as undone by `\(pair[1])`", because: "the check is stricter"),
          at: .path(["expect", "compensated_by", pair[0]]), inOld: true)
      }
  }
}

/// One line of what a version expects, by names, so that another version can be asked for it.
private struct Demand {
  enum Kind: Equatable {
    case once, atMostOnce, eventually, allOrNone, exclusive, never
    case ordered(by: String)
    case oncePerValue(of: String)
    case ends(in: [String])
    /// With the text that it has without `always`.
    case implies(String, atTheEnd: String)

    /// What may happen when nobody demands it.
    var leave: String {
      switch self {
      case .once: "may happen twice now, or not at all"
      case .atMostOnce: "may happen twice now"
      case .eventually: "is no longer required to happen"
      case .allOrNone: "may happen partially now"
      case .exclusive: "may happen together now"
      case .never: "may occur now"
      case .ordered(let field): "no longer has to be in order for each `\(field)`"
      case .oncePerValue(let field): "may happen twice for one `\(field)` now"
      case .ends(let states): "no longer has to end in \(states.joined(separator: " or "))"
      case .implies(let text, _): "no longer have to satisfy `\(text)`"
      }
    }

    var order: String {
      switch self {
      case .once: "must happen exactly once now"
      case .atMostOnce: "must not happen twice now"
      case .eventually: "must happen now"
      case .allOrNone: "must happen all or none now"
      case .exclusive: "must not happen together now"
      case .never: "must never occur now"
      case .ordered(let field): "must be in order for each `\(field)` now"
      case .oncePerValue(let field): "must happen only once for each `\(field)` now"
      case .ends(let states): "must end in \(states.joined(separator: " or ")) now"
      case .implies(let text, _): "must satisfy `\(text)` now"
      }
    }

    /// The rule that looks for mistakes in the design because of it.
    var rule: String? {
      switch self {
      case .once, .atMostOnce, .eventually, .exclusive, .never, .oncePerValue, .ends, .implies: nil
      case .allOrNone: "HW403"
      case .ordered: "HW501"
      }
    }

    /// True where whoever keeps the other one keeps this one too.
    func follows(from other: Kind) -> Bool {
      if case .ends(let wide) = self, case .ends(let narrow) = other { return narrow.allSatisfy(wide.contains) }
      if case .implies(let text, _) = self, case .implies(_, atTheEnd: text) = other { return true }
      if other == .never, self == .atMostOnce { return true }
      return self == other || other == .once && (self == .atMostOnce || self == .eventually)
    }
  }

  var kind: Kind
  var subjects: [String]
  var place: Place

  /// - Parameter others: the demands of another version by each of their subjects.
  /// - Parameter names: what that version has at all.
  func isMet(by others: [String: [Demand]], among names: Set<String>) -> Bool {
    let left = subjects.filter { names.contains($0) }
    switch kind {
    case .once, .atMostOnce, .eventually, .never, .ordered, .oncePerValue, .ends: if left.isEmpty { return true }
    case .allOrNone, .exclusive: if left.count < 2 { return true }
    case .implies: if left.isEmpty { return true }
    }
    return (others[left[0]] ?? []).contains { kind.follows(from: $0.kind) && Set($0.subjects).isSuperset(of: left) }
  }

  static func bySubject(_ demands: [Demand]) -> [String: [Demand]] {
    var result: [String: [Demand]] = [:]
    for demand in demands {
      for subject in demand.subjects { result[subject, default: []].append(demand) }
    }
    return result
  }

  static func all(in graph: Graph) -> [Demand] {
    let expected = graph.expectations
    var demands: [Demand] = []
    var steps: [String: StepID] = [:]
    for step in graph.stepIDs.reversed() {
      if let name = graph.effect(of: step) { steps[name] = step }
    }
    /// - Parameter key: nil for what no file says itself. Such a demand stands at its effect.
    func add(_ kind: Kind, _ groups: [[String]], _ key: String?) {
      for (index, group) in groups.enumerated() {
        let entry = expected.isDeclared ? key.map { Place.path(["expect", $0, "\(index)"]) } : nil
        let effect = group.first.flatMap { steps[$0] }.map { Place.step($0) }
        demands.append(Demand(kind: kind, subjects: group, place: entry ?? effect ?? .path(["expect"])))
      }
    }
    add(.once, expected.once.map { [graph[$0]] }, "once")
    for (name, once) in zip(expected.once, demands) {
      guard let field = expected.countingField(of: name), expected.value(of: name)?.isInName == true else { continue }
      demands.append(Demand(kind: .oncePerValue(of: graph[field]), subjects: once.subjects, place: once.place))
    }
    // That a compensation happens once at most follows from its pair, which is told.
    let compensations = Set(expected.compensatedBy.map(\.undoneBy))
    add(.atMostOnce, expected.atMostOnce.filter { !compensations.contains($0) }.map { [graph[$0]] }, nil)
    add(.eventually, expected.eventually.map { [graph[$0]] }, "eventually")
    add(.allOrNone, expected.allOrNone.map { $0.map { graph[$0] } }, "all_or_none")
    add(.exclusive, expected.exclusive.map { $0.map { graph[$0] } }, "exclusive")
    add(.never, expected.never.map { [$0.rawValue] }, "never")
    demands += expected.forbidden.map {
      Demand(kind: .never, subjects: [graph[$0]], place: .path(["expect", "never"]))
    }
    for (index, ordering) in expected.ordered.enumerated() {
      demands.append(
        Demand(
          kind: .ordered(by: graph[ordering.field]), subjects: [graph.name(of: ordering.place)],
          place: .path(["expect", "ordered", "\(index)"])))
    }
    for ending in expected.ends {
      let row = graph.rows[ending.row]
      let (name, states) = (graph[row.name], ending.states.map { "`\(row.name(of: $0))`" })
      demands.append(Demand(kind: .ends(in: states), subjects: [name], place: .path(["expect", "ends", name])))
    }
    for (index, implication) in expected.implies.enumerated() {
      let names = implication.terms.map { graph[graph.name(in: $0)] }.withoutRepeats
      var atTheEnd = implication
      atTheEnd.isAlways = false
      let kind = Kind.implies(graph.text(of: implication), atTheEnd: graph.text(of: atTheEnd))
      demands.append(Demand(kind: kind, subjects: names, place: .path(["expect", "implies", "\(index)"])))
    }
    return demands
  }

  /// Everything that an expectation of the version can be about.
  static func subjects(of graph: Graph) -> Set<String> {
    var names = Set(AnomalyCode.allCases.map(\.rawValue) + graph.nodes.map(\.name) + graph.channels.map(\.name))
    names.formUnion(graph.rows.map { graph[$0.name] })
    for step in graph.steps {
      if let name = step.verb.ownEffect ?? step.verb.event { names.insert(graph[name]) }
      if case .choose(let choose) = step.verb { names.formUnion(choose.branches.map(\.name)) }
      names.formUnion((step.verb.awaitedSignals + step.verb.arms.map(\.name)).map { graph[$0] })
    }
    return names
  }
}
