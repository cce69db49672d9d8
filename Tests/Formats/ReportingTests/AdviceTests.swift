import Checking
import LabEngine
import LabTesting
import ProgressGraph
import Remedies
import Results
import Testing
import Tracing

@testable import Reporting

/// Method: a design has its remedy written into it as `«before|after»`. The advice on the first version must name that
/// change and no other, and the second version, read from its text, must show what the advice promised.
@Suite struct AdviceTests {
  struct Case: CustomTestStringConvertible {
    var advice: [String]
    var nodes: [String]
    var fault = ""
    var load = "1"
    var rest = ""
    var leaves: [AnomalyCode] = []
    /// The advice if the design does not tolerate repeats; nil if it never does.
    var plainAdvice: [String]?

    var testDescription: String { advice.joined(separator: ", ") }

    /// A client, the channel `jobs`, and a worker that reads it.
    static func worker(
      _ advice: String, _ channel: String, reader: String = "", node: String = "", steps: String = "{effect: mail}",
      fault: String = "", load: String = "1", leaves: [AnomalyCode] = []
    ) -> Case {
      let nodes = [
        "web: {kind: client, do: [{\(channel.contains("topic") ? "publish" : "send"): jobs}]}",
        "worker: {trigger: {jobs: {\(reader)}}, do: [\(steps)], \(node)}",
      ]
      return Case(
        advice: [advice], nodes: nodes, fault: fault, load: load, rest: "channels: {jobs: {\(channel)}}", leaves: leaves
      )
    }

    func expecting(_ expectation: String) -> Case {
      var copy = self
      copy.rest += "\nhorizon: 10m\nexpect: {\(expectation)}"
      return copy
    }

    /// For a remedy that would otherwise need a key too, because it lets another fault repeat an effect.
    var toleratingRepeats: Case { toleratingRepeats(otherwise: advice + ["`key: request_id`"]) }

    func toleratingRepeats(otherwise plainAdvice: [String]) -> Case {
      var copy = self
      copy.plainAdvice = plainAdvice
      return copy
    }

    /// The same design without its tolerance. Its second version has just the edits of that advice.
    var plain: Case? {
      guard let plainAdvice else { return nil }
      var copy = self
      (copy.advice, copy.plainAdvice) = (plainAdvice, nil)
      if !plainAdvice.contains(advice[0]) { copy.nodes = nodes.map { $0.replacing(/«(.*?)\|.*?»/) { $0.1 } } }
      copy.nodes = copy.nodes.map { $0.replacing(/effect: \w+/) { $0.0 + "«|, key: id»" } }
      return copy
    }

    func loaded(isMended: Bool = false) -> LoadedGraph {
      let scenario = "scenarios: {it: {load: \(load), faults: [\(fault)]}}"
      let tolerance = plainAdvice == nil ? "" : "\nexpect: {tolerate: [{anomaly: DUP, because: harmless}]}"
      let text = (["nodes:"] + nodes.map { "  " + $0 } + [rest + tolerance, scenario]).joined(separator: "\n")
      return Lab.load(Array(text.replacing(/«(.*?)\|(.*?)»/) { isMended ? $0.2 : $0.1 }.utf8), file: "test.yaml")
    }

    func run(isMended: Bool = false, steps: Int? = nil, pace: Pace = .goOn) throws -> ScenarioReport {
      let (loaded, options) = (loaded(isMended: isMended), RunOptions(logs: .ideal))
      let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))")
      let plan = try #require(Lab.plan(graph, scenario: "it", faults: []))
      var report = Lab.run(loaded, plan, options, isTold: false)
      if let steps { report.scenarios[0].steps = steps }
      Lab.advise(onRun: &report, of: loaded, plan, options) { pace }
      return report.scenarios[0]
    }
  }

  static let doubled = Case.worker(
    "`key: request_id` on step `mail` of `worker`", "kind: queue, dlq: true", steps: "{effect: mail«|, key: id»}",
    fault: "{crash: worker, after: mail}")

  /// No key fits both, so the advice has to be a setting.
  private static let twoMails = "{each: 2, do: [{effect: mail}]}"

  static let deliveries: [Case] = [
    doubled,
    .worker(
      "`timeout: 10s` on `worker`", "kind: queue", node: "engine: temporal, timeout: «2s|10s»",
      steps: "{compute: plan, takes: 4s}, {effect: mail}"
    ).toleratingRepeats,
    // No `dlq` for a lease that is too short.
    .worker(
      "`lease: 4h` on `jobs`", "kind: queue, lease: «1h|4h»", node: "latency: 3h", steps: "{effect: mail, key: id}"),
    .worker("`lease: 1m`", "product: sqs, dlq: true«|, lease: 1m»", node: "latency: 40s"),
    .worker("`max_hold: 10m`", "kind: topic, dlq: true«|, max_hold: 10m»", node: "latency: 7m"),
    .worker("`lease: 1m`", "kind: queue, lease: «forever|1m»", fault: "{crash: worker, before: mail}")
      .toleratingRepeats,
    .worker(
      "`dedup: 5m`", "kind: queue«|, dedup: 5m»", node: "work: idempotent", steps: twoMails,
      fault: "{drop: jobs -> web}"),
    .worker("`key: request_id`", "product: sqs", steps: "{effect: mail«|, key: id»}", fault: "{drop: jobs -> web}"),
    .worker("`ack: after`", "product: sidekiq", node: "«|ack: after»", fault: "{crash: worker, before: mail}")
      .toleratingRepeats,
    .worker("`retention: 4h`", "kind: queue, retention: «1h|4h»", fault: "{crash: worker, at: 0s, restart: 2h}"),
    .worker(
      "`start: earliest`", "kind: topic", reader: "start: «latest|earliest»", fault: "{down: worker, at: 0s, for: 1m}"),
    .worker(
      "`dlq: true`", "kind: queue, max_deliveries: 3", reader: "«|dlq: true»", fault: "{poison: worker/mail}",
      leaves: [.parked]),
    .worker(
      "`skip_poison: park`", "kind: queue", node: "skip_poison: «drop|park»", fault: "{poison: worker/mail}",
      leaves: [.parked]),
    .worker(
      "`partial: record`", "kind: queue, dlq: true", reader: "batch: 3, window: 1s, partial: «all|record»",
      fault: "{poison: worker/mail, nth: 3}", load: "{count: 3, every: 1ms}", leaves: [.parked]),
    .worker(
      "`commit: record`", "kind: topic, partitions: 1", reader: "commit: «5s|record»", steps: twoMails,
      fault: "{crash: worker, before: mail, nth: 3}", load: "{count: 3, every: 100ms}"
    ).expecting("tolerate: [{anomaly: DUP, because: harmless}]"),
    .worker(
      "`key: request_id`", "kind: topic, partitions: 1", reader: "commit: 5s", steps: "{effect: mail«|, key: id»}",
      fault: "{crash: worker, before: mail, nth: 3}", load: "{count: 3, every: 100ms}"),
    .worker(
      "`max_deliveries: 10`", "kind: queue, max_deliveries: 2", reader: "«|max_deliveries: 10»", steps: "{call: smtp}",
      fault: "{down: smtp, at: 0s, for: 3m}"),
    .worker(
      "`backoff: [10m]`", "kind: queue, lease: 2s, max_deliveries: 3", reader: "«|backoff: [10m]»",
      steps: "{call: smtp}", fault: "{down: smtp, at: 0s, for: 10m}"),
    .worker(
      "`recorded: true`", "kind: queue", node: "work: durable",
      steps: "{publish: sums, recorded: «false|true»}, {wait: 1m}"),
    .worker(
      "`guarantee: exactly_once`", "kind: topic", node: "kind: stream, guarantee: «at_least_once|exactly_once»",
      steps: "{publish: sums}", fault: "{crash: worker, after: sums}"),
    .worker(
      "`transaction_timeout: 2h`", "kind: topic", node: "kind: stream, transaction_timeout: «15m|2h»",
      steps: "{publish: sums}", fault: "{crash: worker, during: checkpoint, restart: 1h}"),
    .worker("`max_runtime: 10s`", "kind: queue, dlq: true", node: "kind: function, latency: 5s, max_runtime: «3s|10s»")
      .toleratingRepeats,
    .worker(
      "`work: idempotent`", "kind: queue", node: "«|work: idempotent»", steps: "{each: 2, do: [{effect: mail}]}",
      fault: "{crash: worker, after: work}"),
  ]

  static let calls: [Case] = [
    // No "let the caller retry" where it did.
    Case(
      advice: ["adjust the timeouts (`timeout: 10s`"],
      nodes: [
        "web: {kind: client, do: [{call: shop, retry: 2«|, timeout: 10s»}]}",
        "shop: {latency: 5s, do: [{write: order, key: id}]}",
      ]),
    Case(
      advice: ["retry until the fault is over (`retry: 10`"],
      nodes: ["web: {kind: client, do: [{call: shop, retry: «2|10»}]}", "shop: {do: [{write: order, key: id}]}"],
      fault: "{crash: shop, after: order, restart: 1m}"),
    // No `serial` against reordering on the way.
    Case(
      advice: ["`version: version` on step `status` of `app`"],
      nodes: ["web: {kind: client, do: [{call: app, timeout: 10s}]}", "app: {do: [{write: status«|, version: at»}]}"],
      fault: "{reorder: web -> app}", load: "{count: 2, every: 10ms, same: [user]}",
      rest: "expect: {ordered: [{app: user}]}"),
    Case(
      advice: ["retry until the fault is over (`retry: 3`", "`key: order_id` on step `order`"],
      nodes: ["web: {kind: client, do: [{call: shop«|, retry: 3»}]}", "shop: {do: [{write: order«|, key: id»}]}"],
      fault: "{drop: shop -> web}"),
    Case(
      advice: ["`dedup_window: 2d`"],
      nodes: [
        "web: {kind: client, do: [{call: bank, key: id, retry: 1, backoff: 30h}]}",
        "bank: {dedup_window: «1d|2d», do: [{effect: charge, key: id}]}",
      ], fault: "{drop: bank -> web}"),
    Case(
      advice: ["store, then reply"],
      nodes: [
        "web: {kind: client, do: [{call: shop, on_error: [{stop: sorry}]}]}",
        "shop: {do: [«|{send: jobs}, »{reply: ok}«, {effect: mail, key: id}|»]}",
        "«|worker: {trigger: jobs, do: [{effect: mail, key: id}]}»",
      ],
      fault: "{crash: «shop|worker», before: mail}"),
    Case(
      advice: ["`trigger: every 1m`"], nodes: ["job: {trigger: «cron|every» 1m, do: [{effect: report}]}"],
      fault: "{down: job, at: 0s, for: 150s}", load: "{count: 3, every: 1m}"
    ).toleratingRepeats,
    Case(
      advice: ["`retry: 10`", "`exhausted: pause`"],
      nodes: [
        "web: {kind: client, do: [{call: shop, await: false, reliable: true}]}",
        "shop: {work: durable, «|retry: 10, exhausted: pause, »do: [{effect: mail}]}",
      ], fault: "{poison: shop/mail}", rest: "horizon: 10m", leaves: [.parked]),
  ]

  static let rows: [Case] = [
    Case(
      advice: ["conditional write (`if: unchanged` on step `cart-2` of `shop`)"],
      nodes: [
        "web: {kind: client, concurrency: 2, do: [{call: shop, retry: 1}]}",
        "shop: {concurrency: 2, do: [{read: cart, row: id}, {wait: 50ms},"
          + " {write: cart, row: id«|, if: unchanged»}]}",
      ], load: "{count: 2, every: 1ms, same: [id]}"
    ).toleratingRepeats(otherwise: ["conditional write (`if: unchanged` on step `cart-2` of `shop`)"]),
    // In this order only `a` overwrites, but a condition on `a` alone leaves the opposite order broken.
    Case(
      advice: ["`else: [{stop: done}]` on step `paid-2` of `shop.a`", "on step `paid-2` of `shop.b`"],
      nodes: [
        "web: {kind: client, do: [{parallel: [[{call: shop.a}], [{call: shop.b}]]}]}",
        "shop: {concurrency: 2, handlers: {a: [\(checkThenAct)], b: [\(checkThenAct)]}}",
      ], fault: "{hold: shop, before: a/paid-2, until: b/paid-2}"),
    // A refused write would come after the second mail, so that needs a key.
    Case(
      advice: ["unique insert (`if: unchanged`", "`key: id` on step `mail`"],
      nodes: [
        "job: {trigger: every 1s, concurrency: 2, do: [{read: sent, row: id, found: [{stop: sent}]},"
          + " {compute: smtp, takes: 5s}, {effect: mail«|, key: id»},"
          + " {write: sent, row: id«|, if: unchanged, else: [{stop: sent}]»}]}"
      ], load: "{count: 2, same: [id]}", rest: "expect: {once: [{mail: id}]}"),
    .worker(
      "`key: id` on step `mail`", "kind: queue", steps: "{effect: mail«|, key: id»}", load: "{count: 2, same: [id]}"
    ).expecting("once: [{mail: id}]"),
    .worker(
      "`lease: 1m` on `worker.serial`", "kind: queue", node: "serial: {by: id, lease: «forever|1m»}",
      steps: "{effect: mail, key: job}",
      fault: "{crash: worker, before: mail}"
    ).expecting("eventually: [mail]"),
    Case(
      advice: ["`lease: 5m` on `job.serial`"],
      nodes: [
        "job: {trigger: every 1s, concurrency: 2, serial: {by: id, lease: «1m|5m»},"
          + " do: [{read: sum, row: id}, {compute: add, takes: 3m}, {write: sum, row: id}]}"
      ], load: "{count: 2, same: [id]}"),
    .worker(
      "`pinned: true`", "kind: queue", node: "work: durable«|, pinned: true»",
      steps: "{effect: post}, {wait: 1m}, {effect: mail}", fault: "{deploy: worker, at: 10s, changes: post}"),
  ]

  private static let checkThenAct =
    "{read: paid, row: id, found: [{stop: done}]}, {write: paid, row: id«|, if: unchanged, else: [{stop: done}]»}"

  private static let all = deliveries + calls + rows

  @Test(arguments: Sweep.table(all) + all.compactMap(\.plain))
  func theRemedyFitsTheCauseAndHelps(_ design: Case) throws {
    let advice = try #require(try design.run().advice)
    #expect(
      advice.remedies.count == design.advice.count && design.advice.allSatisfy(advice.help.contains), "\(advice.help)")
    #expect(try design.run(isMended: true).outcome == design.leaves)
  }

  @Test func `a run without an edit gets the usual remedy`() {
    let sentence = Advice(remaining: [FailureID(.ooo, "price")], obstacle: .unrepeatable).sentence
    #expect(sentence.contains("The usual remedy: order by `key`") && sentence.hasSuffix("`headway explain OOO`)."))
  }

  @Test func whereNoSettingHelpsTheReasonIsTold() throws {
    let parked = Case.worker("", "kind: queue, dlq: true", fault: "{poison: worker/mail}")
    #expect(
      try parked.run().advice?.sentence == """
        No edit was found: step `mail` of `worker` fails on every attempt, until its input or its code \
        is fixed.
        """)
  }

  @Test func `a declined saga gets an undo`() throws {
    let saga = Case.worker(
      "", "kind: queue", node: "work: durable", steps: "{effect: pay}, {fail: SoldOut}, {effect: ship}")
    #expect(try saga.run().advice?.help.contains(/`undo: .*` on step `pay` of `worker`/) == true)
  }

  @Test(arguments: ["{crash: shop, after: mail, restart: 5h}", "{partition: shop -> web, at: 0s, for: 5h}"])
  func noCallerIsToldToWaitThroughAnOutageOfHours(_ fault: String) throws {
    let nodes = ["web: {kind: client, do: [{call: shop, retry: 2}]}", "shop: {do: [{effect: mail, key: id}]}"]
    let advice = try #require(try Case(advice: [], nodes: nodes, fault: fault).run().advice)
    // No queue behind `shop` gets its answer through a partition.
    let purpose = fault.contains("partition") ? "send to a queue instead" : "store the rest of the work as a message"
    #expect(advice.remedies.map(\.purpose) == [purpose], "\(advice.help)")
  }

  @Test func theAdviceOnARaceOfACheckUsesItsSharedField() throws {
    let steps = "{read: seen, row: user}, {read: stock, row: sku}, {write: stock, row: sku}"
    let text = "nodes: {job: {trigger: cron 1s, concurrency: 2, serial: user, do: [\(steps)]}}"
    let (loaded, options) = (Lab.load(Array(text.utf8), file: "test.yaml"), RunOptions(logs: .ideal))
    var report = Lab.check(loaded, CheckOptions(run: options))
    Lab.advise(onCheck: &report, of: loaded, options)
    let race = try #require(report.search?.violations.first { $0.code == .stale })
    #expect(race.same == ["sku"])
    #expect(race.advice?.remedies.count == 1 && race.advice?.remaining == [], "\(race.advice?.help ?? "")")
  }

  @Test(arguments: ["", ", {crash: other, at: 0s, restart: never}"])
  func `a later acknowledgement comes with a key, even if another anomaly stays`(fault: String) throws {
    let nodes = [
      "web: {kind: client, do: [{publish: jobs}]}", "worker: {trigger: jobs, ack: before, do: [{effect: mail}]}",
      "other: {trigger: jobs, do: [{effect: note, key: id}]}",
    ]
    let advice = try Case(advice: [], nodes: nodes, fault: "{crash: worker, before: mail}" + fault).run().advice
    #expect(
      advice?.remedies.map(\.edit).contains("`key: id` on step `mail` of `worker`") == true, "\(advice?.help ?? "")")
  }

  @Test func nothingIsNamedThatWasNotTried() throws {
    #expect(try Self.doubled.run(pace: .stop).advice == nil)
    #expect(try Self.doubled.run(steps: 400_000).advice == Advice(remaining: [.init(.dup, "mail")], obstacle: .budget))
  }

  @Test func `other failures are replayed under an edit only on request`() {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {do: [{choose: {small: [{effect: mail}], large: [{write: note, key: id}]}}]}
      expect: {at_most_once: [mail], all_or_none: []}
      """
    let (loaded, options) = (Lab.load(Array(text.utf8), file: "test.yaml"), RunOptions(logs: .ideal))
    let checked = Lab.check(loaded, CheckOptions(run: options))
    let endsOthers = [false, true].map { isAsked in
      var graph = checked
      Lab.advise(onCheck: &graph, of: loaded, options, notesOtherEndings: isAsked)
      return graph.search?.violations.contains { $0.advice?.alsoEnds.isEmpty == false }
    }
    #expect(endsOthers == [false, true])
  }

  @Test func everyFormatOfACheckHasTheAdvice() {
    let (loaded, options) = (Self.doubled.loaded(), RunOptions(logs: .ideal))
    var graph = Lab.check(loaded, CheckOptions(run: options))
    Lab.advise(onCheck: &graph, of: loaded, options)
    #expect(graph.unmergedProblems.count > 1 && graph.unmergedProblems.allSatisfy { $0.help != nil })
    let report = Report(command: .check, seed: 1, logs: .ideal, failOn: .error, graphs: [graph])
    let formats = [
      ReportSARIF.bytes(of: report), ReportJUnit.bytes(of: report), ReportGitHub.bytes(of: report),
      ReportMarkdown.bytes(of: report),
    ]
    for bytes in formats { #expect(String(decoding: bytes, as: UTF8.self).contains("idempotency key (")) }
  }
}
