import Primitives

/// A small design drawn by seed with what a search can only sample: nested decisions, a person, a claim, and a lock or
/// a quote that expires. About half of them are sound.
public struct RandomDecisions {
  private var random: RandomWorkflow
  private let isMirrored: Bool
  /// The effects that may happen at most once, as the file lists them.
  private var effects: [String] = []

  /// - Parameter isMirrored: reverses the order of all branches, answers and nodes, and changes the names.
  public static func text(seed: UInt64, isMirrored: Bool = false) -> String {
    let random = RandomWorkflow(generator: SeededGenerator(seed: seed).fork(label: "decisions"))
    var design = RandomDecisions(random: random, isMirrored: isMirrored)
    let text = seed % 3 == 0 ? design.approval() : design.claim()
    guard isMirrored else { return text }
    return [("worker", "a_node"), ("job_id", "z_field"), ("gift", "a_effect"), ("claim", "z_row")].reduce(text) {
      $0.replacing($1.0, with: $1.1)
    }
  }

  /// A service or a consumer that guards its effects by a row.
  private mutating func claim() -> String {
    let isQueued = random.one(in: 2)
    let hasLock = random.one(in: 2)
    let isClaimedFirst = random.one(in: 2)
    let unlock = hasLock ? ["{write: lock, to: missing}"] : []
    let stop = list(unlock + ["{stop: seen}"])
    var steps = hasLock ? ["{write: lock, from: [missing], to: held, else: [{fail: busy, retry: true}]}"] : []
    steps.append(
      isClaimedFirst ? "{write: claim, from: [missing], to: found, else: \(stop)}" : "{read: claim, found: \(stop)}")
    steps.append(decision(depth: 2, keyedOneIn: isClaimedFirst ? 2 : 1))
    steps += (isClaimedFirst ? [] : ["{write: claim, to: found}"]) + unlock
    let lifetime = random.one(in: 4) ? ", expires: \(random.pick(["10m", "2h"]))" : ""
    let rows =
      ["  claim: {by: job_id\(lifetime)}"] + (hasLock ? ["  lock: {by: job_id, states: [held], expires: 5m}"] : [])
    let request = isQueued ? "{send: jobs}" : "{call: worker.jobs, retry: \(random.pick(["0", "2"]))}"
    let nodes = [
      "  web: {kind: client, do: [\(request)]}",
      "  worker: {concurrency: \(random.pick(["1", "4"])), handlers: {jobs: \(list(steps))}}",
    ]
    let channels = isQueued ? ["channels: {jobs: {kind: queue, dlq: true, redrive: operations}}"] : []
    return file(rows: rows, channels + ["nodes:"] + ordered(nodes), expecting: "")
  }

  /// A durable run that asks a person while a quote ages.
  private mutating func approval() -> String {
    let test = random.one(in: 2) ? ["{read: quote, missing: [{stop: expired}]}"] : []
    let approved = list(test + [decision(depth: 1, keyedOneIn: 1)])
    let limit = random.pick(["", ", timeout: 30m", ", timeout: 3h", ", timeout: 3d"])
    let wait =
      "{wait: {\(ordered(["approved: \(approved)", "rejected: []"]).joined(separator: ", "))}, from: outside\(limit)}"
    let steps = ["{write: quote, to: valid, key: job_id}", "{reply: filed}", wait]
    let nodes = [
      "  web: {kind: client, do: [{call: worker, key: job_id}]}", "  worker: {work: durable, do: \(list(steps))}",
    ]
    let rows = ["  quote: {by: job_id, states: [valid], expires: \(random.pick(["2h", "2d", "30d"]))}"]
    let needsQuote = random.one(in: 2) ? ", implies: [{if: gift1, then: {quote: valid}, always: true}]" : ""
    return file(rows: rows, ["nodes:"] + ordered(nodes) + ["workflow: {unique: [job_id]}"], expecting: needsQuote)
  }

  /// - Parameter keyedOneIn: 1 gives nearly every effect a key.
  private mutating func decision(depth: Int, keyedOneIn: UInt64) -> String {
    let first = depth > 1 && random.one(in: 2) ? decision(depth: depth - 1, keyedOneIn: keyedOneIn) : effect(keyedOneIn)
    let others = random.one(in: 2) ? ["[]"] : ["[\(effect(keyedOneIn))]", "[{compute: wait_a_little, takes: 2s}]"]
    let branches = (["[\(first)]"] + others).enumerated().map { "way\(depth)\($0): \($1)" }
    return "{choose: {\(ordered(branches).joined(separator: ", "))}, recorded: true}"
  }

  private mutating func effect(_ keyedOneIn: UInt64) -> String {
    let name = "gift\(effects.count + 1)"
    effects.append("{\(name): job_id}")
    return random.one(in: keyedOneIn) && !random.one(in: 6) ? "{effect: \(name), key: job_id}" : "{effect: \(name)}"
  }

  private func file(rows: [String], _ lines: [String], expecting more: String) -> String {
    let expect = "expect: {at_most_once: \(list(ordered(effects))), all_or_none: [], exclusive: []\(more)}"
    return (["rows:"] + ordered(rows) + lines + ["max_outage: 10m", expect, ""]).joined(separator: "\n")
  }

  private func ordered(_ items: [String]) -> [String] { isMirrored ? items.reversed() : items }

  private func list(_ items: [String]) -> String { "[\(items.joined(separator: ", "))]" }
}
