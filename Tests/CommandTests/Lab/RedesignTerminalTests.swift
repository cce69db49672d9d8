import Foundation
import Testing

/// The design's file is written while a lab is open on it, by the person's editor or by somebody else.
@Suite(.serialized) struct RedesignTerminalTests {
  private let bench: LabFolder
  private static let design = Designs.naive.replacingOccurrences(of: "call: pay", with: "{call: pay, key: order_id}")
    + "scenarios: {payment-dies: {faults: [{crash: pay, after: work}]}}\n"
  private let changed = Self.design.replacingOccurrences(of: "pay: {", with: "pay: {work: idempotent, ")

  init() throws {
    bench = try LabFolder()
    try bench.folder.write("naive.yaml", Self.design)
  }

  private func open(editor: String = "true") throws -> PseudoTerminal {
    let terminal = try bench.open(
      ["--scenario", "payment-dies"], columns: 100, rows: 30,
      environment: ["EDITOR": editor, "XDG_STATE_HOME": bench.folder.url.path + "/state"])
    try terminal.wait(for: "step 0/")
    return terminal
  }

  /// Method: the file is changed elsewhere, and the editor leaves it as it finds it: the lab goes over to it, for it is
  /// not the design that runs.
  @Test func whatIsInTheFileCounts() throws {
    let terminal = try open()
    try bench.folder.write("naive.yaml", changed)
    terminal.type("E")
    try terminal.wait(for: "on the changed design: payment-dies")
    terminal.type("E")
    try terminal.wait(for: "the file has not changed")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  /// Method: the file is changed elsewhere; the next key tells, without a look at the clock in between, and another one
  /// opens it. Both branches are there again with what has become of them, and so is the way back to the old design.
  @Test func aChangeElsewhereIsNoticedAndTheBranchesStay() throws {
    let terminal = try open()
    terminal.type("fz")
    try terminal.wait(for: "2/2")
    try bench.folder.write("naive.yaml", changed)
    terminal.type(".")
    try terminal.wait(for: "file has changed: r reloads it")
    terminal.type("r")
    try terminal.wait(for: "Your branches on the changed design")
    let text = terminal.screen.text
    #expect(text.contains("was DUP reserved + DUP charge, now DUP reserved"), "\(text)")
    #expect(text.contains("copy the command that opens the old design's branches"))
    terminal.type("1")
    try terminal.wait(for: "branch payment-dies")
    #expect(!terminal.screen.text.contains("file has changed"))
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  /// Method: the change is taken back, and with the old design its branches come back: nobody holds its session.
  @Test func whoGoesBackToADesignGoesOnWithIt() throws {
    let terminal = try open()
    terminal.type("fz")
    try terminal.wait(for: "2/2")
    let versions = [(changed, "Your branches on the changed design"), (Self.design, "branch crash-pay+pause-web 2/3")]
    for (text, told) in versions {
      try bench.folder.write("naive.yaml", text)
      terminal.type(".")
      try terminal.wait(for: "file has changed: r reloads it")
      terminal.type("r")
      try terminal.wait(for: told)
      terminal.type("\u{1B}")
    }
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }
}
