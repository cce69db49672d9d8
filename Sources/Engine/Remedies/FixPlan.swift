public import Checking
public import DesignRules
import GraphFile
import Infrastructure
public import LabEngine
import Primitives
import ProgressGraph
public import Results

/// What a design is to be made to pass: a check with every single fault, under these options.
public struct FixRequest: Sendable {
  public var run: RunOptions
  public var rules: RuleOptions
  public var failOn = Results.Severity.error
  public var savedRuns: [SavedRun] = []
  /// False asks only for the first design that passes the check, whatever the file declares.
  public var isThorough = true
  /// The quick check of a draft is given up after this many progress reports, and the search goes on without it.
  var mostWorkOfDraft = Int.max

  public init(run: RunOptions = RunOptions(), rules: RuleOptions = RuleOptions()) {
    (self.run, self.rules) = (run, rules)
  }
}

/// A changed design that a whole check has passed, and that breaks again without any one of its changes.
public struct Fix: Sendable {
  public let changes: [Change]
  /// How many keys they write, change or remove.
  public var words: Int { changes.reduce(0) { $0 + $1.words } }
  /// The words, and more for each node that becomes durable.
  public let size: Int
  public let patch: FilePatch
  /// The file that it changes, seen from the folder of the design; nil for the design's own.
  public let fileName: String?
  /// That file, without a byte order mark; nil before for one that is not there.
  public let before: [UInt8]?
  public let after: [UInt8]
  public let design: LoadedGraph
  public let coupling: CouplingFacts
  /// Expectations that it still breaks, as its scenarios declare.
  public let stillBroken: [String]
  /// What the same would be in the infrastructure files below an overlay.
  public let suggestions: [TemplateSuggestion]

  init(_ draft: Draft, _ report: GraphReport, of original: Draft) {
    (changes, size, patch, design) = (draft.changes, draft.size, draft.patch, draft.loaded)
    (fileName, before, after) = (draft.file.name, draft.file.exists ? draft.file.bytes : nil, draft.bytes)
    coupling = CouplingFacts(draft.graph)
    let violations = (report.search?.violations ?? []).filter { $0.isEvidence != true }
    stillBroken = (violations.flatMap(\.expectations) + report.scenarios.flatMap(\.violated)).withoutRepeats
    suggestions = TemplateSuggestion.all(for: draft.changes, in: original)
  }

  func isWorse(than other: Fix) -> Bool { size > other.size && coupling.isTighter(than: other.coupling) }
}

/// What a search for remedies came to.
public struct FixPlan: Sendable {
  /// Where a descent begins. Those of one kind differ in where it is applied.
  public enum Approach: Hashable, Sendable {
    /// Only settings.
    case settings
    case anything
    case beginning(RemedyKind, subject: String)
    /// Only what fails the check, and not what the file declares.
    case undeclared
  }

  public let file: String
  public let request: FixRequest
  /// Of the design as it is; nil where its check was stopped.
  public internal(set) var verdict: Verdict?
  public internal(set) var flaws: [Flaw] = []
  /// Warnings that fail no check, and that nobody asked to mend.
  public internal(set) var warnings = 0
  /// Runs of that check.
  public internal(set) var checkedRuns = 0
  public internal(set) var coupling: CouplingFacts?
  /// At most three, settings before structure; none is worse than another in both size and coupling.
  public internal(set) var fixes: [Fix] = []
  /// Where none was found: what the best design that was tried still has.
  public internal(set) var remaining: [Flaw] = []
  public internal(set) var untried: [Approach] = []
  public internal(set) var drafts = 0
  public internal(set) var runs = 0

  public var holds: Bool { verdict == .pass && flaws.isEmpty }

  /// A design that passes its check is no failure, also where nothing ends what it declares.
  public var outcome: Verdict {
    if verdict == .pass || !fixes.isEmpty { return .pass }
    return verdict == .fail ? .fail : verdict ?? .inconclusive
  }
}
