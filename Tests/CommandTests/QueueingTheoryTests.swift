import Foundation
import LabTesting
import Testing

/// Method: 100,000 requests with each seed, against the formulas. Tolerances are about three standard
/// deviations of such runs.
struct QueueingTheoryTests {
  private struct Measures {
    let root: [String: Any]

    /// `nodes.1.busy`
    subscript(path: String) -> Double {
      let value = path.split(separator: ".").reduce(root as Any?) { value, key in
        if let position = Int(key) { (value as? [Any])?[position] } else { (value as? [String: Any])?[String(key)] }
      }
      return value as? Double ?? .nan
    }

    var meanMilliseconds: Double { self["answers.0.latency.mean"] / 1_000 }
  }

  private func server(_ keys: String, call: String = "timeout: none") -> String {
    """
    network: {latency: 0s}
    nodes:
      web: {kind: client, latency: 0s, do: [{call: api, \(call)}]}
      api: {\(keys), do: [{read: row}]}

    """
  }

  private func runs(_ design: String, _ load: String, _ more: String...) throws -> [Measures] {
    let folder = try Folder()
    return try Sweep.sample(1...5).map { seed in
      let run = try Program.run(
        ["run", folder.write("q.yaml", design), "--load", load, "--seed", "\(seed)", "--format", "json"] + more)
      return Measures(root: try #require(JSONReport(run.output).list("scenarios").first?["load"] as? [String: Any]))
    }
  }

  @Test(arguments: Sweep.sample([("~10ms", 50, 20.0, 0.6), ("~10ms", 80, 50.0, 4.5), ("10ms", 80, 30.0, 1.8)]))
  func oneServer(service: String, rate: Int, mean: Double, tolerance: Double) throws {
    for run in try runs(server("latency: \(service)"), "~\(rate)/s for \(100_000 / rate)s") {
      #expect(abs(run.meanMilliseconds - mean) <= tolerance)
      #expect(abs(run["nodes.1.busy"] / (Double(rate) / 100) - 1) <= 0.02)
    }
  }

  @Test(arguments: Sweep.sample(["concurrency: 4", "instances: 4"])) func erlangC(places: String) throws {
    for run in try runs(server("latency: ~40ms, \(places)"), "~80/s for 1250s") {
      #expect(abs(run.meanMilliseconds / 69.8 - 1) <= 0.06)
      #expect(abs(run["nodes.1.waited"] / run["triggers"] - 0.596) <= 0.02)
    }
  }

  @Test func aLimitedLine() throws {
    for run in try runs(server("latency: ~10ms, max_waiting: 4"), "~80/s for 1250s") {
      #expect(abs(run["answers.0.refused"] / run["triggers"] - 0.089) <= 0.007)
    }
  }

  @Test(arguments: Sweep.sample([(5, 43.6), (10, 78.5), (20, 99.8)]))
  func aClosedLoop(users: Int, rate: Double) throws {
    for run in try runs(server("latency: ~10ms"), "{users: \(users), think: ~100ms, for: \(Int(100_000 / rate))s}") {
      #expect(abs(run["answers.0.throughput"] / rate - 1) <= 0.03)
    }
  }

  /// The mean time from the log to the end of the work, by Little's law.
  @Test func aQueueWithPrefetch() throws {
    let design = """
      network: {latency: 0.1ms}
      channels: {jobs: {kind: queue, log: {protocol: ideal, latency: 0.1ms}}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        api: {trigger: {jobs: {prefetch: 1}}, latency: ~10ms, do: [{read: row}]}
      """
    for run in try runs(design, "~80/s for 1250s") {
      let inside = run["channels.0.meanWaiting"] + run["nodes.1.busy"]
      #expect(abs(inside / run["nodes.1.throughput"] / 0.05 - 1) <= 0.09)
    }
  }

  @Test(arguments: Sweep.table(1...3, small: 1), [80, 120]) func retriesDivideTheLoadFromWhichItComesBack(
    retries: Int, percent: Int
  ) throws {
    let design = server("latency: 10ms", call: "retry: \(retries)") + "expect: {answers: [{recovers: 1m}]}"
    for run in try runs(design, "~\(percent / (retries + 1))/s for 2m", "--fault", "{pause: api, at: 10s, for: 5s}") {
      #expect(run["answers.0.judged.inTime"] == (percent < 100 ? run["answers.0.judged.started"] : 0))
    }
  }
}
