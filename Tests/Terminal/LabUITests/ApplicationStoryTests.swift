import Checking
import Foundation
import GraphDrawing
import GraphFile
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: the stories of whole applications are opened at 120x35, and compared with the run and the blame.
@Suite struct ApplicationStoryTests {
  private static let names = ["agent-runs", "online-shop", "order-fulfilment", "order-validation", "mail-assistant"]
  private static let library = names.map { "Graphs/\($0)/as-found.yaml" }
  private static let others = ["agent-runs", "saleor"].map { "Tests/Fixtures/applications/\($0)-as-found.yaml" }

  private func load(_ path: String) throws -> (LoadedGraph, Graph) {
    let loaded = Lab.load(Array(try #require(TextFile.read(Repository.path(path))).utf8), file: path)
    return (loaded, try #require(loaded.graph))
  }

  private func open(_ scenario: String, of application: String) throws -> StoryLab {
    let (_, graph) = try load("Graphs/\(application)/as-found.yaml")
    var lab = StoryLab(graph, try #require(Lab.plan(graph, scenario: scenario, faults: [])))
    lab.send(.resized(width: 120, height: 35))
    return lab
  }

  @Test(arguments: Sweep.table(library))
  func `each failing scenario has a story of its own, with its fault and its summary`(path: String) throws {
    let (_, graph) = try load(path)
    var stories: [[String]] = []
    for scenario in graph.scenarios {
      var lab = StoryLab(graph, try #require(Lab.plan(graph, scenario: scenario.name, faults: [])))
      lab.send(.resized(width: 120, height: 35))
      guard !lab.session.ending.failures.isEmpty else { continue }
      let screen = lab.state.text
      let hasFault = lab.story.contains { $0.kind == .fault }
      #expect(hasFault == scenario.faults.contains { !$0.kind.isHold }, "\(screen)")
      #expect(screen.contains(scenario.summary.prefix(100)), "\(screen)")
      expectNew(lab.lines, beside: stories, in: path)
      stories.append(lab.lines)
      expectEachLineOnTheMap(of: &lab)
    }
    #expect(stories.count > 2)
  }

  /// A check of an application takes up to a minute.
  @Test(arguments: Sweep.isComplete ? library + others : [library[0]])
  func `the story of each entry has its faults and its deciding step, and the map has that handler`(path: String) throws
  {
    let (loaded, graph) = try load(path)
    var options = CheckOptions(run: RunOptions(logs: Sweep.isComplete ? .replicated : .ideal))
    options.isTraced = false
    var report = Lab.check(loaded, options, earlyStop: EarlyStop())
    report.addBlames(of: loaded, options.run, includesDeclared: true) { .goOn }
    var stories: [[String]] = []
    for entry in report.labEntries {
      if let scenario = entry.lead.scenario {
        let lines = StoryLab(graph, try #require(Lab.plan(graph, scenario: scenario.name, faults: []))).lines
        expectNew(lines, beside: stories, in: path)
        stories.append(lines)
      }
      guard let violation = entry.problems[0].violation, let blame = violation.blame else { continue }
      let plan = try #require(Lab.plan(of: violation.shrunk, in: loaded))
      let failure = Riddle.anomaly(violation.code, subject: violation.subject)
      var lab = StoryLab(graph, plan, options.run, about: failure, blamed: blame)
      lab.send(.resized(width: 120, height: 35))
      let screen = "\(entry.plainWords)\n\(lab.state.text)"
      #expect(lab.story.count { $0.kind == .fault } >= blame.run.faults.withoutHolds.count, "\(screen)")
      #expect(tellsDecidingStep(of: blame, in: lab.story, loaded), "\(screen)")
      expectNew(lab.lines, beside: stories, in: path)
      stories.append(lab.lines)
      let maps = expectEachLineOnTheMap(of: &lab)
      let names = blame.handler?.split(separator: ".").enumerated().map { $0 == 0 ? String($1) : "\($1):" } ?? []
      #expect(maps.contains { map in names.allSatisfy { map.contains($0) } }, "\(screen)")
    }
    #expect(stories.count > 3)
  }

  private func expectNew(_ story: [String], beside stories: [[String]], in path: String) {
    withKnownIssue("a scenario tells only its first failure, which other runs share", isIntermittent: true) {
      #expect(!stories.contains(story), "\(story)")
    } when: {
      path == "Graphs/agent-runs/as-found.yaml"
    }
  }

  /// A step that a fault has prevented, or a setting, has no line of its own: the fault stands for it.
  private func tellsDecidingStep(of blame: Blame, in story: [Story.Line], _ loaded: LoadedGraph) -> Bool {
    if let branch = blame.condition.branch, !story.contains(where: { $0.text.contains("decides on \(branch)") }) {
      return false
    }
    let sites = story.compactMap(\.site).filter { $0.index < loaded.graph?.steps.count ?? 0 }
    let hasStep = sites.contains { loaded.decoded.sources.span(of: $0).line == blame.span?.line }
    return switch blame.condition {
    case .takes: true
    case .fails, .overwrites, .comesAgain, .unconfirmed, .givesUp: hasStep
    case .getsAgain, .callsAgain, .retries, .resumes, .runsAgain, .secondRequest, .firesOnEachInstance, .replays:
      story.contains { $0.text.contains(" again") }
    case .acknowledgesEarly: story.contains { $0.text.contains("acknowledges before the work") }
    case .expires(let row, _): story.contains { $0.text.contains(row) }
    case .faults, .interrupted, .drops, .retriesForever, .replicaCrashes, .waitsForever, .rareOrder: true
    }
  }

  /// Walks through the story, and returns the map at each line.
  @discardableResult
  private func expectEachLineOnTheMap(of lab: inout StoryLab) -> [String] {
    for _ in lab.story { lab.press("h") }
    return lab.story.indices.map { line in
      defer { lab.press("l") }
      #expect(lab.numbers(at: lab.state.explainedPath[line]).contains(line + 1), "line \(line + 1)\n\(lab.state.text)")
      return lab.map
    }
  }

  @Test func `two buyers meet at the stock, and the rows are those of the one who lost`() throws {
    let lab = try open("two-buyers-one-item", of: "online-shop")
    let screen = lab.state.text
    for words in ["stock: 1 for web-2", "stock to 0 for web-1", "cannot write it", "item: [missing]"] {
      #expect(screen.contains(words), "\(words)\n\(screen)")
    }
    #expect(!lab.lines.joined().contains("validating"), "\(screen)")
  }

  @Test func `a redelivery that does nothing says why, in a box without the other handlers`() throws {
    let lab = try open("crash-before-the-event", of: "online-shop")
    for words in ["it never arrives", "reads order: confirmed, and does nothing", "in_stock:", "other handlers"] {
      #expect(lab.state.text.contains(words), "\(words)\n\(lab.state.text)")
    }
    for words in ["cancel:", " more", "empty", "rabbitmq_classic"] { #expect(!lab.map.contains(words), "\(lab.map)") }
  }

  @Test func `the story of goods that are sold out has no bystanders`() throws {
    let text = try #require(TextFile.read(Repository.path(Self.others[1])))
    let scenario = "scenarios: {sold-out: {load: 1, choose: [sold_out]}}\n"
    let graph = try #require(Lab.load(Array((text + scenario).utf8), file: "saleor.yaml").graph)
    let plan = try #require(Lab.plan(graph, scenario: "sold-out", faults: []))
    let lines = StoryLab(graph, plan).lines
    let expected = [
      "completer sets voucher to used", "completer decides on sold_out",
      "completer fails at insufficient stock, and its tx rolls back the undo of voucher",
      "voucher is used without order",
    ]
    #expect(lines == expected)
  }

  @Test func `a small screen keeps the keys for help and for leaving`() throws {
    var lab = try open("two-buyers-one-item", of: "online-shop")
    lab.send(.resized(width: 80, height: 24))
    #expect(lab.state.text.contains("? help") && lab.state.text.contains("q quit"), "\(lab.state.text)")
  }

  @Test func `a timer and an API are joined at the row that they share`() throws {
    let text = """
      rows: {job: {by: job_id, states: [queued, done]}}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{write: job, to: queued}]}
        sweeper: {trigger: cron 1m, do: [{scan: job, in: [queued], do: [{effect: mail}, {write: job, to: done}]}]}
      expect: {once: [mail]}
      """
    let graph = try #require(Lab.load(Array(text.utf8), file: "jobs.yaml").graph)
    var lab = StoryLab(graph, .calm(of: graph))
    lab.send(.resized(width: 120, height: 35))
    let drawing = try #require(lab.state.drawing)
    let link = try #require(drawing.diagram.links.first { $0.isSharedRow }, "\(lab.state.text)")
    #expect([link.from, link.to].map { drawing.diagram.boxes[$0].title } == ["api", "sweeper"])
    #expect(lab.map.contains("meet at job"), "\(lab.map)")
  }

  @Test func `the story of parked work leaves out the faults that did no harm`() throws {
    let text = """
      channels: {jobs: {kind: queue, dlq: true, redrive: support, max_deliveries: 2}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{call: pay}]}
        pay: {do: [{effect: charge, key: id}]}
      scenarios:
        three: {faults: [{slow: worker, by: 5ms, for: 1s}, {skew: web, by: 1h}, {down: pay, at: 0s, for: 10m}]}
      """
    let graph = try #require(Lab.load(Array(text.utf8), file: "jobs.yaml").graph)
    let lab = StoryLab(graph, try #require(Lab.plan(graph, scenario: "three", faults: [])))
    #expect(lab.story.filter { $0.kind == .fault }.map(\.text) == ["pay is down for 10m"], "\(lab.lines)")
  }
}
