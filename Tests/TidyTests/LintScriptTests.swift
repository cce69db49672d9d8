import Foundation
import Testing

/// `Scripts/check-lint` with the real git and the real linter, in a repository of three files.
@Suite struct LintScriptTests {
  @Test(arguments: [
    ("true", "lint: 2 files checked, 1 exempt"),
    ("cp clean.swift old.swift; : >$list", "lint: 3 files checked, 0 exempt"),
  ])
  func `only listed files have findings`(change: String, summary: String) throws {
    let result = try check(after: change)
    #expect(result.status == 0 && result.output == summary + "\n", "\(result)")
  }

  @Test(arguments: [
    ("cp old.swift new.swift", "[NeverForceUnwrap]"),
    ("cp clean.swift old.swift", "old.swift has no findings any more"),
    ("rm old.swift", "old.swift has no findings any more"),
    ("cp old.swift new.swift; echo new.swift >>$list", "new.swift was not in"),
    ("mv old.swift new.swift; echo new.swift >$list; commit", "new.swift was not in"),
    (": >$list; commit; echo old.swift >$list; commit", "old.swift was not in"),
  ])
  func `the list only gets shorter`(change: String, complaint: String) throws {
    let result = try check(after: change)
    #expect(result.status == 1 && result.output.contains(complaint), "\(result)")
  }

  private func check(after change: String) throws -> ScriptBench.Result {
    let bench = try ScriptBench()
    try bench.write(".swift-format", ProjectFiles.file(at: ".swift-format").text)
    try bench.write("old.swift", "let first = items.first!\n")
    for file in ["clean.swift", "Package.swift"] { try bench.write(file, "let first = items.first\n") }
    try bench.write(
      "steps",
      """
      set -e
      list=.ci/lint-exempt.txt
      commit() { git add $list && git -c user.name=a -c user.email=a@example.com commit -qm list; }
      rm -r Sources
      echo old.swift >$list
      git init -q .
      commit
      \(change)
      Scripts/check-lint
      """)
    return try bench.run("steps", with: ProcessInfo.processInfo.environment.filter { !$0.key.hasPrefix("GIT_") })
  }
}
