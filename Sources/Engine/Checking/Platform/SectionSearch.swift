import DesignRules
import GraphFile
import GraphNodes
import Infrastructure
package import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// Tries single faults on a large imported design, one section at a time (docs/repositories.md#faults).
///
/// Searching a whole design takes quadratic time, because each fault's run executes the work of all nodes. With
/// expectations, every fault runs in a section that has all that it can affect. Without, runs are only evidence for
/// rule findings, so only the sections with a finding run.
struct SectionSearch: Sendable {
  /// A design with at most this many nodes and channels is searched as a whole, not section by section.
  private static let mostWhole = 24
  /// A design without expectations that is one section of at most this size, such as a state machine, is searched even
  /// without findings.
  private static let mostUnprompted = 150
  /// The simulator actions above which the faults of one way through a section are not all repeated on other ways.
  private static let mostRepeatedActions = 500_000

  let loaded: LoadedGraph
  let deployment: Deployment
  let options: CheckOptions
  let sections: DesignSections
  private let hasGoals: Bool

  /// Prepares a section-by-section fault search; nil if the design is to be searched as a whole instead.
  init?(_ loaded: LoadedGraph, _ deployment: Deployment, _ options: CheckOptions) {
    guard let hasGoals = loaded.decoded.platform?.hasGoals, let graph = loaded.graph,
      graph.nodes.count + graph.channels.count > Self.mostWhole,
      options.isUsualSearch,
      let sections = DesignSections(loaded.decoded, extent: hasGoals ? .affected : .local)
    else { return nil }
    (self.loaded, self.deployment, self.options) = (loaded, deployment, options)
    (self.sections, self.hasGoals) = (sections, hasGoals)
  }

  /// - Parameter findings: those of the design rules, or nil if this share of the check has not applied them.
  func run(
    _ share: Share, findings: [Diagnostic]?, crew: any Crew, onFindings: FindingsObserver?,
    _ progress: @escaping ProgressHandler
  ) -> (slice: SearchSlice, reached: Set<Sometimes>) {
    var whole = SearchSlice(
      parts: [.search], isComplete: true, states: StateHashes(values: []), observed: [],
      coverage: SearchCoverage(deployment.graph), found: [])
    var reached: Set<String> = []
    let all = jobs(for: findings)
    let jobs = all.filter { share.takes($0.position + 1) }
    let mostSteps = loaded.evidenceSteps(options) / max(1, all.count)
    var rest = jobs[...]
    var raceRuns = 0
    while let first = rest.first {
      // Small sections run side by side; a large one shares its faults among the crew.
      let batch = Array(isLarge(first) ? [first] : rest.prefix(32).prefix { !isLarge($0) })
      var status = Progress(
        part: .search, runs: rest.startIndex, total: rest.endIndex, states: whole.states.values.count, tried: whole.runs
      )
      status.raceRuns = raceRuns
      guard progress(status) == .goOn, status.states + raceRuns < options.stateLimit ?? .max else { break }
      rest = rest.dropFirst(batch.count)
      let results =
        batch.count == 1
        ? [search(first, mostSteps, crew: crew) { [status] in progress(jobs.count == 1 ? $0 : status) }]
        : crew.map(batch.count) { [status] in search(batch[$0], mostSteps, crew: OneByOne()) { _ in progress(status) } }
      for result in results {
        add(result.slice, of: result.graph, to: &whole)
        reached.formUnion(result.reached)
        raceRuns += result.raceRuns
      }
      if hasGoals, results.contains(where: { !$0.slice.found.isEmpty }) {
        onFindings?.receive(SearchSummary.best(of: whole.found).filter { $0.isEvidence != true })
      }
    }
    if !rest.isEmpty { whole.rounds.leave(.noFault, because: .limit) }
    whole.omissions.add(.unsearchedSection, count: rest.count)
    if share.hasRest { whole.omissions.add(.sectionWithoutFinding, count: sections.count - all.count) }
    return (whole, Set(Sometimes.all(in: deployment.graph).filter { reached.contains($0.name(in: deployment.graph)) }))
  }

  /// A section as a design. One that is not valid on its own, for example because a step that it cancels lies
  /// elsewhere, is replaced by the whole.
  func design(ofSection position: Int) -> (loaded: LoadedGraph, deployment: Deployment, load: Load) {
    let decoded = sections[position]
    // A smaller load than that of the whole design could hide what its second trigger shows.
    var load = deployment.graph.usualLoad
    guard var graph = decoded.graph else { return (loaded, deployment, load) }
    let shared = load.same.map { deployment.graph[$0] }
    graph.names += shared.filter { !graph.names.contains($0) }
    load.same = shared.compactMap { graph.names.firstIndex(of: $0).map { NameID($0) } }
    let section = LoadedGraph(file: loaded.file, graph: graph, diagnostics: [], decoded: decoded)
    return (section, Deployment(graph, logs: options.run.logs.deployed), load)
  }

  /// A section to search, and the nodes and channels in it that get faults.
  private struct Job: Sendable {
    let position: Int
    let targets: Set<String>
  }

  private struct Result: Sendable {
    let slice: SearchSlice
    let graph: Graph
    /// The names of what its runs reached.
    let reached: Set<String>
    let raceRuns: Int
  }

  private var triesEverything: Bool { hasGoals || sections.count == 1 && sections.size(of: 0) <= Self.mostUnprompted }

  private func isLarge(_ job: Job) -> Bool { sections.size(of: job.position) > Self.mostWhole }

  private func jobs(for findings: [Diagnostic]?) -> [Job] {
    let all = sections.targets.enumerated().map { Job(position: $0, targets: $1) }
    if triesEverything { return all }
    let findings = findings ?? options.rules.map { Lab.lint(loaded, $0).findings } ?? []
    let named = Set(findings.filter(\.canBeShown).flatMap { [$0.subject] + $0.names })
    return all.map { Job(position: $0.position, targets: $0.targets.intersection(named)) }.filter {
      !$0.targets.isEmpty
    }
  }

  private func search(_ job: Job, _ mostSteps: Int, crew: any Crew, _ progress: @escaping ProgressHandler) -> Result {
    let (section, deployment, load) = design(ofSection: job.position)
    var search = options.search
    search.mostSteps = mostSteps
    // An outcome does not tell the order of work, so a fault that only reorders would not be repeated on other ways.
    let mostRepeated = deployment.graph.expectations.ordered.isEmpty ? Self.mostRepeatedActions : .max
    search.scope = FaultScope(
      targets: job.targets, load: load, mostRepeated: hasGoals ? mostRepeated : 0, isEvidenceOnly: !triesEverything)
    let result = WholeSearch(deployment, search, crew: crew).run(progress)
    var slice = SearchSummary(deployment: deployment, loaded: section, options: options).slice(of: result)
    // Each section of the design numbers its own ids, so mix in the section's index to keep state hashes distinct.
    slice.states.values = slice.states.values.map { $0 ^ UInt64(job.position).fingerprint }
    slice.found = slice.found.enumerated().map { number, found in
      var violation = found.violation
      violation.isDeclared =
        violation.isEvidence == true || self.deployment.graph.declares(violation.code) && !violation.breaksRidesOut
      return FoundViolation(
        thing: thing(shownBy: violation), distance: 0, standing: found.standing,
        first: SearchTally.Place(section: job.position, position: number), violation: violation, ways: found.ways)
    }
    let reached = result.tally.reached.map { $0.name(in: deployment.graph) }
    return Result(slice: slice, graph: deployment.graph, reached: Set(reached), raceRuns: result.tally.raceRuns)
  }

  /// Identifies a violation by names, because several sections can show the same one.
  private func thing(shownBy violation: ViolationReport) -> String {
    if violation.breaksRidesOut { return "\(violation.code.rawValue) after an outage \(violation.subject)" }
    if violation.isCleanFailure { return "failure" }
    let worker = violation.isEvidence == true || !hasGoals ? " of \(violation.account?.worker ?? "")" : ""
    return "\(violation.code.rawValue) \(violation.subject)\(worker)\(violation.isEvidence == true ? " evidence" : "")"
  }

  private func add(_ slice: SearchSlice, of section: Graph, to whole: inout SearchSlice) {
    whole.isComplete = whole.isComplete && slice.isComplete
    whole.isEndless = whole.isEndless || slice.isEndless
    whole.retriedCall = whole.retriedCall ?? slice.retriedCall
    whole.rounds.merge(slice.rounds)
    whole.omissions.merge(slice.omissions)
    whole.actions += slice.actions
    whole.runs += slice.runs
    whole.states.values += slice.states.values
    whole.found += slice.found
    whole.observed += slice.observed
    whole.excused += slice.excused
    whole.risks += slice.risks
    whole.coverage.merge(slice.coverage, of: section, into: deployment.graph)
  }
}

extension CheckOptions {
  var isUsualSearch: Bool { faults == 1 && seeds == 0 && !isExhaustive && mostActions != .max }
}

extension LoadedGraph {
  /// True for a design that was read from infrastructure files.
  package var isImported: Bool { decoded.platform != nil }

  /// True for a template without expectations, whose runs only demonstrate the findings of rules.
  package var searchesForEvidence: Bool { decoded.platform?.hasGoals == false }

  /// The bound on the search of a template without expectations, whose runs only demonstrate findings and cannot change
  /// the verdict. A state machine in a file of its own is all that the user asked about, so it has no bound.
  func evidenceSteps(_ options: CheckOptions) -> Int {
    guard let reading = decoded.platform, !reading.hasGoals, options.isUsualSearch,
      reading.summary.formats != [.statesLanguage]
    else { return .max }
    return 600_000
  }
}

extension Diagnostic {
  /// True for a finding on an imported design that is reported, and that a run can demonstrate.
  var canBeShown: Bool {
    guard let guide = RuleBook.guide(to: code) else { return !isSuppressed }
    return !isSuppressed && !guide.anomalies.isEmpty && guide.onPlatform?.isReproducible != false
  }
}
