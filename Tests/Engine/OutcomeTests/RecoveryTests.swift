import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Testing
import Tracing

/// Method: one run leaves work parked or waiting. The recovery finishes it in one design, and cannot in its twin.
@Suite struct RecoveryTests {
  private static func design(_ steps: String, worker: String = "", beside nodes: String = "", expect: String) -> String
  {
    """
    channels: {jobs: {kind: queue, max_deliveries: 2, dlq: dead}, dead: {kind: queue, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, \(worker) do: [\(steps)]}
      \(nodes)
    expect: {\(expect)}
    """
  }

  private func plan(_ design: String, _ faults: [String]) throws -> (LoadedGraph, RunPlan) {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    var plan: RunPlan?
    if case .plan(let found) = Lab.plan(loaded, scenario: nil, faults: faults, as: "fault") { plan = found }
    return (loaded, try #require(plan, "\(faults) do not fit: \(loaded.diagnostics.map(\.message))"))
  }

  private func run(_ design: String, under faults: String..., load: Load? = nil) throws -> ScenarioReport {
    var (loaded, plan) = try plan(design, faults)
    plan.load = load ?? plan.load
    return try #require(Lab.run(loaded, plan, RunOptions(), isTold: plan.isReadable).scenarios.first)
  }

  private static let keyed = design(
    "{effect: charge, key: id}, {effect: mail, key: id}", expect: "once: [charge, mail]")
  private static let wedged = design(
    "{read: claim, row: id, found: [{fail: taken}]}, {write: claim, row: id}, {effect: mail, key: id}",
    expect: "once: [mail]")

  @Test func `a run whose redrive works ends at its first rest`() throws {
    let run = try run(Self.keyed, under: "{poison: worker/mail}")
    #expect(run.violated == [] && run.outcome == [.parked, .partial])
    #expect(run.isRecoveryConfirmed && run.recoveryStep == nil)
    let verbs = run.recoveryTrace.map(\.verb).filter { [.recoveryBegan, .fixed, .redriven, .did].contains($0) }
    #expect(verbs == [.recoveryBegan, .fixed, .redriven, .did])
    #expect(!run.trace.contains { $0.verb == .recoveryBegan })
  }

  @Test func `work that its own claim parks again is stuck, and the outcome is that of the first rest`() throws {
    let run = try run(Self.wedged, under: "{poison: worker/mail}", load: .single)
    #expect(run.violated.contains("once mail") && !run.outcome.contains(.stuck) && run.outcome.contains(.parked))
    #expect(run.anomalies.contains { $0.account?.reason == .parkedAgain && $0.account?.recovery == .appeared })
    let marker = try #require(run.trace.first { $0.verb == .recoveryBegan })
    #expect(marker.step == run.recoveryStep.map { $0 + 1 })
    #expect(run.trace.count { $0.verb == .redriven } == 1)
  }

  @Test func `a redrive that repeats an effect is a violation`() throws {
    let design = Self.design("{effect: charge}, {effect: mail}", expect: "once: [charge, mail]")
      .replacing("max_deliveries: 2", with: "max_deliveries: 1")
    let run = try run(design, under: "{poison: worker/mail}")
    #expect(run.violated == ["once charge"] && !run.outcome.contains(.dup))
  }

  @Test(arguments: [("", true), (", cancels: seat", false)])
  func `a redrive after the work was undone must be refused`(cancels: String, isBroken: Bool) throws {
    let design = """
      channels: {jobs: {kind: queue, max_deliveries: 2, dlq: true}}
      nodes:
        web: {kind: client, do: [{call: trip, key: id}]}
        trip:
          work: durable
          do:
            - {reply: accepted}
            - {effect: charge, key: id, undo: {effect: refund, key: id}}
            - {write: booking, key: id, undo: {call: airline.cancel}}
            - {send: jobs, reply_to: booked}
            - {wait: booked, timeout: 1h, else: [{fail: late}]}
        airline:
          handlers:
            jobs: [{effect: seat, key: id}]
            cancel: [{effect: release, key: id\(cancels)}]
      expect: {once: [seat], all_or_none: [[charge, seat]], compensated_by: {seat: release}}
      """
    let run = try run(design, under: "{poison: airline/jobs/seat}")
    #expect(run.violated.contains("all_or_none charge, seat") == isBroken)
  }

  @Test(arguments: ["retry: 1, exhausted: pause", "retry: 1, exhausted: pause, attempts: server", "retry: forever"])
  func `a durable run that is paused or keeps retrying finishes`(settings: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: flow, key: id}]}
        flow: {work: durable, \(settings), do: [{reply: ok}, {effect: charge}, {effect: mail}]}
      expect: {once: [charge, mail]}
      """
    let run = try run(design, under: "{poison: flow/mail}")
    #expect(run.violated == [] && run.isRecoveryConfirmed)
    #expect(run.recoveryTrace.filter { $0.verb == .did }.map(\.subject) == [.name("mail")])
  }

  @Test func `a node that never restarts is restarted, and no other`() throws {
    let run = try run(Self.keyed, under: "{crash: worker, after: charge, restart: never}")
    #expect(run.violated == [] && run.recoveryTrace.filter { $0.verb == .restarted }.map(\.actor) == ["worker"])
  }

  @Test(arguments: [("{effect: charge, key: id}", []), ("{effect: charge}", ["once charge"])])
  func `work that a fallback hands to an operator runs again`(charge: String, broken: [String]) throws {
    let design = Self.design(
      "\(charge), {call: post, on_error: [{send: review}]}", beside: "post: {do: [{effect: mail, key: id}]}",
      expect: "once: [charge, mail]"
    ).replacing("channels: {", with: "channels: {review: {kind: queue, redrive: ops}, ")
    let run = try run(design, under: "{poison: post/mail}")
    #expect(run.violated == broken && (run.trace + run.recoveryTrace).contains { $0.verb == .rerun })
  }

  @Test(arguments: [("{effect: page}", true), ("{effect: mail, key: id}", false)])
  func `dead letters are redriven after an alert, but not after a takeover`(step: String, isRedriven: Bool) throws {
    let design = Self.design(
      "{effect: mail, key: id}", beside: "desk: {trigger: dead, do: [\(step)]}", expect: "once: [mail]")
    let run = try run(design, under: "{poison: worker/mail}")
    #expect(run.violated == [] && run.recoveryTrace.contains { $0.verb == .redriven } == isRedriven)
  }

  @Test(arguments: [
    ("{call: chat, key: post}", false), ("{write: job, to: done}, {call: chat, key: post}", false),
    ("{read: job, is: {queued: [{effect: report, key: id}]}}, {call: chat, key: post}", false),
    ("{write: job, to: failed}, {call: chat, key: post}", true),
    ("{effect: report, key: id}, {call: chat, key: post}", true),
  ])
  func `a takeover does what is missing, or closes the row`(steps: String, isTakeover: Bool) throws {
    let run = try run(Self.claiming(desk: steps), under: "{poison: worker/report}", load: .single)
    #expect(run.violated.contains("eventually report") == !isTakeover)
    #expect((run.trace + run.recoveryTrace).contains { $0.verb == .redriven } == !isTakeover)
  }

  @Test func `a consumer that only releases the claim leaves the work to the redrive`() throws {
    let design = Self.claiming(desk: "{write: job, to: queued}, {effect: page}")
    let run = try run(design, under: "{poison: worker/report}", load: .single)
    #expect(run.violated == [] && run.requests.map(\.result) == [.parked])
  }

  @Test func `an alert does not finish work whose last transition is missing`() throws {
    let design = Self.claiming(desk: "{call: chat, key: post}").replacing("[queued],", with: "[queued, running],")
    let run = try run(design, under: "{poison: worker/job-2}", load: .single)
    #expect(run.requests.map(\.recovery?.hasWorked) == [true])
  }

  @Test(arguments: [false, true])
  func `a takeover has to do the work of every item`(doesItems: Bool) throws {
    let each = "{each: 2, by: line, do: [{compute: pack}, {call: depot}]}"
    let nodes = [
      "desk: {trigger: dead, do: [\(doesItems ? each + ", " : ""){call: post}]}",
      "depot: {do: [{effect: ship, key: line}]}", "post: {do: [{effect: mail, key: id}]}",
    ].joined(separator: "\n  ")
    let design = Self.design("\(each), {call: post}", beside: nodes, expect: "eventually: [ship]")
    let run = try run(design, under: "{poison: worker/pack}", load: .single)
    #expect(run.violated == [] && run.requests.map(\.result) == [doesItems ? .done : .parked])
  }

  private static func claiming(desk steps: String) -> String {
    """
    rows: {job: {by: id, states: [queued, running, done, failed], initial: queued}}
    channels: {jobs: {kind: queue, max_deliveries: 2, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker:
        trigger: jobs
        do:
          - {write: job, from: [queued], to: running}
          - {effect: report, key: id}
          - {write: job, to: done}
          - {call: chat, key: post}
      desk: {trigger: jobs.dlq, do: [\(steps)]}
      chat: {kind: external, idempotency: true}
    expect: {eventually: [report]}
    """
  }

  @Test func `only the dead letters that were not taken over are redriven`() throws {
    let design = Self.design(
      "{call: gate}, {effect: mail}",
      beside: "gate: {do: []}\n  post: {do: [{effect: mail}]}\n"
        + "  desk: {trigger: dead, do: [{call: post, on_error: [{effect: page}]}]}",
      expect: "once: [mail]")
    let two = Load(count: 2, every: .seconds(1))
    let run = try run(design, under: "{down: gate, at: 0s, for: 1h}", "{poison: post/mail}", load: two)
    #expect(run.violated == [] && run.requests.map(\.result) == [.parked, .done])
    #expect(run.recoveryTrace.count { $0.verb == .redriven } == 1)
  }

  @Test func `a consumer that still retries finishes the work without a redrive`() throws {
    let design = Self.design(
      "{call: post}",
      beside: "post: {do: [{effect: mail}]}\n  desk: {work: durable, trigger: dead, do: [{call: post}]}",
      expect: "once: [mail]")
    let run = try run(design, under: "{poison: post/mail}")
    #expect(run.violated == [] && run.requests.map(\.result) == [.waiting])
    let verbs = run.recoveryTrace.map(\.verb)
    #expect(verbs.contains(.did) && !verbs.contains(.redriven))
  }

  @Test func `only the group that parked a record of a topic gets it again`() throws {
    let design = """
      channels: {news: {kind: topic, max_deliveries: 2, dlq: true}}
      nodes:
        web: {kind: client, do: [{publish: news}]}
        left: {trigger: news, do: [{effect: mail}]}
        right: {trigger: news, do: [{effect: text}]}
      expect: {once: [mail, text]}
      """
    let run = try run(design, under: "{poison: left/mail}")
    #expect(run.violated == [] && run.recoveryTrace.filter { $0.verb == .did }.map(\.actor) == ["left"])
  }

  @Test(arguments: [Self.keyed, Self.wedged])
  func `a load that is judged in cohorts has the verdict of a single trigger`(design: String) throws {
    let many = Load(count: 2_000, every: .milliseconds(50))
    let (one, all) = (
      try run(design, under: "{poison: worker/mail}", load: .single),
      try run(design, under: "{poison: worker/mail, nth: 1500}", load: many)
    )
    #expect(all.violated == one.violated && all.isRecoveryConfirmed == one.isRecoveryConfirmed)
  }

  @Test(arguments: [[], ["{redrive: jobs}"]])
  func `a saved run with a recovery replays exactly`(redrive: [String]) throws {
    let (loaded, plan) = try plan(Self.wedged, ["{poison: worker/mail}"] + redrive)
    let report = Lab.replay(try #require(Lab.record(loaded, plan, RunOptions())))
    #expect(report.replay?.isExact == true && report.scenarios[0].violatingCodes.contains(.stuck))
  }

  // MARK: A redrive that the user asks for

  @Test(arguments: ["{redrive: jobs}", "{redrive: dead}", "{redrive: jobs, at: 1h}"])
  func `a redrive finishes the work within the run`(redrive: String) throws {
    let run = try run(Self.keyed, under: "{poison: worker/mail}", redrive)
    #expect(run.outcome == [] && run.excuses.isEmpty && run.unstruck == [] && run.passed)
  }

  @Test func `a redrive survives restarts of both brokers`() throws {
    let run = try run(
      Self.keyed, under: "{poison: worker/mail}", "{crash: jobs/broker, at: 30m}", "{crash: dead/broker, at: 40m}",
      "{redrive: jobs, at: 1h}", "{crash: jobs/broker, at: 2h}")
    #expect(run.outcome == [] && run.trace.count { $0.verb == .delivered } == 3)
  }

  @Test func `a redrive that finds no dead letters fails the run`() throws {
    let run = try run(Self.keyed, under: "{redrive: jobs}")
    #expect(run.unstruck.texts == ["{redrive: jobs}"] && !run.passed)
  }

  @Test(arguments: ["{redrive: jobs}", "{redrive: jobs, at: 1h}"])
  func `a second redrive of one dead letter finds none`(second: String) throws {
    let run = try run(Self.keyed, under: "{poison: worker/mail}", "{redrive: jobs, at: 30m}", second)
    #expect(run.unstruck.texts == [second])
  }

  @Test func `a dead letter that has expired does not come back`() throws {
    let design = Self.keyed.replacing("redrive: ops", with: "redrive: ops, retention: 10m")
    let run = try run(design, under: "{poison: worker/mail}", "{redrive: jobs, at: 1h}")
    #expect(run.unstruck.count == 1 && run.violated.contains("once mail"))
  }

  @Test func `a channel without a dead-letter queue cannot be redriven`() throws {
    let design = Self.keyed.replacing(", dlq: dead", with: "") + "\nscenarios: {again: {faults: [{redrive: jobs}]}}"
    let errors = Lab.load(Array(design.utf8), file: "design.yaml").diagnostics.filter { $0.severity == .error }
    #expect(errors.map(\.message) == ["`jobs` has no dead-letter queue, so there is nothing to redrive"])
  }
}
