import Foundation
import LabTesting
import Primitives
import Testing

/// Method: the real program on a pseudo-terminal. What its screen claims is compared with `headway check` on the file.
@Suite(.serialized) struct FixTerminalTests {
  private let folder: Folder
  /// As the README has it.
  private let shop: String

  init() throws {
    folder = try Folder()
    let readme = try String(contentsOfFile: Repository.path("README.md"), encoding: .utf8)
    shop = String(try #require(readme.firstMatch(of: /```yaml shop.yaml\n([^`]*)```/)).1)
    try folder.write("shop.yaml", shop)
  }

  private func open(_ options: [String] = [], columns: Int = 120, rows: Int = 35) throws -> PseudoTerminal {
    try PseudoTerminal(
      ["lab", "shop.yaml"] + options, in: folder.url, columns: columns, rows: rows,
      environment: ["XDG_STATE_HOME": folder.url.path + "/state"])
  }

  private func use(example: String) throws {
    try folder.write("shop.yaml", String(contentsOfFile: Repository.path("Graphs/\(example).yaml"), encoding: .utf8))
  }

  private func file() throws -> String { try String(contentsOfFile: folder.url.path + "/shop.yaml", encoding: .utf8) }

  private func verdict(in text: String) -> Substring? {
    text.matches(of: /\b(?:PASS|FAIL|KNOWN|INCOMPLETE|ERROR)(?=[: ]|$)/.wordBoundaryKind(.simple)).last?.0
  }

  private func checkedVerdict() throws -> Substring? {
    verdict(in: try Program.run(["check", "shop.yaml", "-q"], in: folder.url).output)
  }

  @Test(arguments: Sweep.table([(160, 48), (80, 24), (40, 10)]))
  func `four Enters take the shop to a PASS, and two undos take it back`(columns: Int, rows: Int) throws {
    let lab = try open(columns: columns, rows: rows)
    try lab.show("Enter try the fix")
    for _ in 0..<4 {
      #expect(verdict(in: lab.screen.lines[0]) == "FAIL", "\(lab.screen.text)")
      try lab.show(after: "\r")
    }
    #expect(verdict(in: lab.screen.lines[0]) == "PASS" && lab.screen.text.contains("rides out"), "\(lab.screen.text)")
    #expect(try checkedVerdict() == "PASS")
    for _ in 0..<2 { try lab.show("restored shop.yaml", after: "u") }
    #expect(try file() == shop)
  }

  @Test(arguments: [(80, 24), (40, 10)])
  func `a small screen shows the price before Enter writes the fix`(columns: Int, rows: Int) throws {
    let webhook = """
      nodes:
        stripe: {kind: external, do: [{call: hook, retry: 5}]}
        hook: {do: [{reply: ok}, {compute: render, takes: 10s}, {effect: licence, key: id}]}
      expect: {once: [licence]}
      """
    try folder.write("shop.yaml", webhook)
    let lab = try open(columns: columns, rows: rows)
    try lab.show("Enter try the fix")
    try lab.show("Enter write it", "Price: you also have to run", "hook-worker.", after: "\r")
  }

  @Test func `the diff of a fix has the notes that its story has no room for`() throws {
    let lab = try open(columns: 80, rows: 24)
    try lab.show("Enter try the fix")
    try lab.show("with this fix", after: "\r")
    #expect(!lab.screen.text.contains("Code to write"))
    try lab.show("Write this to", "Code to write", after: "a")
  }

  @Test func `a narrow card says how to close it, and hides the story's title`() throws {
    let lab = try open(columns: 40, rows: 10)
    try lab.show("Enter try the fix", "Why was")
    try lab.show("1 2 3 choose", "Esc close", after: "Y2")
    #expect(!lab.screen.text.contains("Why was"))
  }

  @Test func `a fix that is only looked at leaves nothing behind`() throws {
    let lab = try open()
    try lab.show("Enter try the fix")
    try lab.show("2 problems, 1 with this fix", "recognizes the repeat", "+ key", "was: ", after: "\r")
    try lab.show("happens twice if", "Tab with the fix", after: "\t")
    try lab.show("Enter try the fix", after: "\u{1B}")
    try lab.show("with this fix", after: "\r")
    lab.type("qq")
    #expect(try lab.waitForExit() == 0 && file() == shop)
  }

  @Test func `a fault at the end of a story goes back to the work`() throws {
    let lab = try open()
    try lab.show("Enter try the fix")
    try lab.show("What happens without a fault?", "step 0/", after: "S0")
    try lab.show("Break shop at step 4", after: "G1f")
    try lab.show("Why does the work survive?", "web still has the work", after: "c")
  }

  @Test func `undo restores a deleted run before it touches the file`() throws {
    let lab = try open()
    try lab.show("Enter try the fix")
    for _ in 0..<2 { try lab.show(after: "\r") }
    let fixed = try file()
    try lab.show("is deleted", after: "Bd")
    try lab.show(after: "u")
    #expect(try fixed != shop && file() == fixed)
  }

  @Test func `the fix of the README updates its scenario, and leaves four problems`() throws {
    try use(example: "ticket-sales/retries-without-keys")
    let lab = try open(["--scenario", "payment-reply-is-lost"])
    try lab.show("Enter try the fix", "5 problems")
    try lab.show("5 problems, 4 with this fix", "charge once", "updates 1 scenario", after: "\r")
    try lab.show("wrote shop.yaml", ": 4 problems", after: "\r")
    #expect(try verdict(in: lab.screen.lines[0]) == checkedVerdict())
    #expect(try Program.run(["run", "shop.yaml", "--scenario", "payment-reply-is-lost"], in: folder.url).status == 0)
  }

  @Test func `without an edit, Enter names the remedy, and never accepts the risk`() throws {
    let soldOut = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{effect: charge, key: id}, {choose: {sold_out: [], in_stock: [{effect: parcel, key: id}]}}]}
      expect: {implies: [{if: charge, then: parcel}]}
      """
    try folder.write("shop.yaml", soldOut)
    let lab = try open()
    try lab.show("Usual remedy: compensation", "Enter find a fix")
    try lab.show("No automatic fix", "Usual remedy: compensation", "Enter edit", "i accept the risk", after: "\r")
    try lab.show("Edit: ", after: "\r")
    #expect(try !lab.screen.lines[0].contains("+1 edit") && file() == soldOut)
  }

  @Test func `an overload says why it lasts, and has a fix`() throws {
    try use(example: "retry-storm/ask-again")
    let lab = try open()
    try lab.show("receives 24/s and can process 10/s", "Enter find a fix")
    try lab.show("1 problem, 0 with this fix", after: "\r")
    try lab.show("PASS", after: "\r")
    #expect(try checkedVerdict() == "PASS")
  }

  @Test func `under random keys and saves, the title has the verdict of check or none`() {
    Law.check(Sweep.seeds(20, from: 1), minimumPercent: 100) { seed in
      var chance = SeededGenerator(seed: seed)
      var shown: Set<Substring> = []
      // A title that never changes shows nothing. Pending edits can conflict with every save that would change it, so
      // each further try has a new lab in a new folder.
      for _ in 0..<12 where shown.count < 2 { shown = try Self().compareTitles(using: &chance) }
      #expect(shown.count > 1, "the title showed fewer than two verdicts")
      return .checked
    }
  }

  /// Returns the verdicts that the title has shown.
  private func compareTitles(using chance: inout SeededGenerator) throws -> Set<Substring> {
    let half = shop.replacing("charge}", with: "charge, key: id}")
    let sound = half.replacing("order}", with: "order, key: id}")
    let known = shop + "scenarios: {lost: {faults: [{drop: shop -> web}], outcome: [DUP]}}\n"
    let texts = [shop, half, sound, known, sound + "nodes: ["]
    let keys = [
      "\r", "\r", "\r", "\r", "\u{1B}OB", "\u{1B}OA", "\t", "u", "\u{12}", "1", "9", "S0", "G", "g", "fcc", "V",
      "Wkid\r", "Wx", "\u{1B}", "\u{1B}", "e", "v",
    ]
    var checked: [String: Substring?] = [:]
    var shown: Set<Substring> = []
    let lab = try open()
    try lab.show("Enter try the fix")
    for _ in 0..<Sweep.input(80, small: 30) {
      if Int.random(in: 0..<5, using: &chance) == 0 {
        try folder.write("shop.yaml", #require(texts.randomElement(using: &chance)))
      } else {
        lab.type(try #require(keys.randomElement(using: &chance)))
      }
      try lab.settleWholly()
      guard let word = verdict(in: lab.screen.lines[0]) else { continue }
      let text = try file()
      if checked[text] == nil { checked[text] = try checkedVerdict() }
      // The lab reads a saved file only once that has been quiet for a moment.
      try lab.wait(until: "has the verdict of\n\(text)") {
        verdict(in: lab.screen.lines[0]).map { $0 == checked[text] } ?? true
      }
      shown.insert(word)
    }
    return shown
  }
}
