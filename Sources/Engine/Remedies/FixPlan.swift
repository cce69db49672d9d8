public import Checking
public import DesignRules
import GraphFile
import Infrastructure
public import LabEngine
package import Primitives
import ProgressGraph
public import Results

/// The options of `headway fix`, which searches for edits that make a design pass its check under every single fault.
public struct FixRequest: Sendable {
  public var run: RunOptions
  public var rules: RuleOptions
  public var failOn = Severity.error
  public var savedRuns: [SavedRun] = []
  /// If false, the fix search stops at the first passing design, and ignores anomalies that the file declares.
  public var isThorough = true
  /// A candidate design is skipped if its quick check needs more progress callbacks (a measure of work) than this.
  var mostWorkOfDraft = Int.max
  /// The search stops after it has linted or checked this many edited designs.
  var mostDrafts = Int.max

  /// False where the edits are meant to change the results that scenarios state.
  var runsScenarios = true
  public init(run: RunOptions = RunOptions(), rules: RuleOptions = RuleOptions()) {
    (self.run, self.rules) = (run, rules)
  }
}

/// An edited design. Unless it is partial, it passed a full check, and fails again if any one edit is removed.
public struct Fix: Sendable {
  public let changes: [Change]
  /// The number of keys that the edits write, change or remove.
  public var words: Int { changes.reduce(0) { $0 + $1.words } }
  /// The fix's cost for ranking: the number of edited keys, plus a surcharge for each node that becomes durable.
  public let size: Int
  public let patch: FilePatch
  /// The edited file, relative to the design's folder; nil for the design's own file.
  public let fileName: String?
  /// The edited file's bytes before the fix, without a byte order mark; nil if the fix creates the file.
  public let before: [UInt8]?
  public let after: [UInt8]
  public let design: LoadedGraph
  public let coupling: CouplingFacts
  /// The expectations that the fixed design still violates, where a scenario's `outcome` declares the violation.
  public let stillBroken: [String]
  /// For an imported design: the changes to its infrastructure files that correspond to this fix's overlay edits.
  public let suggestions: [TemplateSuggestion]
  /// Its edits in groups that can be accepted one by one; empty until `FixPlan.split` has run.
  public internal(set) var parts: [FixPart] = []
  /// Nil if the search was stopped, or the design is too large to measure.
  public internal(set) var price: RemedyPrice?
  /// What the edits change besides. None of these rules them out.
  public internal(set) var behaviorChanges: [BehaviorChange] = []
  @Boxed private(set) var report: GraphReport

  init(_ trial: CheckTrial, of original: Draft) {
    let (draft, report) = (trial.draft, trial.report)
    (changes, size, patch, design) = (draft.changes, draft.size, draft.patch, draft.loaded)
    (fileName, before, after) = (draft.file.name, draft.file.exists ? draft.file.bytes : nil, draft.bytes)
    coupling = CouplingFacts(draft.graph)
    self.report = report
    behaviorChanges = trial.behaviorChanges
    stillBroken = report.problems.flatMap(\.expectations).withoutRepeats
    suggestions = TemplateSuggestion.all(for: draft.changes, in: original)
  }

  /// True if it rests on no question to the user.
  public var isSafe: Bool { changes.areSafe && behaviorChanges.isEmpty }

  /// Fixes that rank alike stay in the order in which they were found, which begins with the usual patterns.
  func ranks(before other: Fix) -> Bool {
    guard isSafe == other.isSafe else { return isSafe }
    guard behaviorChanges.isEmpty == other.behaviorChanges.isEmpty else { return behaviorChanges.isEmpty }
    return changes.reluctance < other.changes.reluctance
  }

  /// A pattern that the other fix lacks is worth showing at any size.
  func isWorse(than other: Fix) -> Bool {
    let hasOwnPattern = !Set(changes.compactMap(\.pattern)).isSubset(of: other.changes.compactMap(\.pattern))
    return !ranks(before: other) && !hasOwnPattern && size > other.size && coupling.isTighter(than: other.coupling)
  }

  /// True if `others` apply the same kinds of remedy to the same parts as this fix. A queue and a topic count as equal.
  func isEquivalent(to others: [Change]) -> Bool {
    func summary(_ changes: [Change]) -> Set<[String]> {
      Set(changes.map { [($0.kind == .event ? .queue : $0.kind).name, $0.subject] })
    }
    return summary(changes) == summary(others)
  }
}

/// The result of a search for fixes.
public struct FixPlan: Sendable {
  /// A starting strategy for one attempt to find a fix, such as changing only settings.
  public enum Approach: Hashable, Sendable {
    /// Looks for a fix that changes only settings, not the structure of the design.
    case settings
    case anything
    case beginning(RemedyKind, subject: String)
    /// Looks for a fix for the check's failures only, and leaves the anomalies that the file declares as known.
    case undeclared
    /// Removes unnecessary edits from the best partial fix, and runs a full check on the result.
    case partial
    /// Looks for edits against one entry of a check.
    case entry
  }

  /// The edited design with the fewest defects, reported when no complete fix was found.
  public struct Partial: Sendable {
    public internal(set) var fix: Fix
    /// False if the budget ran out before this partial fix had a full check, which might find more defects.
    public let isChecked: Bool
  }

  public let file: String
  public let request: FixRequest
  /// The verdict of the check on the unedited design; nil if that check was cancelled.
  public internal(set) var verdict: Verdict?
  /// The checks from which `defects`, `partial` and `remaining` come.
  public internal(set) var extent = CheckExtent.whole
  public internal(set) var defects: [Defect] = []
  /// The number of warnings that do not fail the check, and so need no fix.
  public internal(set) var warnings = 0
  /// The number of runs in the check of the unchanged design.
  public internal(set) var checkedRuns = 0
  public internal(set) var coupling: CouplingFacts?
  /// At most three fixes, by `Fix.ranks(before:)`. None is worse than another.
  public internal(set) var fixes: [Fix] = []
  public internal(set) var partial: Partial?
  /// If no complete fix was found: the defects left after the partial fix, or all defects if there is no partial fix.
  public internal(set) var remaining: [Defect] = []
  public internal(set) var untried: [Approach] = []
  /// True if the budget or a signal ended the search.
  public internal(set) var isStopped = false
  /// True if a whole check of the design can take most of the usual budget.
  public internal(set) var isLarge = false
  /// Nil unless the search was for one entry. `defects` are then that entry's, and a fix leaves the others.
  @Boxed package internal(set) var entry: EntryRepair? = nil
  public internal(set) var drafts = 0
  public internal(set) var runs = 0
  /// The check of the unedited design.
  @Boxed var report: GraphReport? = nil
  var witnesses: Set<NamedFault.Site> = []

  /// One defect for each problem that `check` lists, and that a fix has to remove.
  public var problems: [Defect] { defects.filter(\.isListed) }

  /// True for a defect that is left after the partial fix, and that the unedited design did not show.
  public func isNew(_ defect: Defect) -> Bool { !defects.contains { $0.identity == defect.identity } }

  /// The fixes that `headway fix --apply` can write to the file: the complete ones, or else the partial one.
  public var offers: [Fix] { partial.map { [$0.fix] } ?? fixes }

  public var holds: Bool { verdict == .pass && defects.isEmpty && entry == nil }

  /// The verdict of `headway fix`: a pass if a fix was found, or if the unedited design already passes its check.
  public var outcome: Verdict {
    if entry != nil { return fixes.isEmpty ? .fail : .pass }
    if verdict == .pass || !fixes.isEmpty { return .pass }
    return verdict == .fail ? .fail : verdict ?? .inconclusive
  }
}
