import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Testing

/// Method: a node with rows of its own crashes at every point of a run, and its rows are compared with a reference.
@Suite struct JobStateLawTests {
  /// A rule of the reference that a test turns off.
  enum Mistake: CaseIterable {
    case keepsRewoundState, rewindsKeptState, repeatsIdempotentWork, repeatsTransactions, neverExpires, expiresEarly

    func apply(to job: inout RandomJob) {
      switch self {
      case .keepsRewoundState: job.keepsState = true
      case .rewindsKeptState: job.keepsState = false
      case .repeatsIdempotentWork: if job.work == .idempotent { job.work = .none }
      case .repeatsTransactions: if job.work == .transactional { job.work = .none }
      case .neverExpires: for row in job.rows.indices { job.rows[row].windowSeconds? = 1_000 }
      case .expiresEarly: for row in job.rows.indices { job.rows[row].windowSeconds? = 2 }
      }
    }
  }

  private static let restarts = ["50ms", "3s", "7s", "1m", "1s"]

  @Test func `a job has the rows of the reference after a crash at every point`() {
    var (runs, crashed) = (0, 0)
    Law.check(Sweep.designs(200, small: 6), minimumPercent: 100, enough: 10) { seed in
      let job = RandomJob(seed: seed)
      let difference = try firstDifference(of: job, from: job, seed: seed) { history in
        runs += 1
        if history.crashes > 0 { crashed += 1 }
      }
      if let difference { Issue.record("\(difference)") }
      return .checked
    }
    print("jobs: \(runs) runs, \(crashed) with a crash")
    #expect(crashed * 10 >= runs * 9)
  }

  @Test(arguments: Mistake.allCases) func `a reference with a wrong rule disagrees`(mistake: Mistake) throws {
    let isCaught = try (0..<100 as Range<UInt64>).contains { seed in
      let job = RandomJob(seed: seed)
      var mistaken = job
      mistake.apply(to: &mistaken)
      return try mistaken.text != job.text && firstDifference(of: job, from: mistaken, seed: seed) != nil
        && firstDifference(of: job, from: job, seed: seed) == nil
    }
    #expect(isCaught)
  }

  /// This needs no reference: rewound state gets the same writes as without the outage.
  @Test func `the outage of a job closes none of its windows`() {
    Law.check(Sweep.designs(100, small: 3), minimumPercent: 100) { seed in
      var job = RandomJob(seed: seed)
      job.keepsState = false
      for row in job.rows.indices {
        job.rows[row].isInMemory = false
        job.rows[row].windowSeconds = job.rows[row].windowSeconds ?? 6
      }
      let sweep = try CrashSweep(job.text, crashing: "job", seed: seed)
      let calm = try sweep.run([])
      let expected = JobHistory(calm.trace, of: job)
      let outages = ["pause", "down"].flatMap { kind in
        ["5ms", "100ms", "2s", "5s", "9s"].flatMap { start in
          ["11s", "15m"].map { "{\(kind): job, at: \(start), for: \($0)}" }
        }
      }
      for fault in sweep.crashes(in: calm, restarts: ["11s", "15m"]) + outages {
        let run = try sweep.run([fault])
        let found = JobHistory(run.trace, of: job)
        try #require(found.lastingWrites == expected.lastingWrites, "\(sweep.reproduction(of: run))")
        try #require(found.hasClosedWindow == expected.hasClosedWindow, "\(sweep.reproduction(of: run))")
      }
      return .checked
    }
  }

  @Test(arguments: [("job", false), ("relay", true)])
  func `only the outage of a producer closes the window of a join`(node: String, closes: Bool) throws {
    let design = """
      rows: {order: {by: id, states: [open, paid], in: job, expires: 1m}}
      channels: {orders: topic, payments: topic}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        relay: {trigger: orders, do: [{compute: pay, takes: 20s}, {publish: payments}]}
        job:
          kind: stream
          handlers: {orders: [{write: order, to: open}], payments: [{write: order, from: [open], to: paid, else: []}]}
      scenarios: {random: {load: 1}}

      """
    let run = try CrashSweep(design, crashing: node, seed: 1).run(["{crash: \(node), at: 15s, restart: 5m}"])
    #expect(writtenValues(in: run) == (closes ? [0] : [0, 1]))
  }

  @Test func `the counter of a durable node is exact after a crash at every point`() {
    Law.check(Sweep.designs(100, small: 6), minimumPercent: 100) { seed in
      let counter = RandomCounter(seed: seed)
      let sweep = try CrashSweep(counter.text, crashing: "actor", seed: seed)
      let crashes = sweep.crashes(in: try sweep.run([]), restarts: Self.restarts)
      for faults in [[]] + crashes.map({ [$0] }) {
        let run = try sweep.run(faults)
        try #require(writtenValues(in: run) == Array(1...counter.total), "\(sweep.reproduction(of: run))")
      }
      return .checked
    }
  }

  /// Every other job gets a record twice, and every third has another crash, so that replays crash too.
  private func firstDifference(
    of job: RandomJob, from reference: RandomJob, seed: UInt64, visit: (JobHistory) -> Void = { _ in }
  ) throws -> String? {
    let sweep = try CrashSweep(job.text, crashing: "job", seed: seed)
    let doubled = seed.isMultiple(of: 2) ? job.requests : nil
    var common = doubled.map { ["{duplicate: \(job.topics[0]), nth: \($0)}"] } ?? []
    if seed.isMultiple(of: 3) { common.append("{crash: job, after: work, nth: 2, restart: 5s}") }
    let crashes = sweep.crashes(in: try sweep.run(common), restarts: Self.restarts)
    for faults in [common] + crashes.map({ common + [$0] }) {
      let run = try sweep.run(faults)
      let history = JobHistory(run.trace, of: job, doubled: doubled)
      visit(history)
      let lines = history.differences(from: reference)
      if !lines.isEmpty { return ([sweep.reproduction(of: run)] + lines).joined(separator: "\n") }
    }
    return nil
  }

  private func writtenValues(in run: CrashSweep.Run) -> [Int] {
    run.trace.entries.compactMap { entry in
      guard case .observed(.work(.row(let access)), _, _) = entry, access.outcome == .wrote else { return nil }
      return Int(access.state)
    }
  }
}
