import Checking
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Searching
import Synchronization
import Testing

/// Method: small designs stand for large ones, with a lower `optionalRuns`. The reference is their full search.
@Suite struct RoundTests {
  /// Buying alone is sound. A cancellation can come between the payment and its charge.
  private static let shop = """
    rows:
      order: {by: order_id, states: [open, paid, cancelled], initial: open}
    nodes:
      web: {kind: client, handlers: {buy: [{call: shop.buy, retry: 1}], cancel: [{call: shop.cancel}]}}
      shop:
        concurrency: 4
        handlers:
          buy:
            - {write: order, from: [open, paid], to: paid, else: [{stop: late}]}
            - {effect: charge, key: order_id}
          cancel: [{write: order, from: [paid, open], to: cancelled, else: []}]
    expect: {at_most_once: [charge], all_or_none: [], implies: [{if: {order: cancelled}, not: charge}]}
    """
  private static let sound = shop.replacing("[paid, open]", with: "[open]")

  private func options(_ depth: SearchDepth = .full, optionalRuns: Int? = nil) -> CheckOptions {
    var options = CheckOptions(run: RunOptions(seed: 1, logs: .ideal))
    options.depth = depth
    options.optionalRuns = optionalRuns
    options.isTraced = false
    options.notesWays = true
    return options
  }

  private func load(_ text: String) -> LoadedGraph { Lab.load(Array(text.utf8), file: "shop.yaml") }

  @Test func `each round goes through all loads before the next one`() {
    let seen = Mutex<[SearchRound]>([])
    let firstFailure = Mutex<SearchRound?>(nil)
    let observer = FindingsObserver { _ in firstFailure.withLock { $0 = $0 ?? seen.withLock { $0.last } ?? .noFault } }
    let report = Lab.check(load(Self.shop), options(), onFindings: observer) { status in
      if let round = status.round { seen.withLock { $0.append(round) } }
      return .goOn
    }
    let rounds = seen.withLock { $0 }
    #expect(rounds == rounds.sorted() && rounds.contains(.shortFaults) && rounds.last == .racesAfterFaults)
    #expect(firstFailure.withLock { $0 } ?? .shortFaults <= .simpleRaces)
    #expect(report.search?.rounds.finished == SearchRound.allCases)
  }

  @Test func `a failing design stops early, at the same run for every crew`() throws {
    let reports = ([OneByOne(), Backwards()] as [any Crew]).map {
      Lab.check(load(Self.shop), options(optionalRuns: 50), crew: $0, earlyStop: EarlyStop())
    }
    let search = try #require(reports[0].search)
    #expect(reports[0] == reports[1] && reports[0].verdict(failOn: .error) == .fail)
    #expect(search.rounds.stop == .failure && !search.isComplete && (50..<150).contains(search.runs))
    #expect(!reports[0].expectations.contains { $0.holds })
  }

  @Test(arguments: [sound, shop])
  func `a design without a new failure is searched to its end`(text: String) {
    let knowsAll = EarlyStop { report in
      for problem in report.unmergedProblems { report.mark(problem, isKnown: true) }
    }
    let report = Lab.check(load(text), options(optionalRuns: 10), earlyStop: knowsAll)
    #expect(report == Lab.check(load(text), options()) && report.search?.isComplete == true)
  }

  @Test func `a lesser depth leaves the last rounds only where they are long`() throws {
    let full = try #require(Lab.check(load(Self.sound), options()).search)
    let small = try #require(Lab.check(load(Self.sound), options(.faults)).search)
    #expect(small.runs == full.runs && !small.isBounded)
    let report = Lab.check(load(Self.sound), options(.faults, optionalRuns: 10))
    let large = try #require(report.search)
    #expect(report.verdict(failOn: .error) == .pass && large.isBounded && large.runs < full.runs)
    #expect(large.rounds.left == [.deepRaces, .faultsAfterRaces, .racesAfterFaults])
  }

  @Test(arguments: [SearchRound.simpleRaces, .shortFaults, .longFaults, .racesAfterFaults], SearchDepth.allCases)
  func `a search that is stopped in any round does not pass`(round: SearchRound, depth: SearchDepth) {
    let report = Lab.check(load(Self.sound), options(depth)) { $0.round ?? .noFault >= round ? .stop : .goOn }
    #expect(report.verdict(failOn: .error) == .inconclusive && report.search?.rounds.stop == .limit)
    #expect(report.search?.rounds.left.contains(round) == true)
  }

  /// Seed 1 has a variant that different faults show in different shards.
  @Test func `shards of a design with rows find what one search finds`() {
    let cases = Sweep.seeds(40, small: 2).flatMap { seed in Sweep.table([60, 0, nil]).map { (seed, $0 as Int?) } }
    Law.check(cases, minimumPercent: 100) { seed, optionalRuns in
      let loaded = load(seed == 0 ? Self.shop : RandomStates.text(seed: seed, isTiny: true))
      let options = options(optionalRuns == nil ? .full : .faults, optionalRuns: optionalRuns)
      let whole = Lab.check(loaded, options)
      let parts = (1...3).map { Lab.part(of: loaded, options, Share($0, of: 3, design: 0), crew: Backwards()) }
      let merged = Lab.join(parts, of: loaded, options)
      let (one, all) = (try #require(whole.search), try #require(merged.search))
      #expect(merged.verdict(failOn: .error) == whole.verdict(failOn: .error) && all.violations == one.violations)
      #expect(all.runs == one.runs && all.rounds == one.rounds && all.races == one.races)
      guard seed == 0 else { return .checked }
      let runs = parts.map { Lab.join([$0], of: loaded, options, isAll: false).search?.runs ?? 0 }
      #expect(runs.allSatisfy { $0 > one.runs / 10 })
      return .checked
    }
  }
}
