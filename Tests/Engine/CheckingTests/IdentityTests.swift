import Checking
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// An effect is owed for each value: of an item, a turn, or a field of the request.
///
/// Method: designs are checked in pairs that differ in one field.
@Suite struct IdentityTests {
  private static func check(_ text: String) throws -> GraphReport {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))")
    return Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal)))
  }

  private static func codes(_ text: String) throws -> Set<AnomalyCode> {
    let report = try check(text)
    let codes = Set(try #require(report.search).violations.map(\.code))
    #expect((report.verdict(failOn: .error) == .fail) == !codes.isEmpty)
    return codes
  }

  private static func run(_ text: String, _ faults: String...) throws -> GraphReport {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let request = Lab.plan(loaded, scenario: nil, faults: faults, choices: .none, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return Lab.run(loaded, try #require(plan), RunOptions(logs: .ideal))
  }

  private static func workflow(_ steps: String, nodes: String = "", rest: String = "") -> String {
    """
    nodes:
      web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
      order: {work: durable, do: [{reply: started}, \(steps)]}
      \(nodes)
    \(rest)
    """
  }

  private static func parts(_ steps: String) -> String { "{each: 2, by: part_id, do: [\(steps)]}" }

  // MARK: Items and turns

  @Test(arguments: [
    ("{effect: charge, key: KEY}", ""),
    ("{call: pay}", "pay: {do: [{effect: charge, key: KEY}]}"),
    ("{call: pay, key: KEY}", "pay: {kind: external, idempotency: true, do: [{effect: charge}]}"),
    ("{call: pay, key: KEY}", "pay: {work: transactional, do: [{write: charge, key: part_id}]}"),
    (
      "{call: pay}",
      """
      pay: {do: [{read: seen, row: KEY, found: [{write: audit, key: part_id}, {stop: done}]}, \
      {effect: charge, key: part_id}, {write: seen, row: KEY}]}
      """
    ),
    ("{call: pay, key: KEY}", "pay: {work: durable, do: [{effect: charge, key: part_id}]}"),
    (
      "{send: bills}",
      "pay: {trigger: bills, do: [{effect: charge, key: KEY}]}\nchannels: {bills: {kind: queue, dlq: true}}"
    ),
    (
      "{call: pay}",
      "pay: {do: [{read: seen, row: KEY, found: [{stop: done}]}, "
        + "{effect: charge, key: part_id}, {write: seen, row: KEY}]}"
    ),
  ])
  func `an item that a sibling skips is lost`(step: String, node: String) throws {
    let design = Self.workflow(Self.parts(step), nodes: node, rest: "expect: {once: [charge], all_or_none: []}")
    #expect(try Self.codes(design.replacing("KEY", with: "order_id")) == [.lost])
    #expect(try Self.codes(design.replacing("KEY", with: "part_id")) == [])
  }

  @Test(arguments: [
    ("once", "order_id", []), ("once", "part_id", [.dup]), ("at_most_once", "part_id", [AnomalyCode.dup]),
  ])
  func `a stated field counts across the items`(list: String, key: String, found: [AnomalyCode]) throws {
    let steps = Self.parts("{effect: charge, key: \(key)}")
    #expect(try Self.codes(Self.workflow(steps, rest: "expect: {\(list): [{charge: order_id}]}")) == Set(found))
  }

  @Test(arguments: [("unit_id", []), ("part_id", [AnomalyCode.lost])])
  func `nested items count by the innermost`(key: String, found: [AnomalyCode]) throws {
    let steps = Self.parts("{each: 2, by: unit_id, do: [{effect: label, key: \(key)}]}")
    #expect(try Self.codes(Self.workflow(steps)) == Set(found))
  }

  @Test(arguments: [("call_id", true, []), ("order_id", true, [.lost]), ("call_id", false, [AnomalyCode.dup])])
  func `a turn keeps its key only with its decision`(key: String, isRecorded: Bool, found: [AnomalyCode]) throws {
    let design = """
      channels: {tasks: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: tasks}]}
        agent:
          trigger: tasks
          do:
            - loop: 2
              by: call_id
              recorded: \(isRecorded)
              choose: {pay: [{effect: payment, key: \(key)}], done: []}
      """
    #expect(try Self.codes(design) == Set(found))
  }

  @Test(arguments: [
    "once: [charge]", "all_or_none: [[parcel, charge]]", "implies: [{if: parcel, then: charge}]",
  ])
  func `the effect of a sibling does not stand in for a missing one`(expect: String) throws {
    let design = Self.workflow(
      Self.parts("{effect: parcel, key: part_id}, {call: pay, on_error: ignore, retry: 0}"),
      nodes: "pay: {do: [{effect: charge, key: part_id}]}", rest: "expect: {\(expect)}")
    #expect(try Self.run(design, "{drop: order -> pay}").verdict(failOn: .error) == .fail)
  }

  @Test(arguments: ["{call: pay}", parts("{call: pay}"), "{parallel: [[{call: pay}], [{compute: log}]]}"])
  func `a brief outage excuses no call in a fan-out`(step: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: order}]}
        order: {do: [\(step)]}
        pay: {do: [{effect: charge}]}
      expect: {eventually: [charge]}
      """
    #expect(try Self.run(design, "{crash: pay, at: 0s, restart: 3s}").verdict(failOn: .error) == .fail)
    #expect(try Self.run(design, "{crash: pay, at: 0s, restart: 1m}").verdict(failOn: .error) == .pass)
  }

  @Test(arguments: [("part_id", []), ("order_id", [AnomalyCode.lost])])
  func `a scan visits the row of each item`(key: String, found: [AnomalyCode]) throws {
    let design = Self.workflow(
      Self.parts("{write: job, from: [missing], to: new, else: []}"),
      nodes:
        "relay: {trigger: every 1m, do: [{scan: job, in: [new], "
        + "do: [{effect: mail, key: \(key)}, {write: job, to: sent}]}]}",
      rest:
        "rows: {job: {by: part_id, states: [new, sent]}}\nworkflow: {unique: [order_id]}\nexpect: {ends: {job: [sent]}}"
    )
    #expect(try Self.codes(design) == Set(found))
  }

  @Test(arguments: [
    (parts("{effect: a}") + ", {effect: b, key: part_id}", "", "this step uses `part_id`, but can run outside"),
    (parts("{call: pay}") + ", {call: pay}", "pay: {do: [{effect: a, key: part_id}]}", "this step uses `part_id`"),
    (parts("{call: pay}") + ", {call: pay}", "pay: {serial: part_id, do: [{effect: a}]}", "is `serial` by `part_id`"),
    (parts("{effect: a}") + ", {effect: a}", "\nexpect: {once: [{a: part_id}]}", "is counted by `part_id`"),
    (parts("{effect: a}"), "\nworkflow: {unique: [part_id]}", "is a field of an item"),
    (parts(parts("{effect: a}")), "", "an enclosing step already has `by: part_id`"),
    ("{by: call_id, choose: {a: [], b: []}}", "", "has no `loop`"),
    (parts("{call: pay}"), "pay: {do: [{each: 6000, by: unit_id, do: [{effect: a}]}]}", "has 12000 values"),
  ])
  func `a field without a value is an error in the file`(steps: String, node: String, message: String) {
    let loaded = Lab.load(Array(Self.workflow(steps, nodes: node).utf8), file: "design.yaml")
    #expect(loaded.graph == nil)
    #expect(loaded.diagnostics.contains { $0.message.contains(message) }, "\(loaded.diagnostics.map(\.message))")
  }

  @Test(arguments: [("part_id", false), ("order_id", true)])
  func `each item needs its own undo, also after a replay`(key: String, isLeft: Bool) throws {
    let charges = Self.parts("{effect: charge, key: part_id, undo: {effect: refund, key: \(key)}}")
    let design = Self.workflow(charges + ", {choose: {ok: [], no: [{fail: declined}]}}")
    #expect(try Self.codes(design).contains(.saga) == isLeft)
  }

  @Test(arguments: [("call_id", false), ("order_id", true)])
  func `a fault is tried after two turns of one branch`(key: String, isLeft: Bool) throws {
    let charge = "{effect: charge, key: call_id, undo: {effect: refund, key: \(key)}}"
    let steps = "{loop: 2, by: call_id, choose: {pay: [\(charge)], done: []}}, {call: ship, retry: 0}"
    #expect(try Self.codes(Self.workflow(steps, nodes: "ship: {do: [{compute: plan}]}")).contains(.saga) == isLeft)
  }

  @Test(arguments: [("part_id", []), ("order_id", [AnomalyCode.lost, .partial])])
  func `a guard in an item comes before its inner items`(field: String, found: [AnomalyCode]) throws {
    let worker = """
      pack: {do: [{read: seen, row: \(field), found: [{stop: done}]}, \
      {each: 2, by: unit_id, do: [{effect: label, key: unit_id}]}, {write: seen, row: \(field)}]}
      """
    let rest = "workflow: {unique: [order_id]}\nexpect: {once: [label], all_or_none: []}"
    #expect(try Self.codes(Self.workflow(Self.parts("{call: pack}"), nodes: worker, rest: rest)) == Set(found))
  }

  @Test func `the row of an earlier turn is not the claim of an earlier attempt`() throws {
    let greeting = "{read: seen, row: order_id, missing: [{write: seen, row: order_id}, {effect: greeting}]}"
    let loop = "{loop: 2, by: call_id, choose: {act: [\(greeting)], done: []}, weights: {act: 1000, done: 1}}"
    let design = Self.workflow(loop, rest: "workflow: {unique: [order_id]}\nexpect: {at_most_once: [seen, greeting]}")
    #expect(try Self.run(design).scenarios[0].requests.map(\.result) == [.done])
  }

  @Test(arguments: [
    (parts("{call: tool}"), RequestResult.done), (parts("{call: tool}, {compute: render}"), .parked),
    ("{loop: 2, by: part_id, recorded: true, choose: {a: [{call: tool}], b: []}, weights: {a: 1000, b: 1}}", .parked),
  ])
  func `a dead letter is spare only if no branch or turn has work left`(step: String, result: RequestResult) throws {
    let design = """
      channels: {jobs: {kind: queue, dlq: true, max_deliveries: 1}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        agent: {trigger: jobs, do: [\(step)]}
        tool: {do: [{effect: mail, key: part_id}]}
      """
    #expect(try Self.run(design, "{drop: tool -> agent}").scenarios[0].requests.map(\.result) == [result])
  }

  @Test(arguments: ["part_id", "order_id"], ["ignore", "[{write: audit, key: part_id}]"])
  func `a refusal that the caller catches loses the work`(field: String, fallback: String) throws {
    let found: [AnomalyCode] = field == "part_id" ? [] : [.lost]
    let claim = "{write: seen, from: [missing], to: taken, else: [{fail: Taken}]}"
    let design = Self.workflow(
      Self.parts("{call: pay, on_error: {Taken: \(fallback)}}"),
      nodes: "pay: {do: [{tx: [\(claim), {write: charge, key: part_id}]}]}",
      rest: "rows: {seen: {by: \(field), states: [taken]}}\nworkflow: {unique: [order_id]}\nexpect: {once: [charge]}")
    #expect(try Self.codes(design) == Set(found))
  }

  @Test func `a broken implication names its item`() throws {
    let steps = Self.parts("{effect: charge, key: order_id}, {effect: parcel, key: part_id}")
    let run = try Self.run(Self.workflow(steps, rest: "expect: {implies: [{if: parcel, then: charge}]}"))
    #expect(run.scenarios[0].anomalies.first { $0.code == .state }?.key == "part-1.2")
  }

  @Test func `a recorded turn outlives a request with a key`() throws {
    let loop = "{loop: 2, by: call_id, recorded: true, choose: {pay: [{effect: payment, key: call_id}], done: []}}"
    let design = Self.workflow("{call: bot, key: order_id}", nodes: "bot: {kind: agent, do: [\(loop)]}")
    #expect(try Self.codes(design) == [])
  }

  @Test(arguments: [("part_id", []), ("order_id", [AnomalyCode.lost])])
  func `an event of an item shares its topic with one of the request`(key: String, found: [AnomalyCode]) throws {
    let design = Self.workflow(
      Self.parts("{publish: news, event: added}") + ", {publish: news, event: closed}",
      nodes: "store: {trigger: news, do: [{effect: label, key: \(key), when: added}, {compute: log, when: closed}]}",
      rest: "channels: {news: {kind: topic, dlq: true, redrive: ops}}\nexpect: {once: [label]}")
    #expect(try Self.codes(design) == Set(found))
  }

  @Test func `the items of two fields are different items`() throws {
    let steps = Self.parts("{call: pay, key: part_id}") + ", {each: 1, by: fee_id, do: [{call: pay, key: fee_id}]}"
    let provider = "pay: {kind: external, idempotency: true, do: [{effect: charge}]}"
    #expect(try Self.codes(Self.workflow(steps, nodes: provider)) == [])
  }

  // MARK: Requests

  @Test(arguments: [("school_id", [AnomalyCode.lost]), ("class_id", [])])
  func `a job row stands for one value`(field: String, found: [AnomalyCode]) throws {
    let design = """
      rows: {job: {by: \(field), states: [new, done]}}
      nodes:
        app: {kind: client, do: [{call: api}]}
        api: {do: [{write: job, from: [missing], to: new, else: []}]}
        relay:
          trigger: every 1m
          do: [{scan: job, in: [new], do: [{write: plan, key: class_id}, {write: job, to: done}]}]
      expect: {once: [{plan: class_id}]}
      """
    #expect(try Self.codes(design) == Set(found))
  }

  @Test(arguments: [
    "{tx: [{write: seen, from: [missing], to: taken, else: [{stop: done}]}, {write: plan, key: class_id}]}",
    "{read: seen, is: {taken: [{stop: done}]}}, {write: plan, key: class_id}, {write: seen, to: taken}",
    """
    {call: marks, on_error: {Taken: [{write: audit, key: class_id}, {stop: done}]}}, \
    {write: plan, key: class_id}, {write: seen, to: taken}
    """,
    "{read: seen, missing: [{call: store}, {write: seen, to: taken}]}",
  ])
  func `a request that the row of another value skips is lost`(steps: String) throws {
    let design = """
      rows: {seen: {by: FIELD, states: [taken]}}
      channels: {classes: {kind: queue, dlq: true, redrive: office}}
      nodes:
        app: {kind: client, do: [{send: classes}]}
        planner: {trigger: classes, do: [\(steps)]}
        store: {do: [{write: plan, key: class_id}]}
        marks: {do: [{read: seen, missing: [{stop: free}]}, {fail: Taken}]}
      expect: {once: [{plan: class_id}]}
      """
    #expect(try Self.codes(design.replacing("FIELD", with: "school_id")) == [.lost])
    #expect(try Self.codes(design.replacing("FIELD", with: "class_id")) == [])
  }

  @Test(arguments: [("school_id", [AnomalyCode.lost, .dup]), ("class_id", [])])
  func `a key is too coarse although its field also guards other work`(key: String, found: [AnomalyCode]) throws {
    let design = """
      channels: {classes: {kind: queue, dlq: true, redrive: office}}
      nodes:
        app: {kind: client, do: [{send: classes}]}
        planner:
          trigger: classes
          do:
            - {write: plan, key: \(key)}
            - {read: seen, row: school_id, missing: [{effect: welcome, key: school_id}, {write: seen, row: school_id}]}
      expect: {once: [{plan: class_id}], all_or_none: []}
      """
    #expect(try Self.codes(design) == Set(found))
  }

  @Test func `only the row that refuses a call counts`() throws {
    let stock = """
      store: {do: [{write: shelf, from: [missing], to: listed, else: []}, \
      {write: stock, add: -1, from: [1], else: [{fail: SoldOut}]}]}
      """
    let steps = "{call: store, on_error: {SoldOut: [{effect: apology}, {stop: sold}]}}, {effect: parcel}"
    let rest = """
      rows: {stock: {by: sku, range: [0, 1], initial: 1}, shelf: {by: sku, states: [listed]}}
      workflow: {unique: [order_id]}
      expect: {once: [{parcel: order_id}]}
      scenarios: {last: {load: {count: 2, same: [sku]}, effects: {parcel: 1, apology: 1}}}
      """
    #expect(try Self.check(Self.workflow(steps, nodes: stock, rest: rest)).scenarios[0].violated == [])
  }

  @Test(arguments: ["customer_id", "order_id"], ["", "order_id"])
  func `the field of a lock is too coarse to start a run`(key: String, unique: String) throws {
    let found: [AnomalyCode] = key == "order_id" ? [] : [.lost]
    let design = """
      nodes:
        web: {kind: client, do: [{call: order, key: \(key), retry: 3}]}
        order: {work: durable, serial: customer_id, do: [{reply: started}, {effect: pay, key: order_id}]}
      workflow: {unique: [\(unique)]}
      expect: {once: [{pay: order_id}]}
      """
    #expect(try Self.codes(design) == Set(found))
  }

  @Test func `a row that another kind of request has closed skips no work of its own`() throws {
    let design = """
      rows: {account: {by: account_id, states: [open, closed], initial: open}}
      nodes:
        app: {kind: client, do: [{call: bank.pay}]}
        desk: {kind: client, do: [{call: bank.close}]}
        bank:
          handlers:
            pay: [{read: account, is: {closed: [{stop: closed}]}}, {effect: payout, key: transfer_id}]
            close: [{write: account, to: closed}]
      expect: {once: [{payout: transfer_id}]}
      """
    #expect(try Self.codes(design) == [])
  }

  @Test(arguments: [
    (
      "{each: 2, do: [{call: billing, key: order_id}]}", "billing: {work: durable, do: [{write: entry, key: order_id}]}"
    ),
    ("{write: entry, key: order_id}, {write: status, to: paid}", "\nrows: {status: {by: order_id, states: [paid]}}"),
  ])
  func `either of two requests can start the run that they share`(steps: String, nodes: String) throws {
    #expect(try Self.codes(Self.workflow(steps, nodes: nodes, rest: "expect: {once: [entry]}")) == [])
  }

  @Test func `a unique field is shared only by different entry points`() throws {
    let design = """
      expect: {once: [{mail: order_id}]}
      nodes:
        api: {work: idempotent, do: [{effect: mail}]}
        web: {kind: client, do: [{call: api}]}
      """
    let unique = "workflow: {unique: [order_id]}\n" + design
    #expect(try Self.codes(design) == [.dup])
    #expect(try Self.codes(unique) == [])
    #expect(try Self.check(unique).assumptions == ["two requests of one entry point always differ in `order_id`"])
    #expect(try Self.codes(unique + "\n  app: {kind: client, do: [{call: api}]}") == [.dup])
  }
}
