import GraphNodes
import LabEngine
import LabTesting
import ProgressGraph
import Properties
import Testing

/// A log whose clock has stopped still has to confirm appends, whatever it had in flight when it stopped.
struct QuietLogTests {
  /// Method: the outage of one topic's replica delays the appends to the other topics, until these have gone quiet.
  @Test(arguments: Array(stride(from: 15_000, through: 20_000, by: 250)))
  func `a healthy Kafka topic is not stuck after the outage of another`(milliseconds: Int) throws {
    let text = try #require(TextFile.read(Repository.path("Benchmarks/graphs/rides.yaml")))
    let deployment = Deployment(try #require(Lab.load(Array(text.utf8), file: "rides.yaml").graph), logs: .replicated)
    let crash = "{crash: trip-events/log/1, at: 409ms, restart: \(milliseconds)ms}"
    let faults = Lab.read(faults: [crash], in: deployment.graph, as: "--fault").faults
    var run = Execution(deployment, load: deployment.graph.usualLoad, faults: faults, seed: 1)
    run.finish()
    #expect(faults.count == 1 && run.unstruck.isEmpty)
    #expect(!run.judgement.outcome.contains(.stuck))
  }
}
