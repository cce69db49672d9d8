import Foundation
import LabTesting
import Testing

/// Method: the real program fixes one entry of a small design with several, and `check` and `diff` judge what it wrote.
@Suite struct FixEntryCommandTests {
  /// Its two repeats are independent.
  private static let shop = """
    expect: {once: [charge, order]}  # Ours.
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}]}
      pay: {do: [{effect: charge}]}
    """

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("shop.yaml", Self.shop)
  }

  private func run(_ line: String) throws -> Program {
    try Program.run(line.split(separator: " ").map(String.init), in: folder.url)
  }

  private func json(_ line: String) throws -> [String: Any] {
    try #require(JSONSerialization.jsonObject(with: Data(run(line + " --format json").output.utf8)) as? [String: Any])
  }

  private func headlines(_ options: String = "") throws -> [String] {
    let graph = try (json("check shop.yaml \(options)")["graphs"] as? [[String: Any]])?.first
    return try #require(graph?["entries"] as? [[String: Any]]).compactMap { $0["headline"] as? String }
  }

  private func headline(_ options: String) throws -> String? {
    try (json("fix shop.yaml --budget 1 \(options)")["entry"] as? [String: Any])?["headline"] as? String
  }

  @Test(arguments: [1, 2]) func `it ends the entry with that number, and leaves the other`(number: Int) throws {
    var before = try headlines()
    try folder.write("old.yaml", Self.shop)
    let fix = try run("fix shop.yaml --entry \(number) --apply 1")
    #expect(fix.status == 0 && fix.output.contains(before.remove(at: number - 1)), "\(fix.output)")
    #expect(fix.output.contains("This ends the entry") && fix.output.contains("compared with those"))
    #expect(try headlines() == before && before.count == 1)
    #expect(try run("diff old.yaml shop.yaml").status == 0 && folder.text("shop.yaml").contains("# Ours."))
  }

  @Test func `an edit also ends the failure whose scenario no longer declares it`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{effect: mail}, {effect: charge}]}
      scenarios:
        crash: {faults: [{crash: shop, after: mail}], outcome: [DUP], effects: {mail: 2}}
      expect: {once: [mail, charge]}
      allow: [{rule: HW202, on: shop, because: known}]
      """
    try folder.write("shop.yaml", design)
    #expect(
      try run("fix shop.yaml --entry 1 --apply 1").status == 0 && folder.text("shop.yaml").contains("outcome: []"))
    #expect(try run("check shop.yaml").status == 0)
  }

  @Test func `an edit is refused if it brings a failure that the baseline lacks`() throws {
    let webhook = """
      channels: {events: {product: stripe_webhooks}}
      nodes:
        stripe: {kind: client, do: [{publish: events}]}
        portal:
          trigger: events
          concurrency: 8
          do: [{do: [{call: stripe_api, timeout: 5s, retry: 1}, {write: subscription, key: event_id}], on_error: ignore}]
        stripe_api: {kind: external, concurrency: 8, do: [{compute: lookup, takes: 100ms}]}
      expect: {once: [subscription]}
      """
    try folder.write("shop.yaml", webhook)
    _ = try run("check shop.yaml --write-baseline known.json")
    var baseline = try #require(
      JSONSerialization.jsonObject(with: Data(folder.text("known.json").utf8)) as? [String: Any])
    baseline["known"] = (baseline["known"] as? [[String: Any]])?.filter { $0["subject"] as? String != "portal" }
    try folder.write("known.json", String(decoding: JSONSerialization.data(withJSONObject: baseline), as: UTF8.self))
    try #require(try run("check shop.yaml --baseline known.json").status == 1)
    let fix = try run("fix shop.yaml --entry 1 --baseline known.json --apply 1")
    #expect(fix.status == 1 && fix.output.contains("would bring LOST"), "\(fix.output)")
    #expect(try folder.text("shop.yaml") == webhook)
  }

  @Test func `where warnings fail the check, it says that the defaults of clients are not tried`() throws {
    #expect(try run("fix shop.yaml --entry 1 --fail-on warning").output.contains("the defaults of real clients"))
    #expect(try !run("fix shop.yaml --entry 1").output.contains("the defaults of real clients"))
  }

  @Test(arguments: ["shop.yaml:5", ":5", "./shop.yaml:5:15"])
  func `a place names the entry that is there`(place: String) throws {
    #expect(try headline("--entry \(place)")?.hasPrefix("`charge`") == true)
  }

  @Test(arguments: ["3", "shop.yaml:2", "other.yaml:5", ":5:1"])
  func `it lists the entries if none fits`(selector: String) throws {
    let fix = try run("fix shop.yaml --entry \(selector) --apply 1")
    #expect(fix.status == 64 && fix.messages.contains("there is no entry"), "\(fix.messages)")
    #expect(fix.messages.contains("  1  shop.yaml:") && fix.messages.contains("  2  shop.yaml:"))
  }

  @Test func `a long report prints the numbers`() throws {
    let steps = (1...6).map { "\n  n\($0): {do: [{effect: e\($0)}]}" }.joined()
    let calls = (1...6).map { "{call: n\($0), retry: 2}" }.joined(separator: ", ")
    try folder.write("shop.yaml", "nodes:\n  web: {kind: client, do: [\(calls)]}" + steps)
    let report = try run("check shop.yaml").output
    let printed = report.matches(of: /(?s)error\[\w+\][ \d]*: (`e\d`).*?\(#(\d)/).map { ($0.1, Int($0.2) ?? 0) }
    let listed = try headlines()
    #expect(printed.count >= 6 && printed.allSatisfy { listed[$1 - 1].hasPrefix($0) }, "\(report)")
  }

  @Test func `a line with two entries names neither`() throws {
    let nodes = Self.shop.split(separator: "\n").dropFirst(2).joined(separator: ",")
    try folder.write("shop.yaml", "expect: {once: [charge, order]}\nnodes: {\(nodes)}")
    let fix = try run("fix shop.yaml --entry :2")
    #expect(fix.status == 64 && fix.messages.contains("more than one entry at :2"), "\(fix.messages)")
  }

  @Test(arguments: [
    "--entry 0", "--entry x", "--depth faults", "--entry 1 --interactive", "--entry 1 --from a --seed 2",
  ])
  func `options that do not fit are refused`(options: String) throws {
    #expect(try run("fix shop.yaml \(options)").status == 64)
  }

  @Test func `a baseline changes the numbers as it does in check`() throws {
    try folder.write("shop.yaml", Self.shop.replacing("order}", with: "order, key: order_id}"))
    #expect(try run("check shop.yaml --write-baseline known.json").status == 0)
    try folder.write("shop.yaml", Self.shop)
    let open = try headlines("--baseline known.json")
    #expect(try open.count == 1 && headline("--entry 1 --baseline known.json") == open.first)
    #expect(try run("fix shop.yaml --entry 2 --baseline known.json").status == 64)
  }

  @Test func `a stored check gives the same edit, but only for the same text`() throws {
    #expect(try run("check shop.yaml --shard 1/1 --output part.json").status == 1)
    let stored = try run("fix shop.yaml --entry 2 --from part.json").output
    #expect(try stored.replacing(" --from part.json", with: "") == run("fix shop.yaml --entry 2").output)
    try folder.write("shop.yaml", "# Moved.\n" + Self.shop)
    #expect(try run("fix shop.yaml --entry 2 --from part.json").status == 2)
  }

  @Test func `an edit whose check is cut is not called verified`() throws {
    let cut = try run("fix shop.yaml --entry 1 --budget 10")
    #expect(cut.status == 1 && cut.output.contains("NOT verified") && !cut.output.contains("compared with those"))
    #expect(cut.output.contains("The budget of 10 runs ended") && cut.output.contains("`--budget`"), "\(cut.output)")
    let data = try json("fix shop.yaml --entry 1 --budget 10")
    #expect((data["remedies"] as? [Any])?.isEmpty == true && data["complete"] as? Bool == false)
    #expect((data["partial"] as? [String: Any])?["checked"] as? Bool == false)
  }

  @Test func `a check without faults verifies no edit`() throws {
    #expect(try run("check shop.yaml --faults 0 --shard 1/1 --output part.json").status == 1)
    let fix = try run("fix shop.yaml --entry 1 --from part.json")
    #expect(fix.status == 2 && fix.messages.contains("tried no faults"), "\(fix.messages)")
  }

  /// With `ack: after` alone, a message that keeps failing would block the queue.
  @Test func `an edit does not put another error in the entry's place`() throws {
    let text = """
      channels: {jobs: {kind: queue}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, ack: before, do: [{effect: mail, key: id}]}
      """
    try folder.write("shop.yaml", text)
    #expect(try run("check shop.yaml").output.contains("dlq: true"))
    #expect(try run("fix shop.yaml --entry 1 --apply 1").status == 0)
    #expect(try headlines().isEmpty)
  }

  @Test(arguments: [1, 2]) func `each of two entries with one damage gets its own edit`(number: Int) throws {
    let text = """
      channels: {jobs: {kind: queue, dlq: true, redrive: operations}}
      nodes:
        web: {kind: client, do: [{call: api, retry: 2}]}
        api: {do: [{send: jobs, await: false}]}
        worker: {trigger: jobs, ack: before, do: [{effect: mail, key: id}]}
      """
    try folder.write("shop.yaml", text)
    var others = try headlines()
    others.remove(at: number - 1)
    let fix = try run("fix shop.yaml --entry \(number) --apply 1")
    #expect(fix.status == 0, "\(fix.output)")
    #expect(try headlines() == others)
  }

  private func writeWorker(_ steps: String, queue: String = ", dlq: true, redrive: shop", expect: String) throws {
    let text = """
      channels: {jobs: {kind: queue\(queue)}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [\(steps)]}
      expect: {\(expect)}
      """
    try folder.write("shop.yaml", text)
  }

  @Test func `the turns of a loop do not get one key`() throws {
    try writeWorker("{write: order}, {loop: 2, choose: {a: [{effect: x}], b: []}}", expect: "once: [order]")
    let fix = try run("fix shop.yaml --entry :4:33 --apply 1").output
    let text = try folder.text("shop.yaml")
    #expect(text.contains("order, key: request_id") && !text.contains("x, key: request_id"), "\(fix)")
  }

  @Test func `new dead letters get an owner`() throws {
    try writeWorker("{effect: mail, key: id}", queue: "", expect: "never: [STUCK]")
    let fix = try run("fix shop.yaml --entry 1").output
    #expect(fix.contains("dlq: true, redrive: ") && !fix.contains("new warning"), "\(fix)")
  }

  @Test func `an edit can end only a part, and a further one be rejected by its check`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: desk, retry: 5}]}
        desk: {do: [{effect: a, key: id}, {choose: {x: [{effect: b, key: id}], y: []}}]}
      """
    try folder.write("shop.yaml", text)
    let fix = try run("fix shop.yaml --entry 1 --fail-on warning")
    #expect(fix.status == 1 && fix.output.contains("ends only a part") && fix.output.contains("still open"))
    #expect(fix.output.contains("would bring HW304") && !fix.output.contains("new warning"), "\(fix.output)")
  }

  @Test func `without an edit it names the pattern and its place`() throws {
    try folder.write("shop.yaml", Self.shop.replacing("once: [charge, order]", with: "never: [charge]"))
    let fix = try run("fix shop.yaml --entry 1 --apply 1")
    #expect(fix.status == 1 && fix.output.contains("No edit was found"), "\(fix.output)")
    #expect(fix.output.contains("by hand") && fix.output.contains("at shop.yaml:5:") && !fix.output.contains("Written"))
  }

  @Test func `a budget that ends is named, and a large design is sent to one entry`() throws {
    let small = try run("fix shop.yaml --budget 1").output
    #expect(small.contains("The budget of 1 run ended") && small.contains("`--budget`") && !small.contains("--entry"))
    let steps = (1...60).map { "{effect: e\($0)}" }.joined(separator: ", ")
    try folder.write("large.yaml", Self.shop.replacing("{effect: charge}", with: "{effect: charge}, \(steps)"))
    #expect(try run("fix large.yaml --budget 1").output.contains("--entry"))
  }
}
