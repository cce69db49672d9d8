import Documents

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
  /// Checks a design with fewer edits than `trial`. Nil if it has a problem that `trial` does not have.
  func trial(of draft: Draft, noWorseThan trial: Result) -> Result?
}

/// The greedy search for edits behind both `headway fix` and advice. For each problem it takes the proposal that leaves
/// the fewest problems, and at the end it prunes the edits that later ones made unnecessary.
struct RepairSearch<Target: Goal> {
  typealias Result = Target.Result

  private let goal: Target
  /// How many more edited designs may be checked. Without a limit, an unfixable design would try every combination.
  private var remainingTrials: Int

  /// When no single proposal helps, the search tries further edits on top of this many of the best proposals.
  private static var detoursTried: Int { 3 }

  init(_ goal: Target, mostTrials: Int = 400) {
    self.goal = goal
    remainingTrials = mostTrials
  }

  /// Returns a series of successively edited designs, beginning with `start`, each with fewer problems than the last.
  ///
  /// - Parameters:
  ///   - detours: the number of consecutive edits that may bring no improvement, in the hope that the next one does.
  ///   - spared: the problems to leave to the caller.
  mutating func repair(_ start: Result, detours: Int = 2, sparing spared: Set<Result.Problem> = []) -> [Result] {
    var (chain, hopeless) = ([start], spared)
    while remainingTrials > 0, !goal.isStopped, let current = chain.last,
      let problem = current.problems.first(where: { !hopeless.contains($0) })
    {
      if let better = improve(current, against: problem, detours: detours) {
        chain.append(better)
      } else {
        hopeless.insert(problem)
      }
    }
    return chain
  }

  /// Removes unnecessary edits, latest first, until every remaining one is needed.
  func pruned(_ trial: Result, of original: Draft) -> Result {
    var (least, hasShrunk) = (trial, true)
    while hasShrunk, !least.draft.changes.isEmpty {
      hasShrunk = false
      for change in least.draft.changes.reversed() where least.draft.changes.contains(change) {
        if goal.isStopped { return least }
        let less = original.making(least.draft.changes.filter { $0 != change })
        if let next = goal.trial(of: less, noWorseThan: least) { (least, hasShrunk) = (next, true) }
      }
    }
    return least
  }

  /// Returns a design with fewer problems, or nil. If no proposal has fewer, it continues from the best ones: a `retry`
  /// that fixes a loss but duplicates a charge is right once the charge has a `key`.
  private mutating func improve(_ trial: Result, against problem: Result.Problem, detours: Int) -> Result? {
    // Build the edited designs lazily, because each costs a parse and checking may stop at the first success.
    var (proposals, seen) = (goal.proposals(against: problem, in: trial).makeIterator(), Set([trial.draft.key]))
    let drafts = AnyIterator { [goal] in
      while !goal.isStopped, let draft = proposals.next().map(trial.draft.making) {
        if seen.insert(draft.key).inserted { return draft }
      }
      return Draft?.none
    }
    let tried = goal.trials(of: drafts, against: problem, in: trial)
    remainingTrials -= tried.count
    let ranked = tried.sorted { ($0.problems.count, $0.draft.size) < ($1.problems.count, $1.draft.size) }
    func reluctance(_ result: Result) -> Int {
      Array(result.draft.changes.dropFirst(trial.draft.changes.count)).reluctance
    }
    for level in Set(ranked.map(reluctance)).sorted() {
      let fallbacks = ranked.filter { reluctance($0) > level && !$0.problems.contains(problem) }
      // Long detours would use up the budget that a fallback needs.
      let depth = fallbacks.isEmpty ? detours : min(detours, 1)
      let found = best(of: ranked.filter { reluctance($0) == level }, after: trial, against: problem, depth)
      // A detour must not end in the very edit that it was meant to avoid.
      if let found, reluctance(found) == level || fallbacks.isEmpty { return found }
    }
    return nil
  }

  private mutating func best(of ranked: [Result], after trial: Result, against problem: Result.Problem, _ detours: Int)
    -> Result?
  {
    let cures = ranked.filter { !$0.problems.contains(problem) }
    let best = [cures.first, ranked.first].compactMap(\.self).first { $0.problems.count < trial.problems.count }
    guard best == nil, detours > 0 else { return best }
    let others = Set(trial.problems).subtracting([problem])
    for detour in (cures + ranked.filter { $0.problems.contains(problem) }).prefix(Self.detoursTried) {
      let end = repair(detour, detours: detours - 1, sparing: others).last
      if let end, end.problems.count < trial.problems.count { return end }
    }
    return nil
  }
}

extension Trial {
  func isNoWorse(than other: Self) -> Bool {
    problems.count <= other.problems.count && Set(problems).isSubset(of: other.problems)
  }
}

extension Sequence {
  /// Tries elements one by one, up to the first whose trial has no problem.
  func tried<Result: Trial>(by attempt: (Element) -> Result?) -> [Result] {
    var trials: [Result] = []
    for element in self {
      if let trial = attempt(element) { trials.append(trial) }
      if trials.last?.problems.isEmpty == true { break }
    }
    return trials
  }
}
