import CouplingAnalysis
import Primitives
import ProgressGraph
import Testing

/// M11 to M13, M19 to M22 of designs small enough to be computed by hand.
@Suite struct ProgressCouplingTests {
  @Test func `M11 a chain of calls has nothing that asks again`() throws {
    let roots = try coupling(chain).roots
    #expect(roots.effects.map(\.name) == ["order", "orders", "charge", "booking"])
    #expect(roots.coverage == 0 && roots.uncovered.count == 4)
  }

  @Test func `M11 the nearest reliable trigger upstream is the root`() throws {
    let report = try coupling(queued)
    let orders = try #require(report.graph.channel(named: "orders"))
    let bank = try report.node("bank")
    #expect(report.roots.coverage == 1)
    #expect(report.roots.effects.map(\.name) == ["order", "charge", "booking", "entry"])
    #expect(
      report.roots.effects.map(\.root) == [.channel(orders), .channel(orders), .durableNode(bank), .reliableCall(bank)])
    #expect(report.roots.effects.map(\.gap) == [0, 0, 0, 0])
  }

  @Test(arguments: [
    ("do: [{send: jobs}]", 1.0), ("do: [{tx: [{write: a}, {send: jobs}]}]", 1.0),
    ("work: transactional, do: [{write: a}, {send: jobs}]", 1.0), ("do: [{write: a}, {send: jobs}]", 1.0 / 3),
    ("work: transactional, do: [{effect: a}, {send: jobs}]", 1.0 / 3),
  ])
  func `M11 one commit with a message in it is an acceptance`(_ gate: String, _ coverage: Double) throws {
    let report = try coupling(
      """
      channels: {jobs: queue}
      nodes:
        web: {kind: client, do: [{call: gate}]}
        gate: {\(gate)}
        worker: {trigger: jobs, do: [{effect: b}]}
      workflow: {start: web, core: [gate, worker]}
      """)
    #expect(report.roots.coverage == coverage)
  }

  @Test func `M11 the gap is what a client that goes away takes with it`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: gate}]}
        gate: {do: [{call: order}]}
        order: {work: durable, do: [{write: a}]}
      workflow: {start: web, core: [gate, order]}
      """)
    #expect(report.roots.effects.map(\.gap) == [2])
  }

  @Test func `M11 one way in without a trigger is enough to lose work`() throws {
    let twoWays = """
      channels: {jobs: queue}
      nodes:
        web: {kind: client, do: [{send: jobs}, {call: pay}]}
        shop: {trigger: jobs, do: [{call: pay}]}
        pay: {do: [{effect: charge}]}
      workflow: {start: web, core: [shop, pay]}
      """
    #expect(try coupling(twoWays).roots.coverage == 0)
    #expect(try coupling(twoWays.replacing(", {call: pay}]}\n  shop", with: "]}\n  shop")).roots.coverage == 1)
  }

  @Test(arguments: [
    ("shop: {do: [{tx: [{write: order}, {publish: orders}]}]}", true),
    ("shop: {do: [{write: order}, {publish: orders}]}", false),
    ("shop: {do: [{tx: [{write: order}]}]}", false),
    ("shop: {do: [{tx: [{write: order}, {publish: orders}]}, {write: more}]}", false),
    ("shop: {trigger: every 1h, do: [{write: order}]}", true),
    ("shop: {trigger: cron 1h, do: [{write: order}]}", false),
    ("shop: {work: idempotent, do: [{write: order}]}", false),
  ])
  func `M11 what counts as a root at the first node`(shop: String, isCovered: Bool) throws {
    let start = shop.contains("trigger") ? "" : "web: {kind: client, do: [{call: shop, retry: 3}]}"
    let report = try coupling("nodes:\n  \(shop)\n  \(start)\nworkflow: {core: [shop]}")
    #expect((report.roots.coverage == 1) == isCovered)
  }

  @Test func `M11 acknowledging before the work forgets it`() throws {
    let after = """
      channels: {jobs: queue}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        shop: {trigger: jobs, do: [{write: order}]}
      workflow: {core: [shop]}
      """
    #expect(try coupling(after).roots.coverage == 1)
    #expect(try coupling(after.replacing("{trigger: jobs", with: "{ack: before, trigger: jobs")).roots.coverage == 0)
  }

  @Test func `M12 a boundary ends where the next trigger is`() throws {
    let report = try coupling(queued)
    let boundaries = try ["web", "shop", "pay", "bank", "ledger"].map {
      try report.names(report.boundary.members(of: report.node($0)))
    }
    #expect(boundaries == [[], ["shop", "pay"], [], ["bank"], ["ledger"]])
    #expect(report.names(report.boundary.owners) == ["shop", "bank", "ledger"])
  }

  @Test func `M13 what runs again and has neither a key nor a control`() throws {
    // A crash of `bank` repeats its write, and each attempt of `pay` starts a new run there. `ledger` is idempotent.
    let report = try coupling(queued)
    #expect(report.names(report.gap.nodes) == ["shop", "pay", "bank"])
    let retrying = try coupling(chain)
    #expect(retrying.names(retrying.gap.nodes) == ["mailer"])
    // Nothing is responsible for these two; their callers try again all the same, and only `bank` has a key.
    #expect(retrying.names(retrying.gap.retried) == ["shop", "pay"])
  }

  @Test func `M19 who waits for itself, whose records come back, and who must change together`() throws {
    let report = try coupling(
      """
      channels: {news: topic, replies: topic}
      nodes:
        web: {kind: client, do: [{call: a}]}
        a: {do: [{call: b}]}
        b: {do: [{call: a}]}
        c: {trigger: replies, do: [{publish: news}]}
        d: {trigger: news, do: [{publish: replies}]}
        e: {do: [{call: f, await: false}]}
        f: {do: [{call: e, await: false}]}
      """)
    #expect(report.cycles.synchronous.map(report.names) == [["a", "b"]])
    #expect(report.cycles.events.map(report.names) == [["c", "d"]])
    #expect(report.cycles.design.map(report.names) == [["a", "b"], ["c", "d"], ["e", "f"]])
  }

  @Test func `M20 the share of targets that the goal does not need`() throws {
    let report = try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: pay}, {call: ship}, {call: crm}, {call: crm}, {call: audit, await: false}]}
        pay: {team: money, do: [{effect: charge}]}
        ship: {do: [{effect: parcel}]}
        crm: {team: sales, do: [{write: contact}]}
        audit: {do: [{write: line}]}
      workflow: {core: [shop, pay, ship]}
      """)
    let shop = try #require(report.orchestrators.orchestrators.first)
    #expect(report.orchestrators.orchestrators.count == 1 && shop.share == 0.5)
    #expect(report.names(shop.indirect) == ["crm", "audit"] && shop.teams == ["default", "money", "sales"])
  }

  @Test func `M21 no way around, and no second copy`() throws {
    let report = try coupling(
      """
      channels: {orders: {kind: queue, log: {protocol: raft, replicas: 1}}}
      nodes:
        web: {kind: client, do: [{call: left}, {call: right}]}
        left: {do: [{send: orders}]}
        right: {do: [{send: orders}]}
        shop: {instances: 2, trigger: orders, do: [{call: pay}]}
        pay: {do: [{effect: charge}]}
        aside: {trigger: every 1h, do: [{write: x}]}
      expect: {once: [charge]}
      """)
    let names = { (places: [Edge.End]) in
      places.map { place in
        switch place {
        case .node(let node): report.graph[node].name
        case .channel(let channel): report.graph[channel].name
        }
      }
    }
    #expect(names(report.singlePoints.needed) == ["shop", "pay", "orders"])
    #expect(names(report.singlePoints.single) == ["pay", "orders"])
  }

  @Test func `M22 an orchestrator knows, a choreography needs a tracker`() throws {
    let relay = """
      channels: {orders: topic, paid: topic, shipped: topic}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{publish: orders}]}
        pay: {trigger: orders, do: [{publish: paid}]}
        ship: {trigger: paid, do: [{publish: shipped}]}
        tracker: {trigger: TRACKED, do: [{write: status}]}
      workflow: {core: [shop, pay, ship]}
      """
    let blind = try coupling(relay.replacing("TRACKED", with: "[shipped]"))
    #expect(!blind.tracking.isTracked && blind.tracking.ends.map { blind.graph[$0].name } == ["shipped"])
    let seeing = try coupling(relay.replacing("TRACKED", with: "[orders, shipped]"))
    #expect(seeing.names(seeing.tracking.observers) == ["tracker"])
    #expect(try coupling(chain).names(coupling(chain).tracking.observers) == ["shop", "mailer"])
  }
}
