import Foundation
import Testing

/// `.ci/run` with stand-ins for its steps: what it runs, what stops it, and how it ends.
@Suite struct MergeCheckTests {
  private let bench: ScriptBench
  private let checks: [String]

  init() throws {
    bench = try ScriptBench()
    checks = try FileManager.default.contentsOfDirectory(atPath: bench.root.path + "/Scripts")
      .filter { $0.hasPrefix("check-") }.sorted()
    for name in checks + ["headway"] { try bench.write("Scripts/\(name)", "#!/bin/bash\necho sweep $HEADWAY_SWEEP") }
  }

  @Test(arguments: [false, true]) func `it times every check and ends with the closing line`(isFull: Bool) throws {
    let result = try bench.run(".ci/run", isFull ? ["--full"] : [], with: ["HEADWAY_SWEEP": "full"])
    let rows = result.output.matches(of: /\n +\d+ +\d+  Scripts\/(check-\w+)/).map { String($0.1) }
    #expect(rows.sorted() == checks.filter { isFull || $0 != "check-threads" })
    #expect(result.output.contains("sweep full") == isFull)
    #expect(result.status == 0 && result.output.hasSuffix("\n✔ Test run with 3 tests passed.\n"))
  }

  @Test(arguments: ["check-lint", "check-tidy", "check-docs", "check-formats", "check-threads", "test"])
  func `a step that fails stops it, lint and tidiness before the build`(name: String) throws {
    try bench.write("Scripts/\(name)", "#!/bin/bash\necho the reason >&2; exit 3\n")
    let result = try bench.run(".ci/run", ["--full"])
    #expect(result.status == 3 && result.output.contains("the reason\n"))
    #expect(result.output.contains("== Scripts/headway") != ["check-lint", "check-tidy"].contains(name))
  }

  @Test func `the sources pick the tenth, and a failure says how to repeat it`() throws {
    func tenth(writing text: String, to path: String) throws -> Substring {
      try bench.write(path, text)
      let failure = "✘ Suite FuzzTests failed after 1.0 seconds with 1 issue.\n✘ Test run with 1 test failed."
      let output = try bench.run(".ci/run", with: ["FAKE_TESTS": failure, "FAKE_TEST_STATUS": "1"]).output
      return try #require(output.firstMatch(of: /failure: HEADWAY_SWEEP=(\d) Scripts\/test --filter 'FuzzTests'\n/)).1
    }
    let tenths = try (1...3).map { try tenth(writing: "print(\($0))", to: "Sources/headway/main.swift") }
    #expect(Set(tenths).count > 1)
    #expect(try tenth(writing: "other words", to: "README.md") == tenths.last)
  }

  @Test func `a failure stops the steps that run beside it`() throws {
    try bench.write("Scripts/test", "#!/bin/bash\nexec flock held bash -c 'echo >started; sleep 60; echo survived'\n")
    try bench.write("Scripts/check-docs", "#!/bin/bash\nread -r <started; exit 2\n")
    // A child of the test runner inherits blocked signals.
    try bench.write("steps", "mkfifo started; env --default-signal .ci/run; flock held cat")
    let output = try bench.run("steps").output
    #expect(output.contains("== failed: Scripts/check-docs") && !output.contains("survived"))
  }

  @Test func `a file that the checks change stops it`() throws {
    try bench.write("Scripts/check-docs", "#!/bin/bash\necho ' M golden.txt' >changes")
    #expect(try bench.run(".ci/run").output.hasSuffix("== failed: no_drift (exit code 1)\n"))
    #expect(try bench.run(".ci/run").status == 0, "what was changed before is no drift")
  }
}
