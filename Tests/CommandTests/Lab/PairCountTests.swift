import Foundation
import LabTesting
import Testing

/// Method: the last frame of `record --beside` against the JSON of `run`, with the outage that the picture names.
@Suite struct PairCountTests {
  private struct Report: Decodable {
    struct Graph: Decodable { let scenarios: [Run] }
    struct Run: Decodable {
      let results: [Group]
      let anomalies: [Anomaly]
    }
    struct Group: Decodable {
      let result: String
      let count: Int
    }
    struct Anomaly: Decodable {
      let code: String
      let key: String?
    }
    let graphs: [Graph]
  }

  @Test(
    arguments: Sweep.table([
      ["checkout/sync-chain", "checkout/choreographed-outbox"],
      ["checkout/queue-entry", "checkout/durable-orchestrator"],
      ["email-notification/in-request", "email-notification/queue"],
      ["marketplace/saga-in-memory", "marketplace/durable-saga"],
    ])) func theCountsAndMarksAreThoseOfRun(names: [String]) throws
  {
    let files = names.map { Repository.path("Graphs/\($0).yaml") }
    let record = ["record", files[0], "--beside", files[1], "--size", "160x48", "--still", "text"]
    let first = try Program.run(record).output
    let node = try #require(first.firstMatch(of: /(\S+) is down for 30s/), "\(first)").1
    let tip = try #require(first.firstMatch(of: /step \d+\/(\d+)/)).1
    let lines = try Program.run(record + ["--step", String(tip)]).output.split(separator: "\n")
    let counts = lines.filter { $0.contains("◆") && $0.contains("doubled") }
    let marks = lines.filter { $0.hasPrefix(" requests ") }
    try #require(counts.count == 2 && marks.count == 2)
    for (side, file) in files.enumerated() {
      let options = ["--load", "{count: 30, every: 2s}", "--fault", "{down: \(node), at: 9s, for: 30s}"]
      let json = try Program.run(["run", file, "--format", "json"] + options).output
      let run = try JSONDecoder().decode(Report.self, from: Data(json.utf8)).graphs[0].scenarios[0]
      var expected = ["done": 0, "refused": 0, "waiting": 0, "lost": 0]
      for group in run.results {
        expected[group.result == "partial" ? "half" : group.result, default: 0] += group.count
      }
      expected["doubled"] = Set(run.anomalies.filter { $0.code == "DUP" }.map(\.key)).count
      let shown = counts[side].matches(of: /(\d+) (\w+)/).map { (String($0.2), Int($0.1) ?? -1) }
      #expect(Dictionary(uniqueKeysWithValues: shown) == expected, "\(counts[side])")
      #expect(marks[side].count { "✓◆".contains($0) } == expected["done"], "\(marks[side])")
      #expect(marks[side].count { $0 == "■" } == expected["waiting"], "\(marks[side])")
    }
  }

  private func frame(of names: [String], _ options: [String] = []) throws -> String {
    let files = names.map { Repository.path("Graphs/checkout/\($0).yaml") }
    return try Program.run(["record", files[0], "--beside", files[1], "--size", "160x48", "--still", "text"] + options)
      .output
  }

  /// After this crash the saga publishes two events again, and their readers skip them.
  @Test func anAbsorbedMessageIsNeitherDoubledNorADifference() throws {
    let names = ["choreographed-saga", "durable-orchestrator"]
    let crashed = try frame(of: names, ["--fault", "{crash: pay, after: work}", "--step", "332"])
    #expect(crashed.ranges(of: "0 doubled").count == 2 && !crashed.contains(/twice|×2/), "\(crashed)")
    let chosen = try frame(of: names)
    #expect(chosen.contains("; email happens twice (tolerated)") && chosen.ranges(of: "twice").count == 1, "\(chosen)")
  }
}
