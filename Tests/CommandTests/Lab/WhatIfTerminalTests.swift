import Foundation
import Testing

/// Edits made in the lab are shown before they are written, and can be undone afterwards.
@Suite(.serialized) struct WhatIfTerminalTests {
  private let bench: LabFolder
  private static let design = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: pay, retry: 2}]}  # stays
      pay: {do: [{effect: charge}]}
    expect: {once: [charge]}
    scenarios: {dies: {faults: [{crash: pay, after: work}]}}

    """

  init() throws {
    bench = try LabFolder()
    try bench.folder.write("naive.yaml", Self.design)
  }

  private var file: String? { try? String(contentsOfFile: bench.graph, encoding: .utf8) }

  private func open(_ options: [String] = []) throws -> PseudoTerminal {
    let terminal = try bench.open(
      ["--scenario", "dies"] + options, columns: 120, rows: 35,
      environment: ["XDG_STATE_HOME": bench.folder.url.path + "/state"])
    try terminal.wait(for: "quit")
    return terminal
  }

  private func press(_ keys: String, in terminal: PseudoTerminal, until text: String) throws {
    terminal.type(keys)
    try terminal.wait(for: text)
  }

  @Test func aFixIsShownWrittenUndoneAndRedone() throws {
    let lab = try open()
    try press("Ge", in: lab, until: "naive.yaml:4")
    try press("a", in: lab, until: "  +   pay: {do: [{effect: charge, key:")
    #expect(file == Self.design)
    try press("\r", in: lab, until: "wrote naive.yaml")
    let fixed = file
    #expect(fixed?.contains("key:") == true && fixed?.contains("# stays") == true)
    try press("u", in: lab, until: "restored")
    #expect(file == Self.design)
    try press("\u{12}", in: lab, until: "wrote")
    #expect(file == fixed)
  }

  @Test func anEditIsCheckedAndAFileThatChangedIsLeftAlone() throws {
    let lab = try open()
    try press("Wr0\r", in: lab, until: "last edit: retry: 0")
    try lab.wait(until: "has both checks") { lab.screen.text.contains(/problems: \d+ \(was \d+/) }
    try press("w", in: lab, until: "Write this to")
    try bench.folder.write("naive.yaml", Self.design + "# mine\n")
    try press("\r", in: lab, until: "changed on disk")
    #expect(file == Self.design + "# mine\n")
    try bench.folder.write("naive.yaml", Self.design)
    try press("w\r", in: lab, until: "wrote")
    let mine = try #require(file) + "# mine\n"
    try bench.folder.write("naive.yaml", mine)
    try press("u", in: lab, until: "changed on disk")
    #expect(file == mine && mine.contains("retry: 0"))
  }

  @Test func withChangesTheDesignButNotItsFile() throws {
    let lab = try open(["--with", "web.retry=0"])
    try press("Wr", in: lab, until: "retries for web -> pay: 0")
    try press("1\rt2s\rw\r", in: lab, until: "--with has changed the design")
    #expect(file == Self.design)
  }
}
