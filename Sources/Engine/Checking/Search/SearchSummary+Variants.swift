import LabEngine
import Primitives
import ProgressGraph
import Results
import Searching

/// Tells apart the causes of one anomaly: variants for the report, and ways for a baseline.
extension SearchSummary {
  /// Which of these repeat the best run of their anomaly is known only once all shards are joined.
  func variants(in tally: SearchTally) -> [FoundViolation] {
    tally.variants.entries.map { _, finding, standing in
      var report = violation(finding)
      report.isVariant = true
      return FoundViolation(
        thing: "\(finding.thing.text) \(report.mechanism.rawValue) \(report.variantName)", distance: 0,
        standing: standing, first: finding.first, violation: report)
    }
  }

  /// - Parameter areSymmetric: true where representatives stand for the other parts, whose places are then left out.
  func ways(of things: [SearchTally.Thing], in tally: SearchTally, areSymmetric: Bool) -> [FoundRun<WayWitness>] {
    guard options.notesWays || options.offersTolerances else { return [] }
    return tally.ways(of: things, in: graph).flatMap { found -> [FoundRun<WayWitness>] in
      let finding = found.finding
      let run = finding.run(in: graph)
      let load = load(of: finding) + found.branches.sorted().map { FailureWay.branchPrefix + $0 }
      let variant = finding.mechanism(in: graph).variantName(areSymmetric ? nil : finding.ending(in: graph))
      let cause = found.kind == .race ? .race : run.faults.cause
      var way = FailureWay(found.kind, cause: cause, variant: variant, places: load)
      if way.needsFault { way.places = areSymmetric ? [] : found.targets.map(graph.owner).withoutRepeats.sorted() }
      if way.needsFault, areSymmetric { way.kind = .anyFault }
      let key = "\(way.kind.rawValue) \(way.places) \(variant) \(load)"
      var witness = WayWitness(way, load: load, run: run, steps: finding.steps)
      // Only the short crashes are tried after every step.
      let hasWindows = way.kind == .crash && way.cause == .shortFault
      guard let step = found.window else {
        if hasWindows { witness.windowsOfNode = found.targets.compactMap(\.node).flatMap(graph.crashWindows(of:)) }
        return [FoundRun(key: key, standing: finding.standing, value: witness)]
      }
      return (hasWindows ? graph.crashWindows(after: step) : []).map { window in
        witness.way.window = window
        return FoundRun(key: "\(key) \(window.change)", standing: finding.standing, value: witness)
      }
    }
  }

  /// Names the default start and fields too, because they depend on the order of the file.
  private func load(of finding: SearchTally.Finding) -> [String] {
    let load = graph.usualLoad(sharing: finding.same, starts: finding.starts)
    let usual = graph.workflow.start.flatMap(graph.startHandler).map(EntryPoint.Source.handler)
    let starts =
      load.starts.isEmpty
      ? graph.workflow.entryPoints.filter { $0.source == usual }.map(\.name) : graph.names(ofStarts: load.starts)
    return starts.sorted() + (load.count > 1 ? load.same.map { "same \(graph[$0])" }.sorted() : [])
  }

  /// Each thing once, in the order of the faults that show them; then its variants that need another edit.
  static func best(of found: [FoundViolation]) -> [ViolationReport] {
    let best = found.grouped(by: \.thing).map { $0.dropFirst().reduce($0[0]) { $0.joined(with: $1) } }
      .sorted { $0.first.precedes($1.first) }
    let primary = best.filter { !$0.violation.isVariant }
    var listed = primary.map(\.violation)
    let variants = best.map(\.violation).filter(\.isVariant)
    for variant in variants.filter({ $0.ending?.node != nil }) + variants.filter({ $0.ending?.node == nil })
    where !listed.contains(where: variant.repeats) {
      listed.append(variant)
    }
    for (position, found) in primary.enumerated() where found.violation.isEvidence != true {
      let siblings =
        [position] + (primary.count..<listed.count).filter { found.violation.isSameFailure(as: listed[$0]) }
      for witness in FoundRun.mildest(of: found.ways).mildestFirst {
        listed[siblings.first { listed[$0].variantName == witness.way.variant } ?? position].ways.append(witness)
      }
      guard siblings.count(where: { listed[$0].ending != nil }) < 2 else { continue }
      for sibling in siblings { listed[sibling].ending = nil }
    }
    return listed
  }
}

extension Graph {
  fileprivate func crashWindows(of owner: NodeID) -> [CrashWindow] {
    stepIDs.filter { self[self[$0].handler].node == owner }.flatMap(crashWindows(after:)).withoutRepeats
  }

  fileprivate func crashWindows(after id: StepID) -> [CrashWindow] {
    func isTransaction(_ step: StepID) -> Bool { if case .transaction = self[step].verb { true } else { false } }
    // The changes of a transaction last from its commit.
    guard !nesting(of: id).dropFirst().contains(where: isTransaction) else { return [] }
    let steps = isTransaction(id) ? stepIDs.filter { nesting(of: $0).contains(id) } : [id]
    let owner = self[self[self[id].handler].node].name
    return steps.compactMap(lastingChange).map { CrashWindow(node: owner, change: $0) }
  }

  /// A call to an external without steps counts as an effect.
  private func makesLastingChange(_ handler: HandlerID, _ visited: inout Set<HandlerID>) -> Bool {
    guard visited.insert(handler).inserted else { return false }
    guard !self[handler].steps.isEmpty else { return self[self[handler].node].kind == .external }
    return stepIDs.contains { id in
      guard self[id].handler == handler else { return false }
      guard let callee = self[id].verb.callee else { return lastingChange(at: id) != nil }
      return makesLastingChange(callee, &visited)
    }
  }

  /// As `CrashWindow.change`. Baselines store these words.
  private func lastingChange(at id: StepID) -> String? {
    let step = self[id]
    if let channel = step.verb.output { return self[channel].name }
    if case .effect(let name, _) = step.verb { return self[name] }
    if let callee = step.verb.callee {
      var visited: Set<HandlerID> = []
      guard makesLastingChange(callee, &visited) else { return nil }
      return title(of: callee)
    }
    guard step.writesRow, let name = step.rowName else { return nil }
    guard case .set(let state) = step.row?.change, let row = step.row?.declared else { return self[name] }
    return "\(self[name])=\(rows[row].name(of: state))"
  }
}

extension ViolationReport {
  fileprivate var variantName: String { mechanism.variantName(ending) }

  /// True if this variant says nothing that the other violation does not.
  fileprivate func repeats(_ other: ViolationReport) -> Bool {
    guard isSameFailure(as: other) else { return false }
    // Damage that needs no fault also shows in the runs with one, which then is not its cause.
    let isIncidental =
      other.cause <= .race && [.lostWrites, .shortRetention].contains(mechanism)
      || other.mechanism == .race && (other.cause == .noFault || faults.contains(where: \.isHold))
    let endsAlike = ending == other.ending || ending?.node == nil && ending?.isAccepted == other.ending?.isAccepted
    return other.mechanism == mechanism && endsAlike || isIncidental && !other.isVariant
  }
}

extension Mechanism {
  /// As `FailureWay.variant`. Baselines store these words.
  fileprivate func variantName(_ ending: Ending?) -> String {
    guard let ending else { return [.usual, .race, .lostSend].contains(self) ? "" : rawValue }
    return ending.isAccepted ? ending.node.map { "ends at \($0)" } ?? "" : "not accepted"
  }
}
