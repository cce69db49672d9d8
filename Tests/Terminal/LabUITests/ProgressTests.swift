import GraphDrawing
import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Testing
import Tracing

@testable import LabUI

/// Method: what the map says of a request at a step is compared with what a real crash at that step does.
@Suite struct ProgressTests {
  private static func worker(
    _ settings: String = "", start: String = "{send: jobs}", middle: String = "{compute: think}"
  ) -> String {
    """
    nodes:
      web: {kind: client, do: [\(start)]}
      worker: {\(settings) do: [{effect: first}, \(middle), {effect: second}, {effect: last}]}
    """
  }

  private static let saga = """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop:
        work: durable
        do:
          - reply: accepted
          - {call: stock, undo: {write: free}}
          - {call: pay, retry: 1}
          - {write: order}
      stock: {do: [{write: hold}]}
      pay: {do: [{effect: charge}]}
    """

  private func session(_ text: String, _ faults: [String] = [], scenario: String? = nil) throws -> LabSession {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))")
    let request = Lab.plan(loaded, scenario: scenario, faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return LabSession(graph, try #require(plan), RunOptions(seed: 1, logs: .ideal))
  }

  private func progress(_ run: LabSession) throws -> RequestProgress {
    let root = try #require(run.history.events.compactMap(\.root).first)
    return try #require(run.moment.requests).progress(of: root)
  }

  private func screen(_ run: LabSession, _ width: Int = 160, _ height: Int = 48, glyphs: GlyphSet = .unicode) -> String
  {
    var state = AppState(
      graph: run.graph, file: "design.yaml", seed: 1, history: run.history, moment: run.moment, glyphs: glyphs,
      width: width, height: height
    )
    state.previewCrash(in: run)
    return state.text
  }

  private func at(_ verb: TraceEvent.Verb, _ name: String? = nil, in run: LabSession) throws -> LabSession {
    var run = run
    let event = run.history.events.first { $0.verb == verb && (name == nil || $0.subject == name.map { .name($0) }) }
    run.go(to: try #require(event).step)
    return run
  }

  private func expect(_ parts: String..., in text: String, sourceLocation: SourceLocation = #_sourceLocation) {
    let missing = parts.filter { !text.contains($0) }
    #expect(missing.isEmpty, "\(text)", sourceLocation: sourceLocation)
  }

  @Test(
    arguments: Sweep.table(
      [
        worker("trigger: jobs,"), worker("trigger: jobs, ack: before,"), worker("trigger: jobs, ack: fetch,"),
        worker("trigger: jobs, work: durable,"), worker("trigger: jobs,", middle: "{checkpoint: half}"),
        worker("trigger: jobs,", start: "{publish: jobs}"), worker(start: "{call: worker, await: false}"),
        worker(start: "{call: worker}"), worker(start: "{call: worker, retry: 2}"),
        worker(start: "{call: worker, reliable: true}"), worker("work: durable,", start: "{call: worker}"),
        worker("engine: temporal,", start: "{call: worker, reliable: true}", middle: "{wait: 5s}"),
        worker("trigger: jobs,") + "\nchannels: {jobs: {kind: queue, max_deliveries: 1}}",
      ], small: 3))
  func `a crash at any step does what the map has said`(design: String) throws {
    var run = try session(design)
    let (graph, node) = (run.graph, try #require(run.graph.node(named: "worker")))
    var crashes = 0
    for step in 0...run.history.tip {
      run.go(to: step)
      var crashed = run
      _ = crashed.intervene(.fault(try run.fault(written: "{crash: worker}")))
      // Other actions of the same instant may come first.
      let crash = try #require(crashed.history.events.first { $0.verb == .crashed }).step
      crashed.go(to: crash - 1)
      let said = try progress(crashed)
      guard let work = said.works.last(where: { $0.node == node }) else { continue }
      // A write that is on its way to the journal may still arrive.
      guard work.held.positions[0].wait != .journal else { continue }
      crashes += 1
      let later = crashed.history.events.filter { $0.step > crash && $0.verb == .did }.compactMap(\.site)
      let goesOn =
        switch work.backing {
        case .stored: true
        case .caller: design.contains("retry: 2")
        case .nothing: false
        }
      let unsaved = graph[work.handler].steps.filter { graph[$0].verb.ownEffect != nil && said.marks[$0] != .saved }
      #expect(later.withoutRepeats == (goesOn ? unsaved : []), "crash at step \(crash)")
    }
    #expect(crashes >= 4)
  }

  @Test(arguments: [(160, 48), (120, 35), (80, 24), (60, 16), (40, 10)], [GlyphSet.unicode, .ascii])
  func `one screen says how far, what for, and what a crash costs`(size: (Int, Int), glyphs: GlyphSet) throws {
    let text = screen(try at(.did, "charge", in: session(Self.saga)), size.0, size.1, glyphs: glyphs)
    expect("waits for pay", "Crash shop", "charge happens twice", in: text)
  }

  @Test func `a crash rewinds a durable node to its journal, and a plain one to nothing`() throws {
    let calm = screen(try at(.did, "charge", in: session(Self.saga)))
    expect("■ call stock", "◔ call pay", "· write order", "✓ effect charge", "■ in journal", "□ in memory", in: calm)
    let fault = ["{crash: shop, during: pay}"]
    let durable = screen(try at(.crashed, in: session(Self.saga, fault)))
    expect("■ call stock", "✓ call pay", "Stored in shop's journal", in: durable)
    let plain = try session(Self.saga.replacing("durable", with: "none"), ["{crash: shop, after: pay}"])
    expect("✓ call stock", "✓ call pay", "shop lost its work", in: screen(try at(.crashed, in: plain)))
  }

  @Test func `the first half of a dual write does not store the request`() throws {
    let design =
      Self.worker(start: "{call: worker}", middle: "{send: jobs}")
      + "\n  other: {trigger: jobs, latency: 5s, do: [{write: row}]}"
    expect("Partly in memory", in: screen(try at(.did, "second", in: session(design))))
  }

  @Test func `a failed step and its compensation are marked`() throws {
    var run = try session(Self.saga, ["{poison: pay/charge}"])
    run.go(to: .max)
    let marks = try progress(run).marks
    let steps = run.graph[run.graph[try #require(run.graph.node(named: "shop"))].handlers[0]].steps
    #expect(steps.map { marks[$0] } == [.saved, .undone, .failed, .notReached])
  }

  @Test func `a record stays stored while its broker is down and reads its log`() throws {
    var run = try session(Self.worker("trigger: jobs, latency: 5s,"), ["{crash: jobs/broker, at: 1s}"])
    for step in try at(.sent, in: run).moment.step...at(.did, in: run).moment.step {
      run.go(to: step)
      #expect(try progress(run).stores == [.channel(ChannelID(0))], "step \(step)")
    }
  }

  @Test func `a lock is drawn with its holder, and the next request waits for it`() throws {
    let design = """
      nodes:
        web: {kind: client, concurrency: 2, do: [{call: shop, timeout: 1m}]}
        shop: {serial: sku, concurrency: 2, latency: 2s, do: [{write: stock}]}
      scenarios: {two: {load: {count: 2, every: 1s, same: [sku]}, faults: []}}
      """
    let run = try at(.wrote, in: session(design, scenario: "two"))
    expect("lock web-1", in: screen(run))
    let second = try #require(run.history.events.last { $0.verb == .started }?.root)
    #expect(run.moment.requests?.progress(of: second).works.last?.held.positions.map(\.wait) == [.lock])
  }

  @Test func `a durable wait prints no lease expiry, unless the node is unreachable`() throws {
    let design = Self.worker("engine: temporal,", start: "{call: worker, reliable: true}", middle: "{wait: 1m}")
    #expect(try !session(design).history.events.contains { $0.verb == .leaseExpired })
    // An engine's server stays reachable while its worker is paused.
    let pause = ["{pause: worker, at: 2s, for: 20s}"]
    #expect(try !session(design, pause).history.events.contains { $0.verb == .leaseExpired })
    let withoutServer = design.replacing("engine: temporal", with: "work: durable")
    #expect(try session(withoutServer, pause).history.events.contains { $0.verb == .leaseExpired })
  }

  /// Method: a branch is forked in the middle, and its record is compared with its events and with the nodes.
  @Test func `in a random design with a crash, events name their attempts`() {
    Law.check(Sweep.seeds(200, from: 1), minimumPercent: 100) { seed in
      var run = try session(RandomWorkflow.branchingText(seed: seed))
      run.go(to: run.history.tip / 2)
      let node = run.graph.nodes[Int(seed) % run.graph.nodes.count].name
      _ = run.intervene(.fault(try run.fault(written: "{crash: \(node)}")))
      let record = try #require(run.moment.requests).attempts
      for event in run.history.events.prefix(150) where [.began, .called, .did, .sent, .failed].contains(event.verb) {
        let attempt = record.entries[try #require(event.owner, "\(event)").attempt]
        #expect(attempt.root == event.root && .node(attempt.node) == event.place && attempt.start.step <= event.step)
        guard event.verb == .began else { continue }
        run.go(to: event.step)
        #expect(attempt.start.step == event.step)
        #expect(
          run.moment.requests?.progress(of: attempt.root).works.contains { $0.handler == attempt.handler } == true)
      }
      return .checked
    }
  }
}
