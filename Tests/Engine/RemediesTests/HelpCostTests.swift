import Checking
import DesignRules
import LabEngine
import Remedies
import Results
import Synchronization
import Testing

/// The advice and the hint of a failed check cost a few times the check, also where a change makes runs very long.
///
/// Method: work is counted in the questions that it asks, each of which stands for at most 256 actions.
@Suite struct HelpCostTests {
  private static let relay = """
    channels:
      uploads: {product: sidekiq, redrive: support}
      scans: {product: sqs, dlq: true, redrive: support}
    nodes:
      app: {kind: client, do: [{send: uploads}]}
      sorter: {trigger: uploads, do: [{send: scans}]}
      scanner: {trigger: scans, do: [{effect: notice, key: id}]}
    expect: {once: [notice]}
    """
  private static let crowded = """
    channels:
      uploads: {product: bullmq, dlq: true, redrive: support, lease: 2m, max_waiting: 5}
    nodes:
      app: {kind: client, do: [{call: front, retry: 5, timeout: 1m}]}
      front: {work: idempotent, rate: 1/s, instances: 2, do: [{write: file}, {send: uploads}, {effect: fee, key: id}]}
      sorter: {trigger: {uploads: {batch: 10}}, engine: dbos, instances: 3, do: [{call: scanner, retry: 1, key: id}]}
      scanner: {work: idempotent, kind: function, do: [{write: scan, key: id}]}
    expect: {once: [file, fee, scan], ordered: [{uploads: id}]}
    """

  @Test(arguments: [relay, crowded])
  func `help is bounded by actions`(design: String) {
    let (loaded, options) = (Lab.load(Array(design.utf8), file: "g.yaml"), CheckOptions(rules: RuleOptions()))
    let asked = Atomic(0)
    let pace: @Sendable () -> Pace = {
      asked.add(1, ordering: .relaxed)
      return .goOn
    }
    var report = Lab.check(loaded, options) { _ in pace() }
    let ofCheck = asked.exchange(0, ordering: .relaxed)
    #expect(report.verdict(failOn: .error) == .fail)
    let rest = Lab.advise(onCheck: &report, of: loaded, options.run, pace: pace)
    let ofAdvice = asked.exchange(0, ordering: .relaxed)
    report.lookForFix(of: loaded, options, failOn: .error, within: rest, pace: pace)
    let ofHint = asked.load(ordering: .relaxed)
    #expect(ofAdvice > 0 && ofAdvice < 2_000 + 4 * ofCheck)
    #expect(ofHint > 0 && ofHint < 2_000 + 8 * ofCheck)
  }
}
