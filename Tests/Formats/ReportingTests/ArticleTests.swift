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
    "backlog": ([.overload], nil), "bottleneck": ([.overload], nil), "choreography": ([.parked], .published),
    "compensation": ([], .compensating), "core": ([.orphan], .gaveUp), "dead-letter queue": ([.parked], .parked),
    "durable": ([.orphan], .replayed), "excuse": ([], .gaveUp), "fresh_write": ([.dup, .stale], .overwrote),
    "hold": ([.dup, .stale], .held), "idempotent": ([], .deduplicated), "inbox": ([], .deduplicated),
    "journal": ([.diverge], .journaled), "lease": ([], .leaseExpired), "long outage": ([], .gaveUp),
    "metastable": ([.overload], nil), "orchestration": ([], .compensating), "outbox": ([], .crashed),
    "poison": ([.stuck], .poisoned), "progressable work": ([], .wrote), "race": ([.dup, .stale], .overwrote),
    "recovery": ([.parked], .recoveryBegan), "redrive": ([], .redriven), "reliable progress": ([], .deduplicated),
    "reliable trigger": ([], .leaseExpired), "result": ([], .gaveUp), "rides out": ([], .did),
    "row": ([], .foundRow), "tolerance": ([.dup], .duplicated), "unlocks": ([.parked, .stuck], .locked),
    "work unit": ([], .retrying), "zombie": ([], .deduplicated),
  ]

  @Test(arguments: Sweep.table(Article.written(.term).map(\.code), small: 21))
  func aTermsExampleRuns(_ word: String) throws {
    let article = try #require(Article.find(word))
    guard case .design = article.example else { return #expect(Self.termRuns[word] == nil) }
    let expected = try #require(Self.termRuns[word], "list what the example shows")
    let run = try run(of: article)
    #expect(run.unstruck.isEmpty)
    #expect(run.outcome == expected.codes)
    let events = (run.trace + run.recoveryTrace).map(\.verb).withoutRepeats
    if let event = expected.event { #expect(events.contains(event)) }
  }

  @Test(arguments: ["durable", "idempotent", "inbox", "outbox", "reliable trigger"])
  func `the example of a pattern passes, and fails without the pattern`(_ word: String) throws {
    let article = try #require(Article.find(word))
    let without = try #require(article.sections.first { $0.heading == "Without it" }).text
    let with = try #require(article.sections.first { $0.heading == "With it" }).text
    #expect(article.exampleDesign == with)
    #expect(try !run(of: article, on: without).passed)
    let options = CheckOptions(run: RunOptions(logs: .ideal), rules: RuleOptions())
    #expect(Lab.check(Lab.load(Array(with.utf8), file: "try.yaml"), options).verdict(failOn: .error) == .pass)
  }

  @Test(arguments: Sweep.table([.product, .engine, .key].flatMap(Article.written).map(\.code), small: 36))
  func aWordsExampleShowsWhatItSays(_ word: String) throws {
    let article = try #require(Article.find(word))
    let (run, example) = (try outcome(of: article), try #require(article.sections.last))
    #expect(run.codes.contains { example.heading == "An example of \($0.rawValue)" } && run.unstruck.isEmpty, "\(run)")
    #expect(Lab.load(Array(example.text.utf8), file: "try.yaml").diagnostics.isEmpty)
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
      // `STATE` is an anomaly.
      #expect(Article.find(name == "state" ? name : name.uppercased())?.keyUses.isEmpty == false, "\(name)")
    }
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
