import LabEngine
import ProgressGraph
import Results
import Testing
import Tracing

@testable import Reporting

/// A broken `always` says that an effect came without its precondition only if the run shows that.
@Suite struct PreconditionWordingTests {
  @Test(arguments: [
    ("{effect: parcel}, {effect: charge}", "`parcel` happened for web-1 without `charge`"),
    (
      "{effect: charge, undo: {effect: refund}}, {effect: parcel}, {fail: late}",
      "`parcel` holds for web-1 at a moment when `charge` does not"
    ),
  ])
  func `an early effect is told apart from an undone precondition`(steps: String, clause: String) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {work: durable, do: [\(steps)]}
      expect: {implies: [{if: parcel, then: charge, always: true}]}
      """
    let loaded = Lab.load(Array(text.utf8), file: "shop.yaml")
    let report = Lab.run(loaded, .calm(of: try #require(loaded.graph)), RunOptions())
    let anomaly = try #require(report.scenarios.flatMap(\.anomalies).first { $0.code == .state })
    let wording = AnomalyWording(code: .state, account: anomaly.account)
    #expect(wording.clause(subject: anomaly.subject, key: anomaly.key, count: 1) == clause)
  }
}
