import EngineTesting
import LabEngine
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Testing

/// Method: thousands of places with an edge each. What looks through all edges for every place, or through all places
/// for every step, does not come to its end here in any time that a person would wait.
@Suite struct LargeGraphTests {
  @Test func everyPlaceOfALargeGraphKnowsItsLinks() throws {
    let count = 4_000
    let callers = (0..<count).map { "  n\($0): {do: [{call: hub}]}" }.joined(separator: "\n")
    let (_, graph) = try graph(
      "name: large\nnodes:\n  web: {kind: client, do: [{call: n0}]}\n  hub: {do: [{write: row}]}\n\(callers)")
    let plan = try #require(Lab.plan(graph, scenario: nil, faults: []))
    let session = LabSession(graph, plan, RunOptions(logs: .ideal))
    func links(_ name: String, _ label: String) throws -> String? {
      let node = try #require(graph.node(named: name))
      return session.moment[.node(node)].facts.first { $0.label == label }?.value
    }
    #expect(try links("n0", "from") == "web (rpc)")
    #expect(try links("n\(count - 1)", "to") == "hub (rpc)")
    #expect(try links("hub", "from")?.split(separator: ",").count == count)
  }
}
