import Checking
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Results

/// The first tests of a design with fewer edits: its rules, and its fault search up to the first new failure. They need
/// no state of the `CheckGoal`, so any thread can make them.
struct Screening: Sendable {
  @Boxed private(set) var draft: Draft
  @Boxed private(set) var linted: GraphReport
  /// Nil if the rules have decided, the draft has had its quick check, or only a whole report tells what counts.
  @Boxed private(set) var searched: QuickCheck.Result? = nil
  /// True if the search is a whole quick check, since that would run no scenario either.
  private(set) var isWhole = false

  /// - Parameters:
  ///   - trial: the design with all edits, whose problems are known.
  ///   - reports: of the earlier quick checks, and `lintReports` of the rules.
  init(
    of draft: Draft, against trial: CheckTrial, _ criteria: AcceptanceCriteria, _ quickCheck: QuickCheck,
    reports: [YamlText.Key: GraphReport], lintReports: [YamlText.Key: GraphReport]
  ) {
    _draft = Boxed(wrappedValue: draft)
    _linted = Boxed(wrappedValue: lintReports[draft.key] ?? Lab.lint(draft.loaded, quickCheck.request.rules))
    let byRules = CheckTrial(draft: draft, report: linted, defects: criteria.defects(in: linted, isWhole: false))
    guard byRules.isNoWorse(than: trial), reports[draft.key] == nil, criteria.countsDeclared, !draft.loaded.isImported
    else { return }
    var check = quickCheck
    let scenarios = Set(draft.graph.scenarios.map(\.name))
    isWhole = scenarios.isSubset(of: exchange(&check.options.omittedScenarios, with: scenarios))
    searched = check.run(on: draft) { [known = Set(trial.problems)] in
      criteria.concerns($0) && !known.contains(.init(source: .search, code: $0.code.rawValue, subject: $0.subject))
    }
  }
}
