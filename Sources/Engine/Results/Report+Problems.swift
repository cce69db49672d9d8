import Primitives
import ProgressGraph
import Properties

/// Builds the one list of problems.
extension GraphReport {
  /// Each problem once, suppressed or not.
  public var problems: [Problem] { unmergedProblems.mergingViolations().mergingScenarios().mergingSameRuns().ranked }

  /// What speaks against a design.
  public var provenProblems: [Problem] { problems.filter(\.isProven) }

  /// Every finding and failing run separately. Baselines list these, because merging depends on the witnesses.
  public var unmergedProblems: [Problem] {
    var all = diagnostics.enumerated().map { problem(.file($1), $0, $1, subject: $1.message) }
    all += findings.enumerated().map { problem(.finding($1, evidence(ofFinding: $0)), $0, $1, subject: $1.subject) }
    for (index, blame) in zip(findings.indices, predictedBlames ?? []) {
      all[diagnostics.count + index].predictedBlame = blame
    }
    for harm in harmfulDefaults ?? [] { all[diagnostics.count + harm.finding].harmfulDefault = harm }
    all += scenarios.enumerated().filter { !$1.passed || !$1.violated.isEmpty }.map(problem)
    all += (search?.violations ?? []).enumerated().filter { $1.isEvidence != true }.map(problem)
    let located = all.compactMap(\.budget)
    for (index, budget) in budgets.enumerated() where budget.holds == false && !located.contains(budget.name) {
      all.append(
        Problem(
          source: .budget(budget), index: index, design: file, code: "BUDGET", subject: budget.name,
          suppression: budget.isWaived ? .waived("allowed by the file") : nil))
    }
    all += regressions.enumerated().filter { $1.state == .failing }.map(problem)
    if let replay, !replay.holds {
      all.append(Problem(source: .replay(replay), index: 0, design: file, code: "REPLAY", subject: "replay"))
    }
    for index in all.indices {
      all[index].isImported = imported != nil
      all[index].isInSharedFile = includes?.contains(all[index].file) == true
      guard let dependences, all[index].isDrift else { continue }
      all[index].dependences = dependences.filter { $0.place == all[index].subject }
    }
    return all
  }

  public func evidence(ofFinding index: Int) -> SpanReport.Evidence? { spans?.evidence.dropFirst(index).first }

  /// Records whether the baseline lists one of `unmergedProblems`.
  public mutating func mark(_ problem: Problem, isKnown: Bool) {
    switch problem.source {
    case .file: diagnostics[problem.index].isKnown = isKnown
    case .finding: findings[problem.index].isKnown = isKnown
    case .scenario: scenarios[problem.index].isKnown = isKnown
    case .savedRun: regressions[problem.index].isKnown = isKnown
    case .violation: search?.violations[problem.index].isKnown = isKnown
    case .budget, .replay, .skippedInput: break
    }
  }

  private func problem(_ source: Problem.Source, _ index: Int, _ found: Diagnostic, subject: String) -> Problem {
    Problem(
      source: source, index: index, design: file, code: found.code, subject: subject, marks: found.names,
      span: found.span, severity: isStrict == true && found.topic?.isBlindSpot == true ? .error : found.severity,
      suppression: found.because.map { .waived($0) } ?? (found.isKnown ? .baseline : nil), witness: witness(of: found))
  }

  /// A run in which another node loses the same channel's message shows that node's mistake, not this finding's.
  private func witness(of finding: Diagnostic) -> (Int, ViolationReport)? {
    guard let index = finding.shownBy, let violation = search?.violations[index] else { return nil }
    guard let worker = violation.account?.worker, finding.subject != violation.subject else {
      return (index, violation)
    }
    return ([finding.subject] + finding.names).contains(worker) ? (index, violation) : nil
  }

  private func problem(_ index: Int, _ run: ScenarioReport) -> Problem {
    let breaking = run.outcome.first { run.failures.map(\.code).contains($0) && run.expected?.contains($0) != true }
    return Problem(
      source: .scenario(run), index: index, design: file,
      code: run.problemCode(for: breaking ?? run.outcome.first), subject: "scenario \(run.name)",
      marks: run.outcome.map(\.rawValue) + run.violated + run.mismatches.map(\.actual),
      span: run.hasUndeclaredOverload ? run.overloadSpan : run.span,
      suppression: run.passed ? .declared : run.isKnown ? .baseline : nil)
  }

  private func problem(_ index: Int, _ violation: ViolationReport) -> Problem {
    Problem(
      source: .violation(violation), index: index, design: file, code: violation.code.rawValue,
      subject: violation.subject,
      marks: violation.breaksRidesOut ? ["rides_out"] : violation.isCleanFailure ? ["told"] : [], span: violation.span,
      suppression: violation.isDeclared ? .declared : violation.isKnown ? .baseline : nil, witness: (index, violation))
  }

  private func problem(_ index: Int, _ saved: RegressionReport) -> Problem {
    Problem(
      source: .savedRun(saved), index: index, design: file, code: saved.codes.first?.rawValue ?? "OUTCOME",
      subject: saved.run, marks: saved.codes.map(\.rawValue),
      suppression: saved.isDeclared ? .declared : saved.isKnown ? .baseline : nil)
  }
}

extension ViolationReport {
  package func isSameAnomaly(as other: ViolationReport) -> Bool {
    code == other.code && subject == other.subject && isCleanFailure == other.isCleanFailure
  }

  /// True if it is about work that was not done, as opposed to done twice or wrongly.
  package var isMissingWork: Bool {
    !breaksRidesOut && ([.lost, .stuck, .partial, .saga].contains(code) || account?.reason == .consequenceMissing)
  }

  /// True if one fault in one run has left the work of one request undone, and both describe that.
  fileprivate func isSameLoss(as other: ViolationReport) -> Bool {
    code != other.code && origin?.root == other.origin?.root && faults == other.faults && choices == other.choices
      && load == other.load && same == other.same && starts == other.starts && seed == other.seed
  }
}

extension [Problem] {
  /// After those that come first: errors and warnings, each by their mildest cause and with accepted work first, and
  /// then notes.
  public var ranked: [Problem] {
    let ranks = map { problem -> (Int, Int, Int) in
      if problem.severity == .note { return (3, 0, 0) }
      if problem.comesFirst { return (0, 0, 0) }
      let isRefused = problem.violation?.ending?.isAccepted == false
      return (problem.severity == .error ? 1 : 2, problem.cause?.rank ?? .max, isRefused ? 1 : 0)
    }
    return indices.sorted { ranks[$0] < ranks[$1] }.map { self[$0] }
  }

  /// Merges each violation into the most severe finding that it proves.
  ///
  /// Only problems with the same suppression merge, so that an accepted one never hides an open one.
  fileprivate func mergingViolations() -> [Problem] {
    let proven = Dictionary(grouping: indices.filter { self[$0].diagnostic != nil }) { self[$0].witness?.index }
    return merging { problem in
      guard case .violation = problem.source else { return nil }
      let findings = (proven[problem.index] ?? []).filter { self[$0].suppression == problem.suppression }
      return findings.first { self[$0].severity == .error } ?? findings.first
    }
  }

  /// Merges each scenario that fails only by anomalies that the search found too, with a cause that is as mild.
  fileprivate func mergingScenarios() -> [Problem] {
    merging { problem in
      guard let run = problem.scenario, run.expected == nil || run.passed, run.mismatches.isEmpty,
        let cause = problem.cause
      else { return nil }
      let shown = Set(run.anomalies.map { $0.failure })
      let hosts = indices.filter { index in
        guard let found = self[index].violation, self[index].suppression == problem.suppression else { return false }
        // A request that only lacks an effect has no anomaly to compare.
        let hasSameFaults = run.passed && run.anomalies.isEmpty && run.faults == found.faults
        if hasSameFaults { return found.expectations.contains(where: run.violated.contains) }
        return shown.contains(found.failure) && (run.passed || found.cause <= cause)
      }
      let found = hosts.compactMap { self[$0].violation }
      guard Set(run.violated).isSubset(of: found.flatMap(\.expectations)) else { return nil }
      return run.passed || Set(run.outcome).isSubset(of: found.map(\.code) + [.orphan]) ? hosts.first : nil
    }
  }

  /// Merges the violations that are one loss under several codes. The findings of rules keep their own entries, and a
  /// broken invariant heads the rest, since it says what the loss means to the business.
  fileprivate func mergingSameRuns() -> [Problem] {
    let losses = indices.filter { index in
      guard let found = self[index].violation, self[index].suppression != .declared else { return false }
      return found.isMissingWork && found.faults.withoutHolds.count == 1
    }
    var hostOfViolation: [Int: Int] = [:]
    for alike in losses.grouped(by: { self[$0].violation?.faults }) {
      let host = alike.first { self[$0].violation?.code == .state } ?? alike[0]
      for other in alike.map({ self[$0] }) where other.diagnostic == nil && other.suppression == self[host].suppression
      {
        if let found = other.violation, self[host].violation?.isSameLoss(as: found) == true {
          hostOfViolation[other.index] = host
        }
      }
    }
    return merging { if case .violation = $0.source { hostOfViolation[$0.index] } else { nil } }
  }

  private func merging(into host: (Problem) -> Int?) -> [Problem] {
    let hosts = map(host)
    var all = self
    for case (var problem, let host?) in zip(self, hosts) {
      let carried = exchange(&problem.merged, with: [])
      all[host].merged += [problem] + carried
      // A run that breaks an expectation is an error, even where its rule only warns.
      all[host].severity = .error
    }
    return zip(all, hosts).filter { $1 == nil }.map(\.0)
  }
}

extension Report {
  /// Those of all designs, then the skipped inputs.
  public var problems: [Problem] {
    var all = graphs.flatMap { graph in
      graph.problems.map { problem in
        var problem = problem
        // A patch cannot say that its file has to be created.
        let isFixable = problem.isOpen && problem.severity >= failOn && !problem.isDrift
        if isFixable, graph.fix?.isNewFile == false { problem.fix = graph.fix }
        problem.isFolded = problem.diagnostic?.isMinor == true && problem.severity < failOn
        return problem
      }
    }
    // Designs share files, as the Terraform roots of several stages share a module.
    let imported = Set(graphs.filter { $0.imported != nil }.map(\.file))
    let shareable = all.indices.filter {
      imported.contains(all[$0].design) || all[$0].isDrift && all[$0].isInSharedFile
    }
    for same in shareable.grouped(by: { all[$0].identityInFile }) {
      let repeats = same.filter { all[$0].design != all[same[0]].design }
      all[same[0]].sharedWith = repeats.map { all[$0].design }.withoutRepeats
      for index in repeats { all[index].isRepeat = true }
      all[same[0]].dependences = same.flatMap { all[$0].dependences }.grouped { [$0.safeguard, $0.step] }.map { $0[0] }
    }
    return all + skippedProblems
  }

  public var skippedProblems: [Problem] {
    skipped.enumerated().map { index, input in
      Problem(
        source: .skippedInput(input), index: index, design: input.path, code: Diagnostic.nothingToCheck.code,
        subject: input.reason, severity: isStrict ? .error : .note, suppression: input.isKnown ? .baseline : nil)
    }
  }
}

extension Problem {
  fileprivate var identityInFile: [String] {
    let place = [file, span.map { "\($0.line):\($0.column)" } ?? ""]
    return place + [code, severity.rawValue, diagnostic?.message ?? subject, "\(isOpen)"]
  }
}
