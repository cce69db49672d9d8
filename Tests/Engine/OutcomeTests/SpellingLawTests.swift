import Checking
import EngineTesting
import GraphNodes
import LabEngine
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Results
import Synchronization
import Testing

/// The laws of Tests/Engine/OutcomeTests/README.md#laws-of-spelling on random designs.
///
/// Method: a design is written in two ways. Where both have the same faults, a whole check compares them. Otherwise the
/// runs with a crash at a step that both have are compared one by one.
@Suite struct SpellingLawTests {
  private static let seeds = Sweep.designs(2_000, small: 24)
  /// A case with whole checks costs several times as much as one with single runs.
  private static let enough = (checks: 32, runs: 48)
  /// By the text of a design, the effects whose `once` a check breaks. Most laws begin with the same designs.
  private static let verdicts = Mutex<[String: [String]]>([:])

  @Test func `names and the order of lines change no verdict`() {
    // The lookup gives the design a second row to change places with.
    compareChecks(of: Self.addLookup) { design, _ in design.isMirrored = true }
  }

  @Test func `a read that decides nothing changes no verdict`() {
    compareChecks(Self.addLookup)
  }

  @Test func `an insert that decides nothing changes no verdict`() {
    compareChecks { design, _ in design.logsRequests = true }
  }

  @Test func `stating the inferred field changes no verdict`() {
    compareChecks(of: Self.addLookup) { design, _ in design.statedField = "order_id" }
  }

  @Test func `stating the field of an implication changes no verdict`() {
    var verdicts: Set<Bool> = []
    Law.check(Self.seeds, minimumPercent: 100, enough: Self.enough.checks) { seed in
      var design = RandomClaims(seed: seed)
      let isBroken = try ["", ", by: order_id"].map { field in
        design.implication = "{if: audit, then: mail\(field)}"
        return try check(design.text()).expectations.contains { $0.isBroken && $0.name.hasPrefix("implies") }
      }
      #expect(isBroken[0] == isBroken[1], "\(design.text())")
      verdicts.insert(isBroken[0])
      return .checked
    }
    #expect(verdicts == [false, true])
  }

  @Test func `an owner that every load shares already changes no verdict`() {
    compareChecks { design, _ in design.hasOwnedKey = true }
  }

  @Test func `a test or a write behind a call changes no verdict`() {
    compareRuns(minimumPercent: 100) { design, seed in
      var moved = design
      moved.test = seed.isMultiple(of: 3) ? .inline : .answer
      moved.writesBehindCall = seed % 3 < 2
      return (design, moved)
    }
  }

  @Test func `an error in place of an answer changes no verdict`() {
    compareRuns(minimumPercent: 100) { design, seed in
      var answering = design
      (answering.test, answering.writesBehindCall) = (.answer, seed.isMultiple(of: 2))
      var failing = answering
      failing.test = .error
      return (answering, failing)
    }
  }

  @Test func `declaring a row that guards the effect changes no verdict`() {
    compareRuns(minimumPercent: 20) { design, _ in
      var undeclared = design
      undeclared.isDeclared = false
      return design.isMarker && !design.isAtomic ? (design, undeclared) : nil
    }
  }

  @Test func `a claim with older has the verdicts of one that expires`() {
    compareRuns(minimumPercent: 10) { design, _ in
      var (expiring, aging) = (design, design)
      (expiring.lifetime, aging.lifetime) = (.expires, .older)
      return design.isMarker && design.isAtomic ? (expiring, aging) : nil
    }
  }

  @Test func `a lock changes the field of no effect`() {
    Law.check(Self.seeds, minimumPercent: 100) { seed in
      var locked = RandomClaims(seed: seed)
      locked.hasLock = true
      let fields = try [RandomClaims(seed: seed), locked].map { design in
        let graph = try graph(design.text()).graph
        return graph.expectations.values.map { "\(graph[$0.effect]) \(graph[$0.field]) \($0.source)" }
      }
      #expect(fields[0] == fields[1], "\(locked.text())")
      return .checked
    }
  }

  @Test func `a failure remains as a warning if the list leaves its effect out`() {
    Law.check(Self.seeds, minimumPercent: 30, enough: Self.enough.checks) { seed in
      var design = RandomClaims(seed: seed)
      // The default has an effect off the main path only under `at_most_once`.
      let byDefault = try check(design.text().replacing("once: [audit, mail], ", with: ""))
      guard byDefault.expectations.contains(where: { $0.isBroken && $0.name.contains("once mail") }) else {
        return .skipped("the default finds no failure")
      }
      design.listsMail = false
      let report = try check(design.text())
      #expect(report.problems.contains { $0.severity >= .warning && $0.code != "HW201" }, "\(design.text())")
      return .checked
    }
  }

  /// The oracle is the effect itself, in a design where nothing but a fault can keep one request from it.
  @Test(arguments: RandomClaims.Test.allCases, [false, true])
  func `once holds after a crash only if the effect happened once`(test: RandomClaims.Test, writesBehindCall: Bool) {
    var outcomes: Set<Int> = []
    Law.check(Self.seeds, minimumPercent: 50, enough: Self.enough.runs, label: "\(test), \(writesBehindCall)") { seed in
      var design = RandomClaims(seed: seed)
      (design.test, design.writesBehindCall) = (test, writesBehindCall)
      guard !design.hasDecision else { return .skipped("a decision can decline the effect") }
      for crash in Self.crashes where !crash.contains("6m") {
        let run = try RandomRun(seed: seed, design: design.text(), faults: [crash])
        var count = 0
        for case .observed(.work(.effect(let effect)), _, _) in try #require(RunTrace(run)).entries
        where run.deployment.graph[effect.name] == "mail" { count += 1 }
        #expect(try broken(in: run).contains("mail") == (count != 1), "\(count) times\n\(run.reproduction)")
        outcomes.insert(count)
      }
      return .checked
    }
    #expect(outcomes == [0, 1, 2])
  }

  // MARK: Comparing

  private static let crashes = ["after: audit", "before: mail", "after: mail", "after: work"].flatMap { point in
    ["1s", "6m"].map { "{crash: worker, \(point), restart: \($0)}" }
  }

  private typealias Rewrite = (inout RandomClaims, _ seed: UInt64) -> Void

  private static func addLookup(to design: inout RandomClaims, seed: UInt64) {
    design.lookup = ["customer_id", "order_id", "mail_id"][Int(seed / 3 % 3)]
  }

  private func compareChecks(of prepare: Rewrite = { _, _ in }, _ rewrite: Rewrite) {
    Law.check(Self.seeds, minimumPercent: 100, enough: Self.enough.checks) { seed in
      var design = RandomClaims(seed: seed)
      design.test = RandomClaims.Test.allCases[Int(seed % 3)]
      prepare(&design, seed)
      var other = design
      rewrite(&other, seed)
      let verdicts = try [design.text(), other.text()].map { text in
        let broken = try Self.verdicts.withLock { $0[text] } ?? check(text).effectsWithBrokenOnce
        Self.verdicts.withLock { $0[text] = broken }
        return broken
      }
      #expect(verdicts[0] == verdicts[1], "\(design.text())\n\(other.text())")
      return .checked
    }
  }

  /// - Parameter spellings: nil if the law does not apply to the design.
  private func compareRuns(minimumPercent: Int, _ spellings: (RandomClaims, UInt64) -> (RandomClaims, RandomClaims)?) {
    Law.check(Self.seeds, minimumPercent: minimumPercent, enough: Self.enough.runs) { seed in
      guard let (one, other) = spellings(RandomClaims(seed: seed), seed) else {
        return .skipped("it has no other spelling")
      }
      for load in ["1", "{count: 2, every: 20m, same: [order_id]}"] {
        for crash in Self.crashes {
          let runs = try [one, other].map { try RandomRun(seed: seed, design: $0.text(load: load), faults: [crash]) }
          #expect(try broken(in: runs[0]) == broken(in: runs[1]), "\(runs[0].reproduction)\n\(runs[1].reproduction)")
        }
      }
      return .checked
    }
  }

  private func broken(in run: RandomRun) throws -> [String] { try #require(run.report()).effectsWithBrokenOnce }

  private func check(_ text: String) throws -> GraphReport {
    var options = CheckOptions(run: RunOptions(logs: .ideal))
    (options.isTraced, options.studiesOutages, options.depth) = (false, false, .faults)
    return Lab.check(try graph(text).loaded, options)
  }
}

extension GraphReport {
  fileprivate var effectsWithBrokenOnce: [String] {
    expectations.filter { $0.isBroken && $0.name.hasPrefix("once ") }.map { String($0.name.split(separator: " ")[1]) }
      .sorted()
  }
}
