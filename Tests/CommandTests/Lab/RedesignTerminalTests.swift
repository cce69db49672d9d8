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

  /// The way back to the old design is in the list too.
  @Test func `after the editor, a list says what has become of each branch`() throws {
    try bench.folder.write("changed.txt", changed)
    try bench.folder.write("edit.sh", "cp changed.txt naive.yaml")
    let terminal = try open(editor: "/bin/sh edit.sh")
    terminal.type("fz")
    try terminal.wait(for: "2/2")
    terminal.type("E")
    try terminal.wait(for: "Your branches on the changed design")
    let text = terminal.screen.text
    #expect(text.contains("was DUP reserved + DUP charge, now DUP reserved"), "\(text)")
    #expect(text.contains("copy the command that opens the old design's branches"))
    terminal.type("1E")
    try terminal.wait(for: "the file has not changed")
    #expect(terminal.screen.text.contains("branch payment-dies"))
  }

  /// Method: the change is taken back, and with the old design its branches come back: nobody holds its session.
  @Test func whoGoesBackToADesignGoesOnWithIt() throws {
    let terminal = try open()
    terminal.type("fz")
    try terminal.wait(for: "2/2")
    for (text, told) in [(changed, "now DUP reserved"), (Self.design, "branch crash-pay+pause-web 2/3")] {
      try bench.folder.write("naive.yaml", text)
      try terminal.wait(for: told)
    }
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  @Test func `a branch that half a design cannot run returns with the next save`() throws {
    let terminal = try open()
    terminal.type("fz")
    try terminal.wait(for: "2/2")
    try bench.folder.write("naive.yaml", "nodes: {web: {kind: client, do: []}}")
    try terminal.wait(for: "cannot run payment-dies and crash-pay+pause-web")
    try bench.folder.write("naive.yaml", changed)
    try terminal.wait(for: "5 nodes")
    terminal.type("B")
    try terminal.wait(for: "crash-pay+pause-web")
  }
}
