import DesignRules
import GraphFile
import GraphNodes
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Tries every single fault on a large imported design, one section (a group of connected nodes) at a time.
///
/// Searching a whole design takes quadratic time, because each fault's run executes the work of all nodes. Without
/// `expect`, each check concerns one node and its channels, so only that section has to run. A section's violation
/// counts once it is reproduced on the whole design.
struct SectionSearch: Sendable {
  /// A design with at most this many nodes and channels is searched as a whole, not section by section.
  private static let mostWhole = 24
  /// The largest section of a design, in nodes, that is searched for faults. One this large takes tens of seconds.
  private static let mostInSection = 150
  /// The simulator actions (about a second's worth) allowed for confirming violations on the whole design.
  private static let mostRepeated = 200_000

  private let loaded: LoadedGraph
  private let deployment: Deployment
  private let options: CheckOptions
  private let sections: DesignSections

  /// Prepares a section-by-section fault search; nil if the design is to be searched as a whole instead.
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

  /// One note for the report about each section of the design that is too large for the fault search.
  var notes: [Diagnostic] {
    sections.members.filter(Self.isTooLarge).map { names in
      let span = loaded.decoded.sources.span(of: .path(["nodes", names[0]]))
      return Diagnostic(
        note: "no faults were tried on `\(names[0])`, which works with \(names.count - 1) other nodes", topic: .caution,
        hint: "`--every-fault` searches it, however long that takes; `headway lint` applies the rules alone",
        at: SourceSpan(span, in: loaded.decoded.source))
    }
  }

  /// Reruns on the whole design each violation found in one section, so that its faults work with `--fault`.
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

  /// Runs the fault search on one section of the design; nil if that section is not a valid design on its own.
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
    // Each section of the design numbers its own ids, so mix in the section's index to keep state hashes distinct.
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
