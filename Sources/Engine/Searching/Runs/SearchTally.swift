import GraphNodes
package import LabEngine
package import Primitives
package import ProgressGraph
package import Properties
package import Results
import Simulation

/// What runs of a search have shown so far. Tallies of parts are merged in a fixed order, so that it does not matter
/// who made which part.
package struct SearchTally: Sendable {
  /// What goes wrong: an anomaly by code and subject, or a caller that was told "failed".
  package enum Thing: Hashable, Sendable {
    case anomaly(AnomalyCode, AnomalySubject)
    case failure(NodeID?)
    /// An effect that this node left out, with no anomaly and no error.
    case silentLoss(NodeID)
    /// Accepted work that ends at this node, in spite of `rides_out`.
    case notRiddenOut(AnomalyCode, NodeID?)
  }

  /// The run that shows one thing best: with the fewest faults, then the mildest, the most plausible and the shortest.
  package struct Finding: Sendable {
    package let thing: Thing
    package let anomaly: Anomaly?
    package let failure: CleanFailure?
    /// None for the calm run.
    package var faults: [Fault]
    package var steps: Int
    package let seed: UInt64
    /// The way that the run went.
    package let choices: ForcedChoices
    /// The fields that its triggers share; nil for those of the usual load.
    package var same: [NameID]?
    /// As `Load.starts`.
    package var starts: [Int] = []
    /// As `ViolationReport.load`.
    package var load: String?
    /// The actions of a run that no seed and faults lead to: one interleaving, as words of a run file.
    package var path: [String]?
    /// As it was found: a run that was made smaller since has won already.
    package fileprivate(set) var standing: Standing
    /// The first faults in the order of the file that show it, whichever run is kept.
    package fileprivate(set) var first: Place
    package var expectations: [Expectation]
    /// As `ViolationReport.conditions`.
    package fileprivate(set) var conditions: [FaultCondition]?

    /// Nil where its subject says all that is known about that.
    var ending: WorkEnding?

    package var breaksRidesOut: Bool { failure?.breaksRidesOut == true }
    package var code: AnomalyCode { anomaly?.code ?? failure?.code ?? .lost }

    /// The consumer, where the thing is about a channel.
    package var reader: HandlerID? { if case .anomaly(_, .channel) = thing { anomaly?.handler } else { nil } }

    /// The same finding, for a load whose triggers share these fields; nil leaves it as it is.
    func sharing(_ fields: [NameID]?) -> Finding {
      var finding = self
      finding.same = fields ?? same
      return finding
    }
  }

  package struct Variant: Hashable, Sendable {
    let thing: Thing
    let mechanism: Mechanism
    let ending: WorkEnding?
  }

  /// A `FailureWay` on one load, by ids.
  struct Way: Hashable, Sendable {
    let variant: Variant
    let load: Int
    let kind: FailureWay.Kind
    let places: [FaultTarget]
    /// As `Run.branches`.
    let branches: [TakenBranch]
    /// The step that a crash follows, if this way stands only for that crash.
    var window: StepID?
  }

  /// An anomaly that the design could have avoided, and the tolerance that accepted it in some run, if any.
  package struct Risk: Hashable, Sendable {
    let thing: Thing
    let handler: HandlerID?
    let tolerance: Int?
  }

  package struct ExcuseKey: Hashable, Sendable {
    let expectation: Expectation
    let kind: Excuse.Kind
  }

  /// A step that a run has repeated, with what decides whose retry that is.
  struct Repeat: Hashable, Sendable {
    let step: StepID?
    let crashed: [NodeID?]
    let isDuplicate: Bool
  }

  /// A finished run as the tally needs it.
  struct Run {
    var judgement: Judgement
    var faults: [Fault] = []
    var ranks: [FaultMenu.Rank] = []
    var steps: Int
    var seed: UInt64
    var choices = ForcedChoices.none
    /// The number of the way.
    var way = 0
    var path: [String]?
    /// In the order of the file; empty for a run with faults or holds.
    var branches: [TakenBranch] = []
    /// True for a run of `RandomSearch`.
    var isRandom = false
    /// As `Execution.isRaceOfLoad`.
    var isRaceOfLoad = false
    /// True for an interleaving in which work takes any time.
    var isUntimed = false
    /// True if `Execution.hasUnrealisticEnd` has taken a finding from its judgement.
    var isDiscounted = false
    /// As `Load.starts`.
    var starts: [Int] = []
    /// As `ViolationReport.load`.
    var load: String?
    /// How many choices were made before its fault; only set for a run whose later choices are to be varied.
    var choicesBeforeFault = 0

    /// Triggers that are held, or arrive at any time, have no order that the design could keep.
    var hasNoOrder: Bool { isUntimed || faults.contains(where: \.kind.isHold) }
  }

  /// Where a run stands among all that could show a thing: fewer faults first, then earlier ways, then the order of the
  /// file; last the place of the thing among all that the run shows, so that no two things stand at the same.
  package struct Place: Equatable, Codable, Sendable {
    package let way: Int
    let ranks: [FaultMenu.Rank]
    let position: Int

    /// The paths of each load have their own numbers. If runs of two loads could tie, the order of the shards would
    /// decide which one is reported.
    static let pathsPerLoad = 1 << 20

    var isLong: Bool { ranks.contains { $0.variant > 0 } }

    package func precedes(_ other: Place) -> Bool {
      if ranks.count != other.ranks.count { return ranks.count < other.ranks.count }
      if way != other.way { return way < other.way }
      return ranks != other.ranks ? ranks.lexicographicallyPrecedes(other.ranks) : position < other.position
    }
  }

  /// What decides which of two runs that show the same thing is told.
  package struct Standing: Equatable, Codable, Sendable {
    let isPath: Bool
    /// Without the holds.
    let faults: Int
    let cause: Cause
    package let isRandom: Bool
    let holds: Int
    /// True if its requests come apart, or a person takes another time than usual.
    let hasOwnTiming: Bool
    /// The sum of the faults' `implausibility`.
    let implausibility: Int
    let steps: Int
    package let place: Place

    init(_ run: Run, position: Int = 0, code: AnomalyCode? = nil) {
      isPath = run.path != nil
      isRandom = run.isRandom
      hasOwnTiming = run.load != nil || !run.choices.responseTimes.isEmpty
      holds = run.faults.count { $0.kind.isHold }
      faults = run.faults.count - holds
      cause = run.faults.reduce(run.isRaceOfLoad ? .race : .noFault) { max($0, Cause($1.kind)) }
      implausibility = run.faults.reduce(0) {
        $0 + $1.kind.implausibility(asCauseOf: code) + ($1.shortensBackoffs ? 2 : 0)
      }
      steps = run.steps
      place = Place(way: run.way, ranks: run.ranks, position: position)
    }

    package func isBetter(than other: Standing) -> Bool {
      // A run that a command line can name is worth more than one that only a file can.
      if isPath != other.isPath { return !isPath }
      if faults != other.faults { return faults < other.faults }
      if cause != other.cause { return cause < other.cause }
      if isRandom != other.isRandom { return !isRandom }
      // The holds of a race show its order more plainly than a time between its requests does.
      if cause == .race, hasOwnTiming != other.hasOwnTiming { return !hasOwnTiming }
      if holds != other.holds { return holds < other.holds }
      if hasOwnTiming != other.hasOwnTiming { return !hasOwnTiming }
      // A short fault is the more likely one.
      if place.isLong != other.place.isLong { return !place.isLong }
      if implausibility != other.implausibility { return implausibility < other.implausibility }
      return steps != other.steps ? steps < other.steps : place.precedes(other.place)
    }
  }

  package private(set) var runs = 0
  /// The sum of the lengths of those runs.
  package private(set) var steps = 0
  /// Those of them that `RaceSearch` made. They add no states.
  package internal(set) var raceRuns = 0
  /// False once a run was cut or the search was stopped.
  package var isComplete = true
  package var omissions = Omissions()
  package private(set) var observed: [AnomalyCode: Int] = [:]
  /// What some run came to of what some run has to.
  package private(set) var reached: Set<Sometimes> = []
  /// Distinct states of the cluster in which faults struck and runs ended.
  private(set) var states: Set<UInt64> = []
  /// The same in the order in which they came, for merging.
  package private(set) var stateList: [UInt64] = []
  private(set) var found: [Finding] = []
  private var positions: [Thing: Int] = [:]
  /// Of things about a channel, the best run for each consumer: a finding about one is not shown by another's run.
  package private(set) var byReader: [Finding] = []
  /// The best run for each variant, of those with at most one fault, which need no shrinking.
  package private(set) var variants = BestRuns<Variant, Finding>()
  /// The same for each way, of the runs of the rounds.
  private(set) var ways = BestRuns<Way, Finding>()
  /// By load, what all its runs without faults show: those that take a branch, or under nil all. For lookup only.
  var certain: [Int: [TakenBranch?: Set<Thing>]] = [:]
  package private(set) var excused = BestRuns<ExcuseKey, Sighting<ExcusedViolation>>()
  package private(set) var incidents = BestRuns<RunIncident.Key, Sighting<RunIncident>>()
  /// The results of `QuietLoss`, by their holder.
  package private(set) var quietLosses = BestRuns<HandlerID?, Sighting<RequestGroup>>()
  /// What the runs that break no expectation break of the replaced defaults.
  package private(set) var unlisted = BestRuns<UnlistedViolation, Sighting<UnlistedViolation>>()
  /// Empty unless the design has a tolerance.
  package private(set) var risks = BestRuns<Risk, Anomaly>()
  /// Empty unless `SearchOptions.notesHarms`.
  private var harms: [Sighting<[Harm]>] = []
  /// Empty unless `SearchOptions.notesHarms`.
  private(set) var repeats = BestRuns<Repeat, Sighting<Anomaly>>()
  package var coverage: SearchCoverage
  @Boxed private var graph: Graph
  private let hasTolerances: Bool

  package init(_ graph: Graph) {
    coverage = SearchCoverage(graph)
    _graph = Boxed(wrappedValue: graph)
    hasTolerances = !graph.expectations.tolerate.isEmpty
  }

  /// What counts against `SearchOptions.stateLimit`.
  var cost: Int { states.count + raceRuns }

  func status(of part: CheckPart, after done: Int, of total: Int) -> Results.Progress {
    var status = Progress(part: part, runs: done, total: total, states: states.count, tried: runs)
    status.raceRuns = raceRuns
    return status
  }

  /// In the order of the faults that show them.
  package var findings: [Finding] {
    found.sorted { $0.first.precedes($1.first) }
  }

  mutating func note(state: UInt64) {
    if states.insert(state).inserted { stateList.append(state) }
  }

  /// Notes the final state of a run. Its skipped rounds stand for the counters that they would have raised.
  mutating func note(endOf run: Execution) { note(state: run.stateHash &+ UInt64(run.skippedRounds)) }

  private mutating func register(_ run: Run) {
    runs += 1
    steps += run.steps
    if run.isDiscounted { omissions.add(.unrealisticEnd) }
  }

  mutating func take(_ run: Run) {
    register(run)
    count(run)
    for var finding in Self.findings(in: run) {
      let mechanism = finding.mechanism(in: graph)
      finding.ending =
        mechanism == .usual || mechanism == .lostSend ? WorkEnding(of: finding, in: run.judgement, graph) : nil
      keep(finding)
      guard finding.standing.faults <= 1 else { continue }
      let variant = Variant(thing: finding.thing, mechanism: mechanism, ending: finding.ending)
      if finding.anomaly != nil { keep(finding, as: variant) }
      guard run.path == nil, !run.isRandom else { continue }
      for way in Way.all(of: variant, in: run, graph) { ways.keep(finding, for: way, finding.standing) }
    }
    let standing = Standing(run)
    for violation in run.judgement.excused {
      let key = ExcuseKey(expectation: violation.expectation, kind: violation.excuse.kind)
      excused.keep(Sighting(violation, in: run), for: key, standing)
    }
    for incident in RunIncident.all(in: run) {
      incidents.keep(Sighting(incident, in: run), for: incident.key, standing)
    }
    if standing.faults <= 1, run.path == nil {
      for group in QuietLoss.requests(in: run, of: graph, hasShortFault: standing.cause == .shortFault) {
        quietLosses.keep(Sighting(group, in: run), for: group.outcome.holder, standing)
      }
    }
    for violation in run.judgement.unlisted where run.path == nil && run.judgement.expectations.allSatisfy(\.holds) {
      unlisted.keep(Sighting(violation, in: run), for: violation, standing)
    }
    guard hasTolerances else { return }
    for anomaly in run.judgement.anomalies where !anomaly.isExcused || anomaly.tolerance != nil {
      let risk = Risk(thing: Thing(.anomaly(anomaly)), handler: anomaly.handler, tolerance: anomaly.tolerance)
      if anomaly.code != .ooo || !run.hasNoOrder { risks.keep(anomaly, for: risk, standing) }
    }
  }

  /// Keeps what the runs so far have found, and leaves it to another shard to count them.
  mutating func forgetCounts() {
    runs = 0
    steps = 0
    raceRuns = 0
    omissions = Omissions()
    observed = [:]
    harms = []
  }

  mutating func note(_ found: [Harm], of run: Run) { harms.append(Sighting(found, in: run)) }

  mutating func noteHarms(of run: Run, in graph: Graph) {
    note(Harm.all(in: run.judgement, of: graph), of: run)
    for anomaly in run.judgement.anomalies where anomaly.code == .dup {
      let key = Repeat(
        step: anomaly.site, crashed: run.faults.map(\.crashedNode),
        isDuplicate: run.faults.contains(where: \.isDuplicate))
      repeats.keep(Sighting(anomaly, in: run), for: key, Standing(run, code: .dup))
    }
  }

  package func harms(in graph: Graph) -> [RunHarms] { harms.map { RunHarms($0.value, in: $0.run(in: graph)) } }

  mutating func count(_ run: Run) {
    let judgement = run.judgement
    // A record that outlives days of retention says nothing about the design.
    let isBeyondRetention = judgement.anomalies.contains { $0.code == .lost && $0.isExcused }
    for code in judgement.outcome where !isBeyondRetention && !(code == .ooo && run.hasNoOrder) {
      observed[code, default: 0] += 1
    }
    reached.formUnion(judgement.reached)
  }

  /// Every thing that violates an expectation, once.
  package static func findings(in judgement: Judgement) -> [Finding] {
    findings(in: Run(judgement: judgement, steps: 0, seed: 0))
  }

  static func findings(in run: Run) -> [Finding] {
    var findings: [Finding] = []
    for violation in run.judgement.violations {
      let anomaly = violation.cause.anomaly
      let thing = Thing(violation.cause)
      if anomaly?.code == .ooo, run.hasNoOrder { continue }
      // `answers` and `drains` are limits for the scenarios as the file has them, and not for any outage.
      if anomaly?.code == .overload, run.load != nil { continue }
      if let known = findings.firstIndex(where: { $0.thing == thing }) {
        if !findings[known].expectations.contains(violation.expectation) {
          findings[known].expectations.append(violation.expectation)
        }
        continue
      }
      let standing = Standing(run, position: findings.count, code: anomaly?.code)
      findings.append(
        Finding(
          thing: thing, anomaly: anomaly, failure: violation.cause.failure, faults: run.faults, steps: run.steps,
          seed: run.seed, choices: run.choices, starts: run.starts, load: run.load, path: run.path, standing: standing,
          first: standing.place, expectations: [violation.expectation], conditions: run.rarestCondition.map { [$0] }))
    }
    return findings
  }

  /// Adds the runs of a job. Returns false if they came after the bound on states, which is exact. Any other stop keeps
  /// what was found: with pairs, that is minutes of work.
  mutating func accept(_ runs: SearchTally, sharing same: [NameID]? = nil, pace: Pace, limit: Int?) -> Bool {
    if cost >= limit ?? .max || pace == .stop { isComplete = false }
    guard isComplete || limit == nil else { return false }
    merge(runs, sharing: same)
    return true
  }

  /// - Parameter same: the fields that the triggers of all its runs share, where their load is not the usual one.
  mutating func merge(_ other: SearchTally, sharing same: [NameID]? = nil) {
    runs += other.runs
    steps += other.steps
    raceRuns += other.raceRuns
    isComplete = isComplete && other.isComplete
    omissions.merge(other.omissions)
    for code in AnomalyCode.allCases {
      if let count = other.observed[code] { observed[code, default: 0] += count }
    }
    reached.formUnion(other.reached)
    for state in other.stateList { note(state: state) }
    for finding in other.found { keep(finding.sharing(same)) }
    for finding in other.byReader { keepForReader(finding.sharing(same)) }
    for entry in other.variants.entries { keep(entry.value.sharing(same), as: entry.key) }
    ways.merge(other.ways) { $0.same = same ?? $0.same }
    excused.merge(other.excused) { $0.same = same ?? $0.same }
    incidents.merge(other.incidents) { $0.same = same ?? $0.same }
    quietLosses.merge(other.quietLosses) { $0.same = same ?? $0.same }
    unlisted.merge(other.unlisted) { $0.same = same ?? $0.same }
    repeats.merge(other.repeats) { $0.same = same ?? $0.same }
    risks.merge(other.risks) { _ in }
    for var sighting in other.harms {
      sighting.same = same ?? sighting.same
      harms.append(sighting)
    }
    coverage.merge(other.coverage)
  }

  private mutating func keepForReader(_ finding: Finding) {
    guard let reader = finding.reader else { return }
    guard let known = byReader.firstIndex(where: { $0.reader == reader && $0.thing == finding.thing }) else {
      return byReader.append(finding)
    }
    if finding.standing.isBetter(than: byReader[known].standing) { byReader[known] = finding }
  }

  mutating func keep(_ finding: Finding) {
    keepForReader(finding)
    guard let position = positions[finding.thing] else {
      positions[finding.thing] = found.count
      found.append(finding)
      return
    }
    found[position] = found[position].joined(with: finding)
  }

  private mutating func keep(_ finding: Finding, as variant: Variant) {
    variants.keep(finding, for: variant, finding.standing) { $0.joined(with: $1) }
  }

  /// Puts a smaller run in the place of the one that is kept. It inherits all that decides between shards.
  mutating func replace(with smaller: Finding) {
    guard let position = positions[smaller.thing] else { return }
    let former = exchange(&found[position], with: smaller)
    found[position].standing = former.standing
    found[position].first = former.first
    found[position].expectations = former.expectations
    found[position].conditions = former.conditions
    found[position].ending = former.ending
  }

  /// Counts a run, and keeps nothing of it but the violations that the file does not declare.
  mutating func takeFailures(of run: Run, sharing same: [NameID]?) {
    register(run)
    for finding in Self.findings(in: run) where isFailure(finding) { keep(finding.sharing(same)) }
  }

  var hasFailure: Bool { found.contains(where: isFailure) }

  private func isFailure(_ finding: Finding) -> Bool { finding.breaksRidesOut || !graph.declares(finding.code) }
}

extension SearchTally.Thing {
  fileprivate init(_ cause: ViolationCause) {
    switch cause {
    case .anomaly(let anomaly): self = .anomaly(anomaly.code, anomaly.subject)
    case .failure(let failure) where failure.breaksRidesOut: self = .notRiddenOut(failure.code, failure.subject)
    case .failure(let failure):
      let silent = failure.reason == .abandoned ? nil : failure.abandonedBy
      self = silent.map(Self.silentLoss) ?? .failure(failure.subject)
    }
  }
}

extension FaultCondition {
  /// Nil stands for runs without a fault, which no condition describes.
  package static func union(_ left: [Self]?, _ right: [Self]?) -> [Self]? {
    guard let left, let right else { return nil }
    return right.allSatisfy(left.contains) ? left : allCases.filter((left + right).contains)
  }
}

extension SearchTally.Finding {
  /// The better of two runs, with what both break and need.
  fileprivate func joined(with other: Self) -> Self {
    var best = other.standing.isBetter(than: standing) ? other : self
    best.conditions = FaultCondition.union(conditions, other.conditions)
    best.expectations = (expectations + other.expectations).withoutRepeats
    best.first = other.first.precedes(first) ? other.first : first
    return best
  }

  /// Without the seed.
  package func run(in graph: Graph) -> RunSpecification {
    var run = RunSpecification(faults, choices: choices, same: same, starts: starts, in: graph)
    run.load = load
    return run
  }

  package func subject(in graph: Graph) -> String {
    anomaly?.subject.name(in: graph) ?? failure?.subject.map { graph[$0].name } ?? graph.name
  }
}

extension FaultKind {
  /// Ranks the faults that show the same anomaly, lowest first. Readers dismiss a network that duplicates a request,
  /// but they have all seen a retry after a lost reply or a crash.
  func implausibility(asCauseOf code: AnomalyCode?) -> Int {
    if keyword == .duplicate { return 2 }
    if case .crash(.node, _, _) = self { return 0 }
    return code == .dup && keyword != .drop && !keyword.has(.breaksNothing) ? 1 : 0
  }
}

extension SearchTally.Run {
  fileprivate var rarestCondition: FaultCondition? {
    isRaceOfLoad ? .race : FaultCondition.all(of: faults.map(\.kind)).max { $0.caseIndex < $1.caseIndex }
  }

  init(_ run: Execution, faults: [Fault], ranks: [FaultMenu.Rank], seed: UInt64, choices: ForcedChoices, way: Int) {
    self.init(
      judgement: run.judgement, faults: faults, ranks: ranks, steps: run.simulator.steps, seed: seed, choices: choices,
      way: way, starts: run.load.starts, load: run.load.isSpaced ? run.load.written : nil)
    isRaceOfLoad = run.isRaceOfLoad
    guard run.hasUnrealisticEnd else { return }
    let shown = findingCount
    judgement.keepOnlyLastingHarm(in: run.deployment.graph)
    isDiscounted = findingCount < shown
  }

  private var findingCount: Int { SearchTally.findings(in: self).count + judgement.unlisted.count }
}

extension SearchTally.Place {
  /// The place of a finding among those of one section of a design.
  package init(section: Int, position: Int) { self.init(way: section, ranks: [], position: position) }
}
