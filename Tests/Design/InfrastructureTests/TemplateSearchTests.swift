import Checking
import DesignRules
import LabEngine
import ProgressGraph
import Results
import Searching
import Testing
import Tracing

/// Which faults are tried on infrastructure files, and that a search in sections says what one of the whole says.
struct TemplateSearchTests {
  private static let shop = """
    Resources:
      Q: {Type: AWS::SQS::Queue, Properties: {RedrivePolicy: {deadLetterTargetArn: parked, maxReceiveCount: 2}}}
      Charge:
        Type: AWS::Serverless::Function
        Properties: {Events: {In: {Type: SQS, Properties: {Queue: !Ref Q, BatchSize: 1}}}}
    """

  @Test func `sections show what the whole shows, in one program or two`() throws {
    let desk = """

        Desk:
          Type: AWS::Serverless::Function
          Properties: {Policies: [SQSSendMessagePolicy: {QueueName: !Ref Q}], Events: {Post: {Type: Api}}}
      """
    let templates = try Templates(Self.shop + desk + (0..<20).map { "\n  T\($0): {Type: AWS::SNS::Topic}" }.joined())
    let (loaded, report, options) = (templates.loaded, templates.report, CheckOptions(rules: RuleOptions()))
    let search = try #require(report.search)
    #expect(search.sections ?? 0 > 1 && search.isComplete)

    let shown = search.violations[try #require(report.findings.first { $0.code == "HW202" }?.shownBy)]
    let run = Lab.run(loaded, try #require(Lab.plan(of: shown, in: loaded)), options.run).scenarios[0]
    #expect(run.outcome.contains(.dup) && run.steps == shown.steps)

    let parts = [1, 2].map { Lab.part(of: loaded, options, Share($0, of: 2, design: 0)) }
    #expect(Lab.join(parts, of: loaded, options) == report)
    #expect(Lab.check(loaded, options) { _ in .stop }.search?.isComplete == false)
  }

  private func chain(of count: Int) throws -> Templates {
    let states = (0..<count).map { "S\($0): {Type: Task, Resource: f\($0), Next: S\($0 + 1)}, " }.joined()
    return try Templates("StartAt: S0\nStates: {\(states)S\(count): {Type: Succeed}}")
  }

  @Test(arguments: [60, 100])
  func `a long state machine is searched`(states: Int) throws {
    // The run without faults is enough to show that the search began.
    var options = CheckOptions()
    options.onlySites = []
    let report = Lab.check(try chain(of: states).loaded, options)
    #expect(report.search?.runs == 1)
    #expect(report.coverage?.parts.first?.missing == [])
  }

  @Test func `a large design without findings or expectations needs no run`() throws {
    let report = try chain(of: 160).report
    #expect(report.search?.runs == 0 && report.verdict(failOn: .error) == .pass)
  }

  @Test func `a run that never rests decides nothing without expectations`() throws {
    let slow = Self.shop.replacing("BatchSize: 1", with: "MaximumBatchingWindowInSeconds: 60")
      .replacing("{RedrivePolicy: {deadLetterTargetArn: parked, maxReceiveCount: 2}}", with: "{}")
    var report = try Templates(slow).report
    #expect(report.search?.isComplete == false)
    report.findings = []
    #expect(report.verdict(failOn: .error) == .pass)
  }

  @Test func `a mistake in the last branch of a long state machine is found`() throws {
    let task = "Type: Task, Retry: [{ErrorEquals: [States.ALL]}], Resource"
    let states = (0..<70).map { "S\($0): {\(task): f\($0), Next: S\($0 + 1)}, " }.joined()
    let branches = (0..<3).map { "B\($0): {\(task): b\($0), Next: Pay}, " }.joined()
    let machine =
      "StartAt: S0\nStates: {\(states)\(branches)Pay: {\(task): pay, End: true}, "
      + "S70: {Type: Choice, Choices: [{Next: B0}, {Next: B1}], Default: B2}}"
    let nodes = (0..<3).map { "b\($0): {do: [{effect: held\($0)}]}" }.joined(separator: ", ")
    let overlay = "from: t.yaml\nnodes: {\(nodes)}\nexpect: {once: [held0, held1, held2]}"
    let search = try #require(try Templates(machine, and: ["headway.yaml": overlay]).report.search)
    #expect(search.violations.filter { $0.code == .dup }.map(\.subject).sorted() == ["held0", "held1", "held2"])
    #expect(search.isComplete && search.represented > 0)
  }

  @Test func `retries over days are searched to their end`() throws {
    let retry = "{ErrorEquals: [States.ALL], MaxAttempts: 5, IntervalSeconds: 20, BackoffRate: 10}"
    let report = try Templates("StartAt: A\nStates: {A: {Type: Task, Resource: a, Retry: [\(retry)]}}").report
    #expect(report.search?.isComplete == true)
  }

  @Test(arguments: [true, false])
  func `only a FIFO queue is spared duplicates`(isFifo: Bool) throws {
    let report = try Templates(Self.shop.replacing("{Redrive", with: "{FifoQueue: \(isFifo), Redrive")).report
    #expect(report.coverage?.parts.last?.missing.contains("duplicate") == isFifo)
    #expect(report.search?.violations.map(\.code) == [.dup])
  }

  @Test func `a caught write leaves no saga half done`() throws {
    let machine = """
      StartAt: Hold
      States:
        Hold: {Type: Task, Resource: hold, Catch: &undo [{ErrorEquals: [States.ALL], Next: Free}], Next: Note}
        Note: {Type: Task, Resource: 'arn:aws:states:::dynamodb:putItem', Catch: *undo, End: true}
        Free: {Type: Task, Resource: free, Retry: [{ErrorEquals: [States.ALL], MaxAttempts: 99999999}], Next: Failed}
        Failed: {Type: Fail}
      """
    let overlay = """
      from: t.yaml
      nodes: {hold: {do: [{effect: held, key: id}]}, free: {do: [{effect: freed, key: id}]}}
      expect: {all_or_none: [[held, Note]], compensated_by: {held: freed}}
      """
    let report = try Templates(machine, and: ["headway.yaml": overlay]).report
    #expect(report.search?.violations.map { "\($0.code) \($0.faults)" } == [])
  }

  @Test(arguments: [("", []), ("max_runtime: 9s,", []), ("max_runtime: 15m,", ["HW106 error", "HW303 warning"])])
  func `in a graph file too a written limit is the slowest run`(_ limit: String, _ told: [String]) {
    let text = """
      channels: {q: {kind: queue, lease: 30s}}
      nodes:
        web: {kind: client, do: [{send: q}, {call: f, timeout: 10s}]}
        f: {kind: function, \(limit) trigger: [q, rpc], do: [{write: w, key: id}]}
      """
    let findings = Lab.lint(Lab.load(Array(text.utf8), file: "g.yaml"), RuleOptions()).findings
    #expect(findings.filter { ["HW106", "HW303"].contains($0.code) }.map { "\($0.code) \($0.severity)" } == told)
  }
}
