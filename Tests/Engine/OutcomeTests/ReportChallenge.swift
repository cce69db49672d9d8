import Checking
import ClusterModel
import CouplingRuns
import EngineTesting
import GraphFile
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Tracing

@testable import Reporting

/// Tries to contradict the report of a passing design, with runs that its check did not choose.
struct ReportChallenge {
  /// What was put to the test, so that a law can tell if it has become vacuous.
  enum Claim: CaseIterable { case expectation, ridesOut, limit, redrive }

  /// Harm within a limit that the report names elsewhere. A law allows each only for the design that is known for it.
  enum Caveat { case toleratedLoss, breakerProbe }

  private struct Run {
    var plan: RunPlan
    var seed: UInt64
  }

  private static let options = RunOptions(logs: .ideal)
  /// The largest load of a file that is cheap enough to repeat.
  private static let mostRequests = 100

  var caveat: Caveat?
  /// Each has the options that repeat its run.
  private(set) var contradictions: [String] = []
  private(set) var tested: [Claim: Int] = [:]
  private let loaded: LoadedGraph
  private let deployment: Deployment
  @Boxed private var report: GraphReport
  private var generator: SeededGenerator
  private var graph: Graph { deployment.graph }

  /// Nil unless the design passes. One that declares its failures is held only to the expectations that remain.
  init?(_ loaded: LoadedGraph, seed: UInt64) {
    guard let graph = loaded.graph else { return nil }
    var options = CheckOptions(run: Self.options)
    options.isTraced = false
    var report = Lab.check(loaded, options)
    var passes: Bool { report.verdict(failOn: .error) == .pass }
    if passes { report.measureLimits(of: loaded, Self.options) { .goOn } }
    guard passes else { return nil }
    self.loaded = loaded
    deployment = Deployment(graph, logs: .ideal)
    generator = SeededGenerator(seed: seed).fork(label: "challenge")
    self.report = report
  }

  /// - Parameter rounds: each has a load of its own, five arbitrary faults, and an outage for each figure.
  mutating func run(rounds: Int) throws {
    try followPrintedRedrives()
    for _ in 0..<rounds {
      let calm = Run(plan: RunPlan(name: "faults", load: load(), faults: [], outcome: nil), seed: draw(below: 1_000))
      guard let usual = try judge(calm) else { continue }
      let span = length(of: calm.plan.load)
      var faults = ArbitraryFaults(deployment, calmLength: span, seed: draw(below: .max), isBrief: true)
      for _ in 0..<5 { try judge(adding(faults.next(), to: calm)) }
      for promise in graph.expectations.ridesOut { try challenge(promise.place, for: promise.length, calm, span: span) }
      guard usual.requests.allSatisfy(isServed), coversTraffic else { continue }
      for limit in report.limits?.measured ?? [] { try challenge(limit, calm, span: span) }
    }
  }

  // MARK: Loads

  private var statedLoads: [Load] {
    graph.scenarios.filter { $0.outcome ?? [] == [] }.map(\.load).filter { (3...Self.mostRequests).contains($0.count) }
  }

  /// True if one request can use up what another needs. The figures then hold for the loads that the file states.
  private var sharesLimits: Bool {
    calls.contains { $0.policy.breaker != nil || $0.policy.budget != nil }
      || graph.channels.contains { $0.maxWaiting != nil }
      || graph.nodes.map(\.admission).contains { $0.maxWaiting != nil || $0.maxWait != nil || $0.rate != nil }
  }

  private var calls: [Call] { graph.steps.compactMap { if case .call(let call) = $0.verb { call } else { nil } } }

  /// False if the report says that its limits and `rides_out` were not checked for many requests.
  private var coversTraffic: Bool {
    let gaps = report.search?.outageGaps ?? []
    return !gaps.contains { $0.contains("with many requests") || $0.contains("under the load") }
  }

  /// A load of the file, or a few requests of which each starts before the one before it has ended.
  private mutating func load() -> Load {
    if !statedLoads.isEmpty, sharesLimits || draw(below: 2) == 0 { return pick(statedLoads) }
    let gap = moment(within: length(of: .single))
    return Load(count: pick([3, 4]), every: max(gap, .milliseconds(1)), same: pick([[], graph.usualLoad.same]))
  }

  /// The run with a steady load of the file going on for that much longer, if the report claims to cover that.
  private func prolonging(_ run: Run, by outage: SimDuration) -> Run {
    let load = run.plan.load
    let isSteady = statedLoads.contains(load) && load.shape == nil && load.end - .start > .seconds(1)
    let gaps = report.search?.outageGaps ?? []
    let isExcluded = gaps.contains { $0.contains("fails without a fault") || $0.contains("too many steps") }
    guard isSteady, !isExcluded else { return run }
    var run = run
    run.plan.load.count += min(Self.mostRequests, Int(outage.microseconds / load.every.microseconds))
    return run
  }

  /// The time until the last effect of a run without faults.
  private func length(of load: Load) -> SimDuration {
    var run = Execution(deployment, load: load, faults: [], seed: 1)
    var length = SimDuration.milliseconds(20)
    while run.simulator.steps < 50_000, run.advance(pace: { .goOn }) != nil {
      for case .observed(_, .work(.effect)) in run.simulator.events { length = max(length, run.simulator.now - .start) }
    }
    return length
  }

  // MARK: Claims

  /// Runs it, and holds it to the expectations and to each redrive that it asks for. Nil if it is too long.
  @discardableResult
  private mutating func judge(_ run: Run) throws -> ScenarioReport? {
    guard let result = execute(run) else { return nil }
    tested[.expectation, default: 0] += 1
    if case let broken = broken(in: result), !broken.isEmpty {
      contradict("breaks \(broken) with \(result.outcome)", run)
    } else {
      try redrive(result.requests, after: run)
    }
    return result
  }

  /// `answers` and `drains` are claimed only for the scenarios of the file.
  private func broken(in result: ScenarioReport) -> [String] {
    let unclaimed = ["answers", "drains", "never OVERLOAD"] + (coversTraffic ? [] : ["rides_out"])
    let declared = report.expectations.filter(\.isBroken).map(\.name)
    return result.violated.filter { !unclaimed.contains(where: $0.hasPrefix) && !declared.contains($0) }
  }

  private mutating func challenge(_ place: Edge.End?, for length: SimDuration, _ calm: Run, span: SimDuration) throws {
    let fault = try outage(
      of: place ?? pick(graph.outagePlaces), as: pick(["down", "crash", "pause"]), within: span,
      for: pick([length, moment(within: length)]))
    let run = adding(fault, to: pick([calm, prolonging(calm, by: length)]))
    if try judge(run) != nil, coversTraffic { tested[.ridesOut, default: 0] += 1 }
  }

  /// Tries up to 80% of a limit, which was measured at other moments. One of under 10 ms is printed as no outage.
  private mutating func challenge(_ limit: OutageLimit, _ calm: Run, span: SimDuration) throws {
    let printed = report.limits?.all.filter { $0.place == limit.place }.map(\.length).min() ?? limit.length
    guard printed >= .milliseconds(10),
      let place = graph.outagePlaces.first(where: { graph.name(of: $0) == limit.place })
    else { return }
    let length = SimDuration.milliseconds(
      min(printed, limit.backlog ?? .forever, .hours(1)).microseconds / 1_000 * 4 / 5)
    let fault = try outage(of: place, as: "down", within: span, for: pick([length, moment(within: length)]))
    let run = adding(fault, to: pick([calm, prolonging(calm, by: length)]))
    guard let result = try judge(run) else { return }
    tested[.limit, default: 0] += 1
    let harmed = result.requests.filter { !isServed($0) && !isReportedLoss($0) }
    if !harmed.isEmpty, !isReportedChance(run) {
      contradict("\(limit.place) rides out \(printed.written), but: \(result.requests.headline ?? "")", run)
    }
  }

  /// True if the report lists this very loss under "can also happen", after one short fault.
  private func isReportedLoss(_ request: RequestReport) -> Bool {
    guard caveat == .toleratedLoss else { return false }
    let listed = (report.search?.incidents ?? []).filter { $0.because != nil && $0.run.faults.cause == .shortFault }
    return request.result == .lost && request.count == 1 && listed.contains { $0.request?.words == request.words }
  }

  /// True if the report excludes a chance meeting with a breaker's probe, and the run is one: a breaker refuses a
  /// call after its open time, and other seeds do no harm.
  private func isReportedChance(_ run: Run) -> Bool {
    guard caveat == .breakerProbe, report.search?.outageGaps?.contains(where: { $0.contains("half-open") }) == true
    else { return false }
    var execution = Execution(deployment, load: run.plan.load, faults: run.plan.faults, seed: run.seed)
    execution.recoveryMode = .never
    var openUntil: [StepID: SimInstant] = [:]
    var meetsProbe = false
    while !meetsProbe, execution.advance(pace: { .goOn }) != nil {
      let now = execution.simulator.now
      for case .observed(_, .load(let observation)) in execution.simulator.events {
        if case .breakerOpened(let step) = observation, case .call(let call) = graph[step].verb {
          openUntil[step] = call.policy.breaker.map { now + $0.length }
        } else if case .shortCircuited(let step) = observation, let end = openUntil[step], now > end {
          meetsProbe = true
        }
      }
    }
    let others = [1, 2].map { Run(plan: run.plan, seed: run.seed + $0) }
    return meetsProbe && others.allSatisfy { execute($0)?.requests.allSatisfy(isServed) == true }
  }

  private func isServed(_ request: RequestReport) -> Bool { request.result == .done || request.isDeclined }

  // MARK: Redrives

  private mutating func followPrintedRedrives() throws {
    let rows = (report.limits?.all ?? []).map { ($0.request, $0.run) }
    let incidents = (report.search?.incidents ?? []).compactMap { found in found.request.map { ($0, found.run) } }
    for (request, named) in rows + incidents {
      guard let faults = named.faults.bound(in: graph) else {
        contradictions.append("the faults of a printed run do not fit the design: \(named.faults.texts)")
        continue
      }
      let plan = RunPlan(
        name: "faults", load: named.load(in: graph), faults: faults, choices: named.choices, outcome: nil)
      try redrive([request], after: Run(plan: plan, seed: named.seed ?? Self.options.seed))
    }
  }

  /// Reads the sentence that a person reads, and does what it says with a `redrive`, not with the judge's recovery.
  private mutating func redrive(_ requests: [RequestReport], after run: Run) throws {
    let asking = requests.filter { $0.words.contains("must redrive") }
    // A redrive restarts nothing.
    let staysDown = run.plan.faults.contains { !$0.kind.heals && !$0.kind.isPoison }
    guard !asking.isEmpty, !staysDown, let before = execute(run) else { return }
    func unfinished(_ requests: [RequestReport]) -> Int {
      requests.filter { !isServed($0) && $0.result != .undone }.map(\.count).reduce(0, +)
    }
    func letters(_ requests: [RequestReport]) -> Int {
      requests.filter { $0.result == .parked || $0.circumstance == .strayDeadLetter }.map(\.count).reduce(0, +)
    }
    var redriven = run
    var left = before.requests
    var channels = channelsToRedrive(for: asking)
    // A `redrive` returns all letters at once. Where that exceeds a shared limit, it is repeated while it helps.
    for round in 0... {
      let moment = momentOfRedrive(after: redriven).written
      for channel in Set(channels).sorted() {
        redriven = adding(try fault("{redrive: \(channel), at: \(moment)}"), to: redriven)
      }
      guard let after = execute(redriven) else { return }
      if round == 0 { tested[.redrive, default: 0] += 1 }
      let isFinished = unfinished(after.requests) <= unfinished(before.requests) - unfinished(asking)
      let hasHelped = sharesLimits && letters(after.requests) < letters(left)
      guard broken(in: after).isEmpty, isFinished || hasHelped else {
        let words = "the redrive breaks \(broken(in: after)), and leaves \(after.requests.headline ?? "")"
        return contradict(words, redriven)
      }
      if isFinished { return }
      left = after.requests
      channels = channelsToRedrive(for: left)
    }
  }

  private func channelsToRedrive(for requests: [RequestReport]) -> [String] {
    requests.flatMap { $0.words.matches(of: /redrive `([^`]+)`/) }.map { String($0.1) }
  }

  /// No operator is faster than a circuit breaker. Zero means as soon as the run is at rest.
  private func momentOfRedrive(after run: Run) -> SimDuration {
    guard let breaker = calls.compactMap(\.policy.breaker?.length).max() else { return .zero }
    var execution = Execution(deployment, load: run.plan.load, faults: run.plan.faults, seed: run.seed)
    execution.finish()
    return (execution.simulator.now - .start) + breaker
  }

  // MARK: Runs

  private func execute(_ run: Run) -> ScenarioReport? {
    let report = Lab.run(loaded, run.plan, RunOptions(seed: run.seed, logs: .ideal), isTold: false) {
      $0.states < 50_000 ? .goOn : .stop
    }
    return report.scenarios.first { $0.isComplete }
  }

  private mutating func contradict(_ words: String, _ run: Run) {
    let same = run.plan.load.same.map { " --same \(graph[$0])" }.joined()
    let faults = run.plan.faults.map { " --fault '\(FaultText(graph: graph).text(of: $0))'" }.joined()
    contradictions.append("\(words): --logs ideal --seed \(run.seed) --load '\(run.plan.load.written)'\(same)\(faults)")
  }

  private func adding(_ fault: Fault, to run: Run) -> Run {
    var run = run
    run.plan.faults.append(fault)
    return run
  }

  /// A channel is down while its broker has crashed.
  private mutating func outage(
    of place: Edge.End, as keyword: String, within span: SimDuration, for length: SimDuration
  )
    throws -> Fault
  {
    let isChannel = if case .channel = place { true } else { false }
    let keyword = isChannel && keyword == "down" ? "crash" : keyword
    let target = graph.name(of: place) + (isChannel ? "/broker" : "")
    let end = "\(keyword == "crash" ? "restart" : "for"): \(max(length, .milliseconds(1)).written)"
    return try fault("{\(keyword): \(target), at: \(moment(within: span).written), \(end)}")
  }

  private func fault(_ text: String) throws -> Fault { try GraphReader.decodeFault(text, in: graph).get() }

  private mutating func moment(within span: SimDuration) -> SimDuration {
    .milliseconds(Int64(draw(below: UInt64(span.microseconds / 1_000) + 1)))
  }

  private mutating func draw(below bound: UInt64) -> UInt64 { generator.next(below: bound) }
  private mutating func pick<Element>(_ all: [Element]) -> Element { all[Int(draw(below: UInt64(all.count)))] }
}
