import Foundation
import LabTesting
import Testing

/// Method: the real program tells the coupling of small designs in every form, and of files that it cannot read.
@Suite struct CouplingCommandTests {
  private func designs() throws -> Folder {
    let folder = try Folder()
    try folder.write("designs/naive.yaml", Designs.naive)
    try folder.write("designs/sound.yaml", Designs.sound)
    return folder
  }

  private func metrics(of graph: Int, _ run: Program) throws -> [String: Any] {
    let root = try #require(try JSONSerialization.jsonObject(with: Data(run.output.utf8)) as? [String: Any])
    let graphs = try #require(root["graphs"] as? [[String: Any]])
    return try #require(graphs[graph]["metrics"] as? [String: Any])
  }

  @Test func `one design is explained in sentences`() throws {
    let folder = try designs()
    let run = try Program.run(["coupling", "designs/naive.yaml", "--all"], in: folder.url)
    #expect(run.status == 0 && run.messages.isEmpty)
    #expect(run.output.contains("web can reply only while shop, stock and pay are all up."))
    #expect(run.output.contains("Row down for 10s"))
    #expect(run.output.contains("After a crash nothing retries the effect"))
    #expect(!run.output.split(separator: "\n").contains { $0.count > 100 || $0.hasSuffix(" ") })
  }

  @Test func `only marked metrics are printed, with their units`() throws {
    let folder = try designs()
    let marked = try Program.run(["coupling", "designs/naive.yaml"], in: folder.url).output
    #expect(marked.contains(/\n  stock +web and shop fail/) && !marked.contains("Row down"))
    #expect(marked.contains(/~ temporal coupling +3 nodes\s/) && !marked.contains("No table."))
    #expect(try Program.run(["coupling", "designs/naive.yaml", "--all"], in: folder.url).output.contains("No table."))
  }

  @Test func `the outages of 28 nodes are a short list that counts what it leaves out`() throws {
    let design = Repository.path("Graphs/marketplace/durable-saga.yaml")
    let parts = try Program.run(["coupling", design, "--logs", "ideal"]).output.split(separator: "\n\n")
    let list = try #require(parts.first { $0.hasPrefix("Who suffers") })
    #expect(list.split(separator: "\n").count <= 20 && list.contains(/And \d+ more outages/))
  }

  @Test func `several designs stand side by side`() throws {
    let folder = try designs()
    let run = try Program.run(["coupling", "designs"], in: folder.url)
    #expect(run.status == 0)
    #expect(run.output.contains(/\n +naive-checkout +sound\n/))
    #expect(run.output.contains(/\nreliable triggers +! 0% +/))
  }

  @Test func `as JSON a metric is a key under its number`() throws {
    let folder = try designs()
    let run = try Program.run(["coupling", "designs/naive.yaml", "--format", "json"], in: folder.url)
    let values = try metrics(of: 0, run)
    #expect(values.count == 28)
    #expect((values["M1"] as? [String: [String]])?["shop"] == ["stock", "pay"])
    #expect((values["M3"] as? [String: [String]])?["pay"] == ["web", "shop", "pay"])
    #expect(values["M7"] as? Int == 2)
    #expect(
      try Program.run(["coupling", "designs/naive.yaml", "--format", "json"], in: folder.url).output == run.output)
  }

  @Test func `a forecast that is cut short has every code, and says so`() throws {
    let folder = try designs()
    try folder.write("large.yaml", "nodes:\n" + (0...200).map { "  n\($0): {do: [{write: row}]}\n" }.joined())
    for (file, isComplete) in [("designs/naive.yaml", true), ("large.yaml", false)] {
      let run = try Program.run(["coupling", file, "--format", "json"], in: folder.url)
      let metric = try #require(try metrics(of: 0, run)["M24"] as? [String: Any])
      let codes = try #require(metric["forecast"] as? [String])
      #expect(metric["forecastComplete"] as? Bool == isComplete)
      #expect(codes.contains("DUP") && codes.contains("OVERLOAD") != isComplete)
    }
  }

  /// Method: the client is in the blast radius of a node exactly if `run` shows it failing while that node is down.
  @Test func `the blast radius in JSON is that of real outages`() {
    Law.check(Sweep.seeds(100, small: 1), minimumPercent: 100, enough: 3) { seed in
      let folder = try Folder()
      // With equal timeouts, a fallback can come too late for its caller.
      let text = RandomCalls.text(seed: seed).replacing(/timeout: \w+/, with: "timeout: 1s")
      try folder.write("a.yaml", text)
      let values = try metrics(of: 0, Program.run(["coupling", "a.yaml", "--format", "json"], in: folder.url))
      // An outage of the shared node can also begin later than in this run.
      let shared = "n\(text.count(where: \.isNewline) - 2)"
      for (node, radius) in try #require(values["M3"] as? [String: [String]]) where node != "n0" {
        let trace = try Program.run(["run", "a.yaml", "--fault", "{down: \(node), for: 10m}"], in: folder.url).output
        let failing = Set(trace.matches(of: /(n\d) +fails at/).map { String($0.1) })
        #expect(
          failing.isSubset(of: radius) && (failing.contains("n0") || !radius.contains("n0") || node == shared),
          "\(node)\n\(text)")
      }
      return .checked
    }
  }

  @Test func `what cannot be read is told, and the rest is not lost`() throws {
    let folder = try designs()
    try folder.write("broken.yaml", "nodes: {a: {do: [{call: b, timeuot: 1s}]}}")
    let run = try Program.run(["coupling", "broken.yaml", "designs/naive.yaml", "absent.yaml"], in: folder.url)
    #expect(run.status == 2)
    #expect(run.output.contains("timeuot") && run.output.contains("cannot read this file"))
    #expect(run.output.contains("web can reply only while"))
    #expect(try Program.run(["coupling"], in: folder.url).status == 64)
    #expect(try Program.run(["coupling", "designs", "--format", "junit"], in: folder.url).status == 64)
  }

  @Test func `the pane of the lab has a twin`() throws {
    let folder = try designs()
    let run = try Program.run(["show", "designs/naive.yaml", "--pane", "coupling"], in: folder.url)
    #expect(run.status == 0)
    #expect(run.output.contains(/\nstock +service [^\n]+\n +fails +web and shop\n/))
  }
}
