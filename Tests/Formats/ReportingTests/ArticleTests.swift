import Checking
import DesignRules
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

@testable import Reporting

/// Everything that a report can say can be looked up, and the example shows what the article says.
@Suite struct ArticleTests {
  @Test func `a metric is found by its title, and by that of an earlier release`() {
    #expect(Article.find("Blast radius")?.code == "M3" && Article.find("Fails at once")?.code == "M3")
  }

  @Test(arguments: AnomalyCode.allCases)
  func anAnomalysExampleShowsIt(_ code: AnomalyCode) throws {
    let article = try #require(Article.find(code.rawValue))
    #expect(try outcome(of: article).codes.contains(code))
  }

  @Test(arguments: [
    ("LOST", "`destinations.onFailure`", "tolerate"), ("DUP", "`visibility_timeout_seconds`", "tolerate"),
    ("STUCK", "`redrive_policy`", "tolerate"), ("SAGA", "`States.ALL`", "tolerate"),
    ("HW106", "`visibilityTimeout`", "{rule: HW106"), ("HW110", "`EventInvokeConfig`", "{anomaly: LOST"),
  ])
  func `the section on AWS names a setting, and how to accept the finding`(
    _ code: String, _ setting: String, _ acceptance: String
  ) throws {
    let section = try #require(Article.find(code)?.sections.first { $0.heading == "On AWS" })
    #expect(section.text.contains(setting) && section.text.contains(acceptance))
  }

  /// The list of codes is what was ever given out, so that a new one cannot be forgotten here.
  @Test func everyCodeHasAnArticle() throws {
    let list = try #require(TextFile.read("\(Repository.root)/docs/codes.txt")).split(separator: "\n")
    #expect(list.count > 80)
    for line in list where !line.hasSuffix(" retired") {
      let article = try #require(Article.find(String(line.prefix(5))), "\(line)")
      #expect(article.sections.allSatisfy { !$0.text.isEmpty } && !article.title.hasSuffix("."), "\(line)")
    }
  }

  /// What nothing has to run for. The others are tried by the real program (`ExplainTests`).
  @Test(arguments: Sweep.table([.file, .spans, .budget, .check].flatMap(Article.written).map(\.code), small: 2))
  func aCodesExampleShowsIt(_ code: String) throws {
    guard case .design(let text, let then) = try #require(Article.find(code)).example, then == ["lint"] else { return }
    let report = Lab.lint(Lab.load(Array(text.utf8), file: "try.yaml"), RuleOptions(today: "2026-01-31"))
    #expect((report.diagnostics.map(\.code) + report.findings.map(\.code)).contains(code), "\(report.diagnostics)")
  }

  @Test func aCleanFailureIsNoAnomaly() throws {
    let run = try outcome(of: try #require(Article.find("FAIL")))
    #expect(run.codes.isEmpty && run.failed > 0)
  }

  /// The outcome of each term's run, and an event that shows what the term is about.
  private static let termRuns: [String: (codes: [AnomalyCode], event: TraceEvent.Verb?)] = [
    "backlog": ([.overload], nil), "bottleneck": ([.overload], nil), "choreography": ([], .published),
    "compensation": ([], .compensating), "core": ([.orphan], .gaveUp), "dead-letter queue": ([.parked], .parked),
    "durable": ([.orphan], .replayed), "excuse": ([], .gaveUp), "fresh_write": ([.dup, .stale], .overwrote),
    "hold": ([.dup, .stale], .held), "idempotent": ([], .deduplicated), "inbox": ([], .deduplicated),
    "journal": ([], .journaled), "lease": ([], .leaseExpired), "fencing": ([], .writeRefused),
    "metastable": ([.overload], nil), "orchestration": ([], .retrying), "outbox": ([], .crashed),
    "poison": ([.stuck], .poisoned), "progressable work": ([], .deduplicated), "race": ([.dup, .stale], .overwrote),
    "recovery": ([.parked], .recoveryBegan), "redrive": ([], .redriven), "reliable progress": ([], .deduplicated),
    "reliable trigger": ([], .leaseExpired), "result": ([], .gaveUp), "reliable RPC": ([], .retrying),
    "row": ([.dup, .stale], .overwrote), "tolerance": ([.dup], .duplicated), "unlocks": ([.parked, .stuck], .locked),
    "work unit": ([], .retrying), "zombie": ([], .lockExpired), "sweep": ([], .scanned), "transaction": ([], .crashed),
    "conditional write": ([], .writeRefused),
  ]

  @Test(arguments: Sweep.table(Article.written(.term).map(\.code), small: 21))
  func aTermsExampleRuns(_ word: String) throws {
    let article = try #require(Article.find(word))
    guard case .design(_, let then) = article.example, then != ["check"] else {
      return #expect(Self.termRuns[word] == nil)
    }
    let expected = try #require(Self.termRuns[word], "list what the example shows")
    let run = try run(of: article)
    #expect(run.unstruck.isEmpty)
    #expect(run.outcome == expected.codes)
    let events = (run.trace + run.recoveryTrace).map(\.verb).withoutRepeats
    if let event = expected.event { #expect(events.contains(event)) }
  }

  private static let patterns = Article.all.filter { $0.designWithoutPattern != nil }.map(\.code)

  @Test func `the patterns show a design without them`() {
    let expected = [
      "choreography", "compensation", "conditional write", "dead-letter queue", "durable", "fencing", "idempotent",
      "inbox", "journal",
      "lease", "orchestration", "outbox", "progressable work", "redrive", "reliable RPC", "reliable progress",
      "reliable trigger", "sweep", "tolerance", "transaction",
    ]
    #expect(Self.patterns == expected)
  }

  /// The article's own run must tell the two apart as well, so that the first fails for the reason that it gives.
  @Test(arguments: Sweep.table(patterns, small: 4))
  func `a design fails its check without the pattern, and passes with it`(_ word: String) throws {
    let article = try #require(Article.find(word))
    let without = try #require(article.designWithoutPattern)
    let with = try #require(article.sections.first { $0.heading == "With it" }).text
    #expect(article.exampleDesign == with)
    #expect(check(without).verdict(failOn: .error) == .fail)
    #expect(check(with).verdict(failOn: .warning) == .pass)
    let broken = try run(of: article, on: without)
    #expect(!broken.passed && broken.unstruck.isEmpty)
    #expect(try run(of: article).passed)
  }

  /// `Scripts/check-protocols` runs each search of its list, and the control without `--weaken`.
  @Test(arguments: ["ISR", "quorum", "seal"])
  func `a log fails without the mechanism, and passes with it`(_ word: String) throws {
    let searches = ArticleText.commands(for: try #require(Article.find(word)))
    try #require(searches.count == 2)
    #expect(searches[0].hasPrefix(searches[1] + " --weaken "))
    let checked = try #require(TextFile.read("\(Repository.root)/Scripts/protocols.txt")).split(separator: "\n")
    let ending = "| pass | \(searches[0].trimmingPrefix("headway log "))"
    #expect(checked.contains { $0.contains("| fail ") && $0.hasSuffix(ending) })
  }

  @Test func `the examples of PASS and of an outage limit get their verdicts`() throws {
    #expect(check(try #require(Article.find("PASS")?.exampleDesign)).verdict(failOn: .warning) == .pass)
    let demanding = try #require(Article.find("rides out")?.exampleDesign)
    #expect(check(demanding).verdict(failOn: .error) == .fail)
    #expect(check(demanding.replacing("{pay: 2m}", with: "{pay: 20s}")).verdict(failOn: .error) == .pass)
  }

  @Test func `articles with one example share a page`() throws {
    let page = String(decoding: ArticleMarkdown.bytes(of: try #require(Article.find("OVERLOAD"))), as: UTF8.self)
    #expect(page.contains("\n## backlog\n"))
    #expect(String(decoding: ArticleMarkdown.list(), as: UTF8.self).contains("[backlog](overload.md#backlog)"))
    let pages = Article.all.filter { [.anomaly, .term].contains($0.kind) && $0.host == nil && !$0.isInGlossary }
    let examples = pages.grouped { [$0.exampleDesign, ArticleText.commands(for: $0).last] }
    #expect(examples.filter { $0.count > 1 }.map { $0.map(\.code) } == [])
  }

  @Test(arguments: Sweep.table([.product, .engine, .key].flatMap(Article.written).map(\.code), small: 36))
  func aWordsExampleShowsWhatItSays(_ word: String) throws {
    let article = try #require(Article.find(word))
    // These need several files, so `ExplainTests` runs their commands.
    if ["include", "source"].contains(word) { return }
    let example = try #require(article.sections.last)
    #expect(Lab.load(Array(example.text.utf8), file: "try.yaml").diagnostics.isEmpty)
    guard example.heading != "An example" else {
      return #expect(Self.keyRuns[word]?.with == [] || word == "managed", "list what the example shows")
    }
    let run = try outcome(of: article)
    #expect(run.codes.contains { example.heading == "An example of \($0.rawValue)" } && run.unstruck.isEmpty, "\(run)")
  }

  /// The key as its example writes it, and the outcome of the run with that text and without it.
  private static let keyRuns: [String: (text: String, with: [AnomalyCode], without: [AnomalyCode])] = [
    "cancels": (", cancels: parcel", [], [.saga]), "engine": ("engine: step_functions, ", [.saga], []),
    "fifo": ("fifo: true, ", [], [.ooo]), "instances": ("instances: 2, ", [], [.stuck]),
    "late_ack": (", late_ack: accepted", [], [.parked]), "times": (", times: 2", [.state], []),
  ]

  @Test(arguments: keyRuns.keys.sorted())
  func `an example ends differently without its key`(_ word: String) throws {
    let article = try #require(Article.find(word))
    let expected = try #require(Self.keyRuns[word])
    let design = try #require(article.exampleDesign)
    let with = try run(of: article)
    #expect(with.outcome == expected.with && with.unstruck.isEmpty)
    #expect(try run(of: article, on: design.replacing(expected.text, with: "")).outcome == expected.without)
  }

  @Test func `the example of a managed node fails its check without the key`() throws {
    let design = try #require(Article.find("managed")?.exampleDesign)
    #expect(check(design).verdict(failOn: .error) == .pass)
    #expect(check(design.replacing("managed: true, ", with: "")).verdict(failOn: .error) == .fail)
  }

  @Test func `an instance that notices an expired lock is not said to have held it`() throws {
    let trace = try run(of: try #require(Article.find("fencing"))).trace
    let expiry = try #require(trace.first { $0.verb == .lockExpired })
    #expect(trace.first { $0.verb == .locked }?.actor == "worker/1" && expiry.actor == "worker/2")
    #expect(TracePrinter.current.text(of: expiry) == "sees the lock on account-1 for web-1 expire")
  }

  @Test(arguments: [
    "control plane", "data plane", "disaggregation", "Virtual Consensus", "ballot", "choreography", "orchestration",
    "reliable progress", "progressable work", "responsibility boundary", "reliable rpc",
  ])
  func `the terms of the subject can be looked up`(_ word: String) { #expect(Article.find(word)?.kind == .term) }

  @Test func `a line of the glossary has no page, and still writes the example of earlier releases`() throws {
    #expect(!String(decoding: ArticleMarkdown.list(), as: UTF8.self).contains("seed.md"))
    #expect(try #require(Article.find("seed")?.exampleDesign) == Article.find("DUP")?.exampleDesign)
  }

  /// The laws are found where they are judged, so that a new one cannot be forgotten here.
  @Test func everyLawHasAnArticle() {
    var count = 0
    for part in ["", "/Raft", "/MultiPaxos", "/Kafka", "/BookKeeper", "/VirtualLog", "/SequencedLog", "/ObjectLog"] {
      let folder = "\(Repository.root)/Sources/Logs/LogBench\(part)"
      for name in TextFile.names(in: folder, ending: ".swift") {
        let text = TextFile.read("\(folder)/\(name)") ?? ""
        for match in text.matches(of: /LawViolation\(\s*"([A-Z]+-?I?\d+)",\s*"(\w+)"/) {
          count += 1
          #expect(Article.find(String(match.1))?.kind == .law, "\(match.1) \(match.2)")
        }
      }
    }
    #expect(count > 60)
  }

  /// `Scripts/check-protocols` executes every search of its list, so what stands there is true.
  @Test func searchesThatBreakALawAreCheckedOnes() {
    let checked = TextFile.read("\(Repository.root)/Scripts/protocols.txt") ?? ""
    for search in Article.written(.law).flatMap(ArticleText.commands) where search.contains("--weaken") {
      #expect(checked.contains("| \(search.trimmingPrefix("headway log "))\n"), "\(search)")
    }
  }

  @Test func everyKeyCanBeLookedUp() throws {
    #expect(["tx", "undo", "call", "key", "work"].allSatisfy(Lab.keyNames.contains))
    for name in Lab.keyNames {
      // `STATE` and `PARTIAL` are anomalies.
      let typed = ["state", "partial"].contains(name) ? name : name.uppercased()
      #expect(Article.find(typed)?.keyUses.isEmpty == false, "\(name)")
    }
    #expect(Article.find("PARTIAL")?.keyUses == [])
    let undo = String(decoding: ArticleMarkdown.bytes(of: try #require(Article.find("undo"))), as: UTF8.self)
    #expect(undo.contains("In a step (call, write, effect): The compensation"))
    // A term keeps its article.
    #expect(Article.find("lease")?.kind == .term)
  }

  @Test func nobodyHasToGuessTheSpelling() {
    #expect(Article.find("hw201")?.code == "HW201" && Article.find("leadercompleteness")?.kind == .law)
    #expect(Article.all.grouped { $0.code.lowercased() }.filter { $0.count > 1 }.map { $0[0].code } == ["STATE"])
    #expect(Article.find("STATE")?.kind == .anomaly && Article.find("state")?.kind != .anomaly)
  }

  private struct Unrunnable: Error {
    let why: String
  }

  private func check(_ design: String) -> GraphReport {
    Lab.check(Lab.load(Array(design.utf8), file: "try.yaml"), CheckOptions(run: RunOptions(), rules: RuleOptions()))
  }

  private func outcome(of article: Article) throws -> (codes: [AnomalyCode], failed: Int, unstruck: [String]) {
    let run = try run(of: article)
    return (run.outcome, run.failed, run.unstruck.texts)
  }

  /// Runs the article's command, by default on its example.
  private func run(of article: Article, on design: String? = nil) throws -> ScenarioReport {
    guard case .design(let text, let then) = article.example, then.first == "run" else {
      throw Unrunnable(why: "\(article.code) has no run")
    }
    let loaded = Lab.load(Array((design ?? text).utf8), file: "try.yaml")
    let run = then.dropFirst().filter { $0 != "--summary" }
    let pairs = stride(from: 0, to: run.count, by: 2).map { (option: run[$0], value: run[$0 + 1]) }
    let faults = pairs.filter { $0.option == "--fault" }.map(\.value)
    let choices = pairs.first { $0.option == "--choose" }.flatMap { ForcedChoices($0.value) } ?? .none
    let name = pairs.first { $0.option == "--scenario" }?.value
    let load = pairs.first { $0.option == "--load" }?.value
    guard
      case .plan(let plan) = Lab.plan(
        loaded, scenario: name, load: load, faults: faults, choices: choices, as: "--fault")
    else {
      throw Unrunnable(why: "\(article.code): \(faults) is no run of its example")
    }
    let report = Lab.run(loaded, plan, RunOptions())
    return try #require(report.scenarios.first)
  }
}
