import Testing

/// `Scripts/headway` and `Scripts/test`, run in a copy in which Swift, git and the compiler are stand-ins.
@Suite struct ScriptTests {
  @Test(arguments: [("5.10.1", 2), ("6.1", 2), ("6.1.9", 2), ("6.2", 7), ("6.10", 7), ("7.0", 7)] as [(String, Int32)])
  func `a Swift that is too old is told apart`(_ version: String, _ status: Int32) throws {
    let result = try ScriptBench().run("Scripts/headway", with: ["FAKE_SWIFT": version])
    #expect(result.status == status)
    #expect(result.messages.contains("too old") == (status == 2))
  }

  @Test(arguments: ["echo >>Sources/headway/main.swift", "rm Graphs/a.yaml", "touch .build/release/headway"])
  func `it builds again only after a change`(change: String) throws {
    let bench = try ScriptBench()
    try bench.write("steps", "Scripts/headway; Scripts/headway; \(change); Scripts/headway")
    _ = try bench.run("steps")
    #expect(bench.log.count == 2)
  }

  @Test(arguments: [(1, "parallel=0 -j1"), (2, "parallel=1 -j2"), (16, "parallel=1 -j3")])
  func `the cores decide how parallel the build is`(cores: Int, expected: String) throws {
    let bench = try ScriptBench()
    try bench.tool("nproc", "echo \(cores)")
    _ = try bench.run("Scripts/headway")
    let choices = try #require(bench.log.first).matches(of: /parallel=\d|-j\d+/).map(\.0)
    #expect(choices.joined(separator: " ") == expected)
  }

  @Test func `a failed build shows its output on stderr, and the next start builds again`() throws {
    let bench = try ScriptBench()
    let result = try bench.run("Scripts/headway", with: ["FAKE_BUILD": "fails"])
    #expect(result.status == 2)
    #expect(result.output.isEmpty)
    #expect(result.messages.contains("main.swift:1: error: broken"))
    #expect(try bench.run("Scripts/headway").status == 7)
  }

  @Test func `tests print their failures and the closing line`() throws {
    let output = "◇ Test case passing a\nb to c started.\n✘ Test c failed\n↳ why\n✘ Test run with 1 test failed."
    let result = try ScriptBench().run("Scripts/test", ["--filter", "c"], with: ["FAKE_TESTS": output])
    #expect(result.output == "✘ Test c failed\n↳ why\n\n✘ Test run with 1 test failed.\n")
  }

  @Test(arguments: [
    ["FAKE_TEST_STATUS": "1"], ["FAKE_TESTS": "", "FAKE_TEST_STATUS": "0"], ["FAKE_BUILD": "fails"],
    ["FAKE_TESTS": "✔ Test run with 0 tests in 0 suites passed after 0.1 seconds."],
  ])
  func `failing, crashing and missing tests fail`(_ settings: [String: String]) throws {
    #expect(try ScriptBench().run("Scripts/test", with: settings).status != 0)
  }
}
