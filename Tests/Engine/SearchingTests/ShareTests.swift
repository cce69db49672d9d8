import Checking
import EngineTesting
import LabEngine
import Results
import Searching
import Testing

/// Method: a check is shared by several programs; the report of their parts must be that of the whole in every field.
@Suite struct ShareTests {
  /// Two ways to go, things that go wrong in one run together, and a fault that needs another one.
  private static let design = """
    name: shared
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{choose: {risky: [{effect: charge}], safe: [{write: later}]}}, {write: order}]}
    expect: {once: [charge, order]}
    scenarios: {dies: {faults: [{crash: shop, after: order}], outcome: [DUP]}}

    """

  private static let pair = """
    name: pair
    nodes:
      web: {kind: client, do: [{call: shop, retry: 1}]}
      shop: {do: [{write: order}]}
    expect: {once: [order]}

    """

  private static let ideal = RunOptions(logs: .ideal)
  private static let cases: [(text: String, options: CheckOptions)] = [
    (design, CheckOptions(run: ideal)),
    (design, CheckOptions(run: ideal, faults: 0, seeds: 15)),
    (pair, CheckOptions(run: ideal, faults: 2)),
    (pair, CheckOptions(run: ideal, seeds: 10, isExhaustive: true)),
    (pair, CheckOptions(run: ideal, faults: 0)),
  ]

  @Test(arguments: cases.indices) func `shared work is the whole work`(position: Int) throws {
    let (text, options) = Self.cases[position]
    let loaded = try graph(text).loaded
    let whole = Lab.check(loaded, options)
    #expect(whole.verdict(failOn: .error) == .fail || options.faults == 0)
    for count in [2, 5] {
      let parts = (1...count).map { Lab.part(of: loaded, options, Share($0, of: count, design: 5)) }
      #expect(Lab.join(parts, of: loaded, options) == whole, "\(count) programs")
    }
  }

  @Test func `single faults are dealt out to everybody`() throws {
    let loaded = try graph(Self.design).loaded
    let options = CheckOptions(run: Self.ideal)
    let runs = (1...4).map { number in
      let part = Lab.part(of: loaded, options, Share(number, of: 4, design: 0))
      return Lab.join([part], of: loaded, options, isAll: false).search?.runs ?? 0
    }
    // One fault is several runs if it has several lengths, or leads to a decision.
    #expect((runs.max() ?? 0) < 2 * (runs.min() ?? 0), "\(runs)")
  }

  /// What one program found is a failure whatever became of the others, and half a check is never a pass.
  @Test func `a part that was stopped leaves the whole open`() throws {
    let loaded = try graph(Self.pair).loaded
    let options = CheckOptions(run: Self.ideal)
    let first = Lab.part(of: loaded, options, Share(1, of: 2, design: 0))
    let sound = try graph(Self.pair.replacing("retry: 1", with: "retry: 0")).loaded
    let calm = Lab.part(of: sound, options, Share(1, of: 2, design: 0))
    #expect(Lab.join([calm, .notBegun], of: sound, options).verdict(failOn: .error) != .pass)
    let second = Lab.part(of: loaded, options, Share(2, of: 2, design: 0))
    let verdicts = [[first, .notBegun], [.notBegun, second]].map {
      Lab.join($0, of: loaded, options).verdict(failOn: .error)
    }
    #expect(verdicts.contains(.fail) && !verdicts.contains(.pass))
  }
}
