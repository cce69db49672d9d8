import GraphDrawing
import GraphFile
import ProgressGraph
import Screen
import Testing

/// Method: one design with a subscription and shared dead letters, read back from its diagram.
@Suite struct RealSystemDiagramTests {
  @Test func subscriptionsDeadLettersAndProductsAreDrawn() throws {
    let text = """
      channels: {events: {product: kafka}, jobs: {product: sqs, from: events, dlq: bad}, bad: queue}
      nodes:
        web: {kind: client, do: [{publish: events}]}
        audit: {trigger: {events: {dlq: bad}}, instances: 3, do: [{write: entry}]}
        search: {trigger: events, do: [{write: row}]}
        flow: {trigger: jobs, engine: durable_functions, do: [{effect: mail}]}
      """
    let diagram = Diagram(deploymentOf: try #require(GraphReader.decode(text, file: "a.yaml").graph))
    #expect(
      diagram.adjacencyList() == [
        "web -topic:events (kafka)-> audit", "web -topic:events (kafka)-> search", "web -topic:events (kafka)-> jobs",
        "audit -queue-> bad", "flow -queue-> bad", "jobs -queue-> flow",
      ])
    #expect(diagram.boxes.map(\.caption) == [nil, "service x3", nil, "durable_functions", "sqs", nil])
    #expect(draw(diagram, zoom: 3, glyphs: .ascii).boxes[3].width == "| durable_functions |".count)
  }
}
