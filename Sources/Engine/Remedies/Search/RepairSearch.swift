import DesignRules
import Documents
import Primitives
import Results

/// An edited design with the problems that checking it found.
protocol Trial {
  /// One thing wrong with a design. It must refer to parts by name, so that it can be compared between designs.
  associatedtype Problem: Hashable

  var draft: Draft { get }
  /// The problems found in the edited design, in the order in which they should be fixed.
  var problems: [Problem] { get }
}

/// The test that an edited design must pass: the design rules, one run, one load, or the full check.
protocol Goal: AnyObject {
  associatedtype Result: Trial

  var isStopped: Bool { get }
  /// The candidate edits that might remove this problem from the trial's design, best first.
  func proposals(against problem: Result.Problem, in trial: Result) -> [Proposal]
  /// Checks edited designs. May skip designs that cannot fix `problem`, and may stop at one with no problems left.
  func trials(of drafts: some Sequence<Draft>, against problem: Result.Problem, in trial: Result) -> [Result]
  /// Checks designs with fewer edits than `trial` in turn, up to the first that has no problem besides those of `trial`
  /// and that `accepts` takes.
  func firstTrial(of drafts: [@Sendable () -> Draft], noWorseThan trial: Result, accepts: (Result) -> Bool)
    -> (position: Int, trial: Result)?
  /// How the design differs from the unedited one although nothing fails. It costs runs, so the search asks it only of
  /// designs that it would take.
  func behaviorChanges(in trial: Result) -> [BehaviorChange]
}

/// A goal that checks one design at a time.
protocol SerialGoal: Goal {
  /// Checks a design with fewer edits than `trial`. Nil if it has a problem that `trial` does not have.
  func trial(of draft: Draft, noWorseThan trial: Result) -> Result?
}

/// The greedy search for edits behind `headway fix`, advice, the lab and the decision card.
///
/// For each problem it prefers, in this order: an edit that keeps the design's behavior, the lowest `reluctance`, a
/// named pattern, the fewest problems left, and the order of the proposals. It never takes an edit that a
/// `BehaviorChange` rules out. At the end it prunes the edits that later ones made unnecessary.
struct RepairSearch<Target: Goal> {
  typealias Result = Target.Result

  private let goal: Target
  /// How many more edited designs may be checked. Without a limit, an unfixable design would try every combination.
  private var remainingTrials: Int
  /// For each problem, what ruled out the first edit that ended it. For look-up only.
  private(set) var ruledOut: [Result.Problem: BehaviorChange] = [:]

  /// The search for the next edit.
  private struct Step {
    let trial: Result
    let problem: Result.Problem
    /// Whether the edit may change an answer or disable a step.
    var mayChangeBehavior = false
    /// The designs that were passed over only because it may not.
    var postponed: [Result] = []

    func edits(in result: Result) -> [Change] { Array(result.draft.changes.dropFirst(trial.draft.changes.count)) }
    func isProgress(_ result: Result) -> Bool { result.problems.count < trial.problems.count }

    /// One node can have several findings of a rule.
    func isCure(_ result: Result) -> Bool {
      result.problems.count { $0 == problem } < trial.problems.count { $0 == problem }
    }
  }

  /// When no single proposal helps, the search tries further edits on top of this many of the best proposals.
  private static var detoursTried: Int { 3 }

  init(_ goal: Target, mostTrials: Int = 400) {
    self.goal = goal
    remainingTrials = mostTrials
  }

  /// True if the limit on trials may have left proposals untried.
  var isOutOfTrials: Bool { remainingTrials <= 0 }

  /// Returns a series of successively edited designs, beginning with `start`, each with fewer problems than the last.
  ///
  /// - Parameters:
  ///   - detours: the number of consecutive edits that may bring no improvement, in the hope that the next one does.
  ///   - spared: the problems to leave to the caller.
  mutating func repair(_ start: Result, detours: Int = 2, sparing spared: Set<Result.Problem> = []) -> [Result] {
    repair(start, detours: detours, sparing: spared, mayChangeBehavior: true)
  }

  /// Removes unnecessary edits, latest first, until every remaining one is needed. Where either a pattern or a plain
  /// setting can go, the pattern stays.
  func pruned(_ trial: Result, of original: Draft) -> Result {
    var least = trial
    // Since the last removal. For look-up only.
    var needed: Set<Change> = []
    while !needed.isSuperset(of: least.draft.changes) {
      let latestFirst = least.draft.changes.reversed()
      let order = latestFirst.filter { $0.pattern == nil } + latestFirst.filter { $0.pattern != nil }
      var rest = order[...]
      while case let untried = rest.filter({ least.draft.changes.contains($0) && !needed.contains($0) }).withoutRepeats,
        !untried.isEmpty
      {
        let drafts = untried.map { change -> @Sendable () -> Draft in
          { [changes = least.draft.changes] in original.making(changes.filter { $0 != change }) }
        }
        let found = goal.firstTrial(of: drafts, noWorseThan: least) { keepsBehavior($0, of: least) }
        guard let (position, next) = found else {
          if goal.isStopped { return least }
          needed.formUnion(untried)
          break
        }
        (least, needed) = (next, [])
        rest = rest.drop { $0 != untried[position] }.dropFirst()
      }
    }
    return least
  }

  // MARK: One edit after another

  private mutating func repair(
    _ start: Result, detours: Int, sparing spared: Set<Result.Problem>, mayChangeBehavior: Bool
  ) -> [Result] {
    var (chain, hopeless) = ([start], spared)
    while remainingTrials > 0, !goal.isStopped, let current = chain.last,
      let problem = current.problems.first(where: { !hopeless.contains($0) })
    {
      var step = Step(trial: current, problem: problem)
      var better = choose(among: tryProposals(for: step), for: &step, detours: detours)
      if better == nil, mayChangeBehavior {
        step.mayChangeBehavior = true
        better = choose(among: step.postponed, for: &step, detours: detours)
      }
      if let better { chain.append(better) } else { hopeless.insert(problem) }
    }
    return chain
  }

  /// Checks the proposals in the order of preference, until one ends the problem and has no drawback.
  private mutating func tryProposals(for step: Step) -> [Result] {
    let trial = step.trial
    var seen = Set([trial.draft.key])
    var tried: [Result] = []
    for group in goal.proposals(against: step.problem, in: trial).groupedByPreference where !goal.isStopped {
      // Build the edited designs lazily, because each costs a parse and checking may stop at the first success.
      var proposals = group.makeIterator()
      let drafts = AnyIterator { [goal] in
        while !goal.isStopped, let draft = proposals.next().map(trial.draft.making) {
          if seen.insert(draft.key).inserted { return draft }
        }
        return Draft?.none
      }
      let results = goal.trials(of: drafts, against: step.problem, in: trial)
      tried += results
      let cures = results.filter { step.isCure($0) && step.isProgress($0) && $0.isNoWorse(than: trial) }
      if cures.contains(where: { keepsBehavior($0, of: trial) }) { break }
    }
    remainingTrials -= tried.count
    return tried
  }

  /// Returns a design with fewer problems, or nil.
  private mutating func choose(among tried: [Result], for step: inout Step, detours: Int) -> Result? {
    let ranked = tried.sorted { $0.problems.count < $1.problems.count }
    let levels = ranked.grouped { [step] in step.edits(in: $0).reluctance }
    for results in levels.sorted(by: { step.edits(in: $0[0]).reluctance < step.edits(in: $1[0]).reluctance }) {
      let level = step.edits(in: results[0]).reluctance
      let hasFallback = ranked.contains { step.edits(in: $0).reluctance > level && step.isCure($0) }
      let isPattern = { [step] (result: Result) in step.edits(in: result).namesPattern && step.isCure(result) }
      let others = results.filter { !isPattern($0) }
      for (group, rest) in [(results.filter(isPattern), others), (others, [])] {
        // Long detours would use up the budget that a fallback needs.
        let depth = hasFallback || rest.contains(where: step.isCure) ? min(detours, 1) : detours
        guard let found = best(of: group, for: &step, detours: depth) else { continue }
        // A detour must not end in the very edit that it was meant to avoid.
        let hasOtherCure = hasFallback || rest.contains { step.isCure($0) && step.isProgress($0) }
        if step.edits(in: found).reluctance == level || !hasOtherCure { return found }
      }
    }
    return nil
  }

  /// If no design has fewer problems, it continues from the best ones: a `retry` that fixes a loss but duplicates a
  /// charge is right once the charge has a `key`.
  private mutating func best(of ranked: [Result], for step: inout Step, detours: Int) -> Result? {
    let curesFirst = ranked.filter(step.isCure) + ranked.filter { !step.isCure($0) }
    for result in curesFirst where step.isProgress(result) && admits(result, to: &step) { return result }
    guard detours > 0 else { return nil }
    let others = Set(step.trial.problems).subtracting([step.problem])
    var left = Self.detoursTried
    for detour in curesFirst where left > 0 && !goal.isStopped && !step.isProgress(detour) {
      guard onlyAddsWork(detour) || admits(detour, to: &step) else { continue }
      left -= 1
      let end = repair(detour, detours: detours - 1, sparing: others, mayChangeBehavior: step.mayChangeBehavior).last
      if let end, step.isProgress(end) { return end }
    }
    return nil
  }

  // MARK: Behavior

  private mutating func admits(_ result: Result, to step: inout Step) -> Bool {
    if let change = goal.behaviorChanges(in: result).first(where: \.rulesOut) {
      if step.isCure(result), !goal.isStopped { ruledOut[step.problem] = ruledOut[step.problem] ?? change }
      return false
    }
    if step.mayChangeBehavior || keepsBehavior(result, of: step.trial) { return true }
    step.postponed.append(result)
    return false
  }

  private func keepsBehavior(_ result: Result, of earlier: Result) -> Bool {
    goal.behaviorChanges(in: result).allSatisfy { !$0.rulesOut && goal.behaviorChanges(in: earlier).contains($0) }
  }

  /// The next edit of a detour can take such work away again, as a key does after a retry.
  private func onlyAddsWork(_ result: Result) -> Bool {
    let changes = goal.behaviorChanges(in: result)
    return !changes.isEmpty && changes.allSatisfy { if case .addsWork = $0 { true } else { false } }
  }
}

extension [Change] {
  var namesPattern: Bool { contains { $0.pattern != nil } }
}

extension [Proposal] {
  /// These take back a setting that throws a guarantee away, such as `await: false`. A pattern would only cover it up.
  private static let restoringKinds: [RemedyKind] = [
    .confirmation, .propagation, .pinned, .busy, .earlySignals, .precondition, .retryInPlace, .readCommitted, .requeue,
    .resume, .expiry, .storedRow, .acknowledgement,
  ]

  /// The same with those last that rest on a question. To take back a slip stays first.
  var safeOnesFirst: [Proposal] {
    let slips = prefix { $0.allSatisfy { Self.restoringKinds.contains($0.kind) } }
    return slips + dropFirst(slips.count).sorted { $0.areSafe && !$1.areSafe }
  }

  /// For each `reluctance`: the `restoringKinds` that the proposer puts first, every pattern alone, the other settings,
  /// and the changes of structure. Only the proposals of one group compete by the problems that they leave, which a
  /// broad edit would nearly always win.
  fileprivate var groupedByPreference: [[Proposal]] {
    sorted { $0.reluctance < $1.reluctance }.grouped(by: \.reluctance).flatMap { level -> [[Proposal]] in
      let slips = Array(level.prefix { $0.allSatisfy { Self.restoringKinds.contains($0.kind) } })
      let plain = level.dropFirst(slips.count).filter { !$0.namesPattern }
      let isSetting = { (proposal: Proposal) in proposal.allSatisfy { $0.kind.scope != .structure } }
      // A compensation cleans up after a failure that another pattern may prevent.
      let compensates = { (proposal: Proposal) in proposal.contains { $0.kind == .undo } }
      let patterns = level.filter(\.namesPattern).sorted { !compensates($0) && compensates($1) }
      return [slips] + patterns.map { [$0] } + [plain.filter(isSetting), plain.filter { !isSetting($0) }]
    }.filter { !$0.isEmpty }
  }
}

extension Trial {
  func isNoWorse(than other: Self) -> Bool {
    problems.count <= other.problems.count && Set(problems).isSubset(of: other.problems)
  }
}

extension SerialGoal {
  func firstTrial(of drafts: [@Sendable () -> Draft], noWorseThan trial: Result, accepts: (Result) -> Bool)
    -> (position: Int, trial: Result)?
  {
    for position in drafts.indices where !isStopped {
      if let next = self.trial(of: drafts[position](), noWorseThan: trial), accepts(next) { return (position, next) }
    }
    return nil
  }
}

extension Goal {
  /// Tries designs one by one, up to the first that has no problem and keeps the behavior.
  func trials(of drafts: some Sequence<Draft>, by attempt: (Draft) -> Result?) -> [Result] {
    var trials: [Result] = []
    for draft in drafts {
      guard let trial = attempt(draft) else { continue }
      trials.append(trial)
      if trial.problems.isEmpty, behaviorChanges(in: trial).isEmpty { break }
    }
    return trials
  }
}
