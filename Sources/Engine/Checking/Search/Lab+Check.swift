import CouplingRuns
public import DesignRules
import GraphNodes
public import LabEngine
public import Primitives
import ProgressGraph
import Properties
public import Results
public import Searching
import Tracing

/// How far a check goes.
public struct CheckOptions: Equatable, Sendable {
  public var run: RunOptions
  /// How the design rules are applied; nil where they are not.
  public var rules: RuleOptions?
  /// How many faults at a time the systematic search tries: 0, 1 or 2.
  public var faults: Int
  /// How many random runs with several faults are made beside it.
  public var seeds: Int
  /// Whether every interleaving is explored, within bounds; with `faults` above 0 each path may have one crash.
  public var isExhaustive: Bool
  /// Distinct states after which each part of the search stops and says so; nil for no bound but the exploration's own.
  public var stateLimit: Int?
  /// Where all single faults of one way would take more actions than this, about a minute of one core, only
  /// representatives are tried (`FaultClasses`).
  public var mostActions = 50_000_000
  public var depth = SearchDepth.full
  /// Whether a search that would pass goes on with more races after a fault, and with the random round. It is set for
  /// the verdict that a command reports, and not for its many trials of edits and defaults.
  public var isFinal = false
  /// As `SearchOptions.optionalRuns`; nil for its default.
  package var optionalRuns: Int?
  /// Whether violations have their `ways` and the report its `digest`, which baselines and `diff` compare. Those can
  /// accept a failure, so the search then goes as far as one that would pass.
  public var notesWays = false
  /// Whether violations have their `ways`, as the runs on which a `ToleranceTrial` tries its entries.
  public var offersTolerances = false
  /// Whether an anomaly is listed once for each `Ending`.
  package var listsEndings = true
  /// If set, the search injects only faults at these sites.
  package var onlySites: Set<NamedFault.Site>?
  /// As `SearchOptions.onlyNodes`.
  var onlyNodes: [NodeID]?
  /// As `SearchOptions.skipsRaces`.
  package var skipsRaces = false
  /// Whether the search is followed by an `OutageStudy`.
  package var studiesOutages = true
  /// The search begins with the faults at these sites.
  package var firstSites: Set<NamedFault.Site> = []
  /// Whether the report has `SearchReport.harms`.
  package var notesHarms = false
  /// The names of scenarios that are not run.
  package var omittedScenarios: Set<String> = []
  /// False where nobody reads the runs that fail, or a `FailureTracer` traces some of them later.
  package var isTraced = true

  public init(
    run: RunOptions = RunOptions(), rules: RuleOptions? = nil, faults: Int = 1, seeds: Int = 0,
    isExhaustive: Bool = false, stateLimit: Int? = nil
  ) {
    precondition((0...2).contains(faults) && seeds >= 0, "searches try at most two faults at a time")
    self.run = run
    self.rules = rules
    self.faults = faults
    self.seeds = seeds
    self.isExhaustive = isExhaustive
    self.stateLimit = stateLimit
  }

  fileprivate var isSearch: Bool { faults > 0 || seeds > 0 || isExhaustive }

  var search: SearchOptions {
    var search = SearchOptions(seed: run.seed, faults: faults)
    search.seeds = seeds
    search.isExhaustive = isExhaustive
    search.depth = depth
    search.deepensRaces = isFinal
    search.mayAcceptFailures = notesWays
    search.optionalRuns = optionalRuns ?? search.optionalRuns
    search.stateLimit = stateLimit
    search.mostActions = mostActions
    search.thinsRepeats = mostActions != .max
    search.firstSites = firstSites
    search.onlySites = onlySites
    search.onlyNodes = onlyNodes
    search.skipsRaces = skipsRaces
    search.notesHarms = notesHarms
    return search
  }
}

extension Lab {
  /// Executes the saved runs of the graph again, then every scenario of the file, then searches as far as asked, and
  /// judges all of it.
  ///
  /// - Parameters:
  ///   - regressions: saved runs of this graph, in the order in which they are told of.
  ///   - crew: does the runs of a search; whoever it is, the report is the same.
  ///   - onFindings: receives the violations found so far, without traces, whenever the fault search finds more.
  ///   - earlyStop: nil to search a failing design to its end.
  ///   - progress: told after every run, by any of the crew; what it answers decides whether the check goes on.
  public static func check(
    _ loaded: LoadedGraph, _ options: CheckOptions, regressions: [SavedRun] = [], crew: any Crew = OneByOne(),
    onFindings: FindingsObserver? = nil, earlyStop: EarlyStop? = nil,
    progress: @escaping @Sendable (Results.Progress) -> Pace = { _ in .goOn }
  ) -> GraphReport {
    let part = part(
      of: loaded, options, .everything, regressions: regressions, crew: crew, onFindings: onFindings,
      earlyStop: earlyStop, progress: progress)
    return join([part], of: loaded, options)
  }

  /// Does what one of several programs has to do of a check.
  public static func part(
    of loaded: LoadedGraph, _ options: CheckOptions, _ share: Share, regressions: [SavedRun] = [],
    crew: any Crew = OneByOne(), onFindings: FindingsObserver? = nil, earlyStop: EarlyStop? = nil,
    progress: @escaping @Sendable (Results.Progress) -> Pace = { _ in .goOn }
  ) -> GraphPart {
    let study = share.hasRest ? PendingStudy(of: loaded, options, progress: progress) : nil
    var part = crew.beginning(study, progress: progress) { progress in
      partWithoutStudy(
        of: loaded, options, share, regressions: regressions, crew: crew, onFindings: onFindings, earlyStop: earlyStop,
        progress: progress)
    }
    part.add(study, of: loaded, options, crew: crew)
    return part
  }

  /// A `part` before its outage study, for a caller that decides when that is made.
  package static func partWithoutStudy(
    of loaded: LoadedGraph, _ options: CheckOptions, _ share: Share = .everything, regressions: [SavedRun] = [],
    crew: any Crew = OneByOne(), onFindings: FindingsObserver? = nil, earlyStop: EarlyStop? = nil,
    progress: @escaping @Sendable (Results.Progress) -> Pace
  ) -> GraphPart {
    var part = GraphPart()
    var report = report(on: loaded)
    guard let graph = loaded.graph else { return GraphPart(rest: share.hasRest ? report : nil) }
    let deployment = Deployment(graph, logs: options.run.logs.deployed)
    let summary = SearchSummary(deployment: deployment, loaded: loaded, options: options)
    var onFindings = onFindings
    var reached: Set<Sometimes> = []
    if share.hasRest {
      var tested: Set<String> = []
      report.weakened = deployment.weakenedLogs
      if options.notesWays { loaded.identify(in: &report, options.rules ?? RuleOptions()) }
      if let rules = options.rules { applyRules(to: loaded, rules, &report) }
      judgeBudgets(of: loaded, options.rules ?? RuleOptions(), into: &report)
      onFindings?.beforeSearch(report)
      onFindings = onFindings?.afterReplays(in: summary, progress)
      part.isWhole =
        execute(regressions, on: loaded, into: &report, progress)
        && runScenarios(of: loaded, deployment, options, into: &report, &reached, &tested, progress)
      (part.rest, part.testedByScenarios) = (report, tested.sorted())
      onFindings?.beforeSearch(report)
    }
    var searched: Set<Sometimes> = []
    if part.isWhole, let search = SectionSearch(loaded, deployment, options) {
      (part.search, searched) = search.run(
        share, findings: part.rest?.findings, crew: crew, onFindings: onFindings, progress)
    } else if part.isWhole, options.isSearch {
      var bounded = options.search
      bounded.share = share
      bounded.mostSteps = loaded.evidenceSteps(options)
      var search = WholeSearch(deployment, bounded, crew: crew)
      if let onFindings { search.onFindings = { onFindings.receive($0.map(summary.violation)) } }
      // Other options ask for a long search, and the failures of a template are weighed only after it.
      if let earlyStop, options.isUsualSearch, !loaded.isImported {
        search.isFailing = { [report] in earlyStop.isFailing(report, with: summary.slice(of: $0), summary) }
      }
      let result = search.run(progress)
      part.search = summary.slice(of: result)
      searched = result.tally.reached
      part.search = part.search.map { summary.addingRandomRound(of: search, after: result, to: $0, progress) }
    }
    if let coverage = part.search?.coverage {
      reached.formUnion(searched)
      let limits = options.faults > 0 ? coverage.reachedLimits(of: graph) : []
      let runs = RunExtent(
        nodes: coverage.nodes, steps: coverage.steps, reached: searched, load: graph.usualLoad, measured: limits)
      part.testedBySearch = WorkJudge(graph: deployment.graph).tested(by: runs).map { $0.name(in: deployment.graph) }
    }
    let all = Sometimes.all(in: deployment.graph)
    part.reached = all.indices.filter { reached.contains(all[$0]) }
    return part
  }

  /// The report of a check from the parts of everybody who did some of it, in their order.
  ///
  /// - Parameters:
  ///   - isAll: false for the parts of some only: what no run of them came to, another one's may have.
  ///   - pace: asked while failing runs are traced. To stop that changes no verdict.
  public static func join(
    _ parts: [GraphPart], of loaded: LoadedGraph, _ options: CheckOptions, isAll: Bool = true,
    pace: () -> Pace = { .goOn }
  ) -> GraphReport {
    var report = parts.compactMap(\.rest).first ?? report(on: loaded)
    guard let graph = loaded.graph else { return report }
    let isWhole = parts.allSatisfy(\.isWhole)
    let deployment = Deployment(graph, logs: options.run.logs.deployed)
    let slices = parts.compactMap(\.search)
    if !slices.isEmpty {
      report.checks += parts.first { $0.rest != nil }?.search?.parts ?? slices[0].parts
      SearchSummary(deployment: deployment, loaded: loaded, options: options)
        .write(slices, isWhole: isWhole, into: &report)
      let readers = graph.nodeIDs.filter { node in
        graph.topicsReadFromLatest(by: node).contains { graph.reader(node, of: $0).resume == .stored }
      }
      if !readers.isEmpty { report.search?.readersFromLatest = readers.map { graph[$0].name } }
      attachEvidence(to: &report, about: deployment.graph)
    } else if !isWhole {
      report.search = SearchReport(faults: options.faults, runs: 0, states: 0, isComplete: false)
      report.search?.depth = options.depth
      report.search?.rounds.leave(.noFault, because: .limit)
    }
    report.assumptions = graph.assumptions + loaded.clientAssumptions + loaded.inboxAssumptions
    report.untriedDefaults = loaded.untriedDefaults
    let isJudged = report.search?.isComplete ?? !report.scenarios.isEmpty
    if isJudged, isAll {
      let all = Sometimes.all(in: deployment.graph)
      let reached = Set(parts.flatMap(\.reached).filter(all.indices.contains).map { all[$0] })
      judgeSometimes(reached, deployment, of: loaded, into: &report)
    }
    if isAll { judgeExpectations(parts, deployment, of: loaded, into: &report) }
    if isAll { acceptFindings(shownBy: slices.flatMap(\.risks), about: deployment.graph, in: &report) }
    if isAll { FindingRefutation.apply(to: &report, about: deployment.graph, options.rules) }
    if isAll, options.rules != nil, report.search?.violations.isEmpty == true {
      noteOptionalEffects(in: loaded, &report)
    }
    let replay = SectionSearch(loaded, deployment, options).map { SectionReplay($0, slices) }
    if options.isTraced, var tracer = FailureTracer(loaded, options.run) {
      // The violations of sections are traced when they are confirmed on the whole design.
      tracer.trace(violations: replay == nil ? nil : [], in: &report, pace: pace)
    }
    PlatformReview(loaded)?.weighRuns(of: &report, confirmingWith: replay, pace: pace)
    return report
  }

  /// Returns false where `progress` stopped it.
  private static func runScenarios(
    of loaded: LoadedGraph, _ deployment: Deployment, _ options: CheckOptions, into report: inout GraphReport,
    _ reached: inout Set<Sometimes>, _ tested: inout Set<String>, _ progress: (Results.Progress) -> Pace
  ) -> Bool {
    let graph = deployment.graph
    report.checks.append(.scenarios)
    report.expectations = Expectation.all(in: graph).map { expectation in
      var entry = ExpectationReport(name: expectation.name(in: graph), holds: true)
      entry.origin = expectation.origin(in: graph)
      entry.field = expectation.field(in: graph).map { graph[$0] }
      return entry
    }
    for (position, scenario) in graph.scenarios.enumerated() where !options.omittedScenarios.contains(scenario.name) {
      let status = Progress(part: .scenarios, runs: position, total: graph.scenarios.count, states: 0)
      guard progress(status) == .goOn else { return false }
      guard let plan = plan(graph, scenario: scenario.name, faults: []) else { continue }
      let run = execute(deployment, plan, options.run, recording: false) { progress(status) }
      guard !run.isStopped else { return false }
      let scenarioReport = run.report(in: loaded)
      reached.formUnion(run.judgement?.reached ?? [])
      tested.formUnion((run.judgement.map(run.execution.tested) ?? []).map { $0.name(in: graph) })
      report.diagnostics += warnings(onUnstruckFaultsOf: scenarioReport)
      report.diagnostics += warnings(onUnjudged: scenarioReport, in: loaded)
      if let span = scenarioReport.span, !run.execution.judge.decisions.isEmpty || !plan.choices.isEmpty {
        let draws = ScenarioDraws(deployment: deployment, plan: plan, loaded: loaded, logs: options.run.logs)
        if let warning = draws.warning(at: span, pace: { progress(status) }) { report.diagnostics.append(warning) }
      }
      report.scenarios.append(scenarioReport)
      // What a scenario breaks as it declares is weighed against the search (`judgeExpectations`).
      guard plan.outcome == nil || !scenarioReport.passed else { continue }
      for violated in scenarioReport.violated {
        let index = report.position(ofExpectation: violated)
        guard report.expectations[index].holds else { continue }
        report.expectations[index].holds = false
        report.expectations[index].scenario = scenario.name
      }
    }
    if !graph.scenarios.contains(where: \.load.isMeasured) { report.diagnostics += warnings(onMissingLoadIn: loaded) }
    return true
  }
}

extension SearchCoverage {
  /// The entries of `rides_out` whose places some work has come to.
  fileprivate func reachedLimits(of graph: Graph) -> [Expectation] {
    graph.expectations.ridesOut.enumerated().filter { _, limit in
      switch limit.place {
      case nil: nodes.contains(true)
      case .node(let node): nodes[node.index]
      case .channel(let channel): channels[(graph[channel].source ?? channel).index]
      }
    }.map { .ridesOut($0.offset) }
  }
}

extension GraphReport {
  /// Sets `limits`, for a report that prints them. Only a check that ended early has not measured them yet.
  public mutating func measureLimits(
    of loaded: LoadedGraph, _ options: RunOptions, crew: any Crew = OneByOne(), pace: @escaping @Sendable () -> Pace
  ) {
    // The steps of a template without expectations are guesses.
    guard let graph = loaded.graph, search?.faults ?? 0 > 0, !loaded.searchesForEvidence else { return }
    limits = search?.limits ?? OutageLimits(measuring: graph, options, crew: crew, pace: pace)
  }

  /// Where an expectation stands in the list: at its end, if only a run that broke it told of it.
  mutating func position(ofExpectation name: String) -> Int {
    if let known = expectations.firstIndex(where: { $0.name == name }) { return known }
    expectations.append(ExpectationReport(name: name, holds: true))
    return expectations.count - 1
  }
}
