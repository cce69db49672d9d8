public import Primitives
public import ProgressGraph

/// One anomaly of one run.
public struct AnomalyReport: Equatable, Codable, Sendable {
  public var code: AnomalyCode
  /// The effect, node, handler or channel it is about.
  public var subject: String
  /// The key's value, or the root trigger it belongs to: `order-1`.
  public var key: String
  /// Applications of a doubled effect; otherwise how many there are of this kind for this subject and key.
  public var count: Int
  /// The step of the run at which it can first be seen.
  public var step: Int
  public var account: AnomalyAccount?
  public var origin: AnomalyOrigin?

  public init(code: AnomalyCode, subject: String, key: String, count: Int, step: Int) {
    self.code = code
    self.subject = subject
    self.key = key
    self.count = count
    self.step = step
  }
}

/// One run of one graph under one plan of faults.
public struct ScenarioReport: Equatable, Codable, Sendable {
  /// The name in the file; `calm` for the run without load or faults of its own.
  public var name: String
  public var faults: [NamedFault] = []
  /// Sorted, each code once.
  public var outcome: [AnomalyCode] = []
  /// What the file declares, sorted; nil where it declares nothing and the expectations judge.
  public var expected: [AnomalyCode]?
  /// What became of the requests at the first rest; empty for a run that did not get there.
  public var requests: [RequestReport] = []
  public var mismatches: [ClaimMismatch] = []
  /// True if an effect is missing that no anomaly explains, which `outcome` lists only if the file declares LOST.
  public var hasUnexplainedLoss = false
  public var passed = true
  /// True when the baseline lists that it fails in just this way.
  public var isKnown = false
  /// Expectations that this run violates, by name.
  public var violated: [String] = []
  /// What violates them, each once.
  public var failures: [FailureID] = []
  /// Of the anomalies that violate an expectation, sorted, each once; told of replays only.
  public var violatingCodes: [AnomalyCode] = []
  /// Sorted by code, then subject, then key.
  public var anomalies: [AnomalyReport] = []
  /// Nil until `Lab.advise` has looked for some.
  public var advice: Advice?
  /// True where the same run without its faults was made, and shows all of these anomalies too.
  public var needsNoFault = false
  /// Codes that break no expectation here, because a fault outlasts the retries.
  public var excused: [AnomalyCode] = []
  /// The first excused violation for each expectation and kind of excuse.
  public var excuses: [ExcuseReport] = []
  /// Nodes that gave up before an effect that `eventually` names, without telling a caller.
  public var gaveUp: [String] = []
  /// How many callers were told that nothing happened, truthfully.
  public var failed = 0
  public var steps = 0
  public var stateHash: UInt64 = 0
  /// False when a bound cut the run before it settled.
  public var isComplete = true
  /// True for a run that would have been busy for ever although every fault was over: no design wants that.
  public var isEndless = false
  /// True for an endless run in which somebody calls itself, through others or at once, every time.
  public var isBottomless = false
  /// Faults that never struck. What a run shows without them it does not show of them.
  public var unstruck: [NamedFault] = []
  /// How far each trigger has come; empty where nobody asked for it.
  public var progress: [WorkflowReport] = []
  /// In the order in which things happened; empty where nobody asked for it.
  public var trace: [TraceEvent] = []
  /// The last step before the recovery; nil if the run ends at its first rest.
  public var recoveryStep: Int?
  /// True if the run ends at its first rest because a recovery has confirmed its excuses.
  public var isRecoveryConfirmed = false
  /// The events of that recovery, which continue `trace`; empty where nobody asked for them.
  public var recoveryTrace: [TraceEvent] = []
  /// Nil for a load that is not measured.
  public var load: LoadReport?
  /// The expectation in its file that an OVERLOAD breaks.
  public var overloadSpan: SourceSpan?
  /// The scenario in its file; nil for a run that the command line made up.
  public var span: SourceSpan?

  public init(name: String) { self.name = name }
}

/// What the systematic search for faults found.
public struct SearchReport: Equatable, Codable, Sendable {
  /// How many faults at a time.
  public var faults: Int
  public var runs: Int
  /// Distinct states of the cluster over all runs.
  public var states: Int
  /// False when not every fault was tried.
  public var isComplete: Bool
  /// As it was asked for.
  public var depth = SearchDepth.full
  public var rounds = SearchRounds()
  /// True if it is complete only for its depth. That it did not see something then proves nothing.
  public var isBounded: Bool { rounds.stop == .depth }
  /// True where a run without faults comes to the same points without end, and each fault was tried only the first time
  /// that its point came, and not followed to the horizon: one reason not to be complete.
  public var leavesOutRounds: Bool { omissions[.cutRun] > 0 }
  /// True where no run without faults ends, so that no fault was tried: another reason not to be complete.
  public var isEndless = false
  public var omissions = Omissions()
  /// How many faults were left to similar ones because the design is large. `--every-fault` tries them.
  public var represented: Int { omissions[.symmetry] + omissions[.knownOutcome] + omissions[.outageLength] }
  /// The sum of the lengths of the runs.
  public var actions = 0
  /// The design's `max_outage`, as a file writes it.
  public var maxOutage: String?
  /// The nodes that read a topic with `start: latest`; nil if there are none.
  public var readersFromLatest: [String]?
  public var retriedCall: RetriedCall?
  /// Into how many sections the design was cut; nil where it was searched as a whole.
  public var sections: Int?
  /// The mildest run per code, subject, mechanism and ending.
  public var violations: [ViolationReport]
  /// Anomalies that violate nothing, sorted by code.
  public var observed: [ObservedAnomaly]
  /// The mildest run per expectation and kind of excuse.
  public var excused: [ExcusedRun] = []
  /// The mildest run of each.
  public var incidents: [Incident] = []
  /// The mildest run for each node; nil if there is none.
  package var quietLosses: [QuietLossReport]?
  /// Nil if the check ended before it measured them.
  package var limits: OutageLimits?
  /// What the limits and `rides_out` do not cover, each as a phrase; nil if the limits were not measured.
  public var outageGaps: [String]?
  /// Of each run; empty unless the check was asked for them.
  package var harms: [RunHarms] = []
  /// The runs of the random round, which are not among `runs`; nil if there was none.
  public var randomRuns: Int?
  /// How many runs `--seeds` has asked for; they are among `runs`.
  public var seeds = 0
  /// Nil where no interleavings were explored.
  public var interleavings: InterleavingReport?
  /// Nil for a design without rows.
  public var races: RaceReport?

  public init(
    faults: Int, runs: Int, states: Int, isComplete: Bool, violations: [ViolationReport] = [],
    observed: [ObservedAnomaly] = []
  ) {
    self.faults = faults
    self.runs = runs
    self.states = states
    self.isComplete = isComplete
    self.violations = violations
    self.observed = observed
  }
}

/// How far the search for races went.
public struct RaceReport: Equatable, Codable, Sendable {
  /// The distinct orders of reads and writes that were run without a fault.
  public var orders = 0
  /// Where there were too many: up to how many holds all orders were run. Nil where none was left out.
  public var holds: Int?
  /// The same for the runs with a fault.
  public var holdsAfterFault: Int?

  public init(holdsAfterFault: Int? = nil) { self.holdsAfterFault = holdsAfterFault }

  public mutating func merge(_ other: RaceReport) {
    orders += other.orders
    holds = [holds, other.holds].compactMap(\.self).min()
    holdsAfterFault = [holdsAfterFault, other.holdsAfterFault].compactMap(\.self).min()
  }
}

/// How many runs of a search showed a code that violates no expectation.
public struct ObservedAnomaly: Equatable, Codable, Sendable {
  public var code: AnomalyCode
  public var count: Int

  public init(code: AnomalyCode, count: Int) {
    self.code = code
    self.count = count
  }
}

/// The mildest run that violates an expectation.
public struct ViolationReport: Equatable, Codable, Sendable {
  public var code: AnomalyCode
  public var subject: String
  /// The expectations it violates, by name.
  public var expectations: [String] = []
  /// Where representatives were tried: the other subjects that are built the same way. What is expected of them is
  /// among `expectations`.
  public var alike: [String] = []
  /// The key and count of the anomaly in this run.
  public var key = ""
  public var count = 1
  /// The faults that lead there.
  public var faults: [NamedFault]
  /// Choices that are made as told, where the seed would draw others.
  public var choices: ForcedChoices = .none
  public var steps: Int
  /// True for LOST where a caller was told FAIL, truthfully, of work that must complete
  /// (docs/expectations-reference.md#expectations).
  public var isCleanFailure = false
  /// Of the anomaly in this run. Optional, because stored parts of a check need not have it.
  public var account: AnomalyAccount?
  public var origin: AnomalyOrigin?
  /// Those of `expectations` that this run breaks, where other runs of the same finding break more; else nil.
  public var brokenHere: [String]?
  public var mechanism = Mechanism.usual
  /// True if only a random run has shown it; else nil.
  public var isRandom: Bool?
  /// In a finished report, set only if another violation has the same code and subject, and another ending.
  public var ending: Ending?
  /// Mildest first; empty unless the check was asked for them.
  public var ways: [WayWitness] = []
  /// Set if the baseline lists it, and yet does not accept it.
  public var worsening: Worsening?
  /// The narrowest `under` that describes all runs which show it; nil if one of them needs no fault.
  public var conditions: [FaultCondition]?
  /// The tolerance that accepted its run; nil until one was looked for.
  public var offer: ToleranceOffer?
  /// True if an earlier violation has the same code and subject, and another mechanism or ending.
  public var isVariant = false
  /// Nil until `Lab.advise` has looked for some.
  public var advice: Advice?
  /// True when the file declares the code (an `outcome` or a `tolerate`): shown, but no failure.
  public var isDeclared: Bool
  /// True where it only shows a finding, whose grade counts in its place.
  public var isEvidence: Bool?
  /// True if only a run for the limits, or one under a load, shows it.
  package var needsOutageStudy: Bool?
  /// True when the baseline lists it.
  public var isKnown = false
  /// A load of the file, as `--load` takes it; nil for the usual one.
  public var load: String?
  /// The fields that the triggers share, where those are not the usual ones. Empty for a single trigger.
  public var same: [String]?
  /// The entry points that take the triggers in turn; nil for the default start.
  public var starts: [String]?
  /// The seed of a random schedule; nil for the seed of the report.
  public var seed: UInt64?
  /// The actions of one interleaving, in the words of a run file; nil for a run that faults and a seed lead to.
  public var path: [String]?
  /// The saved run, as its path is to be printed; nil where nothing was saved.
  public var run: String?
  public var trace: [TraceEvent] = []
  /// The step of the file that the violation points at.
  public var span: SourceSpan?
  /// At most one, on the heap to keep this value small.
  private var blames: [Blame]?

  /// Nil until `GraphReport.addBlames` has replayed it, and if it is declared or known.
  public var blame: Blame? {
    get { blames?.first }
    set { blames = newValue.map { [$0] } }
  }

  public init(code: AnomalyCode, subject: String, faults: [NamedFault], steps: Int, isDeclared: Bool) {
    self.code = code
    self.subject = subject
    self.faults = faults
    self.steps = steps
    self.isDeclared = isDeclared
  }
}

/// Whether some run of a check came to what one has to.
public struct SometimesReport: Equatable, Codable, Sendable {
  /// `charge happens`, `web completes`.
  public var name: String
  public var isReached: Bool

  public init(name: String, isReached: Bool) {
    self.name = name
    self.isReached = isReached
  }
}

/// Whether one expectation is held, broken or not judged.
public struct ExpectationReport: Equatable, Codable, Sendable {
  /// `once charge`.
  public var name: String
  /// False both where it is broken and where it is not judged.
  public var holds: Bool
  /// The field for each value of which it is judged, if it has one.
  public package(set) var field: String?
  /// Where it comes from, if the file does not spell it out.
  public package(set) var origin: String?
  /// Why it is not judged; nil where it is held or broken.
  public private(set) var notJudged: String?
  /// The position in `SearchReport.violations` of the run that breaks it.
  public var violatedBy: Int?
  /// The first scenario that breaks it.
  public var scenario: String?

  public init(name: String, holds: Bool, violatedBy: Int? = nil, scenario: String? = nil) {
    self.name = name
    self.holds = holds
    self.violatedBy = violatedBy
    self.scenario = scenario
  }

  public var isBroken: Bool { !holds && notJudged == nil }

  /// Takes back that it holds. What is broken stays broken.
  public mutating func leaveUnjudged(_ reason: String) {
    if holds { (holds, notJudged) = (false, reason) }
  }
}

/// What became of a saved run when it was executed again.
public struct ReplayReport: Equatable, Codable, Sendable {
  public var steps: Int
  /// How many state hashes were compared.
  public var hashes: Int
  /// The step at which a hash, or what could be done next, first differs; nil where all agree.
  public var divergedAt: Int?
  /// What differs, in words; nil where all agree.
  public var difference: String?
  /// The version of the engine that saved the run, where it is not this one: it may then differ for that reason alone.
  public var engine: String?
  /// Set where the actions of another version did not fit, and the run was made anew from what led to it.
  public var rerun: Rerun?

  public struct Rerun: Equatable, Codable, Sendable {
    public var before: RunOutcome
    public var now: RunOutcome
    public var hasSameOutcome: Bool
    /// What could not be repeated, each as a clause.
    public var obstacles: [String] = []

    package init(before: RunOutcome, now: RunOutcome, hasSameOutcome: Bool) {
      (self.before, self.now, self.hasSameOutcome) = (before, now, hasSameOutcome)
    }
  }

  public init(
    steps: Int, hashes: Int, divergedAt: Int? = nil, difference: String? = nil, engine: String? = nil
  ) {
    self.steps = steps
    self.hashes = hashes
    self.divergedAt = divergedAt
    self.difference = difference
    self.engine = engine
  }

  /// Every hash and the outcome are those of the file.
  public var isExact: Bool { divergedAt == nil && difference == nil }

  /// The run is the same, or as much so as it can be in another version.
  public var holds: Bool { isExact || rerun?.hasSameOutcome == true }
}
