import Testing

/// `Scripts/check-docs` on small READMEs: what it runs, what it compares, what it rewrites.
@Suite struct ReadmeScriptTests {
  @Test func `a block that never ends fails`() throws {
    #expect(try check("```sh\n$ echo hi\nhi").result.status != 0)
  }

  @Test(arguments: [
    "$ echo hi\nho", "$ echo hi\nhi\nho", "$ printf 'a\\nb\\n'\na", "$ bash -c 'exit 3'", "$ echo a\n# exit 1",
    "$ printf 'a\\nb\\nc\\n'\na\n…\nd", "$ absent-command",
  ])
  func `drift fails`(_ block: String) throws {
    let result = try check("```sh\n\(block)\n```").result
    #expect(result.status == 1)
    #expect(result.output.contains("FAIL"))
  }

  @Test func `accepting writes what is printed and nothing else`() throws {
    let (result, text) = try check("# Top\n```sh\n$ echo hi\nho\n```\n\nend", accepting: true)
    #expect(result.status == 0)
    #expect(text == "# Top\n```sh\n$ echo hi\nhi\n```\n\nend\n")
  }

  @Test(arguments: ["sh norun\n$ true", "bash\n$ true", "sh run-by=Scripts/check", "sh\ntrue"])
  func `a block that nothing runs fails`(_ block: String) throws {
    #expect(try check("```\(block)\n```").result.status == 1)
  }

  @Test(arguments: [
    ("`headway exit 1` or `Scripts/headway exit 3`", "2 passed, 0 failed"),
    ("| `headway exit 64` | `headway exit 2` |\n|---|---|", "0 passed, 2 failed"),
    ("`headway exit`, `headway exit CODE`, `headway exit [CODE]`", "0 passed, 0 failed"),
    ("`headway lab 0`, `headway lab 2`", "1 passed, 1 failed"),
  ])
  func `commands in prose run, in a terminal if they need one`(prose: String, tally: String) throws {
    let bench = try ScriptBench()
    let program = """
      #!/bin/bash
      if [ $1 = lab ]; then [ -t 0 ] && read -n 1 || { echo 'needs a terminal' >&2; exit 2; }; fi
      exit $2
      """
    try bench.write("Scripts/headway", program)
    try bench.write("README.md", prose)
    #expect(try bench.run("Scripts/check-docs", ["README.md"]).output.hasSuffix("README: \(tally)\n"))
  }

  @Test func `a diff edits the file for the commands below it`() throws {
    let page = Self.page(editing: "-a: [*]\n+a: &x\n…\n b\n-c\n+d\n+e") + "\n```sh\n$ xargs <x.yaml\na: &x b b d e\n```"
    #expect(try check(page).result.output.hasSuffix("1 passed, 0 failed\n"))
    #expect(try check(page, accepting: true).text == page + "\n")
  }

  @Test(arguments: ["-z", "-b", "-a", "+d", "-c\nd"])
  func `a diff that does not fit exactly one place fails`(_ diff: String) throws {
    #expect(try check(Self.page(editing: diff)).result.status == 1)
  }

  private static func page(editing diff: String) -> String {
    "```yaml x.yaml\na: [*]\nb\nb\nc\n```\n```diff x.yaml\n\(diff)\n```"
  }

  private func check(
    _ readme: String, accepting: Bool = false
  ) throws -> (result: ScriptBench.Result, text: String) {
    let bench = try ScriptBench()
    try bench.write("README.md", readme + "\n")
    let result = try bench.run("Scripts/check-docs", (accepting ? ["--accept"] : []) + ["README.md"])
    return (result, bench.read("README.md"))
  }
}
