import Testing

/// The lab is fast. How fast is measured by `Benchmarks/run P9 R16`; what makes it so can be told
/// without a clock.
@Suite(.serialized) struct RedrawTests {
  /// Method: the lab is left alone while other programs start and end. It writes nothing and is never woken up.
  @Test func anIdleLabDoesNothing() throws {
    let bench = try LabFolder()
    let terminal = try bench.open()
    try terminal.wait(for: "step 0/")
    try terminal.settleWholly()
    let (written, wakings) = (terminal.output.count, terminal.wakings)
    #expect(wakings != nil)
    for _ in 0..<3 { #expect(try Program.run(["--version"]).status == 0) }
    try terminal.settle()
    #expect(terminal.output.count == written)
    #expect(terminal.wakings == wakings)
  }

  /// Method: one step writes a part of what the whole screen takes, and sixty keys that are there at once are far fewer
  /// frames than sixty.
  @Test func onlyWhatChangesIsDrawnAndABurstIsOneFrame() throws {
    let bench = try LabFolder()
    let terminal = try bench.open(columns: 160, rows: 48)
    try terminal.wait(for: "step 0/")
    func bytes(after keys: String) throws -> Int {
      let before = terminal.output.count
      terminal.type(keys)
      try terminal.settleWholly()
      return terminal.output.count - before
    }
    let whole = try bytes(after: "\u{C}")
    let steps = try (0..<20).map { _ in try bytes(after: ".") }
    #expect(steps.allSatisfy { $0 > 0 && 2 * $0 < whole })
    _ = try bytes(after: "g")
    let burst = try bytes(after: String(repeating: ".", count: 20))
    #expect(3 * burst < steps.reduce(0, +))
    #expect(terminal.screen.text.contains("step 20/"))
  }
}
