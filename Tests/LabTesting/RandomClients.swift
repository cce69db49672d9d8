import Primitives

/// A design drawn by seed whose consumer has the settings of a client library.
public enum RandomClients {
  /// Its one scenario, `random`, has no faults. A callee fails at random, so that many runs have a failed record.
  public static func text(seed: UInt64) -> String {
    var random = RandomWorkflow(generator: SeededGenerator(seed: seed).fork(label: "clients"))
    func effect(_ name: String) -> String { random.map(["effect: \(name)"] + (random.one(in: 4) ? [] : ["key: id"])) }
    let isTopic = random.one(in: 2)
    var channel = ["kind: \(isTopic ? "topic" : "queue")", "lease: 5s", "dlq: true", "max_deliveries: 3"]
    var reader = ["batch: \(random.pick(["1", "3"]))"]
    var worker = ["do: [\(effect("charge")), {call: depot}]"] + random.sometimes("fails: 30%")
    if isTopic {
      reader += random.sometimes("isolation: read_committed", "isolation: read_uncommitted")
    } else {
      channel += random.sometimes("on_shutdown: kill", "on_shutdown: requeue")
    }
    if random.one(in: 3) {
      worker += ["work: durable", "on_restart: \(random.pick(["resume", "abandon"]))"]
    } else {
      reader.append("on_error: \(random.pick(["retry", "skip", "skip_rest", "later"]))")
    }
    let expectations = ["once: [charge, parcel]"] + random.sometimes("eventually: [parcel]")
    return """
      horizon: 10m
      nodes:
        web: {kind: client, do: [{\(isTopic ? "publish" : "send"): jobs}]}
        worker: \(random.map(["trigger: {jobs: \(random.map(reader))}"] + worker))
        depot: {fails: 30%, do: [\(effect("parcel"))]}
      channels:
        jobs: \(random.map(channel))
      scenarios: {random: {load: \(random.pick(["1", "{count: 3, every: 1ms}"]))}}
      expect: \(random.map(expectations))

      """
  }
}
