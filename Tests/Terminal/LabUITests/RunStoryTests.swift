import Foundation
import LabEngine
import LabTesting
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

/// Method: the stories of the library's scenarios, against what their files declare and describe.
@Suite struct RunStoryTests {
  private static let designs = Sweep.sample(Repository.designs)

  private func graph(_ name: String) throws -> Graph? {
    let text = try String(contentsOfFile: Repository.path("Graphs/\(name)"), encoding: .utf8)
    return Lab.load(Array(text.utf8), file: "design.yaml").graph
  }

  private func session(_ graph: Graph, _ scenario: String) throws -> LabSession {
    LabSession(graph, try #require(Lab.plan(graph, scenario: scenario, faults: [])), RunOptions())
  }

  @Test(arguments: [
    (
      "checkout/choreographed-outbox", "shipping-is-down-for-ten-minutes",
      ["ship is down for 10m", "payments stores", "waits in payments for 10m", "to ship again, 14 times", "shipment"]
    ),
    ("retry-storm/ask-again", "search-stops", ["pauses", "times out", "search 4 times", "receives 24/s"]),
    ("three-logs/cheap", "the-leader-goes-before-its-followers-came", ["with 1 copy", "truncates the last copy"]),
    ("three-logs/cheap", "the-last-replica-standing", ["with 3 copies"]),
    ("three-logs/cheap", "one-disk-is-lost", ["with 1 copy", "no copy of the record is left"]),
  ])
  func `a story has the facts of its scenario, in order`(design: String, scenario: String, facts: [String]) throws {
    let lines = Story(try session(#require(try graph(design + ".yaml")), scenario).explainRun()).lines.map(\.text)
    let positions = facts.compactMap { fact in lines.firstIndex { $0.contains(fact) } }
    #expect(positions.count == facts.count && positions == positions.sorted(), "\(lines)")
  }

  @Test func `a sweep is told for the request that it rescues`() throws {
    let graph = try #require(try graph("job-table/claim-and-watchdog.yaml"))
    var plan = RunPlan.calm(of: graph)
    plan.faults = [try LabSession(graph, plan, RunOptions()).fault(written: "{crash: worker, before: archive}")]
    plan.load.count = 3
    plan.load.same = []
    let text = Story(LabSession(graph, plan, RunOptions()).explainRun()).lines.map(\.text).joined(separator: "; ")
    #expect(text.contains(/running.*crashes.*scans job.*to done/) && !text.contains("api-3"), "\(text)")
  }

  @Test func `only work that is done survives, and it waits only where the map has it`() {
    Law.check(Self.designs, minimumPercent: 50) { name in
      let graph = try #require(try graph(name))
      for scenario in graph.scenarios where scenario.load.count < 100 {
        var session = try session(graph, scenario.name)
        let story = Story(session.explainRun())
        let context: Comment = "\(scenario.name): \(story.lines.map(\.text))"
        #expect(!story.lines.isEmpty && story.lines.allSatisfy { $0.step <= session.history.tip }, context)
        #expect(zip(story.lines, story.lines.dropFirst()).allSatisfy { $0 != $1 }, context)
        if story.title.contains("survive") { #expect((scenario.outcome ?? []).allSatisfy { $0 == .orphan }, context) }
        for line in story.lines where line.text.hasPrefix("the message waits in") {
          guard case .channel? = line.place, let place = line.place else { continue }
          session.go(to: line.step)
          #expect(session.moment[place].inHand > 0 || session.moment[place].health != .up, context)
        }
      }
      return graph.scenarios.contains { $0.load.count < 100 } ? .checked : .skipped("no small scenario")
    }
  }
}
