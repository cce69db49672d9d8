import EngineTesting
import Foundation
import GraphNodes
import LabTesting
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching
@testable import Tracing

/// An engine's server, reliable calls and second starts. Each scenario states how often its effects happen, as reasoned
/// from docs/runtime.md.
@Suite struct WorkflowEngineTests {
  private static let folder = Repository.path("Tests/Fixtures/engines")
  private static let files = ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? ["missing"]).sorted()

  @Test(arguments: files) func `each scenario has its effects, and replays`(file: String) throws {
    let (loaded, design) = try graph(String(contentsOfFile: "\(Self.folder)/\(file)", encoding: .utf8))
    #expect(!design.scenarios.isEmpty)
    for scenario in design.scenarios {
      let plan = try #require(Lab.plan(design, scenario: scenario.name, faults: []))
      let run = try #require(Lab.run(loaded, plan, RunOptions()).scenarios.first)
      #expect(run.mismatches.isEmpty, "\(scenario.name)")
      #expect(run.unstruck.isEmpty && run.isComplete && !run.isEndless, "\(scenario.name)")
      let replay = Lab.replay(try #require(Lab.record(loaded, plan, RunOptions(), hashEvery: 1)))
      #expect(replay.replay?.difference == nil, "\(scenario.name)")
    }
  }

  @Test func `a handler named like a wait completes it for another entry point`() throws {
    let (loaded, _) = try graph(
      """
      nodes:
        web: {kind: client, do: [{call: order.place, key: id, retry: forever}]}
        boss: {kind: client, do: [{call: order.approved, key: id, retry: forever}]}
        order:
          engine: temporal
          dedup_window: forever
          handlers:
            place: [{reply: started}, {wait: approved}, {effect: parcel, key: id}]
            approved: [{reply: noted}]
      """)
    let report = Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal)))
    #expect(try #require(report.search).violations.isEmpty)
  }
}
