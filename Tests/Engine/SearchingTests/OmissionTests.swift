import Checking
import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Reporting
@testable import Searching

/// Method: a search that leaves faults out is compared with one that runs them. Its count has to be the difference.
struct OmissionTests {
  /// It has no retry, so each fault is one run: no outage has shorter lengths to try.
  private static let calls = """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{write: order}, {call: pay}]}
      pay: {do: [{effect: charge}]}
    """

  /// A run that needs an excuse would be repeated with the longest fault that has none.
  private static let lenient = calls + "\nexpect: {once: [], all_or_none: []}"

  private func search(_ text: String = lenient, _ change: (inout SearchOptions) -> Void = { _ in }) throws
    -> FaultSearch
  {
    var options = SearchOptions(seed: 1)
    change(&options)
    let design = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
    var search = FaultSearch(Deployment(design, logs: .ideal), options)
    search.run()
    return search
  }

  @Test func `pruned faults are counted, and leave the search complete`() throws {
    let pruned = try search()
    let count = pruned.tally.omissions[.sameEffect]
    #expect(count > 0 && pruned.isComplete)
    #expect(try search { $0.isPruning = false }.runs == pruned.runs + count)
  }

  @Test func `a bound on steps or states counts the remaining faults, and leaves the search incomplete`() throws {
    for bounded in [try search { $0.mostSteps = 100 }, try search { $0.stateLimit = 5 }] {
      #expect(!bounded.isComplete)
      #expect(try search().runs == bounded.runs + bounded.tally.omissions[.bound])
    }
  }

  @Test func `a stop in the middle of a batch keeps what the batch has found`() throws {
    let text = Self.calls.replacing("{call: shop}", with: "{call: shop, retry: 1}") + "\nexpect: {once: [order]}"
    let design = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
    var search = FaultSearch(Deployment(design, logs: .ideal), SearchOptions(seed: 1))
    search.run { $0.runs > 0 ? .stop : .goOn }
    #expect(!search.isComplete && search.runs > 2 && !search.findings.isEmpty)
    #expect(search.tally.omissions[.bound] > 0)
  }

  @Test func `an unfinished search of interleavings is counted`() throws {
    var options = SearchOptions(seed: 1)
    options.faults = 0
    options.isExhaustive = true
    options.stateLimit = 5
    let design = try #require(Lab.load(Array(Self.calls.utf8), file: "design.yaml").graph)
    let tally = WholeSearch(Deployment(design, logs: .ideal), options, crew: OneByOne()).run { _ in .goOn }.tally
    #expect(!tally.isComplete && tally.omissions[.bound] == 1)
  }

  @Test func `faults that nobody asked for are counted`() throws {
    let elsewhere = NamedFault.Site(keyword: .crash, names: ["mailer"], point: "before: work")
    #expect(try search { $0.onlySites = [elsewhere] }.tally.omissions[.notRequested] == search().runs - 1)
  }

  @Test func `a search without any site lists no faults, and counts each path once`() throws {
    let calm = try search { $0.onlySites = [] }
    #expect(calm.runs == 1 && calm.tally.omissions[.notRequested] == 1)
  }

  @Test func `a path that a bound kept the search from is counted`() throws {
    let text = Self.calls.replacing(
      "{effect: charge}", with: "{choose: {card: [{effect: card}], cash: [{effect: cash}]}}")
    // One has not run at all, and the other has had no faults.
    #expect(try search(text) { $0.mostSteps = 1 }.tally.omissions[.unsearchedPath] == 2)
  }

  @Test(arguments: [(1, true), (2, true), (4, true), (8, false)])
  func `combinations of branches get faults as long as they are few`(decisions: Int, isWhole: Bool) throws {
    let steps = (1...decisions).map { "{choose: {a\($0): [{write: a\($0)}], b\($0): [{write: b\($0)}]}}" }
    let text = Self.calls.replacing("{effect: charge}", with: steps.joined(separator: ", "))
    let omissions = try search(text).tally.omissions
    #expect((omissions[.combinationWithoutFaults] == 0) == isWhole)
    #expect(omissions[.branchCombination] == 0 || !isWhole)
  }

  /// The seed takes `b` and `d`, and each other path changes one of them. So `a` with `c` is no path.
  @Test func `a combination of branches without an end is counted`() throws {
    let text = """
      channels: {ticks: topic}
      rows: {mode: {by: id, states: [calm, wild], initial: calm}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop:
          do:
            - choose: {a: [{write: mode, to: wild}], b: [{compute: 1ms}]}
            - choose: {c: [{publish: ticks}], d: [{compute: 1ms}]}
        echo: {trigger: ticks, do: [{read: mode, is: {wild: [{publish: ticks}]}}]}
      workflow: {unique: [id]}
      """
    let omissions = try [text, text.replacing("wild: [{publish: ticks}]", with: "wild: []")].map {
      try search($0) { $0.skipsRaces = true }.tally.omissions
    }
    #expect(omissions.map { $0[.combinationWithoutFaults] } == [1, 0])
    #expect(omissions.map { $0[.endlessPath] } == [0, 0])
  }

  /// The counting timer has stopped when the later request comes, and so leaves its row unfinished.
  @Test(arguments: [("counting", true), ("plain", false)])
  func `a run that loses a finding to its unrealistic end is named`(timer: String, isNamed: Bool) throws {
    let path = Repository.path("Tests/Fixtures/sampled/later-request-and-a-\(timer)-timer.yaml")
    let text = try #require(TextFile.read(path))
    var options = CheckOptions()
    (options.depth, options.optionalRuns) = (.faults, 0)
    let report = Lab.check(Lab.load(Array(text.utf8), file: "design.yaml"), options)
    let search = try #require(report.search)
    #expect((search.omissions[.unrealisticEnd] > 0) == isNamed)
    #expect(report.gaps(for: .check).contains { $0.hasPrefix("lost or unfinished work in") } == isNamed)
    #expect(search.isComplete && report.verdict(failOn: .error) == .pass)
  }

  @Test func `combinations of branches beyond the bound are counted`() throws {
    let steps = (1...9).map { "{choose: {a\($0): [{write: a\($0)}], b\($0): [{write: b\($0)}]}}" }
    let search = try search(Self.calls.replacing("{effect: charge}", with: steps.joined(separator: ", "))) {
      $0.faults = 0
    }
    #expect(search.runs == 10 + BranchRun.mostCombinations && search.tally.omissions[.branchCombination] > 0)
  }

  @Test func `every combination of branches is judged`() throws {
    let steps = (1...2).map { "{choose: {a\($0): [{write: a\($0)}], b\($0): [{write: b\($0)}]}}" }
    let design = Self.calls.replacing("{effect: charge}", with: steps.joined(separator: ", "))
    let text = design + "\nexpect: {exclusive: [[a1, a2], [a1, b2], [b1, a2], [b1, b2]]}"
    #expect(try search(text) { $0.faults = 0 }.findings.flatMap(\.expectations).withoutRepeats.count == 4)
  }

  /// While its confirmations are lost, the client sends hundreds of copies, and each is killed in ten deliveries.
  @Test func `work that is always killed does not give an outage one length for each kill`() throws {
    let search = try search(
      """
      max_outage: 1h
      channels: {jobs: {product: sqs, lease: 3m, dlq: true}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {kind: function, latency: 40s, max_runtime: 30s, trigger: jobs, do: [{effect: mail}]}
      """)
    #expect(search.isComplete && search.runs < 2 * search.offers.count)
    #expect(search.tally.omissions[.repeatedKill] > 100)
  }
}
