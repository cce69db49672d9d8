import MachineContract
import Primitives
import ProgressGraph

/// The effects, messages and calls that a piece of work has not done, and that lie on its path
/// (Tests/Engine/OutcomeTests/README.md#half-done-work).
///
/// The path follows the branches that the run has recorded. It also leads through each effect that an earlier attempt
/// has left, since that effect needs the steps after it.
struct OwedSteps {
  /// What some steps leave to do.
  private struct Rest {
    var owed: [StepID] = []
    /// The `stop` or `fail` at which the path ends.
    var end: StepID?
    /// What would be owed if the path went on.
    var afterEnd: [StepID] = []
  }

  private var done: DoneSteps
  /// How many strands of a fan-out without `by` are on this part of the path.
  private var copies = 1

  private var work: WorkRecord { _read { yield done.work } }
  private var catalogue: EffectCatalogue { done.evidence.catalogue }
  private var graph: Graph { _read { yield done.evidence.graph } }

  init(after done: DoneSteps) { self.done = done }

  var all: [StepID] { rest(of: graph[work.unit.handler].steps).owed }

  var hasEffectOrMessage: Bool { all.contains { graph[$0].verb.isEffectOrMessage } }

  private func with(copies: Int) -> OwedSteps {
    var part = self
    part.copies = copies
    return part
  }

  private func rest(of steps: [StepID]) -> Rest {
    var rest = Rest()
    for step in steps where graph[step].when == nil || catalogue.hasBegun(step, work.begun) {
      let next = self.rest(of: step)
      if rest.end == nil || done.hasLeftEffect(in: step) {
        rest = Rest(owed: rest.owed + next.owed, end: next.end)
      } else {
        rest.afterEnd += next.owed
      }
    }
    return rest
  }

  private func rest(of step: StepID) -> Rest {
    if catalogue.endsPath(step, of: work), graph[step].verb.isStop || work.begun.contains(step) {
      return Rest(end: step)
    }
    let own = done.lacks(step, copies: copies) ? [step] : []
    let isKnownTransaction = graph[step].verb.isTransaction && work.rare.recognised.contains(step)
    guard !catalogue.blocks[step.index].isEmpty, !isKnownTransaction else { return Rest(owed: own) }
    let parts = done.items(of: step).map { OwedSteps(after: $0).with(copies: copies) }
    if let join = graph[step].verb.join { return joined(parts, by: join, at: step) }
    let turns = parts.map { $0.branches(of: step) }
    // The path goes on if one of the branches of the last turn does.
    let ends = turns.last?.map(\.end) ?? []
    return Rest(owed: own + turns.joined().flatMap(\.owed), end: ends.contains(nil) ? nil : ends.first ?? nil)
  }

  // MARK: Fan-outs

  /// - Parameter iterations: how many strands of an `each` without `by` have to be done.
  private func strands(of step: StepID, iterations: Int) -> [Rest] {
    let hasEnded = graph.steps(in: step).contains { work.begun.contains($0) && graph[$0].verb.endsHandler }
    let count = graph[step].itemField != nil || hasEnded ? 1 : copies * iterations
    return catalogue.blocks[step.index].map { with(copies: count).rest(of: $0.steps) }
  }

  /// True once the fan-out has begun, and as many strands owe nothing as the join waits for.
  private func hasEnough(_ parts: [OwedSteps], for join: Join, at step: StepID) -> Bool {
    guard catalogue.hasBegun(step, work.begun) else { return false }
    let iterations = join.needed(of: graph[step].verb.iterations ?? 1)
    let strands = parts.flatMap { $0.strands(of: step, iterations: iterations) }
    return strands.count(where: \.owed.isEmpty) >= join.needed(of: strands.count)
  }

  /// A `stop` ends only its strand. A `fail`, or a join that has enough of them, keeps the strands from going on.
  private func joined(_ parts: [OwedSteps], by join: Join, at step: StepID) -> Rest {
    let strands = parts.flatMap { $0.strands(of: step, iterations: graph[step].verb.iterations ?? 1) }
    let failure = strands.compactMap(\.end).first { !graph[$0].verb.isStop }
    let owed = strands.flatMap(\.owed)
    if failure != nil || join != .all && hasEnough(parts, for: join, at: step) {
      return Rest(owed: work.isFinished ? [] : owed.filter(work.begun.contains), end: failure)
    }
    // The work goes on as if the fan-out had run, so an effect before it needs one strand that did not stop.
    let isEmpty = strands.allSatisfy { $0.end != nil } && done.evidence.hasStandingEffect(work, before: step)
    return Rest(owed: isEmpty ? owed + strands.flatMap(\.afterEnd) : owed)
  }

  // MARK: Branches

  /// One for each block of the step that is on the path.
  private func branches(of step: StepID) -> [Rest] {
    let blocks = catalogue.blocks[step.index]
    let fallbacks = blocks.filter { $0.kind == .fallback && $0.steps.contains { catalogue.hasBegun($0, work.begun) } }
    let end = fallbacks.lazy.compactMap { rest(of: $0.steps).end }.first
    if work.hasCaughtError(in: step) || end != nil && !done.hasLeftEffect(in: step) { return [Rest(end: end)] }
    if let body = blocks.first(where: { $0.kind == .body || $0.kind == .transaction }) { return [rest(of: body.steps)] }
    let options = blocks.filter { $0.kind == .alternative }.map(\.steps)
    let rests = work.isFinished ? finished(options, of: step) : unfinished(options, of: step)
    let isLeftToOthers = rests.contains { !$0.owed.isEmpty } && done.isDecidedByOthers(step)
    return isLeftToOthers ? rests.map { Rest(end: $0.end) } : rests
  }

  private func finished(_ options: [[StepID]], of step: StepID) -> [Rest] {
    let withEffect = options.filter { $0.contains(where: done.hasLeftEffect) }
    guard withEffect.isEmpty else { return withEffect.map(with(copies: 1).rest) }
    // Attempts can overlap, so any of their branches may be that of the one that finished.
    let taken = work.options(at: step).map { with(copies: 1).rest(of: $0.option, among: options) }
    return taken.isEmpty ? undecided(options, of: step) : least(of: taken.filter { $0.end != nil } + taken)
  }

  /// Each strand is on its last branch. One that has not decided may still take the branch that asks least.
  private func unfinished(_ options: [[StepID]], of step: StepID) -> [Rest] {
    let last = work.options(at: step).grouped(by: \.strand).compactMap(\.last?.option)
    let taken = (last + options.indices.filter { options[$0].contains(where: done.hasLeftEffect) }).withoutRepeats
    let rests = taken.map { option in
      let strands = last.count { $0 == option }
      return with(copies: max(1, strands)).rest(of: option, among: options)
    }
    let isOpen = taken.isEmpty || graph[step].row == nil && !last.isEmpty && last.count < copies
    return isOpen ? rests + least(of: undecided(options, of: step)) : rests
  }

  /// Empty for a step that can be passed without any of its options.
  private func undecided(_ options: [[StepID]], of step: StepID) -> [Rest] {
    if case .wait(let wait) = graph[step].verb, !wait.otherwise.isEmpty { return [] }
    guard graph[step].verb.callee == nil, !graph[step].writesRow else { return [] }
    return options.map { Rest(owed: with(copies: 1).rest(of: $0).owed) }
  }

  /// The option after the last is the end of a loop, a timeout, or a write that is accepted.
  private func rest(of option: Int, among options: [[StepID]]) -> Rest {
    option < options.count ? rest(of: options[option]) : Rest()
  }

  /// The first that owes nothing, or else all.
  private func least(of rests: [Rest]) -> [Rest] { rests.first { $0.owed.isEmpty }.map { [$0] } ?? rests }
}

extension WorkRecord {
  /// The branches that its attempts took at the step, the latest last. Those at a row have no strand.
  fileprivate func options(at step: StepID) -> [(option: Int, strand: StrandPath)] {
    rare.forks.filter { $0.branch.step == step }.map { ($0.branch.option, .none) }
      + rare.decisions.filter { $0.choose == step }.map { ($0.option, $0.strand) }
  }
}
