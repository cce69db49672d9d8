import CouplingAnalysis
import Primitives
import ProgressGraph
import Testing

/// M8 to M10, M14 to M18 and M23 to M28 of designs small enough to be computed by hand.
@Suite struct DesignCouplingTests {
  @Test func `M8 attempts, time-outs and back-offs add up, and a reply ends the wait`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, latency: 0ms, do: [{call: a, timeout: 500ms}]}
        a:
          latency: 10ms
          do:
            - {call: b, timeout: 100ms, retry: 2, backoff: 50ms}
            - parallel: [[{compute: x, takes: 30ms}], [{compute: y, takes: 70ms}]]
            - reply: ok
            - {compute: z, takes: 1s}
        b: {latency: 40ms, do: [{compute: w, takes: 80ms}]}
      """)
    // b takes 120 ms, of which a waits for 100; three times that, 50 and 100 ms between, and the slower branch.
    let a = try report.node("a")
    #expect(report.slowest.work(of: a, in: report.graph) == .milliseconds(1_530))
    #expect(report.slowest.answer[report.graph[a].handlers[0].index] == .milliseconds(530))
    // web gives up 30 ms early, and a on b 20 ms.
    #expect(report.slowest.impatient.map { report.graph[$0.call.from].name } == ["web", "a"])
  }

  @Test func `M8 work that retries for ever has no end`() throws {
    let report = try coupling("nodes: {a: {do: [{call: b, retry: forever}]}, b: {do: [{write: x}]}}")
    #expect(try report.slowest.work(of: report.node("a"), in: report.graph) == nil)
  }

  @Test func `M9 attempts multiply along a path that waits`() throws {
    // 3 x 2 x 3.
    let report = try coupling(chain)
    #expect(report.retries.factors == [1, 3, 6, 18, 1] && report.retries.largest == 18)
  }

  @Test func `M9 a path ends where the caller has its answer`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: a, retry: 9}]}
        a: {do: [{reply: ok}, {call: b, retry: 1}]}
        b: {do: [{call: c, retry: forever}]}
        c: {do: [{write: x}]}
      """)
    #expect(report.retries.factors == [1, 10, 2, .infinity])
  }

  @Test func `M10 four edges, three of them direct, all of those synchronous`() throws {
    let report = try coupling(chain)
    #expect(report.ratio.direct == 0.75 && report.ratio.synchronous == 1)
  }

  @Test func `M14 to M16 who follows whom`() throws {
    let report = try coupling(
      """
      channels: {news: topic}
      nodes:
        a: {do: [{call: b}, {call: b, await: false}, {call: c}]}
        b: {do: [{publish: news}]}
        c: {trigger: [rpc, news], do: [{write: x}]}
        d: {trigger: news, do: [{write: y}]}
      """)
    let nodes = try ["a", "b", "c", "d"].map(report.node)
    #expect(nodes.map(report.efferent.weight) == [2, 0, 0.5, 0.5])
    #expect(nodes.map(report.afferent.weight) == [0, 2, 1, 0])
    #expect(report.instability.shares == [1, 0, 0.5 / 1.5, 1])
    #expect(report.instability.inverted.isEmpty)
  }

  @Test(arguments: [("", 2), ("schema: v1, ", 0), ("schema: v1, compat: none, ", 2), ("compat: full, ", 0)])
  func `M17 readers without a compatibility rule`(contract: String, debt: Int) throws {
    let report = try coupling(
      """
      channels: {news: {\(contract)kind: topic}}
      nodes:
        a: {do: [{publish: news}]}
        b: {trigger: news, do: [{write: x}]}
        c: {trigger: news, do: [{write: y}]}
      """)
    #expect(report.schemas.total == debt)
  }

  @Test func `M18 edges between teams, by what carries them`() throws {
    let report = try coupling(
      """
      channels: {news: topic, jobs: queue}
      nodes:
        a: {team: one, do: [{call: b}, {call: c}, {publish: news}, {send: jobs}]}
        b: {team: one, trigger: [rpc, news], do: [{write: x}]}
        c: {team: two, trigger: [rpc, news, jobs], do: [{write: y}]}
      """)
    // a>b and a>c by call, both by topic, a>c by queue: five edges, three to the other team.
    #expect(report.teams.share == 0.6 && report.teams.calls == 1)
  }

  @Test func `M23 one record for each item, to each reader`() throws {
    let report = try coupling(
      """
      channels: {items: topic, jobs: queue}
      nodes:
        a: {do: [{each: 10, do: [{each: 3, do: [{publish: items}]}]}, {send: jobs}]}
        b: {trigger: items, do: [{write: x}]}
        c: {trigger: [items, jobs], do: [{write: y}]}
      """)
    #expect(report.fanOut.largest == 60 && report.fanOut.mean == 30.5)
  }

  @Test(arguments: [
    // Nothing asks again: one effect is lost, two are left half done.
    ("{kind: client, do: [{call: a}]}", "do: [{write: x}]", EffectExposure.Exposure.lost),
    ("{kind: client, do: [{call: a}]}", "do: [{write: x}, {write: y}]", .partial),
    // A queue asks again: a key makes that harmless.
    ("{kind: client, do: [{send: jobs}]}", "trigger: jobs, do: [{write: x}, {write: y}]", .dup),
    ("{kind: client, do: [{send: jobs}]}", "trigger: jobs, do: [{write: x, key: order_id}, {write: y}]", .safe),
    ("{kind: client, do: [{send: jobs}]}", "trigger: jobs, do: [{write: x, key: uuid}]", .dup),
    // The id of a record protects only where a repeated send keeps it.
    ("{kind: client, do: [{send: jobs}]}", "trigger: jobs, work: idempotent, do: [{write: x}]", .dup),
    ("{kind: client, do: [{publish: jobs}]}", "trigger: jobs, work: idempotent, do: [{write: x}]", .safe),
    ("{kind: client, do: [{publish: jobs}]}", "trigger: jobs, do: [{tx: [{write: x}]}]", .safe),
    ("{kind: client, do: [{send: jobs}]}", "ack: before, trigger: jobs, do: [{write: x}]", .lost),
  ])
  func `M24 what a crash leaves of an effect`(
    web: String, a: String, exposure: EffectExposure.Exposure
  ) throws {
    let queue = web.contains("send") ? "channels: {jobs: queue}\n" : ""
    let report = try coupling("\(queue)nodes:\n  web: \(web)\n  a: {\(a)}")
    #expect(report.exposure.exposure(of: "x") == exposure)
  }

  @Test func `M25 parked work needs an owner`() throws {
    let report = try coupling(
      """
      channels:
        a: {kind: queue, dlq: true}
        b: {kind: queue, dlq: true, redrive: night-shift}
        c: {kind: queue, dlq: true}
        d: queue
      nodes:
        web: {kind: client, do: [{send: a}, {send: b}, {send: c}, {send: d}]}
        all: {trigger: [a, b, c, d], do: [{write: x}]}
        nurse: {trigger: c.dlq, do: [{write: y}]}
      """)
    #expect(report.parking.places.map(\.owners) == [[], ["night-shift"], ["nurse"]])
    #expect(report.parking.orphaned.map { report.graph[$0].name } == ["a"])
  }

  @Test func `M26 checkpoints and commits on the way to a table, against what its reader wants`() throws {
    let report = try coupling(
      """
      channels: {raw: topic, clean: topic, view: {kind: table, from: clean, every: 1m}}
      nodes:
        web: {kind: client, do: [{publish: raw}]}
        job: {kind: stream, trigger: raw, checkpoint: 30s, do: [{publish: clean}]}
        strict: {trigger: every 1h, do: [{read: view, max_age: 80s}, {write: x}]}
        patient: {trigger: every 1h, do: [{read: view, max_age: 2m}, {write: y}]}
      """)
    #expect(report.freshness.tables.map(\.age) == [.seconds(90)])
    #expect(report.freshness.late.map(\.maxAge) == [.seconds(80)])
  }

  @Test func `M27 a table and a connector are two copies, a consumer that works is none`() throws {
    let report = try coupling(
      """
      channels: {orders: topic, view: {kind: table, from: orders}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        connector: {trigger: orders, do: [{write: row}]}
        shipping: {trigger: orders, do: [{write: parcel}, {effect: label}]}
      """)
    #expect(report.copies.topics.map(\.copies) == [2])
  }

  @Test func `M28 calls are addressed and live in memory, a queue is addressed and stored, a topic neither`() throws {
    let calls = try coupling(chain).plane
    #expect(calls.coordination == 1 && calls.durability == 0)
    // web>shop is a command, shop>pay a plain call, pay>bank accepted by a journal, bank>ledger stored by an engine.
    let mixed = try coupling(queued).plane
    #expect(mixed.coordination == 1 && mixed.durability == 0.75)
    let events = try coupling(
      """
      channels: {orders: topic}
      nodes: {web: {kind: client, do: [{publish: orders}]}, a: {trigger: orders, do: [{effect: x}]}}
      workflow: {core: [a]}
      """
    ).plane
    #expect(events.coordination == 0 && events.durability == 1)
  }
}
