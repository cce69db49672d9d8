import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// Method: edits by hand against one entry of a small design, each with what the review has to say of it.
@Suite struct EditReviewTests {
  /// `order` can happen twice, and so can `charge`.
  private static let shop = """
    expect: {once: [charge, order, mail]}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}, {call: post}]}
      post: {do: [{effect: mail, key: id}]}
      pay: {do: [{effect: charge}]}
    """
  private static let keyed = shop.replacing("order}", with: "order, key: id}")

  private func checked(_ text: String, rules: RuleOptions? = nil) -> FailureComparison.Version {
    var options = CheckOptions(run: idealLogs, rules: rules)
    options.offersTolerances = true
    let loaded = load(text)
    var report = Lab.check(loaded, options)
    report.addBlames(of: loaded, idealLogs) { .goOn }
    return (loaded, report)
  }

  private func review(_ edited: String, stoppedEarly: Bool = false) throws -> EditReview {
    var old = checked(Self.shop)
    if stoppedEarly { old.check.search?.rounds.leave(.shortFaults, because: .failure) }
    let entry = try #require(old.check.numberedEntries.first { $0.lead.subject == "order" })
    return EditReview(of: checked(edited), ending: entry, of: old, idealLogs, failOn: .error) { .goOn }
  }

  @Test(arguments: [false, true]) func `the other entries may stay`(stoppedEarly: Bool) throws {
    let review = try review(Self.keyed, stoppedEarly: stoppedEarly)
    #expect(review.remaining.isEmpty && review.added.isEmpty)
  }

  @Test func `an entry that has only moved remains`() throws {
    let review = try review("# One line more.\n" + Self.shop.replacing("charge}", with: "charge, key: id}"))
    #expect(review.remaining.map(\.subject) == ["order"] && review.added.isEmpty)
  }

  @Test(arguments: [false, true]) func `a new failure is added, however far the old check came`(stoppedEarly: Bool)
    throws
  {
    let review = try review(Self.keyed.replacing("mail, key: id", with: "mail"), stoppedEarly: stoppedEarly)
    #expect(review.remaining.isEmpty && review.added.map(\.subject) == ["mail"])
  }

  @Test(arguments: [false, true]) func `a known failure by a fault of a new part is added`(stoppedEarly: Bool) throws {
    let edited = Self.keyed.replacing("{call: pay}", with: "{call: relay}") + "\n  relay: {do: [{call: pay}]}"
    #expect(try review(edited, stoppedEarly: stoppedEarly).added.contains { $0.subject == "charge" })
  }

  @Test func `a finding that has lost one of its names remains`() throws {
    let text = """
      expect: {once: [order]}
      channels: {jobs: {kind: queue, dlq: true, redrive: shop}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        shop: {trigger: jobs, do: [{write: order}, {effect: mail}]}
      """
    let old = checked(text, rules: RuleOptions())
    let entry = try #require(old.check.numberedEntries.first { $0.lead.code == "HW202" })
    let new = checked(text.replacing("write: order", with: "write: order, key: id"), rules: RuleOptions())
    let review = EditReview(of: new, ending: entry, of: old, idealLogs, failOn: .error) { .goOn }
    #expect(review.remaining.map(\.code) == ["HW202"] && review.added.isEmpty)
  }

  @Test func `a known failure that now needs no fault is added`() throws {
    let review = try review(Self.keyed.replacing("{call: pay}", with: "{call: pay}, {call: pay}"))
    #expect(review.added.contains { $0.subject == "charge" && $0.cause == .noFault })
  }
}
