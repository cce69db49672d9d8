import Checking
import Foundation
import LabEngine
import LabTesting
import Primitives
import Results
import Testing

@testable import headway

/// What a check does while it takes long, and what it leaves undone once its budget is used up.
struct LongCheckTests {
  private static let rides = Repository.path("Benchmarks/graphs/rides.yaml")

  /// Method: a million random schedules take many minutes, so whatever appears was printed on the way.
  @Test func `a terminal shows each problem once, before the check ends`() throws {
    let folder = try Folder()
    try folder.write("shop.yaml", LargeDesign.bus(publishers: 1, readers: 2, careless: [1]))
    let terminal = try PseudoTerminal(["check", "shop.yaml", "--seeds", "1000000"], in: folder.url)
    try terminal.wait(until: "showed the duplicate") { terminal.text.contains("found in shop.yaml: DUP") }
    terminal.send(SIGINT)
    #expect(try terminal.waitForExit() == 130)
    #expect(terminal.text.ranges(of: "found in shop.yaml: DUP").count == 1)
  }

  @Test func `load shows the sustained rate, then each fault, before it ends`() throws {
    let (folder, design) = (try Folder(), Repository.path("Benchmarks/graphs/ten-under-load.yaml"))
    let terminal = try PseudoTerminal(["load", design, "--jobs", "1", "--budget", "1h"], in: folder.url)
    try terminal.wait(until: "showed a fault") { terminal.text.contains("stays down at ") }
    terminal.send(SIGINT)
    #expect(try terminal.waitForExit() == 130)
    #expect(terminal.text.components(separatedBy: "stays down at ")[0].contains("/s without a fault"))
  }

  /// Method: the search goes on for seconds after its first remedy. The report goes to a file, so this is stderr.
  @Test func `fix shows its first remedy before it ends`() throws {
    let (folder, design) = (try Folder(), Repository.path("Graphs/naive-checkout.yaml"))
    let terminal = try PseudoTerminal(["fix", design, "--jobs", "1", "--output", "report.txt"], in: folder.url)
    try terminal.wait(until: "showed an edit") { terminal.text.contains("dlq: true") }
    terminal.send(SIGINT)
    _ = try terminal.waitForExit()
    #expect(terminal.text.ranges(of: "This remedy has passed the check.").count == 1)
    #expect(try folder.text("report.txt").contains("dlq: true"))
  }

  /// Method: the budget and its grace are used up before saving begins. The failures are two DUP and a PARTIAL.
  @Test func `failures that the budget leaves unsaved are counted in a warning`() throws {
    let folder = try Folder()
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {do: [{effect: charge}, {effect: mail}]}
      expect: {at_most_once: [charge, mail]}
      """
    let loaded = Lab.load(Array(text.utf8), file: "shop.yaml")
    var report = Lab.check(loaded, CheckOptions())
    let limit = WorkLimit(.milliseconds(0))
    while limit.paceOfSaving() == .goOn {}
    var saving = try SavedRuns(folder: folder.url.path, sparing: TakenFiles(reading: []))
    let warning = saving.save(failuresIn: &report, of: loaded, RunOptions(), limit, ProgressLine(isSilent: true))
    #expect(warning == "warning: --budget left 3 failures of shop.yaml unsaved")
    #expect(try folder.names().isEmpty && saving.trouble == nil)
  }

  @Test func `progress names the round and the count of runs within 80 columns`() {
    var status = Results.Progress(part: .search, runs: 119, total: 1_200, states: 45_000, tried: 23_000)
    status.round = .racesAfterFaults
    let line = "designs/marketplace.yaml (1 of 1): \(status.words)".prefix(79)
    #expect(line.contains("races after faults") && line.contains("23000 runs"))
  }

  @Test func `a stopped search says how much it left out`() throws {
    let check = try Program.run(["check", Self.rides, "--budget", "20", "--format", "json"])
    let omitted = try #require(try JSONReport(check.output).search()?["omitted"] as? [[String: Any]])
    let bound = try #require(omitted.first { $0["reason"] as? String == "bound" })
    #expect(bound["soundness"] as? String == "incomplete" && bound["count"] as? Int ?? 0 > 1_000)
  }

  /// `merge` traces every failing run in full.
  @Test func `brief traces tell the same stories as full ones`() throws {
    let folder = try Folder()
    try folder.write(
      "loop.yaml",
      """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{write: row, key: id}, {effect: mail, key: id}]}
      expect: {eventually: [mail]}
      """)
    _ = try Program.run(["check", "loop.yaml", "--shard", "1/1", "--output", "part.json"], in: folder.url)
    let brief = try Program.run(["check", "loop.yaml"], in: folder.url)
    let full = try Program.run(["merge", "part.json"], in: folder.url)
    #expect(brief.output.contains("redelivering") && brief.output == full.output)
  }
}
