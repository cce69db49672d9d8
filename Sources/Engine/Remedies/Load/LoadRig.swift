import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Runs one design under load at a given request rate, and ends each run as soon as its result is clear.
struct LoadRig: Sendable {
  /// Thrown when the search is cancelled.
  struct Stopped: Error {}

  let deployment: Deployment
  /// The load's profile over time, which is scaled to each tested rate. Its last part is extended as needed.
  let shape: [Load.Part]
  let pace: @Sendable () -> Pace
  var runs = 0

  /// The highest request rate that is tested. One minute at a higher rate would exceed a load's limit on triggers.
  static let highestRate = Rate(perHour: 10_000 * 3_600)

  /// Finds the bottleneck by the utilisation law, from a run so light that nothing queues.
  mutating func bottleneck(at rate: Rate = Rate(perHour: 3_600), seed: UInt64) throws(Stopped) -> (
    LoadStudy.Bottleneck?, LoadReport?
  ) {
    var run = start(Load(.open([Load.Part(rate, for: rate.time(for: 2_000), isPoisson: true)])), [], seed)
    run.finish(atStep: 1_000_000, pace: pace)
    if run.isStopped { throw Stopped() }
    guard let report = run.loadReport, report.triggers > 0 else { return (nil, nil) }
    var limits: [LoadStudy.Bottleneck] = []
    for (node, meter) in zip(deployment.graph.nodes, report.nodes) where meter.ended > 0 {
      // If the node is saturated even at this light load, divide its busy time by only the triggers that it served.
      let served = meter.mostWaiting > report.triggers / 10 ? min(meter.ended, report.triggers) : report.triggers
      let demand = Double(meter.busyTime.microseconds) / Double(served)
      func limit(_ places: Int?, _ perSecond: Double) -> LoadStudy.Bottleneck {
        LoadStudy.Bottleneck(
          node: node.name, places: places, demand: .microseconds(Int64(demand)), capacity: Rate(about: perSecond))
      }
      if let places = meter.places, demand > 0 { limits.append(limit(places, Double(places) * 1e6 / demand)) }
      if let rate = node.admission.rate {
        limits.append(limit(nil, rate.perSecond * Double(report.triggers) / Double(meter.ended + meter.refused)))
      }
    }
    let least = limits.min { $0.capacity < $1.capacity }
    guard let least, least.capacity < rate * 10, rate.perHour > 1 else { return (least, report) }
    return try bottleneck(at: Rate(perHour: rate.perHour / 60), seed: seed)
  }

  /// Tests whether the design sustains a rate without faults, for at least a minute and 5,000 triggers.
  mutating func sustain(_ rate: Rate, seed: UInt64) throws(Stopped) -> LoadStudy.Trial {
    let length = max(.seconds(60), rate.time(for: 5_000)).roundedUp + (shape.count > 1 ? recovers : .zero)
    let load = load(rate, lasting: length)
    var run = start(load, [], seed)
    var isSustained = true
    for part: Int64 in 1...20 where isSustained {
      run.finish(after: load.lastPartStart + .microseconds(length.microseconds / 20 * part), pace: pace)
      guard !run.isStopped, let meter = run.meter else { throw Stopped() }
      // Fail early if the target is missed even with all remaining triggers in time, or if a queue keeps growing.
      isSustained = meter.mainAnswers.allSatisfy {
        let all = $0.judged.started * 20 / Int(part)
        return $0.target.isMet(by: all - $0.judged.ended + $0.judged.inTime, of: all) || shape.count > 1
      }
      if part == 20 || shape.count == 1,
        Recovery.Sample(meter, at: run.simulator.now).lines.contains(where: {
          $0 > LoadMeter.longQueue(among: load.count)
        })
      {
        isSustained = false
      }
    }
    if isSustained { run.finish(atStep: 2 * run.simulator.steps, pace: pace) }
    if run.isStopped { throw Stopped() }
    isSustained = isSustained && run.loadReport?.isOverloaded == false
    return trial(run, rate, load, seed, isSustained ? .served(after: .zero) : .down)
  }

  /// Injects a disturbance into a load of this rate, and tests whether the design recovers.
  ///
  /// - Parameter isPatient: whether to run on past the `recovers` deadline, to see if the design recovers at all.
  mutating func disturb(_ rate: Rate, by disturbance: Disturbance, seed: UInt64, isPatient: Bool = false)
    throws(Stopped)
    -> LoadStudy.Trial
  {
    let spike = disturbance.kind == .spike ? disturbance.length : nil
    let fault = disturbance.fault(at: load(rate, lasting: .zero).end - .start + warmUp(rate), in: deployment)
    let outage = if let kind = fault?.kind, kind.isFiniteOutage { kind.duration } else { SimDuration.zero }
    let delay = if case .at(let instant) = fault?.point { instant - .start + outage } else { SimDuration.zero }
    let patience = min(delay + max(.seconds(600), rate.time(for: 5_000)), rate.time(for: Load.mostTriggers / 2))
      .roundedUp
    var run = start(load(rate, spike: spike, lasting: patience), fault.map { [$0] } ?? [], seed)
    let judged = max(.seconds(15), rate.time(for: 200))
    var (recovery, result) = (Recovery(judgedFor: isPatient ? nil : judged), LoadStudy.Trial.Result?.none)
    if fault?.hasNoEnd(in: deployment.graph) ?? (spike == nil) { result = .undecided }
    // The load of the returned plan is longer, so that rerunning it also checks the latency expectation (`answers`).
    func shownEnd() -> SimInstant {
      max(run.simulator.now, (run.meter?.phases.afterwards ?? .start) + recovers) + judged
    }
    while result == nil, run.simulator.now < run.load.end {
      let steps = run.simulator.steps
      let (now, afterwards) = (run.simulator.now, run.meter?.phases.afterwards ?? .start)
      run.finish(after: now < afterwards ? afterwards : now + max(.seconds(1), rate.time(for: 20)), pace: pace)
      guard !run.isStopped, let meter = run.meter else { throw Stopped() }
      guard run.simulator.steps > steps else { break }
      if run.unstruck.isEmpty { result = recovery.judge(meter, at: run.simulator.now) }
      if result == .down, try channelCatchesUp(in: run, by: shownEnd()) { result = nil }
    }
    let length = min(patience, (shownEnd() - run.load.lastPartStart).roundedUp)
    return trial(run, rate, load(rate, spike: spike, lasting: length), seed, result ?? .undecided)
  }

  /// True if the longest backlog is that of a channel, and halves by then. Its consumer may only be in a long backoff.
  private func channelCatchesUp(in run: Execution, by end: SimInstant) throws(Stopped) -> Bool {
    func backlog(_ run: Execution) -> Int { run.meter?.readChannels.map(\.line.level).max() ?? 0 }
    guard backlog(run) > run.meter?.nodes.map(\.line.level).max() ?? 0 else { return false }
    var ahead = run
    ahead.finish(after: min(end, run.load.end), pace: pace)
    if ahead.isStopped { throw Stopped() }
    return 2 * backlog(ahead) < backlog(run)
  }

  /// Runs the plan of a trial to its end, and judges it as `run` does: `Recovery` only predicts that from the start.
  ///
  /// A short run can miss a share or end with a backlog by chance, so it then gets 5,000 more triggers.
  mutating func confirmed(_ trial: LoadStudy.Trial) throws(Stopped) -> LoadStudy.Trial {
    guard trial.isServed, let last = trial.plan.load.parts.last else { return trial }
    var result = trial
    for extra in [.zero, trial.rate.time(for: 5_000).roundedUp] {
      let tail = Load.Part(last.to, for: last.length + extra, isPoisson: last.isPoisson)
      result.plan.load = Load(.open(trial.plan.load.parts.dropLast() + [tail]))
      var run = start(result.plan.load, trial.plan.faults, trial.seed)
      run.finish(atStep: .max, pace: pace)
      if run.isStopped { throw Stopped() }
      result.measures = run.loadReport.flatMap { $0.isOverloaded || $0.backlog != nil ? $0 : nil }
      if result.measures == nil { return result }
    }
    result.result = result.measures?.isOverloaded == true ? .late : .down
    return result
  }

  private var recovers: SimDuration { deployment.graph.recovers }

  private func warmUp(_ rate: Rate) -> SimDuration { rate.perSecond >= 10 ? .seconds(2) : rate.time(for: 50).roundedUp }

  private func load(_ rate: Rate, spike: SimDuration? = nil, lasting length: SimDuration) -> Load {
    let last = shape[shape.count - 1]
    let factor = rate.perSecond / last.to.perSecond
    var parts = shape.dropLast().map {
      Load.Part($0.from * factor, to: $0.to * factor, for: $0.length, isPoisson: $0.isPoisson)
    }
    let steps = (spike.map { [(rate, warmUp(rate)), (rate * 2, $0)] } ?? []) + [(rate, length)]
    parts += steps.map { Load.Part($0, for: $1, isPoisson: last.isPoisson) }
    return Load(.open(parts))
  }

  private mutating func start(_ load: Load, _ faults: [Fault], _ seed: UInt64) -> Execution {
    runs += 1
    var run = Execution(deployment, load: load, faults: faults, seed: seed)
    run.judgesWork = false
    return run
  }

  private func trial(_ run: Execution, _ rate: Rate, _ load: Load, _ seed: UInt64, _ result: LoadStudy.Trial.Result)
    -> LoadStudy.Trial
  {
    LoadStudy.Trial(
      rate: rate, plan: RunPlan(name: "load", load: load, faults: run.faults, outcome: nil), seed: seed, result: result,
      measures: result == .down || result == .late ? run.loadReport : nil)
  }
}

extension Graph {
  var recovers: SimDuration { expectations.answers.map(\.recovers).max() ?? .seconds(30) }
}

extension Rate {
  /// Creates a rate rounded to a whole number per second, minute or hour: the shortest unit that gives two digits.
  init(about perSecond: Double) {
    let unit = perSecond >= 10 ? 3_600 : perSecond * 60 >= 10 ? 60 : 1
    self.init(perHour: unit * Int((min(perSecond, 1e9) * 3_600 / Double(unit)).rounded()))
  }

  /// The next higher rate that `init(about:)` can produce.
  var next: Rate { Rate(perHour: perHour + (perHour >= 36_000 ? 3_600 : perHour >= 600 ? 60 : 1)) }

  static func * (rate: Rate, factor: Double) -> Rate { Rate(about: rate.perSecond * factor) }
}

extension SimDuration {
  /// The duration rounded up to a multiple of ten seconds.
  fileprivate var roundedUp: SimDuration { .seconds((microseconds + 9_999_999) / 10_000_000 * 10) }
}
