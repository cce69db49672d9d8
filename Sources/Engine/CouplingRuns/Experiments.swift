import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// Repeats the healthy runs of a design with one fault each, and compares.
///
/// The limits count steps and not time, so that what is measured is the same on every machine.
struct Experiments: Sendable {
  struct Baseline {
    let run: ObservedRun
    let results: WorkResults

    /// Just before each use, because an outage that stops the first caller hides the later ones.
    func starts(at place: Edge.End, for length: SimDuration) -> [SimInstant] {
      results.uses[place, default: []].enumerated().map { number, use in
        // A whole second reads better in a fault.
        let unit: Int64 = number == 0 && length >= .seconds(10) ? 1_000_000 : 1_000
        return .start + .microseconds(max(0, use.microseconds - 1) / unit * unit)
      }.withoutRepeats
    }

    /// One moment in each handler of the node that works or waits for a second or more.
    func middlesOfLongWork(at place: Edge.End) -> [SimInstant] {
      results.works.filter { .node($0.unit.node) == place }.grouped(by: \.unit.handler).compactMap { works in
        guard let start = works[0].arrival?.time, let end = works[0].finish?.time, end - start >= .seconds(1) else {
          return nil
        }
        let quarter = SimDuration(microseconds: (end - start).microseconds / 4)
        return .start + .roundest(above: start - .start + quarter, below: end - .start - quarter)
      }
    }
  }

  let graph: Graph
  let deployment: Deployment
  let index: GraphIndex
  let seed: UInt64
  let baselines: [Baseline]
  private let blank: Execution.Blank?
  let pace: @Sendable () -> Pace
  private(set) var stepsLeft = Self.mostSteps

  private static let mostSteps = 5_000_000
  static let mostStepsOfRun = 200_000
  private static let mostRounds = 100

  /// Nil if the design is too large, or its runs without faults do not end or are too long to repeat for every place.
  init?(_ graph: Graph, _ options: RunOptions, pace: @escaping @Sendable () -> Pace) {
    guard graph.nodes.count + graph.channels.count <= CouplingStudy.mostPlaces else { return nil }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let index = GraphIndex(deployment.graph)
    let share = min(Self.mostStepsOfRun, Self.mostSteps / max(1, graph.nodes.count + graph.channels.count))
    guard let runs = ObservedRun.healthy(in: deployment, seed: options.seed, mostSteps: share, pace: pace) else {
      return nil
    }
    self.graph = graph
    self.deployment = deployment
    self.index = index
    self.pace = pace
    seed = options.seed
    blank = runs.first.map { Execution.Blank(deployment, for: $0.plan.load) }
    baselines = runs.map { Baseline(run: $0, results: WorkResults($0, index)) }
  }

  /// Nil if a limit or `pace` cut the run.
  ///
  /// A fault shifts the random draws, and a retry draws again. So the run is repeated, with more choices forced, until
  /// it takes the branches of the baseline.
  ///
  /// - Parameters:
  ///   - isObserved: false where only the judgement is read.
  ///   - discard: gets each run that took other branches.
  mutating func run(
    _ fault: Fault, on baseline: Baseline, named name: String, isObserved: Bool = true,
    discard: (ObservedRun) -> Void = { _ in }
  ) -> ObservedRun? {
    var plan = baseline.run.plan
    plan.name = name
    plan.faults = [fault]
    plan.faults[0].text = FaultText(graph: deployment.graph).text(of: fault)
    let blank = blank?.fits(plan.load) == true ? blank : nil
    for _ in 0..<Self.mostRounds where stepsLeft > 0 {
      let run =
        isObserved || !baseline.run.execution.judge.decisions.isEmpty
        ? ObservedRun(
          plan, in: deployment, blank: blank, seed: seed, mostSteps: Self.mostStepsOfRun, pace: pace)
        : ObservedRun(
          unobserved: plan, in: deployment, blank: blank, seed: seed, mostSteps: Self.mostStepsOfRun,
          pace: pace)
      stepsLeft -= run.steps
      guard run.execution.isComplete else { return nil }
      for (ordinal, option) in WorkResults(run, index).corrections(toward: baseline.results) {
        plan.choices[ordinal] = option
      }
      if plan.choices == run.plan.choices { return run }
      discard(run)
    }
    return nil
  }

  /// Nil if its faults do not fit or never strike, or the run was cut.
  func run(_ named: RunSpecification) -> ObservedRun? {
    guard let faults = named.faults.bound(in: deployment.graph) else { return nil }
    let plan = RunPlan(
      name: "faults", load: named.load(in: graph), faults: faults, choices: named.choices, outcome: nil)
    let run = ObservedRun(plan, in: deployment, seed: seed, mostSteps: Self.mostStepsOfRun, pace: pace)
    return run.execution.isComplete && run.execution.unstruck.isEmpty ? run : nil
  }

  /// - Parameter plan: that of a baseline or of `OutageTraffic`, with any faults.
  func reference(to plan: RunPlan) -> RunSpecification {
    var run = RunSpecification(faults: plan.faults.map(FaultText(graph: deployment.graph).named))
    run.choices = plan.choices
    run.same = plan.load.sharedFieldsToName(in: graph)?.map { graph[$0] }
    if plan.load.count > 1 { run.load = plan.load.written }
    if !plan.load.starts.isEmpty { run.starts = graph.names(ofStarts: plan.load.starts) }
    return run
  }

  // MARK: Outages

  func uses(_ place: Edge.End) -> Bool { baselines.contains { $0.results.uses[place] != nil } }

  /// Indexed by node: the worst impact on any path. Nil if a run was cut.
  mutating func takeDown(_ place: Edge.End, for length: SimDuration) -> [ImpactClaim]? {
    var claims = Array(repeating: ImpactClaim(), count: graph.nodes.count)
    for (baseline, start) in baselines.flatMap({ one in one.starts(at: place, for: length).map { (one, $0) } }) {
      let name = "\(graph.name(of: place))-down-\(length.written)"
      guard let run = run(.outage(of: place, at: start, for: length), on: baseline, named: name) else { return nil }
      let results = WorkResults(run, index)
      for healthy in baseline.results.works where healthy.arrival != nil && .node(healthy.unit.node) != place {
        let node = healthy.unit.node.index
        // The deployment adds the jobs that fill tables.
        guard node < claims.count else { continue }
        let work = results.counterpart(of: healthy.unit, in: baseline.results)
        let (impact, event) = work?.impact(of: length, against: healthy) ?? (.starved, nil)
        if impact == .waits || work?.fails(unlike: healthy) == true { claims[node].isBlocked = true }
        guard claims[node].witness == nil || impact > claims[node].impact else { continue }
        claims[node].impact = impact
        claims[node].witness = Witness(plan: run.plan, step: event?.step ?? run.steps, baseline: baseline.run.plan)
      }
    }
    return claims
  }
}

extension Fault {
  static func outage(of place: Edge.End, at start: SimInstant, for length: SimDuration, isCrash: Bool = false) -> Fault
  {
    let kind: FaultKind =
      switch place {
      case .node(let node): isCrash ? .crash(.node(node), restart: length, disk: .keep) : .down(node, for: length)
      case .channel(let channel): .crash(.channel(channel), restart: length, disk: .keep)
      }
    return Fault(kind: kind, point: .at(start), text: "")
  }
}
