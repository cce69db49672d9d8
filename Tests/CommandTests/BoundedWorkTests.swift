import Foundation
import LabTesting
import Testing

/// Method: the real program, on small designs whose checks are long.
struct BoundedWorkTests {
  private static let retried = """
    channels: {jobs: {kind: queue, lease: 10s, retention: 2h}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [{effect: charge, key: order_id}]}
    expect: {eventually: [charge]}
    """

  @Test func `a long failure is saved by its faults, and fails the check until it is fixed`() throws {
    let folder = try Folder()
    let design = try folder.write("jobs.yaml", Self.retried + "\nmax_outage: 1m")
    let runs = design.replacing("jobs.yaml", with: "headway-regressions")
    #expect(try Program.run(["check", design, "--save", runs]).status == 1)
    let names = try FileManager.default.contentsOfDirectory(atPath: runs).map { "headway-regressions/\($0)" }
    let name = try #require(try names.first { try folder.text($0).contains("omittedActions") })
    let (text, run) = (try folder.text(name), design.replacing("jobs.yaml", with: name))
    #expect(text.utf8.count < 2_000)
    #expect(try Program.run(["replay", run]).output.contains("The same run"))
    #expect(try Program.run(["show", run]).status == 0)
    let altered = try folder.write(
      "altered.json", text.replacing("\"omittedActions\": ", with: "\"omittedActions\": 1"))
    #expect(try Program.run(["replay", altered]).status != 0)

    func codes(with channel: String) throws -> [String] {
      _ = try folder.write("jobs.yaml", Self.retried.replacing("retention: 2h", with: channel))
      let report = try JSONReport(Program.run(["check", design, "--faults", "0", "--format", "json"]).output)
      return report.list("regressions").flatMap { $0["codes"] as? [String] ?? [] }
    }
    #expect(try codes(with: "retention: 2h").contains("LOST"))
    #expect(try codes(with: "retention: 3h").contains("LOST"))
    #expect(try codes(with: "dlq: true").isEmpty)
  }

  @Test(arguments: Sweep.table([["--budget", "900"], ["--budget", "40"], [], ["--seeds", "70"]]))
  func `threads change nothing in a search with races`(options: [String]) throws {
    let check = ["check", Repository.path("Graphs/job-table/claim-and-watchdog.yaml"), "--format", "json"] + options
    let one = try Program.run(check + ["--jobs", "1"])
    #expect(one.status == (options.first == "--budget" ? 3 : 0))
    #expect(try Program.run(check + ["--jobs", "5"]).output == one.output)
  }

  @Test func `a check says that a call times out without a fault`() throws {
    let design = Repository.path("Benchmarks/graphs/slow-partner.yaml")
    #expect(try Program.run(["check", design, "--budget", "30"]).output.contains("`desk` times out on `bindery`"))
  }

  @Test func `coupling estimates what its budget leaves`() throws {
    let design = Repository.path("Graphs/marketplace/durable-saga.yaml")
    let cut = try Program.run(["coupling", design, "--all", "--budget", "1ms"])
    #expect(cut.status == 0 && cut.output.contains("? estimate"))
    #expect(try Program.run(["coupling", design, "--budget", "100"]).status == 64)
  }
}
