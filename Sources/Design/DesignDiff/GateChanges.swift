import DesignRules
import Primitives
import ProgressGraph

/// What stops a pull request: the goal, budgets, waivers and scenarios. Whoever loosens one of them lets pass what was
/// stopped before, which no run would tell.
extension DesignDiff {
  func gateChanges() -> [DesignChange] {
    workflowChanges() + budgetChanges() + waiverChanges() + scenarioChanges() + clockChanges()
  }

  // MARK: The goal

  private func uniqueFieldChanges() -> [DesignChange] {
    let before = old.workflow.unique.map { old[$0] }
    let after = new.workflow.unique.map { new[$0] }
    return (before + after).withoutRepeats.compactMap { field in
      let remark = Remark.flip(
        from: before.contains(field), to: after.contains(field),
        on: .risky("assumes that `\(field)` is unique", because: "the check is weaker: no value is submitted twice"),
        off: .safe("no longer assumes that `\(field)` is unique", because: "the check is stricter"))
      return remark.map {
        DesignChange("the workflow", $0, at: .path(["workflow", "unique"]), inOld: !after.contains(field))
      }
    }
  }

  private func ownershipChanges() -> [DesignChange] {
    func links(in graph: Graph) -> [String] {
      graph.workflow.belongsTo.map { "`\(graph[$0.field])` belongs to `\(graph[$0.owner])`" }
    }
    let (before, after) = (links(in: old), links(in: new))
    return (before + after).withoutRepeats.compactMap { link in
      let remark = Remark.flip(
        from: before.contains(link), to: after.contains(link),
        on: .risky("assumes that \(link)", because: "the check is weaker: no two requests share only the first"),
        off: .safe("no longer assumes that \(link)", because: "the check is stricter"))
      return remark.map {
        DesignChange("the workflow", $0, at: .path(["workflow", "belongs_to"]), inOld: !after.contains(link))
      }
    }
  }

  private func workflowChanges() -> [DesignChange] {
    let (before, after) = (old.workflow, new.workflow)
    var changes: [DesignChange] = []
    if before.mustComplete != after.mustComplete {
      let remark: Remark =
        after.mustComplete
        ? .safe("must complete now", because: "the check is stricter", by: "HW101")
        : .risky("no longer has to complete", because: "the check is weaker: work may get lost", by: "HW101")
      changes.append(
        DesignChange("the workflow", remark, at: .path(["workflow", "must_complete"]), inOld: !after.mustComplete))
    }
    let starts = (before.start.map { old[$0].name }, after.start.map { new[$0].name })
    if starts.0 != starts.1, let start = starts.1, oldIndex.node(named: start) != nil {
      changes.append(
        DesignChange(
          "the workflow",
          .risky("starts at \(start)", because: "runs from \(starts.0 ?? "the old start") are no longer checked"),
          at: .path(["workflow", "start"])))
    }
    changes += entryPointChanges() + uniqueFieldChanges() + ownershipChanges()
    // Where no version names its core it follows from the calls, and their change is told.
    guard before.namesCore || after.namesCore else { return changes }
    let cores = (Set(before.core), Set(after.core))
    for (name, one, other) in sharedNodes {
      let remark = Remark.flip(
        from: cores.0.contains(one), to: cores.1.contains(other),
        on: .safe("belongs to the core now", because: "the check is stricter: the goal needs it"),
        off: .risky(
          "no longer belongs to the core",
          because: "the check is weaker: the rules for core nodes no longer apply to it"))
      if let remark { changes.append(DesignChange(name, remark, at: .node(other))) }
    }
    return changes
  }

  /// A stated `start` turns the search of all other entry points off.
  private func entryPointChanges() -> [DesignChange] {
    let stated = old.startsEverywhere ? new : old
    let start = stated.workflow.start.flatMap(stated.startHandler).map(EntryPoint.Source.handler)
    let others = stated.workflow.entryPoints.filter { $0.source != start }.map(\.name)
    guard old.startsEverywhere != new.startsEverywhere, stated.workflow.namesStart, !others.isEmpty else { return [] }
    let remark: Remark =
      new.startsEverywhere
      ? .safe("no longer states its start", because: "the check is stricter: it also starts \(listed(others))")
      : .risky("states its start", because: "the check is weaker: it no longer starts \(listed(others))")
    return [DesignChange("the workflow", remark, at: .path(["workflow", "start"]), inOld: new.startsEverywhere)]
  }

  // MARK: Budgets and waivers

  private func budgetChanges() -> [DesignChange] {
    (old.budgets + new.budgets).map(\.metric).withoutRepeats.compactMap { name in
      let limits = (old.budgets.first { $0.metric == name }?.limit, new.budgets.first { $0.metric == name }?.limit)
      // Only of the availability more is asked by a higher number. No budget asks for nothing.
      let sign: Double = name == "availability" ? 1 : -1
      let demands = (limits.0.map { $0 * sign } ?? -.infinity, limits.1.map { $0 * sign } ?? -.infinity)
      let metric = Self.metric(of: name)
      let remark = Remark.shift(
        from: demands.0, to: demands.1,
        up: .safe(
          limits.0 == nil ? "has a budget now" : "has a tighter budget", because: "the check is stricter",
          by: metric),
        down: .risky(
          limits.1 == nil ? "no longer has a budget" : "has a looser budget",
          because: "the check is weaker: it accepts worse values",
          by: metric))
      return remark.map { DesignChange(name, $0, at: .path(["budgets", name]), inOld: limits.1 == nil) }
    }
  }

  private static func metric(of budget: String) -> String? {
    switch budget {
    case "availability": "M5"
    case "sync_depth": "M7"
    case "orchestrator_scope": "M20"
    default: nil
    }
  }

  private func waiverChanges() -> [DesignChange] {
    let added = new.waivers.enumerated().filter { !Self.isCovered($0.element, by: old.waivers) }
    let gone = old.waivers.enumerated().filter { !Self.isCovered($0.element, by: new.waivers) }
    return added.map { index, waiver in
      let end = waiver.until.map { " until \($0)" } ?? ""
      return DesignChange(
        waiver.subject ?? "everything",
        .risky(
          "is now exempt from \(waiver.rule)\(end)",
          because: "the check is weaker; the file's reason: \(waiver.because)",
          by: waiver.rule), at: .path(["allow", "\(index)"]))
    }
      + gone.filter { gone in
        // What lasts longer now is told above.
        !added.contains { $0.element.rule == gone.element.rule && $0.element.subject == gone.element.subject }
      }.map { index, waiver in
        DesignChange(
          waiver.subject ?? "everything",
          .safe(
            "has its waiver of \(waiver.rule) removed or narrowed", because: "the check is stricter", by: waiver.rule),
          at: .path(["allow", "\(index)"]), inOld: true)
      }
  }

  private static func isCovered(_ waiver: Waiver, by others: [Waiver]) -> Bool {
    others.contains { other in
      guard other.rule == waiver.rule, other.subject == nil || other.subject == waiver.subject else { return false }
      // Dates are written so that the later one is the greater text.
      return other.until == nil || waiver.until.map { $0 <= other.until ?? "" } ?? false
    }
  }

  /// What every run reckons with.
  private func clockChanges() -> [DesignChange] {
    let settings: Settings = [
      "network": .shift(
        from: old.networkLatency.typical, to: new.networkLatency.typical,
        up: .safe("has a higher network latency", because: "the check is stricter: more calls time out"),
        down: .risky("has a lower network latency", because: "the check is weaker: fewer calls time out")),
      "max_outage": .shift(
        from: old.maxOutage ?? .forever, to: new.maxOutage ?? .forever,
        up: .safe("is checked with longer outages", because: "the check is stricter"),
        down: .risky("is checked with shorter outages", because: "the check is weaker: longer ones are not tried")),
      "database": old.database == new.database
        ? nil
        : .risky(
          "uses \(new.database?.title ?? "no stated `database`")", because: "its isolation levels prevent other races"),
      "horizon": old.horizon == new.horizon
        ? nil : .risky("has a different `horizon`", because: "this changes which runs count as stuck"),
    ]
    return settings.changes(of: "each run") { .path([$0 ?? ""]) }
  }

  // MARK: Scenarios

  private func scenarioChanges() -> [DesignChange] {
    var changes: [DesignChange] = []
    for scenario in old.scenarios {
      let place = Place.path(["scenarios", scenario.name])
      guard let after = new.scenarios.first(where: { $0.name == scenario.name }) else {
        changes.append(
          DesignChange(
            scenario.name, .risky("is no longer a scenario", because: "the check is weaker: it does not run this case"),
            at: place,
            inOld: true))
        continue
      }
      if !isSameTrial(scenario, after) {
        changes.append(
          DesignChange(
            scenario.name,
            .risky("has different faults, load or branches", because: "the old case is no longer checked"),
            at: place))
      }
      changes += outcomeChanges(from: scenario.outcome, to: after.outcome, of: scenario.name)
    }
    let declared = old.scenarios.flatMap { $0.outcome ?? [] }
    for scenario in new.scenarios where !old.scenarios.contains(where: { $0.name == scenario.name }) {
      let codes = (scenario.outcome ?? []).filter { !declared.contains($0) }.map(\.rawValue)
      let remark: Remark =
        codes.isEmpty
        ? .safe("is a new scenario", because: "the check is stricter")
        : .risky(
          "is a new scenario that declares \(listed(codes))",
          because: "the check is weaker: a declared anomaly does not fail the search")
      changes.append(DesignChange(scenario.name, remark, at: .path(["scenarios", scenario.name])))
    }
    return changes
  }

  /// The same load and branches, and the same faults in whatever order the files have them.
  private func isSameTrial(_ before: Scenario, _ after: Scenario) -> Bool {
    let entries = [before.faults.map(\.entries), after.faults.map { $0.entries.mapValues(renames.oldSpelling) }]
    let faults = entries.map { Dictionary(grouping: $0, by: \.self).mapValues(\.count) }
    return faults[0] == faults[1] && (before.load.count, before.load.every) == (after.load.count, after.load.every)
      && before.load.shape == after.load.shape && before.branches == after.branches.map(renames.oldSpelling)
      && Set(before.load.same.map { old[$0] }) == Set(after.load.same.map { new[$0] })
  }

  private func outcomeChanges(from before: [AnomalyCode]?, to after: [AnomalyCode]?, of name: String) -> [DesignChange]
  {
    let place = Place.path(["scenarios", name, "outcome"])
    let added = (after ?? []).filter { !(before ?? []).contains($0) }.map(\.rawValue)
    let gone = (before ?? []).filter { !(after ?? []).contains($0) }.map(\.rawValue)
    var remarks: [Remark] = []
    if !added.isEmpty {
      remarks.append(.risky("may show \(listed(added)) now", because: "the check is weaker: this outcome passes"))
    }
    if !gone.isEmpty {
      remarks.append(.safe("must no longer show \(listed(gone))", because: "the check is stricter"))
    }
    if before != nil, after == nil {
      remarks.append(.risky("no longer declares an outcome", because: "only the expectations are checked"))
    }
    return remarks.map { DesignChange(name, $0, at: place) }
  }
}
