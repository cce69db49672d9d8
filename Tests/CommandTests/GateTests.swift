import Foundation
import LabTesting
import Testing

/// A known failure that gets worse is new, and one cause hides no other.
///
/// Method: the real program writes the baseline of a flawed design, and then checks an edit of it.
@Suite struct GateTests {
  private static let mail = """
    channels:
      orders: {kind: topic, dlq: true, redrive: shop}
    nodes:
      web: {kind: client, do: [{publish: orders, event: created}, {publish: orders, event: paid}]}
      mailer: {trigger: orders, do: [{when: paid, effect: mail}]}
    expect: {once: [mail]}
    """
  private static let alwaysDoubled = mail.replacing("when: paid, ", with: "")
  private static let keyed = mail.replacing("effect: mail", with: "effect: mail, key: id")
  private static let slower = "# moved\n" + mail.replacing("{trigger", with: "{latency: 20ms, trigger")
  /// A lost start leaves the row queued, and so does a run that gives up on the encoder.
  private static let twoCauses = """
    rows:
      film: {by: film_id, states: [queued, ready, failed], initial: queued}
    nodes:
      web: {kind: client, do: [{call: studio, key: film_id}]}
      studio: {work: durable, do: [{reply: accepted}, {call: encoder, retry: 3}, {write: film, to: ready}]}
      encoder: {do: [{compute: encode}]}
    expect: {ends: {film: [ready, failed]}}
    """
  private static let oneCause = twoCauses.replacing(
    "retry: 3", with: "retry: 3, on_error: [{write: film, to: failed}, {stop: gave up}]")
  /// The webhook repairs a crash after `known`, but no earlier one.
  private static let webhook = """
    rows: {pay: {by: order_id, states: [known, paid]}}
    channels: {hooks: {kind: queue, dlq: true, redrive: ops}}
    workflow: {unique: [order_id]}
    nodes:
      buyer: {kind: client, do: [{call: web}]}
      web:
        do: [{effect: charge, key: order_id}, {send: hooks, delay: 5s}, {write: pay, to: known}, {write: pay, to: paid}]
      hook: {trigger: hooks, do: [{write: pay, from: [known], to: paid, else: []}]}
    expect: {all_or_none: [], implies: [{if: charge, then: {pay: paid}}]}
    """
  private static let withMetrics = webhook.replacing("{send: hooks", with: "{effect: metric, key: id}, {send: hooks")
  /// Its scenario shows ORPHAN, which breaks nothing, and PARTIAL.
  private static let dualWrite = """
    channels: {z: queue}
    nodes: {web: {kind: client, do: [{call: s}]}, s: {do: [{write: w}, {send: z}]}}
    scenarios: {dies: {faults: [{crash: s, after: w}]}}
    """
  private static let gate = ["check", "design.yaml", "--baseline", "known.json"]

  private let folder: Folder

  init() throws { folder = try Folder() }

  private func run(_ arguments: [String]) throws -> Program { try Program.run(arguments + ["--quiet"], in: folder.url) }

  private func edit(_ before: String, to after: String) throws {
    try folder.write("before.yaml", before)
    try folder.write("design.yaml", before)
    try #require(try run(["check", "design.yaml", "--write-baseline", "known.json"]).status == 0)
    try folder.write("design.yaml", after)
  }

  @Test func `a failure that needs less than before fails in every format, and after a merge`() throws {
    try edit(Self.mail, to: Self.alwaysDoubled)
    for number in 1...2 { _ = try run(Self.gate + ["--shard", "\(number)/2", "--output", "\(number).json"]) }
    for format in Sweep.table(["text", "json", "sarif", "junit", "github", "markdown", "concise"], small: 2) {
      let check = try run(Self.gate + ["--format", format])
      #expect(check.status == 1 && check.output.contains("was: after a crash; now: always"), "\(check.output)")
      #expect(try run(["merge", "1.json", "2.json", "--format", format]).output == check.output)
    }
    for format in ["text", "json"] {
      let diff = try run(["diff", "before.yaml", "design.yaml", "--format", format, "--budget", "10m"])
      #expect(diff.status == 1 && diff.output.contains("was: after a crash; now: always"))
    }
  }

  @Test(arguments: [(mail, slower), (alwaysDoubled, mail), (twoCauses, oneCause), (webhook, withMetrics)])
  func `a harmless edit or an improvement stays known`(before: String, after: String) throws {
    try edit(before, to: after)
    #expect(try run(Self.gate).status == 0)
    #expect(try !run(["diff", "before.yaml", "design.yaml", "--budget", "10m"]).output.contains("a run shows it"))
  }

  @Test(arguments: [
    ("{write: pay, to: known}", "pay=known"),
    ("{tx: [{write: pay, to: known}, {send: hooks, delay: 5s}]}", "pay=known"),
    ("{call: ledger, retry: 9}", "ledger"),
  ])
  func `a crash that loses its recovery is new, although another is known`(step: String, change: String) throws {
    let ledger = "  ledger: {managed: true, do: [{write: pay, from: [missing], to: known, else: []}]}\n"
    let design = Self.webhook.replacing("{write: pay, to: known}", with: step)
      .replacing("  hook:", with: (change == "ledger" ? ledger : "") + "  hook:")
    try edit(design, to: design.replacing("from: [known], to: paid", with: "from: [paid], to: paid"))
    let check = try run(Self.gate + ["--format", "concise"])
    #expect(check.status == 1 && check.output.contains("a crash at `web` that follows `\(change)`"), "\(check.output)")
  }

  @Test func `a call that only reads can move behind a known crash`() throws {
    let (read, charge) = ("{call: prices, retry: 9, on_error: ignore}", "{effect: charge, key: id}")
    func design(_ steps: String...) -> String {
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [\(steps.joined(separator: ", ")), {effect: parcel, key: id}]}
        prices: {managed: true, do: [{read: price}]}
      expect: {all_or_none: [[charge, parcel]]}
      """
    }
    try edit(design(read, charge), to: design(charge, read))
    #expect(try run(Self.gate).status == 0)
  }

  @Test(arguments: ["text", "concise", "github"])
  func `a failure that has become worse is described by its new run`(format: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{parallel: [[{call: pay}], [{call: ship}]]}]}
        pay: {do: [{effect: charge, key: id}]}
        ship: {managed: true, do: [{effect: parcel, key: id}]}
      expect: {all_or_none: [[charge, parcel]]}
      """
    try edit(design, to: design.replacing("managed: true, ", with: ""))
    let check = try run(Self.gate + ["--format", format])
    #expect(check.status == 1 && check.output.contains("`charge` happens without `parcel`"), "\(check.output)")
  }

  @Test func `a new way fails, with a run that the old design survives`() throws {
    try edit(Self.oneCause, to: Self.twoCauses)
    let check = try run(Self.gate)
    #expect(check.status == 1 && check.output.contains("now: also after a crash at `encoder`"))
    let look = try #require(check.output.firstMatch(of: /look: headway lab design.yaml (.*)/)).1
    let options = try Program.words(of: String(look))
    #expect(try run(["run", "design.yaml"] + options).status == 1)
    #expect(try run(["run", "before.yaml"] + options).status == 0)
  }

  @Test(arguments: [(mail, 0), (slower, 0), (alwaysDoubled, 1)] as [(String, Int32)])
  func `a baseline without causes knows that its failure took a fault`(design: String, status: Int32) throws {
    try edit(Self.mail, to: design)
    try folder.write("known.json", folder.text("known.json").replacing("\"causes\"", with: "\"ignored\""))
    #expect(try run(Self.gate).status == status)
  }

  @Test func `a failure on one branch does not accept it on another`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{choose: {rare: [{call: mailer}, {call: mailer}], usual: [{call: mailer}], none: [{compute: x}]}}]}
        mailer: {do: [{effect: mail}]}
      expect: {at_most_once: [mail]}
      """
    try edit(design, to: design.replacing("usual: [", with: "usual: [{call: mailer}, "))
    let check = try run(Self.gate + ["--format", "concise"])
    #expect(check.status == 1 && check.output.contains("now: also with no fault (web, branch api/usual)"))
  }

  @Test(
    arguments: [
      (mail, mail.replacing("event: created", with: "event: paid"), 1),
      (keyed.replacing("{once", with: "{at_most_once"), mail, 1),
      (mail.replacing("{once", with: "{once: [], eventually"), mail, 0),
    ] as [(String, String, Int32)])
  func `diff fails for a new failure, unless only the expectations changed`(old: String, new: String, status: Int32)
    throws
  {
    try edit(old, to: new)
    let diff = try run(["diff", "before.yaml", "design.yaml", "--budget", "10m"])
    #expect(diff.status == status && diff.output.contains("a run shows it") == (status == 1), "\(diff.output)")
  }

  @Test func `an improvement is a note, until the baseline has it`() throws {
    try edit(Self.alwaysDoubled, to: Self.mail)
    let check = try run(Self.gate + ["--format", "json"])
    #expect(check.status == 0 && check.output.contains("(was: always; now: only after a crash)"), "\(check.output)")
    try edit(Self.mail, to: Self.mail)
    #expect(try !run(Self.gate + ["--format", "json"]).output.contains("HW912"))
  }

  @Test func `a rename stays known in a check, its shards and lint, unless the baseline lacks the parts`() throws {
    try edit(
      Self.mail,
      to: Self.mail.replacing("mailer", with: "sender").replacing("mail", with: "note").replacing(
        "orders", with: "sales"))
    let strict = ["--fail-on", "warning", "--format", "json"]
    for number in 1...2 { _ = try run(Self.gate + ["--shard", "\(number)/2", "--output", "\(number).json"]) }
    let lint = ["lint"] + Self.gate.dropFirst() + strict
    for arguments in [Self.gate + strict, lint, ["merge", "1.json", "2.json", "--format", "json"]] {
      let check = try run(arguments)
      #expect(check.status == 0 && check.output.contains("`mailer` to `sender`"), "\(check.output)")
    }
    try folder.write("known.json", folder.text("known.json").replacing("\"parts\"", with: "\"ignored\""))
    #expect(try run(Self.gate).status == 1)
  }

  @Test func `a rename hides no crash that has lost its recovery`() throws {
    let renamed = Self.webhook.replacing(/\bpay\b/, with: "payment").replacing("web", with: "site")
    try edit(Self.webhook, to: renamed)
    #expect(try run(Self.gate).status == 0)
    try folder.write("design.yaml", renamed.replacing("from: [known], to: paid", with: "from: [paid], to: paid"))
    let check = try run(Self.gate + ["--format", "json"])
    #expect(check.status == 1 && check.output.contains("at `site` that follows `payment=known`"), "\(check.output)")
  }

  @Test func `a damaged cause is refused at its place`() throws {
    try edit(Self.mail, to: Self.mail)
    try folder.write("known.json", folder.text("known.json").replacing("\"crash\"", with: "\"crush\""))
    let check = try run(Self.gate)
    #expect(check.status == 2 && check.messages.contains("known.json") && check.messages.contains("a kind of fault"))
  }

  @Test func `a count of known problems says how many of them the verdict counts`() throws {
    try folder.write("design.yaml", Self.dualWrite)
    let text = try run(["check", "design.yaml", "--faults", "0", "--write-baseline", "known.json"]).output
    #expect(text.contains("), including 2 failures") && text.contains("KNOWN  2 known failures"))
    let gitHub = try run(Self.gate + ["--faults", "0", "--format", "github"]).output
    #expect(gitHub.contains("3 known, including 2 failures"))
  }

  @Test func `a run is named after what breaks an expectation, and keeps its released fingerprint`() throws {
    try folder.write("design.yaml", Self.dualWrite)
    #expect(try run(["run", "design.yaml", "--scenario", "dies", "--format", "concise"]).output.contains("[PARTIAL]"))
    _ = try run(["check", "design.yaml", "--faults", "0", "--write-baseline", "known.json"])
    #expect(try folder.text("known.json").contains("cd16b2846ce96712:0"))
  }

  @Test func `each cause has an entry, and accepted work comes first`() throws {
    try edit(Self.oneCause, to: Self.twoCauses)
    let entries = try run(["check", "design.yaml", "--format", "concise"]).output.split(separator: "\n")
    try #require(entries.count == 2)
    #expect(entries[0].contains("`studio` gives up on `encoder`") && entries[1].contains("`web` gives up on `studio`"))
    #expect(try run(["check", "before.yaml", "--format", "concise"]).output.split(separator: "\n").count == 1)
  }

  @Test func `one lost message is one entry`() throws {
    try folder.write(
      "design.yaml",
      """
      rows:
        order: {by: order_id, states: [open, paid], initial: open}
      channels:
        orders: {kind: queue, dlq: true, redrive: shop}
        payments: {kind: topic, dlq: true, redrive: shop}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        payment: {trigger: orders, do: [{effect: charge, key: order_id}, {publish: payments, await: false}]}
        shop: {trigger: payments, do: [{write: order, to: paid}]}
      expect: {at_most_once: [charge], implies: [{if: charge, then: {order: paid}}]}
      """)
    let output = try run(["check", "design.yaml", "--logs", "ideal"]).output
    #expect(output.contains("error[STATE]") && !output.contains("error[PARTIAL]"), "\(output)")
    #expect(output.contains("= also: `charge` happens without `order`"))
  }
}
