import Foundation
import LabTesting
import Primitives
import Testing

/// Method: keys alone lead the real program to a PASS, and `headway check` has the last word on the written file.
@Suite(.serialized) struct BuildingTerminalTests {
  /// Presses keys one at a time, and counts those that are not part of a typed name.
  private final class User {
    let lab: PseudoTerminal
    private(set) var keys = 0

    init(_ arguments: [String], in folder: Folder) throws {
      let state = ["XDG_STATE_HOME": folder.url.path + "/state", "EDITOR": "true"]
      lab = try PseudoTerminal(arguments, in: folder.url, columns: 120, rows: 40, environment: state)
    }

    func press(_ text: String, until expected: String? = nil) throws {
      for key in text {
        lab.type(String(key))
        try lab.settle()
        keys += 1
      }
      if let expected { try lab.wait(for: expected) }
    }

    /// Opens a menu with a key, and picks the line that the screen shows with these words.
    func choose(_ key: String = "", _ words: String...) throws {
      try press(key)
      for label in words {
        try lab.wait(for: label)
        let line = try #require(lab.screen.text.firstMatch(of: try Regex("│ (\\d)  \(label)")), "\(lab.screen.text)")
        try press(String(try #require(line[1].substring)))
      }
    }

    func name(_ text: String) throws {
      lab.type(text)
      try press("\r")
      try lab.wait(for: "problems: ")
    }

    /// The node or channel in the title of the edit panel; nil while a menu hides it.
    var selection: Substring? { lab.screen.text.firstMatch(of: /Edit: (\S+)/)?.1 }

    func select(_ node: String) throws {
      try lab.wait(for: "Edit: ")
      for _ in 0..<12 where selection != node[...] {
        let before = selection
        try press("s")
        // While a check runs, the lab can also sleep on a lock, before it has drawn the frame.
        try lab.wait(until: "moved the selection") { selection != before }
        try lab.settle()
      }
      try #require(selection == node[...], "\(lab.screen.text)")
    }

    /// Accepts the fix for the first problem until none is left, and writes the file.
    func fixAll() throws {
      for _ in 0..<20 {
        try lab.wait(for: "problems: ")
        guard lab.screen.text.contains("x fix") else { break }
        try press("x", until: "Fixes: ")
        try press("\r")
      }
      try lab.wait(for: "PASS  problems: 0")
      try press("w", until: "Write this to")
      try press("\r", until: "wrote")
    }
  }

  private let folder: Folder

  init() throws { folder = try Folder() }

  private func verdict(of file: String) throws -> Substring? {
    try Program.run(["check", file], in: folder.url).output.split(separator: "\n").last?.prefix { $0 != " " }
  }

  @Test func `a checkout of six nodes goes from nothing to a PASS`() throws {
    let user = try User(["lab", "--new", "checkout.yaml"], in: folder)
    try user.lab.wait(for: "c connect")
    try user.choose("c", "by a call", "a new service")
    try user.name("shop")
    for (node, kind, verb, step) in [
      ("stock", "service", "a write", "reserved"), ("pay", "external", "an effect", "charge"),
    ] {
      try user.choose("c", "by a call", "a new \(kind)")
      // An external is asked at once what it does.
      if kind == "external" { user.lab.type(node + "\r") } else { try user.name(node) }
      try user.choose(kind == "external" ? "" : "a", verb)
      try user.name(step)
      try user.select("shop")
    }
    try user.choose("a", "a write")
    try user.name("order")
    for (node, effect, expectation) in [("mailer", "email", "once"), ("shipper", "parcel", "eventually")] {
      try user.choose("c", "by a topic", "a new service")
      user.lab.type(node + "\r")
      try user.name("orders")
      try user.choose("a", "an effect")
      try user.name(effect)
      try user.choose("m", "\(expectation) \(effect)")
      try user.select("shop")
    }
    try user.lab.wait(for: "FAIL  problems")
    #expect(user.lab.screen.text.contains("6 nodes") && user.lab.screen.text.contains("+ edited"))
    try user.fixAll()
    #expect(try verdict(of: "checkout.yaml") == "PASS")
    try user.press("u", until: "restored")
    #expect(try folder.text("checkout.yaml") == "nodes:\n  client: {kind: client, do: []}\n")
  }

  @Test func `a job table with a watchdog goes from nothing to a PASS`() throws {
    let user = try User(["lab", "--new", "jobs.yaml"], in: folder)
    try user.lab.wait(for: "a add")
    try user.press("asweep", until: "Add: sweep")
    try user.press("\r", until: "name of the row")
    try user.name("export")
    try user.fixAll()
    #expect(try verdict(of: "jobs.yaml") == "PASS" && user.lab.screen.text.contains("editing has ended"))
    let fault = "{crash: export-worker, before: export-result}"
    let run = try Program.run(["run", "jobs.yaml", "--fault", fault], in: folder.url)
    #expect(run.status == 0 && run.output.contains(/export-watchdog +sets export .* to queued/), "\(run.output)")
  }

  @Test func `twelve nodes with nine problems pass after at most 60 keys, on an idle machine`() throws {
    let design = try #require(TextFile.read(Repository.path("Tests/Fixtures/parcels/first-fail.yaml")))
    try folder.write("parcels.yaml", design)
    let user = try User(["lab", "parcels.yaml", "--step", "0"], in: folder)
    try user.lab.wait(for: "W edit")
    try user.press("W", until: "problems: 9")
    try user.fixAll()
    #expect(try user.keys <= 60 && verdict(of: "parcels.yaml") == "PASS")
    let text = try folder.text("parcels.yaml")
    #expect(!text.contains("tolerate"))
    #expect(text.contains("gateway: {instances: 3, do:") && !text.contains("allow"))
  }

  @Test func `a risk is accepted with its reason`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        mailer: {trigger: jobs, do: [{effect: email}]}
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      expect: {once: [email]}

      """
    try folder.write("mail.yaml", design)
    let user = try User(["lab", "mail.yaml", "--step", "0"], in: folder)
    try user.lab.wait(for: "W edit")
    try user.press("W", until: "problems: 1")
    try user.press("i", until: "why is this acceptable?")
    try user.name("a second one is harmless")
    try user.fixAll()
    let text = try folder.text("mail.yaml")
    #expect(text.contains("tolerate: [{anomaly: DUP, of: email, because: a second one is harmless}]"))
    #expect(try verdict(of: "mail.yaml") == "PASS")
  }

  /// Method: each `s` moves the selection, so an unchanged title means that `settle` returned too early.
  @Test func `the screen has followed each key when the lab comes to rest`() throws {
    try folder.write("naive.yaml", Designs.naive)
    let user = try User(["lab", "naive.yaml", "--step", "0"], in: folder)
    try user.lab.wait(for: "W edit")
    try user.press("W", until: "problems: ")
    try user.lab.settleWholly()
    for _ in 0..<Sweep.input(100, small: 10) {
      let before = user.selection
      try user.press("s")
      try #require(user.selection != before)
    }
  }

  @Test func `a remedy is accepted in parts`() throws {
    try folder.write("naive.yaml", String(Designs.naive.split(separator: "scenarios:")[0]))
    let user = try User(["lab", "naive.yaml", "--step", "0"], in: folder)
    try user.lab.wait(for: "charge happens twice")
    try user.press("9", until: "Fix, line")
    try user.lab.settleWholly()
    // The list grows while the search runs, so another problem may already stand above it.
    if !user.lab.screen.text.contains("pay performs charge again") {
      try user.press("\u{1B}OB", until: "pay performs charge again")
    }
    try user.press("e", until: "every single fault with")
    user.lab.type("\u{1B}OB")
    try user.press("p", until: "fixes: charge happens twice")
    try user.press("\r", until: "(accepted)")
    #expect(user.lab.screen.text.contains("+1 edit"))
  }

  @Test func `random edits leave a file that loads, and undoing them restores its bytes`() {
    Law.check(Sweep.seeds(10, from: 1), minimumPercent: 100) { seed in
      let folder = try Folder()
      let design = "\u{FEFF}" + Designs.naive.split(separator: "\n").map { "\($0)  # note\r\n" }.joined()
      let path = try folder.write("naive.yaml", design)
      let (user, original) = (
        try User(["lab", "naive.yaml", "--step", "0"], in: folder), FileManager.default.contents(atPath: path)
      )
      let rounds = 0..<Sweep.input(3, small: 1)
      var generator = SeededGenerator(seed: seed)
      func shows(_ text: String) -> Bool { user.lab.screen.text.contains(text) }
      try user.lab.wait(for: "W edit")
      for _ in rounds {
        try user.press("W", until: "Edit: ")
        for _ in 0..<200 where !shows("+\(Sweep.input(6, small: 2)) edits") {
          try user.press(String(try #require("sssacndompkt".randomElement(using: &generator))))
          for _ in 0..<6 {
            try user.lab.settleWholly()
            guard !shows("arrows select") else { break }
            for _ in 0..<Int.random(in: 0..<4, using: &generator) { user.lab.type("\u{1B}OB") }
            try user.press("\r")
          }
          try user.lab.settleWholly()
          if !shows("arrows select") { try user.press("\u{1B}", until: "arrows select") }
        }
        try user.press("w", until: "Write this to")
        try user.press("\r", until: "wrote")
        #expect(try Program.run(["run", "naive.yaml"], in: folder.url).status <= 1)
      }
      for _ in rounds {
        let before = FileManager.default.contents(atPath: path)
        try user.press("u")
        try user.lab.wait(until: "restored a write") { FileManager.default.contents(atPath: path) != before }
      }
      #expect(FileManager.default.contents(atPath: path) == original)
      return .checked
    }
  }

  @Test func `pending edits outlive Ctrl-C, and an editor opens without them`() throws {
    let user = try User(["lab", "--new", "new.yaml"], in: folder)
    try user.lab.wait(for: "a add")
    try user.choose("a", "a new service")
    try user.name("shop")
    user.lab.send(SIGINT)
    _ = try user.lab.waitForExit()
    let again = try User(["lab", "new.yaml", "--step", "0"], in: folder)
    try again.lab.wait(for: "2 nodes")
    try again.select("shop")
    try again.press("E", until: "1 edit not written")
    try again.press("d", until: "1 node ")
    #expect(try !folder.text("new.yaml").contains("shop") && !again.lab.hasEnded)
  }

  @Test func `after Ctrl-C, pending edits come back with the step and the branches from before them`() throws {
    try folder.write("naive.yaml", Designs.naive)
    let user = try User(["lab", "naive.yaml", "--focus", "pay", "--step", "3"], in: folder)
    try user.lab.wait(for: "step 3/")
    try user.press("fc", until: "run crash-pay")
    try user.press(".", until: "step 5/")
    try user.press("W", until: "a add")
    try user.choose("a", "a new service")
    try user.name("extra")
    try user.press("....", until: "step 9/")
    user.lab.send(SIGINT)
    _ = try user.lab.waitForExit()
    let again = try User(["lab", "naive.yaml", "--step", "0"], in: folder).lab
    try again.wait(for: "+1 edit")
    try again.wait(for: "run crash-pay")
    #expect(again.screen.lines[0].contains("step 5/") && again.screen.text.contains("crashed at"))
  }

  @Test func `a new design never replaces a file, and the gallery starts one too`() throws {
    try folder.write("mine.yaml", "# Mine.\n")
    let refused = try User(["lab", "--new", "mine.yaml"], in: folder).lab
    #expect(try refused.waitForExit() != 0 && refused.text.contains("exists already"))
    let user = try User([], in: folder)
    try user.lab.wait(for: "W new design")
    try user.press("Wmine\r", until: "exists already")
    try user.press("Wother\r", until: "Edit: client")
    #expect(try folder.text("mine.yaml") == "# Mine.\n" && folder.text("other.yaml").hasPrefix("nodes:"))
  }
}
