import Checking
import Diagnostics
import LabEngine
import Results
import Testing
import Tracing

/// What a crash and the passing of time do to a row in each place
/// (Tests/Engine/LabEngineTests/README.md#rows-in-a-node).
///
/// Method: each design performs the effect `hit` when its row has a certain state, and a test counts those in one run.
@Suite struct RowStorageTests {
  private func hits(_ design: String, load: String = "1", faults: String = "") throws -> Int {
    try trace(design, load: load, faults: faults).count { $0.verb == .did && $0.subject == .name("hit") }
  }

  private func trace(_ design: String, load: String = "1", faults: String) throws -> [TraceEvent] {
    let text = design + "\nscenarios: {it: {load: \(load), faults: [\(faults)]}}"
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let plan = try #require(loaded.graph.flatMap { Lab.plan($0, scenario: "it", faults: []) }, "\(loaded.diagnostics)")
    let run = try #require(Lab.run(loaded, plan, RunOptions(logs: .ideal)).scenarios.first)
    return run.trace
  }

  private static let count = "{write: n, add: 1}, {read: n, is: {2: [{effect: hit}]}}"

  @Test(arguments: [
    ("state: rewound", "{crash: job, after: work}", 0), ("state: kept", "{crash: job, after: work}", 1),
    ("state: kept, work: idempotent", "{crash: job, after: work}", 0),
    ("state: kept, work: transactional", "{crash: job, after: work}", 0),
    ("state: rewound", "{duplicate: votes}", 1), ("work: idempotent", "{duplicate: votes}", 0),
  ])
  func `a job counts a record twice only if nothing protects its state`(_ keys: String, _ fault: String, _ twice: Int)
    throws
  {
    let design = """
      rows: {n: {by: id, range: [0, 2], in: job}}
      nodes:
        web: {kind: client, do: [{publish: votes}]}
        job: {kind: stream, \(keys), trigger: votes, do: [\(Self.count)]}
      """
    #expect(try hits(design, faults: fault) == twice)
  }

  @Test(arguments: ["{pause: job, at: 5ms, for: 15m}", "{crash: job, at: 5ms, restart: 3s}"])
  func `a record that is delivered again while it waits counts once`(_ fault: String) throws {
    let design = """
      rows: {n: {by: id, range: [0, 3], in: job}}
      channels: {votes: {kind: topic, lease: 10m}}
      nodes:
        web: {kind: client, do: [{publish: votes, event: a, key: id}, {publish: votes, event: b, key: id}]}
        job: {kind: stream, trigger: votes, do: [{write: n, add: 1}, {read: n, is: {3: [{effect: hit}]}}]}
      """
    #expect(try hits(design, load: "{count: 2, every: 170ms}", faults: fault) == 0)
  }

  @Test(arguments: [("{duplicate: votes}", 1), ("{crash: job, after: work}", 2)])
  func `a recorded decision is part of a job's state`(_ fault: String, _ decisions: Int) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{publish: votes}]}
        job: {kind: stream, trigger: votes, do: [{recorded: true, choose: {a: [{write: x}], b: [{write: y}]}}]}
      """
    #expect(try trace(design, faults: fault).count { $0.verb == .chose } == decisions)
  }

  @Test(arguments: [("in: actor", 0), ("initial: 0", 1)])
  func `a replay repeats a write to the database, and none to the journal`(_ place: String, _ twice: Int) throws {
    let design = """
      rows: {n: {by: id, range: [0, 2], \(place)}}
      nodes: {actor: {work: durable, do: [\(Self.count)]}}
      """
    #expect(try hits(design, faults: "{crash: actor, during: n}") == twice)
  }

  @Test(arguments: [
    ("in: api, memory: true", "", 1), ("in: api, memory: true", "{crash: api, at: 30s}", 2),
    ("in: api, memory: true, expires: 59s", "", 2), ("in: api, memory: true, expires: 61s", "", 1),
    ("expires: 59s", "", 2), ("expires: 61s", "{crash: api, at: 30s}", 1),
  ])
  func `a marker lasts until it expires or its memory is lost`(_ place: String, _ fault: String, _ misses: Int) throws {
    let design = """
      rows: {seen: {by: id, \(place)}}
      nodes: {api: {do: [{read: seen, missing: [{effect: hit}, {write: seen}]}]}}
      """
    #expect(try hits(design, load: "{count: 2, every: 1m, same: [id]}", faults: fault) == misses)
  }

  @Test func `a record that only waits beside a poisoned one is not parked`() throws {
    let design = """
      channels: {left: {kind: topic, dlq: true}, right: {kind: topic, dlq: true}}
      nodes:
        web: {kind: client, do: [{publish: left}, {publish: right}]}
        job: {kind: stream, handlers: {left: [{write: x}], right: [{write: y}]}}
      """
    #expect(try trace(design, faults: "{poison: job/left/x}").count { $0.verb == .parked } == 1)
  }

  @Test func `an idempotent node writes its memory again after a crash`() throws {
    let design = """
      rows: {cart: {by: id, in: api, memory: true}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        api: {work: idempotent, trigger: jobs, do: [{write: cart}, {read: cart, found: [{effect: hit}]}]}
      """
    #expect(try hits(design, faults: "{crash: api, after: cart}") == 1)
  }

  private static let join = """
    rows: {n: {by: id, range: [0, 2], in: job, expires: 5m}}
    nodes:
      web: {kind: client, do: [{publish: orders}]}
      bank: {trigger: orders, do: [{publish: payments}]}
      job: {kind: stream, trigger: [orders, payments], do: [\(count)]}
    """

  @Test(arguments: [
    ("{down: job, for: 1h}", 4), ("{pause: job, at: 0s, for: 1h}", 4), ("{crash: job, after: work, restart: 1h}", 4),
    ("{down: bank, for: 3m}", 4), ("{down: bank, for: 12m}", 3), ("{down: bank, for: 1h}", 0),
  ])
  func `only the outage of a producer closes a window`(_ fault: String, _ joined: Int) throws {
    #expect(try hits(Self.join, load: "{count: 4, every: 10m}", faults: fault) == joined)
  }
}
