import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Text

/// Runs outages under the loads that the scenarios of a design state (docs/expectations-reference.md#under-load).
///
/// Its bounds count steps and not time, so that the verdict is the same on every machine.
struct OutageTraffic: Sendable {
  /// The beginning of an outage in one load.
  struct Moment {
    let load: Load
    let start: SimInstant
    /// Set if the load goes on during the outage: its position among the loads.
    fileprivate var lasting: Int?
  }

  var runs: JudgedRuns
  @Boxed private var graph: Graph
  private let sharedLimits: [SharedLimit]
  /// Those whose accepted work is done without a fault, each with its `WorkResults.uses`.
  private var loads: [(load: Load, uses: [Edge.End: [SimInstant]], lasting: LastingTraffic?)] = []
  private var overloads: [Load] = []
  private var shortenedLoads: [Load] = []
  private var cutLoads: [Load] = []
  private var gapsOfRidesOut: [String] = []
  /// The places at which some outage has broken `rides_out`. For lookup only.
  private var broken: Set<Edge.End> = []
  private let canOweWork: Bool
  /// True if a backlog can reach some node faster than it has slots, so that calls time out in its queue.
  private let canCrowd: Bool
  /// The largest `max_waiting` that prolonged traffic is to fill.
  private let roomToFill: Int
  private var stepsLeft = 5_000_000

  private static let mostRequests = 4_000
  /// A limit takes a dozen runs, so its traffic is shorter.
  private static let mostAddedForLimit = 200
  private static let mostRoomToFill = 10_000
  private static let mostProlongedSteps = 5_000_000
  private static let stepsWithoutSharedLimit = 150_000
  private static let fewestAdded = 100
  private static let mostUses = 4

  /// - Parameter canOweWork: false if no work is accepted before it is done, so that no load needs to go on.
  init(in graph: Graph, runs: JudgedRuns, canOweWork: Bool) {
    self.canOweWork = canOweWork
    canCrowd = canOweWork && runs.deployment.parallelCalls.contains { $0.callers > $0.slots }
    self.runs = runs
    _graph = Boxed(wrappedValue: graph)
    sharedLimits = SharedLimit.all(in: graph)
    let bounds = graph.channels.compactMap(\.maxWaiting) + graph.nodes.compactMap(\.admission.maxWaiting)
    roomToFill = bounds.filter { $0 <= Self.mostRoomToFill }.max() ?? 0
    let needsBursts = hasSharedLimits || !graph.expectations.ridesOut.isEmpty
    guard needsBursts || canCrowd else { return }
    let enough = Self.mostRequests + (bounds.max() ?? 0)
    // The search has the races of two requests.
    let stated = graph.scenarios.map(\.load).filter { $0.count > (hasSharedLimits ? 1 : 2) }
      .filter { needsBursts || !$0.isBurst }
    shortenedLoads = stated.filter { $0.shortened(toAbout: enough) != $0 }.withoutRepeats
    let fitting = stated.map { $0.shortened(toAbout: enough) }.withoutRepeats
    let share = Self.mostProlongedSteps / max(1, fitting.count { !$0.isBurst })
    for load in fitting { add(load, prolongedSteps: share) }
  }

  private var hasSharedLimits: Bool { !sharedLimits.isEmpty }

  /// Empty unless many requests can have a shorter limit than one.
  func momentsForLimit(at place: Edge.End) -> [Moment] {
    (hasSharedLimits ? moments(at: place) : []) + (hasSharedLimits || canCrowd ? lastingMoments(at: place) : [])
  }

  /// Just before the first requests use the place, and in the middle of each load, when work is under way.
  private func moments(at place: Edge.End) -> [Moment] {
    loads.flatMap { load, uses, _ -> [Moment] in
      guard let times = uses[place], let first = times.first else { return [] }
      let starts = times.prefix(Self.mostUses) + load.laterPhases.map { first + $0 }
      return starts.map(\.millisecondBefore).withoutRepeats.map { Moment(load: load, start: $0) }
    }
  }

  /// The peak of each load that can go on.
  private func lastingMoments(at place: Edge.End) -> [Moment] {
    loads.enumerated().compactMap { position, entry in
      guard entry.lasting != nil, let first = entry.uses[place]?.first else { return nil }
      return Moment(load: entry.load, start: (first + entry.load.timeUntilPeak).millisecondBefore, lasting: position)
    }
  }

  /// What the runs at such moments may still take.
  func stepsLeft(at moment: Moment) -> Int { moment.lasting.flatMap { loads[$0].lasting?.stepsLeft } ?? stepsLeft }

  /// Runs one trial for a limit. Nil if the run was cut.
  mutating func run(_ fault: Fault, lasting length: SimDuration, at moment: Moment) -> JudgedRuns.Run? {
    guard let position = moment.lasting else { return run(fault, under: moment.load) }
    let added = requestsAddedForLimit
    return loads[position].lasting?.run(fault, lasting: length, addingAtMost: added, by: &runs)
  }

  private var requestsAddedForLimit: Int { hasSharedLimits ? Self.mostAddedForLimit + roomToFill : Self.fewestAdded }

  /// Runs each load without a fault, for as long as a limit prolongs it. Only the cache of `runs` keeps the result.
  func runLongestLoads() {
    guard hasSharedLimits || canCrowd else { return }
    for lasting in loads.compactMap(\.lasting) {
      _ = runs.calmRun(under: lasting.load(for: .forever, addingAtMost: requestsAddedForLimit))
    }
  }

  /// Runs each kind of outage that `rides_out` covers. Every place gets one kind before any gets the next.
  mutating func rideOut(at places: [Edge.End], crew: any Crew) {
    let all = places.flatMap { place in outages(of: place).enumerated().map { (turn: $0, kind: $1, place: place) } }
      .sorted { $0.turn < $1.turn }
    crew.rehearsing(all.count, on: &self) { $0.rideOut(all[$1].kind, at: all[$1].place) }
    crew.rehearsing(all.count, on: &self) { $0.rideOutProlonged(all[$1].kind, at: all[$1].place, outages: all.count) }
    gapsOfRidesOut = takeLastingGaps(of: "`rides_out`")
  }

  private mutating func rideOut(_ kind: FaultKind, at place: Edge.End) {
    for moment in moments(at: place) where runs.pace() == .goOn {
      let run = run(Fault(kind: kind, point: .at(moment.start), text: ""), under: moment.load)
      if run?.owesWork == true { broken.insert(place) }
    }
  }

  /// Prolonged loads are costly, and add nothing where the promise is already broken.
  private mutating func rideOutProlonged(_ kind: FaultKind, at place: Edge.End, outages: Int) {
    guard let length = graph.expectations.outageToRideOut(at: place) else { return }
    for moment in lastingMoments(at: place) where !broken.contains(place) && runs.pace() == .goOn {
      guard let position = moment.lasting else { continue }
      let fault = Fault(kind: kind, point: .at(moment.start), text: "")
      let added = mostAddedRequests(at: moment, outages: outages)
      let run = loads[position].lasting?.run(fault, lasting: length, addingAtMost: added, by: &runs)
      if run?.owesWork == true { broken.insert(place) }
    }
  }

  /// What the runs do not cover. Call it once, after those for the limits.
  mutating func takeGaps() -> [String] {
    var gaps = overloads.map { "outages under the load `\($0.written)`, which leaves work undone without a fault" }
    gaps += cutLoads.withoutRepeats.map { "some outages under the load `\($0.written)`, which take too many steps" }
    let unloaded = sharedLimits.filter { moments(at: $0.place).isEmpty }.map { $0.words(in: graph) }.withoutRepeats
    if !unloaded.isEmpty {
      let advice = "add a scenario with a `load` that gets there"
      gaps.append("outages with many requests, which share \(enumerated(unloaded, limit: 3)) (\(advice))")
    }
    gaps += shortenedLoads.map { "outages under the whole load `\($0.written)`, which was shortened" }
    let onlyBursts = sharedLimits.map(\.place).filter { canOweWork && lastingMoments(at: $0).isEmpty }
    let bursts = onlyBursts.flatMap(moments(at:)).map { "`\($0.load.written)`" }.withoutRepeats
    if !bursts.isEmpty {
      let advice = "add a scenario with a `load` of several seconds"
      gaps.append("outages with traffic that goes on after the burst \(enumerated(bursts, limit: 3)) (\(advice))")
    }
    if canOweWork, runs.deployment.parallelCalls.contains(where: \.hasBreaker) {
      gaps.append("a last attempt that by chance meets the probe of a half-open `breaker`")
    }
    return gaps + gapsOfRidesOut + (hasSharedLimits ? takeLastingGaps(of: "limits") : [])
  }

  /// Without a shared limit there is nothing to fill, so a large design gets fewer requests and stays quick to check.
  private func mostAddedRequests(at moment: Moment, outages: Int) -> Int {
    let most = max(0, Self.mostRequests + roomToFill - (moment.load.isClosed ? 0 : moment.load.count))
    guard !hasSharedLimits, let lasting = moment.lasting.flatMap({ loads[$0].lasting }) else { return most }
    return min(most, max(Self.fewestAdded, Self.stepsWithoutSharedLimit / (lasting.stepsPerRequest * outages)))
  }

  private mutating func takeLastingGaps(of subject: String) -> [String] {
    loads.indices.flatMap { loads[$0].lasting?.takeGaps(of: subject) ?? [] }.withoutRepeats
  }

  /// Nil if the run was cut.
  private mutating func run(_ fault: Fault, under load: Load) -> JudgedRuns.Run? {
    guard stepsLeft > 0 else {
      cutLoads.append(load)
      return nil
    }
    return charge(runs.run(fault, under: load), under: load)
  }

  private mutating func add(_ load: Load, prolongedSteps: Int) {
    let run = ObservedRun(
      RunPlan(name: "load", load: load, faults: [], outcome: nil), in: runs.deployment, seed: runs.seed,
      mostSteps: min(stepsLeft, JudgedRuns.mostStepsUnderLoad), pace: runs.pace)
    guard let calm = charge(runs.judge(run), under: load) else { return }
    guard !calm.owesWork else { return overloads.append(load) }
    let requests = load.isClosed ? calm.requestCount : load.count
    let lasting = LastingTraffic(load, requests: requests, steps: run.steps, mostSteps: prolongedSteps)
    loads.append((load, WorkResults(run, GraphIndex(runs.deployment.graph)).uses, canOweWork ? lasting : nil))
  }

  private mutating func charge(_ result: JudgedRuns.Result, under load: Load) -> JudgedRuns.Run? {
    stepsLeft -= result.steps
    if result.run == nil { cutLoads.append(load) }
    return result.run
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

extension Deployment {
  /// The calls of which a node other than a client can make several at once, with the slots on both sides.
  fileprivate var parallelCalls: [(callers: Int, slots: Int, hasBreaker: Bool)] {
    graph.steps.compactMap { step in
      let caller = graph[step.handler].node
      guard case .call(let call) = step.verb, graph[caller].kind != .client else { return nil }
      // A durable run holds no slot while it waits for a reply.
      let callers = graph[caller].work == .durable ? Int.max : places(of: caller) ?? .max
      return callers > 1 ? (callers, places(of: call.target) ?? .max, call.policy.breaker != nil) : nil
    }
  }
}

extension SimInstant {
  fileprivate var millisecondBefore: SimInstant { .start + .milliseconds(max(0, microseconds - 1) / 1_000) }
}

extension FaultTarget {
  fileprivate init(_ place: Edge.End) {
    switch place {
    case .node(let node): self = .node(node)
    case .channel(let channel): self = .channel(channel)
    }
  }
}
