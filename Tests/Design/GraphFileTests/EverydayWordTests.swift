import Testing

@testable import GraphFile

/// Method: a design has one word from another system. It gets one error, and following the hint leaves none.
@Suite struct EverydayWordTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {instances: 3, kind: service, do: [{write: order}, {effect: charge, key: id}, {send: mails}]}
      mailer: {trigger: mails, do: [{effect: email}]}
    channels:
      mails: {kind: queue, lease: 30s}
    expect: {once: [charge, email], all_or_none: [[order, charge]]}
    """

  private static func errors(in text: String) -> [Diagnostic] {
    GraphReader.decode(text, file: "design.yaml").diagnostics.filter { $0.severity == .error }
  }

  @Test(arguments: [
    ("retry: 2", "retries: 2"), ("retry: 2", "maxRetries: 2"), ("instances: 3", "replicas: 3"),
    ("trigger: mails", "consumes: mails"), ("key: id", "idempotency-key: id"), ("lease: 30s", "VisibilityTimeout: 30s"),
    ("once: [charge, email]", "exactly_once: [charge, email]"), ("[[order, charge]]", "[order, charge]"),
    ("service", "worker"), ("kind: queue", "type: queue"), ("call: shop", "invoke: shop"),
    ("all_or_none: [[order, charge]]", "atomic: [order, charge]"),
  ])
  func `the hint is the corrected text`(right: String, typed: String) {
    #expect(Self.errors(in: Self.design).isEmpty)
    #expect(Self.errors(in: Self.design.replacing(right, with: typed)).map(\.hint) == ["write `\(right)`"])
  }

  @Test func `an everyday word does not hide the mistakes inside it`() {
    let text = Self.design.replacing("nodes:", with: "services:").replacing("retry: 2", with: "retries: often")
      .replacing("once: [charge,", with: "exactly_once: [chrage,")
    #expect(
      Self.errors(in: text).map(\.hint) == [
        "the key is `nodes`", "the key is `retry`", nil, "write `once: [chrage, email]`", "did you mean `charge`?",
      ])
  }

  @Test(arguments: [("upsert: order, store: db", 0), ("store: db, upsert: order", 1), ("store: db, save: order", 1)])
  func `an everyday verb does not hide the other mistakes of its step`(typed: String, verb: Int) throws {
    let hints = Self.errors(in: Self.design.replacing("write: order", with: typed)).map(\.hint)
    try #require(hints.count == 2)
    #expect(hints[verb] == "write `write: order`")
    #expect(hints[1 - verb]?.contains("own database") == true)
  }

  @Test func `store beside a word for read is not taken for a write`() {
    let hints = Self.errors(in: Self.design.replacing("write: order", with: "store: db, get: order")).compactMap(\.hint)
    #expect(hints.contains("write `read: order`") && hints.contains { $0.contains("own database") })
    #expect(!hints.contains("write `write: db`"))
  }

  @Test(arguments: [
    ("channels:\n  mails: {kind: queue,", "queues:\n  mails: {"),
    ("  mailer:", "  jobs: {kind: queue, visibility_timeout: 30s}\n  mailer:"),
  ])
  func `a channel in the wrong place does not hide its keys`(right: String, typed: String) {
    let text = Self.design.replacing(right, with: typed).replacing("{ lease", with: "{visibility_timeout")
    let hints = Self.errors(in: text).compactMap(\.hint)
    #expect(hints.count == 2 && hints[0].contains("under `channels`") && hints[1] == "write `lease: 30s`", "\(hints)")
  }

  @Test func `a wrong kind does not hide the other keys of a channel`() {
    let text = Self.design.replacing("queue, lease", with: "task_queue, ack_wait")
    #expect(Self.errors(in: text).map(\.hint) == ["write `queue`", "write `lease: 30s`"])
  }

  @Test(arguments: [
    ("retry: 2", "retry_policy: {maximum_attempts: 3}", "`retry: N`"),
    ("retry: 2", "backoff: exponential", "the first wait"), ("retry: 2", "timeout_ms: 500", "`timeout: 500ms`"),
    ("instances: 3", "memory: 512", "leave it out"),
    ("{write: order}, ", "{write: order}, {lock: order}, ", "`serial: FIELD`"),
    ("retry: 2", "max_attempts: 3", "leaves out the first"),
    ("once: [charge, email]", "ordered: [charge, email]", "[{CHANNEL: FIELD}]"),
    ("once: [charge, email]", "order: [charge, email]", "[{CHANNEL: FIELD}]"),
    ("all_or_none: [[", "atomic: [[", "the key is `all_or_none`"),
    ("retry: 2", "retry: {max_attempts: 3, backoff: exponential, jitter: true}", "`retry: 2`"),
    ("lease: 30s", "type: fanout", "merge it into `kind`"),
    ("{write: order}", "{write: order, unique: id}", "`key: FIELD`"),
    ("{write: order}", "{write: order, upsert: true}", "`key: FIELD`"),
    ("{write: order}", "{upsert: order}", "write `write: order`"),
    ("{write: order}", "{store: order}", "write `write: order`"),
    ("{write: order}", "{write: order, store: postgres}", "own database"),
    ("instances: 3", "instances: {min: 2, max: 9}", "least number"),
    ("lease: 30s", "max_retries: 3", "includes the first"),
    ("  mailer:", "  db: {kind: database, replicas: 2, ttl: 1h}\n  mailer:", "own database"),
    ("{write: order}", "{write: order, to: mailer}", "own database"),
  ])
  func `a word that needs more than a new name gets advice`(right: String, typed: String, advice: String) {
    #expect(Self.errors(in: Self.design.replacing(right, with: typed)).map { $0.hint?.contains(advice) } == [true])
  }
}
