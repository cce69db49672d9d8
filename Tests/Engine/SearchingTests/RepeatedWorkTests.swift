import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Searching

/// Method: a search that thins out repeats is compared with one that does not, or has to find a planted failure.
struct RepeatedWorkTests {
  private func search(_ text: String, _ change: (inout SearchOptions) -> Void = { _ in }) throws -> FaultSearch {
    var options = SearchOptions(seed: 1)
    options.thinsRepeats = true
    change(&options)
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    var search = FaultSearch(Deployment(try #require(loaded.graph, "\(loaded.diagnostics)"), logs: .ideal), options)
    search.run()
    return search
  }

  /// A timer counts up to `top`, and a buyer does these steps.
  private func counter(to top: Int, buyer: String = "{read: stock}", expect: String = "{}") -> String {
    """
    rows: {stock: {by: sku, range: [0, \(top)], initial: 0}}
    nodes:
      buyer: {kind: client, do: [{call: shop}]}
      shop: {concurrency: 2, do: [\(buyer)]}
      refill:
        trigger: every 5m
        do: [{scan: stock, do: [{write: stock, add: 1, from: \(Array(0..<top)), else: []}]}]
    expect: \(expect)
    """
  }

  @Test func `the runs of a race do not grow with the range of a counter`() throws {
    let small = try search(counter(to: 20)) { $0.faults = 0 }
    let large = try search(counter(to: 40)) { $0.faults = 0 }
    #expect(small.runs == large.runs)
    #expect(large.isComplete && large.tally.omissions[.counterValue] > 0)
  }

  @Test(
    arguments: Sweep.table([
      "{read: stock, is: {15: [{effect: prize}]}}",
      "{write: stock, from: [15], else: [{stop: no}]}, {effect: prize}",
    ]))
  func `a race at a value that only the other side tests is found`(steps: String) throws {
    let text = counter(to: 30, buyer: "{effect: visit}, \(steps)", expect: "{exclusive: [[visit, prize]]}")
    let found = try search(text) { $0.faults = 0 }.findings
    #expect(found.contains { $0.faults.contains(where: \.kind.isHold) })
  }

  @Test func `a counter hides no race at another row`() throws {
    let text = """
      rows:
        hits: {by: id, range: [0, 100], initial: 50}
        door: {by: id, states: [shut, open], initial: shut}
        job: {by: id, states: [new, early, late, bad], initial: new}
      nodes:
        user: {kind: client, do: [{call: api, timeout: 1h}]}
        api:
          concurrency: 2
          do:
            - write: job
              from: [new]
              to: early
              else:
                - {wait: 1m}
                - {read: job, is: {late: [{read: door, is: {open: [{write: job, to: bad}]}}]}}
                - {stop: second}
            - {call: flip}
            - {call: flip}
            - {call: flip}
            - {write: job, to: late}
            - {call: flip}
        flip: {do: [{write: hits, add: 1}, {write: door, to: open}, {write: door, to: shut}]}
      expect: {ends: {job: [late]}}
      """
    #expect(try search(text) { $0.faults = 0 }.findings.contains { $0.faults.contains(where: \.kind.isHold) })
  }

  private func retries(_ count: Int) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop, timeout: 1h}]}
      shop: {do: [{call: slow, timeout: 1s, retry: \(count), backoff: 1s, factor: 1, on_error: ignore}, {effect: mail}]}
      slow: {concurrency: 100, do: [{compute: work, takes: 1500ms}]}
    expect: {once: [mail]}
    """
  }

  @Test func `equal attempts are left out and counted, and no failure with them`() throws {
    let whole = try search(retries(20)) { $0.thinsRepeats = false }
    let thinned = try search(retries(20))
    #expect(!whole.findings.isEmpty && Set(thinned.findings.map(\.thing)) == Set(whole.findings.map(\.thing)))
    #expect(thinned.isComplete && thinned.tally.omissions[.equalAttempt] > 0 && thinned.runs < whole.runs / 2)
    #expect(thinned.retriedCall?.attempts == 21)
    #expect(try search(retries(3)).tally.omissions[.equalAttempt] == 0)
  }

  @Test func `a bound on states also bounds the runs of races`() throws {
    let bounded = try search(counter(to: 10)) { $0.stateLimit = 10 }
    #expect(!bounded.isComplete && bounded.runs <= 10 && bounded.tally.omissions[.bound] > 0)
  }

  @Test func `the faults that failed before are tried first`() throws {
    let whole = try search(retries(3))
    let failure = try #require(whole.findings.first { $0.code == .dup })
    func finds(first: [Fault]) throws -> Bool {
      let early = try search(retries(3)) { options in
        options.stateLimit = 4
        options.firstSites = Set(first.map(whole.setup.menu.texts.site))
      }
      return early.findings.contains { $0.thing == failure.thing }
    }
    #expect(try finds(first: failure.faults) && !finds(first: []))
  }

  @Test func `runs that differ in a counter's value have the same races only if repeats are thinned`() throws {
    let text = """
      rows: {hits: {by: id, range: [0, 100], initial: START}}
      nodes:
        user: {kind: client, do: [{call: api}]}
        api: {do: [{write: hits, add: 1}]}
      """
    let runs = try ["40", "60"].map { start in
      var run = try search(text.replacing("START", with: start)) { $0.faults = 0 }.setup.start([], .none)
      run.finish { .goOn }
      return run
    }
    #expect(runs[0].raceProfile(thinsCounters: true) == runs[1].raceProfile(thinsCounters: true))
    #expect(runs[0].raceProfile(thinsCounters: false) != runs[1].raceProfile(thinsCounters: false))
  }
}
