import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Lessons

/// Method: the challenges of the course are judged on designs and runs that their author has not written down.
@Suite struct ChallengeTests {
  /// - Parameter edits: pairs of a text of the first design and its replacement.
  private func verdict(_ name: String, _ edits: [String]) throws -> ChallengeVerdict? {
    let lesson = try CourseTests.lesson(name)
    var text = lesson.firstDesign.text
    for position in stride(from: 0, to: edits.count, by: 2) {
      try #require(text.contains(edits[position]))
      text.replace(edits[position], with: edits[position + 1], maxReplacements: 1)
    }
    let design = Lab.load(Array(text.utf8), file: "mine.yaml")
    try #require(design.graph != nil, "\(design.diagnostics)")
    return ChallengeJudge(lesson)?.verdict(on: design, crew: OneByOne()) { .goOn }
  }

  private static let keyed = ["{effect: charge}", "{effect: charge, key: order_id}"]

  @Test(arguments: [
    ("charge-once", ["{effect: charge}", "effect: charge # block style\n        key: order_id"], 1),
    ("charge-once", keyed + ["retry: 2", "retry: 5, timeout: 2s"], 3),
    ("calm-the-storm", ["concurrency: 1\n", "concurrency: 1\n    max_waiting: 5\n"], 1),
    ("calm-the-storm", ["concurrency: 100", "concurrency: 2"], 1),
    (
      "every-order-ships",
      [
        "      - {write: order}\n", "", "    ack: before\n", "", "{effect: parcel}",
        "{write: order, key: order_id}\n      - {effect: parcel, key: order_id}",
      ], 5
    ),
    (
      "fast-and-safe",
      keyed + [
        "{call: pay}", "{send: orders}", "latency: 400ms", "latency: 400ms\n    trigger: orders", "expect:",
        "channels: {orders: {kind: queue, dlq: true}}\nexpect:",
      ], 6
    ),
  ])
  func `any solution counts, with its edits as the score`(name: String, edits: [String], score: Int) throws {
    #expect(try verdict(name, edits) == .solved(score: score))
  }

  @Test(arguments: [
    ("charge-once", ["once: [charge]", "once: []"], "`expect` is part of the goal"),
    ("charge-once", ["expect:", "max_outage: 1ms\nexpect:"], "`max_outage` is part of the goal"),
    ("charge-once", [", retry: 3", ""], "`app` is not yours"),
    ("charge-once", ["{call: pay, retry: 2}", "{compute: nothing}"], "`charge` no longer happens"),
    ("charge-once", ["  pay:\n", "  pay:\n    managed: true\n"], "`managed` of `pay`"),
    ("one-decision", ["refund: [", "refund: [{stop: no}, "], "`money_back` no longer happens"),
    ("one-decision", ["replace: [", "replace: [{stop: no}, "], "`new_parcel` no longer happens"),
    ("fast-and-safe", ["400ms", "1ms"], "`latency` of `pay`"),
    ("fast-and-safe", ["{call: pay}", "{effect: charge, key: order_id}"], "`shop` cannot do"),
    ("every-order-ships", ["{effect: parcel}", "{effect: parcel, key: country}"], "no field `country`"),
    ("calm-the-storm", ["concurrency: 1\n", "concurrency: 50\n"], "`concurrency` of `stock`"),
    ("one-coupon", ["{write: credit}", "{write: credit, key: coupon_id}"], "without `key`"),
    ("one-coupon", ["{write: redeemed, row: coupon_id}", "{write: redeemed}"], "must keep its work"),
    ("one-coupon", ["concurrency: 4", "concurrency: 1"], "`concurrency` of `shop`"),
    (
      "calm-the-storm",
      ["{write: reserved, key: order_id}", "{compute: idle}", "retry: 3}", "retry: 3}\n      - {write: reserved}"],
      "`stock` must keep its work"
    ),
    ("whole-trip", ["hotel.book, retry: 3", "hotel.book, undo: {call: flight.cancel}"], "does not undo `room`"),
  ])
  func `a design that promises or does less is refused`(name: String, edits: [String], reason: String) throws {
    guard case .refused(let text)? = try verdict(name, edits) else {
      throw LessonMistake(line: 1, "it was not refused")
    }
    #expect(text.contains(reason))
  }

  @Test(arguments: 0..<3) func `the agent with an approval needs each of its three repairs`(omitted: Int) throws {
    var repairs = [
      ["kind: agent", "kind: agent\n    work: durable"], ["rejected: []", "rejected: [{stop: rejected}]"],
      ["transfer, key: mail_id", "transfer, key: call_id"],
    ]
    repairs.remove(at: omitted)
    guard case .failed? = try verdict("approved-once", repairs.flatMap(\.self)) else {
      throw LessonMistake(line: 1, "it did not fail")
    }
  }

  @Test func `a forbidden word counts only as a whole word`() throws {
    let named = Self.keyed + ["{call: pay, retry: 2}", "{call: pay, retry: 2}\n      - {compute: cache}"]
    #expect(try verdict("charge-once", named) == .refused("this challenge is to be solved without `cache`"))
    let longer = try verdict("charge-once", named + ["compute: cache", "compute: cachet"])
    #expect(String(describing: longer).contains("solved(score"))
  }

  @Test func `work that is done twice has to stay twice`() throws {
    func design(_ steps: String) throws -> (document: Item, graph: Graph) {
      let bytes = Array("nodes: {shop: {do: [\(steps)]}}".utf8)
      return (
        try #require(YamlDocument.readForeign(bytes, file: "shop.yaml").document),
        try #require(Lab.load(bytes, file: "shop.yaml").graph)
      )
    }
    let challenge = try #require(try CourseTests.lesson("charge-once").challenge)
    let twice = try design("{effect: mail}, {effect: mail}")
    #expect(EditRules(challenge: challenge, old: twice, new: twice).objection == nil)
    let once = try design("{effect: mail}")
    #expect(EditRules(challenge: challenge, old: twice, new: once).objection?.contains("must keep its work") == true)
  }

  @Test func `a failure has its story, and a slow or costly design fails too`() throws {
    guard case .failed(_, let story, _)? = try verdict("charge-once", []) else {
      throw LessonMistake(line: 1, "it did not fail")
    }
    #expect(story.count { $0.contains("charge") } >= 2)
    let slow = [
      "  shop:\n    do:\n", "  shop:\n    work: durable\n    do:\n      - {wait: 200ms}\n      - {reply: ok}\n",
    ]
    #expect(String(describing: try verdict("fast-and-safe", Self.keyed + slow)).contains("the goal is 100ms"))
    let many = ["retry: 2", "retry: 1, timeout: 2s, backoff: 1s, factor: 3"]
    #expect(try verdict("charge-once", Self.keyed + many) == .failed("this works, but with 5 edits; the budget is 4"))
  }

  private func play(_ name: String, _ moves: String...) throws -> LessonPlay {
    var (play, practice) = try #require(LessonPlay.begin(try CourseTests.lesson(name), RunOptions()))
    try play.beginStep(in: &practice)
    for move in moves {
      try play.carryOut(try Move(move), in: &practice)
      _ = play.look(at: &practice)
    }
    return play
  }

  @Test func `every fault of a run counts, and the best run is the score`() throws {
    let (crash, pause) = ("fault {crash: packer, at: 1s}", "fault {pause: shop, at: 500ms, for: 1s}")
    #expect(try play("lose-an-order", pause, crash, "go end").bestScore == 2)
    let improved = try play("lose-an-order", pause, crash, "go end", "run calm", crash, "go end", "run calm")
    #expect(improved.isDone && LessonPlay(improved.lesson, improved.record(after: nil))?.bestScore == 1)
    let wiped = try play("lose-an-order", "fault {crash: packer, at: 1s, disk: WIPE}", "go end")
    #expect(wiped.verdict == .refused("this challenge is to be solved without `wipe`") && !wiped.isDone)
  }

  @Test func `the author's solution earns no score`() throws {
    let shown = try play("charge-once", "design solved.yaml", "check")
    #expect(shown.isDone && shown.bestScore == nil)
    #expect(try !play("lose-an-order", "check", "finding LOST", "go end").isDone)
  }

  @Test func `a design far above the budget is refused by its count`() throws {
    let nodes = (0..<50).map { "  extra\($0): {do: [{compute: sum}]}\n" }.joined()
    #expect(
      try verdict("charge-once", ["nodes:\n", "nodes:\n" + nodes]) == .refused("this has 50 edits; the budget is 4"))
  }
}
