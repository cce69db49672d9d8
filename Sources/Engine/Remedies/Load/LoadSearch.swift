import GraphFile
import GraphNodes
public import LabEngine
public import Primitives
public import ProgressGraph
public import Results
import Synchronization

/// The parameters of `headway load`.
public struct LoadQuestion: Sendable {
  public var options: RunOptions
  /// The only request rate to test; nil to search for the highest rate that the design sustains.
  public var at: Rate?
  /// The faults to inject under load, one at a time; empty for the standard set of faults and load spikes.
  public var faults: [Fault] = []
  /// A load whose profile over time is scaled to each tested rate; nil for steady Poisson arrivals.
  public var shape: Load?
  /// The `--with` settings, already applied to the design. They are kept so that printed commands can repeat them.
  public var changes: [LoadRemedy] = []

  public init(_ options: RunOptions) { self.options = options }

  /// Parses a rate such as `60/s`; nil if it is invalid or too high to search.
  public static func rate(_ text: String) -> Rate? {
    GraphReader.decodeRate(text).flatMap { $0 <= LoadRig.highestRate ? $0 : nil }
  }

  /// The reason why this search cannot run on the design; nil if it can.
  public func obstacle(in graph: Graph) -> String? {
    guard graph.workflow.start.map(graph.isStartedByLoad) == true else {
      return "no load starts this design: its start is triggered by a timer"
    }
    if shape?.same.isEmpty == false { return "a load with `same` cannot be scaled" }
    return parts.last?.to.perHour ?? 0 > 0
      ? nil : "the load of this scenario does not end with a rate that could be scaled"
  }

  /// The load's segments over time, before scaling. After a final ramp, a constant segment holds the last rate.
  fileprivate var parts: [Load.Part] {
    guard let shape, shape.shape != nil || shape.every == .zero else {
      return [Load.Part(Rate(perHour: 3_600), for: .zero, isPoisson: shape == nil)]
    }
    guard let last = shape.parts.last, last.from != last.to else { return shape.parts }
    return shape.parts + [Load.Part(last.to, for: .zero, isPoisson: last.isPoisson)]
  }
}

extension Lab {
  /// Runs the load search. Precondition: `obstacle(in:)` found no reason against it.
  ///
  /// - Parameters:
  ///   - onResult: called serially with the study so far: once the sustained rate is known, and after each fault.
  ///   - progress: called often, from any worker, with the phase, the job's index and the number of jobs.
  public static func study(
    _ loaded: LoadedGraph, _ question: LoadQuestion, crew: any Crew = OneByOne(),
    onResult: @escaping @Sendable (LoadStudy) -> Void = { _ in },
    progress: @escaping @Sendable (LoadStudy.Part, Int, Int) -> Pace = { _, _, _ in .goOn }
  ) -> LoadStudy {
    let study = LoadStudy(file: loaded.file, options: question.options, changes: question.changes, at: question.at)
    guard let graph = loaded.graph else { return study }
    var search = LoadSearch(
      loaded: loaded, graph: graph, question: question, crew: crew, onResult: onResult, progress: progress, study: study
    )
    try? search.run()
    return search.study
  }
}

/// The phases of `headway load` (Sources/Engine/Remedies/README.md#the-load-search). Jobs are independent: threads
/// affect only speed.
private struct LoadSearch {
  typealias Trial = LoadStudy.Trial

  /// One parallel task of the load search. `work` returns a closure that stores the task's result in the `LoadStudy`.
  struct Job: Sendable {
    let part: LoadStudy.Part
    var changes: [LoadRemedy] = []
    let work: @Sendable (inout LoadRig) throws -> @Sendable (inout LoadStudy) -> Void
  }

  let loaded: LoadedGraph
  let graph: Graph
  let question: LoadQuestion
  let crew: any Crew
  let onResult: @Sendable (LoadStudy) -> Void
  let progress: @Sendable (LoadStudy.Part, Int, Int) -> Pace
  var study: LoadStudy

  /// How many of the worst disturbances (faults or load spikes) get further trial runs. If more disturbances than this
  /// fail, their failing rates are found less precisely.
  private static let closeLook = 8
  private var precision: Double { study.staysDown.count > Self.closeLook + 2 ? 0.25 : 0.1 }

  private var seeds: [UInt64] { (0..<3).map { question.options.seed &+ $0 } }

  mutating func run() throws {
    study.recovers = graph.recovers
    try findCapacity()
    guard let highest = study.sustained?.rate else {
      study.unfinished = []
      return
    }
    let top = question.at ?? highest * 0.95
    study.unfinished.removeFirst()
    onResult(study)
    try tryDisturbances(at: top)
    let tipping = study.staysDown.filter { $0.trial.result == .down }
    if question.at == nil { try findThresholds(below: top) }
    study.unfinished.removeFirst()
    // Run both job lists together, or the long search for the shortest disturbance would leave other threads idle.
    let jobs = examinations(of: tipping, at: question.at ?? highest * 0.8) + trialsOfRemedies(upTo: top)
    let notes = each(jobs, changedBy: \.changes, part: \.part) { try $1.work(&$0) }
    // Discard all results of the `.smallest` phase if one of its jobs was cancelled, as it is reported unfinished.
    let hasSmallest = !zip(jobs, notes).contains { $0.part == .smallest && $1 == nil }
    for (job, note) in zip(jobs, notes) where hasSmallest || job.part != .smallest { note?(&study) }
    if hasSmallest { study.unfinished.removeFirst() }
    _ = try whole(notes)
    try tryBestRemediesOnOtherDisturbances(at: top)
    study.unfinished.removeFirst()
  }

  private mutating func findCapacity() throws {
    let seeds = seeds
    let (bottleneck, light) = try whole(each([seeds[0]]) { try $0.bottleneck(seed: $1) })[0]
    (study.bottleneck, study.answers) = (bottleneck, light?.mainAnswers ?? [])
    let bound = max(
      Rate(perHour: 1), min(bottleneck.map { $0.capacity * 1.02 } ?? LoadRig.highestRate, LoadRig.highestRate))
    var next = [question.at ?? bound * 0.87] + (question.at == nil ? [bound * 0.95] : [])
    // Narrow down the highest sustained rate using one random seed, testing two rates at a time.
    while !next.isEmpty {
      for trial in try whole(each(next) { try $0.sustain($1, seed: seeds[0]) })
      where study.notSustained.map({ trial.rate < $0.rate }) ?? true {
        if trial.isServed { study.sustained = trial } else { study.notSustained = trial }
      }
      next = question.at == nil ? nextRates(bound: bound) : []
    }
    // Lower the rate found with the first random seed, in growing steps, until the other seeds sustain it too.
    var (pending, step, rate) = (Array(seeds.dropFirst()), 0.02, study.sustained?.rate)
    let first = study.sustained.take()
    while let tried = rate {
      let trials = try whole(each(pending) { try $0.sustain(tried, seed: $1) })
      guard let failed = trials.first(where: { !$0.isServed }) else {
        study.sustained = pending == seeds ? trials[0] : first
        return
      }
      study.notSustained = failed
      while tried * (1 - step) == tried { step *= 1.5 }
      rate = question.at == nil && step < 1 && (tried * (1 - step)).perHour > 0 ? tried * (1 - step) : nil
      (pending, step) = (seeds, step * 1.5)
    }
  }

  /// The next two rates to test: they split the range between sustained and failing into thirds. None if within 2%.
  private func nextRates(bound: Rate) -> [Rate] {
    let low = study.sustained?.rate ?? Rate(perHour: 0)
    guard let high = study.notSustained?.rate else {
      // No rate has failed yet, so go higher: `bound` may be too low, as when it comes from an optional callee.
      let factors = low > bound ? [2.0, 4] : [1.02, 1.04]
      return Set(factors.map { min(LoadRig.highestRate, max(low * $0, low.next)) }).filter { $0 > low }.sorted()
    }
    guard high > bound * 0.001, middle(low, high, precision: 0.02) != nil else { return [] }
    let thirds = [1.0, 2].map { Rate(about: low.perSecond + (high.perSecond - low.perSecond) * $0 / 3) }
    return Set(thirds).filter { low < $0 && $0 < high }.sorted()
  }

  private mutating func tryDisturbances(at top: Rate) throws {
    let disturbances =
      question.faults.isEmpty
      ? Disturbance.all(in: graph) : question.faults.map { Disturbance(kind: .given($0), place: "") }
    let (seeds, isFixed, margin) = (seeds, question.at != nil, graph.recovers.microseconds / 2)
    @Sendable func worstTrial(of disturbance: Disturbance, on rig: inout LoadRig) throws -> Trial {
      let first = try rig.disturb(top, by: disturbance, seed: seeds[0])
      guard case .served(let time) = first.result else { return first }
      // Retest with other random seeds only if recovery took over half the allowed time, since a seed rarely doubles
      // it. Also retest at half the rate, which can be worse because a cache refills more slowly.
      let others = isFixed || time.microseconds > margin ? seeds.dropFirst().map { (top, $0) } : []
      for (rate, seed) in others
        + (isFixed || time == .zero && disturbance.kind != .crash ? [] : [(top * 0.5, seeds[0])])
      {
        let trial = try rig.disturb(rate, by: disturbance, seed: seed)
        if !trial.isServed { return trial }
      }
      return try rig.confirmed(first)
    }
    let soFar = Mutex(study)
    let trials = each(disturbances) { [onResult] rig, disturbance in
      let trial = try worstTrial(of: disturbance, on: &rig)
      soFar.withLock {
        $0.findings.append(LoadStudy.Finding(disturbance: disturbance, trial: trial))
        onResult($0)
      }
      return trial
    }
    study.findings = zip(disturbances, trials).map { LoadStudy.Finding(disturbance: $0, trial: $1) }
    _ = try whole(trials)
  }

  /// Finds the lowest rate at which each disturbance causes failure. The first two results are guesses for the rest.
  private mutating func findThresholds(below top: Rate) throws {
    let failed = study.findings.enumerated().compactMap { position, found in
      found.trial.flatMap { $0.hasFailed ? (position: position, disturbance: found.disturbance, trial: $0) : nil }
    }
    let guides = Array(failed.filter { $0.trial.result == .down }.prefix(2))
    for (batch, precision) in [
      (guides, 0.1), (failed.filter { !guides.map(\.position).contains($0.position) }, precision),
    ] {
      let lowest = study.staysDown.first.flatMap { $0.trial.rate < top ? $0.trial.rate : nil } ?? top * 0.4
      let trials = each(batch) { rig, found in
        let guess = found.trial.result == .down ? lowest * (precision > 0.1 ? 1.2 : 1) : top * (1.02 - precision)
        return try rig.threshold(of: found.disturbance, below: found.trial, near: guess, precision: precision).failed
      }
      for case (let found, let trial?) in zip(batch, trials) { study.findings[found.position].trial = trial }
      _ = try whole(trials)
    }
  }

  /// Jobs that examine the disturbances (faults or spikes) from which the design never recovered: the lowest rate at
  /// which the worst one has that effect, and the shortest duration at which the worst few do.
  private func examinations(of tipping: [(disturbance: Disturbance, trial: Trial)], at rate: Rate) -> [Job] {
    let ranked = study.staysDown.filter { tipping.map(\.disturbance).contains($0.disturbance) }
    guard let worst = ranked.first, let high = tipping.first(where: { $0.disturbance == worst.disturbance })?.trial
    else {
      return []
    }
    let disturbances =
      question.faults.isEmpty ? Array(ranked.filter { $0.trial.rate <= rate }.prefix(Self.closeLook / 2)) : []
    let smallest = Job(part: .smallest) { rig in
      let found = try rig.shortest(of: disturbances, at: rate)
      return { $0.smallest = found }
    }
    let forGood = Job(part: .smallest) { [precision] rig in
      let edge = try rig.threshold(
        of: worst.disturbance, below: high, near: worst.trial.rate * 1.5, precision: precision, isPatient: true)
      return { $0.forGood = LoadStudy.Finding(disturbance: worst.disturbance, trial: edge.failed) }
    }
    return question.at == nil ? [smallest, forGood] : [smallest]
  }

  private func trialsOfRemedies(upTo top: Rate) -> [Job] {
    guard let (worst, down) = study.staysDown.first, let measures = down.measures, let draft = Draft(loaded) else {
      return []
    }
    let candidates = LoadRemedy.candidates(for: draft, after: measures).filter { loaded.with([$0])?.graph != nil }
    return candidates.map { [precision] remedy in
      Job(part: .help, changes: [remedy]) { rig in
        let served = try rig.highestServed(after: worst, beyond: down, upTo: top, precision: precision)
        return { $0.help.append(LoadStudy.Help(remedy: remedy, trial: served)) }
      }
    }
  }

  private mutating func tryBestRemediesOnOtherDisturbances(at top: Rate) throws {
    let others = Array(study.staysDown.prefix(Self.closeLook).dropFirst())
    for (position, help) in study.help.enumerated().filter({ $1.trial?.rate == top }).prefix(2) {
      let trials = try whole(
        each(others, changedBy: { _ in [help.remedy] }) { try $0.disturb(top, by: $1.disturbance, seed: $1.trial.seed) }
      )
      study.help[position].tried = others.count + 1
      study.help[position].remaining = zip(others, trials).filter { !$1.isServed }.map(\.0.disturbance)
    }
  }

  /// Runs `body` on each piece in parallel, each with its own load runner (`LoadRig`). A cancelled piece gives nil.
  private mutating func each<Piece: Sendable, Result: Sendable>(
    _ pieces: [Piece], changedBy changes: @escaping @Sendable (Piece) -> [LoadRemedy] = { _ in [] },
    part: ((Piece) -> LoadStudy.Part)? = nil, _ body: @escaping @Sendable (inout LoadRig, Piece) throws -> Result
  ) -> [Result?] {
    let parts = pieces.map { part?($0) ?? study.unfinished[0] }
    let results = crew.map(pieces.count) { [loaded, question, progress] position -> (result: Result?, runs: Int) in
      guard progress(parts[position], position, pieces.count) == .goOn,
        let graph = loaded.with(changes(pieces[position]))?.graph
      else { return (nil, 0) }
      var rig = LoadRig(
        deployment: Deployment(graph, logs: question.options.logs.deployed),
        shape: question.parts, pace: { progress(parts[position], position, pieces.count) })
      return (try? body(&rig, pieces[position]), rig.runs)
    }
    study.runs += results.reduce(0) { $0 + $1.runs }
    return results.map(\.result)
  }

  private func whole<Result>(_ results: [Result?]) throws -> [Result] {
    guard results.allSatisfy({ $0 != nil }) else { throw LoadRig.Stopped() }
    return results.compactMap(\.self)
  }
}

/// The next rate of a bisection; nil once its ends are close enough.
private func middle(_ low: Rate?, _ high: Rate, precision: Double) -> Rate? {
  let low = low ?? Rate(perHour: 0)
  let middle = Rate(about: (low.perSecond + high.perSecond) / 2)
  return low < middle && middle < high && low.perSecond < high.perSecond * (1 - precision) ? middle : nil
}

extension LoadRig {
  /// Finds a rate at which the design recovers and one just above at which it does not: by growing strides from a
  /// guess, then by bisection.
  fileprivate mutating func threshold(
    of disturbance: Disturbance, above low: LoadStudy.Trial? = nil, below high: LoadStudy.Trial, near guess: Rate,
    precision: Double,
    isPatient: Bool = false
  ) throws(Stopped) -> (served: LoadStudy.Trial?, failed: LoadStudy.Trial) {
    var (served, failed, floor) = (low, high, low?.rate ?? Rate(perHour: 0))
    var (guess, stride) = (guess, 0.98 / (1 - precision))
    while failed.rate > high.rate * 0.01, let middle = middle(floor, failed.rate, precision: precision) {
      let rate = floor < guess && guess < failed.rate ? guess : middle
      let trial = try disturb(rate, by: disturbance, seed: high.seed, isPatient: isPatient)
      if trial.hasFailed { failed = trial } else { floor = rate }
      if trial.isServed { served = trial }
      (guess, stride) = (rate * (trial.hasFailed ? 1 / stride : stride), min(4, stride * stride))
    }
    return (served, failed)
  }

  /// A trial at the highest rate at which the design recovers; nil unless that is 35% above `down`'s rate, or `top`.
  fileprivate mutating func highestServed(
    after disturbance: Disturbance, beyond down: LoadStudy.Trial, upTo top: Rate, precision: Double
  ) throws(Stopped) -> LoadStudy.Trial? {
    let low = try disturb(min(top, down.rate * 1.35), by: disturbance, seed: down.seed)
    guard low.isServed else { return nil }
    let high = try low.rate == top ? low : disturb(top, by: disturbance, seed: down.seed)
    var served =
      try high.isServed
      ? high : threshold(of: disturbance, above: low, below: high, near: top * 0.8, precision: precision).served
    while let candidate = served {
      if case let trial = try confirmed(candidate), trial.isServed { return trial }
      let rate = candidate.rate * (1 - precision)
      served = try low.rate <= rate && rate < candidate.rate ? disturb(rate, by: disturbance, seed: down.seed) : nil
    }
    return nil
  }

  /// Finds the shortest of these disturbances that the design never recovers from, by bisecting durations to 100 ms.
  fileprivate mutating func shortest(
    of disturbances: [(disturbance: Disturbance, trial: LoadStudy.Trial)], at rate: Rate
  ) throws(Stopped)
    -> LoadStudy.Finding?
  {
    var found: LoadStudy.Finding?
    for (whole, known) in disturbances {
      var (disturbance, low) = (whole, Int64(0))
      var high =
        min(found.map { $0.disturbance.length - .milliseconds(100) } ?? .forever, disturbance.length).microseconds
        / 100_000
      var tenths = high
      while tenths > low {
        disturbance.length = .milliseconds(100 * tenths)
        let trial = try disturb(rate, by: disturbance, seed: known.seed)
        if trial.result == .down {
          (found, high) = (LoadStudy.Finding(disturbance: disturbance, trial: trial), tenths)
        } else {
          low = tenths
        }
        tenths = (low + high) / 2
      }
    }
    return found
  }
}
