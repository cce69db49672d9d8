import Foundation
import LabTesting
import Testing

/// Method: the real program on published failures, and on a shop whose figures were computed apart from it.
@Suite(.serialized)
struct LoadCommandTests {
  private static let storm = Repository.path("Graphs/retry-storm/ask-again.yaml")

  private let shop = """
    nodes:
      web: {kind: client, do: [{call: shop, timeout: 2s, retry: 2}]}
      shop: {concurrency: 20, latency: 5ms, do: [{call: pay, timeout: 1s, retry: 2}, {write: order, key: order_id}]}
      pay: {concurrency: 4, latency: ~40ms, do: [{effect: charge, key: order_id}]}
    expect:
      answers: [{of: web, at_least: 99%, within: 500ms}]
    """

  @Test func publishedFailuresComeOutAsReported() throws {
    let folder = Repository.path("Tests/Fixtures/load")
    let names = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasSuffix(".yaml") }.sorted()
    let files = Sweep.table(names).map { "\(folder)/\($0)" }
    let report = try JSONReport(Program.run(["check"] + files + ["--faults", "0", "--format", "json"]).output)
    #expect(names.count == 10 && report.graphs.count == files.count)
    for (position, file) in report.files.enumerated() {
      #expect(report.list("scenarios", ofGraph: position).map { $0["passed"] as? Bool } == [true], "\(file)")
    }
  }

  /// A whole study takes half a minute; `threadsChangeNothing` runs a small one.
  @Test(.enabled(if: Sweep.isComplete)) func theShopHasItsFiguresAndEachClaimReplays() throws {
    let folder = try Folder()
    let study = try JSONReport(
      Program.run(["load", folder.write("shop.yaml", shop), "--format", "json", "--budget", "1h"]).output
    ).root
    let found = ["faults", "forGood", "smallest", "help"].flatMap { study[$0] as? [[String: Any]] ?? [] }
    let bears = try #require(study["bears"] as? [String: Any])
    func isNear(_ run: Any?, _ rate: Double) -> Bool {
      abs(((run as? [String: Any])?["rate"] as? Double ?? 0) - rate) <= max(3, rate / 10)
    }
    #expect(isNear(bears, 90))
    for (fault, rate) in [("pay stops", 25.0), ("shop stops", 27), ("twice the load comes", 60)] {
      #expect(isNear(found.first { $0["fault"] as? String == "\(fault) for 10s" }?["run"], rate), "\(fault)")
    }
    let limits = found.filter { $0["key"] as? String == "max_waiting" }
    #expect(limits.filter { $0["remaining"] as? [String] == [] }.map { $0["node"] as? String } == ["shop"])

    try expectReplays(of: [bears] + found.compactMap { $0["run"] as? [String: Any] })
  }

  @Test func `a summary adds up the waits for one callee`() throws {
    let folder = try Folder()
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {concurrency: 8, do: [{call: db}, {call: db}, {call: db}, {call: pay}]}
        db: {concurrency: 8, latency: 30ms, do: [{compute: query}]}
        pay: {concurrency: 8, latency: 50ms, do: [{effect: charge}]}
      """
    let run = try Program.run(["run", folder.write("shop.yaml", design), "--load", "10/s for 20s", "--summary"])
    #expect(run.output.contains(/db 6\d%/), "\(run.output)")
  }

  /// Near its highest load, this shop misses its share by chance in a short run.
  @Test func `a recovery holds in the run that is printed for it`() throws {
    let folder = try Folder()
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {instances: 2, latency: ~300ms, concurrency: 2, do: []}
      expect: {answers: [{of: web, at_least: 95%}]}
      """
    let study = try JSONReport(Program.run(["load", folder.write("shop.yaml", design), "--format", "json"]).output).root
    let runs = (study["faults"] as? [[String: Any]] ?? []).compactMap { $0["run"] as? [String: Any] }
    #expect(runs.count > 10)
    try expectReplays(of: Sweep.table(runs))
  }

  @Test func `the faults of a durable node's instance are ones that run accepts`() throws {
    let folder = try Folder()
    let design = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {work: durable, instances: 2, do: []}}"
    let arguments = ["load", try folder.write("shop.yaml", design), "--load", "2/s", "--logs", "ideal"]
    let study = try JSONReport(Program.run(arguments + ["--format", "json"]).output).root
    let runs = (study["faults"] as? [[String: Any]] ?? []).compactMap { $0["run"] as? [String: Any] }
    #expect(runs.contains { ($0["again"] as? String)?.contains("shop/1") == true })
    try expectReplays(of: runs)
  }

  /// In 52 and 484, work piles up although the file expects nothing of a load.
  @Test func `each command of a random design shows its result`() {
    Law.check(
      Sweep.isComplete ? Sweep.seeds(500) : Sweep.table([52, 4, 8, 10, 484]),
      minimumPercent: Sweep.isComplete ? 50 : 100
    ) { seed in
      let folder = try Folder()
      let file = try folder.write("design.yaml", OddNames.design(seed: seed))
      return try expectReplays(ofLoad: [file])
    }
  }

  /// In the first, a consumer backs off for three minutes. The second is close to its capacity.
  @Test(
    arguments: Sweep.table([
      ("trip-booking/events-that-take-back", "down: rental"), ("marketplace/saga-in-memory", "pause: cart"),
    ]))
  func `a backlog is reported as its printed run shows it`(design: String, fault: String) throws {
    #expect(
      try expectReplays(ofLoad: [Repository.path("Graphs/\(design).yaml"), "--fault", "{\(fault), at: 30s, for: 10s}"])
        == .checked)
  }

  private func expectReplays(ofLoad arguments: [String]) throws -> Law.Outcome {
    let program = try Program.run(["load"] + arguments + ["--load", "2/s", "--logs", "ideal", "--format", "json"])
    guard program.status != 2 else { return .skipped("no entry point takes a load") }
    func runs(in value: Any) -> [[String: Any]] {
      guard let object = value as? [String: Any] else { return (value as? [Any] ?? []).flatMap(runs) }
      return object["again"] == nil ? object.values.flatMap(runs) : [object]
    }
    let printed = runs(in: try JSONReport(program.output).root)
    #expect(!printed.isEmpty || program.status == 3)
    try expectReplays(of: printed.filter { $0["result"] as? String != "undecided" })
    return .checked
  }

  private func expectReplays(of runs: [[String: Any]]) throws {
    for run in runs {
      let command = try #require(run["again"] as? String)
      let words = try Program.words(of: command).dropFirst() + ["--format", "json"]
      let scenario = try #require(JSONReport(Program.run(Array(words)).output).list("scenarios").first)
      let load = try #require(scenario["load"] as? [String: Any])
      let isOverloaded =
        (scenario["outcome"] as? [String])?.contains("OVERLOAD") == true || load["pilesUpAt"] is String
        || (load["answers"] as? [[String: Any]])?.first?["overload"] is String
      #expect(isOverloaded == (run["result"] as? String != "served"), "\(command)")
    }
  }

  @Test func aChannelThatWaitsForALeaseIsNotDown() throws {
    let design = Repository.path("Graphs/naive-checkout.yaml")
    #expect(
      try Program.run(["load", design, "--at", "15/s", "--fault", "{down: mailer, at: 2s, for: 10s}"]).status == 0)
  }

  @Test func threadsChangeNothing() throws {
    let (one, two) = try (
      Program.run(["load", Self.storm, "--jobs", "1"]), Program.run(["load", Self.storm, "--jobs", "2"])
    )
    #expect(one.status == 0 && one.output.contains("stays down") && one.output == two.output)
    #expect(one.output.contains(" \(Self.storm) --load"), "a command to reproduce names the file as it was given")
    #expect(one.output.ranges(of: "headway ").count == 1 && one.output.contains(/\nfault +20s after it ends +with\s/))
    #expect(one.output.contains(/\d\/m/) && !one.output.contains(/\d\/s/), "one unit of rate")
  }

  @Test(
    arguments: [
      ("--at 1/s", 0), ("--load 5/s", 1), ("--at 20/s", 1), ("--at 3/s --with search.max_waiting=3", 0),
      ("--budget 1ms", 3),
      ("--at fast", 64), ("--with serch.retry=0", 64), ("--scenario calm", 2),
    ])
  func theExitCode(options: String, status: Int) throws {
    #expect(
      try Int(Program.run(["load", Self.storm] + options.split(separator: " ").map(String.init)).status) == status)
  }

  @Test func aSavedRunKeepsTheShapeOfItsLoad() throws {
    let folder = try Folder()
    let file = folder.url.path + "/run.json"
    #expect(try Program.run(["run", Self.storm, "--load", "~15/s for 10s", "--save", file]).status == 1)
    let replay = try Program.run(["replay", file])
    #expect(replay.output.contains("The same run") && replay.output.contains("too much load"))
  }

  @Test(arguments: Sweep.sample([(160, 48), (80, 24)]))
  func theLabChartsWhatItsSearchFinds(columns: Int, rows: Int) throws {
    let terminal = try PseudoTerminal(
      ["lab", Self.storm, "--step", "0"], columns: columns, rows: rows)
    try terminal.wait(for: "step 0/")
    terminal.type(":load\r")
    try terminal.wait(for: "smallest disturbance at")
    terminal.type("\r")
    // Not "in time" alone, which the scenario's summary says before the run is open.
    try terminal.wait(for: "run load")
    try terminal.wait(for: "in time")
    terminal.type("G")
    try terminal.wait(for: "'answers app' broken")
  }
}
