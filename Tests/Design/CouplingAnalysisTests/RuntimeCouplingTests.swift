import CouplingAnalysis
import Primitives
import ProgressGraph
import Testing

/// M1 to M7 of designs small enough to be computed by hand.
@Suite struct RuntimeCouplingTests {
  @Test func `M1 everything that must be up for an answer, and nothing behind a topic`() throws {
    let report = try coupling(chain)
    let needed = try ["web", "shop", "pay", "bank", "mailer"].map {
      try report.names(report.coupling.needed(by: report.node($0)))
    }
    #expect(needed == [["shop", "pay", "bank"], ["pay", "bank"], ["bank"], [], []])
    #expect(report.coupling.sizes == [3, 2, 1, 0, 0])
  }

  @Test func `M1 a durable node needs its callees while a caller waits for it`() throws {
    let report = try coupling(queued)
    #expect(try report.names(report.coupling.needed(by: report.node("shop"))) == ["pay", "bank", "ledger"])
    #expect(try report.names(report.coupling.needed(by: report.node("bank"))) == ["ledger"])
  }

  @Test func `M1 and M3 stop at a handled error, and keep the handlers of a node apart`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: api.look}]}
        admin: {kind: client, do: [{call: api.edit}]}
        api: {handlers: {look: [{call: store, on_error: ignore}], edit: [{call: store}]}}
        store: {do: [{write: row}]}
      """)
    #expect(report.coupling.sizes == [1, 2, 1, 0])
    #expect(try report.names(report.blast.failing(with: report.node("store"))) == ["admin", "api", "store"])
  }

  @Test func `M1, M5 and M7 what is called after the answer is not needed for it`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: gate}]}
        gate: {availability: 90%, do: [{write: x}, {reply: ok}, {call: late}]}
        late: {availability: 50%, do: [{write: y}]}
      """)
    #expect(report.coupling.sizes == [1, 0, 0])
    #expect(try report.availability.shares[report.node("gate").index] == 0.9)
    #expect(report.depth.depth == 1)
  }

  @Test func `M2 six of twenty pairs`() throws {
    #expect(try coupling(chain).index.share == 6.0 / 20)
    #expect(try coupling("nodes: {alone: {do: [{write: x}]}}").index.share == 0)
  }

  @Test func `M3 the callers of a dead node fail with it`() throws {
    let report = try coupling(chain)
    #expect(try report.names(report.blast.failing(with: report.node("pay"))) == ["web", "shop", "pay"])
    #expect(report.blast.sizes == [1, 2, 3, 4, 1])
  }

  @Test(arguments: [("timeout", ["flow", "middle", "store"]), ("failed", ["middle", "store"])])
  func `M3 a terminal error fails a durable run unless its on_error map catches it`(caught: String, failing: [String])
    throws
  {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: flow}]}
        flow: {work: durable, do: [{reply: accepted}, {call: middle, retry: forever, on_error: {\(caught): ignore}}]}
        middle: {do: [{call: store, on_error: [{fail: Down}]}]}
        store: {do: [{effect: row}]}
      """)
    #expect(try report.names(report.blast.failing(with: report.node("store"))) == failing)
  }

  @Test func `M4 who reads the topic lags, and does not fail`() throws {
    let report = try coupling(chain)
    #expect(try report.names(report.delayed.lagging(behind: report.node("bank"))) == ["mailer"])
    #expect(report.delayed.sizes == [0, 1, 1, 1, 0])
    // Behind the queue `web` goes on, and everything after it has nothing to do.
    let late = try coupling(queued)
    #expect(try late.names(late.delayed.lagging(behind: late.node("web"))) == ["shop"])
    #expect(try late.names(late.delayed.lagging(behind: late.node("bank"))) == ["ledger"])
  }

  @Test func `M5 availabilities multiply along calls, each node once`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: a}]}
        a: {availability: 90%, do: [{call: b}, {call: c}, {call: d, on_error: ignore}]}
        b: {availability: 80%, do: [{call: c}]}
        c: {availability: 50%, do: [{write: x}]}
        d: {availability: 10%, do: [{write: y}]}
      """)
    // a b c: the third is needed twice and counts once; the fourth may fail.
    #expect(abs((report.availability.lowest ?? 0) - 0.36) < 1e-12)
    #expect(try report.availability.weakest == report.node("a"))
  }

  @Test func `M5 with retries every failure is hoped to be over by the next attempt`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: a}]}
        a: {availability: 90%, do: [{call: b, retry: 1}]}
        b: {availability: 80%, do: [{write: x}]}
      """)
    let a = try report.node("a").index
    #expect(abs(report.availability.hopes[a] - 0.864) < 1e-12)
    #expect(abs(report.availability.shares[a] - 0.72) < 1e-12)
  }

  @Test func `M6 a queue accepts what the chain behind it cannot take yet`() throws {
    let bare = try coupling(chain).acceptance
    #expect(abs(bare.acceptance - 0.997_002_999) < 1e-12 && abs(bare.completion - 0.997_002_999) < 1e-12)
    let stored = try coupling(queued).acceptance
    #expect(stored.acceptance == 1 && stored.completion == 1)
  }

  @Test func `M7 calls on the longest path that waits`() throws {
    let report = try coupling(chain)
    #expect(report.depth.depth == 3)
    #expect(report.names(report.depth.path) == ["web", "shop", "pay", "bank"])
    let circle = try coupling(
      "nodes: {web: {kind: client, do: [{call: a}]}, a: {do: [{call: b}]}, b: {do: [{call: a}]}}")
    #expect(circle.depth.depth == nil && circle.depth.path.isEmpty)
    #expect(try coupling("nodes: {alone: {do: [{write: x}]}}").depth.depth == 0)
  }
}
