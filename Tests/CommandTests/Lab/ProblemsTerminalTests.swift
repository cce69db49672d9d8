import Foundation
import LabTesting
import Testing

/// Method: the real program on a pseudo-terminal, with no key but those named.
@Suite(.serialized) struct ProblemsTerminalTests {
  private static let shop = """
    nodes:
      web: {kind: client, do: [{call: pay, retry: 2}]}
      pay: {do: [{effect: charge}]}

    """
  private static let keyed = shop.replacing("charge}", with: "charge, key: order_id}")
  private static let down = "\u{1B}OB"
  private static let left = "\u{1B}OD"

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("shop.yaml", Self.shop)
  }

  private func open(_ options: [String] = [], columns: Int = 160, rows: Int = 48) throws -> PseudoTerminal {
    try PseudoTerminal(
      ["lab", "shop.yaml"] + options, in: folder.url, columns: columns, rows: rows,
      environment: ["XDG_STATE_HOME": folder.url.path + "/state"])
  }

  // MARK: Opening

  @Test(arguments: Sweep.table([(160, 48), (80, 24), (60, 16)]))
  func `the first screen has the story, and Enter tries and then writes its fix`(columns: Int, rows: Int) throws {
    let lab = try open(columns: columns, rows: rows)
    try lab.show("Enter try the fix", "charge happens twice if web calls pay again", "retry: 2", "Fix, line 3")
    try lab.show("recognizes the repeat", "key:", after: "\r")
    try lab.show("wrote shop.yaml", after: "\r")
    #expect(try Program.run(["check", "shop.yaml"], in: folder.url).status == 0)
  }

  @Test func `an earlier line of the story has no damage yet`() throws {
    let lab = try open()
    try lab.show("Enter try the fix", "charge ×2")
    try lab.show("step 8/", after: Self.left)
    #expect(!lab.screen.text.contains("×2"))
  }

  @Test func `a design that passes opens on what it survives`() throws {
    try folder.write("shop.yaml", Self.keyed)
    try open().show("What does it survive?", "shop.yaml  PASS", "rides out")
  }

  @Test func `the screen stays after a key`() throws {
    let lab = try open()
    lab.type(".")
    try lab.show("1 problem", "step 1/")
    #expect(!lab.screen.text.contains("Why"))
  }

  @Test func `the first check goes on when Esc ends the wait for it`() throws {
    // The keys arrive together, long before the check of this design ends.
    try folder.write("shop.yaml", LargeDesign.bus(publishers: 2, readers: 4, careless: [0]))
    try open(["--step", "0"]).show("shop.yaml  FAIL", after: "v\u{1B}\u{1B}")
  }

  @Test func `only a lab that was used is resumed`() throws {
    for keys in ["q", Self.left + "q"] {
      let lab = try open()
      try lab.show("Enter try the fix")
      #expect(!lab.screen.text.contains("as you left it"))
      lab.type(keys)
      #expect(try lab.waitForExit() == 0)
    }
    try open().show("as you left it", "Why was charge done twice?", "step 8/")
  }

  @Test func `the crash line opens its run`() throws {
    let lab = try open(["--step", "0"])
    try lab.show("Crash pay now, for 1s: charge happens twice", after: ">")
    try lab.show("2. pay crashes", "charge ×2", after: "C")
  }

  @Test(arguments: [
    ("y", "PASS  problems: 0", "allow DUP of pay"), ("n", "problems: ", "forbid a repeat of pay"),
  ])
  func `one key answers a question`(key: String, verdict: String, edit: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {work: durable, do: [{call: pay}]}
        pay: {kind: external, idempotency: true}
      expect: {never: [STUCK]}
      """
    try folder.write("shop.yaml", design)
    let lab = try open()
    try lab.show("? pay is called twice")
    for _ in 0..<4 where !lab.screen.text.contains("y allow") { try lab.show(after: Self.down) }
    try lab.show(verdict, edit, after: key)
    #expect(!lab.screen.text.contains("? pay is called twice"))
  }

  @Test func `the run of a real client's default plays, and writes nothing`() throws {
    let design = """
      channels:
        mails: {product: rabbitmq, counts: all, dlq: true, redrive: operations}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: receipt, key: order_id}]}
      expect: {once: [receipt]}
      """
    try folder.write("shop.yaml", design)
    let lab = try open()
    try lab.show("passes as written", "! shop: fails with")
    try lab.show("HW115", "Enter show its run", after: Self.down)
    try lab.show("PASS, shown with await: false", "shop sends to mails, without waiting", after: "\r")
    try lab.show("step 0/", "shown with await: false", after: "\rg")
    try lab.show("Enter show its run", after: "\u{1B}")
    #expect(TextFile.read(folder.url.path + "/shop.yaml") == design)
  }

  // MARK: Following the file

  @Test(arguments: [true, false])
  func `each save shows what is fixed and what is new`(byRenaming: Bool) throws {
    func save(_ text: String) throws {
      try text.write(toFile: folder.url.path + "/shop.yaml", atomically: byRenaming, encoding: .utf8)
    }
    let lab = try open()
    try lab.show("Enter try the fix")
    try save(Self.keyed)
    try lab.show("fixed: charge happens twice", "What does it survive?")
    try save(String(Self.keyed.dropLast(4)))
    try lab.show("error[HW002]", "3 |   pay:", "last good", "2 nodes")
    try save(Self.shop)
    try lab.show("new: charge happens twice", "1. pay performs charge")
    try save(Self.shop + "expect: {once: []}\n")
    try lab.show("gone: charge happens twice")
  }

  @Test func `a missing file has no verdict, and a renamed problem is not fixed`() throws {
    let lab = try open()
    try lab.show("Enter try the fix")
    try folder.write("shop.yaml", Self.shop.replacing("charge", with: "debit"))
    try lab.show("gone: charge happens twice", "new: debit happens twice")
    try FileManager.default.removeItem(atPath: folder.url.path + "/shop.yaml")
    try lab.show("last good")
    #expect(!lab.screen.lines[0].contains("problem"))
  }

  @Test func `pending edits survive a save, and a conflict`() throws {
    let lab = try open(["--step", "0"])
    try lab.show("+1 edit", "7s", after: "Wt7s\r")
    try folder.write("shop.yaml", Self.keyed)
    try lab.show("key order_id", "7s", "+1 edit")
    try folder.write("shop.yaml", Self.keyed.replacing("retry: 2", with: "retry: 5"))
    try lab.show("conflicts with your edits", "7s")
    lab.type("\u{03}")
    _ = try lab.waitForExit()
    let next = try open(columns: 300)
    try next.show("your edits to an earlier version")
    let path = try #require(next.screen.text.firstMatch(of: /file are in (\S+)/)).1
    #expect(TextFile.read(String(path)) == Self.keyed.replacing("retry: 2", with: "retry: 2, timeout: 7s"))
  }
}

extension PseudoTerminal {
  /// Types the keys, and waits until the lab shows all texts and has nothing left to do.
  func show(_ texts: String..., after keys: String = "") throws {
    if !keys.isEmpty { try wait(for: "step ") }
    type(keys)
    try wait(until: "shows \(texts)") { texts.allSatisfy(screen.text.contains) }
    try settleWholly()
  }
}
