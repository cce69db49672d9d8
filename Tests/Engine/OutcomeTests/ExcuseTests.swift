import LabEngine
import Primitives
import Results
import Testing
import Tracing

/// Method: a design runs under one fault, beside a twin in which the same violation has its excuse.
@Suite struct ExcuseTests {
  /// The client calls `shop`, which has these steps.
  private func violated(
    _ steps: String, beside node: String = "", expect: String, under faults: String...
  ) throws -> [String] {
    try violated(
      in: """
        nodes:
          web: {kind: client, do: [{call: shop, timeout: 5s, retry: 3}]}
          shop: {do: [\(steps)]}
          \(node)
        expect: {\(expect)}
        """, under: faults)
  }

  private func violated(in design: String, under faults: [String], choosing choices: String = "") throws -> [String] {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    guard case .plan(var plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "fault") else {
      return ["\(faults) do not fit: \(loaded.diagnostics.map(\.message))"]
    }
    plan.choices = ForcedChoices(choices) ?? .none
    return try #require(Lab.run(loaded, plan, RunOptions()).scenarios.first).violated
  }

  private let mailer = "mailer: {do: [{effect: mail, key: id}]}"

  @Test(arguments: [("ignore", ["eventually mail"]), ("fail", [])])
  func `a long outage excuses only a failure that the caller sees`(onError: String, broken: [String]) throws {
    let steps = "{call: mailer, retry: 3, on_error: \(onError)}"
    #expect(
      try violated(steps, beside: mailer, expect: "eventually: [mail]", under: "{down: mailer, for: 1h}") == broken)
  }

  @Test func `a fault that is never injected excuses nothing`() throws {
    let steps = "{fail: declined}, {call: mailer}"
    let fault = "{crash: mailer, after: work, restart: never}"
    #expect(try violated(steps, beside: mailer, expect: "eventually: [mail]", under: fault) == ["eventually mail"])
  }

  @Test func `a stop excuses once and not a listed eventually`() throws {
    let steps = "{read: order, row: id, missing: [{stop: unknown}]}, {effect: mail}"
    #expect(try violated(steps, expect: "eventually: [mail]") == ["eventually mail"])
  }

  @Test(arguments: ["{crash: shop, after: lock}", "{drop: lock -> shop}"])
  func `a retry that finds its claim in another node has lost the effect`(fault: String) throws {
    let steps = "{call: lock, on_error: {taken: [{stop: duplicate}]}}, {effect: mail, key: id}"
    let lock = "lock: {do: [{read: claim, row: id, found: [{fail: taken}]}, {write: claim, row: id}]}"
    #expect(try violated(steps, beside: lock, expect: "once: [mail]", under: fault) == ["once mail"])
    #expect(try violated(steps, beside: lock, expect: "once: [mail]", under: "{crash: shop, after: mail}") == [])
  }

  @Test func `a call that failed before a retry stopped was not handled`() throws {
    let steps = "{read: claim, row: id, found: [{stop: seen}]}, {write: claim, row: id}, {call: mailer}"
    #expect(
      try violated(steps, beside: mailer, expect: "once: [mail]", under: "{drop: shop -> mailer}") == ["once mail"])
  }

  @Test(arguments: [("metric", ["once charge"]), ("charge", ["once metric"]), ("shop", [])])
  func `a tolerance covers only what it names`(name: String, broken: [String]) throws {
    let steps = "{reply: accepted}, {effect: charge}, {effect: metric}"
    let expect = "tolerate: [{anomaly: LOST, of: \(name), because: accepted}]"
    #expect(try violated(steps, expect: expect, under: "{crash: shop, before: charge}") == broken)
  }

  @Test(arguments: [("once: []", ["all_or_none shop"]), ("once: [], all_or_none: []", [])])
  func `an empty all_or_none turns the implied groups off`(expect: String, broken: [String]) throws {
    let steps = "{reply: accepted}, {effect: charge}, {effect: metric}"
    #expect(try violated(steps, expect: expect, under: "{crash: shop, after: charge}") == broken)
  }

  @Test func `a tolerated effect does not hide the loss of a callee's effect`() throws {
    let steps = "{reply: accepted}, {call: mailer}, {write: metric}"
    let expect = "once: [], never: [LOST], tolerate: [{anomaly: LOST, of: metric, because: accepted}]"
    #expect(
      try violated(steps, beside: mailer, expect: expect, under: "{crash: shop, before: mailer}") == ["never LOST"])
  }

  @Test func `each branch of a fan-out owes its own effect`() throws {
    let steps = "{each: 2, do: [{call: mailer, await: false}]}"
    let mailer = "mailer: {do: [{effect: mail}]}"
    #expect(try violated(steps, beside: mailer, expect: "once: [mail]") == [])
    #expect(
      try violated(steps, beside: mailer, expect: "once: [mail]", under: "{drop: shop -> mailer}") == ["once mail"])
  }

  @Test(arguments: [
    ("{send: cancels}", "trigger: cancels, ack: before, do: [{effect: unroom}]"),
    ("{call: hotel}", "do: [{reply: accepted}, {effect: unroom}]"),
    ("{call: hotel}", "do: [{write: note}, {reply: accepted}, {effect: unroom}]"),
  ])
  func `an undo whose effect is lost has undone nothing`(undo: String, hotel: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: trip}]}
        trip: {work: durable, do: [{effect: room, undo: \(undo)}, {fail: full}, {effect: seat}]}
        hotel: {\(hotel)}
      expect: {once: [], all_or_none: [[room, seat]]}
      """
    #expect(try violated(in: design, under: []) == [])
    #expect(try violated(in: design, under: ["{crash: hotel, before: unroom}"]).contains("all_or_none room, seat"))
  }

  @Test(
    arguments: [
      "{call: hotel, on_error: ignore}", "{call: hotel, on_error: [{write: alert}]}",
      "{read: done, row: id, found: [{stop: seen}]}, {call: hotel, on_error: ignore}",
      "{read: done, row: id, found: [{effect: voucher}], missing: [{call: hotel, await: false}]}",
    ], ["do: [{effect: unroom}]", "kind: external"])
  func `an undo that loses one of its effects has undone nothing`(desk: String, hotel: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: trip}]}
        trip: {work: durable, do: [{effect: room, undo: {call: desk, timeout: 5s}}, {fail: full}, {effect: seat}]}
        desk: {do: [{write: note}, \(desk)]}
        hotel: {\(hotel)}
      expect: {once: [], all_or_none: [[room, seat]]}
      """
    #expect(try violated(in: design, under: []) == [])
    #expect(try violated(in: design, under: ["{drop: desk -> hotel}"]).contains("all_or_none room, seat"))
  }

  @Test(arguments: [
    ("call: hotel.book", "", ["all_or_none room, seat"]), ("effect: room", "room: unroom", []),
    ("effect: room", "", ["all_or_none room, seat"]),
  ])
  func `an undo needs its optional effects, unless the file names the one that counts`(
    step: String, pair: String, broken: [String]
  ) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: trip}]}
        trip: {work: durable, do: [{\(step), undo: {call: hotel.cancel, timeout: 5s}}, {fail: full}, {effect: seat}]}
        hotel: {handlers: {book: [{effect: room}], cancel: [{effect: unroom}, {call: mailer, on_error: ignore}]}}
        \(mailer)
      expect: {once: [], all_or_none: [[room, seat]], compensated_by: {\(pair)}}
      """
    #expect(try violated(in: design, under: ["{down: mailer, for: 1h}"]).filter { $0.contains("room") } == broken)
  }

  @Test(arguments: [("mailer", []), ("web", ["eventually mail"])])
  func `a node's tolerance covers its effect behind an ignored error`(node: String, broken: [String]) throws {
    let expect = "eventually: [mail], tolerate: [{anomaly: LOST, of: \(node), because: optional}]"
    let steps = "{call: mailer, on_error: ignore}"
    #expect(try violated(steps, beside: mailer, expect: expect, under: "{drop: shop -> mailer}") == broken)
  }

  @Test(arguments: ["", "{seat: seat_no}"])
  func `the loser of a race must not go on with its group`(once: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop:
          concurrency: 2
          do:
            - {read: seat, row: seat_no}
            - {write: seat, row: seat_no, if: unchanged, else: [{compute: sold_out}]}
            - {effect: charge}
      expect: {once: [\(once)], all_or_none: [[charge, seat]]}
      """
    let broken = try violated(in: design, under: ["{hold: shop, before: seat-2, until: seat-2}"])
    #expect(broken == ["all_or_none charge, seat"])
  }

  @Test func `an undo that poison has parked can still be finished`() throws {
    let design = """
      channels: {cancels: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: trip}]}
        trip: {work: durable, do: [{effect: room, undo: {send: cancels}}, {fail: full}, {effect: seat}]}
        hotel: {trigger: cancels, do: [{effect: unroom}]}
      expect: {once: [], all_or_none: [[room, seat]]}
      """
    #expect(try violated(in: design, under: ["{poison: hotel/unroom}"]) == [])
  }

  @Test(arguments: ["{call: claimer}", "{send: later}"])
  func `a retry by another call or record finds its own claim`(retry: String) throws {
    let nodes = """
      again: {trigger: later, do: [{call: claimer}]}
        claimer: {do: [{read: claim, row: id, found: [{stop: seen}]}, {write: claim, row: id}, {call: mailer}]}
        \(mailer)
      channels: {later: queue}
      """
    let steps = "{call: claimer, timeout: 3s, on_error: [\(retry)]}"
    let expect = "once: [mail], all_or_none: []"
    #expect(try violated(steps, beside: nodes, expect: expect, under: "{drop: claimer -> mailer}") == ["once mail"])
    #expect(try violated(steps, beside: nodes, expect: expect, under: "{drop: claimer -> shop}") == [])
  }

  @Test(arguments: [
    "{call: store.missing, on_error: {absent: [{call: store.set}, {effect: mail, key: id}]}}",
    "{call: store.found, on_error: {taken: [{stop: seen}]}}, {send: marks}, {effect: mail, key: id}",
  ])
  func `a claim counts however it is tested and written`(steps: String) throws {
    let store = """
      store:
          handlers:
            missing: [{read: claim, row: id, missing: [{fail: absent}]}]
            found: [{read: claim, row: id, found: [{fail: taken}]}]
            set: [{write: claim, row: id}]
        marker: {trigger: marks, do: [{call: store.set}]}
      channels: {marks: queue}
      """
    let expect = "once: [mail], all_or_none: []"
    #expect(try violated(steps, beside: store, expect: expect, under: "{crash: shop, before: mail}") == ["once mail"])
    #expect(try violated(steps, beside: store, expect: expect, under: "{crash: shop, after: mail}") == [])
  }

  @Test(arguments: [true, false])
  func `a refused write is a missing member of its group`(isChargedFirst: Bool) throws {
    let steps = ["{effect: charge}", "{write: seat, row: seat_no, if: unchanged, else: [{stop: taken}]}"]
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop:
          concurrency: 2
          do: [{read: seat, row: seat_no}, \((isChargedFirst ? steps : steps.reversed()).joined(separator: ", "))]
      expect: {once: [], all_or_none: [[charge, seat]]}
      """
    let broken = try violated(in: design, under: ["{hold: shop, before: seat-2, until: seat-2}"])
    #expect(broken == (isChargedFirst ? ["all_or_none charge, seat"] : []))
  }

  @Test(arguments: [
    "{write: seat, row: seat_no, if: unchanged, else: [{read: seat, row: seat_no}]}, {effect: charge}",
    "{effect: charge, key: seat_no}, {write: seat, row: seat_no, if: unchanged, else: [{stop: taken}]}",
  ])
  func `the row that refused a write can serve its group`(steps: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {concurrency: 2, do: [{read: seat, row: seat_no}, \(steps)]}
      expect: {once: [], all_or_none: [[charge, seat]]}
      """
    #expect(try violated(in: design, under: ["{hold: shop, before: seat-2, until: seat-2}"]) == [])
  }

  @Test func `a node's tolerance does not cover a conflict of two other members`() throws {
    let expect = "exclusive: [[hold, mail, release]], tolerate: [{anomaly: DIVERGE, of: mailer, because: harmless}]"
    let steps = "{effect: hold}, {call: mailer}, {effect: release}"
    #expect(try violated(steps, beside: mailer, expect: expect) == ["exclusive hold, mail, release"])
  }

  @Test func `a retry by another call must not decide differently`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: agent, on_error: [{call: agent}]}]}
        agent: {work: durable, do: [{choose: {a: [{effect: refund, key: id}], b: [{effect: parcel, key: id}]}}]}
      expect: {exclusive: [[refund, parcel]]}
      """
    let fault = ["{drop: agent -> web}"]
    #expect(try violated(in: design, under: fault, choosing: "1=1,2=2").contains("exclusive refund, parcel"))
    #expect(try !violated(in: design, under: fault, choosing: "1=1,2=1").contains("exclusive refund, parcel"))
  }

  @Test(arguments: [("stats", ["all_or_none order, parcel, metric"]), ("parcel", [])])
  func `a tolerance of one node does not hide another node's member`(name: String, broken: [String]) throws {
    let nodes = "ship: {do: [{effect: parcel}]}\n  stats: {do: [{effect: metric}]}"
    let steps = "{write: order}, {call: ship, on_error: ignore}, {call: stats}"
    let tolerance = "tolerate: [{anomaly: SAGA, of: \(name), because: accepted}]"
    let expect = "once: [], all_or_none: [[order, parcel, metric]], \(tolerance)"
    #expect(try violated(steps, beside: nodes, expect: expect, under: "{drop: shop -> ship}") == broken)
  }

  @Test func `a second sender to one queue has not lost its message`() throws {
    let nodes = """
      relay: {do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{read: order, row: id, found: [{effect: mail}]}]}
      """
    #expect(try violated("{call: relay}, {send: jobs}", beside: nodes, expect: "once: [mail]") == [])
  }

  @Test func `a group within one handler is judged although the work finishes`() throws {
    let steps = "{effect: charge}, {read: order, row: id, found: [{effect: parcel}]}"
    #expect(try violated(steps, expect: "all_or_none: [[charge, parcel]]") == ["all_or_none charge, parcel"])
  }

  @Test func `members of exclusive conflict outside of the choose that separates them`() throws {
    let choose = "{choose: {left: [{write: paid}], right: [{write: void}]}}"
    let expect = "exclusive: [[paid, void]]"
    #expect(try violated(choose, expect: expect) == [])
    #expect(try violated(choose + ", {write: paid}, {write: void}", expect: expect) == ["exclusive paid, void"])
  }
}
