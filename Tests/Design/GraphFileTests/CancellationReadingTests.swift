import GraphFile
import ProgressGraph
import Testing

/// Method: a hotel with one way to book and one to cancel, each written in several ways.
@Suite struct CancellationReadingTests {
  private func text(book: String = "effect: room, key: id", cancel: String) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: hotel.book}, {call: hotel.cancel}, {call: flight}]}
      hotel: {handlers: {cancel: [{\(cancel)}], book: [{\(book)}]}}
      flight: {do: [{effect: seat, key: id}]}
    expect: {never: [DUP]}
    """
  }

  @Test func `it links both steps, and implies the compensation`() throws {
    let decoded = GraphReader.decode(text(cancel: "effect: freed, key: id, cancels: room"), file: "trip.yaml")
    let graph = try #require(decoded.graph)
    let room = try #require(graph.steps.first { $0.label == "room" })
    #expect(room.cancelledBy.map { graph[$0].label } == ["freed"])
    #expect(graph.expectations.compensatedBy.map { [graph[$0.effect], graph[$0.undoneBy]] } == [["room", "freed"]])
    #expect(graph.expectations.atMostOnce.map { graph[$0] } == ["freed"])
  }

  @Test(arguments: [
    ("key: id", "effect: freed, cancels: room", "cancels", "needs a `key`"),
    ("key: id", "effect: freed, key: uuid, cancels: room", "cancels", "is new each time"),
    ("key: id", "write: freed, key: id, version: v, cancels: room", "cancels", "exclude each other"),
    ("key: id", "effect: freed, key: id, cancels: rooom", "rooom", "did you mean `room`?"),
    ("key: id", "effect: freed, key: id, cancels: seat", "seat", "happens in `flight`"),
    ("key: id", "effect: freed, key: id, cancels: freed", "freed", "cannot cancel itself"),
    ("key: guest", "effect: freed, key: id, cancels: room", "guest", "cancels it by `id`"),
    ("when: late", "effect: freed, key: id, cancels: room", "{effect: room, when: late}", "has no key"),
  ])
  func `a mistake has its cause and its place`(_ book: String, _ cancel: String, _ place: String, _ cause: String) {
    let decoded = GraphReader.decode(text(book: "effect: room, " + book, cancel: cancel), file: "trip.yaml")
    #expect(decoded.diagnostics.map { decoded.source.text(in: $0.span) } == [place])
    #expect(decoded.diagnostics.allSatisfy { ($0.message + ($0.hint ?? "")).contains(cause) })
  }

  @Test func `a stream job cannot cancel`() {
    let text = """
      nodes:
        web: {kind: client, do: [{publish: trips}]}
        job: {kind: stream, trigger: trips, do: [{write: room, key: id}, {write: freed, key: id, cancels: room}]}
      """
    #expect(GraphReader.decode(text, file: "job.yaml").diagnostics.map(\.code) == ["HW031"])
  }
}
