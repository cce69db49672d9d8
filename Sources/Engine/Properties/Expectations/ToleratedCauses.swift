import MachineContract
import Primitives
import ProgressGraph

/// Accepts an anomaly by what led to it: the effects that are missing, the places at which the work ended, or the
/// caller that repeated it (Tests/Engine/CheckingTests/README.md#tolerances).
///
/// An anomaly can have several such causes. Each needs an entry, or one that is accepted would hide another.
struct ToleratedCauses {
  private typealias Entry = Expectations.Tolerance

  private let anomaly: Anomaly
  private let excuses: Excuses
  private let evidence: Evidence
  private let rows: [Outcome.Row]
  /// Those with the code of the anomaly.
  private let entries: [Entry]

  private var graph: Graph { _read { yield evidence.graph } }
  private var catalogue: EffectCatalogue { evidence.catalogue }

  init(of anomaly: Anomaly, excuses: Excuses, evidence: Evidence, rows: [Outcome.Row]) {
    self.anomaly = anomaly
    self.excuses = excuses
    self.evidence = evidence
    self.rows = rows
    entries = evidence.catalogue.tolerances(withCodeOf: anomaly, under: evidence.facts.conditions)
  }

  /// The entry for its first cause, if all have one.
  var tolerance: Expectations.Tolerance? {
    switch anomaly.code {
    case .partial, .saga:
      guard !entries.isEmpty || !lossEntries.isEmpty else { return nil }
      if case .group(let position) = anomaly.subject { return entry(forGroup: graph.expectations.allOrNone[position]) }
      return anomaly.handler.flatMap(entry(forHalfDone:))
    case .stuck, .state: return entries.isEmpty ? nil : entryForUnreachedGoal
    case .dup: return entries.isEmpty ? nil : entryForCaller
    case .lost, .ooo, .orphan, .overload, .diverge, .stale, .parked: return nil
    }
  }

  // MARK: Anomalies

  private func entry(forGroup group: [NameID]) -> Entry? {
    let root = anomaly.root
    let absent = evidence.splitItems(of: group, under: root).flatMap { zip(group, $0.standing) }
      .filter { name, standing in standing.isEmpty && !evidence.isSuperseded(name, in: group, under: root) }
    return entry(forAll: absent.map(\.0).withoutRepeats) { name in
      if let entry = entry(forMissing: name) { return entry }
      guard !isUndone(name) else { return nil }
      let ofItems = excuses.gapsOfItems(before: name, under: root).flatMap(\.gaps)
      return entry(forAll: excuses.gaps(before: name, under: root) + ofItems, by: entry(at:))
    }
  }

  /// Rows are left to `ends` and `implies`: no work is half done because it has not moved one.
  private func entry(forHalfDone handler: HandlerID) -> Entry? {
    guard let open = openWork(under: anomaly.root) else { return nil }
    var reach = IdentifierSet<NameID>()
    for step in catalogue.index.steps(of: handler) { reach.formUnion(catalogue.flow.effects(of: step, hasBegun: true)) }
    guard !reach.elements.contains(where: isUndone) else { return nil }
    return entry(forAll: open.missing.elements.filter(reach.contains), by: entry(forMissing:))
  }

  /// For a row that misses its `ends`, or a `then` that has not come true. Later work does not decide an `always`.
  private var entryForUnreachedGoal: Entry? {
    if case .implication(let position) = anomaly.subject, graph.expectations.implies[position].isAlways { return nil }
    guard let goal = excuses.goal(of: anomaly) else { return nil }
    let open = evidence.roots(sharing: goal.field, with: anomaly.root).flatMap { openWork(under: $0)?.gaps ?? [] }
    let onTheWay = open.filter { gap in
      catalogue.rows.flow.handlers(from: [gap.handler]).flatMap(catalogue.index.steps(of:)).contains {
        catalogue.index.establishes(goal.term, $0, names: catalogue.names[$0.index])
      }
    }
    return entry(forAll: onTheWay, by: entry(at:))
  }

  /// An external repeats an effect for its caller, whether or not the design describes its steps.
  /// One anomaly stands for all repeats of its effect, so each of their callers needs an entry.
  private var entryForCaller: Entry? {
    let ledger = evidence.ledger
    guard let unit = anomaly.unit, let first = ledger.position(of: unit) else { return nil }
    let applications = ledger.applications.filter { application in
      let effect = ledger.effects[application.effect]
      return effect.step == anomaly.site || anomaly.subject == .effect(effect.identity.name)
    }
    let isAcrossRequests = anomaly.reason == .repeatedForValue
    let repeats = applications.grouped { isAcrossRequests ? 0 : ledger.works[$0.work].unit.root }
      .flatMap { $0.dropFirst().map(\.work) }
    return entry(forAll: ([first] + repeats).withoutRepeats) { work in
      guard graph[ledger.works[work].unit.node].kind == .external, let call = ledger.works[work].parentCall else {
        return nil
      }
      return entry(named: names(of: graph[ledger.calls[call].step].handler))
    }
  }

  // MARK: Causes

  private var lossEntries: [Entry] {
    graph.expectations.tolerate.filter {
      $0.subject != nil && $0.covers(.lost) && $0.applies(under: evidence.facts.conditions)
    }
  }

  /// An effect that is stuck or was undone is not lost.
  private func entry(forMissing name: NameID) -> Entry? {
    if let entry = entries.first(where: { $0.subject == name }) { return entry }
    guard !isUndone(name), !evidence.gaps.open(before: name, under: anomaly.root).contains(where: evidence.isStuck)
    else { return nil }
    return lossEntries.first { $0.subject == name }
  }

  private func entry(at gap: Gap) -> Entry? {
    entry(named: names(of: gap.handler) + evidence.channels(of: gap).map { graph[$0].name })
  }

  private func entry(named names: [String]) -> Entry? {
    entries.first { $0.subject.map { names.contains(graph[$0]) } ?? false }
  }

  /// Nil without any cause, since what is not understood is reported.
  private func entry<Cause>(forAll causes: [Cause], by entry: (Cause) -> Entry?) -> Entry? {
    let found = causes.compactMap(entry)
    return found.count == causes.count ? found.first : nil
  }

  private func names(of handler: HandlerID) -> [String] {
    let named = graph[handler].isBackgroundTask ? graph.writtenHandler(of: handler) : handler
    return [graph[graph[handler].node].name, graph.title(of: named)]
  }

  private func isUndone(_ name: NameID) -> Bool {
    evidence.effects(named: name, for: anomaly.root).contains { evidence.isUndone[$0] }
  }

  private func openWork(under root: UInt64) -> OpenWork? {
    let works = evidence.ledger.works.indices.filter { evidence.ledger.works[$0].unit.root == root }
    return rows.first { $0.root == root }.map { OpenWork(of: $0, works: works, [], excuses, evidence) }
  }
}

extension Evidence {
  /// True if a tolerance needs `STUCK` to accept it, and not `LOST`.
  func isStuck(_ gap: Gap) -> Bool { gap.state == .stuck || gap.state == .parked && isRecovered }

  /// The channels whose records led to it, and the one that an unconfirmed message never reached.
  func channels(of gap: Gap) -> [ChannelID] {
    let above = gaps.channels(above: gap.work, record: gap.record)
    guard case .step(let step, let work) = gap.omitted, graph[step].verb.isUnconfirmed,
      ledger.works[work].ended.contains(step), let channel = graph[step].verb.output
    else { return above }
    return above + [channel]
  }
}
