import DesignRules
import GraphFile
import GraphNodes
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Searches every single fault of a large imported design, one section at a time.
///
/// Searching the whole is quadratic in its size, because every fault is followed by the work of all nodes. Without
/// `expect`, each check concerns one node and its channels, so only that section has to run. A section's violation
/// counts once it is reproduced on the whole design.
struct SectionSearch: Sendable {
  /// The largest number of nodes and channels for which the design is searched whole.
  private static let mostWhole = 24
  /// The largest number of nodes in a searched section. The cost is quadratic; this many take tens of seconds.
  private static let mostInSection = 150
  /// The budget, in simulator actions, for reproducing runs on the whole design; about a second.
  private static let mostRepeated = 200_000

  private let loaded: LoadedGraph
  private let deployment: Deployment
  private let options: CheckOptions
  private let sections: DesignSections

  /// Nil if the design is to be searched whole.
  init?(_ loaded: LoadedGraph, _ deployment: Deployment, _ options: CheckOptions) {
    guard loaded.decoded.platform?.hasGoals == false, let graph = loaded.graph,
      graph.nodes.count + graph.channels.count > Self.mostWhole,
      options.faults == 1, options.seeds == 0, !options.isExhaustive, options.mostActions != .max,
      let sections = DesignSections(loaded.decoded),
      sections.count > 1 || sections.members.contains(where: Self.isTooLarge)
    else { return nil }
    (self.loaded, self.deployment, self.options, self.sections) = (loaded, deployment, options, sections)
  }

  func run(_ share: Share, crew: any Crew, _ progress: @escaping FaultSearch.Telling) -> SearchSlice {
    var whole = SearchSlice(
      parts: [.search], isComplete: true, leavesOutRounds: false, represented: 0, runs: 0,
      states: StateHashes(values: []), observed: [], coverage: SearchCoverage(deployment.graph), found: [])
    var rest = (0..<sections.count).filter { share.takes($0 + 1) && !Self.isTooLarge(sections.members[$0]) }[...]
    while !rest.isEmpty {
      let batch = Array(rest.prefix(32))
      let status = Progress(
        part: .search, runs: rest.startIndex, total: rest.endIndex, states: whole.states.values.count, tried: whole.runs
      )
      guard progress(status) == .goOn, status.states < options.stateLimit ?? .max else { break }
      rest = rest.dropFirst(batch.count)
      for result in crew.map(batch.count, { search(batch[$0]) { _ in progress(status) } }) {
        if let result { add(result.slice, of: result.graph, to: &whole) } else { whole.isComplete = false }
      }
    }
    if !rest.isEmpty || sections.members.contains(where: Self.isTooLarge) { whole.isComplete = false }
    return whole
  }

  /// One note for each section that is too large to search.
  var notes: [Diagnostic] {
    sections.members.filter(Self.isTooLarge).map { names in
      let span = loaded.decoded.sources.span(of: .path(["nodes", names[0]]))
      return Diagnostic(
        note: "no faults were tried on `\(names[0])`, which works with \(names.count - 1) other nodes",
        hint: "`--every-fault` searches it, however long that takes; `headway lint` applies the rules alone",
        at: SourceSpan(span, in: loaded.decoded.source))
    }
  }

  /// Reproduces the runs that demonstrate findings on the whole design, so that their faults work with `--fault`.
  func confirmEvidence(in report: inout GraphReport) {
    report.search?.sections = sections.count
    report.search?.skippedSections = sections.members.count(where: Self.isTooLarge)
    var budget = Self.mostRepeated
    var confirmed: [Int: Bool] = [:]
    for (number, finding) in report.findings.enumerated() {
      guard let position = finding.shownBy else { continue }
      if confirmed[position] == nil, let found = report.search?.violations[position] {
        let repeated = repeated(found, within: &budget)
        report.search?.violations[position] = repeated ?? found
        confirmed[position] = repeated != nil
      }
      if confirmed[position] != true { report.findings[number].shownBy = nil }
    }
  }

  private static func isTooLarge(_ nodes: [String]) -> Bool { nodes.count > mostInSection }

  /// Searches one section; nil if it does not load on its own.
  private func search(_ position: Int, _ progress: @escaping FaultSearch.Telling) -> (slice: SearchSlice, graph: Graph)?
  {
    let decoded = sections[position]
    guard let graph = decoded.graph else { return nil }
    let deployment = Deployment(graph, logs: options.run.logs.deployed)
    let section = LoadedGraph(file: loaded.file, graph: graph, diagnostics: [], decoded: decoded)
    let result = WholeSearch(deployment: deployment, options: options, crew: OneByOne()).run(progress)
    var slice = SearchSummary(deployment: deployment, loaded: section, options: options, isTraced: false).slice(
      of: result)
    slice.isEndless = result.isEndless
    // Identifiers are local to a section, so equal state hashes from different sections must be kept apart.
    slice.states.values = slice.states.values.map { $0 ^ UInt64(position).fingerprint }
    slice.found = slice.found.enumerated().map { number, found in
      FoundViolation(
        thing: "\(found.thing) of section \(position)", distance: 0, standing: found.standing,
        first: SearchTally.Place(way: position, ranks: [], position: number), violation: found.violation)
    }
    return (slice, deployment.graph)
  }

  private func add(_ slice: SearchSlice, of section: Graph, to whole: inout SearchSlice) {
    whole.isComplete = whole.isComplete && slice.isComplete
    whole.isEndless = whole.isEndless || slice.isEndless
    whole.leavesOutRounds = whole.leavesOutRounds || slice.leavesOutRounds
    whole.represented = max(whole.represented, slice.represented)
    whole.runs += slice.runs
    whole.states.values += slice.states.values
    whole.found += slice.found
    whole.observed += slice.observed
    whole.coverage.merge(slice.coverage, of: section, into: deployment.graph)
  }

  private func repeated(_ found: ViolationReport, within budget: inout Int) -> ViolationReport? {
    guard budget > 0, let plan = Lab.plan(of: found, in: loaded) else { return nil }
    let run = Lab.execute(deployment, plan, options.run, recording: true) {
      budget -= Execution.stepsPerQuestion
      return budget > 0 ? .goOn : .stop
    }
    let told = run.report(in: loaded)
    guard told.unstruck.isEmpty,
      let anomaly = told.anomalies.first(where: { $0.code == found.code && $0.subject == found.subject })
    else { return nil }
    var (violation, places) = (found, TracePlaces(loaded))
    (violation.steps, violation.key, violation.count) = (told.steps, anomaly.key, anomaly.count)
    violation.account = anomaly.account
    violation.trace = places.located(run.trace)
    return violation
  }
}
