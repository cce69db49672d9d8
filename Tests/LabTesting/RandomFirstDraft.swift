import Primitives

/// A first draft of two to four nodes, so most of them fail their check.
///
/// Each tempts a remedy to change what it does: `account_id` looks like a key but is shared by many requests, and
/// guards, choices and error branches decide what the caller is told.
public struct RandomFirstDraft {
  private var generator: SeededGenerator
  private var rows: [String] = []
  private var channels: [String] = []
  private var nodes: [String] = []
  /// Of `api`, the node that takes the request.
  private var settings: [String] = []
  private var isCalled = false

  public static func text(seed: UInt64) -> String {
    var design = RandomFirstDraft(generator: SeededGenerator(seed: seed).fork(label: "first draft"))
    return design.text()
  }

  private mutating func text() -> String {
    addEntry()
    if one(in: 8) { settings.append(pick("work: durable", "serial: account_id")) }
    // Races multiply the runs of a check, so a design with a row has little else.
    let hasRow = one(in: 4)
    var steps = ["{\(pick("effect", "effect", "write")): debit\(key())}"]
    if hasRow ? one(in: 4) : !one(in: 6) { steps.insert(secondStep(), at: one(in: 2) ? 0 : 1) }
    if hasRow { steps = guarded(steps) }
    if isCalled, one(in: 3) { steps.insert("{reply: accepted}", at: one(in: 2) ? 0 : steps.count) }
    settings.append("do: [\(steps.joined(separator: ", "))]")
    nodes.insert("api: {\(settings.joined(separator: ", "))}", at: 1)
    let sections = [("rows", rows), ("channels", channels), ("nodes", nodes)].filter { !$1.isEmpty }
    let lines = sections.flatMap { name, entries in ["\(name):"] + entries.map { "  \($0)" } }
    return lines.joined(separator: "\n") + "\n" + expectations()
  }

  private mutating func addEntry() {
    isCalled = one(in: 2)
    if !isCalled {
      nodes.append("web: {kind: client, do: [\(message(on: "requests"))]}")
      settings.append("trigger: requests")
      if one(in: 8) { settings.append("ack: before") }
    } else if one(in: 5) {
      nodes.append("web: {kind: external, do: [{call: api, key: event_id, timeout: 10s, retry: 2}]}")
    } else {
      nodes.append(
        "web: {kind: client, do: [{call: api, timeout: 10s\(key())\(pick("", ", retry: 1", ", retry: 1"))}]}")
    }
  }

  /// Declares the channel, and returns the step that writes to it.
  private mutating func message(on channel: String) -> String {
    let isTopic = !one(in: 3)
    let kind = isTopic ? "topic, key: account_id, schema: v1" : pick("queue", "queue, fifo: true, key: account_id")
    channels.append("\(channel): {kind: \(kind)\(one(in: 6) ? "" : ", dlq: true, redrive: ops")}")
    return "{\(isTopic ? "publish" : "send"): \(channel)}"
  }

  private mutating func secondStep() -> String {
    switch generator.next(below: 7) {
    case 0: return "{\(pick("effect", "write")): receipt\(key())}"
    case 1:
      nodes.append("mailer: {trigger: events, do: [{effect: receipt\(key())}]}")
      return message(on: "events")
    case 2: return choice(refusal: pick("{stop: declined}", "{fail: Declined}", "{effect: apology}"))
    case 3:
      nodes.append("bank: {do: [\(choice(refusal: "{reply: declined}"))]}")
      return "{call: bank\(key()), is: {declined: [\(pick("{stop: unpaid}", "{fail: Unpaid}"))]}}"
    case 4:
      nodes.append("bank: {do: [\(choice(refusal: "{fail: Declined}"))]}")
      return "{call: bank\(key())\(pick("", ", on_error: {Declined: [{stop: unpaid}]}"))}"
    default:
      nodes.append("bank: {\(pick("", "", "kind: external, "))do: [{effect: receipt\(key())}]}")
      let fallback = pick("[{fail: Unavailable}]", "[{write: flagged}, {stop: later}]", "[{effect: apology}]", "ignore")
      return "{call: bank\(pick("", ", retry: 1"))\(one(in: 3) ? "" : ", on_error: \(fallback)")}"
    }
  }

  private mutating func choice(refusal: String) -> String {
    "{choose: {covered: [{write: receipt\(key())}], empty: [\(refusal)]}\(one(in: 3) ? "" : ", recorded: true")}"
  }

  private mutating func guarded(_ steps: [String]) -> [String] {
    let refusal = isCalled ? pick("{stop: refused}", "{fail: Refused}") : "{stop: refused}"
    if one(in: 3) { settings.append("concurrency: 2") }
    switch generator.next(below: 6) {
    case 0: return ["{read: used, row: coupon_id, found: [\(refusal)]}"] + steps + ["{write: used, row: coupon_id}"]
    case 1: return ["{read: balance, row: account_id}", "{write: balance, row: account_id}"] + steps
    case 2:
      rows.append("account: {by: account_id, states: [open, closed], initial: open}")
      let test = pick(
        "{write: account, from: [open], else: [\(refusal)]}", "{read: account, is: {closed: [\(refusal)]}}")
      return [test] + steps
    case 3:
      rows.append("stock: {by: product_id, range: [0, 2], initial: 2}")
      return ["{write: stock, add: -1, from: [1, 2], else: [\(refusal)]}"] + steps
    case 4:
      rows.append("order: {by: order_id, states: [placed, paid], initial: placed}")
      return ["{write: order, from: [placed], to: paid, else: [\(refusal)]}"] + steps
    default:
      rows.append("order: {by: order_id, states: [paid]}")
      return ["{read: order, found: [\(refusal)]}"] + steps + ["{write: order, to: paid}"]
    }
  }

  private mutating func expectations() -> String {
    let hasReceipt = nodes.contains { $0.contains("receipt") }
    if hasReceipt, one(in: 4) { return "expect: {all_or_none: [[debit, receipt]]}\n" }
    if one(in: 16) { return "expect: {once: [{debit: order_id}]}\n" }
    return pick("", "expect: {once: [debit]}\n", "expect: {at_most_once: [debit]}\n")
  }

  private mutating func key() -> String { one(in: 4) ? ", key: transfer_id" : "" }
  private mutating func one(in count: UInt64) -> Bool { generator.next(below: count) == 0 }
  private mutating func pick(_ options: String...) -> String {
    options[Int(generator.next(below: UInt64(options.count)))]
  }
}
