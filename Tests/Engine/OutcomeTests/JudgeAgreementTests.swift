import LabEngine
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Properties

/// Method: random designs run under random faults, and the product and `ReferenceJudge` judge each run.
@Suite struct JudgeAgreementTests {
  private static let fewerSeeds = Sweep.seeds(5_000)
  /// The first 500 break every common kind of expectation.
  private static let seeds = Sweep.designs(5_000, small: 500)

  /// These designs have shown a mistake in one of the judges, so they always run.
  private static let hardWorkflows: [UInt64] = [1200, 1407, 1444, 2275, 3108, 3793, 4214, 4783, 4789]
  private static let hardItems: [UInt64] = [200, 281, 303, 467, 1357, 1446, 1735, 1750, 2560, 3218, 3238, 4045, 4319]
  private static let hardBlocks: [UInt64] = [
    131, 428, 610, 639, 684, 864, 1328, 1696, 1780, 2992, 3205, 3505, 3955, 4141, 4676, 4853,
  ]
  private static let hardDeadLetters: [UInt64] = [231, 1536]

  @Test func `both judges agree on every expectation and result`() {
    var (judged, recovered) = (0, 0)
    var held: Set<Substring> = []
    var broken: Set<Substring> = []
    var results: Set<RequestResult> = []
    var excuses: Set<ReferenceJudge.Excuse> = []
    Law.check((Self.seeds + Self.hardWorkflows).withoutRepeats, minimumPercent: 98) { seed in
      let run = try RandomRun(seed: seed)
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      judged += 1
      if verdicts.hasRecovery { recovered += 1 }
      withKnownIssue("a node's tolerance covers a member in a branch that it skips, but not in a wait's `else`") {
        run.record(verdicts.disagreements)
      } when: {
        seed == 1200 && verdicts.disagreements.count == 1
      } matching: { issue in
        issue.comments.contains { $0.rawValue.contains("all_or_none e1, e2, e4: product broken, reference holds") }
      }
      run.record(verdicts.resultDisagreements + Self.silentLosses(in: verdicts))
      for expectation in verdicts.expectations {
        let kind = expectation.name.prefix { $0 != " " }
        if expectation.holds { held.insert(kind) }
        if expectation.isBroken { broken.insert(kind) }
      }
      results.formUnion(verdicts.requests.map(\.result))
      excuses.formUnion(verdicts.violations.values.joined().compactMap(\.excuse))
      return .checked
    }
    let common: Set<Substring> = [
      "once", "at_most_once", "eventually", "all_or_none", "exclusive", "ordered", "never", "must_complete", "max_age",
      "fresh_write",
    ]
    let kinds = common.union(Sweep.isComplete ? ["unlocks", "answers", "drains"] : [])
    #expect(kinds.subtracting(held) == [])
    #expect(kinds.subtracting(broken) == [])
    #expect(Set(ReferenceJudge.Excuse.allCases).subtracting(excuses).isSubset(of: Sweep.isComplete ? [] : [.ignored]))
    #expect(Set(RequestResult.allCases).subtracting(results).isSubset(of: Sweep.isComplete ? [] : [.failed]))
    #expect(recovered * 40 >= judged, "too few runs had a recovery")
  }

  @Test func `both judges agree on items and turns`() {
    var results: Set<RequestResult> = []
    var (held, broken) = (0, 0)
    Law.check(Sweep.designs(5_000, small: Array(0..<150) + Self.hardItems), minimumPercent: 98) { seed in
      let run = try RandomRun(seed: seed, design: RandomItems.text(seed: seed))
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      run.record(verdicts.disagreements + verdicts.resultDisagreements)
      results.formUnion(verdicts.requests.map(\.result))
      if verdicts.expectations.contains(where: \.isBroken) { broken += 1 } else { held += 1 }
      return .checked
    }
    #expect(results.isSuperset(of: [.done, .refused, .parked, .partial, .lost]))
    #expect(min(held, broken) * 5 >= held + broken, "\(held) held, \(broken) broken")
  }

  @Test func `both judges agree on blocks, answers and second starts`() {
    let seeds = Sweep.designs(5_000, small: Array(0..<200) + Self.hardBlocks)
    var used = BlockCoverage()
    var held: Set<Substring> = []
    var broken: Set<Substring> = []
    Law.check(seeds, minimumPercent: 95) { seed in
      let run = try RandomRun(blocks: seed)
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      run.record(verdicts.disagreements + verdicts.resultDisagreements)
      used.add(verdicts.trace)
      for expectation in verdicts.expectations {
        let kind = expectation.name.prefix { $0 != " " }
        if expectation.holds { held.insert(kind) }
        if expectation.isBroken { broken.insert(kind) }
      }
      return .checked
    }
    #expect(held.intersection(broken).isSuperset(of: ["once", "eventually", "all_or_none", "implies", "never"]))
    #expect(used.missingFeatures == [])
    if seeds.count >= 5_000 { #expect(used.missingPlaces == []) }
  }

  @Test func `both judges agree on refusals that a caller catches`() {
    var lost = 0
    Law.check(Sweep.designs(2_000, small: 150), minimumPercent: 20) { seed in
      let design = RandomItems.text(seed: seed, hasRefusals: true)
      guard design.contains("fail:") else { return .skipped("no node refuses") }
      let run = try RandomRun(seed: seed, design: design)
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      run.record(verdicts.disagreements + verdicts.resultDisagreements)
      if verdicts.anomalies.contains(where: { $0.account?.reason == .skipped }) { lost += 1 }
      return .checked
    }
    #expect(lost > 0)
  }

  @Test func `both judges agree on what a consumer of dead letters has done`() {
    var results: Set<RequestResult> = []
    Law.check(Sweep.designs(1_000, small: Array(0..<60) + Self.hardDeadLetters), minimumPercent: 90) { seed in
      let run = try RandomRun(seed: seed, design: RandomDeadLetters.text(seed: seed))
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      run.record(verdicts.disagreements + verdicts.resultDisagreements)
      results.formUnion(verdicts.requests.map(\.result))
      return .checked
    }
    #expect(results.isSuperset(of: [.done, .parked, .partial]))
  }

  @Test func `both judges agree on what a client library skips or abandons`() {
    var results: Set<RequestResult> = []
    Law.check(Sweep.designs(1_000, small: 100), minimumPercent: 90) { seed in
      let run = try RandomRun(seed: seed, design: RandomClients.text(seed: seed))
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      run.record(verdicts.disagreements + verdicts.resultDisagreements)
      results.formUnion(verdicts.requests.map(\.result))
      return .checked
    }
    #expect(results.isSuperset(of: [.done, .parked, .partial, .lost]))
  }

  @Test func `tolerating one effect changes no expectation about another`() {
    var changed = 0
    Law.check(Self.fewerSeeds, minimumPercent: 20) { seed in
      let run = try RandomRun(seed: seed)
      guard let before = run.report()?.scenarios[0].violated, !before.isEmpty else {
        return .skipped("nothing is broken")
      }
      let effects = run.graph.steps.compactMap(\.verb.ownEffect).map { run.graph[$0] }
      let effect = effects[Int(seed) % effects.count]
      let entries = AnomalyCode.allCases.map { "{anomaly: \($0.rawValue), of: \(effect), because: added}" }
      let tolerant = try RandomRun(seed: seed, tolerating: entries.joined(separator: ", "))
      let after = try #require(tolerant.report()).scenarios[0].violated
      if after != before { changed += 1 }
      let aboutOthers = Set(before).symmetricDifference(after).filter { name in
        let named = name.split { $0 == " " || $0 == "," }.map(String.init).filter(effects.contains)
        return !named.isEmpty && !named.contains(effect)
      }
      #expect(aboutOthers == [], "seed \(seed)\n\(tolerant.reproduction)")
      return .checked
    }
    #expect(changed > Self.fewerSeeds.count / 50, "tolerances that change nothing show nothing")
  }

  /// Method: the judge gets the anomalies of a run without those of one detector, and then without any.
  @Test func `no expectation on effects holds because a detector is switched off`() {
    var silenced: Set<AnomalyCode> = []
    Law.check(Self.seeds, minimumPercent: 20) { seed in
      let run = try RandomRun(seed: seed)
      guard run.report() != nil else { return .skipped("the run is too long") }
      var execution = Execution(run.deployment, load: run.plan.load, faults: run.plan.faults, seed: run.seed)
      execution.recoveryMode = .never
      while execution.advance() != nil {}
      let whole = execution.judgement
      let broken = whole.violations.map(\.expectation).filter(Self.isOnEffects)
      let evidence = Evidence(
        ledger: execution.judge.ledger, catalogue: execution.judge.catalogue, facts: execution.facts)
      for rest in whole.anomalies.map({ off in whole.anomalies.filter { $0.reason != off.reason } }) + [[]] {
        let judgement = ExpectationJudge(Outcome(evidence, isSettled: true), anomalies: rest).judgement
        #expect(Set(broken).isSubset(of: judgement.violations.map(\.expectation)), "\(run.reproduction)")
      }
      guard !broken.isEmpty else { return .skipped("nothing is broken") }
      silenced.formUnion(whole.outcome)
      return .checked
    }
    #expect(silenced.isSuperset(of: [.lost, .stuck, .partial, .saga, .dup, .diverge, .parked]))
  }

  private static func isOnEffects(_ expectation: Properties.Expectation) -> Bool {
    switch expectation {
    case .once, .atMostOnce, .eventually, .allOrNone, .wholeHandler, .exclusive: true
    default: false
    }
  }

  /// A rule too simple to share a mistake with the judges: if the client finished without an error and no work is on
  /// record as unfinished, an effect that `eventually` lists must have happened.
  private static func silentLosses(in verdicts: Verdicts) -> [String] {
    let judge = verdicts.reference
    let table = judge.table
    let expected = judge.graph.expectations
    let isToldOK = table.entries.contains { table[$0].isFinished && !table[$0].results.values.contains(.callFailed) }
    let isOnRecord = table.works.values.contains { work in
      work.records.values.contains { $0 != .gone } || !work.openAttempts.isEmpty || work.failure == .cancelled
        || work.isJournaled && !work.isFinished
    }
    guard isToldOK, !isOnRecord, judge.outage != .forever, !expected.impliesEventually, expected.tolerate.isEmpty
    else { return [] }
    return expected.eventually.filter { name in !judge.roots.contains { judge.happened(name, $0) } }
      .map { "eventually \(judge.graph[$0])" }
      .filter { name in !verdicts.expectations.contains { $0.name == name && $0.isBroken } }
      .map { "\($0): product holds, but the effect was lost silently" }
  }
}
