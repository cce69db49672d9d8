import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Text

/// Runs outages under the loads that the scenarios of a design state (docs/pass.md#under-load).
///
/// Its bounds count steps and not time, so that the verdict is the same on every machine.
final class OutageTraffic {
  /// The beginning of an outage in one load.
  struct Moment {
    let load: Load
    let start: SimInstant
  }

  private let runs: JudgedRuns
  private let graph: Graph
  private let sharedLimits: [SharedLimit]
  /// Those whose accepted work is done without a fault, each with its `WorkResults.uses`.
  private var loads: [(load: Load, uses: [Edge.End: [SimInstant]])] = []
  private var overloads: [Load] = []
  private var shortenedLoads: [Load] = []
  private var cutLoads: [Load] = []
  private var stepsLeft = 5_000_000

  private static let mostStepsOfRun = 1_000_000
  private static let mostRequests = 4_000
  private static let mostUses = 4

  init(in graph: Graph, runs: JudgedRuns) {
    self.runs = runs
    self.graph = graph
    sharedLimits = SharedLimit.all(in: graph)
    guard hasSharedLimits || !graph.expectations.ridesOut.isEmpty else { return }
    let bounds = graph.channels.compactMap(\.maxWaiting) + graph.nodes.compactMap(\.admission.maxWaiting)
    let enough = Self.mostRequests + (bounds.max() ?? 0)
    // The search has the races of two requests.
    let stated = graph.scenarios.map(\.load).filter { $0.count > (hasSharedLimits ? 1 : 2) }
    shortenedLoads = stated.filter { $0.shortened(toAbout: enough) != $0 }.withoutRepeats
    for load in stated.map({ $0.shortened(toAbout: enough) }).withoutRepeats { add(load) }
  }

  var hasSharedLimits: Bool { !sharedLimits.isEmpty }

  /// Just before the first requests use the place, and in the middle of each load, when work is under way.
  func moments(at place: Edge.End) -> [Moment] {
    loads.flatMap { load, uses -> [Moment] in
      guard let times = uses[place], let first = times.first else { return [] }
      let starts = times.prefix(Self.mostUses) + load.laterPhases.map { first + $0 }
      return starts.map { max(0, $0.microseconds - 1) / 1_000 }.withoutRepeats.map {
        Moment(load: load, start: .start + .milliseconds($0))
      }
    }
  }

  /// Nil if the run was cut.
  func run(_ fault: Fault, under load: Load) -> JudgedRuns.Run? {
    guard stepsLeft > 0 else {
      cutLoads.append(load)
      return nil
    }
    let run = ObservedRun(
      unobserved: RunPlan(name: "load", load: load, faults: [runs.unlucky(fault)], outcome: nil), in: runs.deployment,
      blankJudge: WorkJudge(graph: runs.deployment.graph, same: load.same), seed: runs.seed,
      mostSteps: Self.mostStepsOfRun, pace: runs.pace)
    return judge(run)
  }

  /// Runs each kind of outage that `rides_out` covers. Every place gets one kind before any gets the next.
  func rideOut(at places: [Edge.End]) {
    let all = places.flatMap { place in outages(of: place).enumerated().map { (turn: $0, kind: $1, place: place) } }
    for (_, kind, place) in all.sorted(by: { $0.turn < $1.turn }) {
      for moment in moments(at: place) where runs.pace() == .goOn {
        _ = run(Fault(kind: kind, point: .at(moment.start), text: ""), under: moment.load)
      }
    }
  }

  /// What the runs so far do not cover.
  var gaps: [String] {
    var gaps = overloads.map { "outages under the load `\($0.written)`, which leaves work undone without a fault" }
    gaps += cutLoads.withoutRepeats.map { "some outages under the load `\($0.written)`, which take too many steps" }
    let unloaded = sharedLimits.filter { moments(at: $0.place).isEmpty }.map { $0.words(in: graph) }.withoutRepeats
    if !unloaded.isEmpty {
      let advice = "add a scenario with a `load` that gets there"
      gaps.append("outages with many requests, which share \(enumerated(unloaded, limit: 3)) (\(advice))")
    }
    gaps += shortenedLoads.map { "outages under the whole load `\($0.written)`, which was shortened" }
    let longest = graph.expectations.ridesOut.map(\.length).max() ?? .forever
    let brief = loads.map(\.load).filter { $0.end - .start < longest }.map { "`\($0.written)`" }.withoutRepeats
    if hasSharedLimits, !brief.isEmpty {
      gaps.append("outages with traffic that goes on after the load \(enumerated(brief, limit: 3))")
    }
    return gaps
  }

  private func add(_ load: Load) {
    let run = ObservedRun(
      RunPlan(name: "load", load: load, faults: [], outcome: nil), in: runs.deployment, seed: runs.seed,
      mostSteps: min(stepsLeft, Self.mostStepsOfRun), pace: runs.pace)
    guard let calm = judge(run) else { return }
    guard !calm.requests.contains(where: \.isOwed) else { return overloads.append(load) }
    loads.append((load, WorkResults(run, GraphIndex(runs.deployment.graph)).uses))
  }

  private func judge(_ run: ObservedRun) -> JudgedRuns.Run? {
    stepsLeft -= run.steps
    let judged = runs.judge(run)
    if judged == nil { cutLoads.append(run.plan.load) }
    return judged
  }

  private func outages(of place: Edge.End) -> [FaultKind] {
    guard let length = graph.expectations.outageToRideOut(at: place) else { return [] }
    let target = FaultTarget(place)
    let refusal: [FaultKind] = target.node.map { [.down($0, for: length)] } ?? []
    let crash = FaultKind.crash(target, restart: length, disk: .keep)
    // Without a shared limit, requests meet only in the backlog, which any kind of outage leaves.
    guard hasSharedLimits else { return [refusal.first ?? crash] }
    let peers = graph.edges().compactMap { $0.to == place ? $0.from : $0.from == place ? $0.to : nil }
    let cuts = peers.withoutRepeats.filter { $0 != place }.map {
      FaultKind.partition(target, FaultTarget($0), oneWay: false, for: length)
    }
    return refusal + [crash, .pause(target, for: length)] + cuts
  }
}

extension FaultTarget {
  fileprivate init(_ place: Edge.End) {
    switch place {
    case .node(let node): self = .node(node)
    case .channel(let channel): self = .channel(channel)
    }
  }
}

extension Load {
  /// The time until its middle, and until its busiest part.
  fileprivate var laterPhases: [SimDuration] {
    let busiest = parts.indices.max { parts[$0].to < parts[$1].to } ?? 0
    return [.microseconds(end.microseconds / 2), parts.prefix(busiest).map(\.length).reduce(.zero, +)]
  }

  /// The same rates for a shorter time. How many requests a closed load makes is not known beforehand.
  fileprivate func shortened(toAbout requests: Int) -> Load {
    guard count > requests, !isClosed else { return self }
    guard shape != nil else { return Load(count: requests, every: every, same: same) }
    let shorter = parts.map { part in
      var part = part
      part.length = .milliseconds(max(1, part.length.microseconds / 1_000 * Int64(requests) / Int64(count)))
      return part
    }
    return Load(.open(shorter), same: same)
  }
}
