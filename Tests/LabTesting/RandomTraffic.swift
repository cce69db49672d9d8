import Primitives

/// A pipeline drawn by seed whose requests depend on each other and on luck: through jitter, breakers, retry budgets
/// and bounded queues. Most pass a check, some only by a tolerance, and most state their load.
public struct RandomTraffic {
  private var random: RandomWorkflow
  private var tolerances: [String] = []

  /// - Parameter ridesOut: whether the design has that expectation. The rest of it is the same.
  public static func text(seed: UInt64, ridesOut: Bool) -> String {
    var design = RandomTraffic(random: RandomWorkflow(generator: SeededGenerator(seed: seed).fork(label: "traffic")))
    return design.text(ridesOut: ridesOut)
  }

  private mutating func text(ridesOut: Bool) -> String {
    let entry = stage(1)
    let length = random.pick(["1s", "4s", "10s", "30s", "2m"])
    let promise = "rides_out: \(random.pick([length, "{api1: \(length)}", "{api1: \(length)}"]))"
    let load = random.pick(["{count: 12, every: 1s}", "{count: 8, every: 50ms}", "{count: 20, every: 250ms}"])
    let names = "[\(random.effects.joined(separator: ", "))]"
    var expectations = ["once: \(names)"] + random.rarely("eventually: \(names)") + (ridesOut ? [promise] : [])
    if !tolerances.isEmpty { expectations.append("tolerate: [\(tolerances.joined(separator: ", "))]") }
    var lines = ["max_outage: 1h", "nodes:", "  web: {kind: client, do: [\(entry)]}"] + random.nodes
    lines += ["channels:"] + random.channels + ["expect: \(random.map(expectations))"]
    if !random.one(in: 5) { lines.append("scenarios: {usual: {load: \(load)}}") }
    return (lines + [""]).joined(separator: "\n")
  }

  /// Adds a queue, its worker and a service that the worker calls. Returns the step that sends to the queue.
  private mutating func stage(_ number: Int) -> String {
    let isDurable = random.one(in: 4)
    addQueue("jobs\(number)")
    let service = random.sometimes("concurrency: 4", "instances: 2") + random.slip("managed: true", "max_waiting: 2")
    let work = random.slip("{compute: work, takes: 100ms}") + [effect("charge\(number)")]
    random.nodes.append("  api\(number): \(random.map(service + ["do: [\(work.joined(separator: ", "))]"]))")

    var steps = [call("api\(number)", isDurable: isDurable)] + random.slip("{compute: pack, takes: 2s}")
    if random.one(in: 2) { steps.insert(effect("mail\(number)"), at: random.one(in: 2) ? 0 : steps.count) }
    if number == 1, random.one(in: 5) { steps.append(stage(2)) }
    let settings = isDurable ? ["work: durable"] : random.sometimes("concurrency: 4", "concurrency: 30", "instances: 2")
    let worker = ["trigger: jobs\(number)", "do: [\(steps.joined(separator: ", "))]"]
    random.nodes.append("  worker\(number): \(random.map(settings + worker))")
    return "{send: jobs\(number)}"
  }

  private mutating func addQueue(_ name: String) {
    var words = ["kind: queue", "lease: \(random.pick(["5s", "10s", "30s"]))"]
    words.append("max_deliveries: \(random.pick(["1", "2", "3", "5"]))")
    words += random.rarely("backoff: 2s, factor: 2", "backoff: 8s, jitter: 50%", "backoff: 8s, jitter: full")
    words += random.slip("max_waiting: 6, overflow: drop_oldest", "max_waiting: 6")
    if random.one(in: 6) {
      tolerate("under: [long_outage, poison]")
    } else {
      words.append("dlq: true, redrive: office")
    }
    random.channels.append("  \(name): \(random.map(words))")
  }

  private mutating func call(_ name: String, isDurable: Bool) -> String {
    var words = ["call: \(name)", "key: id", "retry: \(random.pick(["1", "3", "6"]))"]
    words += random.sometimes("backoff: 1s", "backoff: 2s, factor: 1", "backoff: 500ms, factor: 3")
    words += random.sometimes("jitter: full", "jitter: 50%", "jitter: none")
    words += random.sometimes(
      "retry_budget: 10%", "retry_budget: 50%", "breaker: 30s", "breaker: {failures: 50%, of: 8, for: 5s}")
    return random.map(words + (isDurable ? ["exhausted: pause"] : []))
  }

  /// One without a key may be repeated under some faults, which are seldom all that repeat it.
  private mutating func effect(_ name: String) -> String {
    random.effects.append(name)
    guard random.one(in: 6) else { return "{effect: \(name), key: id}" }
    let faults = ["crash", "pause", "down", "slow", "skew", "partition", "drop", "duplicate", "delay", "poison"]
    let accepted = (faults + ["long_outage"]).filter { _ in !random.one(in: 8) }
    tolerate("anomaly: DUP, of: \(name), under: [\(accepted.joined(separator: ", "))]")
    return "{effect: \(name)}"
  }

  private mutating func tolerate(_ words: String) {
    let entry = "{\(words), because: it is rare}"
    if !tolerances.contains(entry) { tolerances.append(entry) }
  }
}
