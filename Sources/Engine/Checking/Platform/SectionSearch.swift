import DesignRules
import GraphFile
import GraphNodes
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Every single fault of a large design out of infrastructure files, section by section.
///
/// A search of the whole costs the square of its size: each fault is followed by the work of everybody. Without
/// `expect`, all that is asked is about one node and its channels, so that only its section has to run. What a section
/// shows counts once the whole design has shown it too.
struct SectionSearch: Sendable {
  /// Nodes and channels up to which the whole is searched.
  private static let mostWhole = 24
  /// Nodes of one section up to which it is searched. The cost grows with their square; these take tens of seconds.
  private static let mostInSection = 150
  /// Actions for all the runs that are repeated on the whole; about a second.
  private static let mostRepeated = 200_000

  private let loaded: LoadedGraph
  private let deployment: Deployment
  private let options: CheckOptions
  private let sections: DesignSections

  /// Nil where the whole is searched.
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

  /// One for each section that is not searched.
  var notes: [DiagnosticReport] {
    sections.members.filter(Self.isTooLarge).map { names in
      let span = loaded.decoded.sources.span(of: .path(["nodes", names[0]]))
      return DiagnosticReport(
        note: "no faults were tried on `\(names[0])`, which works with \(names.count - 1) other nodes",
        hint: "`--every-fault` searches it, however long that takes; `headway lint` applies the rules alone",
        at: SourceSpan(span, in: loaded.decoded.source))
    }
  }

  /// Repeats the runs that show findings on the whole design, so that `--fault` takes them as they are printed.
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

  /// Nil for a section that cannot stand alone.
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
    // Identifiers are those of the section, so that equal ones mean nothing beyond it.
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
