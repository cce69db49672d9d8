import Foundation
import Testing

/// The design's file is written while a lab is open on it, by the person's editor or by somebody else.
@Suite(.serialized) struct RedesignTerminalTests {
  private let bench: LabFolder
  private static let design =
    Designs.naive.replacingOccurrences(of: "call: pay", with: "{call: pay, key: order_id}")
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

  @Test func `after the editor, the story has its new ending`() throws {
    try bench.folder.write("changed.txt", changed)
    try bench.folder.write("edit.sh", "cp changed.txt naive.yaml")
    let terminal = try open(editor: "/bin/sh edit.sh")
    terminal.type("fz")
    try terminal.wait(for: "crash-pay+pause-web")
    terminal.type("E")
    try terminal.wait(for: "on the changed design, this run breaks no expectation")
    try terminal.wait(for: "pay recognizes the repeat, and skips charge")
    terminal.type("E")
    try terminal.wait(for: "the file has not changed")
    #expect(terminal.screen.text.contains("! crash-pay+pause-web"))
  }

  /// Method: the change is taken back, and with the old design its branches come back: nobody holds its session.
  @Test func whoGoesBackToADesignGoesOnWithIt() throws {
    let terminal = try open()
    terminal.type("fz")
    try terminal.wait(for: "crash-pay+pause-web")
    for (text, told) in [(changed, "! crash-pay+pause-web"), (Self.design, "✗ crash-pay+pause-web")] {
      try bench.folder.write("naive.yaml", text)
      try terminal.wait(for: told)
    }
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  @Test func `a branch that half a design cannot run returns with the next save`() throws {
    let terminal = try open()
    terminal.type("fz")
    try terminal.wait(for: "crash-pay+pause-web")
    try bench.folder.write("naive.yaml", "nodes: {web: {kind: client, do: []}}")
    try terminal.wait(for: "cannot run payment-dies and crash-pay+pause-web")
    try bench.folder.write("naive.yaml", changed)
    try terminal.wait(for: "5 nodes")
    terminal.type("B")
    try terminal.wait(for: "crash-pay+pause-web")
  }
}
