import Checking
import Foundation
import GraphDrawing
import LabEngine
import LabGraph
import LabTesting
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: real stories are opened and stepped through by key, and the numbers in boxes are read from the frame.
@Suite struct StoryMapTests {
  private static let designs: [String] = {
    let sample = Sweep.sample(Repository.designs, small: 1)
    return (sample + Sweep.table(["three-logs/cheap.yaml", "marketplace/saga-in-memory.yaml"])).withoutRepeats
  }()

  private func load(_ name: String) throws -> LoadedGraph {
    Lab.load(Array(try #require(TextFile.read(Repository.path("Graphs/" + name))).utf8), file: name)
  }

  @Test(arguments: Sweep.table(designs, small: 1))
  func `the map has the selected line at 80x24, and the whole story at 120x35`(name: String) throws {
    let loaded = try load(name)
    let graph = try #require(loaded.graph)
    for violation in Lab.check(loaded, CheckOptions()).search?.violations ?? [] {
      let plan = try #require(Lab.plan(of: violation, in: loaded))
      let lab = StoryLab(graph, plan, about: .anomaly(violation.code, subject: violation.subject))
      try walk(through: lab, "\(violation.code.rawValue) \(violation.subject)")
    }
    for scenario in graph.scenarios {
      try walk(
        through: StoryLab(graph, try #require(Lab.plan(graph, scenario: scenario.name, faults: []))), scenario.name)
    }
  }

  private func walk(through opened: StoryLab, _ run: String) throws {
    var lab = opened
    let path = lab.state.explainedPath
    #expect(!path.isEmpty, "\(run)")
    for (width, height) in [(80, 24), (120, 35)] {
      lab.send(.resized(width: width, height: height))
      for _ in path { lab.press("h") }
      for line in path.indices {
        try #require(lab.state.selectedStoryLine == line, "\(run)")
        let map = lab.map
        let missing = (width == 80 ? [line] : Array(path.indices)).filter {
          !lab.numbers(at: path[$0]).contains($0 + 1)
        }
        #expect(missing.isEmpty, "\(run), line \(line + 1) at \(width)x\(height):\n\(map)")
        lab.press("l")
      }
    }
  }

  private func lab(_ name: String, faults: [String] = [], scenario: String? = nil) throws -> StoryLab {
    try lab(load(name), faults: faults, scenario: scenario)
  }

  private func lab(_ loaded: LoadedGraph, faults: [String] = [], scenario: String? = nil) throws -> StoryLab {
    let request = Lab.plan(loaded, scenario: scenario, faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return StoryLab(try #require(loaded.graph), try #require(plan))
  }

  @Test func `keys lead from a story to the rest of a large design`() throws {
    var lab = try lab("marketplace/saga-in-memory.yaml", faults: ["{drop: bank -> payout}"])
    let story = lab.map
    #expect(lab.state.text.contains("of 28 nodes; press ) for more") && story.contains("no key"), "\(story)")
    #expect(!story.contains("[+]") && !story.contains("avalara"))
    lab.press(")")
    #expect(lab.map != story)
    lab.press("(")
    #expect(lab.map == story)
    var widened = lab
    for _ in 0..<12 { widened.press(")") }
    #expect(widened.state.notice == "the whole graph is shown already")
    lab.press("1")
    for place in lab.state.places {
      lab.state.selection = place
      lab.send(.resized(width: 80, height: 24))
      #expect(lab.map.contains(lab.state.name(of: place)), "\(lab.map)")
    }
    lab.press("a")
    #expect(!lab.state.showsDrawing && !lab.state.scene.folding.boxes.contains(nil))
  }

  @Test(arguments: [
    (", key: order_id", ["{drop: stripe -> shop}"], true), ("", ["{drop: stripe -> shop}"], false),
    (", key: order_id", [], false),
  ])
  func `an effect says once only if a repeat was skipped`(key: String, faults: [String], isOnce: Bool) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 5s}]}
        shop: {do: [{call: stripe, retry: 1}]}
        stripe: {kind: external, do: [{effect: charge\(key)}]}
      expect: {once: [charge]}
      """
    var lab = try lab(Lab.load(Array(text.utf8), file: "shop.yaml"), faults: faults)
    #expect(lab.map.contains("charge once") == isOnce && !lab.map.contains("2 done"), "\(lab.map)")
    lab.go(to: try #require(lab.session.history.events.first { $0.verb == .did }).step)
    #expect(!lab.map.contains("once"))
  }

  @Test func `an edited node joins the story, with its key`() throws {
    let lab = try lab("ticket-sales/retries-without-keys.yaml", scenario: "payment-reply-is-lost").state
    var subject = MapSubject()
    subject.story = lab.explainedPath
    subject.edited = lab.places.filter { lab.name(of: $0) == "seats" }
    var scene = lab.scene
    var grid = Grid(width: 78, height: 9)
    scene.refresh(
      lab.look, in: grid.bounds.cut(bottom: 1).1, spareRows: 0, about: subject, showing: [], glyphs: .unicode)
    let state = GraphState(
      lab.graph, at: lab.moment, scene: scene, look: lab.look, glyphs: .unicode, selection: lab.selection)
    GraphPane(state, drawing: try #require(scene.drawing)).draw(into: &grid, in: grid.bounds)
    let map = grid.lines().joined(separator: "\n")
    #expect(["┌seats", "key order_id", "┌stripe"].allSatisfy { map.contains($0) }, "\(map)")
  }

  @Test func `a topic shows each record once, in its partition`() throws {
    let text = """
      channels: {orders: {kind: topic, partitions: 2, key: order_id}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        pay: {trigger: orders, do: [{effect: charge}]}
        ship: {trigger: orders, do: [{effect: parcel}]}
      scenarios:
        away: {load: 4, faults: [{down: pay, at: 0s, for: 1m}, {down: ship, at: 0s, for: 1m}]}
      """
    var lab = try lab(Lab.load(Array(text.utf8), file: "shop.yaml"), scenario: "away")
    lab.send(.resized(width: 120, height: 35))
    #expect(!lab.map.contains("empty") && !lab.map.contains("■"))
    lab.go(to: try #require(lab.session.history.events.first { $0.verb == .accepting }).step)
    let partitions = lab.map.split(separator: "\n").filter { $0.contains("p0 ") || $0.contains("p1 ") }
    #expect(partitions.count == 2 && partitions.joined().count { $0 == "■" } == 4, "\(lab.map)")
  }

  @Test func `a record is not called stored beside its loss`() throws {
    var lab = try lab("three-logs/cheap.yaml", scenario: "the-leader-goes-before-its-followers-came")
    lab.press("4")
    lab.send(.resized(width: 160, height: 48))
    let text = lab.state.text
    #expect(
      text.contains("work lost") && !text.contains("Stored in clicks") && !text.contains("delivery from clicks"),
      "\(text)")
  }
}
