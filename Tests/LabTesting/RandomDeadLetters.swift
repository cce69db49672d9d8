import Primitives

/// A design drawn by seed whose dead letters have a consumer. It raises an alert, does some or all of the parked work,
/// gives that work up, or does nothing.
public enum RandomDeadLetters {
  /// What the file says of the apology. The last makes it a mere alert.
  private static let meanings = ["exclusive: [[parcel, apology]]", "compensated_by: {charge: apology}", "tolerate: []"]

  /// Its one scenario, `random`, has no faults. The worker also fails at random, so that many runs park a record.
  public static func text(seed: UInt64) -> String {
    var random = RandomWorkflow(generator: SeededGenerator(seed: seed).fork(label: "dead letters"))
    func effect(_ name: String) -> String { random.map(["effect: \(name)"] + (random.one(in: 6) ? [] : ["key: id"])) }
    let work = [effect("charge"), random.pick(["{call: depot}", "{call: depot, retry: 1}"])]
    let names = ["charge", "parcel", "page", "apology"].filter { _ in random.one(in: 2) }
    let rescue = names.isEmpty ? ["{compute: log}"] : names.map(effect)
    let expectations =
      ["\(random.pick(["once", "once", "at_most_once"])): [charge, parcel]"] + random.sometimes("eventually: [parcel]")
      + (names.contains("apology") ? [random.pick(Self.meanings)] : [])
    return """
      horizon: 10m
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, fails: 30%, do: [\(work.joined(separator: ", "))]}
        depot: {fails: 30%, do: [\(effect("parcel"))]}
        rescuer: {trigger: jobs.dlq, do: [\(rescue.joined(separator: ", "))]}
      channels:
        jobs: {kind: queue, lease: 5s, dlq: true, max_deliveries: \(random.pick(["1", "1", "2"]))}
      scenarios: {random: {load: \(random.pick(["1", "{count: 2, every: 1ms}"]))}}
      expect: \(random.map(expectations))

      """
  }
}
