import Documents
import Foundation
import LabTesting
import Testing

/// Method: the real program reports on what designs survive, and what it prints is run or pasted into the file.
@Suite struct SurvivalReportTests {
  private static func jobs(_ queue: String = "max_deliveries: 4, dlq: true, redrive: ops", expect: String = "")
    -> String
  {
    """
    channels: {jobs: {kind: queue, lease: 10s, \(queue)}}
    nodes:
      web: {kind: client, do: [{send: jobs, key: id}]}
      worker: {trigger: jobs, do: [{call: pay, key: id}]}
      pay: {do: [{effect: charge, key: id}]}
    expect: {once: [charge], \(expect)}

    """
  }

  private let folder: Folder

  init() throws { folder = try Folder() }

  private func run(_ command: String, _ design: String, _ options: String...) throws -> Program {
    try folder.write("a.yaml", design)
    return try Program.run([command, "a.yaml", "--quiet"] + options, in: folder.url)
  }

  private func limits(_ result: Program) throws -> [[String?]] {
    let graph = try JSONReader.read(Array(result.output.utf8))["graphs"]?.elements?.first
    return try #require(graph?["limits"]?.elements).map { limit in
      ["of", "ridesOutMs", "result", "told", "fault"].map { limit[$0]?.text }
    }
  }

  @Test func `a pass says how long, what then and who acts, and run agrees`() throws {
    let report = try run("check", Self.jobs()).output
    let row = try #require(report.firstMatch(of: /\n  pay +(29|30)s +(parked[^\n]*)\n +--fault '([^']+)'/), "\(report)")
    #expect(row.2 == "parked, after web was told ok: team `ops` must redrive `jobs`")
    #expect(report.contains("\nneeds a person\n") && !report.contains("excused"))
    #expect(try run("check", Self.jobs(), "-v").output.contains("\nexcused "))
    #expect(try run("run", Self.jobs(), "--fault", String(row.3)).output.hasSuffix("; parked, after web was told ok\n"))
  }

  @Test func `a request with two dead letters needs both redrives`() throws {
    let design = """
      channels:
        mails: {kind: queue, dlq: true, redrive: marketing}
        parcels: {kind: queue, dlq: true, redrive: warehouse}
      nodes:
        web: {kind: client, do: [{send: mails, key: id}, {send: parcels, key: id}]}
        mailer: {trigger: mails, do: [{effect: email, key: id}]}
        packer: {trigger: parcels, do: [{effect: parcel, key: id}]}
      """
    let faults = ["--fault", "{poison: mailer/email}", "--fault", "{poison: packer/parcel}"]
    try folder.write("a.yaml", design)
    let words = try Program.run(["run", "a.yaml"] + faults, in: folder.url).output.replacing(/\s+/, with: " ")
    #expect(words.contains("team `marketing` must redrive `mails` and team `warehouse` must redrive `parcels`"))
    let json = try Program.run(["run", "a.yaml", "--format", "json"] + faults, in: folder.url).output
    let graph = try JSONReader.read(Array(json.utf8))["graphs"]?.elements?.first
    let others = graph?["scenarios"]?.elements?.first?["results"]?.elements?.first?["alsoParked"]?.elements
    #expect(others?.map { [$0["node"]?.text, $0["owner"]?.text] } == [["packer", "warehouse"]], "\(json)")
  }

  @Test func `check lists work that is parked in one place beside work that is parked in two`() throws {
    let design = """
      channels:
        mails: {kind: queue, max_deliveries: 2, dlq: true, redrive: marketing}
        parcels: {kind: queue, max_deliveries: 2, dlq: true, redrive: warehouse}
      nodes:
        web: {kind: client, do: [{send: mails, key: id}, {send: parcels, key: id}]}
        mailer: {trigger: mails, do: [{call: customers}, {effect: email, key: id}]}
        packer: {trigger: parcels, do: [{call: customers}, {effect: parcel, key: id}]}
        customers: {do: [{read: address}]}
      """
    let words = try run("check", design, "-v").output.replacing(/\s+/, with: " ")
    #expect(words.contains("must redrive `mails` and team `warehouse` must redrive `parcels`"), "\(words)")
    #expect(words.contains(/must redrive `mails` (?!and team)/), "\(words)")
  }

  @Test func `a report asks for no redrive that does harm`() throws {
    let design = Self.jobs("max_deliveries: 1, dlq: true, redrive: ops").replacing("charge, key: id", with: "charge")
      .replacing("pay, key: id}", with: "pay}, {effect: mail}")
    let report = try run("run", design, "--fault", "{crash: worker, before: mail}").output
    #expect(report.contains("must repair it by hand") && !report.contains("must redrive"), "\(report)")
  }

  @Test func `a recovery that fails at two places names both teams`() throws {
    let design = """
      channels:
        mails: {kind: queue, max_deliveries: 1, dlq: true, redrive: marketing}
        parcels: {kind: queue, dlq: true, redrive: warehouse}
      nodes:
        web: {kind: client, do: [{send: mails, key: id}, {send: parcels, key: id}]}
        mailer: {trigger: mails, do: [{effect: email}, {write: sent, key: id}]}
        packer: {trigger: parcels, do: [{effect: parcel, key: id}]}
      """
    try folder.write("a.yaml", design)
    let faults = ["--fault", "{crash: mailer, before: sent}", "--fault", "{poison: packer/parcel}"]
    let words = try Program.run(["run", "a.yaml"] + faults, in: folder.url).output.replacing(/\s+/, with: " ")
    #expect(words.contains("team `marketing` and team `warehouse` must repair it by hand"), "\(words)")
    #expect(words.contains("a redrive of `mails` together with a redrive of `parcels` breaks"), "\(words)")
  }

  @Test func `the JSON of a run names a loss that no anomaly explains`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: flow}]}
        flow: {work: durable, do: [{reply: ok}, {call: pay, retry: 0}]}
        pay: {do: [{effect: charge}]}
      expect: {eventually: [charge]}
      """
    let result = try run("run", design, "--fault", "{drop: flow -> pay}", "--format", "json")
    let graph = try JSONReader.read(Array(result.output.utf8))["graphs"]?.elements?.first
    let scenario = try #require(graph?["scenarios"]?.elements?.first)
    #expect(scenario["outcome"]?.elements?.isEmpty == true)
    #expect(scenario["unexplained"]?.elements?.map(\.text) == ["LOST"])
  }

  @Test(arguments: [("2s", false), ("4s", true)])
  func `a batch that times out is stuck only if each record does so alone`(takes: String, isStuck: Bool) throws {
    let design = """
      channels: {jobs: {product: sqs, max_deliveries: 2, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {engine: lambda, trigger: jobs, do: [{compute: render, takes: \(takes)}, {write: page, key: id}]}
      expect: {once: [page]}
      """
    let result = try run("run", design, "--load", "{count: 3, every: 1ms}", "--save", "run.json")
    #expect(result.output.contains("PARKED") && result.output.contains("STUCK") == isStuck, "\(result.output)")
    let replay = try Program.run(["replay", "run.json", "--quiet"], in: folder.url)
    #expect(replay.output.contains("STUCK") == isStuck && replay.output.contains("The same run"), "\(replay.output)")
  }

  @Test func `the records of a failed batch do not wait for each other until they expire`() throws {
    let design = """
      channels: {jobs: {product: sqs, lease: 20m, retention: 5h, max_deliveries: 1, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {kind: function, trigger: jobs, do: [{compute: render, takes: 10m}, {write: page, key: id}]}
      expect: {once: [page]}
      """
    let result = try run("run", design, "--load", "{count: 100, every: 1ms}")
    #expect(result.status == 0 && result.output.contains("PARKED"), "\(result.output.suffix(2_000))")
  }

  @Test(arguments: [("13d", "parked"), ("15d", "lost")])
  func `a dead letter lasts as long as the report says`(length: String, result: String) throws {
    let design = Self.jobs().replacing("lease:", with: "keeps_age: true, lease:")
    #expect(try run("check", design).output.contains(/dead\s+letters\s+last\s+14d/))
    let report = try run("run", design, "--fault", "{down: pay, at: 0s, for: \(length)}").output
    #expect(report.hasSuffix("; \(result), after web was told ok\n"))
  }

  @Test func `the report shows the worst partial work and a dead letter that expires, and who acts`() throws {
    let design = try #require(TextFile.read(Repository.path("Graphs/ticket-sales/keys-and-outbox.yaml")))
    let report = try run("check", design).output.replacing(/\s+/, with: " ")
    #expect(report.contains("`seat_hold` and `charge` happened, but no `sale`"))
    #expect(report.contains("nothing finishes partial work: the caller `fan-app` must follow up"))
    #expect(
      report.contains(
        /mails any outage beyond \w+: done[^:]+: team backlog: 4d `[^`]+` must delete a dead letter of `tickets`/))
  }

  @Test func `coupling has the limits of check`() throws {
    let checked = try limits(run("check", Self.jobs(), "--format", "json"))
    #expect(checked.map { $0[0] } == ["worker", "pay", "jobs"])
    #expect(try limits(run("coupling", Self.jobs(), "--format", "json")) == checked)
  }

  @Test func `the report on 28 nodes fits in 40 lines`() throws {
    let design = try #require(TextFile.read(Repository.path("Graphs/marketplace/durable-saga.yaml")))
    let report = try run("check", design).output
    #expect(report.hasPrefix("if this is down") && report.count { $0 == "\n" } <= 40, "\(report)")
  }

  @Test func `a repeated call to an external without steps is a question`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: bank}]}
        bank: {kind: external}
      expect: {}
      """
    #expect(try run("check", design).output.contains("`bank` called twice: say what it does"))
  }

  @Test func `the tolerance that a report offers makes it pass`() throws {
    let report = try run("check", Self.jobs("max_deliveries: 4")).output
    let offer = try #require(report.firstMatch(of: /or: +(tolerate: \[.*\])/), "\(report)")
    #expect(try run("check", Self.jobs("max_deliveries: 4", expect: String(offer.1))).status == 0)
  }

  @Test func `fix meets rides_out`() throws {
    #expect(try run("check", Self.jobs(expect: "rides_out: 2m")).status == 1)
    #expect(try run("fix", Self.jobs(expect: "rides_out: 2m"), "--apply", "1").status == 0)
    #expect(try Program.run(["check", "a.yaml", "-q"], in: folder.url).output.hasPrefix("PASS"))
  }

  @Test func `fix updates the effects of a scenario whose failure it ends`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 1}]}
        pay: {do: [{effect: charge}]}
      scenarios:
        twice: {faults: [{drop: pay -> web}], outcome: [DUP], result: done, effects: {charge: 2}}
      """
    #expect(try run("fix", design, "--apply", "1").status == 0)
    #expect(TextFile.read(folder.url.path + "/a.yaml")?.contains("result: done, effects: {charge: 1}") == true)
  }

  @Test func `diff reports a limit that got shorter`() throws {
    try folder.write("b.yaml", Self.jobs("max_deliveries: 2, dlq: true, redrive: ops"))
    #expect(try run("diff", Self.jobs(), "b.yaml").output.contains(/lower limit +pay down: rides out 10s instead of/))
    #expect(try run("diff", Self.jobs(), "b.yaml", "--format", "json").output.contains("\"shorter\": true"))
  }

  @Test(
    arguments: Sweep.table([
      ("rides_out: 20s", "rides_out: 10s"), ("rides_out: 20s", "rides_out: {pay: 20s}"), ("rides_out: {pay: 1s}", ""),
      ("tolerate: [{anomaly: DUP, under: [poison], because: rare}]", "tolerate: [{anomaly: DUP, because: rare}]"),
      ("tolerate: [{anomaly: DUP, under: [poison], because: rare}]", "tolerate: [{under: [poison], because: rare}]"),
      ("tolerate: [{under: [poison], because: rare}]", "tolerate: [{under: [poison, crash], because: rare}]"),
      ("}\nscenarios: {a: {result: done}", "}\nscenarios: {a: {}"),
      ("}\nscenarios: {a: {effects: {charge: 1}}", "}\nscenarios: {a: {}"),
    ]))
  func `diff rates a weaker demand as risky, and a stricter one as safe`(strict: String, weak: String) throws {
    for (old, new, status) in [(strict, weak, 1), (weak, strict, 0)] {
      try folder.write("b.yaml", Self.jobs(expect: new))
      let result = try run("diff", Self.jobs(expect: old), "b.yaml", "--fail-on", "risky", "--format", "json")
      #expect(result.status == status && result.output.contains("the check is"))
    }
  }

  @Test func theOptionsOfARaceHaveTheirHolds() throws {
    let folder = try Folder()
    let run = try Program.run(
      ["check", Program.root + "/Graphs/late-cache-fill/fill-if-untouched.yaml"], in: folder.url)
    #expect(run.output.contains("--fault '{hold: ") && !run.output.contains("--fault ''"))
  }
}
