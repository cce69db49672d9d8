import Foundation
import Testing

/// Method: two designs of one system are compared by the real program in every format; odd command lines get their
/// exit codes.
@Suite struct CompareTests {
  private let crash = "{crash: shop, after: work}"

  private func designs() throws -> Folder {
    let folder = try Folder()
    try folder.write("designs/naive.yaml", Designs.naive)
    try folder.write("designs/sound.yaml", Designs.sound)
    return folder
  }

  @Test func theTableNeedsNeitherScenariosNorSharedNames() throws {
    let folder = try Folder()
    try folder.write(
      "d/a.yaml", "nodes: {web: {kind: client, do: [{call: pay, retry: 1}]}, pay: {do: [{effect: charge}]}}")
    try folder.write(
      "d/b.yaml",
      """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes: {app: {kind: client, do: [{send: jobs}]}, bill: {trigger: jobs, do: [{effect: debit, key: id}]}}
      """)
    try folder.write("d/README.md", "- [first](b.yaml)\n")
    let run = try Program.run(["compare", "d", "--format", "markdown"], in: folder.url)
    #expect(run.status == 0 && run.output.hasPrefix("|  | b | a |\n"))
    for row in ["| PASS | FAIL |", "| charge twice |", "| redrive jobs", "1 queue, 1 DLQ, 1 dedup store | 1 service |"]
    {
      #expect(run.output.contains(row), "\(run.output)")
    }
    let check = try Program.run(["check", "d/b.yaml"], in: folder.url).output
    let limit = try #require(check.firstMatch(of: /if bill is down for over (\S+),/)).1
    #expect(run.output.contains("if bill is down \\>\(limit): message expires"))
    #expect(!run.output.contains("calm"))
    #expect(try Program.run(["compare", "d", "-v"], in: folder.url).output.contains(/(?s)verdict.*\ncalm\n/))
  }

  @Test func `the first table fits a small terminal, and its command opens the sound designs`() throws {
    let root = URL(fileURLWithPath: Program.root)
    let terminal = try PseudoTerminal(["compare", "Graphs/checkout"], in: root, columns: 80, rows: 24)
    #expect(try terminal.waitForExit() == 0)
    terminal.expect("compared 5 designs", "sync-chain", "KNOWN to fail: charged twice", "3 calls, 1 subscription")
    #expect(terminal.screen.text.contains(/verdict +PASS +PASS/))
    let command = try #require(terminal.text.firstMatch(of: /headway (lab \S+ --beside \S+)/)).1
    let lab = try PseudoTerminal(command.split(separator: " ").map(String.init), in: root, columns: 80, rows: 24)
    try lab.wait(for: "choreographed-saga")
    try lab.wait(for: "durable-orchestrator")
  }

  @Test func `the command leads to the files, and keeps the options of the runs`() throws {
    let folder = try designs()
    let other = try folder.write("my shop.yaml", Designs.sound)
    let arguments = ["compare", "naive.yaml", "sound.yaml", other, "--seed", "7", "--logs", "ideal"]
    let output = try Program.run(arguments, in: folder.url.appendingPathComponent("designs")).output
    #expect(output.hasSuffix("\nheadway lab sound.yaml --beside '../my shop.yaml' --seed 7 --logs ideal\n"))
  }

  @Test func `in the clone that built the program, the command names its script`() throws {
    let folder = try designs()
    let arguments = ["compare", "designs/sound.yaml"]
    try folder.write("Scripts/headway", "")
    #expect(try Program.run(arguments, in: folder.url).output.hasSuffix("\nheadway lab designs/sound.yaml\n"))
    try FileManager.default.createSymbolicLink(
      at: folder.url.appendingPathComponent(".build"),
      withDestinationURL: Program.executable.deletingLastPathComponent())
    #expect(try Program.run(arguments, in: folder.url).output.hasSuffix("\nScripts/headway lab designs/sound.yaml\n"))
  }

  @Test func `coupling counts each pair of nodes once, and no call of a client`() throws {
    let folder = try Folder()
    try folder.write(
      "a.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: pay}, {call: pay}, {publish: orders}]}
        pay: {do: [{effect: charge, key: id}]}
        mailer: {trigger: orders, do: [{call: provider}]}
      """)
    let output = try Program.run(["compare", "a.yaml", "--logs", "ideal"], in: folder.url).output
    #expect(output.contains(/coupled by +2 calls, 1 subscription; an answer needs 2 nodes\n/), "\(output)")
  }

  @Test func aCheckThatIsCutShortClaimsNothing() throws {
    let folder = try Folder()
    let design = Program.root + "/Graphs/marketplace/durable-saga.yaml"
    let run = try Program.run(["compare", design, "--budget", "1ms"], in: folder.url)
    #expect(run.status == 0 && run.output.contains("INCOMPLETE"))
    #expect(!run.output.contains(/PASS|nothing|no outage/), "\(run.output)")
  }

  @Test func aFaultThatNeverStruckIsNotClean() throws {
    let folder = try designs()
    let run = try Program.run(["compare", "designs", "--fault", "{crash: shop, after: work, nth: 9}"], in: folder.url)
    #expect(run.output.contains(/sound +not tested: .* was never injected/))
    #expect(run.output.contains("There are no totals") && !run.output.contains("1 of 1"))
  }

  @Test func theTextHasABlockForEachFaultAndALineForEachDesign() throws {
    let folder = try designs()
    let run = try Program.run(["compare", "designs", "--fault", crash], in: folder.url)
    #expect(run.status == 0)
    #expect(run.output.contains("calm\n  naive-checkout  none  accepted in"))
    #expect(run.output.contains(/naive-checkout +DUP +accepted in [0-9.]+s +done in/))
    #expect(run.output.contains(/\n  sound +2 of 2 +2 of 2 +2 of 2 +none\n/))
    #expect(run.output.contains("\n  DUP: An effect happened more than once for one trigger, or for one value of a"))
    #expect(run.messages.contains("compared 2 designs: 4 runs"))
  }

  @Test func theJSONIsOneObjectAndTheSameEveryTime() throws {
    let folder = try designs()
    let arguments = ["compare", "designs", "--fault", crash, "--format", "json", "--quiet"]
    let first = try Program.run(arguments, in: folder.url)
    #expect(try Program.run(arguments, in: folder.url).output == first.output)
    let root = try #require(try JSONSerialization.jsonObject(with: Data(first.output.utf8)) as? [String: Any])
    #expect(root["schema"] as? String == "headway.comparison/1")
    #expect(root["verdict"] as? String == "pass")
    let rows = try #require(root["faults"] as? [[String: Any]])
    #expect(rows.map { $0["name"] as? String } == ["calm", crash])
    let results = try #require(rows.last?["results"] as? [[String: Any]])
    #expect(results.map { $0["design"] as? String } == ["naive-checkout", "sound"])
    #expect(results.first?["outcome"] as? [String] == ["DUP"])
    #expect((results.last?["callers"] as? [String: Int])?["accepted"] == 1)
  }

  @Test func theMarkdownIsATable() throws {
    let folder = try designs()
    let run = try Program.run(["compare", "designs", "--fault", crash, "--format", "markdown"], in: folder.url)
    let lines = run.output.split(separator: "\n")
    #expect(lines.contains("| fault | naive-checkout | sound |"))
    let columns = lines.filter { $0.hasPrefix("|") }.map { $0.count { $0 == "|" } }
    #expect(Set(columns) == [4])
    #expect(run.output.contains("**DUP**"))
    #expect(run.output.contains("\n- DUP: ") && run.output.contains("Clean: runs without an anomaly."))
  }

  @Test(arguments: [
    (["--fault", "{crash: nobody, after: work}"], 2 as Int32, "no node is named `nobody`"),
    (["--scenario", "calms"], 64, "did you mean `calm`?"),
    (["--scenario", "calm", "--fault", "{crash: shop, after: work}"], 64, "exclude each other"),
    (["--format", "sarif"], 64, "`markdown`"),
    (["absent.yaml"], 2, "cannot read this file"),
  ])
  func whatCannotBeComparedIsSaid(_ arguments: [String], _ status: Int32, _ words: String) throws {
    let folder = try designs()
    let run = try Program.run(["compare", "designs"] + arguments, in: folder.url)
    #expect(run.status == status)
    #expect((run.messages + run.output).contains(words), "\(run.messages)\(run.output)")
  }
}
