import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Tracing

/// Searches for the runs that agree with a trace: without a fault, with one, and then with more.
///
/// Further faults are added to the closest runs first. A third or fourth is added only where the last one has helped.
struct FitSearch {
  /// The bound on the whole search, counted in actions, so that it ends at the same run on every machine.
  private static let mostWork = 600_000
  /// What an entry and an action of the fault walk cost, in actions.
  private static let entryCost = 25
  private static let walkCost = 8
  private static let mostFaults = 4
  private static let mostCorrections = 24

  private let outline: TraceOutline
  private let code: AnomalyCode?
  private let menu: FaultMenu
  private let branches: SeenBranches
  private let seed: UInt64
  private var work = 0
  /// Where a run is cut, because it repeats its work for ever.
  private var limit = (steps: 100_000, entries: 4_000)
  /// The runs with the best grade so far.
  private var leaders: [FitCandidate] = []
  private(set) var isStopped = false
  private(set) var isExhaustive = true

  init(_ outline: TraceOutline, showing code: AnomalyCode?, in deployment: Deployment, seed: UInt64) {
    (self.outline, self.code, self.seed) = (outline, code, seed)
    (menu, branches) = (FaultMenu(deployment), SeenBranches(outline))
  }

  /// The runs that fit equally, or else the closest ones; the most plausible first.
  var best: [FitCandidate] { leaders.sorted { $0.isBetter(than: $1) } }

  private var isDone: Bool { leaders.first?.isWanted ?? false }

  mutating func run(triesPairs: Bool, pace: () -> Pace) {
    var frontier: [FitCandidate] = []
    // Some traces need a second trigger: one that was overtaken, or that found the row of another.
    let usual = outline.graph.usualLoad
    for load in usual.count > 1 ? [Load.single, usual] : [usual] where !isDone {
      guard let calm = compare(RunPlan(name: "seen", load: load, faults: [], outcome: nil), pace: pace)?.candidate
      else { return }
      limit = (
        steps: 5_000 + 10 * calm.steps + 200 * outline.events.count,
        entries: 30 + 3 * calm.match.entries.count + 2 * outline.events.count
      )
      if !isDone { frontier += extend(calm, pace: pace) }
    }
    while triesPairs, !isDone, isExhaustive,
      let next = frontier.indices.min(by: { frontier[$0].isBetter(than: frontier[$1]) })
    {
      let base = frontier.remove(at: next)
      frontier += extend(base, pace: pace).filter {
        $0.differences < base.differences && $0.plan.faults.count < Self.mostFaults
      }
      if isDone, !frontier.isEmpty { isExhaustive = false }
    }
    if !triesPairs, !isDone { isExhaustive = false }
  }

  // MARK: Faults

  /// Compares the runs with one more fault. Long outages are tried only if no short fault is enough.
  private mutating func extend(_ base: FitCandidate, pace: () -> Pace) -> [FitCandidate] {
    let offers = offers(after: base)
    var found: [FitCandidate] = []
    for isShort in [true, false] where !isDone {
      var waiting = offers.filter { ($0.rank.variant == 0) == isShort }[...]
      while isExhaustive, let offer = waiting.popFirst() {
        var plan = base.plan
        plan.faults.append(offer.fault)
        guard let (candidate, run) = compare(plan, watchesDeadlines: offer.isLong, pace: pace) else { continue }
        found.append(candidate)
        if candidate.missing != base.missing, !isDone { waiting += menu.variants(of: offer, after: run) }
      }
      if isShort { found += fitOutages(among: found, pace: pace) }
    }
    return found
  }

  /// Bisects the length of the closest outage of each kind, until as many calls fail as in the trace.
  private mutating func fitOutages(among candidates: [FitCandidate], pace: () -> Pace) -> [FitCandidate] {
    var found: [FitCandidate] = []
    var kinds: [SearchedFault] = []
    for var candidate in candidates.sorted(by: { $0.missing.count < $1.missing.count }) where !isDone {
      guard var fault = candidate.plan.faults.last, fault.kind.isFiniteOutage,
        !kinds.contains(SearchedFault(fault)), kinds.count < 4
      else { continue }
      if case .message = fault.kind { continue }
      kinds.append(SearchedFault(fault))
      var length = fault.kind.duration.microseconds / 1_000
      // A real outage does not keep to the design's `max_outage`.
      var (low, high) = (Int64(0), max(menu.longOutage, .hours(24)).microseconds / 1_000)
      for _ in 0..<16 {
        let surplus = candidate.match.surplusFailures
        if surplus < 0 { low = length } else { high = length }
        guard surplus != 0, high - low > 1 else { break }
        length = min(4 * length, (low + high) / 2)
        fault.kind = fault.kind.lasting(.milliseconds(length))
        fault.text = menu.texts.text(of: fault)
        var plan = candidate.plan
        plan.faults[plan.faults.count - 1] = fault
        guard let next = compare(plan, pace: pace)?.candidate else { break }
        candidate = next
      }
      if !candidates.contains(where: { $0.plan == candidate.plan }) { found.append(candidate) }
    }
    return found
  }

  /// The faults at the nodes and links of the trigger; first those where the run differs from the trace.
  private mutating func offers(after base: FitCandidate) -> [FaultSite.Offer] {
    var trail = Trail(execution(of: base.plan), menu)
    var sites = trail.begin()
    for _ in 0..<min(base.steps, Self.mostWork / Self.walkCost / 8) {
      guard let more = trail.advance(pace: { .goOn }) else { break }
      sites += more.withoutRepetitions()
      work += Self.walkCost
    }
    sites += trail.finishWalk()
    let entries = base.match.entries
    let involved = targets(of: entries.filter { $0.root == base.match.root })
    let differing = base.missing.compactMap(outline.node) + base.unseen.map { entries[$0].node }
    let suspects = Set(differing.map(FaultTarget.node))
    var known = Set(base.plan.faults.map(\.text))
    var (near, far): ([FaultSite.Offer], [FaultSite.Offer]) = ([], [])
    for site in sites where base.plan.faults.isEmpty || site.isPaired {
      let (fault, ends) = (site.offer.fault, site.offer.fault.kind.ends(in: outline.graph))
      guard fault.nth <= outline.events.count + 2, ends.contains(where: involved.contains),
        known.insert(fault.text).inserted
      else { continue }
      if ends.contains(where: suspects.contains) { near.append(site.offer) } else { far.append(site.offer) }
    }
    return near + far
  }

  private func targets(of entries: [RunAttempts.Entry]) -> Set<FaultTarget> {
    Set(entries.map { .node($0.node) } + entries.compactMap { $0.message.map { .channel($0.channel) } })
  }

  // MARK: Runs

  private func execution(of plan: RunPlan) -> Execution {
    var run = Execution(menu.deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: seed)
    run.recoveryMode = .never
    return run
  }

  /// Runs a plan with the branches of the trace. Nil if the search has to end, or if a fault never strikes.
  private mutating func compare(
    _ plan: RunPlan, watchesDeadlines: Bool = false, pace: () -> Pace
  ) -> (candidate: FitCandidate, run: Execution)? {
    var plan = plan
    for round in 0...Self.mostCorrections {
      isStopped = isStopped || pace() == .stop
      guard !isStopped, work < Self.mostWork || round > 0 else { break }
      var run = execution(of: plan)
      if watchesDeadlines { run.watchDeadlines() }
      let (entries, log) = follow(&run)
      let choices = branches.corrected(plan.choices, after: log, entries)
      if choices != plan.choices, round < Self.mostCorrections, work < Self.mostWork {
        plan.choices = choices
        continue
      }
      return run.unstruck.isEmpty ? (judge(plan, run, entries), run) : nil
    }
    isExhaustive = false
    return nil
  }

  private mutating func follow(_ run: inout Execution) -> ([RunAttempts.Entry], ChoiceLog) {
    var (recorder, log) = (AttemptRecorder(run.deployment), ChoiceLog())
    while recorder.entries.count < limit.entries, run.advanceToWork(atMost: limit.steps, pace: { .goOn }) {
      log.record(run, entries: recorder.entries.count)
      recorder.record(run)
    }
    work += run.workNotes.step + Self.entryCost * recorder.entries.count
    return (recorder.attempts(atEndOf: run).entries, log)
  }

  private mutating func judge(_ plan: RunPlan, _ run: Execution, _ entries: [RunAttempts.Entry]) -> FitCandidate {
    let node = outline.tops.first.flatMap(outline.node)
    let reaching = Set(entries.filter { $0.node == node }.map { $0.root })
    let roots = reaching.sorted().prefix(4)
    var anomalies: [Anomaly]?
    var all: [FitCandidate] = []
    for root in roots.isEmpty ? [1] : roots {
      var candidate = FitCandidate(plan, TraceMatch(outline, entries, root: root), steps: run.workNotes.step)
      work += candidate.match.comparisons
      if candidate.differences == 0 {
        anomalies = anomalies ?? self.anomalies(atEndOf: run)
        let own = (anomalies ?? []).filter { $0.root == root }.sorted { $0.step < $1.step }
        let wanted = own.first { $0.code == code }
        candidate.showsCode = code == nil || wanted != nil
        candidate.anomaly = (wanted ?? own.first).map { ($0.step, $0.unit?.node) }
      }
      all.append(candidate)
    }
    let best = all.sorted { $0.isBetter(than: $1) }[0]
    if let leader = leaders.first, best.grade.lexicographicallyPrecedes(leader.grade) { leaders = [] }
    if leaders.first?.grade ?? best.grade == best.grade { leaders.append(best) }
    return best
  }

  private mutating func anomalies(atEndOf run: Execution) -> [Anomaly] {
    var (run, spent) = (run, 0)
    run.finishSkippingLoops {
      // The fast path takes a fraction of the time.
      spent += Execution.stepsPerQuestion / 4
      return spent < Self.mostWork / 4 ? .goOn : .stop
    }
    work += spent
    return run.judgement.anomalies
  }
}
