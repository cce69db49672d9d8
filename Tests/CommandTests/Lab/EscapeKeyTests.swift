import Testing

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
    try terminal.wait(for: "┌ Branches")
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
}
