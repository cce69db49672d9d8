import Checking
import EngineTesting
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// The laws of Tests/Engine/OutcomeTests/README.md#laws-of-spelling on the library. It has no claim that expires, so
/// law 6 is not here.
///
/// Method: each design is checked with single faults before and after a `RewrittenDesign`. If that adds a call, and
/// with it other faults, the runs with a crash at each effect are compared one by one.
@Suite struct LibrarySpellingTests {
  private static let designs = Sweep.sample(Files.library, small: 5)

  @Test func `names change no verdict in the library`() {
    compareChecks(minimumPercent: 60) { try $0.rename() }
  }

  @Test func `the order of lines changes no verdict in the library`() {
    compareChecks(minimumPercent: 60) { try $0.reverse() }
  }

  @Test func `the order of branches changes no verdict in the library`() {
    let reverse: Edit = { try $0.reverseBranches() }
    compareChecks(Self.designs(where: reverse), minimumPercent: 50, reverse)
  }

  @Test func `a pass in the library that does not assume an inbox needs none`() {
    let remove: Edit = { try $0.removeInboxes() }
    check(Self.designs(where: remove), minimumPercent: 50, remove) { old, new in
      guard let before = check(old.loaded), let after = check(new.loaded) else { return .skipped("too many runs") }
      let isAssumed = before.allAssumptions.contains { $0.contains("is an inbox") }
      let hasPassed = before.search?.violations.isEmpty == true
      #expect(isAssumed || !hasPassed || after.search?.violations.isEmpty == true, "\(new.source)")
      return .checked
    }
  }

  @Test func `a read that decides nothing changes no verdict in the library`() {
    compareChecks(minimumPercent: 60) { try $0.addLookup() }
  }

  @Test func `an insert that decides nothing changes no verdict in the library`() {
    // Its poll has no work of its own. An insert gives it some, which `rides_out` then demands.
    let names = Self.designs.filter { $0 != "report-export/request-and-poll.yaml" }
    compareChecks(names, minimumPercent: 60) { try $0.addInsert() }
  }

  @Test(arguments: [false, true])
  func `a write behind a call changes no verdict in the library`(byError: Bool) {
    let move: Edit = { try $0.moveWriteBehindCall(byError: byError) }
    check(Self.designs(where: move), minimumPercent: 50, label: "\(byError)", move) { old, new in
      let (graph, before, after) = (old.graph, old.loaded, new.loaded)
      let crashes = graph.stepIDs.flatMap { step in
        guard let effect = graph[step].effect else { return [String]() }
        let node = graph[graph[graph[step].handler].node].name
        return ["before", "after"].map { "{crash: \(node), \($0): \(graph[effect]), restart: 1s}" }
      }
      for faults in [[]] + crashes.map({ [$0] }) {
        #expect(broken(in: before, by: faults) == broken(in: after, by: faults), "\(faults)\n\(new.source)")
      }
      return .checked
    }
  }

  @Test func `declaring a row that guards an effect changes no verdict in the library`() {
    compareChecks(Self.designs { try $0.declareGuardingRows() }, minimumPercent: 50) { try $0.declareGuardingRows() }
  }

  @Test func `a lock changes the field of no effect in the library`() {
    let addLock: Edit = { try $0.addLock() }
    check(Files.library, minimumPercent: 50, addLock) { old, new in
      let fields = try [old.loaded, new.loaded].map { loaded in
        let graph = try #require(loaded.graph)
        return graph.expectations.values.map { "\(graph[$0.effect]) \(graph[$0.field]) \($0.source)" }
      }
      #expect(fields[0] == fields[1], "\(new.source)")
      return .checked
    }
  }

  @Test func `stating the inferred fields changes no verdict in the library`() {
    let names = Self.designs { $0.graph.expectations.oncePerValue.contains { !$0.isStated } }
    compareChecks(names, minimumPercent: 20) { try $0.stateFields() }
  }

  @Test func `a failure remains as a warning if a list of the library leaves its effect out`() {
    let names = Self.designs { $0.graph.expectations.once.count > 1 && $0.graph.waivers.isEmpty }
    let removeList: Edit = { try $0.list(once: []) }
    check(names, minimumPercent: 1, removeList) { _, byDefault in
      guard let failures = broken(in: byDefault.loaded), let graph = byDefault.loaded.graph else {
        return .skipped("too many runs")
      }
      let effects = graph.expectations.once.map { graph[$0] }
      for effect in effects where failures.contains("once \(effect)") && effects.count > 1 {
        var design = byDefault
        _ = try design.list(once: effects.filter { $0 != effect })
        guard let report = check(design.loaded) else { continue }
        let isWarned = report.problems.contains { ["HW908", "HW910"].contains($0.code) }
        #expect(isWarned || report.search?.violations.isEmpty == false, "\(effect)\n\(design.source)")
      }
      return .checked
    }
  }

  // MARK: Comparing

  private typealias Edit = (inout RewrittenDesign) throws -> Bool

  /// A sample of the designs to which the edit applies.
  private static func designs(where applies: Edit) -> [String] {
    let names = Files.library.filter { name in
      guard var design = try? original(name) else { return false }
      return (try? applies(&design)) == true
    }
    return Sweep.sample(names, small: 5)
  }

  private static func original(_ name: String) throws -> RewrittenDesign {
    try RewrittenDesign(try Files.text(name), of: try #require(try Files.load(name).graph))
  }

  private func check(
    _ names: [String], minimumPercent: Int, label: String? = nil, _ edit: Edit,
    compare: (RewrittenDesign, RewrittenDesign) throws -> Law.Outcome
  ) {
    Law.check(names, minimumPercent: minimumPercent, label: label) { name in
      let original = try Self.original(name)
      var edited = original
      guard try edit(&edited), edited.loaded.graph != nil else { return .skipped("the edit does not apply") }
      return try compare(original, edited)
    }
  }

  private func compareChecks(_ names: [String] = designs, minimumPercent: Int, _ edit: Edit) {
    check(names, minimumPercent: minimumPercent, edit) { old, new in
      let races = old.graph.hasRows
      guard let before = broken(in: old.loaded, races: races), let after = broken(in: new.loaded, races: races) else {
        return .skipped("too many runs")
      }
      #expect(before == after, "\(new.source)")
      return .checked
    }
  }

  /// Nil if the search is too long.
  private func check(_ loaded: LoadedGraph, races: Bool = false) -> GraphReport? {
    var options = CheckOptions(run: RunOptions(logs: .ideal))
    (options.isTraced, options.studiesOutages, options.skipsRaces) = (false, false, !races)
    let report = Lab.check(loaded, options) { $0.tried < 5_000 ? .goOn : .stop }
    return report.search.flatMap { $0.runs < 5_000 ? report : nil }
  }

  private func broken(in loaded: LoadedGraph, races: Bool = false) -> Set<String>? {
    check(loaded, races: races)?.search.map { listed($0.violations.flatMap(\.expectations)) }
  }

  /// Nil if the faults do not name one step.
  private func broken(in loaded: LoadedGraph, by faults: [String]) -> Set<String>? {
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, load: nil, faults: faults, as: "--fault") else {
      return nil
    }
    return listed(Lab.run(loaded, plan, RunOptions(logs: .ideal), isTold: false).scenarios[0].violated)
  }

  /// The names without their fields. The laws leave out the implied group of a handler: a further step can fail, and
  /// leave that half done.
  private func listed(_ expectations: [String]) -> Set<String> {
    let names = expectations.filter { !$0.hasPrefix("all_or_none") || $0.contains(",") }
    return Set(names.map { RewrittenDesign.withoutPrefixes($0).replacing(#/ by \w+$/#, with: "") })
  }
}
