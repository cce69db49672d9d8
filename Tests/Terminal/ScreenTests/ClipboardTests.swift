import Testing

@testable import Screen

/// Method: RFC 4648's own examples, and the sequence as terminals document it.
@Suite struct ClipboardTests {
  @Test(arguments: [
    ("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foobar", "Zm9vYmFy"), ("é✗", "w6ninJc="),
  ])
  func textIsEncoded(text: String, expected: String) {
    #expect(String(decoding: Clipboard.base64(Array(text.utf8)), as: UTF8.self) == expected)
  }

  @Test func tmuxIsAskedBothWays() throws {
    let plain = "\u{1B}]52;c;Zg==\u{7}"
    #expect(Clipboard.sequence(for: "f", through: .nothing) == Array(plain.utf8))
    #expect(Clipboard.sequence(for: "f", through: .tmux) == Array("\(plain)\u{1B}Ptmux;\u{1B}\(plain)\u{1B}\\".utf8))
    #expect(Clipboard.sequence(for: String(repeating: "x", count: 60_000), through: .nothing) == nil)
  }
}
