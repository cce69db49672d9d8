import EngineTesting
import LabTesting
import ProgressGraph
import Properties
import Results
import Testing

/// Method: random designs with declared rows run under random faults. The product must break what the reference
/// breaks without an excuse, and nothing in which the reference finds no violation. On `once` they must agree
/// exactly. The reference also bounds the results.
@Suite struct RowAgreementTests {
  @Test(arguments: [false, true])
  func `both judges agree on the states of rows`(hasItems: Bool) {
    var (held, broken, excused): (Set<Substring>, Set<Substring>, Int) = ([], [], 0)
    // It is rare that a record expires, as it does with seed 9206.
    let seeds = [9206] + Sweep.designs(hasItems ? 200 : 10_000, small: 200)
    Law.check(seeds, minimumPercent: 80, enough: 400, label: hasItems ? "with items" : nil) { seed in
      let run = try RandomRun(seed: seed, design: RandomStates.text(seed: seed, hasItems: hasItems))
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      // A row in a livelock has no final state.
      if verdicts.anomalies.contains(where: { $0.account?.reason == .rowCycles }) { return .skipped("a livelock") }
      try compare(verdicts, of: run)
      run.record(verdicts.disagreements.filter { $0.hasPrefix("once") })
      for (name, violations) in verdicts.violations {
        let expectation = try #require(verdicts.expectations.first { $0.name == name })
        let kind = name.prefix { $0 != " " }
        if expectation.isBroken { broken.insert(kind) } else { held.insert(kind) }
        if !expectation.isBroken, !violations.isEmpty, kind == "ends" { excused += 1 }
      }
      func count(_ result: RequestResult) -> Int {
        verdicts.requests.filter { $0.result == result }.map(\.count).reduce(0, +)
      }
      let (done, mostParked) = (verdicts.reference.doneRequests, verdicts.reference.requestsWithDeadLetters)
      #expect(done.contains(count(.done)), "seed \(seed)\n\(run.reproduction)")
      #expect(count(.parked) <= mostParked, "seed \(seed)\n\(run.reproduction)")
      return .checked
    }
    #expect(held == ["once", "ends", "implies", "range"])
    #expect(excused > 0)
    #expect(broken.isSuperset(of: hasItems ? ["once", "ends"] : held))
  }

  @Test func `both judges agree on the rows and windows of a job`() {
    var broken: Set<Substring> = []
    Law.check(Sweep.designs(2_000, small: 100), minimumPercent: 70) { seed in
      let run = try RandomRun(seed: seed, design: RandomJob(seed: seed).text)
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      try compare(verdicts, of: run)
      broken.formUnion(verdicts.expectations.filter(\.isBroken).map { $0.name.prefix { $0 != " " } })
      return .checked
    }
    #expect(broken.isSuperset(of: ["ends", "implies", "range"]))
  }

  @Test(arguments: [("short-window", true), ("long-window", true), ("late-lookup", false)])
  func `both judges agree on the parcels of the library's join`(name: String, losesParcel: Bool) throws {
    let design = try Files.text("payment-join/\(name).yaml").replacing(
      "scenarios:", with: "scenarios:\n  random: {load: 1}")
    let outages = ["billing", "matcher", "shipping"].flatMap { node in
      ["4m", "6m", "25h"].map { "{crash: \(node), before: work, restart: \($0)}" }
    }
    var isLost = false
    Law.check(Sweep.designs(300, small: 20), minimumPercent: 80, label: name) { seed in
      let isOutage = seed < outages.count
      let run = try RandomRun(seed: seed, design: design, faults: isOutage ? [outages[Int(seed)]] : nil)
      guard let verdicts = Verdicts(run) else { return .skipped("the run is too long") }
      run.record(verdicts.disagreements.filter { $0.hasPrefix("eventually") })
      if isOutage, verdicts.violations["eventually parcel"]?.isEmpty == false { isLost = true }
      return .checked
    }
    #expect(isLost == losesParcel)
  }

  private func compare(_ verdicts: Verdicts, of run: RandomRun) throws {
    for (name, violations) in verdicts.violations {
      let expectation = try #require(verdicts.expectations.first { $0.name == name }, "\(name)\n\(run.reproduction)")
      let isBroken = violations.contains { $0.excuse == nil }
      #expect(expectation.isBroken ? !violations.isEmpty : !isBroken, "seed \(run.seed): \(name)\n\(run.reproduction)")
    }
  }
}
