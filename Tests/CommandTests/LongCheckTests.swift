import Foundation
import LabTesting
import Testing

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

  @Test func `a stopped search says how much it left out`() throws {
    let check = try Program.run(["check", Self.rides, "--budget", "20", "--format", "json"])
    let omitted = try #require(try JSONReport(check.output).search()?["omitted"] as? [[String: Any]])
    let bound = try #require(omitted.first { $0["reason"] as? String == "bound" })
    #expect(bound["soundness"] as? String == "incomplete" && bound["count"] as? Int ?? 0 > 1_000)
  }

  /// A baseline makes the check trace every failing run in full.
  @Test func `brief traces tell the same stories as full ones`() throws {
    let folder = try Folder()
    try folder.write("empty.yaml", "nodes: {web: {kind: client, do: [{write: row}]}}\nexpect: {once: [row]}\n")
    try folder.write(
      "loop.yaml",
      """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{write: row, key: id}, {effect: mail, key: id}]}
      expect: {eventually: [mail]}
      """)
    _ = try Program.run(["check", "empty.yaml", "--write-baseline", "none.json"], in: folder.url)
    let brief = try Program.run(["check", "loop.yaml"], in: folder.url)
    let full = try Program.run(["check", "loop.yaml", "--baseline", "none.json"], in: folder.url)
    #expect(brief.output.contains("redelivering") && brief.output == full.output)
  }
}
