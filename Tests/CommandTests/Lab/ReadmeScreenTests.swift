import Foundation
import LabTesting
import Testing

/// The screen that the README shows is the one that the program draws.
@Suite struct ReadmeScreenTests {
  /// Method: compares the picture with a new one, and its text with the lab on a pseudo-terminal. `HEADWAY_ACCEPT=1`
  /// writes the picture.
  @Test func theReadmeShowsARealScreen() throws {
    let design = Repository.path("Graphs/ticket-sales/retries-without-keys.yaml")
    let opening = [design, "--scenario", "payment-reply-is-lost", "--step", "83"]
    let run = opening + ["--check", "--size", "160x48"]
    let terminal = try PseudoTerminal(["lab"] + opening, columns: 160, rows: 48)
    try terminal.wait(for: "9 Problems (")
    try terminal.settleWholly()
    // The explanation takes the keys, and Esc leaves it in the dock.
    terminal.type("e")
    try terminal.wait(for: "+ key: order_id")
    terminal.type("\u{1B}")
    try terminal.wait(for: "e to try it")
    try terminal.settleWholly()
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
