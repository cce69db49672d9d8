import Foundation
import LabTesting
import Testing

/// Method: the real program opens a protocol, and keys inject a fault. Each further `>` has to show the next phase.
@Suite struct RecoveryTerminalTests {
  private static let (left, right) = ("\u{1B}OD", "\u{1B}OC")

  private static let recoveries: [(name: String, keys: String, phases: [String])] = [
    (
      "raft", "Gfn",
      [
        "S1 crashes", "hears from no leader", "votes in term 2", "leads term 2", "knows [b] as committed",
        "acknowledges [c]",
      ]
    ),
    (
      "multipaxos", "Gfn",
      [
        "Compute 1 crashes", "Compute 2 starts with no log", "prepares ballot 2", "promises compute 2",
        "wins ballot 2", "adopts the log", "commits the adopted log", "wins ballot 3", "acknowledges [c]",
      ]
    ),
    (
      "kafka", "Gfn",
      [
        "Broker 1 crashes", "misses the heartbeats of broker 1", "removes broker 1 from the ISR", "elects broker 2",
        "Broker 2 starts to lead", "knows [b] as committed", "acknowledges [c]",
      ]
    ),
    ("kafka", "Gfc", ["Broker 1 restarts", "refuses to register", "misses the heartbeats", "registers the restarted"]),
    ("virtual_log", "Gi5", ["starts to seal it", "adds loglet 2 to the chain"]),
    (
      "bookkeeper", "Gfn",
      [
        "w1 crashes", "ends its session", "makes w2 the owner", "marks ledger 1 as in recovery", "b1 fences ledger 1",
        "finds [b] on b1", "closes ledger 1 at entry 1", "creates ledger 2", "acknowledges [c]",
      ]
    ),
    ("bookkeeper", "G\(right)\(right)fn", ["b1 crashes", "asks to replace b1 by b4", "replaces b1 by b4 in ledger 1"]),
    (
      "virtual_log", "Gfn",
      [
        "S2 crashes", "starts to seal it", "seals loglet 1 after position 2", "sealed loglet 1 on a majority",
        "proposes to end loglet 1 at position 2", "adds loglet 2 to the chain", "acknowledges [c]",
      ]
    ),
    (
      "sequenced_log", "Gfn",
      [
        "Q1 crashes", "waited too long for Q1", "S1 seals epoch 1", "proposes to end epoch 1 at position 2",
        "installs epoch 2", "Q2 starts epoch 2 at position 3", "acknowledges [c]",
      ]
    ),
    (
      "object_log", "..\(left)\(left)\(left)fn",
      ["B1 crashes", "B2 gathers [a]", "M gives position 1 to the object of B2", "B2 acknowledges [a]"]
    ),
  ]

  private func open(_ arguments: [String], in folder: Folder, columns: Int = 160, rows: Int = 48) throws
    -> PseudoTerminal
  {
    let terminal = try PseudoTerminal(
      ["lab"] + arguments, in: folder.url, columns: columns, rows: rows,
      environment: ["XDG_STATE_HOME": folder.url.path])
    try terminal.wait(for: "step ")
    return terminal
  }

  /// One key at a time: on a busy machine a branch is made beside the screen, and would undo the next move.
  private func press(_ keys: String, in terminal: PseudoTerminal) throws {
    for key in keys.matches(of: /\u{1B}O.|./) {
      terminal.type(String(key.output))
      try terminal.settleWholly()
    }
  }

  @Test(arguments: Sweep.table(recoveries.indices))
  func `every phase of a recovery is a stop`(_ position: Int) throws {
    let (name, keys, phases) = Self.recoveries[position]
    let folder = try Folder()
    let terminal = try open(["--protocol", name], in: folder)
    try press(keys, in: terminal)
    var unseen = phases[...]
    for _ in 0..<40 where !unseen.isEmpty {
      // The sentences of the present step are those that `>` has stopped for.
      let step = try #require(terminal.screen.lines[0].firstMatch(of: /step (\d+)/)).1
      let present = terminal.screen.lines.filter { $0.contains(" s\(step) ") }.joined()
      unseen = unseen.drop { present.contains($0) }
      try press(">", in: terminal)
    }
    #expect(unseen.isEmpty, "\(name)\n\(terminal.screen.text)")
    try press("G", in: terminal)
    #expect(!terminal.screen.text.contains("BROKEN") && !terminal.screen.text.contains("not resumed"))
    #expect(name == "raft" || !terminal.screen.text.contains(/\bterm\b/))
  }

  @Test func `after a swap of the loglet, its former host no longer orders`() throws {
    let folder = try Folder()
    let terminal = try open(["--protocol", "virtual_log", "--set", "loglet=raft"], in: folder)
    try press("Gi5Gi1G", in: terminal)
    #expect(terminal.screen.text.contains("[raft: 1–2] → [native: 3–]"))
    #expect(terminal.screen.lines[2].contains("is the sequencer") && !terminal.screen.lines[2].contains("R1"))
  }

  @Test func `a reader fills the hole of a crashed writer`() throws {
    let folder = try Folder()
    let terminal = try open(["--protocol", "sequenced_log"], in: folder)
    try press("..\(Self.left)\(Self.left)fnGi2G", in: terminal)
    #expect(terminal.screen.text.contains("commits junk at position 1"))
  }

  @Test func `a dropped message and a forced timeout are branches that a session keeps`() throws {
    let folder = try Folder()
    var terminal = try open(["--protocol", "raft"], in: folder)
    try press(".pfdG\(Self.right)ftG", in: terminal)
    let title = terminal.screen.lines[0]
    #expect(terminal.screen.text.contains("S2 hears from no leader") && title.contains("run timeout-S2"))
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    terminal = try open(["--protocol", "raft"], in: folder)
    #expect(terminal.screen.lines[0] == title)
    try press("g>>", in: terminal)
    #expect(terminal.screen.text.contains("The network drops \"AppendEntries [a]\" from S1 to S2."))
  }

  @Test func `two protocols lose their leader side by side`() throws {
    let folder = try Folder()
    let terminal = try open(["--protocol", "raft"], in: folder)
    #expect(terminal.screen.text.contains(/decides +│ a majority elects the leader/))
    try press("=3", in: terminal)
    #expect(terminal.screen.text.contains(/\d+ms if restarted +≠ down 9\S*s; 9\S*s if restarted/))
    try press("G", in: terminal)
    #expect(terminal.screen.text.contains(/resume after \d+ms +≠ resume after 9s/))
  }

  @Test(arguments: Sweep.table([(160, 48), (80, 24)], small: 2), Set(recoveries.map(\.name)).sorted())
  func `the lanes are visible`(size: (columns: Int, rows: Int), name: String) throws {
    let folder = try Folder()
    let terminal = try open(["--protocol", name], in: folder, columns: size.columns, rows: size.rows)
    try press("G", in: terminal)
    #expect(terminal.screen.lines.count { $0.contains(/[├┤]/) && $0.contains(/[◀▶]/) } >= 2, "\(terminal.screen.text)")
  }

  // MARK: Counterexamples

  private static let stories = Repository.path("docs/stories")

  @Test func `every story ends as on the bench, and explains itself in five lines`() throws {
    let names = try FileManager.default.contentsOfDirectory(atPath: Self.stories).filter { $0.hasSuffix(".steps") }
    for name in Sweep.table(names.sorted()) {
      let path = "\(Self.stories)/\(name)"
      let command = try String(contentsOfFile: path, encoding: .utf8).prefix { $0 != "\n" }.split(separator: " ")
      let bench = try Program.run(command.dropFirst(2).map(String.init) + ["--script", path, "--quiet"])
      let folder = try Folder()
      let terminal = try open([name.replacing(".steps", with: "")], in: folder)
      try press("G", in: terminal)
      let numbered = terminal.screen.lines.filter { $0.contains(/^│ \d\.\s/) }
      guard let verdict = bench.output.firstMatch(of: /(?:FAIL|KNOWN)  (\S+ \S+) in (\d+) steps/) else {
        #expect(bench.status == 0 && numbered.isEmpty, "\(name)")
        continue
      }
      #expect(terminal.screen.text.contains("broken at step \(verdict.2):"), "\(name)")
      #expect((2...5).contains(numbered.count) && numbered.last?.contains("\(verdict.1) is broken") == true, "\(name)")
      try press("!", in: terminal)
      #expect(terminal.screen.text.contains("this schedule breaks no invariant"), "\(name)")
    }
  }

  @Test func `an explanation marks the lost entry, and ignores what happens later`() throws {
    let folder = try Folder()
    let terminal = try open(["\(Self.stories)/raft-figure-8.steps"], in: folder)
    func explanation() -> [String] { terminal.screen.lines.filter { $0.contains(/^│ \d\.\s/) } }
    try press("G", in: terminal)
    let before = explanation()
    #expect(terminal.screen.text.contains("✗a") && before.contains { $0.contains("by counting copies") })
    try press("fnG", in: terminal)
    #expect(explanation() == before)
  }

  @Test func `a saved run opens, and says where it no longer matches`() throws {
    let folder = try Folder()
    let search = "log raft --exhaustive --weaken persist_vote=off --elections 2 --crashes 1 --reads 0 --quiet --save ."
    _ = try Program.run(search.split(separator: " ").map(String.init), in: folder.url)
    let name = try #require(try folder.names().first { $0.hasSuffix(".json") })
    var terminal = try open([name], in: folder)
    try press("G", in: terminal)
    #expect(terminal.screen.text.contains("has forgotten its vote"))
    try press("!", in: terminal)
    #expect(terminal.screen.text.contains("its vote, because") && !terminal.screen.text.contains("BROKEN"))
    _ = try folder.write("edited.json", try folder.text(name).replacing("RequestVote", with: "RequestGoat"))
    terminal = try open(["edited.json"], in: folder)
    try terminal.wait(for: "no longer matches at step")
  }

  @Test(arguments: [
    (["--protocol", "rafft"], "`raft`"), (["--protocol", "raft", "--set", "replica=5"], "`replicas`"),
    (["--protocol", "raft", "--view", "load"], "only the Replicas view"), (["--set", "replicas=5"], "--protocol"),
  ])
  func `a mistake in the command names its fix`(arguments: [String], fix: String) throws {
    let terminal = try PseudoTerminal(["lab"] + arguments)
    #expect(try terminal.waitForExit() == 64)
    #expect(terminal.text.contains(fix))
  }
}
