import GraphFile
import GraphNodes
import LabEngine
import ProgressGraph
import Results
import Testing
import Tracing

@Suite struct ListedEventsTests {
  private static let design = """
    channels: {jobs: {kind: queue, dlq: true}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [{call: pay, retry: 1}, {write: order}]}
      pay: {do: [{effect: charge}]}
    """

  @Test(arguments: ["{crash: pay, after: work}", "{poison: worker/order}"])
  func `listed events are the trace without causes and attempts`(text: String) throws {
    let graph = try #require(GraphReader.decode(Self.design, file: "g.yaml").graph)
    let fault = try GraphReader.decodeFault(text, in: graph).get()
    let plan = try #require(Lab.plan(graph, scenario: nil, faults: [fault]))
    let deployment = Deployment(graph, logs: .ideal)
    var expected = Lab.execute(deployment, plan, RunOptions(), recording: true).trace
    for position in expected.indices {
      (expected[position].cause, expected[position].owner) = (nil, nil)
      expected[position].links = TraceEvent.Links()
    }
    #expect(Lab.execute(deployment, plan, RunOptions(), recording: true, linksCauses: false).trace == expected)
  }
}
