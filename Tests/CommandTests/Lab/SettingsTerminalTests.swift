import Foundation
import Testing

/// Method: the real program on a terminal, with a home and an editor of its own.
@Suite struct SettingsTerminalTests {
  private static let design = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{write: order}]}}\n"

  /// Method: changes two settings on the screen and saves them; the file holds them, and its remark.
  @Test func settingsAreSaved() throws {
    let folder = try Folder()
    try folder.write("a.yaml", Self.design)
    try folder.write("home/.config/headway/config.toml", "# mine\nspeed = 10\n")
    let home = ["HOME": folder.url.appendingPathComponent("home").path]
    let terminal = try PseudoTerminal(["lab", "a.yaml", "--step", "0"], in: folder.url, environment: home)
    try terminal.wait(for: "step 0/")
    terminal.type("Pst")
    try terminal.wait(for: "speed      20")
    terminal.type("w")
    try terminal.wait(for: "saved in")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    #expect(try folder.text("home/.config/headway/config.toml") == "# mine\nspeed = 20\ntheme = \"dark\"\n")
  }

  /// Method: an editor that notes its arguments and changes the design: first into a broken one, then into one with
  /// another name. The old one stays, then the new one runs; after both the terminal is the lab's again.
  @Test func theEditorOpensTheLineAndTheDesignIsReadAgain() throws {
    let folder = try Folder()
    try folder.write("a.yaml", "# one\n" + Self.design.replacingOccurrences(of: ", shop", with: ",\n  shop"))
    try folder.write(
      "edit.sh",
      """
      echo "$@" >> arguments
      if [ -e twice ]
      then sed -i 's/shop/store/g; s/^nodes: \\[//' a.yaml
      else touch twice; echo 'nodes: [' >> a.yaml
      fi
      """)
    let terminal = try PseudoTerminal(
      ["lab", "a.yaml", "--focus", "shop"], in: folder.url, environment: ["EDITOR": "/bin/sh edit.sh"])
    try terminal.wait(for: "step 0/")
    terminal.type("E")
    try terminal.wait(for: "keeping the last good design")
    terminal.type("E")
    try terminal.wait(for: "store")
    #expect(try folder.text("arguments") == "+3 a.yaml\n+3 a.yaml\n")
    terminal.type("yn")
    try terminal.wait(for: "clipboard")
    #expect(terminal.text.contains("\u{1B}]52;c;"))
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    #expect(terminal.hasModesOfBefore)
  }

  /// Method: crashes a node in the middle of a run, copies the command, and runs what the terminal was given: it ends
  /// in as many steps as the branch on the screen.
  @Test func theCopiedCommandMakesTheSameRun() throws {
    let folder = try Folder()
    try folder.write("a design.yaml", Self.design)
    let terminal = try PseudoTerminal(["lab", "a design.yaml", "--step", "3", "--focus", "shop"], in: folder.url)
    try terminal.wait(for: "step 3/")
    terminal.type("fc")
    try terminal.wait(for: "run crash")
    let title = try #require(terminal.screen.lines.first)
    let steps = try #require(title.firstMatch(of: /step \d+\/(\d+)/)?.1)
    terminal.type("yc")
    try terminal.wait(for: "clipboard")
    let encoded = try #require(terminal.text.firstMatch(of: /\e\]52;c;([^\x07]+)\x07/)?.1)
    let command = String(decoding: try #require(Data(base64Encoded: String(encoded))), as: UTF8.self)
    #expect(command.hasPrefix("headway run 'a design.yaml' --seed 1 --fault '{crash: shop, at: "))
    let words = command.split(separator: "'").map { $0.trimmingCharacters(in: .whitespaces) }
    let again = try Program.run(["run", words[1], "--seed", "1", "--fault", words[3]], in: folder.url)
    #expect(again.output.contains(" \(steps) steps"))
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }
}
