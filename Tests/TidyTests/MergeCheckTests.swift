import Foundation
import Testing

/// `.ci/run` in a copy in which everything it builds is a stand-in: what stops it, and what its last line is.
@Suite struct MergeCheckTests {
  /// They would refuse the stand-ins for git and the program, so they get stand-ins of their own.
  private static let needingRealTools = ["lint", "promises", "formats", "library", "package", "conformance"]
    .map { "Scripts/check-\($0)" }

  @Test(arguments: needingRealTools, [1, 3] as [Int32])
  func `a check that fails or cannot be done stops it`(script: String, status: Int32) throws {
    let result = try check { try $0.write(script, "#!/bin/bash\necho the reason >&2; exit \(status)\n") }
    #expect(result.status == status && result.output.contains("== \(script)\nthe reason\n"))
    #expect(result.output.hasSuffix("== failed: \(script) (exit code \(status))\n"))
  }

  @Test func `the table has the time of every check`() throws {
    let rows = try check { _ in }.output.matches(of: /\n +\d+ +\d+  (Scripts\/check-\w+)/).map { String($0.1) }
    let scripts = try FileManager.default.contentsOfDirectory(atPath: ProjectFiles.root.path + "/Scripts")
    #expect(rows.sorted() == scripts.filter { $0.hasPrefix("check-") }.map { "Scripts/\($0)" }.sorted())
  }

  @Test func `a failure stops the steps that run beside it`() throws {
    let bench = try ScriptBench()
    // The check holds a lock until it is stopped, and the build fails once the check has started.
    try bench.write("Scripts/check-lint", "#!/bin/bash\nexec flock held bash -c 'echo >started; sleep 60'\n")
    try bench.write("Scripts/headway", "#!/bin/bash\nread -r <started; exit 2\n")
    // A child of the test runner inherits blocked signals.
    try bench.write("steps", "mkfifo started; env --default-signal .ci/run; flock -w 30 held cat <<<stopped")
    let result = try bench.run("steps")
    #expect(result.output.hasSuffix("== failed: Scripts/headway --version (exit code 2)\nstopped\n"), "\(result)")
  }

  @Test func `the closing line of the tests comes last`() throws {
    let result = try check { _ in }
    #expect(result.status == 0)
    #expect(result.output.hasSuffix("\n✔ Test run with 3 tests in 1 suite passed after 0.1 seconds.\n"))
    #expect(result.output.contains("README: 1 passed, 0 failed"))
  }

  @Test func `a failing test stops it`() throws {
    let result = try check(with: ["FAKE_TEST_STATUS": "1"]) { _ in }
    #expect(result.status == 1)
    #expect(result.output.hasSuffix("== failed: Scripts/test (exit code 1)\n"))
  }

  @Test(arguments: ["README.md", "docs/new/page.md"])
  func `any page that drifted stops it`(page: String) throws {
    let result = try check { try $0.write(page, "```sh\n$ echo hi\nho\n```\n") }
    #expect(result.status == 1)
    #expect(result.output.contains("== failed: Scripts/check-docs"))
  }

  @Test func `a graph that does not hold stops it`() throws {
    let result = try check { try $0.write("Scripts/headway", "#!/bin/bash\n[ $1 != check ]\n") }
    #expect(result.status == 1)
    #expect(result.output.hasSuffix("== failed: Scripts/headway check Graphs (exit code 1)\n"))
  }

  @Test func `a protocol that cannot be searched stops it`() throws {
    let result = try check { try $0.write("Scripts/protocols.txt", "R-A1 | pass | - | raft\n") }
    #expect(result.status == 2)
    #expect(result.output.hasSuffix("== failed: Scripts/check-protocols (exit code 2)\n"))
  }

  @Test func `a file that the checks change stops it`() throws {
    let result = try check { bench in
      try bench.write("README.md", "```sh\n$ echo ' M golden.txt' >\"$FAKE_ROOT/changes\"\n```\n")
    }
    #expect(result.status == 1)
    #expect(result.output.contains("M golden.txt"))
    #expect(result.output.contains("== failed: no_drift"))
  }

  @Test func `what was changed before is no drift`() throws {
    #expect(try check { try $0.write("changes", " M mine.txt\n") }.status == 0)
  }

  private func check(
    with settings: [String: String] = [:], prepare: (ScriptBench) throws -> Void
  ) throws -> ScriptBench.Result {
    let bench = try ScriptBench()
    try bench.write("README.md", "```sh\n$ echo hi\nhi\n```\n")
    try bench.write("Scripts/protocols.txt", "# none\n")
    // What the stand-in for the program says to `explain`.
    try bench.write("docs/concepts/README.md", "in \(bench.root.path)\n<explain><--format><markdown>")
    for script in Self.needingRealTools { try bench.write(script, "#!/bin/bash\n") }
    try prepare(bench)
    return try bench.run(".ci/run", with: ["FAKE_EXIT": "0"].merging(settings) { _, mine in mine })
  }
}
