import Foundation
import LabTesting
import Testing

/// The screen that the README shows is the one that the program draws.
@Suite struct ReadmeScreenTests {
  /// Method: compares the picture with a new one, and its text with the lab on a pseudo-terminal. `HEADWAY_ACCEPT=1`
  /// writes the picture.
  @Test func theReadmeShowsARealScreen() throws {
    let run = [Repository.path("Graphs/naive-checkout.yaml"), "--fault", "{crash: pay, after: work}", "--step", "37"]
    let terminal = try PseudoTerminal(["lab"] + run, columns: 100, rows: 30)
    try terminal.wait(for: "e explains it")
    #expect(try Program.run(["record"] + run + ["--still", "text"]).output == terminal.screen.text + "\n")

    let (picture, path) = (
      try Program.run(["record"] + run + ["--still", "svg"]).output, Repository.path("docs/lab.svg")
    )
    if ProcessInfo.processInfo.environment["HEADWAY_ACCEPT"] == "1" {
      try picture.write(toFile: path, atomically: true, encoding: .utf8)
    }
    #expect(try String(contentsOfFile: path, encoding: .utf8) == picture)
  }
}
