import EngineTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: a record waits at its consumer for a fixed time, and `drains` allows a little less or a little more.
@Suite struct DrainsTests {
  private static let hourly = "{count: 3, every: 1h}"

  /// Each code waits 20 minutes for the only slot.
  private func sharedWorker(reader: String = "{}", first: String = "send: archives", limit: String) -> String {
    """
    channels:
      archives: {kind: queue, max_hold: forever}
      codes: {kind: queue, max_hold: forever}
    nodes:
      app: {kind: client, do: [{\(first)}, {wait: 1s}, {send: codes}]}
      worker:
        concurrency: 1
        trigger: {codes: \(reader)}
        handlers:
          archives: [{compute: pack, takes: 20m}]
          export: [{compute: copy, takes: 20m}]
          codes: [{effect: sms, key: code_id}]
    expect: {drains: {codes: \(limit)}}
    """
  }

  private func batches(worker: String, limit: String) -> String {
    """
    channels: {jobs: {kind: queue, max_hold: forever}}
    nodes:
      app: {kind: client, do: [{send: jobs}]}
      worker: {trigger: {jobs: {batch: 5, window: 1s}}, \(worker), do: [{compute: work, takes: 1s}]}
    expect: {drains: {jobs: \(limit)}}
    """
  }

  @Test(
    arguments: ["{}", "{pull: true}", "{prefetch: 5}", "{batch: 3}"],
    ["send: archives", "call: worker.export, await: false"])
  func `a record counts while it waits behind other work`(reader: String, first: String) throws {
    let late = try LoadRun(sharedWorker(reader: reader, first: first, limit: "19m"), Self.hourly)
    #expect(late.run.outcome == [.overload])
    #expect(late.load.channels[1].mostWaiting == 1)
    #expect(late.load.channels[1].oldest > .seconds(19 * 60))
    #expect(try LoadRun(sharedWorker(reader: reader, first: first, limit: "21m"), Self.hourly).run.outcome == [])
  }

  @Test func `a crash empties the queue of its instance`() throws {
    let run = try LoadRun(sharedWorker(limit: "25m"), Self.hourly, "{crash: worker, at: 1m, restart: 1s}")
    #expect(run.run.outcome == [])
    #expect(run.load.channels[1].mostWaiting == 1)
  }

  @Test func `a record counts while it waits behind others of its batch`() throws {
    #expect(try LoadRun(batches(worker: "concurrency: 1", limit: "3s"), "5").run.outcome == [.overload])
    #expect(try LoadRun(batches(worker: "concurrency: 1", limit: "5s"), "5").run.outcome == [])
  }

  @Test func `batches that overlap are no backlog`() throws {
    let run = try LoadRun(batches(worker: "concurrency: 20", limit: "6s"), "{count: 100, every: 200ms}")
    #expect(run.run.outcome == [])
  }

  @Test(arguments: [("19m", true), ("22m", false)])
  func `a record counts while every instance refuses it`(limit: String, isLate: Bool) throws {
    let design = sharedWorker(first: "send: archives}, {send: archives", limit: limit)
      .replacing("concurrency: 1", with: "instances: 2")
    #expect(try LoadRun(design, Self.hourly).run.outcome.contains(.overload) == isLate)
  }
}
