import Testing

/// Method: stand-ins print lines as SwiftPM and the test runner do, and then stay silent until the progress repeats.
@Suite struct ProgressScriptTests {
  private static let quick = ["HEADWAY_PROGRESS_SECONDS": "1"]
  private static let runnerLog = """
    ◇ Test run started.
    ◇ Test case passing 1 argument seed → 1 to "a law" started.
    law: a law: 5 checked, 1 skipped (too long: 1)
    ━ Test "a law" recorded a known issue at A.swift:9:5: Issue recorded
    ↳ seed 4
      nodes: {}
    ━ Test "a law" with 3 test cases passed after 0.029 seconds with 1 known issue.
    ✘ Test wrong() failed after 0.034 seconds with 1 issue.
    ➜ Test large() skipped.
    \u{1B}[92m✔\u{1B}[0m Test "it works" passed after 0.034 seconds.
    ✔ Suite A passed after 0.052 seconds.

    """

  private let bench: ScriptBench

  init() throws { bench = try ScriptBench() }

  /// A command that ends once the progress has shown this text twice, or after half a minute.
  private func silence(until text: String) -> String {
    "timeout -s KILL 30 tail -n +1 -f stderr | grep -m 2 -c '\(text)' >repeats"
  }

  @Test func `progress is shown at least twice a minute`() throws {
    try bench.write("interval", ". Scripts/progress.bash; printf $progress_seconds")
    #expect(try #require(Int(bench.run("interval").output)) < 30)
  }

  @Test(arguments: [("Scripts/headway", false), ("Scripts/test", false), ("Scripts/test", true)])
  func `a build counts its targets, also while one takes long`(script: String, hasProgram: Bool) throws {
    try bench.write("Package.swift", ProjectFiles.file(at: "Package.swift").text)
    try bench.write("docs/stories/a.md", "")
    try bench.write("docs/model.md", "")
    if hasProgram { _ = try bench.run("Scripts/headway") }
    let files = try ProjectFiles.all().filter { $0.isSwift && ($0.isSource ? !hasProgram : script == "Scripts/test") }
    let targets = try PackageManifest(build: "quick").targets.map(\.name)
    let total = Set(files.compactMap(\.target)).intersection(targets).count
    let log = """
      [1/1] Compiling plugin GenerateManual
      [2/49] Write sources
      [43/50] Compiling \(hasProgram ? "QuorumsTests" : "Checking") A.swift
      [44/51] Compiling \(hasProgram ? "QuorumsTests" : "Checking") B.swift
      [45/52] Compiling \(hasProgram ? "SpansTests" : "Spans") C.swift
      """
    let expected = "compiled 2 of \(total) targets, last Spans"
    try bench.write("while-building", "echo '\(log)'; \(silence(until: expected))")
    let result = try bench.run(script, with: Self.quick)
    #expect(bench.read("repeats") == "2\n", "\(expected)\n\(result.messages)")
  }

  @Test(arguments: [([], "24 of 30"), (["--filter", #"A\.t\d$"#, "--skip", "t3"], "4 of 8")])
  func `the tests of all shards are counted, also while one takes long`(arguments: [String], count: String) throws {
    try bench.write("recorded", Self.runnerLog)
    try bench.write("while-testing", "cat recorded; \(silence(until: "ran \(count) tests"))")
    var settings = Self.quick
    settings["FAKE_LIST"] = (1...30).map { "A.t\($0)" }.joined(separator: "\n")
    let result = try bench.run("Scripts/test", arguments, with: settings)
    #expect(bench.read("repeats") == "2\n", "\(result.messages)")
  }

  @Test func `the counts of laws and the failures are printed, but no known issue`() throws {
    let result = try bench.run("Scripts/test", ["--filter", "A"], with: ["FAKE_TESTS": Self.runnerLog])
    #expect(result.output.split(separator: "\n").map { $0.prefix(10) } == ["law: a law", "✘ Test wro"])
  }

  @Test(arguments: [([], "small"), (["--filter", "A"], "tables")])
  func `a filter runs whole tables, and the level is named`(arguments: [String], level: String) throws {
    try bench.write("while-testing", "echo level $HEADWAY_SWEEP")
    let result = try bench.run("Scripts/test", arguments)
    #expect(result.output.contains("level \(level)\n") && result.messages.contains("(HEADWAY_SWEEP=\(level))"))
  }

  @Test func `a crash is repeated with the same settings and arguments`() throws {
    let settings = ["FAKE_TESTS": "Fatal error", "HEADWAY_SWEEP": "full", "HEADWAY_FRESH_SEED": "70000"]
    let result = try bench.run("Scripts/test", ["--filter", "a b"], with: settings)
    #expect(result.messages.hasSuffix("HEADWAY_SWEEP=full HEADWAY_FRESH_SEED=70000 Scripts/test '--filter' 'a b'\n"))
  }

  @Test(arguments: [["HEADWAY_SWEEP": "10"], ["HEADWAY_SWEEP": "all"], ["HEADWAY_FRESH_SEED": "-1"]])
  func `a mistyped setting is refused before the build`(settings: [String: String]) throws {
    #expect(try bench.run("Scripts/test", with: settings).status == 2 && bench.log.isEmpty)
  }
}
