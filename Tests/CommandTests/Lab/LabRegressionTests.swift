import Foundation
import Testing

/// Acting in the lab as the real program: what takes its time leaves the screen alive, and what is found is kept.
@Suite(.serialized) struct LabRegressionTests {
  /// Method: a check beside the screen; its first finding opens as a branch at the violation, is shrunk and saved; the
  /// next check on the command line replays the file and fails by it.
  @Test func aFindingBecomesARegression() throws {
    let folder = try Folder()
    let graph = try folder.write("naive.yaml", Designs.naive)
    let terminal = try PseudoTerminal(["lab", graph, "--step", "0", "--logs", "ideal"], columns: 100)
    try terminal.wait(for: "step 0/")
    terminal.type(".")
    try terminal.wait(for: "step 1/")
    terminal.type("v")
    try terminal.wait(for: "Enter choose")
    terminal.type("1")
    try terminal.wait(for: "│ 1. ")
    try terminal.wait(for: "✗")
    terminal.type("R")
    try terminal.wait(for: "save it as a regression")
    terminal.type("s")
    try terminal.wait(for: "headway check replays it first")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    let saved = try FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/headway-regressions")
    #expect(saved.count == 1)
    let check = try Program.run(["check", graph, "--faults", "0", "--logs", "ideal"])
    #expect(check.status == 1)
    #expect(check.output.contains(try #require(saved.first)))
  }
}
