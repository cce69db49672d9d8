import ProgressGraph
import Results
import Testing

/// Method: a stream job is so slow that its last lease expires, and the recovery redrives the parked record.
@Suite struct FencedJobTests {
  @Test(arguments: [1, 3])
  func `a job does not commit a record that was parked meanwhile`(deliveries: Int) throws {
    let design = try ResultDesign(
      """
      channels: {orders: {kind: topic, max_hold: 1m, max_deliveries: \(deliveries), dlq: true, redrive: stock}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        job: {kind: stream, trigger: orders, do: [{write: reserved}]}
      expect: {once: [reserved]}
      """)
    let run = try design.run(["{slow: job, at: 0s, by: 5m, for: 1h}"])
    #expect(run.passed && run.outcome == [.parked])
    #expect(run.requests.map(\.result) == [.parked])
  }
}
