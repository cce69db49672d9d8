import GraphFile
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// What a search found, as a report prints it: first each part of it for itself, then all parts together.
struct SearchSummary {
  let deployment: Deployment
  let loaded: LoadedGraph
  let options: CheckOptions

  var graph: Graph { deployment.graph }

  /// What one search found, in words: nothing of it needs the search any more.
  func slice(of result: WholeSearch.Result) -> SearchSlice {
    SearchSlice(
      parts: result.parts, isComplete: result.tally.isComplete, rounds: result.rounds,
      omissions: result.tally.omissions,
      runs: result.tally.runs, actions: result.tally.steps, states: StateHashes(values: result.tally.stateList),
      observed: AnomalyCode.allCases.sorted().compactMap { code in
        result.tally.observed[code].map { ObservedAnomaly(code: code, count: $0) }
      },
      coverage: result.tally.coverage, interleavings: result.interleavings, races: result.races,
      retriedCall: result.retriedCall.flatMap(retriedCall),
      found: found(in: result.tally, joinedBy: result.symmetry) + evidence(result.tally.byReader)
        + (result.symmetry == nil ? variants(in: result.tally) : []),
      isEndless: result.isEndless, excused: excused(in: result.tally), incidents: incidents(in: result.tally),
      risks: risks(in: result.tally), harms: result.tally.harms(in: graph),
      quietLosses: quietLosses(in: result.tally), unlisted: unlistedViolations(in: result.tally))
  }

  /// Runs that are told only if a finding about their consumer needs them.
  private func evidence(_ findings: [SearchTally.Finding]) -> [FoundViolation] {
    findings.compactMap { finding in
      guard let reader = finding.reader, finding.path == nil else { return nil }
      var report = violation(finding)
      (report.isDeclared, report.isEvidence, report.expectations) = (true, true, [])
      report.ending = nil
      let place = finding.standing.place
      return FoundViolation(
        thing: "\(finding.thing.text) reader \(reader.index)", distance: 0, standing: finding.standing, first: place,
        violation: report)
    }.sorted { $0.thing < $1.thing }
  }

  /// Where representatives were tried, which of many readers shows a failure is an accident: one finding tells all.
  func found(in tally: SearchTally, joinedBy symmetry: Symmetry?) -> [FoundViolation] {
    let findings = tally.findings
    guard let symmetry else {
      return findings.map {
        FoundViolation(
          thing: $0.thing.text, distance: 0, standing: $0.standing, first: $0.first, violation: violation($0),
          ways: ways(of: [$0.thing], in: tally, areSymmetric: false))
      }
    }
    func distance(_ finding: SearchTally.Finding) -> Int {
      finding.anomaly?.subject.part.map(symmetry.distanceFromFirst) ?? 0
    }
    let groups = Dictionary(grouping: findings) { finding in
      guard let anomaly = finding.anomaly, let part = anomaly.subject.part else { return finding.thing.text }
      return "\(anomaly.code.rawValue) like \(symmetry.colour(of: part))"
    }
    return groups.sorted { $0.key < $1.key }.map { thing, members in
      var told = members.min { distance($0) < distance($1) } ?? members[0]
      told.expectations = symmetry.expectations(like: members.flatMap(\.expectations), in: graph)
      var report = violation(told)
      report.alike = told.anomaly.map { symmetry.subjects(like: $0.subject).map { $0.name(in: graph) } } ?? []
      return FoundViolation(
        thing: thing, distance: distance(told), standing: told.standing, first: members[0].first, violation: report,
        ways: ways(of: members.map(\.thing), in: tally, areSymmetric: true))
    }
  }

  private func retriedCall(_ step: StepID, attempts: Int) -> RetriedCall? {
    guard case .call(let call) = graph[step].verb else { return nil }
    return RetriedCall(
      caller: graph[graph[graph[step].handler].node].name, callee: graph[call.target].name, attempts: attempts)
  }

  /// - Parameter slices: of all programs that shared the search, in their order; at least one.
  func write(_ slices: [SearchSlice], isWhole: Bool, into report: inout GraphReport) {
    var summary = SearchReport(
      faults: options.faults, runs: slices.reduce(0) { $0 + $1.runs },
      states: slices.count == 1 ? slices[0].states.values.count : Set(slices.flatMap(\.states.values)).count,
      isComplete: isWhole && slices.allSatisfy(\.isComplete))
    for slice in slices {
      summary.omissions.merge(slice.omissions)
      summary.actions += slice.actions
      summary.rounds.merge(slice.rounds)
    }
    if !isWhole { summary.rounds.leave(.noFault, because: .limit) }
    summary.isComplete = summary.isComplete && (summary.rounds.stop == nil || summary.isBounded)
    summary.depth = options.depth
    summary.isEndless = summary.isComplete && !summary.leavesOutRounds && slices.contains(where: \.isEndless)
    summary.isComplete = summary.isComplete && summary.omissions.areCovered
    summary.seeds = options.seeds
    summary.maxOutage = graph.maxOutage?.written
    summary.interleavings = slices.compactMap(\.interleavings).first
    summary.retriedCall = slices.compactMap(\.retriedCall).first
    let races = slices.compactMap(\.races)
    summary.races = races.isEmpty ? nil : races.reduce(into: RaceReport()) { $0.merge($1) }
    let names = Expectation.names(in: graph)
    let outages = slices.compactMap(\.outages).first
    summary.limits = outages?.limits
    summary.outageGaps = outages?.gaps
    var best = Self.best(of: slices.flatMap(\.found))
    best += outages?.violations(besides: best) ?? []
    if let random = slices.randomRound {
      summary.randomRuns = random.runs
      summary.omissions.add(.unrealisticEnd, count: random.discounted)
      best += random.found.violations(besides: best.filter { $0.isEvidence != true })
    }
    summary.excused = FoundRun.mildest(of: slices.flatMap(\.excused))
    summary.harms = slices.flatMap(\.harms)
    summary.incidents = FoundRun.mildest(of: slices.flatMap(\.incidents))
    for var violation in best where violation.isEvidence != true {
      let undeclared = violation.expectations.filter { !names.contains($0) }
      violation.expectations = names.filter { violation.expectations.contains($0) } + undeclared
      for expectation in violation.expectations {
        let index = report.position(ofExpectation: expectation)
        report.expectations[index].holds = false
        if report.expectations[index].violatedBy == nil {
          report.expectations[index].violatedBy = summary.violations.count
        }
      }
      summary.violations.append(violation)
    }
    addEvidence(best.filter { $0.isEvidence == true }, for: report.findings, to: &summary)
    summary.observed = AnomalyCode.allCases.sorted().compactMap { code in
      guard !summary.violations.contains(where: { $0.code == code && !$0.isCleanFailure }) else { return nil }
      let count = slices.flatMap(\.observed).filter { $0.code == code }.reduce(0) { $0 + $1.count }
      return count == 0 ? nil : ObservedAnomaly(code: code, count: count)
    }
    let losses = slices.flatMap { $0.quietLosses ?? [] }.filter { loss in
      !summary.violations.contains { $0.code == .lost && $0.subject == loss.key && !$0.isDeclared }
    }
    summary.quietLosses = losses.isEmpty ? nil : FoundRun.mildest(of: losses)
    report.search = summary
    report.diagnostics += summary.quietLosses?.map(\.warning) ?? []
    let lost = losses.flatMap(\.value.effects)
    let unlisted = slices.flatMap { $0.unlisted ?? [] }.filter { $0.value.missing.map(lost.contains) != true }
    report.diagnostics += FoundRun.mildest(of: unlisted).map(\.warning)
    var coverage = slices[0].coverage
    for slice in slices.dropFirst() { coverage.merge(slice.coverage) }
    report.coverage = coverage.report(graph)
  }

  /// Adds a run for each finding that the violations show only for another consumer of its channel.
  private func addEvidence(_ runs: [ViolationReport], for findings: [Diagnostic], to summary: inout SearchReport) {
    guard !runs.isEmpty else { return }
    let evidence = FindingEvidence(graph)
    for finding in findings where evidence.mildest(for: finding, among: summary.violations) == nil {
      if let run = evidence.mildest(for: finding, among: runs) { summary.violations.append(runs[run]) }
    }
  }

  func violation(_ finding: SearchTally.Finding) -> ViolationReport {
    let code = finding.code
    let subject = finding.subject(in: graph)
    var report = ViolationReport(
      code: code, subject: subject, faults: finding.faults.map(FaultText(graph: deployment.graph).named),
      steps: finding.steps,
      isDeclared: graph.declares(code) && !finding.breaksRidesOut)
    report.conditions = finding.conditions
    report.expectations = finding.expectations.map { $0.name(in: graph) }
    report.describe(finding, in: graph)
    report.isCleanFailure = finding.anomaly == nil
    report.mechanism = finding.mechanism(in: graph)
    if options.listsEndings, !report.isDeclared { report.ending = finding.ending(in: graph) }
    report.span = span(of: finding)
    report.load = finding.load
    report.same = finding.same?.map { graph[$0] }
    if !finding.starts.isEmpty { report.starts = graph.names(ofStarts: finding.starts) }
    report.path = finding.path
    if finding.path == nil, finding.seed != options.run.seed || finding.standing.isRandom { report.seed = finding.seed }
    report.choices = finding.choices
    if finding.standing.isRandom { report.isRandom = true }
    return report
  }

  /// The step that names the effect, or the handler.
  private func span(of finding: SearchTally.Finding) -> SourceSpan? {
    let sources = loaded.decoded.sources
    if case .notRiddenOut(_, let node) = finding.thing { return node.map(span(of:)) }
    guard let anomaly = finding.anomaly else { return finding.failure?.abandonedBy.map(span(of:)) }
    switch anomaly.subject {
    case .effect(let name):
      let step = graph.stepIDs.first { id in
        guard anomaly.code != .stale || anomaly.site.map({ $0 == id }) ?? (graph[id].handler == anomaly.handler) else {
          return false
        }
        let verb = graph[id].verb
        return verb.ownEffect == name || verb.output.map { deployment.channelNames[$0.index] } == name
      }
      return step.map { step in
        let node = graph[graph[step].handler].node
        if deployment.isTableJob(node) { return span(of: node) }
        return SourceSpan(sources.span(of: step), in: loaded.decoded.source)
      }
    case .node(let node):
      return span(of: node)
    case .channel(let channel) where channel != deployment.engine:
      return SourceSpan(sources.span(of: channel), in: loaded.decoded.source)
    case .row(let row, let state):
      // The write that leaves the row in that state.
      let writes = graph.stepIDs.filter { graph[$0].writesRow && graph[$0].row?.declared == row }
      let own = writes.filter { graph[$0].handler == anomaly.handler && anomaly.unit != nil }
      let step = own.first { graph[$0].row?.change == .set(state) } ?? own.first
      let place = step.map { sources.span(of: $0) } ?? sources.span(at: ["rows", graph[graph.rows[row].name]])
      return place.map { SourceSpan($0, in: loaded.decoded.source) }
    case .implication(let position):
      return sources.span(at: ["expect", "implies", "\(position)"]).map { SourceSpan($0, in: loaded.decoded.source) }
    case .channel, .group, .exclusion:
      return nil
    }
  }

  /// The node's name. The job behind a table is no node of the file: it goes by the table's.
  func span(of node: NodeID) -> SourceSpan {
    let sources = loaded.decoded.sources
    let table = deployment.tableJobs.firstIndex(of: node).map { ChannelID($0) }
    return SourceSpan(table.map { sources.span(of: $0) } ?? sources.span(of: node), in: loaded.decoded.source)
  }
}

extension ViolationReport {
  mutating func describe(_ finding: SearchTally.Finding, in graph: Graph) {
    let root = KeyValue(field: nil, root: finding.anomaly?.root ?? finding.failure?.root ?? 0).packed
    key = graph.label(ofKey: finding.anomaly?.key ?? root)
    count = finding.anomaly?.count ?? 1
    origin = finding.anomaly.map { AnomalyOrigin($0) } ?? finding.failure.map { AnomalyOrigin($0) }
    account = finding.anomaly?.account(in: graph) ?? finding.failure.map { AnomalyAccount($0, in: graph) }
    account?.noteMissingEffects(of: finding.expectations, in: graph)
  }
}

extension SearchTally.Thing {
  /// Tells it from every other thing of the same design.
  var text: String {
    switch self {
    case .failure(let node): "failure \(node?.index ?? -1)"
    case .notRiddenOut(let code, let node): "\(code.rawValue) after an outage \(node?.index ?? -1)"
    case .silentLoss(let node): "silent loss \(node.index)"
    case .anomaly(let code, .effect(let name)): "\(code.rawValue) effect \(name.index)"
    case .anomaly(let code, .group(let position)): "\(code.rawValue) group \(position)"
    case .anomaly(let code, .exclusion(let position)): "\(code.rawValue) exclusion \(position)"
    case .anomaly(let code, .row(let row, let state)): "\(code.rawValue) row \(row) \(state.raw)"
    case .anomaly(let code, .implication(let position)): "\(code.rawValue) implication \(position)"
    case .anomaly(let code, .node(let node)): "\(code.rawValue) node \(node.index)"
    case .anomaly(let code, .channel(let channel)): "\(code.rawValue) channel \(channel.index)"
    }
  }
}
