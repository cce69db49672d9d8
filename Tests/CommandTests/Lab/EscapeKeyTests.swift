import Testing

@testable import Curses

/// Escape works at once. `Benchmarks/run R17` measures how soon; here is what decides it.
@Suite(.serialized) struct EscapeKeyTests {
  /// Method: Escape alone closes a menu, with no other byte behind it. What is typed once it is closed are keys of
  /// their own, and not the end of a sequence.
  @Test func escapeNeedsNoOtherByte() throws {
    let bench = try LabFolder()
    let terminal = try bench.open()
    try terminal.wait(for: "step 0/")
    terminal.type("?")
    try terminal.wait(for: "Keys that work now")
    terminal.type([27])
    try terminal.wait(until: "closed the menu") { !terminal.screen.text.contains("Keys that work now") }
    terminal.type("OB")
    try terminal.wait(for: "r rename")
  }

  /// Method: whoever has a slow line sets `ESCDELAY`: with half a minute of it, Escape and two letters that come much
  /// later are one arrow key. So the delay is set before the first key, by the user or by the lab.
  @Test func aDelayOfTheUsersCounts() throws {
    let bench = try LabFolder()
    let terminal = try bench.open(environment: ["ESCDELAY": "30000"])
    try terminal.wait(for: "step 0/")
    terminal.type("?")
    try terminal.wait(for: "Keys that work now")
    terminal.type([27])
    try terminal.settleWholly()
    #expect(terminal.screen.text.contains("Keys that work now"))
    terminal.type("OB")
    try terminal.settleWholly()
    #expect(terminal.screen.text.contains("Keys that work now"), "an arrow moves within the menu")
  }

  private static let unknown = [
    "[1;5C", "[1~", "[57399;9u", "[?62;4c", "[?2026;2$y", "[29$", "[[A", "O5C", "]11;rgb:00/ff/00\u{7}",
    "]lquit\u{1B}\\", "P>|term 1.0\u{1B}\\", "_Gi=1;OK\u{1B}\\",
  ]

  /// Method: the sequences arrive in an open prompt, which an Esc would close and any other character would show in.
  @Test(arguments: ["xterm-256color", "vt100"])
  func `an unknown sequence is discarded whole`(type: String) throws {
    let bench = try LabFolder()
    let terminal = try bench.open(environment: ["TERM": type])
    try terminal.wait(for: "step 0/")
    terminal.type("/é" + Self.unknown.map { "\u{1B}\($0)" }.joined() + "漢z")
    try terminal.wait(for: "/é漢z")
  }

  /// Method: the reader gets one character at a time, as it does however the reads are split, and then silence.
  @Test(
    arguments: unknown.map { ($0 + "q", "q") } + [
      ("", "␛"), ("q", "␛q"), ("X", "␛X"), ("␛", "␛␛"), ("[", "␛["), ("]", "␛]"), ("O\r", "␛O\r"), ("[M !!q", "q"),
      ("[1;", ""), ("[1;␛", "␛"), ("]11;rgb", ""), ("]11;␛", "␛"), ("P1$r␛[0nq", "q"),
    ])
  func `only what was typed remains`(afterEscape: String, typed: String) {
    var reader = EscapeReader()
    var pieces = "␛\(afterEscape)".replacing("␛", with: "\u{1B}").unicodeScalars.flatMap { reader.read($0.value) }
    pieces += reader.giveUp()
    var codes: [UInt32] = []
    for case .character(let code) in pieces { codes.append(code) }
    #expect(codes == typed.replacing("␛", with: "\u{1B}").unicodeScalars.map(\.value))
  }
}
