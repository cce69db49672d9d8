import Foundation
import GraphDrawing
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabGraph
@testable import LabUI

/// Method: two designs of the library under the outage that the lab chooses, judged by the cells of the screen.
@Suite struct PairTests {
  private static let pairs = [
    ("checkout/sync-chain", "checkout/choreographed-outbox"), ("checkout/queue-entry", "checkout/durable-orchestrator"),
    ("marketplace/saga-in-memory", "marketplace/durable-saga"),
    ("trip-booking/events-that-take-back", "trip-booking/try-and-undo"),
  ]

  private static func lab(_ pair: (String, String)) throws -> (state: AppState, session: LabSession) {
    var sessions = try [pair.0, pair.1].map { name in
      let text = try String(contentsOfFile: Repository.path("Graphs/\(name).yaml"), encoding: .utf8)
      let graph = try #require(Lab.load(Array(text.utf8), file: name).graph)
      return LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal))
    }
    let outage = try #require(sessions[0].outage(sharedWith: sessions[1]) { .goOn })
    sessions[0].start(outage.plan)
    var state = AppState(
      graph: sessions[0].graph, file: pair.0, seed: 1, history: sessions[0].history, moment: sessions[0].moment,
      glyphs: .unicode, width: 80, height: 24)
    _ = update(&state, .beside(Counterpart(sessions[1], file: pair.1, following: sessions[0])))
    return (state, sessions[0])
  }

  @Test(arguments: Sweep.table(pairs)) func equalNamesShareAColumnAndNoLineCrossesABox(own: String, other: String)
    throws
  {
    var state = try Self.lab((own, other)).state
    for (width, height) in [(40, 10), (60, 16), (80, 24), (120, 35), (160, 48)] {
      _ = update(&state, .input(.resized(width: width, height: height)))
      let maps = try #require(state.split?.stack?.maps)
      let designs = try #require(state.split?.counterpart.designs)
      let screen = state.text
      for (map, design) in zip(maps, designs) {
        #expect(map.boxes.contains { $0.place == design.faulted.first }, "\(screen)")
        for (place, area) in map.boxes {
          #expect(screen.contains(design.graph.name(of: place)) && area.maxX <= width, "\(screen)")
          let twin = maps[0].boxes.first { designs[0].name(of: $0.place) == design.name(of: place) }
          #expect(twin == nil || twin?.area.x == area.x, "\(screen)")
          let cells = map.wires.filter { $0.link.from != place }.flatMap { $0.wire.route.cells() }
          #expect(!cells.contains { area.contains($0) }, "\(screen)")
        }
      }
    }
  }

  @Test func playingFillsAndDrainsTheQueueInTenToTwentySeconds() throws {
    let (state, session) = try Self.lab(Self.pairs[0])
    var backlogs: [Int] = []
    var length = 0
    for (milliseconds, frame) in Recording(session, on: state) {
      length = milliseconds
      let count = frame.lines().compactMap { $0.firstMatch(of: /■ (\d+) waiting/) }.last.flatMap { Int($0.1) }
      if let count, count != backlogs.last { backlogs.append(count) }
    }
    #expect((10_000...20_000).contains(length))
    let peak = try #require(backlogs.max().flatMap(backlogs.firstIndex))
    // The outage lasts 30s, with a request every 2s.
    #expect(backlogs.starts(with: 0...15) && backlogs.last == 0 && backlogs.count - peak > 10, "\(backlogs)")
  }

  @Test func thePictureIsPlainASCIIWhereItHasToBe() throws {
    var (state, session) = try Self.lab(Self.pairs[0])
    state.glyphs = .ascii
    session.go(before: LabSession.sharedOutage.upperBound)
    _ = update(&state, .session(session.history, session.moment))
    let picture = state.frame().lines().dropLast(2).joined(separator: "\n")
    #expect(picture.contains("#####") && picture.allSatisfy { $0.isASCII && $0 != "?" }, "\(picture)")
  }

  /// In this design a request is done when it has shipped, and the trace says when that is.
  @Test func noRequestCountsAsDoneBeforeItsLastEffect() throws {
    let split = try #require(Self.lab(Self.pairs[0]).state.split)
    let shipments = split.other.history.events.filter { $0.verb == .did && $0.subject == .name("shipment") }
    try #require(shipments.count == 30)
    for (earlier, event) in shipments.enumerated() {
      let counts = try #require(split.counterpart.designs[1].tally.counts(at: event.step - 1))
      #expect((earlier - 1...earlier).contains(counts[.done]))
    }
  }
}
