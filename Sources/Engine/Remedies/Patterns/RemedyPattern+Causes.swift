import DesignRules
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results

/// Which patterns answer which cause of a failure, the usual one first.
extension RemedyPattern {
  private static let againstRepeats: [Self] = [.idempotencyKey, .inbox]
  private static let againstRaces: [Self] = [.uniqueInsert, .conditionalWrite]
  private static let againstSplitWork: [Self] = [.irreversibleStepLast, .uniqueInsert, .outbox, .storeThenReply]

  /// For the finding of a rule, which states its cause without a run.
  static func against(rule code: String) -> [Self] {
    guard let guide = RuleBook.guide(to: code) else { return [] }
    if guide.cause == .race { return againstRaces }
    if guide.cause == .splitWork { return [.outbox, .sweep] }
    if guide.cause == .repetition, guide.remedies.contains(.transaction) { return againstRepeats }
    if guide.anomalies == [.saga] { return [.irreversibleStepLast, .uniqueInsert, .outbox] }
    if guide.remedies.contains(.deadLetters) { return [.deadLetters] }
    let lacksStoredRequest = guide.remedies.contains(.queue) || guide.remedies.contains(.reorder)
    return lacksStoredRequest ? [.storeThenReply, .outbox] : []
  }

  static func against(_ run: Diagnosis) -> [Self] {
    let startsSecondRun = !run.nodes(repeating: .journaled).isEmpty
    let isRace = run.shows(.stale) || run.shows(.dup, .state, .diverge) && run.count(of: .held) > 0
    let isInterrupted = run.count(of: .crashed, .failed, .gaveUp) > 0
    let splitsWork = isInterrupted && run.shows(.lost, .partial, .saga, .stuck, .state, .orphan)
    let causes: [(applies: Bool, patterns: [Self])] = [
      (startsSecondRun, [.namedRun]), (isRace, againstRaces), (!isRace && run.repeatsWorkByDesign, againstRepeats),
      (run.isPoisoned && run.shows(.stuck, .lost), [.deadLetters]), (splitsWork, againstSplitWork),
      (run.unsweptRow != nil, [.claimAndSweep]), (run.showsUnfinishedWork, [.sweep]),
    ]
    return causes.filter(\.applies).flatMap(\.patterns)
  }
}

extension Diagnosis {
  /// True if a retry or a redelivery has repeated an effect, and no setting that is too short is to blame.
  fileprivate var repeatsWorkByDesign: Bool {
    let outlastsLease = count(of: .leaseExpired, .lockExpired) > 0 && count(of: .crashed, .paused) == 0
    return shows(.dup) && !outlastsLease && count(of: .storedAgain, .rewound) == 0
      && !anomalies.contains(where: \.isForgotten)
  }
}
