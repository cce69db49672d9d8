import Testing

/// Method: the real program gets two faults from the picker, and then the answer "instead".
@Suite struct SecondFaultTerminalTests {
  @Test func aSecondFaultAsksAndNamesBoth() throws {
    let bench = try LabFolder()
    let terminal = try bench.open(columns: 160, rows: 48)
    try terminal.wait(for: "step 0/")
    for (target, shown) in [("4", "crash-pay"), ("2", "instead, or as well?")] {
      terminal.type("F")
      try terminal.wait(for: "Active and planned faults")
      terminal.type("Fc\(target)1")
      try terminal.wait(for: shown)
    }
    try terminal.wait(for: "crash-pay+crash-shop")
    terminal.type("I")
    try terminal.wait(for: "this fault alone, as a new run")
  }
}
