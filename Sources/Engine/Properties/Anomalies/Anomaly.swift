public import MachineContract
public import Primitives
public import ProgressGraph

/// What an anomaly is about.
public enum AnomalySubject: Hashable, Sendable {
  /// An effect, by the name the checkers count it by.
  case effect(NameID)
  /// A declared `all_or_none` group, by position in `Expectations.allOrNone`.
  case group(Int)
  /// A declared `exclusive` group, by position in `Expectations.exclusive`.
  case exclusion(Int)
  case node(NodeID)
  case channel(ChannelID)
  /// A declared row, by position in `Graph.rows`, in a state that it must not have.
  case row(Int, RowState)
  /// By position in `Expectations.implies`.
  case implication(Int)

  /// The subject as reports print it.
  public func name(in graph: Graph) -> String {
    switch self {
    case .effect(let name): graph[name]
    case .group(let position):
      graph.expectations.allOrNone[position].map { graph[$0] }.joined(separator: ", ")
    case .exclusion(let position):
      graph.expectations.exclusive[position].map { graph[$0] }.joined(separator: ", ")
    case .node(let node): graph[node].name
    case .channel(let channel): graph[channel].name
    case .row(let row, let state): graph.text(of: .row(row, [state]))
    case .implication(let position): graph.expectations.implies[position].terms.map(graph.text).joined(separator: ", ")
    }
  }

  /// The effects and rows that it consists of; nil for a single effect, node or channel.
  public func members(in graph: Graph) -> [String]? {
    switch self {
    case .effect, .node, .channel: nil
    case .group(let position): graph.expectations.allOrNone[position].map { graph[$0] }
    case .exclusion(let position): graph.expectations.exclusive[position].map { graph[$0] }
    case .row(let row, _): [graph[graph.rows[row].name]]
    case .implication(let position): graph.expectations.implies[position].terms.map { graph[graph.name(in: $0)] }
    }
  }

  /// Effects before groups, nodes and channels; each kind in the order of the file.
  var rank: (Int, Int) {
    switch self {
    case .effect(let name): (0, name.index)
    case .group(let position): (1, position)
    case .exclusion(let position): (2, position)
    case .node(let node): (3, node.index)
    case .channel(let channel): (4, channel.index)
    case .row(let row, let state): (5, row << 32 + Int(state.raw))
    case .implication(let position): (6, position)
    }
  }
}

/// One thing that went wrong with work (docs/glossary.md#anomaly-codes).
public struct Anomaly: Equatable, Sendable {
  public var code: AnomalyCode
  public var subject: AnomalySubject
  /// DUP: the effect's key (the root's id where it has none). OOO: the value by which there is an order. LOST of an
  /// item: its value. Every other code: the root trigger.
  public var key: UInt64
  /// DUP: applications of the effect. PARTIAL and SAGA: the effects that stand. ORPHAN: the effects below the call.
  /// OOO: how often it came over a later one. DIVERGE: the branches. LOST, STUCK, PARKED: 1.
  public var count: Int
  /// The event that made it true, as the driver counts events.
  public var step: Int
  /// The work it happened to; nil where no work ever began.
  public var unit: WorkUnit?
  /// The handler whose work it is; known even where no work began. Of callers that wait for each other, the outermost.
  public var handler: HandlerID?
  /// The root trigger above it; for DUP, the root of the second application.
  public var root: UInt64
  var lineage: Lineage { Lineage(root: root, items: unit?.items ?? .none) }
  /// DUP: the receiver would have recognised the second application, had it not forgotten the key.
  public var isForgotten = false
  /// LOST: a reader without a stored offset began to read after the record.
  public var isOffsetLost = false
  /// STATE: an `always` broke when the effect in its `if` happened, and not when its `then` ceased to hold.
  public var isPremature = false
  /// It breaks no expectation, because no design could have avoided it under these faults.
  public var isExcused = false
  /// The entry of `Expectations.tolerate` that accepts it, by position, whether or not an expectation forbids it.
  public var tolerance: Int?
  /// Nil unless only the recovery has shown that it breaks an expectation.
  public var recovery: RecoveryRole?
  /// OVERLOAD, and an anomaly of a declared row: the expectation that it breaks.
  public var expectation: Expectation?
  public var reason: AnomalyReason
  /// ORPHAN: the callee, or the signal. With `forgottenRow`: the effect that is missing.
  public var other: AnomalySubject?
  /// PARTIAL, SAGA and DIVERGE of a group: the effects that stand.
  public var standing: [NameID] = []
  /// The step that was repeated, or the decision that diverged. In spans also the first step that is missing.
  package var site: StepID?
  /// DIVERGE: the branches of `site` that left effects; nil where that is not known.
  var branches: [Int]?
  /// STUCK: who waits for whom.
  public var waits = WaitChain()
  /// Of a declared row: how it came to its state. For an implication, of its first row.
  public var history: [RowMoment] = []
  /// LOST: the row that lost a write, as a position in `Graph.rows`.
  public var forgottenRow: Int?
  /// The row whose expiry led to it, as a position in `Graph.rows`.
  public var expiredRow: Int?

  public init(
    code: AnomalyCode, subject: AnomalySubject, key: UInt64, count: Int, step: Int, unit: WorkUnit?,
    handler: HandlerID?, root: UInt64
  ) {
    self.code = code
    self.subject = subject
    self.key = key
    self.count = count
    self.step = step
    self.unit = unit
    self.handler = handler
    self.root = root
    reason = AnomalyReason(code, about: subject)
  }

  /// - Parameter count: the callers that were not answered in time, or the most records that waited.
  public init(overloadOf subject: AnomalySubject, breaking expectation: Expectation, count: Int, step: Int) {
    self.init(code: .overload, subject: subject, key: 0, count: count, step: step, unit: nil, handler: nil, root: 0)
    self.expectation = expectation
  }

  /// What happened to one piece of work; without a subject it is about the work's node.
  init(_ code: AnomalyCode, about subject: AnomalySubject? = nil, in unit: WorkUnit, count: Int = 1, step: Int) {
    self.init(
      code: code, subject: subject ?? .node(unit.node), key: unit.root, count: count, step: step, unit: unit,
      handler: unit.handler, root: unit.root)
  }

  /// What happened to a consumer's record, whether or not its work began.
  init(_ code: AnomalyCode, of record: StoredRecord, at handler: HandlerID?, _ work: WorkRecord?, step: Int) {
    self.init(
      code: code, subject: .channel(record.channel), key: record.root, count: 1, step: step, unit: work?.unit,
      handler: handler, root: record.root)
  }

  /// One that belongs to no particular run.
  package init(_ code: AnomalyCode, about subject: AnomalySubject, in handler: HandlerID?, at site: StepID? = nil) {
    self.init(code: code, subject: subject, key: 0, count: 1, step: 0, unit: nil, handler: handler, root: 0)
    self.site = site
  }

  /// By code as printed, then subject in the order of the file, then key, then step.
  static func precedes(_ left: Anomaly, _ right: Anomaly) -> Bool { left.rank < right.rank }

  /// The codes are declared in alphabetical order.
  fileprivate var rank: (Int, Int, Int, UInt64, Int) { (code.caseIndex, subject.rank.0, subject.rank.1, key, step) }
}

extension [Anomaly] {
  /// Sorted as by `Anomaly.precedes`, but by position: a sort would copy both anomalies for each comparison.
  var inReportOrder: [Anomaly] {
    guard count > 1 else { return self }
    let ranks = map { $0.rank }
    return indices.sorted { ranks[$0] < ranks[$1] }.map { self[$0] }
  }
}

/// A caller that was told "failed" while nothing happened (FAIL): shown, and no anomaly by itself.
public struct CleanFailure: Equatable, Sendable {
  public var root: UInt64
  /// The event by which the caller knew.
  public var step: Int
  /// Whether its last call got an error or no answer.
  public var reason = AnomalyReason.requestFailed
  /// Set where no caller was told: this node left out an effect that must happen.
  public var abandonedBy: NodeID?
  /// The node that a violation is named after: that one, or else the entry point.
  public var subject: NodeID?
  /// True if only the recovery has shown that it breaks an expectation.
  public var followsRecovery = false
  /// Set for a violation of `rides_out`.
  public var result: RequestResult?
  /// As `Anomaly.expiredRow`.
  public var expiredRow: Int?

  public var breaksRidesOut: Bool { result != nil }

  /// The code under which it is reported.
  public var code: AnomalyCode {
    switch result {
    case .parked: .parked
    case .waiting: .stuck
    case .partial: .partial
    case .done, .refused, .undone, .failed, .lost, nil: .lost
    }
  }
}

/// What the judge knows of a run from outside the stream of observations.
///
/// Observers are blind to faults, so the caller says how long they lasted.
public struct RunFacts: Equatable, Sendable {
  /// True under poison, and after a crash without a restart.
  public var neverHeals: Bool
  /// The longest time for which a fault held work up, of whatever kind; `forever` for a crash without a restart.
  public var outage: SimDuration
  /// True if it is known that nothing but holds was injected.
  public var isFaultless = false
  /// True for a run that was ended because it would be busy for ever.
  public var isEndless: Bool
  /// Ids of messages and invocations that were stored or accepted and that no log holds any more: what would be STUCK
  /// is LOST. For look-up only.
  public var missing: Set<UInt64>
  /// What the measures of a run under load show.
  public var overloads: [Anomaly] = []
  /// What the `under` of a tolerance is compared with; empty if no tolerance has one.
  public var conditions: [FaultCondition] = []
  /// The entries of `Expectations.ridesOut` that apply to the faults, by position.
  public var ridesOut: [Int] = []

  public init(
    neverHeals: Bool = false, outage: SimDuration = .zero, isEndless: Bool = false, missing: Set<UInt64> = []
  ) {
    self.neverHeals = neverHeals
    self.outage = outage
    self.isEndless = isEndless
    self.missing = missing
  }

  /// Feeds which tolerances and limits apply, and nothing where none does.
  public func feedDemands(into fingerprinter: inout Fingerprinter) {
    for condition in conditions { fingerprinter.feed(condition.caseIndex) }
    for position in ridesOut { fingerprinter.feed(~position) }
  }
}

/// What a run showed.
public struct Judgement: Equatable, Sendable {
  /// Sorted by code, subject in the order of the file, key, step.
  public var anomalies: [Anomaly]
  /// In the order in which the roots started.
  public var failures: [CleanFailure]
  /// Every expectation of the graph, with what violates it.
  public var expectations: [ExpectationResult]
  /// What the run came to of what some run has to.
  public var reached: [Sometimes]
  /// What became of the requests at the first rest; empty before it.
  public var requests: [RequestGroup] = []
  /// What the run breaks of the defaults that a list has replaced.
  public var unlisted: [UnlistedViolation] = []
  /// As `Evidence.effectCounts`, at the first rest. For lookup only.
  var effectCounts = LookupTable<NameID, Int>()

  /// Callers told FAIL.
  public var failed: Int { failures.count }

  /// Each code of the first rest once, sorted: what a scenario's `outcome` is compared with.
  public var outcome: [AnomalyCode] {
    anomalies.isEmpty ? [] : anomalies.compactMap { $0.recovery == .appeared ? nil : $0.code }.withoutRepeats
  }

  /// True if an effect is missing at the first rest, and no anomaly explains it. That is reported as LOST.
  public var hasUnexplainedLoss: Bool {
    violations.compactMap(\.cause.failure).contains { !$0.breaksRidesOut && !$0.followsRecovery }
  }

  /// True if there is any violation, with or without an excuse.
  package var hasViolation: Bool { expectations.contains { !$0.violatedBy.isEmpty || !$0.excuses.isEmpty } }

  /// Drops all but what has happened before the recovery, and what no later work could take back.
  package mutating func keepOnlyLastingHarm(in graph: Graph) {
    func isLasting(_ anomaly: Anomaly) -> Bool {
      guard anomaly.recovery == nil else { return false }
      if case .implication(let position) = anomaly.subject { return graph.expectations.implies[position].isAlways }
      return [.dup, .diverge, .ooo, .stale, .state].contains(anomaly.code)
    }
    anomalies = anomalies.filter(isLasting)
    expectations = expectations.map { result in
      let lasting = result.violatedBy.filter { $0.anomaly.map(isLasting) == true }
      return ExpectationResult(expectation: result.expectation, violatedBy: lasting)
    }
    (failures, requests, unlisted) = ([], [], [])
  }

  public var excused: [ExcusedViolation] {
    expectations.flatMap { result in
      result.excuses.map { ExcusedViolation(expectation: result.expectation, excuse: $0) }
    }
  }

  public var violations: [ExpectationViolation] {
    expectations.flatMap { result in
      result.violatedBy.map { ExpectationViolation(expectation: result.expectation, cause: $0) }
    }
  }
}
