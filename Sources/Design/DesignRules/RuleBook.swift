import Primitives
public import ProgressGraph

/// The list of all design rules, and their evaluation.
public enum RuleBook {
  /// The codes of the findings about waivers.
  public static let unusedWaiverCode = "HW904"
  public static let expiredWaiverCode = "HW905"
  /// The code of a design that fails with the default of a real client. Runs find it, so it has no rule.
  public static let clientDefaultCode = "HW115"

  /// The codes of cited code that is gone, that has changed, and that was never confirmed.
  public static let (goneCode, changedCode, unconfirmedCode) = ("HW801", "HW802", "HW803")

  /// What there is to know about each rule, in the order of their codes.
  public static let guides: [RuleGuide] = rules.map { $0.guide }

  /// The rules whose findings in infrastructure files have the code `LOST`.
  public static let reportedAsLoss = [SilentDrop.guide.code, VanishingDeadLetters.guide.code]

  /// The codes of findings that have no rule of their own, but can be configured like one.
  public static let otherCodes = [
    AnomalyCode.lost.rawValue, unusedWaiverCode, expiredWaiverCode, clientDefaultCode, goneCode, changedCode,
    unconfirmedCode,
  ]

  /// Nil for a code that is no rule's.
  public static func guide(to code: String) -> RuleGuide? { guides.first { $0.code == code } }

  /// In the order of their codes.
  private static let rules: [any Rule.Type] = triggers + work + coupling + coordination + order

  private static let triggers: [any Rule.Type] = [
    NoReliableRoot.self, AcknowledgementBeforeWork.self, PoisonWithoutParking.self, ParkedWithoutOwner.self,
    UnreplicatedTrigger.self, LeaseTooShort.self, TimerInMemory.self, WebhookAnsweredFirst.self,
    SilentDrop.self, VanishingDeadLetters.self, EndlessLease.self, BatchTooLong.self, EndlessLock.self,
  ]
  private static let work: [any Rule.Type] = [
    DualWrite.self, UnprotectedWork.self, KeyPerAttempt.self, BlindRetry.self, RemoteEffectInTransaction.self,
    IdempotentAndForgotten.self, ShortMemory.self, CoarseKey.self, ReturningBatch.self, SecondRecord.self,
    RacingWrite.self, ShortLock.self, SharedItemKey.self,
  ]
  private static let coupling: [any Rule.Type] = [
    DeepChain.self, WaitingInACircle.self, ImpatientCaller.self, RetryStorm.self, UnboundedRetry.self,
    UnattainableAvailability.self, AwaitedBystander.self, SharedQueue.self, UnversionedContract.self, OnlyCopy.self,
  ]
  private static let coordination: [any Rule.Type] = [
    OrchestratorCreep.self, UntrackedChoreography.self, UncompensatedSaga.self, UnrepeatableCompensation.self,
    UndoListInMemory.self, EndlessEvents.self, UnstoredWaiter.self,
  ]
  private static let order: [any Rule.Type] = [
    UnorderedWork.self, EffectOutsideCheckpoint.self, ForgetfulAgent.self, UnrecordedChance.self, StaleDecision.self,
    CopyOfACopy.self, UnrecordedEffect.self, LossyStreamOutput.self,
  ]

  /// The findings of all rules in the order of their codes, with waivers applied, then the findings about waivers.
  public static func judge(_ graph: Graph, _ options: RuleOptions = RuleOptions(), keepingExempt: Bool = false)
    -> [Finding]
  {
    let design = Design(graph)
    let found = findings { options.isOff($0.guide.code) ? [] : $0.findings(in: design) }
    return apply(options, andWaiversOf: design, to: found).filter { keepingExempt || !$0.isExempt }
  }

  /// The same for an imported design, by each rule's platform variant. Includes what the importer found.
  public static func judge(_ imported: ImportedDesign, _ options: RuleOptions, keepingExempt: Bool = false) -> [Finding]
  {
    var found = findings { $0.findings(onPlatform: imported) }
    for index in found.indices where found[index].guess == nil {
      found[index].guess = imported.firstGuess(in: found[index])
    }
    return apply(
      options, andWaiversOf: imported.design, to: (imported.importerFindings + found).map(imported.qualified)
    )
    .filter { keepingExempt || !$0.isExempt }
  }

  /// Runs one check of every rule, and fills in the defaults of its guide.
  private static func findings(by check: (any Rule.Type) -> [Finding]) -> [Finding] {
    rules.flatMap { rule in
      check(rule).map { found in
        var finding = found
        if found.code.isEmpty { finding.code = rule.guide.code }
        (finding.grade, finding.fix) = (found.grade ?? rule.guide.grade, found.fix ?? rule.guide.fix)
        return finding
      }
    }
  }

  private static func apply(_ options: RuleOptions, andWaiversOf design: Design, to found: [Finding]) -> [Finding] {
    var findings = found.compactMap(options.regraded)
    if let tolerances = Tolerances(design) {
      for index in findings.indices { findings[index].tolerance = tolerances.reason(toAccept: findings[index]) }
    }
    // The waivers of a rule that is off are not reported as unused: it might have had findings.
    let all = Waivers(design.graph, options).apply(to: findings) {
      guide(to: $0) != nil && !options.omitsWarnings(of: $0)
    }
    return all.prefix(findings.count) + all.dropFirst(findings.count).compactMap(options.regraded)
  }
}

/// Severity overrides for rules, and the date on which waivers are evaluated.
public struct RuleOptions: Equatable, Sendable {
  /// What becomes of one rule's findings.
  public enum Regrading: Equatable, Sendable {
    case off
    /// Its errors stay, and its warnings are dropped.
    case errorsOnly
    case grade(Grade)
  }
  private var regradings: [String: Regrading]
  /// The date to compare with `until`, as `YYYY-MM-DD`. If nil, no waiver expires.
  public var today: String?

  public init(_ regradings: [String: Regrading] = [:], today: String? = nil) {
    self.regradings = regradings
    self.today = today
  }

  public func isOff(_ code: String) -> Bool {
    if case .off? = regradings[code] { true } else { false }
  }

  /// True if the user has chosen the rule's severity.
  public func setsGrade(of code: String) -> Bool { regradings[code] != nil && regradings[code] != .errorsOnly }

  /// True if the rule is off, or reports only errors.
  public func omitsWarnings(of code: String) -> Bool { isOff(code) || regradings[code] == .errorsOnly }

  /// The codes of the rules that are switched off, in their order.
  public var off: [String] { regradings.keys.filter(isOff).sorted() }

  /// The finding with its configured severity; nil if its rule is off.
  package func regraded(_ finding: Finding) -> Finding? {
    var finding = finding
    if case .grade(let grade)? = regradings[finding.code] { finding.grade = grade }
    return isOff(finding.code) || omitsWarnings(of: finding.code) && finding.grade != .error ? nil : finding
  }
}
