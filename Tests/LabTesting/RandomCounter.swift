import Primitives

/// A durable node drawn by seed, whose runs all add to one counter in its journal, one at a time.
public struct RandomCounter {
  private static let add = "{write: count, add: 1}"
  /// Steps, and how much one run of them adds.
  private static let pieces: [(text: String, amount: Int)] = [
    (add, 1),
    ("{each: 2, do: [\(add)]}", 2),
    ("{parallel: [[\(add)], [{call: audit}, \(add)]]}", 2),
    ("{choose: {left: [\(add)], right: [{wait: 1s}, \(add)]}}", 1),
    ("{write: count, add: 1, from: [0, 2, 4], else: [\(add)]}", 1),
    ("{read: count, is: {0: [\(add)], 1: [\(add)], 3: [\(add)]}, found: [\(add)]}", 1),
    ("{do: [\(add), {fail: declined}], on_error: [\(add)]}", 2),
    ("\(add), {wait: 2s}", 1),
    ("\(add), {do: [{call: audit}], retry: forever}", 1),
  ]

  /// Its one scenario, `random`, has no faults. Every request is repeated until the node has it.
  public let text: String
  /// The counter's value after all requests.
  public let total: Int

  public init(seed: UInt64) {
    var generator = SeededGenerator(seed: seed).fork(label: "counter")
    let requests = 1 + Int(generator.next(below: 3))
    let steps = (0...generator.next(below: 3)).map { _ in
      Self.pieces[Int(generator.next(below: UInt64(Self.pieces.count)))]
    }
    var random = RandomWorkflow(generator: generator)
    let isQueued = random.one(in: 2)
    var actor = ["work: durable", "trigger: \(isQueued ? "jobs" : "rpc")"]
    actor += random.sometimes("serial: account") + random.sometimes("concurrency: 4")
    actor += random.sometimes("attempts: server") + random.rarely("instances: 2")
    actor.append("do: [\(steps.map(\.text).joined(separator: ", "))]")
    total = requests * steps.map(\.amount).reduce(0, +)
    text = """
      rows: {count: {by: account, range: [0, 50], in: actor}}
      nodes:
        web: {kind: client, do: [\(isQueued ? "{send: jobs}" : "{call: actor, key: id, timeout: 20s, retry: forever}")]}
        actor: \(random.map(actor))
        audit: {do: [{compute: check}]}
      scenarios: {random: {load: {count: \(requests), every: \(random.pick(["1ms", "15ms", "3s"])), same: [account]}}}

      """
  }
}
