import Checking
import DesignRules
import Documents
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Method: designs of real bug reports and small ones get their blames and advice, as in `check`.
@Suite struct FittingRemedyTests {
  private func report(_ name: String) throws -> LoadedGraph { load(try fixture("fixes/\(name)/before.yaml")) }

  private func advised(_ loaded: LoadedGraph) -> [ViolationReport] {
    var report = check(loaded)
    report.addBlames(of: loaded, idealLogs) { .goOn }
    Lab.advise(onCheck: &report, of: loaded, idealLogs)
    return report.search?.violations.filter { $0.advice != nil } ?? []
  }

  private func remedies(for loaded: LoadedGraph) -> [Advice.Remedy] {
    advised(loaded).flatMap { $0.advice?.remedies ?? [] }
  }

  // MARK: Bug reports

  @Test func `a guard that keeps the first attempt's text asks whether that is right`() throws {
    let guards = remedies(for: try report("text-of-a-retried-stream")).filter { $0.edit.contains("from:") }
    #expect(guards.map(\.question) == ["is the earlier value of `draft` the one to keep?"])
  }

  @Test func `no key on a prompt is safe`() throws {
    let draft = try #require(Draft(try report("undrained-queue")))
    let keys = Proposer(draft, about: ["prompt"]).instances(of: .idempotencyKey).filter { $0[0].subject == "prompt" }
    #expect(!keys.isEmpty && !keys.contains(where: \.areSafe))
  }

  @Test func `a repeat gets a key, and no dead letters`() throws {
    let repeats = advised(try report("insert-without-key")).filter { $0.code == .dup }.compactMap(\.advice)
    #expect(repeats.map { Set($0.remedies.map(\.pattern)) } == [["idempotency key"]])
    #expect(repeats.allSatisfy { $0.isUsual && $0.remedies.allSatisfy { $0.question == nil } })
  }

  @Test func `a step that always times out is neither parked nor retried without end`() throws {
    let loaded = try report("one-long-activity")
    let edits = remedies(for: loaded).map(\.edit) + plan(loaded).offers.map(\.text)
    #expect(edits.contains { $0.contains("key: run_id") })
    #expect(!edits.contains { $0.contains("pause") || $0.contains("forever") }, "\(edits)")
  }

  @Test func `a key by the account asks whether that is one operation, and has a price`() throws {
    let key = try #require(remedies(for: try report("unwritten-balance")).first)
    #expect(key.question == "is `account_id` one operation?")
    #expect(key.drawback == "a later request with the same `account_id` has no effect")
  }

  @Test(arguments: [("{effect: mail}", "may `mail` happen twice after a crash?"), ("{effect: mail, key: id}", nil)])
  func `a late acknowledgement asks about a repeat that the design has already`(step: String, question: String?)
    throws
  {
    let text = """
      channels: {mails: {kind: queue, dlq: true, redrive: operations}}
      nodes:
        web: {kind: client, do: [{call: api, timeout: 1s, retry: 2}]}
        api: {do: [{send: mails}]}
        mailer: {trigger: mails, ack: before, do: [\(step)]}
      expect: {once: [mail]}
      """
    let draft = try #require(Draft(load(text)))
    let late = try #require(Proposer(draft, about: ["mailer"]).acknowledgements.first)
    let edited = draft.making(late).graph
    #expect(late.map { $0.remedy(in: edited, beside: [FailureID(.dup, "mail")]).question } == [question])
    #expect(late.allSatisfy { $0.remedy(in: edited).question == nil })
  }

  // MARK: Blames

  @Test func `an edit has to fit the blame, and only a modest one may complete it`() {
    func admits(_ kind: Blame.Kind, _ edits: RemedyKind...) -> Bool {
      let blame = Blame(Blame.ID(kind), if: .takes(branch: "sold_out"), at: nil)
      return UsualRemedy(for: blame, against: .state).admits(edits.map { Change($0, "shop", []) })
    }
    #expect(!admits(.path, .durable) && admits(.path, .undo, .durable))
    #expect(!admits(.earlyAck, .key) && admits(.earlyAck, .acknowledgement, .key))
    #expect(!admits(.earlyAck, .acknowledgement, .durable))
  }

  @Test func `advice does not offer an edit that ends the run, but fits another blame`() throws {
    let loaded = try report("insert-without-key")
    var report = check(loaded)
    for position in report.search?.violations.indices ?? 0..<0 {
      report.search?.violations[position].blame = Blame(Blame.ID(.weakLog), if: .faults, at: nil)
    }
    Lab.advise(onCheck: &report, of: loaded, idealLogs)
    let advice = report.search?.violations.compactMap(\.advice) ?? []
    #expect(!advice.isEmpty && advice.allSatisfy(\.remedies.isEmpty))
  }

  @Test func `a sweep sends a lost message again, with a key for its work`() throws {
    let text = """
      rows: {job: {by: job_id, states: [pending, done]}}
      channels: {jobs: {kind: queue, dlq: true, redrive: operations}}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{write: job, from: [missing], to: pending, else: [{stop: known}]}, {send: jobs}]}
        worker: {trigger: jobs, do: [{write: export}, {write: job, to: done}]}
      expect: {ends: {job: [done]}, at_most_once: [export]}
      """
    let draft = try #require(Draft(load(text)))
    let sweep = try #require(Proposer(draft, about: ["api"]).instances(of: .sweep).first)
    #expect(sweep.title == "a sweep for `job`; an idempotency key for `export`")
    let swept = draft.making(sweep)
    #expect(check(swept.loaded).verdict(failOn: .error) == .pass)
    #expect(Proposer(swept, about: ["api"]).instances(of: .sweep).isEmpty)
  }

  // MARK: New errors

  private let mailer = """
    channels: {mails: {kind: queue, dlq: true, redrive: support}}
    nodes:
      web: {kind: client, do: [{send: mails}]}
      mailer: {trigger: mails, do: [{effect: mail}]}
    expect: {once: [mail], never: [STUCK]}
    """

  @Test(arguments: [("{effect: mail}", "{effect: mail, key: id}", false), (", dlq: true, redrive: support", "", true)])
  func `an edit that brings an error is not offered`(old: String, new: String, isNew: Bool) throws {
    let original = try #require(Draft(load(mailer)))
    let goal = CheckGoal(FixRequest(run: idealLogs), crew: OneByOne()) { _ in .goOn }
    goal.begin(with: check(original.loaded), of: original)
    let edited = try #require(Draft(load(mailer.replacing(old, with: new))))
    let trial = try #require(goal.wholly(edited))
    #expect(trial.addsError == isNew && trial.isOfferable != isNew)
  }

  @Test func `a failure is not new if its run fails without the edit too`() throws {
    let loaded = load(mailer)
    let graph = try #require(loaded.graph)
    let errors = ErrorBaseline(Reruns(on: graph, idealLogs), failures: [], pace: { .goOn }, findings: { [] })
    let repeated = try #require(check(loaded).search?.violations.first)
    #expect(!errors.isNew(repeated.failure, in: RunSpecification(repeated)))
    #expect(errors.isNew(repeated.failure, in: RunSpecification(faults: [])))
    #expect(errors.isNew(FailureID(.stuck, "mailer"), in: RunSpecification(repeated)))
  }

  @Test func `a replay of the unedited design can be stopped`() throws {
    let graph = try #require(load(mailer).graph)
    let run = FailingRun(RunSpecification(faults: []), in: graph, idealLogs)
    let deployment = Deployment(graph, logs: .ideal)
    #expect(run.judgement(on: deployment) { .goOn } != nil && run.judgement(on: deployment) { .stop } == nil)
  }

  @Test func `advice gives no one key to all turns of a loop`() {
    let text = """
      channels: {q: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: q}]}
        worker: {trigger: q, do: [{write: order}, {loop: 2, choose: {a: [{effect: x}], b: []}}]}
      expect: {once: [order]}
      """
    let edits = remedies(for: load(text)).map(\.edit)
    #expect(edits.contains { $0.contains("`key: request_id` on step `order`") }, "\(edits)")
    #expect(!edits.contains { $0.contains("`key: request_id` on step `x`") }, "\(edits)")
  }

  // MARK: Order

  @Test func `safe edits are tried first`() {
    var risky = Change(.key, "charge", [])
    risky.assumption = .oneOperation(per: "account_id")
    let safe = Change(.transaction, "shop", [])
    #expect([[risky], [safe]].safeOnesFirst == [[safe], [risky]])
  }

  @Test func `a safe remedy ranks before a smaller one with a question`() throws {
    let draft = try #require(Draft(load(mailer)))
    func fix(_ change: Change) -> Fix {
      Fix(
        CheckTrial(draft: draft.making([change]), report: Lab.lint(draft.loaded, RuleOptions()), defects: []), of: draft
      )
    }
    let risky = fix(try #require(Proposer(draft, about: ["mail"]).keys.first?.first))
    let safe = fix(Change(.instances, "mailer", [.set(.node("mailer"), "instances", "2")]).costing(.newPart))
    #expect(safe.isSafe && !risky.isSafe && safe.ranks(before: risky) && !risky.ranks(before: safe))
  }
}
