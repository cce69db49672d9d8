import Checking
import EngineTesting
import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Searching

/// Sources/Engine/Searching/README.md#the-random-round.
@Suite struct RandomRoundTests {
  private static let budget = 2_000
  private static let cases = [
    "later-request-after-a-crash", "later-request-after-a-crash-tolerated",
    "crash-then-second-request-after-the-lock-expires", "fault-in-one-combination-of-branches",
    "path-behind-repeated-branch", "person-answers-after-the-expiry", "step-behind-four-decisions",
  ]

  private static func text(of name: String) throws -> String {
    try #require(TextFile.read(Repository.path("Tests/Fixtures/sampled/\(name).yaml")))
  }

  private static func deployment(_ text: String) throws -> Deployment {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    return Deployment(try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)"), logs: .ideal)
  }

  private static func round(
    _ deployment: Deployment, runs: Int = budget, draws: UInt64 = 0, crew: any Crew = OneByOne()
  ) -> SearchTally {
    WholeSearch(deployment, SearchOptions(seed: 1), crew: crew).randomRound(of: runs, draws: draws) { _ in .goOn }
  }

  private static func passesRounds(_ deployment: Deployment, seed: UInt64 = 1) -> Bool {
    var options = SearchOptions(seed: seed)
    options.thinsRepeats = true
    let tally = WholeSearch(deployment, options, crew: OneByOne()).run { _ in .goOn }.tally
    return !tally.hasFailure
  }

  private static func commands(_ tally: SearchTally, _ deployment: Deployment) -> [RunSpecification] {
    tally.findings.map { $0.run(in: deployment.graph) }
  }

  @Test(arguments: cases)
  func `it finds what the systematic additions find, with a mild cause`(name: String) throws {
    let deployment = try Self.deployment(Self.text(of: name))
    var options = SearchOptions(seed: 1)
    options.triesAdditions = false
    let search = WholeSearch(deployment, options, crew: OneByOne())
    let result = search.run { _ in .goOn }
    #expect(!result.tally.hasFailure, "the other rounds find it without the additions")
    let found = try #require(search.randomRound(after: result) { _ in .goOn }.findings.first)
    let command = found.run(in: deployment.graph)
    #expect(command.faults.cause <= .shortFault && found.seed == 1, "\(command)")
    var run = Execution(
      deployment, load: command.load(in: deployment.graph), faults: found.faults, choices: command.choices, seed: 1)
    run.finish()
    #expect(SearchTally.findings(in: run.judgement).contains { $0.thing == found.thing }, "\(command)")
  }

  @Test func `a failure keeps only the draws that it needs`() throws {
    let deployment = try Self.deployment(Self.text(of: "person-answers-after-the-expiry"))
    let run = try #require(Self.commands(Self.round(deployment), deployment).first)
    #expect(run.faults.isEmpty && run.load == nil && run.choices.responseTimes.map(\.step) == ["flow/wait"])
  }

  /// A change of these numbers can fail a gate at an upgrade, and belongs in the changelog.
  @Test func `the draws are pinned`() throws {
    let deployment = try Self.deployment(Self.text(of: "crash-then-second-request-after-the-lock-expires"))
    let worlds = Worlds(RunSetup(deployment, load: deployment.graph.usualLoad, seed: 1, thinsRepeats: true))
    let loads = (0..<4).map { worlds.world(Draws(seed: 0)[.world, $0], seed: 1).setup.load.written }
    #expect(loads == ["1", "{count: 2, every: 3ms}", "{count: 2, every: 66s}", "{count: 2, every: 1ms}"])
    #expect(Self.round(deployment).runs == 1_322)
  }

  @Test func `neither threads nor shards change it`() throws {
    let text = try Self.text(of: "later-request-after-a-crash")
    let deployment = try Self.deployment(text)
    let (whole, backwards) = (Self.round(deployment), Self.round(deployment, crew: Backwards()))
    #expect(whole.runs == backwards.runs && Self.commands(whole, deployment) == Self.commands(backwards, deployment))
    var options = CheckOptions(run: RunOptions(logs: .ideal))
    options.isFinal = true
    for (design, passes) in [
      (text, false), (text.replacing("{effect: gift}", with: "{effect: gift, key: coupon_id}"), true),
    ] {
      let loaded = try graph(design).loaded
      let report = Lab.check(loaded, options)
      #expect((report.search?.randomRuns != nil) == passes)
      let parts = (1...3).map { Lab.part(of: loaded, options, Share($0, of: 3, design: 0)) }
      #expect(Lab.join(parts, of: loaded, options) == report)
    }
  }

  @Test func `the runs of --seeds have one to four faults of several kinds`() throws {
    let deployment = try Self.deployment(Self.text(of: "logged-error-after-retries"))
    let setup = RunSetup(deployment, load: .single, seed: 1, thinsRepeats: true)
    let sites = ExecutionPath(.init(), number: 0, setup) { .goOn }.sites
    let faults = RandomFaults(sites, setup.menu, deadlines: []) { _ in 1_000 }
    let schedules = (0..<200).map { faults.several(Draws(seed: $0)) }
    #expect(Set(schedules.map(\.count)) == [1, 2, 3, 4] && Set(schedules).count > 150)
    #expect(Set(schedules.joined().map(\.kind.keyword)).count > 8)
  }

  // MARK: Laws

  /// What only the random round finds is a gap of the other rounds. Close it by a general rule.
  @Test func `ten times its budget finds nothing in a design that passes the other rounds`() {
    Law.check(Sweep.designs(1_000, small: [7, 225]), minimumPercent: 40, enough: 10) { seed in
      let text = RandomDecisions.text(seed: seed)
      let deployment = try Self.deployment(text)
      guard Self.passesRounds(deployment) else { return .skipped("the design fails") }
      let found = Self.commands(Self.round(deployment, runs: 10 * Self.budget, draws: seed), deployment)
      #expect(found.isEmpty, "seed \(seed)\n\(text)")
      return .checked
    }
  }

  @Test func `ten seeds and the opposite order of branches give the same verdict`() {
    Law.check(Sweep.designs(500, small: 3), minimumPercent: 100, enough: 6) { seed in
      let text = RandomDecisions.text(seed: seed)
      let (deployment, mirrored) = try (
        Self.deployment(text), Self.deployment(RandomDecisions.text(seed: seed, isMirrored: true))
      )
      let verdicts = (1...10).map { Self.passesRounds(deployment, seed: $0) } + [Self.passesRounds(mirrored)]
      #expect(Set(verdicts).count == 1, "seed \(seed): \(verdicts)\n\(text)")
      return .checked
    }
  }

  @Test func `other names and orders give the same random runs`() {
    Law.check(Sweep.designs(200, small: 4), minimumPercent: 100) { seed in
      let rounds = try [false, true].map { isMirrored in
        let deployment = try Self.deployment(RandomDecisions.text(seed: seed, isMirrored: isMirrored))
        return Self.round(deployment, runs: 300)
      }
      #expect(rounds[0].runs == rounds[1].runs && rounds[0].steps == rounds[1].steps, "seed \(seed)")
      return .checked
    }
  }
}
