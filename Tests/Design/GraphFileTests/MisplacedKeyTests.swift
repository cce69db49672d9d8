import ProgressGraph
import Testing

@testable import GraphFile

/// Method: one entry of a valid design is in the wrong map or the wrong form, and the help has to say what to write.
@Suite struct MisplacedKeyTests {
  private static let design = """
    name: feed
    channels: {prices: {kind: topic}}
    nodes:
      web: {kind: client, do: [{publish: prices}]}
      board: {team: a, trigger: prices, do: [{write: shown, key: sku}]}
    expect: {once: [shown]}
    scenarios: {s: {faults: [{crash: board, after: work}], outcome: []}}
    """

  private func help(_ old: String, _ new: String) -> [String] {
    let decoded = GraphReader.decode(Self.design.replacing(old, with: new), file: "a.yaml")
    return decoded.diagnostics.filter { $0.severity == .error }.map { $0.hint ?? "" }
  }

  @Test(arguments: [
    ("team: a", "database: mysql", "at the top of the file"), ("key: sku", "database: MySQL", "at the top of the file"),
    ("team: a", "db: mysql", "at the top of the file"), ("once: [shown]", "max_outage: 1m", "at the top of the file"),
    ("name: feed", "rides_out: 2m", "`expect: {rides_out: 2m}`"),
    ("name: feed", "ridesOut: 2m", "`expect: {rides_out: 2m}`"),
    ("name: feed", "ride_out: 2m", "`expect: {rides_out: 2m}`"), ("team: a", "start: latest", "belongs in `channels: "),
    ("name: feed", "rides_out: 120", "`expect: {rides_out: …}`"),
    ("team: a", "resume: start", "trigger: {CHANNEL: {resume: start}}"),
    ("team: a", "work: durable, resume: start", "trigger: {CHANNEL: {resume: start}}"),
    ("team: a", "isolation: serializable", "`{tx: …, isolation: serializable}`"),
    ("once: [shown]", "must_complete: true", "`workflow: {must_complete: true}`"),
    ("name: feed", "under: crash", "`expect: {tolerate: [{under: crash}]}`"),
    ("crash: board", "kill: board", "write `crash: board`"), ("crash: board", "explode: board", "`crash`, `pause`"),
  ])
  func `the help says where a key belongs`(old: String, new: String, expected: String) {
    let hints = help(old, new)
    #expect(hints.map { $0.contains(expected) && !$0.contains("leave") } == [true], "\(hints)")
  }

  @Test func `every key of a section is traced to it`() {
    for (section, table) in [("expect", Tables.expect), ("workflow", Tables.workflow), ("budgets", Tables.budgets)] {
      for key in table.keys {
        let hints = help("name: feed", "\(key.name):")
        #expect(hints.contains { $0.contains("`\(section): {\(key.name): ") }, "\(key.name): \(hints)")
      }
    }
  }

  @Test func `nested misplaced keys get one error`() {
    let nested = String(repeating: "[{effect: e, handlers: {h: ", count: 8) + "[]" + String(repeating: "}}]", count: 8)
    #expect(help("team: a", "else: \(nested)").count == 1)
  }

  @Test(arguments: [
    ("trigger: prices", "trigger: cron 0 3 * * *", "`trigger: every 1h`"),
    ("trigger: prices", "trigger: '*/5 * * * *'", "`trigger: every 1h`"),
    ("trigger: prices", "trigger: {cron: '0 3 * * *'}", "`trigger: every 1h`"),
    ("name: feed", "workflow: {unique: sku}", "`unique: [sku]`"),
    ("key: sku}", "key: sku}, {each: parts, do: [{effect: mail}]}", "`each: 2, by: item_id`"),
    ("key: sku}", "key: sku}, {each: 2, as: part, do: [{effect: mail}]}", "`by: part`"),
    ("key: sku}", "key: sku}, {loop: 2, do: [{effect: mail}]}", "`{each: 2, do: "),
    ("key: sku}", "key: sku}, {parallel: [[{effect: mail}]], by: part}", "`choose`, `each`"),
    ("trigger: prices", "trigger: rate(5 minutes)", "`trigger: every 1h`"),
    ("once: [shown]", "tolerate: [{anomaly: duplicate, because: cheap}]", "write `DUP`"),
    ("once: [shown]", "never: [surprises]", "`DUP`, `LOST`"), ("outcome: []", "outcome: done", "`result: done`"),
    ("outcome: []", "outcome: [undone]", "`result: undone`"), ("outcome: []", "outcome: dup", "`outcome: [DUP]`"),
    ("outcome: []", "result: DUP", "`outcome: [DUP]`"),
    ("{prices: {kind: topic}}", "[{name: prices, kind: topic}]", "`prices: …`"),
  ])
  func `the help says what to write`(old: String, new: String, expected: String) {
    let hints = help(old, new)
    #expect(hints.map { $0.contains(expected) } == [true], "\(hints)")
  }

  @Test func `a list of nodes is shown as a map`() {
    #expect(help(Self.design, "nodes:\n  - name: web\n    kind: client").map { $0.contains("`web: {…}`") } == [true])
  }

  @Test(arguments: ["postgres", "Postgres", "PostgreSQL"])
  func `both names of PostgreSQL work`(name: String) {
    #expect(GraphReader.decode("database: \(name)\n" + Self.design, file: "a.yaml").graph?.database == .postgresql)
  }

  @Test(arguments: [("pubsub", true), ("sns_sqs", true), ("eventbridge", true), ("kafka", false), ("pulsar", false)])
  func `only a product with offsets can lose one`(product: String, isReported: Bool) {
    let decoded = OneReader(channel: "product: \(product)", reader: "resume: start").decoded
    #expect(decoded.graph != nil)
    #expect(messages(decoded).contains("has no offsets") == isReported)
  }
}
