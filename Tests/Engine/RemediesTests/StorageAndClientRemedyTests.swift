import Checking
import DesignRules
import LabEngine
import Results
import Testing

@testable import Remedies

/// Method: a design with one careless setting. The search for a fix must find the careful one.
@Suite struct StorageAndClientRemedyTests {
  private static func design(row: String? = nil, worker: String, expect: String) -> String {
    """
    \(row.map { "rows: {seen: {by: id, \($0)}}" } ?? "")
    channels: {jobs: {kind: topic, retention: 2d, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{publish: jobs}]}
      worker: {\(worker)}
    workflow: {unique: [id]}
    expect: {\(expect)}

    """
  }

  private static let marked =
    "trigger: jobs, do: [{read: seen, found: [{stop: repeat}]}, {write: seen}, {effect: mail}]"
  private static let mail = "do: [{effect: mail, key: id}]"
  private static let atMostOnce = "at_most_once: [mail], once: [], eventually: [], all_or_none: []"

  private static let failing: [(kind: RemedyKind, design: String)] = [
    (.storedRow, design(row: "in: worker, memory: true", worker: marked, expect: atMostOnce)),
    (.expiry, design(row: "expires: 10s", worker: marked, expect: atMostOnce)),
    (
      .exactlyOnce,
      design(
        row: "in: worker, range: [0, 1]", worker: "engine: kafka_streams, trigger: jobs, do: [{write: seen, add: 1}]",
        expect: "")
    ),
    (
      .batch,
      design(worker: "trigger: {jobs: {batch: 500, on_error: retry}}, latency: 2s, \(mail)", expect: "once: [mail]")
    ),
    (.retryInPlace, design(worker: "trigger: {jobs: {on_error: skip}}, \(mail)", expect: "once: [mail]")),
    (
      .resume,
      design(
        worker: "trigger: jobs, work: durable, on_restart: abandon, retry: 3, exhausted: pause, \(mail)",
        expect: "once: [mail]")
    ),
  ]

  @Test(arguments: failing.indices) func `the careful setting makes the check pass`(_ position: Int) throws {
    let (kind, text) = Self.failing[position]
    let draft = try #require(Draft(load(text)))
    #expect(check(draft.loaded).verdict(failOn: .error) == .fail)
    let edited = Proposer(draft, about: ["worker"]).proposals(of: kind).map(draft.making)
    #expect(edited.contains { check($0.loaded).verdict(failOn: .error) == .pass }, "\(text)")
    #expect(!plan(draft.loaded).fixes.isEmpty, "\(text)")
  }

  @Test(arguments: [("kind: stream", ""), ("work: durable", ""), ("concurrency: 2", "memory: true")])
  func `every proposal for a row in a node can be loaded`(_ node: String, _ memory: String) throws {
    let steps =
      "{read: seen}, {write: seen, from: [missing], to: open, else: []}, {write: log}, {write: seen, to: done}"
    let text = Self.design(
      row: "states: [open, done], in: worker, \(memory)", worker: "trigger: jobs, \(node), do: [\(steps)]",
      expect: memory.isEmpty ? "ends: {seen: [done]}" : "")
    let draft = try #require(Draft(load(text)))
    let kinds: [RemedyKind] = [.transaction, .conditionalWrite, .isolation, .lock, .sweep, .key, .version, .storedRow]
    for change in kinds.flatMap(Proposer(draft, about: ["worker"]).proposals).joined() {
      #expect(draft.loading(change.operations)?.graph != nil, "\([change].title)")
    }
  }

  @Test(arguments: [("kinesis", true), ("pubsub", false)])
  func `a dead-letter queue that is code says so`(_ product: String, _ isCode: Bool) throws {
    let text =
      "channels: {jobs: {product: \(product), start: earliest}}\nnodes: {worker: {trigger: jobs, \(Self.mail)}}\n"
    let draft = try #require(Draft(load(text)))
    let proposal = try #require(Proposer(draft, about: ["jobs"]).proposals(of: .deadLetters).first)
    let notes = proposal.flatMap { $0.inPractice(in: draft.making(proposal).graph) }
    #expect(notes.contains { $0.contains("code to write") } == isCode)
  }
}
