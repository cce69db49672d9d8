import GraphDrawing
import GraphFile
import ProgressGraph
import Screen
import Testing

/// Method: a design of real size is fitted to the panes of common screens, and the checker reads each drawing back.
@Suite struct DesignMapTests {
  private static let rides = """
    nodes:
      rider-app: {kind: client, do: [{call: gateway, retry: 2, timeout: 3s}]}
      gateway: {team: edge, instances: 3, do: [{call: auth}, {call: trips, timeout: 2s}]}
      auth: {team: edge, instances: 2, do: [{read: sessions}]}
      trips:
        team: trips
        instances: 2
        do:
          - call: pricing
          - call: risk
          - call: payments.hold
          - write: trip
          - publish: trip-events
      pricing: {team: market, do: [{call: maps}, {call: surge}]}
      surge: {team: market, do: [{read: demand}]}
      maps: {kind: external, latency: 80ms}
      risk: {team: money, latency: 40ms, do: [{read: scores}]}
      payments:
        team: money
        handlers:
          hold: [{call: stripe, retry: 1}, {write: hold}]
          trip-ends: [{effect: capture}, {publish: money-events}]
      stripe: {kind: external, latency: 200ms, do: [{effect: authorize}]}
      dispatch:
        team: market
        trigger: trip-events
        do: [{call: locations}, {write: assignment}, {send: pushes}, {publish: trip-ends}]
      locations: {team: market, do: [{read: drivers}]}
      notifier: {team: growth, kind: function, trigger: pushes, do: [{effect: push}]}
      ledger: {team: money, trigger: money-events, do: [{write: entry}, {send: payouts}]}
      payout: {team: money, trigger: payouts, do: [{effect: transfer}]}
      receipts: {team: growth, trigger: money-events, do: [{effect: email}]}
      analytics: {team: data, trigger: [trip-events, money-events], do: [{write: fact}]}
    channels:
      trip-events: {kind: topic, product: kafka}
      trip-ends: {kind: topic, product: kafka}
      money-events: {kind: topic, product: kafka}
      pushes: {kind: queue, product: sqs}
      payouts: {kind: queue, product: sqs}
    expect: {once: [authorize, capture, transfer, trip]}
    """

  private func map(_ text: String) throws -> Arrangement {
    Arrangement(Diagram(mapOf: try #require(GraphReader.decode(text, file: "a.yaml").graph)))
  }

  @Test func `seventeen nodes show their steps, timeouts and retries at 160 columns`() throws {
    let drawing = try #require(try map(Self.rides).whole(in: (158, 28), glyphs: .unicode))
    let text = drawing.text().joined(separator: "\n")
    for part in ["gateway[3]", "→ trips 2s", "3s, retry 2", "1s, retry 1", "authorize", "no key", "kafka"] {
      #expect(text.contains(part), "\(part) in\n\(text)")
    }
    #expect(!text.contains("service") && DrawingChecker.complaints(about: drawing).isEmpty)
    try #require(drawing.zoom == 2)
    for (link, route) in zip(drawing.diagram.links, drawing.routes) {
      let line = drawing.lines[link.from][route.points[0].y - drawing.boxes[link.from].y - 1]
      #expect(line.text.contains(link.channel == nil ? drawing.diagram.boxes[link.to].title : link.label))
    }
  }

  @Test(arguments: GlyphSet.allCases) func `they are all visible at 120 columns`(glyphs: GlyphSet) throws {
    let drawing = try #require(try map(Self.rides).whole(in: (118, 17), glyphs: glyphs))
    #expect(DrawingChecker.complaints(about: drawing).isEmpty)
  }

  @Test(arguments: [(158, 28), (118, 17), (200, 50)])
  func `no name is cut, and no two boxes touch`(width: Int, height: Int) throws {
    let drawing = try #require(try map(Self.rides).whole(in: (width, height), glyphs: .unicode))
    #expect(drawing.boxes.indices.allSatisfy { drawing.title(of: $0).hasPrefix(drawing.diagram.boxes[$0].title) })
    #expect(!drawing.boxes.contains { upper in drawing.boxes.contains { $0.x == upper.x && $0.y == upper.maxY } })
  }

  @Test func `the branches of a choice read as alternatives`() throws {
    let text = "nodes: {a: {do: [{choose: {x: [{effect: one}, {effect: two}], y: [{effect: three}]}}]}}"
    let lines = try map(text).drawing(zoom: 2, glyphs: .unicode, within: (80, 20)).lines[0].filter { $0.role == .step }
    #expect(lines.map(\.text) == ["choose one", " either one", "  then two", " or three"])
  }

  @Test func `a narrow, tall pane turns the drawing`() throws {
    let drawing = try #require(try map(Self.rides).whole(in: (70, 50), glyphs: .unicode))
    #expect(drawing.isTopDown && DrawingChecker.complaints(about: drawing).isEmpty)
  }

  @Test func `a small design has full steps, straight queues and no box for dead letters`() throws {
    let text = """
      channels: {jobs: {product: sqs, dlq: true}}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{send: jobs}]}
        pay: {trigger: jobs, do: [{effect: charge, key: order_id}]}
      expect: {once: [charge]}
      """
    let drawing = try #require(try map(text).whole(in: (126, 30), glyphs: .unicode))
    let painted = drawing.text().joined(separator: "\n")
    for part in ["call shop", "─1s, retry 2─", "═jobs (sqs)═", "effect charge", "key order_id"] {
      #expect(painted.contains(part), "\(part) in\n\(painted)")
    }
    #expect(!painted.contains("no key") && drawing.routes.allSatisfy { $0.points.count == 2 })
    #expect(drawing.diagram.boxes.map(\.deadLetters.count) == [0, 0, 1])
  }

  @Test func `the consumers of a topic spread over later columns where theirs is too tall`() throws {
    let consumers = (1...8).map { "  c\($0): {trigger: events, do: [{write: row}]}\n" }.joined()
    let text = """
      nodes:
        web: {kind: client, do: [{publish: events}]}
        first: {trigger: events, do: [{call: second}]}
        second: {do: [{call: third}]}
      \(consumers)
      """
    let drawing = try map(text).drawing(zoom: 2, glyphs: .unicode, within: (70, 20))
    #expect(drawing.fits((70, 20)) && DrawingChecker.complaints(about: drawing).isEmpty)
  }
}
