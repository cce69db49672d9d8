import LabTesting
import Testing

/// Method: the real program on a pseudo-terminal, with no key but those named.
@Suite(.serialized) struct ProblemsTerminalTests {
  @Test(arguments: [(160, 48), (80, 24)])
  func `one key shows the fault, the damage and the edit`(columns: Int, rows: Int) throws {
    let folder = try Folder()
    let design = try folder.write(
      "shop.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge}]}
      expect: {once: [charge]}

      """)
    let terminal = try PseudoTerminal(["lab", design], in: folder.url, columns: columns, rows: rows)
    try terminal.wait(for: "Problems (1)")
    try terminal.settleWholly()
    terminal.type("9")
    try terminal.wait(for: "Fix  shop.yaml:3")
    for text in ["✗ charge twice", "Why was charge done twice?", "retry: 2", "key:"] {
      #expect(terminal.screen.text.contains(text), "\(text)\n\(terminal.screen.text)")
    }
  }
}
