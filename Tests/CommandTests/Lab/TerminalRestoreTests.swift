import Foundation
import Glibc
import LabTesting
import Testing

/// However the lab ends, the terminal is as it was: modes, main screen, cursor and mouse.
@Suite(.serialized) struct TerminalRestoreTests {
  /// Method: the program is ended in every way a signal can end it; the terminal's modes are compared with those before
  /// it began, and the bytes with what turns everything off.
  @Test(
    arguments: Sweep.table([SIGTERM, SIGINT, SIGHUP, SIGQUIT, SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGABRT], small: 3))
  func everySignalLeavesTheTerminalAsItWas(signal: Int32) throws {
    // Two are exits with a code by contract; the others stay deaths by their signal, for whoever waits.
    let status = signal == SIGTERM || signal == SIGINT ? 128 + signal : -signal
    let bench = try LabFolder()
    let terminal = try bench.open()
    try terminal.wait(for: "step 0/")
    #expect(terminal.screen.isMouseOn)
    terminal.send(signal)
    #expect(try terminal.waitForExit() == status)
    expectRestored(terminal, "signal \(signal)")
    let afterLab = terminal.text.components(separatedBy: "?1049l").last ?? ""
    #expect(afterLab.contains("has crashed") == ![SIGTERM, SIGINT, SIGHUP, SIGQUIT].contains(signal))
  }

  /// Method: after a suspension and an editor, the last sequence for each private mode must give its usual value.
  @Test(
    arguments: Sweep.table(["xterm-256color", "screen", "linux", "rxvt", "vt100"], small: 1), [nil, SIGINT, SIGUSR1])
  func `every mode is left as it was found`(type: String, signal: Int32?) throws {
    let bench = try LabFolder()
    let terminal = try bench.open(environment: ["TERM": type, "EDITOR": "echo lent"])
    try terminal.wait(for: "step 0/")
    for (entries, act) in [(2, { terminal.send(SIGTSTP) }), (3, { terminal.type("E") })] {
      act()
      try terminal.wait(until: "came back") { terminal.text.ranges(of: "?2004h").count >= entries }
      try terminal.settleWholly()
    }
    if let signal { terminal.send(signal) } else { terminal.type("q") }
    _ = try terminal.waitForExit()
    var changes: [Substring: String] = [:]
    for match in terminal.text.matches(of: /\u{1B}\[\?([\d;]+)([hl])/) {
      for mode in match.1.split(separator: ";") { changes[mode, default: ""] += match.2 }
    }
    // Lines wrap, and the cursor is visible.
    for (mode, values) in changes { #expect(values.last == (mode == "7" || mode == "25" ? "h" : "l"), "\(mode)") }
    #expect(changes["12"] == nil && changes["1034"] == nil, "blinking and eight-bit input are the user's choice")
    #expect((changes["1049"] ?? changes["47"] ?? "hlhlhl") == "hlhlhl", "the second screen is left once each time")
    #expect(!terminal.text.contains("\u{1B}]"), "the palette is not reset")
    #expect(terminal.hasModesOfBefore && !terminal.text.contains("$<"))
  }

  @Test func `a crash outside the lab names the version, the command and where to look`() throws {
    let folder = try Folder()
    try folder.write("my design.yaml", Designs.endless)
    let terminal = try PseudoTerminal(["check", "my design.yaml"], in: folder.url)
    try terminal.wait(until: "reported progress") { terminal.text.contains("my design.yaml") }
    terminal.send(SIGILL)
    #expect(try terminal.waitForExit() == -SIGILL)
    let version = try Program.run(["--version"]).output.trimmingCharacters(in: .newlines)
    for part in ["\(version) has crashed", "headway check 'my design.yaml'", "docs/commands.md#crashes"] {
      #expect(terminal.text.contains(part))
    }
  }

  /// Method: Ctrl-C as a key, also while a menu is open, ends at once with the code of an interrupt.
  @Test func controlCQuitsAtOnce() throws {
    let bench = try LabFolder()
    let terminal = try bench.open()
    try terminal.wait(for: "step 0/")
    terminal.type("?")
    try terminal.wait(for: "Keys that work now")
    terminal.type([3])
    #expect(try terminal.waitForExit() == 130)
    expectRestored(terminal)
  }

  /// Method: Ctrl-Z gives the terminal back, and what continues draws everything again. The program leads its session
  /// here, so the system does not stop it: it goes on at once.
  @Test func suspendRestoresAndComesBack() throws {
    let bench = try LabFolder()
    let terminal = try bench.open()
    try terminal.wait(for: "step 0/")
    let drawn = terminal.output.count
    terminal.type([26])
    try terminal.wait(until: "left the second screen and came back") {
      let since = String(decoding: terminal.output[drawn...], as: UTF8.self)
      return since.contains("?1049l") && since.contains("?1049h") && terminal.screen.text.contains("step 0/")
    }
    terminal.type(".")
    try terminal.wait(for: "step 1/")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    expectRestored(terminal)
  }
}
