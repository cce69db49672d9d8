import Primitives

/// A small design drawn by seed that keeps its work in declared rows: a job that is claimed and finished, and perhaps
/// a counter, a cancellation, a sweep or a recovery at boot. Each guard may be missing.
public struct RandomStates {
  private var random: RandomWorkflow
  /// Whether the design is small enough to be explored with a crash at every point.
  private let isTiny: Bool
  /// Whether each request has two jobs, as the items of an `each`.
  private let hasItems: Bool

  /// Its one scenario, `random`, has no faults.
  public static func text(seed: UInt64, isTiny: Bool = false, hasItems: Bool = false) -> String {
    var design = RandomStates(
      random: RandomWorkflow(generator: SeededGenerator(seed: seed)), isTiny: isTiny, hasItems: hasItems)
    return design.text()
  }

  private mutating func text() -> String {
    let (isQueued, hasCounter) = (random.one(in: 2), random.one(in: 3))
    let initial = random.pick(["queued", "queued", "missing"])
    let first = isQueued ? "jobs" : "run"
    var handlers = ["\(first): \(work(from: initial, hasCounter: hasCounter))"]
    var requests = [
      isQueued
        ? random.map(["send: jobs"] + random.rarely("await: false"))
        : "{call: api.run\(random.pick(["", ", retry: 2"]))}"
    ]
    var nodes: [String] = []
    var implications = random.sometimes("{if: {job: done}, then: mail}", "{if: mail, then: {job: [done, cancelled]}}")
    switch random.generator.next(below: 5) {
    case 0:
      nodes.append("  desk: {do: [\(write(to: "cancelled", from: [initial], otherwise: "[]"))]}")
      requests.append("{call: desk}")
      implications += random.sometimes("{if: {job: cancelled}, not: mail}")
    case 1 where !isTiny, 2 where !isTiny:
      nodes.append("  janitor: {trigger: \(random.pick(["every 5m", "cron 5m"])), do: [\(scan(isQueued, initial))]}")
    case 3: handlers.append("on boot: [\(scan(false, initial, isAged: false))]")
    default: break
    }
    if !isTiny, random.one(in: 8) { requests.append("{publish: news, await: false}") }
    let keys = [random.pick(["concurrency: 1", "concurrency: 4", "concurrency: 4", "instances: 2"])]
    let rows =
      ["job: {by: id, states: [queued, running, done, cancelled], initial: \(initial)}"]
      + (hasCounter ? ["stock: {by: id, range: [0, 1], initial: 1}"] : [])
    let expectations =
      ["once: [mail]", "ends: {job: [done, cancelled]}"]
      + (implications.isEmpty ? [] : ["implies: [\(implications.joined(separator: ", "))]"])
    let load = random.pick(["1", "{count: 2, every: 1ms}", hasItems ? "1" : "{count: 2, every: 1ms, same: [id]}"])
    if hasItems { requests = ["{each: 2, by: id, do: [\(requests.joined(separator: ", "))]}"] }
    let lines =
      ["rows: \(random.map(rows))", "nodes:", "  web: {kind: client, do: [\(requests.joined(separator: ", "))]}"]
      + ["  api: \(random.map(keys + ["handlers: \(random.map(handlers))"]))"] + nodes
      + (isQueued ? ["channels: {jobs: {kind: queue, dlq: true, max_deliveries: 3}}"] : [])
      + ["scenarios: {random: {load: \(load)}}", "expect: \(random.map(expectations))", ""]
    let database = random.sometimes("database: mysql", "database: mysql", "database: postgresql")
    return (database + lines).joined(separator: "\n")
  }

  private mutating func work(from initial: String, hasCounter: Bool) -> String {
    var steps = [claim(from: initial), effect()]
    if hasCounter {
      steps.append(random.map(["write: stock", "add: -1"] + random.sometimes("from: [1], else: []")))
    }
    steps.append(write(to: "done", from: ["running"], otherwise: "[]"))
    return "[\(steps.joined(separator: ", "))]"
  }

  private mutating func claim(from initial: String) -> String {
    let stops = "is: {running: [{stop: taken}], done: [{stop: done}], cancelled: [{stop: cancelled}]}"
    switch random.generator.next(below: 5) {
    case 0: return "{read: job, \(stops)}, {write: job, to: running\(random.pick(["", ", if: unchanged"]))}"
    case 1:
      let read = random.map(["read: job", stops] + random.sometimes("lock: true"))
      let level = random.pick(["read_committed", "repeatable_read", "serializable"])
      return "{tx: [\(read), {write: job, to: running}], dedup: false, isolation: \(level)}"
    default: return write(to: "running", from: [initial] + random.rarely("running"), otherwise: "[{stop: taken}]")
    }
  }

  private mutating func scan(_ sendsAgain: Bool, _ initial: String, isAged: Bool = true) -> String {
    let release = ["write: job", "from: [running]", "to: \(initial)", "else: [{stop: moved on}]"]
    let steps =
      sendsAgain
      ? "{tx: [\(random.map(release + random.sometimes("older: 10m"))), {send: jobs}]}"
      : "\(random.pick([effect() + ", ", effect() + ", ", ""]))\(write(to: "done", from: ["running"], otherwise: "[]"))"
    return random.map(["scan: job", "in: [running]"] + (isAged ? ["older: 10m"] : []) + ["do: [\(steps)]"])
  }

  private mutating func effect() -> String { random.map(["effect: mail"] + (random.one(in: 3) ? [] : ["key: id"])) }

  private mutating func write(to state: String, from: [String], otherwise: String) -> String {
    let guards = random.one(in: 5) ? [] : ["from: [\(from.joined(separator: ", "))]", "else: \(otherwise)"]
    return random.map(["write: job", "to: \(state)"] + guards)
  }
}
