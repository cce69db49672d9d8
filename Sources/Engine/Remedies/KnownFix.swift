public import Checking
import DesignRules
import GraphFile
public import LabEngine
import Primitives
import ProgressGraph
public import Results
import Synchronization

extension GraphReport {
  /// A failed check that took more runs than this is not followed by an automatic search for a fix.
  private static let mostRunsChecked = 2_000
  /// Nor is one whose runs add up to more actions: verifying a fix alone would take as long again.
  private static let mostActionsChecked = 400_000
  /// Most edits of a design with declared rows or sweeps fail only in a race, and so cost a whole search each.
  private static let mostActionsWithStates = 20_000
  /// A check with more failing findings than this gets no automatic fix: the search is quadratic in their number.
  private static let mostFindings = 12
  /// Bounds the number of edited designs times the square of their steps. Each one is parsed and linted, which in a
  /// large design costs more than its runs.
  private static let mostReading = 100_000
  /// With more steps, reading even the few edited designs that `mostReading` allows takes longer than the check.
  private static let mostSteps = 80
  /// What a progress callback costs on average, in actions.
  private static let actionsPerQuestion = 100

  /// Searches for an edit that makes a failed check pass, within a few times the work of that check, and the budget.
  ///
  /// Work is counted in progress callbacks (`pace`): one for each simulated run, and one every
  /// `Execution.stepsPerQuestion` actions in it. Counting runs alone would not bound it, because one edit can make a
  /// run a thousand times longer. A time limit would make reports nondeterministic.
  public mutating func lookForFix(
    of loaded: LoadedGraph, _ options: CheckOptions, failOn: Severity, within budget: AdviceBudget,
    pace: @escaping @Sendable () -> Pace
  ) {
    let isPlainCheck = options.faults == 1 && options.seeds == 0 && !options.isExhaustive && regressions.isEmpty
    guard verdict(failOn: failOn) == .fail, !isCutShort, search?.isBounded != true, isPlainCheck,
      runs <= Self.mostRunsChecked,
      search?.actions ?? 0 <= Self.mostActionsChecked, let rules = options.rules
    else { return }
    // No edit ends a finding about the cited code.
    guard !problems.contains(where: { $0.isDrift && $0.severity >= failOn }) else { return }
    guard findings.count(where: { !$0.isSuppressed && $0.severity >= failOn }) <= Self.mostFindings else { return }
    // Edits that make a design with a mistyped name pass would hide the typo.
    guard let graph = loaded.graph, !diagnostics.contains(where: \.isMistypedName) else { return }
    guard graph.steps.count <= Self.mostSteps else { return }
    let hasStates = !graph.rows.isEmpty || graph.hasRows && graph.handlers.contains(where: \.isFiredByTimer)
    guard !hasStates || search?.actions ?? 0 <= Self.mostActionsWithStates else { return }
    // Estimate the cost of checking one candidate fix from the lengths of the scenarios and failing runs it repeats.
    let lengths = (scenarios.map(\.steps) + (search?.violations ?? []).map(\.steps)).map {
      $0 / Execution.stepsPerQuestion
    }
    let (repeated, ordinary) = (lengths.reduce(0, +), 1 + min(lengths.min() ?? 0, 8))
    var request = FixRequest(run: options.run, rules: rules)
    (request.failOn, request.isThorough) = (failOn, false)
    // Reading an edited design costs about one short run for each of its steps.
    let steps = max(1, graph.steps.count)
    request.mostDrafts = min((400 + 2 * runs) / steps, Self.mostReading / (steps * steps))
    request.mostWorkOfDraft = (64 + runs / 2) * ordinary + 2 * repeated
    let most = min((800 + 6 * runs) * ordinary + 5 * repeated, budget.left / Self.actionsPerQuestion)
    // A fix counts only after a whole check.
    guard most > runs else { return }
    let asked = Atomic(0)
    let plan = FixSearch.plan(
      for: loaded, request, checked: self,
      pace: { _ in asked.add(1, ordering: .relaxed).newValue > most ? .stop : pace() })
    // A bare patch cannot say what else it changes.
    fix = plan.fixes.first(where: \.behaviorChanges.isEmpty)?.patch
  }
}
