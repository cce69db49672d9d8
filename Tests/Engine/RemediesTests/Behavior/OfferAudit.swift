import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Holds what `fix` and advice offer to the `BehaviorJudge`, and counts the remedies.
struct OfferAudit: CustomStringConvertible {
  /// An edited design, and what the product says that it changes.
  struct Offer {
    let text: String
    var declared: [BehaviorChange] = []
  }

  private(set) var fixes = 0
  private(set) var advice = 0
  private var declaring = 0
  private var comparedRuns = 0

  var description: String {
    "\(fixes) offers of fix and \(advice) of advice in \(comparedRuns) pairs of runs; \(declaring) declare a change"
  }

  mutating func expectSameBehavior(in plan: FixPlan, for loaded: LoadedGraph) {
    guard let report = plan.report else { return }
    let offers = plan.offers.map { Offer(text: $0.text, declared: $0.behaviorChanges) }
    #expect(Self.isRanked(offers), "a remedy that changes behaviour is not last:\n\(offers.map(\.text).joined())")
    fixes += expectSameBehavior(of: offers, for: loaded, report, from: "fix")
  }

  mutating func expectSameBehavior(
    of advised: [(violation: Int, draft: Draft)], in report: GraphReport, for loaded: LoadedGraph
  ) {
    let offers = advised.map { position, draft in
      let declared = report.search?.violations[position].advice?.behaviorChanges ?? []
      return Offer(text: String(decoding: draft.bytes, as: UTF8.self), declared: declared)
    }
    advice += expectSameBehavior(of: offers, for: loaded, report, from: "advice")
  }

  /// True if those that declare a change come last.
  static func isRanked(_ offers: [Offer]) -> Bool {
    offers.drop(while: \.declared.isEmpty).allSatisfy { !$0.declared.isEmpty }
  }

  /// The differences that no remedy may have, and those that this one does not declare.
  static func violations(by offer: Offer, _ judge: BehaviorJudge) -> [BehaviorJudge.Difference]? {
    let edited = load(offer.text)
    guard let graph = edited.graph else { return nil }
    return judge.differences(in: graph, checked: coverage(of: edited)).filter { difference in
      !offer.declared.contains { change in
        switch (difference.kind, change) {
        case (.changedAnswer, .changesAnswer), (.unreachableStep, .disablesSteps): true
        default: false
        }
      }
    }
  }

  private static func coverage(of loaded: LoadedGraph) -> GraphReport {
    var options = CheckOptions(run: idealLogs)
    options.isTraced = false
    options.studiesOutages = false
    return Lab.check(loaded, options)
  }

  /// Returns how many were judged.
  private mutating func expectSameBehavior(
    of offers: [Offer], for loaded: LoadedGraph, _ report: GraphReport, from source: String
  ) -> Int {
    guard !offers.isEmpty, let graph = loaded.graph, let judge = BehaviorJudge(graph, checked: report) else { return 0 }
    let original = String(decoding: Draft(loaded)?.bytes ?? [], as: UTF8.self)
    for offer in offers {
      let found = Self.violations(by: offer, judge)?.map { "\($0.kind) `\($0.subject)`: \($0.evidence)" }
      let problems = (found ?? ["it does not load"]) + offer.declared.filter(\.rulesOut).map(\.sentence)
      // One issue each, so that an exception for one difference hides no other.
      for problem in problems {
        Issue.record("\(source) for \(loaded.file):\n\(problem)\n# before\n\(original)# after\n\(offer.text)")
      }
    }
    declaring += offers.count { !$0.declared.isEmpty }
    comparedRuns += offers.count * judge.runCount
    return offers.count
  }
}
