import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Properties
@testable import Remedies

/// Method: incidents that are written by hand, and which of them a price calls new.
@Suite struct RemedyPriceTests {
  @Test func `a failure is new at a node at which nothing failed before`() throws {
    let text = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{effect: mail}]}}"
    let graph = try #require(load(text).graph)
    let failures = graph.nodes.map { node in
      var outcome = RequestOutcome(result: .failed, told: .error, isAccepted: true)
      outcome.holder = node.handlers.first
      return Incident(.request(RequestReport(outcome, in: graph)), because: nil, run: RunSpecification(faults: []))
    }
    #expect(failures.atOtherPlaces(than: [failures[0]]) == [failures[1]])
  }
}
