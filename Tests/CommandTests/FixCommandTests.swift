import Foundation
import LabTesting
import Testing

/// Method: the real program on files in a folder of its own, judged by its output and by the files afterwards.
@Suite struct FixCommandTests {
  private static let shop = """
    expect: {once: [charge, order]}  # Ours.
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}]}
      pay: {do: [{effect: charge}]}
    """
  private static let keyed = shop.replacing("order}", with: "order, key: order_id}")
    .replacing("charge}", with: "charge, key: order_id}")

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("shop.yaml", Self.shop)
  }

  private func run(_ arguments: String...) throws -> Program { try Program.run(arguments, in: folder.url) }

  private func json(_ program: Program) throws -> [String: Any] {
    try #require(JSONSerialization.jsonObject(with: Data(program.output.utf8)) as? [String: Any])
  }

  @Test func `the JSON of a remedy has its assumptions`() throws {
    let remedies = try json(run("fix", "shop.yaml", "--format", "json"))["remedies"] as? [[String: Any]]
    #expect(remedies?.first?["assumptions"] as? [String] == ["the receiver of a keyed `effect` drops a repeat"])
  }

  @Test(
    arguments: Sweep.table([
      ("y\ny\n", 0, "2 parts written"), ("what?\nn\ny\n", 1, "1 part written"), ("q\n", 1, "Nothing was written"),
      ("", 1, "Nothing was written"), ("t\nno: 1\ny\n", 0, "2 parts written"),
    ]))
  func `an interactive fix writes the accepted parts`(answers: String, status: Int32, result: String) throws {
    let fix = try Program.run(["fix", "shop.yaml", "--interactive"], in: folder.url, input: answers)
    #expect(fix.status == status && fix.output.contains(result) && fix.output.contains("ends: "), "\(fix.output)")
    #expect(try run("check", "shop.yaml").status == status)
    let text = try folder.text("shop.yaml")
    #expect(text.contains("# Ours.") && (text == Self.shop) == result.hasPrefix("Nothing"))
    #expect(text.contains("because: 'no: 1'") == answers.hasPrefix("t"))
  }

  @Test func nothingIsWrittenWithoutApply() throws {
    let shown = try run("fix", "shop.yaml", "--explain")
    #expect(shown.status == 0 && shown.messages.split(separator: "\n").last?.hasPrefix("tried ") == true)
    for words in [
      "Each of them needs an idempotency key for `charge`", "1  2 edits in all: an idempotency key",
      "+   pay: {do: [{effect: charge, key: order_id}]}", "web retries shop",
    ] {
      #expect(shown.output.contains(words), "\(shown.output)")
    }
    #expect(try run("fix", "shop.yaml", "--explain", "--jobs", "1").output == shown.output)
    #expect(try run("fix", "shop.yaml", "--apply", "4").status == 64)
    // Without the write, an inbox is no third remedy.
    try folder.write("two.yaml", Self.shop.replacing("write: order", with: "effect: order"))
    #expect(try run("fix", "two.yaml", "--apply", "3").status == 64)
    #expect(try folder.text("shop.yaml") == Self.shop)
  }

  @Test func aChangeIsShownBelowTheLinesThatEncloseIt() throws {
    try folder.write(
      "shop.yaml", Self.shop.replacing(" {do: [{effect: charge}]}", with: "\n    do:\n      - effect: charge\n"))
    let output = try run("fix", "shop.yaml").output
    #expect(output.contains(/pay:\n +6 +do:\n +7 +- effect: charge\n +\+ +key: order_id\n/), "\(output)")
  }

  @Test func aPartialRemedySaysHowMuchItFixes() throws {
    let jobs = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        mailer: {trigger: jobs, do: [{effect: mail}]}
        audit: {trigger: jobs, do: [{read: log}]}
      """
    try folder.write("jobs.yaml", jobs)
    let best = try run("fix", "jobs.yaml")
    #expect(best.status == 1 && best.output.contains("This edit fixes 1 of 2 problems; open:\n  HW308"))
  }

  @Test func `a partial remedy that ends no whole problem says so`() throws {
    try folder.write(
      "meals.yaml",
      """
      channels: {tickets: {product: rabbitmq_classic, max_deliveries: 5, dlq: true, redrive: ops}}
      nodes:
        diner: {kind: client, do: [{call: orders, key: id, retry: 2}]}
        orders: {do: [{call: bank, key: id, retry: 1}, {write: order, key: id}, {send: tickets, await: false}]}
        kitchen: {trigger: tickets, do: [{effect: meal, key: id}]}
        bank: {kind: external, idempotency: true, do: [{effect: charge, key: id}]}
      expect: {once: [charge, meal], all_or_none: [[charge, meal]]}
      """)
    let output = try run("fix", "meals.yaml").output
    #expect(output.contains("some failures, but no problem completely; open:"), "\(output)")
  }

  @Test func applyKeepsTheMarkAndTheLineEnds() throws {
    func saved(_ text: String) -> String { "\u{FEFF}" + text.replacing("\n", with: "\r\n") }
    try folder.write("shop.yaml", saved(Self.shop))
    let applied = try run("fix", "shop.yaml", "--apply", "1", "--format", "json")
    #expect(try json(applied)["applied"] as? Int == 1)
    #expect(try Array(folder.text("shop.yaml").utf8) == Array(saved(Self.keyed).utf8))
    #expect(try run("check", "shop.yaml").status == 0)
    let again = try run("fix", "shop.yaml", "--apply", "1")
    #expect(again.status == 0 && again.output.contains("nothing to fix"))
  }

  @Test func withoutARemedyItEndsWithOne() throws {
    let cut = try run("fix", "shop.yaml", "--budget", "90")
    #expect(
      cut.status == 1 && cut.output.contains("No remedy was found.") && cut.output.contains("changes of settings"))
    try folder.write("broken.yaml", "nodes: {a: {}}")
    #expect(try run("fix", "broken.yaml").status == 2)
  }

  @Test func adviceGetsOnlyWhatTheCheckLeavesOfTheBudget() throws {
    try folder.write("shop2.yaml", Self.shop)
    let graphs = try #require(json(run("check", ".", "--format", "json"))["graphs"] as? [[String: Any]])
    let states = graphs.compactMap { ($0["search"] as? [String: Any])?["states"] as? Int }.reduce(0, +)
    let tight = try run("check", ".", "--budget", "\(states + 1)")
    #expect(tight.status == 1 && tight.output.contains("2 graphs: 2 fail") && !tight.output.contains("Stopped"))
    #expect(
      !tight.output.contains("has edits that make it pass")
        && tight.messages.contains("ended the search for limits, advice"))
    #expect(try run("check", ".", "--budget", "1000000").output == run("check", ".").output)
  }

  @Test func checkKnowsTheWayAndSARIFHasIt() throws {
    #expect(try run("check", "shop.yaml").output.contains("`headway fix shop.yaml` has edits that make it pass"))
    func list(_ object: [String: Any]?, _ key: String) -> [[String: Any]] { object?[key] as? [[String: Any]] ?? [] }
    let results = list(list(try json(run("check", "shop.yaml", "--format", "sarif")), "runs").first, "results")
    #expect(!results.isEmpty && results.allSatisfy { $0["fixes"] != nil })
    let replacement = try #require(
      list(list(list(results.first, "fixes").first, "artifactChanges").first, "replacements").first)
    let last = Self.shop.split(separator: "\n")[4]
    #expect(
      replacement["deletedRegion"] as? [String: Int]
        == ["startLine": 4, "startColumn": 1, "endLine": 5, "endColumn": last.count + 1])
    let added = Self.keyed.split(separator: "\n").suffix(2).joined(separator: "\n")
    #expect(replacement["insertedContent"] as? [String: String] == ["text": added])
  }

  @Test func anOverlayOfAnotherTemplateIsNotWrittenOver() throws {
    let template = """
      Resources:
        Q: {Type: AWS::SQS::Queue}
        F: {Type: AWS::Lambda::Function, Properties: {Timeout: 60}}
        M: {Type: AWS::Lambda::EventSourceMapping, Properties: {EventSourceArn: !GetAtt Q.Arn, FunctionName: !Ref F}}
      """
    try folder.write("t.yaml", template)
    try folder.write("headway.yaml", "from: other.yaml\n")
    let refused = try run("fix", "t.yaml", "--apply", "1")
    #expect(refused.status == 2 && refused.messages.contains("does not name t.yaml"))
    try folder.write("headway.yaml", "from: t.yaml\nchannels:\n  # none yet\n")
    #expect(try run("fix", "t.yaml", "--apply", "1").output.contains("`VisibilityTimeout: 360`"))
    #expect(try folder.text("headway.yaml") == "from: t.yaml\nchannels:\n  Q: {lease: 6m}\n  # none yet\n")
    #expect(try folder.text("t.yaml") == template)
    #expect(try run("check", "t.yaml").status == 0)
  }

  // MARK: In the lab

  private func labWithRemedies() throws -> PseudoTerminal {
    let lab = try PseudoTerminal(
      ["lab", "shop.yaml", "--step", "0", "--fault", "{drop: pay -> shop}"], in: folder.url, columns: 120, rows: 40)
    try lab.wait(for: "step ")
    lab.type("Ge")
    try lab.wait(for: "2 edits: an idempotency key")
    return lab
  }

  @Test func theLabRunsARemedyUnderTheSameFaultAndWritesIt() throws {
    let lab = try labWithRemedies()
    lab.type("1")
    try lab.wait(for: "with this fix")
    #expect(try folder.text("shop.yaml") == Self.shop)
    lab.type("a")
    try lab.wait(for: "Write this to shop.yaml?")
    #expect(try folder.text("shop.yaml") == Self.shop)
    lab.type("\r")
    try lab.wait(for: "wrote shop.yaml")
    #expect(try folder.text("shop.yaml") == Self.keyed)
  }

  @Test func whatWasChangedMeanwhileIsNotWrittenOver() throws {
    let lab = try labWithRemedies()
    lab.type("a")
    try lab.wait(for: "Write this to")
    try folder.write("shop.yaml", Self.shop + "\n# Theirs.\n")
    lab.type("\r")
    try lab.wait(until: "refused to write") { lab.text.contains("changed") }
    try lab.settleWholly()
    #expect(try folder.text("shop.yaml") == Self.shop + "\n# Theirs.\n")
  }
}
