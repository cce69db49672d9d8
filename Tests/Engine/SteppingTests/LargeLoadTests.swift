import LabEngine
import Primitives
import ProgressGraph
import Results
import Stepping
import Testing
import Tracing

/// Method: a session that keeps only the first events is compared with one that keeps all.
struct LargeLoadTests {
  private let loaded = Lab.load(
    Array(
      """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {concurrency: 50, do: [{send: jobs}]}
        worker: {trigger: jobs, concurrency: 50, do: [{effect: mail}, {compute: tidy, takes: 50ms}]}
      expect: {once: [mail]}
      scenarios:
        busy: {load: 100/s for 20s, faults: [{crash: worker, at: 18s, restart: 1s}]}
      """.utf8), file: "busy.yaml")

  private func session(_ change: (inout BranchOptions) -> Void = { _ in }) throws -> LabSession {
    var how = BranchOptions()
    change(&how)
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: "busy", faults: []))
    return LabSession(graph, plan, RunOptions(logs: .ideal), how)
  }

  @Test func `every step, fault and measure is the same without the later events`() throws {
    var (brief, whole) = try (session(), session { $0.tracesAll = true })
    let (traced, tip) = (try #require(brief.history.tracedSteps), whole.history.tip)
    #expect(brief.history.tip == tip && !brief.history.isCut && brief.history.load == whole.history.load)
    #expect(brief.history.events.filter { $0.step > traced }.map(\.verb) == [.crashed, .restarted])
    for step in [tip, tip - 1, traced + 12_000, traced + 11_999, traced + 1, traced, 5] {
      brief.go(to: step)
      whole.go(to: step)
      #expect(brief.moment.stateHash == whole.moment.stateHash && brief.moment.faults == whole.moment.faults)
    }
    let failure = try #require(brief.firstFailure)
    #expect(brief.explain(failure).question == .untraced(after: traced))
  }

  @Test func `a fault after the traced part is stored, resumed and replayed`() throws {
    var session = try session()
    session.go(to: try #require(session.history.tracedSteps) + 777)
    let fault = try session.fault(written: "{crash: shop, at: 19s, restart: 1s}")
    let isInjected = session.intervene(.fault(fault))
    #expect(isInjected)
    let saved = session.saved(of: loaded)
    let resumed = try LabSession(resuming: saved, of: session.graph)
    #expect(resumed.point == session.point && resumed.changes(since: saved).isEmpty)
    let replay = try #require(session.recorded(of: loaded).flatMap { Lab.replay($0).replay })
    #expect(replay.difference == nil && replay.steps == session.history.tip)
  }

  @Test func `a branch that is stopped is cut`() throws {
    let stopped = try session { $0.progress = { $0.number > 1_000 ? .stop : .goOn } }
    #expect(stopped.history.isCut && stopped.history.tip < 2_000)
  }
}
