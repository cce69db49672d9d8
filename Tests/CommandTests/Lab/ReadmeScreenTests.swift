import Foundation
import LabTesting
import Testing

/// The screen that the README shows is the one that the program draws.
@Suite struct ReadmeScreenTests {
  /// Method: compares the picture with a new one, and its text with the lab on a pseudo-terminal. `HEADWAY_ACCEPT=1`
  /// writes the picture.
  @Test func theReadmeShowsARealScreen() throws {
    let design = Repository.path("Graphs/ticket-sales/retries-without-keys.yaml")
    let opening = [design, "--scenario", "payment-reply-is-lost"]
    let run = opening + ["--step", "83", "--check", "--size", "160x48"]
    let terminal = try PseudoTerminal(["lab"] + opening, columns: 160, rows: 48)
    try terminal.wait(for: "KNOWN: 5 problems")
    try terminal.wait(for: "Enter try the fix")
    try terminal.settleWholly()
    #expect(!terminal.screen.text.contains("…"), "\(terminal.screen.text)")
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
