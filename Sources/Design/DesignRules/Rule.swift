public import ProgressGraph

/// A design mistake that can be found in the graph, without running it.
///
/// A rule's file holds its explanation, its check, and its variant for managed platforms. The failing and the passing
/// design of the explanation are also its test fixtures.
protocol Rule: Sendable {
  static var guide: RuleGuide { get }
  /// Every place where the design makes the mistake, each once.
  static func findings(in design: Design) -> [Finding]
  /// The variant for a design imported from infrastructure files. `guide.onPlatform` describes it.
  static func findings(onPlatform imported: ImportedDesign) -> [Finding]
}

extension Rule {
  /// Most rules depend on requirements, which only an overlay can state.
  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    imported.hasGoals ? findings(in: imported.design) : []
  }
}

/// The documentation of a rule, as `explain` and docs/rules.md print it.
public struct RuleGuide: Sendable {
  /// `HW` and three digits. A code never changes its meaning and is never reused.
  public var code: String
  /// Names the mistake in a few words: "dual write".
  public var title: String
  public var grade: Grade
  /// What the rule looks for, exactly.
  public var what: String
  /// Nil if the rule applies unchanged to infrastructure files, once an overlay states requirements.
  public var onPlatform: Variant?
  /// What it costs those who run such a design.
  public var why: String
  /// A whole graph file that makes the mistake.
  public var failing: String
  /// The same design without it.
  public var passing: String
  /// What to write instead, in one sentence or two.
  public var fix: String
  /// Where to read on.
  public var references: [String]
  /// Nil if the anomalies are only symptoms of a structural problem, which a tolerance does not accept.
  public var cause: RuleCause?
  /// Nil if no blame of a run is the same mistake. The rule may then head any run that has its `cause`.
  public var blame: RuleBlame?
  /// True if one fault or race under the usual load shows the mistake, so that a search can refute a finding.
  public var isRefutable = false
  /// The anomalies that a run can show where the rule is right.
  public var anomalies: [AnomalyCode] = []
  /// The changes that `fix` tries against a finding, least invasive first.
  public var remedies: [RemedyKind] = []
  /// True if the rule reports only nodes outside `workflow.core`, so that adding them to it resolves the finding.
  public var isAboutNonCoreNodes = false

  /// How a rule differs for a design imported from infrastructure files.
  public struct Variant: Sendable {
    /// The condition and its severity.
    public var what: String
    /// False if the finding needs a function that runs until its timeout, which no simulated run has.
    public var isReproducible = true
    /// What it costs, in the platform's terms; nil if the rule's own `why` fits.
    public var why: String?
    /// What to change in each format of infrastructure files.
    public var fix: String?
  }
}

/// How bad a finding is.
public enum Grade: String, CaseIterable, Sendable {
  case warning, error
}
