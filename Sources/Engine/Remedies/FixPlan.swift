public import Checking
public import DesignRules
import GraphFile
import Infrastructure
public import LabEngine
import Primitives
import ProgressGraph
public import Results

/// The goal of `fix`: to pass a check with every single fault, under these options.
public struct FixRequest: Sendable {
  public var run: RunOptions
  public var rules: RuleOptions
  public var failOn = Severity.error
  public var savedRuns: [SavedRun] = []
  /// If false, the search ends at the first design that passes the check, and ignores declared anomalies.
  public var isThorough = true
  /// The work limit of one candidate's quick check, in progress callbacks. A candidate that exceeds it is skipped.
  var mostWorkOfDraft = Int.max

  public init(run: RunOptions = RunOptions(), rules: RuleOptions = RuleOptions()) {
    (self.run, self.rules) = (run, rules)
  }
}

/// An edited design. Unless it is partial, it passed a full check, and fails again if any one edit is removed.
public struct Fix: Sendable {
  public let changes: [Change]
  /// The number of keys that the edits write, change or remove.
  public var words: Int { changes.reduce(0) { $0 + $1.words } }
  /// The number of edited keys, plus a surcharge for each node that becomes durable.
  public let size: Int
  public let patch: FilePatch
  /// The edited file, relative to the design's folder; nil for the design's own file.
  public let fileName: String?
  /// The file's contents, without a byte order mark. `before` is nil for a new file.
  public let before: [UInt8]?
  public let after: [UInt8]
  public let design: LoadedGraph
  public let coupling: CouplingFacts
  /// The expectations that the design still violates, with the violation declared in a scenario's `outcome`.
  public let stillBroken: [String]
  /// The equivalent changes in the infrastructure files under an overlay.
  public let suggestions: [TemplateSuggestion]

  init(_ trial: CheckTrial, of original: Draft) {
    let (draft, report) = (trial.draft, trial.report)
    (changes, size, patch, design) = (draft.changes, draft.size, draft.patch, draft.loaded)
    (fileName, before, after) = (draft.file.name, draft.file.exists ? draft.file.bytes : nil, draft.bytes)
    coupling = CouplingFacts(draft.graph)
    let violations = (report.search?.violations ?? []).filter { $0.isEvidence != true }
    stillBroken = (violations.flatMap(\.expectations) + report.scenarios.flatMap(\.violated)).withoutRepeats
    suggestions = TemplateSuggestion.all(for: draft.changes, in: original)
  }

  func isWorse(than other: Fix) -> Bool { size > other.size && coupling.isTighter(than: other.coupling) }

  /// True for the same remedies in the same places. A queue and a topic in place of one call count as the same.
  func isEquivalent(to others: [Change]) -> Bool {
    func summary(_ changes: [Change]) -> Set<[String]> {
      Set(changes.map { [($0.kind == .event ? .queue : $0.kind).name, $0.subject] })
    }
    return summary(changes) == summary(others)
  }
}

/// The result of a search for fixes.
public struct FixPlan: Sendable {
  /// The strategy with which one search for a fix starts. Approaches of one kind differ in their subject.
  public enum Approach: Hashable, Sendable {
    /// Changes settings only.
    case settings
    case anything
    case beginning(RemedyKind, subject: String)
    /// Fixes only the failures of the check, not the anomalies that the file declares.
    case undeclared
    /// Removes unnecessary edits from the best partial fix, and checks it.
    case partial
  }

  /// The best design found, if none passes.
  public struct Partial: Sendable {
    public let fix: Fix
    /// False if the budget ran out before its full check, which may find more than `remaining`.
    public let isChecked: Bool
  }

  public let file: String
  public let request: FixRequest
  /// The verdict on the unchanged design; nil if its check was cancelled.
  public internal(set) var verdict: Verdict?
  public internal(set) var defects: [Defect] = []
  /// The number of warnings that do not fail the check, and so need no fix.
  public internal(set) var warnings = 0
  /// The number of runs in the check of the unchanged design.
  public internal(set) var checkedRuns = 0
  public internal(set) var coupling: CouplingFacts?
  /// At most three fixes, changes of settings before structural ones. None is worse than another in size and coupling.
  public internal(set) var fixes: [Fix] = []
  public internal(set) var partial: Partial?
  /// If no fix was found, the defects that the partial fix leaves, or all of them if there is none.
  public internal(set) var remaining: [Defect] = []
  public internal(set) var untried: [Approach] = []
  public internal(set) var drafts = 0
  public internal(set) var runs = 0

  /// True for a remaining defect that the unchanged design did not show.
  public func isNew(_ defect: Defect) -> Bool { !defects.contains { $0.identity == defect.identity } }

  /// The edits that `--apply` can write.
  public var offers: [Fix] { partial.map { [$0.fix] } ?? fixes }

  public var holds: Bool { verdict == .pass && defects.isEmpty }

  /// The overall verdict. A design that passes its check passes here, even if its declared anomalies have no fix.
  public var outcome: Verdict {
    if verdict == .pass || !fixes.isEmpty { return .pass }
    return verdict == .fail ? .fail : verdict ?? .inconclusive
  }
}
