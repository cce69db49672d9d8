import Foundation
import Testing

/// `Scripts/check-lint` with the real git and the real `swift format`, in a repository of a few files. The linters of
/// scripts are stand-ins that print their arguments.
@Suite struct LintScriptTests {
  @Test(arguments: [
    ("true", "2 Swift files checked, 1 exempt"),
    ("cp clean.swift old.swift; : >$list", "3 Swift files checked, 0 exempt"),
    ("git mv old.swift a.swift; echo a.swift >$list", "2 Swift files checked, 1 exempt"),
    (
      "mv old.swift a.swift; commit; mv a.swift b.swift; echo b.swift >$list; commit; echo 'let b = c!' >b.swift",
      "2 Swift files checked, 1 exempt"
    ),
  ])
  func `only listed files have findings, wherever they move`(change: String, summary: String) throws {
    let result = try check(after: change)
    #expect(result.status == 0 && result.output.hasPrefix("lint: \(summary)\n"), "\(result)")
  }

  @Test(arguments: [
    ("cp old.swift new.swift", "[NeverForceUnwrap]"),
    ("cp clean.swift old.swift", "old.swift has no findings any more"),
    ("rm old.swift", "old.swift has no findings any more"),
    ("git mv old.swift new.swift", "old.swift has moved to new.swift"),
    ("cp old.swift new.swift; echo new.swift >>$list", "new.swift was not in"),
    ("rm old.swift; echo 'let b = c!' >new.swift; echo new.swift >$list; commit", "new.swift was not in"),
    (": >$list; commit; echo old.swift >$list; commit", "old.swift was not in"),
  ])
  func `the list only gets shorter`(change: String, complaint: String) throws {
    let result = try check(after: change)
    #expect(result.status == 1 && result.output.contains(complaint), "\(result)")
  }

  @Test(arguments: ["shellcheck", "ruff", "mypy"]) func `a finding in a script fails`(linter: String) throws {
    let result = try check(after: "touch a.bash b.py; echo false >>.build/python/bin/\(linter)")
    #expect(result.status == 1 && result.output.contains("FAIL  \(linter) has findings"), "\(result)")
  }

  private func check(after change: String) throws -> ScriptBench.Result {
    let bench = try ScriptBench()
    try bench.write(".swift-format", ProjectFiles.file(at: ".swift-format").text)
    try bench.write("old.swift", "let first = items.first!\n")
    try bench.write("old.py", "print('from the first release')\n")
    for file in ["clean.swift", "Package.swift"] { try bench.write(file, "let first = items.first\n") }
    for linter in ["shellcheck", "ruff", "mypy"] {
      try bench.write(".build/python/bin/\(linter)", "#!/bin/bash\necho \(linter) \"$@\"\n")
    }
    try bench.write(".gitignore", ".build/\nScripts/\nstdout\nstderr\n")
    try bench.write(
      "steps",
      """
      set -e
      list=.ci/lint-exempt.txt
      commit() { git add -A && git -c user.name=a -c user.email=a@example.com commit -qm change; }
      rm -r Sources
      chmod +x .build/python/bin/*
      cp Scripts/requirements.txt .build/python/installed.txt
      echo old.swift >$list
      git init -q .
      commit
      # Stands for the commit of the first release.
      git tag 135994f
      \(change)
      Scripts/check-lint
      """)
    return try bench.run("steps", with: ProcessInfo.processInfo.environment.filter { !$0.key.hasPrefix("GIT_") })
  }
}
