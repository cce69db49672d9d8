import GraphFile
import ProgressGraph
import Testing

@testable import GraphDrawing

/// Method: the conditions that the map writes before the steps of one box.
@Suite struct StepConditionTests {
  @Test(arguments: [
    ("{timeout: [{write: a}, {write: b}], refused: [{write: c}]}", ["", "on timeout:", "", "on refused:"]),
    ("[{write: a}, {write: b}]", ["", "on error:", ""]),
  ])
  func `each entry of on_error has a label`(entries: String, labels: [String]) throws {
    let text = "nodes: {shop: {do: [{call: pay, on_error: \(entries)}]}}"
    let graph = try #require(GraphReader.decode(text, file: "a.yaml").graph)
    #expect(Diagram(mapOf: graph).boxes[0].steps.map(\.condition) == labels)
  }

  @Test func `items and turns show their field`() throws {
    let text = "nodes: {shop: {do: [{each: 2, by: part, do: []}, {loop: 2, by: turn, choose: {done: []}}]}}"
    let graph = try #require(GraphReader.decode(text, file: "a.yaml").graph)
    #expect(Diagram(mapOf: graph).boxes[0].steps.map(\.object) == ["of 2 by part", "or skip by turn"])
  }
}
