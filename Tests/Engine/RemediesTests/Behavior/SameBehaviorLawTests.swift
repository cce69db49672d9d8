import Checking
import DesignRules
import LabEngine
import LabTesting
import Primitives
import Results
import Testing

@testable import Remedies

/// Method: every remedy that `fix` or advice offers for a broken design goes to the `BehaviorJudge`.
///
/// In CI, the library's remedies reach the judge through `HarmlessRemedyTests` and `AppliedAdviceTests`, which search
/// for them anyway.
@Suite struct SameBehaviorLawTests {
  /// Of each search for fixes. The check before it may take twice as many.
  private static let mostRuns = 1_000
  private static let mostAdviceActions = 150_000
  private static let declinedCoupon: UInt64 = 484
  private static let stockOfTwo: UInt64 = 110

  @Test func `remedies keep what a random design does`() {
    let seeds = Sweep.designs(Sweep.isComplete ? 560 : 200, small: 3)
    audit(seeds.map { ("seed \($0)", RandomFirstDraft.text(seed: $0)) }, "random designs", minimumPercent: 60)
  }

  /// Only a repeat sells the stock out, so `work: idempotent` leaves the refusal unreached.
  @Test func `the random round does not use up the budget of a search for fixes`() throws {
    let loaded = load(RandomFirstDraft.text(seed: Self.stockOfTwo))
    let fix = try #require(plan(loaded, mostRuns: 2 * Self.mostRuns).fixes.first)
    #expect(fix.behaviorChanges.flatMap(\.lostSteps).count == 1)
    audit([("stock of two", RandomFirstDraft.text(seed: Self.stockOfTwo))], "stock of two", minimumPercent: 100)
  }

  @Test func `a coupon whose first use is declined is still debited only once`() throws {
    let loaded = load(RandomFirstDraft.text(seed: Self.declinedCoupon))
    let found = plan(loaded, mostRuns: 3 * Self.mostRuns)
    try #require(found.defects.contains { $0.code == "DUP" && $0.subject == "debit" })
    var audit = OfferAudit()
    audit.expectSameBehavior(in: found, for: loaded)
    #expect(audit.fixes > 0)
  }

  @Test func `remedies keep what a library design does`() throws {
    let paths = Sweep.isComplete ? library : ["naive-checkout.yaml"]
    audit(try paths.map { ($0, OddNames.withoutScenarios(try libraryText($0))) }, "library", minimumPercent: 30)
  }

  @Test func `remedies keep what a mutant does`() throws {
    let paths = Sweep.isComplete ? library : ["loyalty-points/by-message-id.yaml", "checkout/queue-entry.yaml"]
    // One mutant of each design, with the mistakes in turn: all of them would take several times as long.
    let mutants = try paths.map(LibraryMutant.all).filter { !$0.isEmpty }.enumerated().map { $1[$0 % $1.count] }
    audit(mutants.map { ($0.description, $0.text) }, "mutants", minimumPercent: 30)
  }

  private func audit(_ designs: [(name: String, text: String)], _ label: String, minimumPercent: Int) {
    let texts = Dictionary(designs.map { ($0.name, $0.text) }) { first, _ in first }
    var audit = OfferAudit()
    var cutSearches = 0
    Law.check(designs.map(\.name), minimumPercent: minimumPercent) { name in
      let loaded = Lab.load(Array(try #require(texts[name]).utf8), file: name)
      try #require(loaded.graph != nil)
      var options = CheckOptions(run: idealLogs, rules: RuleOptions())
      options.isTraced = false
      options.notesHarms = true
      var report = Lab.check(loaded, options) { $0.tried < 2 * Self.mostRuns ? .goOn : .stop }
      guard !report.isOpen else { return .skipped("its check is too long") }
      guard report.verdict(failOn: .error) == .fail else { return .skipped("the design passes") }

      let earlier = audit.fixes + audit.advice
      let plan = FixSearch.plan(
        for: loaded, FixRequest(run: idealLogs), checked: report, pace: { $0 < Self.mostRuns ? .goOn : .stop })
      if !plan.untried.isEmpty { cutSearches += 1 }
      audit.expectSameBehavior(in: plan, for: loaded)
      var budget = AdviceBudget(after: report)
      budget.left = Self.mostAdviceActions
      let advised = Lab.addAdvice(to: &report, of: loaded, idealLogs, within: &budget)
      audit.expectSameBehavior(of: advised, in: report, for: loaded)
      if plan.offers.isEmpty, advised.isEmpty { return .skipped("nothing is offered") }
      return audit.fixes + audit.advice > earlier ? .checked : .skipped("its runs are too long to compare")
    }
    print("law: \(label): \(audit); \(cutSearches) searches reached their bound")
    let minimum = max(1, designs.count * minimumPercent / 200)
    #expect(audit.fixes >= minimum && audit.advice >= minimum, "\(audit)")
  }
}
