import Foundation
import Testing

/// What `x` takes out of the lab, as files of the folder that the program was started in.
@Suite struct ExportTerminalTests {
  /// Method: one more trigger is sent by hand, of which no fault tells.
  @Test func aRunThatWasLedByHandOpensAsThatRun() throws {
    let lab = try LabFolder()
    let terminal = try lab.open(["--step", "12"])
    try terminal.wait(for: "step 12/")
    terminal.type("i\r")
    try terminal.wait(for: "web-starts")
    terminal.type("xr")
    try terminal.wait(for: "wrote naive-checkout-web-starts.json")
    let shown = try Program.run(["show", "naive-checkout-web-starts.json", "--pane", "events"], in: lab.folder.url)
    #expect(shown.status == 0 && shown.messages.isEmpty && shown.output.contains("starts web-2"), "\(shown.messages)")
  }

  /// Method: exports the design twice, then the broken run as one word, which another folder replays without the file.
  @Test func whatIsExportedIsThereAndReplacesNothing() throws {
    let folder = try Folder()
    try folder.write("naive.yaml", Designs.naive)
    let terminal = try PseudoTerminal(["lab", "naive.yaml", "--focus", "pay", "--step", "12"], in: folder.url)
    try terminal.wait(for: "step 12/")
    terminal.type("xm")
    try terminal.wait(for: "wrote naive-checkout.mmd")
    terminal.type("xm")
    try terminal.wait(for: "wrote naive-checkout-2.mmd")
    #expect(try folder.text("naive-checkout.mmd").hasPrefix("flowchart LR"))
    terminal.type("fc")
    try terminal.wait(for: "crash-pay")
    terminal.type("xt")
    try terminal.wait(for: "wrote naive-checkout-crash-pay.token.txt")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    let token = try folder.text("naive-checkout-crash-pay.token.txt").trimmingCharacters(in: .whitespacesAndNewlines)
    let elsewhere = try Folder()
    let replayed = try Program.run(["replay", token, "--quiet"], in: elsewhere.url)
    #expect(replayed.output.contains("The same run"), "\(replayed.messages)")
  }
}
