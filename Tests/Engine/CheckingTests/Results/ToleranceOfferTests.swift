import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// Method: the offered entries are written into the text of the design, which is then searched again.
@Suite struct ToleranceOfferTests {
  private static let jobs = ResultDesign.queued(
    "do: [{call: pay}]", queue: "max_deliveries: 4", rest: "expect: {once: [charge], tolerate: []}")

  private static let twoReaders = """
    channels:
      orders: {kind: queue, lease: 10s, max_deliveries: 4}
      mails: {kind: queue, lease: 10s, max_deliveries: 4}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{tx: [{write: order, key: id}, {send: orders}, {send: mails}]}]}
      worker:
        handlers:
          orders: [{effect: parcel, key: id}]
          mails: [{effect: mail, key: id}]
    expect: {once: [order, parcel, mail], all_or_none: [[order, parcel], [order, mail]], tolerate: []}
    """

  private static let stuckRow = """
    rows: {job: {by: id, states: [queued, done]}}
    channels: {jobs: {kind: queue, lease: 10s, max_deliveries: 4}}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{tx: [{write: job, from: [missing], to: queued, else: [{stop: known}]}, {send: jobs}]}]}
      worker: {trigger: jobs, do: [{effect: report, key: id}, {write: job, to: done}]}
    expect: {ends: {job: [done]}, tolerate: []}
    """

  private static let options = {
    var options = CheckOptions(run: ResultDesign.options)
    options.offersTolerances = true
    options.isTraced = false
    return options
  }()

  private static func offering(_ text: String, after edit: (inout GraphReport) -> Void = { _ in }) throws -> GraphReport
  {
    let loaded = try ResultDesign(text).loaded
    var report = Lab.check(loaded, options)
    edit(&report)
    report.offerTolerances(of: loaded, options) { .goOn }
    return report
  }

  private static func failures(of text: String, with offers: [ToleranceOffer]) throws -> Set<FailureID> {
    let entries = offers.map { offer in
      let under = "under: [\(offer.under.map(\.rawValue).joined(separator: ", "))]"
      let keys = [offer.anomaly.map { "anomaly: \($0.rawValue)" }, offer.subject.map { "of: \($0)" }, under]
      return "{\(keys.compactMap(\.self).joined(separator: ", ")), because: rare}"
    }
    let edited = text.replacing("tolerate: []", with: "tolerate: [\(entries.joined(separator: ", "))]")
    let search = try #require(Lab.check(try ResultDesign(edited).loaded, options).search)
    return Set(search.violations.map(\.failure))
  }

  @Test(arguments: [jobs, twoReaders, stuckRow])
  func `an offered line removes its failure, and all of them remove all`(text: String) throws {
    let problems = try Self.offering(text).problems.filter { $0.violation != nil }
    try #require(!problems.isEmpty)
    for problem in problems {
      let failure = try #require(problem.violation?.failure)
      try #require(!problem.toleranceOffers.isEmpty, "\(failure)")
      #expect(try !Self.failures(of: text, with: problem.toleranceOffers).contains(failure))
    }
    #expect(try Self.failures(of: text, with: problems.flatMap(\.toleranceOffers)) == [])
  }

  @Test func `an offer leaves the failure of another run`() throws {
    let violations = try #require(Self.offering(Self.twoReaders).search?.violations)
    let offer = try #require(violations.first { $0.failure == FailureID(.saga, "order, mail") }?.offer)
    // `of: order` comes first, and would accept both groups.
    #expect(offer.subject == "mail")
    #expect(try Self.failures(of: Self.twoReaders, with: [offer]).contains(FailureID(.saga, "order, parcel")))
  }

  @Test(arguments: [true, false])
  func `the offer names every rare fault, also if the search stopped early`(isComplete: Bool) throws {
    let report = try Self.offering(Self.jobs) { $0.search?.isComplete = isComplete }
    let offer = ToleranceOffer(anomaly: .lost, subject: "jobs", under: [.longOutage, .fault(.poison)])
    #expect(report.search?.violations.map(\.offer) == [offer])
  }

  @Test func `a long outage is not offered if a short one in its place does the same`() throws {
    let short = Self.jobs.replacing("max_deliveries: 4", with: "max_deliveries: 4, backoff: 1s, max_backoff: 1s")
    let loaded = try ResultDesign(short).loaded
    // This report has only a run with a long outage, as after a round that tries no other lengths.
    var report = try Self.offering(Self.jobs) { report in
      let outage = report.search?.violations[0].ways.first { $0.way.kind == .outage }
      if let outage { report.search?.violations[0].show(outage) }
      report.search?.violations[0].ways = []
    }
    try #require(report.search?.violations[0].offer != nil)
    try #require(report.search?.violations[0].cause == .longOutage)
    report.offerTolerances(of: loaded, Self.options) { .goOn }
    #expect(report.search?.violations[0].offer == nil)
  }

  /// A delay of 5 s and a hold also let the second webhook overtake the first. No run of the search has both.
  @Test func `a tolerance that leaves its failure is not offered`() throws {
    let report = try Self.offering(
      """
      rows: {payment: {by: id, states: [created, processing, paid], initial: created}}
      nodes:
        provider:
          kind: client
          do: [{call: shop.processing, timeout: 5s, retry: 3}, {call: shop.succeeded, timeout: 5s, retry: 3}]
        shop:
          instances: 2
          handlers:
            processing: [{write: payment, to: processing}]
            succeeded: [{write: payment, to: paid}, {effect: receipt, key: id}]
      expect: {implies: [{if: receipt, then: {payment: paid}}]}
      """)
    try #require(report.search?.violations.first?.needsRareFault == true)
    #expect(report.search?.violations.compactMap(\.offer) == [])
  }

  @Test func `a check that offers nothing keeps no ways`() throws {
    var options = Self.options
    (options.offersTolerances, options.isFinal) = (false, true)
    let violations = try #require(Lab.check(try ResultDesign(Self.jobs).loaded, options).search?.violations)
    #expect(violations.map(\.ways) == [[]])
  }

  @Test func `an offer also accepts what is reported with its failure`() throws {
    let design = try ResultDesign(
      """
      horizon: 1h
      channels: {orders: {kind: topic, key: id}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{tx: [{write: order}, {publish: orders}]}]}
        reader: {trigger: orders, do: [{write: copy, key: id}]}
      expect: {once: [order, copy], all_or_none: [[order, copy]]}
      """)
    var report = design.check()
    report.offerTolerances(of: design.loaded, CheckOptions(run: ResultDesign.options)) { .goOn }
    #expect(report.problems.first { $0.code == "STUCK" }?.toleranceOffers.map(\.anomaly) == [.stuck, .saga])
  }
}
