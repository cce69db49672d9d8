import Primitives

/// A small design that puts one kind of expectation beside one kind of node. Everything else is drawn by seed.
public struct RandomCombination {
  public enum Rows: CaseIterable, Sendable { case none, undeclared, declared }

  public static let kinds = ["service", "function", "stream", "agent", "external", "client"]

  /// `ends` and the forms with a state need declared rows, and `ordered` on a channel needs a consumer.
  public static let expectations = [
    "once: [first, second]", "once: [{first: id}]", "at_most_once: [first]", "eventually: [second]",
    "all_or_none: [[first, second]]", "compensated_by: {first: second}", "exclusive: [[first, second]]",
    "ordered: [{worker: id}]", "implies: [{if: first, then: second}]", "implies: [{if: first, not: second}]",
    "implies: [{if: {job: done}, then: first}]", "implies: [{if: first, then: {job: done}}]", "ends: {job: [done]}",
    "never: [LOST, DUP, PARTIAL, SAGA, STUCK, PARKED, ORPHAN, OOO, DIVERGE, STALE, STATE, OVERLOAD]",
    "tolerate: [{anomaly: LOST, of: first, because: accepted}]", "answers: [{of: web, within: 1s}]",
    "drains: {jobs: 1m}",
  ]

  private var random: RandomWorkflow
  private let kind: String
  private let rows: Rows

  public static func text(kind: String, expectation: String, rows: Rows, seed: UInt64) -> String {
    var design = RandomCombination(
      random: RandomWorkflow(generator: SeededGenerator(seed: seed)), kind: kind, rows: rows)
    return design.text(expecting: expectation)
  }

  private mutating func text(expecting expectation: String) -> String {
    let isQueued = kind == "stream" || expectation.hasPrefix("drains") || kind != "external" && random.one(in: 2)
    let (channel, verb) = kind == "stream" || random.one(in: 3) ? ("topic", "publish") : ("queue", "send")
    var settings = ["kind: \(kind)"] + (isQueued ? ["trigger: jobs"] : [])
    if !["stream", "external", "client"].contains(kind) {
      settings += random.sometimes(
        "work: idempotent", "work: transactional", "work: durable", "work: durable, retry: 1, exhausted: pause")
    }
    let request = isQueued ? "{\(verb): jobs}" : "{call: worker\(random.pick(["", ", retry: 1", ", reliable: true"]))}"
    var lines = ["horizon: 10m", "max_outage: 1m", "nodes:", "  web: {kind: client, do: [\(request)]}"]
    lines.append("  worker: \(random.map(settings + ["do: [\(steps().joined(separator: ", "))]"]))")
    lines.append("  store: {do: [{effect: second, key: id}]}")
    if rows != .none, random.one(in: 2) { lines.append("  sweeper: {trigger: every 1m, do: [\(sweep)]}") }
    if isQueued { lines.append("channels: {jobs: {kind: \(channel), max_deliveries: 2, dlq: true}}") }
    if rows == .declared {
      lines.append("rows: {job: {by: id, states: [running, done]}, count: {by: id, range: [0, 1], initial: 0}}")
    }
    lines += random.rarely("workflow: {must_complete: true}")
    return (lines + ["expect: {\(expectation)}", "scenarios: {busy: {load: 20/s for 1s}}", ""]).joined(separator: "\n")
  }

  private mutating func steps() -> [String] {
    let first = random.map(["\(random.pick(["effect", "write"])): first"] + random.sometimes("key: id"))
    let second = random.map(["call: store"] + random.rarely("on_error: ignore", "on_error: [{stop: failed}]"))
    let work = random.one(in: 4) ? ["{choose: {left: [\(first)], right: [\(second)]}}"] : [first, second]
    return switch rows {
    case .none: work
    case .undeclared: ["{read: seen, row: id, found: [{stop: known}]}"] + work + ["{write: seen, row: id}"]
    case .declared:
      ["{write: job, from: [missing], to: running, else: [{stop: known}]}"] + work
        + ["{write: count, add: 1}", "{write: job, to: done}"]
    }
  }

  private var sweep: String {
    rows == .declared
      ? "{scan: job, in: [running], older: 2m, do: [{call: store}, {write: job, to: done}]}"
      : "{read: swept, row: id, missing: [{call: store}, {write: swept, row: id}]}"
  }
}
