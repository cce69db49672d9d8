import Checking
import DesignRules
import Documents
import LabEngine
import ProgressGraph
import Results
import Testing

@testable import Remedies
@testable import Reporting

/// Method: single edits of small designs are described, and the words are compared with the product's own.
@Suite struct RemedyNotesTests {
  private func remedy(_ change: Change, channel: String, worker: String = "") throws -> Advice.Remedy {
    let verb = channel.contains("kafka") || channel.contains("kinesis") ? "publish" : "send"
    let text = """
      channels: {jobs: {\(channel)}}
      nodes:
        web: {kind: client, do: [{\(verb): jobs}]}
        worker: {trigger: jobs, do: [{write: order}, {effect: mail}], \(worker)}
      """
    return change.remedy(in: try #require(Lab.load(Array(text.utf8), file: "a.yaml").graph))
  }

  private func setting(_ key: String, _ value: String, _ kind: RemedyKind = .lease) -> Change {
    Change(kind, "jobs", [.set(.channel("jobs"), key, .word(value))])
  }

  @Test(arguments: [
    ("product: sqs", "lease", "2m", "on `sqs`: `VisibilityTimeout: 120`"),
    ("product: lambda_async", "max_deliveries", "3", "on `lambda_async`: `MaximumRetryAttempts: 2`"),
    ("product: kafka", "max_hold", "10m", "on `kafka`: `max.poll.interval.ms`"),
    ("product: kafka", "isolation", "read_committed", "on `kafka`: `isolation.level`"),
    ("product: kafka", "dlq", "true", "`kafka` has no such setting, so the `dlq` is code to write"),
    ("product: kafka_spring", "dlq", "true", "on `kafka_spring`: a `DeadLetterPublishingRecoverer`"),
    ("product: sidekiq", "retention", "2d", "a setting, or else code to write: how long records are kept"),
    ("kind: queue", "dlq", "true", "a setting, or else code to write: a dead-letter queue"),
  ])
  func `a setting has its product's name`(channel: String, key: String, value: String, words: String) throws {
    #expect(try remedy(setting(key, value), channel: channel).inPractice == [words])
  }

  @Test(arguments: [("engine: lambda", true), ("", false)])
  func `only a function has an event source mapping`(worker: String, hasMapping: Bool) throws {
    let found = try remedy(setting("max_deliveries", "5"), channel: "product: kinesis, start: earliest", worker: worker)
    #expect(found.inPractice.joined().contains("MaximumRetryAttempts") == hasMapping)
  }

  @Test(arguments: [("order", "unique index"), ("mail", "with every attempt")])
  func `a key is stored with a write, and sent with an effect`(label: String, words: String) throws {
    let key = Change(.key, label, [.set(.step(node: "worker", handler: nil, label: label), "key", "id")])
    #expect(try remedy(key, channel: "product: sqs").inPractice.map { $0.hasSuffix(words) } == [true])
  }

  @Test func `the settings of one product share a line`() throws {
    let remedies = try [setting("lease", "1m"), setting("max_hold", "9m")].map {
      try remedy($0, channel: "product: kafka")
    }
    #expect(RemedyNotes(remedies).practiceLines == ["on `kafka`: `session.timeout.ms`; `max.poll.interval.ms`"])
  }

  @Test(arguments: [true, false])
  func `the diff of a move shows what the step has passed`(isMove: Bool) {
    let old = Array("do:\n- mail\n- pay\n- book\n".utf8)
    let patch = FilePatch(file: "", from: old, to: Array("do:\n- pay\n- book\n- mail\n".utf8))
    let passed = isMove ? ["  - pay", "  - book"] : []
    let expected = ["  do:", "- - mail"] + passed + ["+ - mail"]
    #expect(patch.linesInContext(of: old, isMove: isMove).map(\.text) == expected)
  }

  @Test func `an assumption, a last resort, an engine and a change of behaviour are questions`() throws {
    func mark(_ change: Change, _ behavior: [BehaviorChange] = []) throws -> String {
      RemedyNotes([try remedy(change, channel: "product: sqs")], changing: behavior).mark
    }
    var edit = setting("lease", "2m")
    #expect(try mark(edit) == "safe")
    #expect(try mark(edit.costing(.lastResort)).hasPrefix("ask first: is a last resort acceptable"))
    #expect(try mark(Change(.durable, "worker", [])) == "ask first: can you run a workflow engine for `worker`?")
    let answer = BehaviorChange.changesAnswer(caller: "web", before: "an error", after: "ok")
    #expect(try mark(edit, [answer]) == "ask first: is it acceptable that `web` gets ok in place of an error?")
    edit.assumption = .oneOperation(per: "account_id")
    #expect(try mark(edit) == "ask first: is `account_id` one operation?")
  }

  @Test(arguments: Blame.Kind.allCases)
  func `each usual remedy can be looked up`(kind: Blame.Kind) {
    let conditions: [Blame.Condition] = [
      .faults, .interrupted(isBeforeWrite: true), .interrupted(isBeforeWrite: false), .givesUp(on: "pay"),
    ]
    let patterns = conditions.flatMap { condition in
      let blame = Blame(Blame.ID(kind), if: condition, at: nil)
      return AnomalyCode.allCases.map { UsualRemedy(for: blame, against: $0).patterns }
    }
    #expect(!patterns.contains([]))
    for word in Set(patterns.joined()).sorted() { #expect(Article.find(word) != nil, "\(word)") }
  }

  @Test func `the price is none only if it was measured, and nothing else is known`() throws {
    let change = BehaviorChange.changesAnswer(caller: "web", before: "an error", after: "ok")
    let edits = [setting("max_deliveries", "20", .deliveries), setting("dlq", "true", .deadLetters)]
    let remedies = try edits.map { try remedy($0, channel: "product: sqs") }
    let costs = ["a record that always fails is also retried for longer", "you also have to run a dead-letter queue"]
    #expect(RemedyNotes([]).price.isEmpty)
    #expect(RemedyNotes([], measured: []).price.map { $0.prefix(4) } == ["none"])
    #expect(RemedyNotes([], changing: [change], measured: []).price == [change.sentence])
    #expect(RemedyNotes(remedies, measured: []).price == costs)
    #expect(RemedyNotes(remedies, changing: [change], measured: ["slow"]).price == [change.sentence, "slow"] + costs)
  }
}
