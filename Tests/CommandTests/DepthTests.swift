import Foundation
import LabTesting
import Testing

/// How the check of an application ends. Method: the real program, on the designs of the benchmarks.
@Suite struct DepthTests {
  private let folder: Folder

  init() throws { folder = try Folder() }

  private func run(_ arguments: [String]) throws -> Program { try Program.run(arguments + ["--quiet"], in: folder.url) }

  private func check(_ application: String, _ options: [String]) throws -> Program {
    let path = Repository.path("Benchmarks/graphs/applications/\(application).yaml")
    try folder.write("shop.yaml", String(contentsOfFile: path, encoding: .utf8))
    return try run(["check", "shop.yaml", "--logs", "ideal"] + options)
  }

  @Test func `a pass at the depth of the project names its bound in every format`() throws {
    try folder.write("headway.toml", "depth = \"faults\"\n")
    #expect(try check("shop-without-a-late-cancel", ["--shard", "1/1", "--output", "part.json"]).status == 0)
    for format in ["text", "sarif", "junit", "github", "markdown", "concise"] {
      let merged = try run(["merge", "part.json", "--format", format])
      #expect(merged.status == 0 && merged.output.contains("not tried: deeper races"), "\(format)")
    }
    let search = try #require(try JSONReport(run(["merge", "part.json", "--format", "json"]).output).search())
    #expect(search["depth"] as? String == "faults" && search["stoppedBy"] as? String == "depth")
    #expect(search["runs"] as? Int ?? .max < 12_000)
  }

  @Test func `a failing application stops early, and keeps its advice`() throws {
    let check = try check("shop-with-a-late-cancel", [])
    let runs = try #require(check.output.firstMatch(of: /and (\d+) runs/).flatMap { Int($0.1) })
    #expect(check.status == 1 && runs < 25_000 && check.output.hasSuffix("stopped early\n"))
    #expect(check.output.contains("`order` is `cancelled` while `charge` happens") && check.output.contains("= fix:"))
  }

  @Test(.enabled(if: Sweep.isComplete))
  func `an application with too many races is incomplete, and gets the option`() throws {
    #expect(try check("shop", ["--depth", "faults", "--write-baseline", "known.json"]).status == 0)
    let full = try check("shop", ["--baseline", "known.json"])
    #expect(full.status == 3 && full.output.contains("too many races for a full search, use --depth faults"))
  }

  @Test func `parts of different depths are not merged`() throws {
    try folder.write("sound.yaml", Designs.sound)
    _ = try run(["check", "sound.yaml", "--shard", "1/2", "--output", "1.json"])
    _ = try run(["check", "sound.yaml", "--shard", "2/2", "--output", "2.json", "--depth", "faults"])
    let merged = try run(["merge", "1.json", "2.json"])
    #expect(merged.status == 2 && merged.messages.contains("--depth is `faults`, not `full`"))
  }

  @Test func `the command line overrides the project, and a wrong depth is refused at its place`() throws {
    try folder.write("sound.yaml", Designs.sound)
    try folder.write("headway.toml", "depth = \"faults\"\n")
    let full = try run(["check", "sound.yaml", "--depth", "full", "--format", "json"])
    #expect(try JSONReport(full.output).search()?["depth"] as? String == "full")
    try folder.write("headway.toml", "\ndepth = \"fault\"\n")
    let wrong = try run(["check", "sound.yaml"])
    #expect(wrong.status == 2 && wrong.messages.contains("headway.toml:2"))
  }
}
