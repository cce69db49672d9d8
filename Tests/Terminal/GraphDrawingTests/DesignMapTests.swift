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
    let drawing = try #require(try map(Self.rides).whole(in: (126, 30), glyphs: .unicode))
    let text = drawing.text().joined(separator: "\n")
    for part in ["gateway[3]", "→ trips 2s", "3s, retry 2", "1s, retry 1", "authorize", "no key", "kafka"] {
      #expect(text.contains(part), "\(part) in\n\(text)")
    }
    #expect(!text.contains("service") && DrawingChecker.complaints(about: drawing).isEmpty)
    for (link, route) in zip(drawing.diagram.links, drawing.routes) {
      let line = drawing.lines[link.from][route.points[0].y - drawing.boxes[link.from].y - 1]
      #expect(line.text.contains(link.channel == nil ? drawing.diagram.boxes[link.to].title : link.label))
    }
  }

  @Test(arguments: GlyphSet.allCases) func `they are all visible at 120 columns`(glyphs: GlyphSet) throws {
    let drawing = try #require(try map(Self.rides).whole(in: (92, 18), glyphs: glyphs))
    #expect(DrawingChecker.complaints(about: drawing).isEmpty)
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
    let drawing = try map(text).drawing(zoom: 2, glyphs: .unicode, within: (70, 16))
    #expect(drawing.fits((70, 16)) && DrawingChecker.complaints(about: drawing).isEmpty)
  }
}
