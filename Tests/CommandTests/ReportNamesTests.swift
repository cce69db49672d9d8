import Foundation
import LabEngine
import LabTesting
import Testing
import Tracing

/// Reports say which files they are about, and which program wrote them.
@Suite struct ReportNamesTests {
  private static let formats = ["text", "json", "sarif", "junit", "github", "markdown"]
  private let folder: Folder

  init() throws {
    folder = try Folder()
    for team in ["a/designs", "b/designs", "here"] { try folder.write("\(team)/shop.yaml", Designs.mistaken) }
  }

  private func run(_ arguments: [String]) throws -> Program {
    try Program.run(arguments + ["--quiet"], in: folder.url.appendingPathComponent("here"))
  }

  @Test(
    arguments: Sweep.table(
      formats.map { ["check", "--faults", "0", "--format", $0] }
        + ["compare", "coupling", "diff"].flatMap { [[$0], [$0, "--format", "json"]] }
        + [["compare", "--format", "markdown"], ["lint"]], small: 3))
  func twoFilesOfOneNameAreToldApart(command: [String]) throws {
    let files = ["a/designs/shop.yaml", "b/designs/shop.yaml"]
    for above in ["..", folder.url.path] {
      let output = try run(command + files.map { "\(above)/\($0)" }).output
      #expect(files.allSatisfy { output.contains($0) } && !output.contains(folder.url.path), "\(output)")
    }
  }

  @Test func aFileBelowTheCurrentFolderKeepsItsName() throws {
    let files = ["shop.yaml", "\(folder.url.path)/a/designs/shop.yaml", "../b"]
    let report = try JSONReport(run(["lint", "--format", "json"] + files).output)
    #expect(report.files == ["shop.yaml", "a/designs/shop.yaml", "../b/designs/shop.yaml"])
  }

  @Test func aWayThroughALinkIsNotTakenForAnother() throws {
    try FileManager.default.createSymbolicLink(
      atPath: "\(folder.url.path)/here/up", withDestinationPath: "../a/designs")
    try folder.write("a/shop.yaml", Designs.sound)
    let report = try JSONReport(run(["lint", "--format", "json", "shop.yaml", "up/../shop.yaml"]).output)
    #expect(report.files == ["shop.yaml", "a/shop.yaml"])
  }

  @Test func partsKeepTheNames() throws {
    let check = ["check", folder.url.path, "--faults", "0"]
    _ = try run(check + ["--shard", "1/1", "--output", "part.json"])
    let merged = try run(["merge", "part.json", "--format", "markdown"]).output
    #expect(try merged == run(check + ["--format", "markdown"]).output)
    #expect(merged.contains("## a/designs/shop.yaml\n"))
  }

  @Test(arguments: formats)
  func everyFormatNamesTheVersion(format: String) throws {
    #expect(try run(["lint", "shop.yaml", "--format", format]).output.contains(RunFile.engineVersion))
  }

  @Test func aBaselineNamesItsWriterAndMatchesWhoeverThatWas() throws {
    let check = ["check", "shop.yaml", "--faults", "0"]
    _ = try run(check + ["--write-baseline", "known.json"])
    let (written, writer) = (try folder.text("here/known.json"), "\"engine\": \"\(RunFile.engineVersion)\",")
    #expect(written.contains(writer))
    for other in ["", "\"engine\": \"9.0.0\","] {
      try folder.write("here/known.json", written.replacing(writer, with: other))
      #expect(try run(check + ["--baseline", "known.json"]).status == 0)
    }
  }
}
