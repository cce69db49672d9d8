import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// Finds the longest outage of a place after which a request is still done
/// (docs/expectations-reference.md#outage-limits).
///
/// Results are not monotone in the length of an outage, so a limit describes a design and proves nothing.
struct LimitSearch: Sendable {
  /// A moment just before a request uses the place.
  private struct Use {
    let place: Edge.End
    let baseline: Experiments.Baseline
    let start: SimInstant
    /// What becomes of the request without a fault.
    let usual: RequestOutcome
    /// True if any other outcome hurts, even if the request is done.
    var isStrict = false
    /// True if the node crashes, and so loses the work that it has.
    var isCrash = false
    /// A load of the file, in place of the one request of the baseline.
    var load: OutageTraffic.Moment?
  }

  /// One outage, and the request that it hurt, or else the first.
  private struct Trial {
    let length: SimDuration
    let plan: RunPlan
    let request: RequestOutcome
    let isHarmless: Bool
  }

  private struct Limit {
    /// The longest harmless outage.
    let length: SimDuration
    let bound: OutageLimit.Bound
    let shown: Trial
    /// Set if some harmless outage here made the caller give up, or left a dead letter.
    var noticedAt: Use?
    /// What the longest harmless outage did, if a longer one hurts.
    var within: RequestOutcome?
  }

  private(set) var limits = OutageLimits()
  /// With all runs so far.
  @Boxed private(set) var traffic: OutageTraffic
  @Boxed private var experiments: Experiments
  /// For all trials with one request. Each gets the full bound of `experiments`, so that its result can be cached.
  private var stepsLeft: Int
  /// Set in a rehearsal, with the position of its place.
  private var rehearsal: (lookahead: Lookahead, place: Int)?
  /// Those on which the request is done, and then those on which the design declines it.
  private let paths: [(baseline: Experiments.Baseline, usual: RequestOutcome)]
  /// The lengths that are tried in turn until one hurts. The last is the longest that matters.
  private let ladder: [SimDuration]
  private let isCapped: Bool

  private var graph: Graph { _read { yield experiments.deployment.graph } }

  init(at places: [Edge.End], _ experiments: Experiments, _ traffic: OutageTraffic, crew: any Crew) {
    _traffic = Boxed(wrappedValue: traffic)
    _experiments = Boxed(wrappedValue: experiments)
    stepsLeft = experiments.stepsLeft
    let intended = experiments.baselines.compactMap { baseline in
      let requests = baseline.run.execution.judgement.requests.map(\.outcome)
      let usual = requests.first { $0.result != .done } ?? requests.first
      return requests.allSatisfy(\.isIntended) ? usual.map { (baseline: baseline, usual: $0) } : nil
    }
    paths = intended.filter { $0.usual.result == .done } + intended.filter { $0.usual.result != .done }
    let enough = experiments.deployment.graph.outageBeyondAllDeadlines
    let longest = min(enough, experiments.graph.maxOutage ?? .forever)
    isCapped = longest < enough
    ladder = [.milliseconds(10), .seconds(10), .seconds(600), .hours(6)].filter { $0 < longest } + [longest]
    let lookahead = Lookahead(places: places.count, crew: crew)
    crew.rehearsing(places.count, on: &self) { copy, position in
      copy.rehearsal = (lookahead, position)
      copy.add(places[position])
      lookahead.release(position)
    } step: {
      $0.add(places[$1])
    }
    limits.shortenBacklogs(in: experiments.graph)
  }

  private mutating func add(_ place: Edge.End) {
    let uses = paths.flatMap { baseline, usual in
      baseline.starts(at: place, for: .zero).map { Use(place: place, baseline: baseline, start: $0, usual: usual) }
    }
    guard let first = uses.first else { return limits.unused.append(graph.name(of: place)) }
    var shortest = climb(ladder, at: first)
    for use in uses.dropFirst() {
      // A later caller may give up sooner. One that differs only by its jitter is not worth a second figure.
      guard let known = shortest, known.length > .zero else { break }
      let length = known.bound == .result ? known.length.lessATenth : known.length
      if let probe = trial(use, for: length), probe.isHarmless {
        if known.bound != .result, known.noticedAt == nil, probe.request != use.usual { shortest?.noticedAt = use }
        continue
      }
      shortest = climb(ladder.filter { $0 < length } + [length], at: use)
    }
    guard let shortest, stepsLeft > 0, experiments.pace() == .goOn else {
      return limits.omitted.append(graph.name(of: place))
    }
    let unnoticed = shortest.noticedAt.flatMap { longestUnnoticed(at: $0) }
    var limit = report(shortest, of: place, showing: (unnoticed ?? shortest).shown)
    limit.unnoticed = unnoticed?.length
    limits.measured.append(limit)
    addMidRequestLimit(of: place, besides: shortest, uses: uses)
    addLimitUnderLoad(at: first)
  }

  /// Replaces the limits of the place, which were added last, if accepted work suffers sooner under a load.
  private mutating func addLimitUnderLoad(at first: Use) {
    guard let single = limits.measured.last else { return }
    func isOwn(_ limit: OutageLimit) -> Bool { limit.place == single.place && limit.isChannel == single.isChannel }
    let known = limits.all.filter { isOwn($0) && $0.bound == .result && $0.request.isAccepted }
    var length = known.map(\.length.lessATenth).min() ?? ladder[ladder.count - 1]
    var shortest: Limit?
    for moment in traffic.momentsForLimit(at: first.place) where length > .zero {
      let use = Use(
        place: first.place, baseline: first.baseline, start: moment.start, usual: first.usual, load: moment)
      let before = traffic.stepsLeft(at: moment)
      if trial(use, for: length)?.isHarmless == true { continue }
      if let rehearsal {
        rehearsal.lookahead.reserve(stepsOfRun: before - traffic.stepsLeft(at: moment), for: rehearsal.place)
      }
      guard let found = climb(ladder.filter { $0 < length } + [length], at: use), found.bound == .result else {
        continue
      }
      length = found.length.lessATenth
      shortest = found
    }
    guard let shortest else { return }
    var limit = report(shortest, of: first.place, showing: shortest.shown)
    limit.isMidRequest = single.bound == .result && single.length <= limit.length
    limits.midRequest.removeAll(where: isOwn)
    if limit.isMidRequest {
      limits.midRequest.append(limit)
    } else {
      limits.measured[limits.measured.count - 1] = limit
    }
  }

  /// A refusal at the first use hides what a later one loses, and a node that is `down` finishes the work that it has.
  private mutating func addMidRequestLimit(of place: Edge.End, besides first: Limit, uses: [Use]) {
    let refuses = first.shown.request.result == .refused
    let crashes = paths.flatMap { baseline, usual in
      baseline.middlesOfLongWork(at: place).map {
        Use(place: place, baseline: baseline, start: $0, usual: usual, isCrash: true)
      }
    }
    var length = refuses ? ladder[ladder.count - 1] : first.bound == .result ? first.length.lessATenth : first.length
    var limit: OutageLimit?
    var isCut = false
    for use in (refuses ? uses.filter { $0.start != uses[0].start } : []) + crashes where length > .zero {
      var longest = length
      if use.isCrash, case .node(let node) = place { longest = min(length, graph.longestStop(of: node)) }
      guard longest > .zero else { continue }
      if let probe = trial(use, for: longest), probe.isHarmless || probe.request.result == .refused { continue }
      guard let found = climb(ladder.filter { $0 < longest } + [longest], at: use), found.bound != .steps else {
        isCut = true
        continue
      }
      guard found.bound == .result, found.shown.request.result != .refused else { continue }
      length = found.length.lessATenth
      limit = report(found, of: place, showing: found.shown)
      limit?.isMidRequest = true
    }
    if let limit { limits.midRequest.append(limit) }
    if isCut { limits.omitted.append(graph.name(of: place)) }
  }

  private func report(_ found: Limit, of place: Edge.End, showing trial: Trial) -> OutageLimit {
    var limit = OutageLimit(
      of: place, in: graph, length: found.length, bound: found.bound, run: experiments.reference(to: trial.plan),
      request: RequestReport(trial.request, in: graph))
    limit.deadLetter = found.within.flatMap { $0.circumstance == .strayDeadLetter ? RequestReport($0, in: graph) : nil }
    return limit
  }

  /// A request can be done although its caller has given up, or its record was parked meanwhile.
  private mutating func longestUnnoticed(at use: Use) -> Limit? {
    var use = use
    use.isStrict = true
    return climb(ladder, at: use).flatMap { $0.bound == .result ? $0 : nil }
  }

  private mutating func climb(_ lengths: [SimDuration], at use: Use) -> Limit? {
    var harmless: Trial?
    var noticedAt: Use?
    var tried: [SimDuration] = []
    for (position, length) in lengths.enumerated() {
      if !tried.contains(length) { tried = tryAhead(Array(lengths[position...]), at: use) }
      guard let next = trial(use, for: length) else {
        return harmless.map { Limit(length: $0.length, bound: .steps, shown: $0, noticedAt: noticedAt) }
      }
      guard next.isHarmless else { return bisect(from: harmless?.length ?? .zero, to: next, at: use) }
      harmless = next
      // The longest outage would not show a dead letter that has expired meanwhile.
      if next.request != use.usual { noticedAt = use }
    }
    return harmless.map {
      Limit(length: $0.length, bound: isCapped ? .maxOutage : .none, shown: $0, noticedAt: noticedAt)
    }
  }

  private mutating func bisect(from harmless: SimDuration, to harmful: Trial, at use: Use) -> Limit? {
    var low = harmless
    var high = harmful
    var within: RequestOutcome?
    var tried: [SimDuration] = []
    while let length = SimDuration.between(low, high.length) {
      if !tried.contains(length) { tried = tryAhead(SimDuration.bisections(from: low, to: high.length), at: use) }
      guard let middle = trial(use, for: length) else { return nil }
      if middle.isHarmless { low = length } else { high = middle }
      if middle.isHarmless { within = middle.request }
    }
    // A shorter outage can hurt where a longer one does not, as when it ends between two retries.
    if low.lessATenth > .zero, let shorter = trial(use, for: low.lessATenth), !shorter.isHarmless {
      return bisect(from: harmless < shorter.length ? harmless : .zero, to: shorter, at: use)
    }
    return Limit(length: low, bound: .result, shown: high, within: within)
  }

  /// In a rehearsal under load, uses idle threads for the lengths that may follow the first. Returns those tried.
  private func tryAhead(_ lengths: @autoclosure () -> [SimDuration], at use: Use) -> [SimDuration] {
    guard let rehearsal, use.load != nil else { return [] }
    return rehearsal.lookahead.tryAhead(lengths()) { [self] length in
      var copy = self
      _ = copy.trial(use, for: length)
    }
  }

  /// Nil if the run was cut.
  private mutating func trial(_ use: Use, for length: SimDuration) -> Trial? {
    let fault = Fault.outage(of: use.place, at: use.start, for: max(length, .milliseconds(1)), isCrash: use.isCrash)
    if let load = use.load {
      if let rehearsal, rehearsal.lookahead.isTaken(traffic.stepsLeft(at: load), before: rehearsal.place) { return nil }
      // Some requests of a load are refused in any outage, so only accepted work counts.
      guard let run = traffic.run(fault, lasting: length, at: load) else { return nil }
      let owed = run.requests.first(where: \.isOwed)
      return Trial(length: length, plan: run.plan, request: owed ?? use.usual, isHarmless: owed == nil)
    }
    guard stepsLeft > 0 else { return nil }
    let result = traffic.runs.run(fault, on: use.baseline, in: experiments)
    stepsLeft -= result.steps
    guard let run = result.run else { return nil }
    let harmed = run.requests.first { !$0.isAsGood(as: use.usual) }
    guard let request = harmed ?? run.requests.first(where: { $0.result != .done }) ?? run.requests.first else {
      return nil
    }
    return Trial(
      length: length, plan: run.plan, request: request,
      isHarmless: use.isStrict ? request == use.usual : harmed == nil)
  }
}

extension RequestOutcome {
  fileprivate var isIntended: Bool { result == .done || isDeclined && result != .parked && result != .waiting }

  /// A request that is declined anyway must still have its effects undone.
  fileprivate func isAsGood(as usual: RequestOutcome) -> Bool {
    result == .done || isDeclined && result == usual.result && usual.undone.allSatisfy(undone.contains)
  }
}

extension SimDuration {
  fileprivate var lessATenth: SimDuration { .milliseconds(microseconds / 1_000 * 9 / 10) }

  /// The lengths that the first three levels of a bisection may try, level by level.
  fileprivate static func bisections(from low: SimDuration, to high: SimDuration) -> [SimDuration] {
    var (ranges, lengths) = ([(low: low, high: high)], [SimDuration]())
    let threeLevels = 1 + 2 + 4
    while lengths.count < threeLevels, !ranges.isEmpty {
      let range = ranges.removeFirst()
      guard let middle = between(range.low, range.high) else { continue }
      lengths.append(middle)
      ranges += [(range.low, middle), (middle, range.high)]
    }
    return lengths
  }

  /// A round length near the geometric mean; nil if the two are within 5% or a millisecond of each other.
  fileprivate static func between(_ low: SimDuration, _ high: SimDuration) -> SimDuration? {
    guard high - low > .milliseconds(1), (high - low) * 20 > low else { return nil }
    func mean(_ left: SimDuration, _ right: SimDuration) -> SimDuration {
      SimDuration(microseconds: Int64((Double(max(500, left.microseconds)) * Double(right.microseconds)).squareRoot()))
    }
    let middle = mean(low, high)
    let round = roundest(above: mean(low, middle), below: mean(middle, high))
    return max(low + .milliseconds(1), .milliseconds(round.microseconds / 1_000))
  }
}
