import GraphFile
import GraphNodes
import Primitives
import ProgressGraph
import Properties
import Results
import Testing

@testable import LabEngine
@testable import Searching

/// When slowness is a long outage, for a single run and for the search
/// (docs/expectations-reference.md#accepting-a-risk).
@Suite struct SlownessTests {
  private func deploy(_ text: String) throws -> Deployment {
    Deployment(try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph), logs: .ideal)
  }

  @Test(arguments: [
    ("by: 2s, for: 1h", Cause.longOutage), ("by: 6s, for: 1h", .longOutage), ("by: 6s, for: 1s", .longOutage),
    ("by: 2s, for: 5001ms", .longOutage), ("by: 5s, for: 5s", .shortFault),
  ])
  func `slowness is long by either of its lengths`(lengths: String, cause: Cause) throws {
    let deployment = try deploy(
      """
      channels: {jobs: {kind: queue, lease: 10s, max_deliveries: 3}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{call: pay, timeout: 1s}, {effect: mail, key: id}]}
        pay: {do: [{read: card}]}
      expect: {once: [mail], tolerate: [{anomaly: LOST, under: [long_outage, poison], because: rare}]}
      """)
    let fault = try GraphReader.decodeFault("{slow: pay, \(lengths)}", in: deployment.graph).get()
    #expect(Cause(fault.kind) == cause)
    var run = Execution(deployment, load: deployment.graph.usualLoad, faults: [fault], seed: 1)
    run.finish()
    #expect(run.unstruck.isEmpty && run.judgement.violations.isEmpty)
  }

  @Test func `a short delay is also tried as a short fault`() throws {
    let deployment = try deploy(
      """
      nodes:
        web: {kind: client, do: [{call: pay, timeout: 1s, retry: 5}]}
        pay: {do: [{effect: charge}]}
      expect: {tolerate: [{under: [long_outage], because: rare}]}
      """)
    var options = SearchOptions(seed: 1)
    options.notesHarms = true
    var search = FaultSearch(deployment, options)
    search.run()
    let tried = search.tally.harms(in: deployment.graph).flatMap(\.run.faults).filter { $0.keyword == .slow }
    #expect(tried.contains { $0.text.hasSuffix("by: 1500ms, for: 5s}") && $0.cause == .shortFault }, "\(tried.texts)")
  }
}
