import EngineTesting
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import Searching

/// Method: small designs are checked as if they were large, and compared with the search that tries every fault.
@Suite struct RepresentativeFaultTests {
  private static let every = CheckOptions(run: RunOptions(logs: .ideal))
  private static var few: CheckOptions {
    var options = every
    options.mostActions = 0
    return options
  }

  private static let designs = [
    LargeDesign.bus(publishers: 1, readers: 9, careless: [2]),
    LargeDesign.bus(publishers: 1, readers: 7, careless: [1, 2, 3, 4, 5]),
    LargeDesign.bus(publishers: 4, readers: 2),
    LargeDesign.fanOut(records: 5, readers: 2),
    // One event of seven, neither the first, the middle nor the last, makes the reader do something.
    """
    nodes:
      web: {kind: client, do: [\((1...7).map { "{publish: bus, event: e\($0)}" }.joined(separator: ", "))]}
      reader: {trigger: bus, do: [{effect: mail, when: e2}]}
    expect: {once: [mail]}
    """,
  ]

  @Test(arguments: Sweep.table(designs)) func representativesFindWhatAllFaultsFind(design: String) throws {
    let loaded = try graph(design).loaded
    let (whole, reduced) = (Lab.check(loaded, Self.every), Lab.check(loaded, Self.few))
    let (all, few) = (try #require(whole.search), try #require(reduced.search))
    #expect(all.represented == 0 && few.represented > 0 && few.isComplete)
    func found(_ search: SearchReport) -> Set<String> {
      Set(search.violations.flatMap { found in ([found.subject] + found.alike).map { "\(found.code) \($0)" } })
    }
    #expect(found(few) == found(all))
    #expect(reduced.expectations.map(\.holds) == whole.expectations.map(\.holds))
  }

  /// Without long outages, since only the run of one shows whether it has to be repeated with a short length.
  @Test(arguments: Sweep.table(designs)) func `every fault is either run or counted as represented`(design: String)
    throws
  {
    let loaded = try graph("max_outage: 5s\n" + design).loaded
    let few = try #require(Lab.check(loaded, Self.few).search)
    #expect(few.represented > 0 && few.runs + few.represented == Lab.check(loaded, Self.every).search?.runs)
  }

  @Test func whatIsAlikeIsToldOnceWhoeverTriesIt() throws {
    let loaded = try graph(Self.designs[1]).loaded
    let whole = Lab.check(loaded, Self.few)
    #expect(whole.search?.violations.map { [$0.subject] + $0.alike } == [(1...5).map { "mail\($0)" }])
    let parts = (1...3).map { Lab.part(of: loaded, Self.few, Share($0, of: 3, design: 0)) }
    #expect(Lab.join(parts, of: loaded, Self.few) == whole)
  }

  /// Method: one thing is changed about one of two readers, or about what stands behind it.
  @Test(arguments: [
    ("b: {", "b: {team: other, ", true), ("b: {", "b: {ack: before, ", false), ("b: {", "b: {latency: 1s, ", false),
    ("call: y", "call: y, retry: 1", false), ("write: q", "write: q, key: order_id", false), ("[p, q]", "[p]", false),
    ("[p, q]", "[p, q], tolerate: [{anomaly: DUP, of: y, because: harmless}]", false),
  ])
  func anySettingThatARunReadsTellsPartsApart(old: String, new: String, isAlike: Bool) throws {
    let text = """
      nodes:
        client: {kind: client, do: [{publish: bus}]}
        a: {trigger: bus, do: [{call: x}]}
        b: {trigger: bus, do: [{call: y}]}
        x: {do: [{write: p}]}
        y: {do: [{write: q}]}
      expect: {once: [p, q]}
      """
    let graph = try graph(text.replacing(old, with: new)).graph
    let second = try #require(graph.node(named: "b"))
    #expect((Symmetry(of: graph)?.first(like: second) == graph.node(named: "a")) == isAlike)
  }

  /// Method: as above, for two readers that use rows. Only the second has the text that is replaced.
  @Test(arguments: [
    ("q, row: id", "q, row: id", true), ("q, row: id", "q, row: other", false),
    ("q, row: id, found", "q, row: id, missing", false), ("q, row: id, if: unchanged, else: []", "q, row: id", false),
    ("q, row: id, if: unchanged, else: []", "q, row: id, if: unchanged", false),
    ("b: {serial: id", "b: {serial: {by: id, lease: 1m}", false), ("[p, q]", "[p, {q: id}]", false),
  ])
  func rowsAndLocksTellPartsApart(old: String, new: String, isAlike: Bool) throws {
    let readers = [("a", "p"), ("b", "q")].map { node, row in
      "  \(node): {serial: id, trigger: bus, do: [{read: \(row), row: id, found: [{stop: done}]}, "
        + "{write: \(row), row: id, if: unchanged, else: []}]}\n"
    }
    let text = "nodes:\n  client: {kind: client, do: [{publish: bus}]}\n\(readers.joined())expect: {once: [p, q]}"
    let graph = try graph(text.replacing(old, with: new)).graph
    let second = try #require(graph.node(named: "b"))
    #expect((Symmetry(of: graph)?.first(like: second) == graph.node(named: "a")) == isAlike)
  }
}
