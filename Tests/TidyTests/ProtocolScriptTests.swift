import Testing

/// `Scripts/check-protocols` on small tables, with a stand-in for the program that finds R-I1 where a rule is left out.
@Suite struct ProtocolScriptTests {
  @Test(arguments: [
    "a | pass | - | raft --weaken b=off", "a | fail R-I2 | - | raft --weaken b=off",
    "a | fail R-I | - | raft --weaken b=off", "a | fail R-I1 R-I2 | - | raft --weaken b=off",
    "a | fail R-I1 | inconclusive | raft --weaken b=off", "a | beyond | - | raft",
  ])
  func `what comes out otherwise is told with the command`(_ line: String) throws {
    let result = try check(line)
    #expect(result.status == 1)
    #expect(result.output.contains("FAIL  a"))
    #expect(result.output.contains(": headway log raft"))
    #expect(result.output.hasSuffix(" 1 not\n"))
  }

  @Test func `searches are compared with every reduction off, sound ones too`() throws {
    let line = "small | same | - | raft --weaken b=off"
    let result = try check(line)
    #expect(result.status == 0 && result.output.contains(" 2 as expected"))
    let wrong = try check(line, with: ["FAKE_BLIND": "--without=symmetry"])
    #expect(wrong.status == 1)
    #expect(wrong.output.contains("without symmetry: pass") && wrong.output.contains("without all: pass"))
    #expect(!wrong.output.contains("without payloads"))
    #expect(try check(line, with: ["FAKE_COMPLETE": "false"]).status == 1)
  }

  private func check(_ table: String, with settings: [String: String] = [:]) throws -> ScriptBench.Result {
    let bench = try ScriptBench()
    try bench.write("Scripts/protocols.txt", table + "\n")
    try bench.write("Scripts/headway", Self.program)
    return try bench.run("Scripts/check-protocols", with: settings)
  }

  private static let program = #"""
    #!/bin/bash
    verdict=pass laws='' status=0
    case "$*" in *--weaken*) verdict=fail laws='"R-I1", "C8"' status=1 ;; esac
    case "$* " in *"${FAKE_BLIND:-no such word} "*) verdict=pass laws='' status=0 ;; esac
    printf '  "%s": %s,\n' verdict "$verdict" complete "${FAKE_COMPLETE:-true}" brokenLaws "[$laws]"
    exit $status
    """#
}
