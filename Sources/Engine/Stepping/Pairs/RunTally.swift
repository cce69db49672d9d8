import Checking
import GraphNodes
import LabEngine
import MachineContract
package import Primitives
package import ProgressGraph
import Properties
package import Results
import Tracing

/// How many requests of a run are done, refused or waiting at each step. At the end, these are the counts of `run`.
package struct RunTally: Sendable {
  package struct Request: Sendable {
    package let start: Int
    /// Its last step; nil if its result is known only as a part of the run's totals, or it waits for good.
    package fileprivate(set) var end: Int?
    package fileprivate(set) var result: RequestResult
    /// The first step that repeats one of its effects.
    package let repeated: Int?
  }

  package struct Counts: Sendable {
    /// For lookup only.
    private var results: [RequestResult: Int] = [:]
    /// The requests with a repeated effect, whatever their result.
    package fileprivate(set) var doubled = 0

    package fileprivate(set) subscript(result: RequestResult) -> Int {
      get { results[result] ?? 0 }
      set { results[result] = newValue }
    }

    package var started: Int { RequestResult.allCases.reduce(0) { $0 + self[$1] } }
    /// Those that have ended without being done.
    package var failed: Int { started - self[.done] - self[.waiting] }
  }

  /// In the order in which they start. Empty if the run is too long to follow them, or was cut.
  package private(set) var requests: [Request] = []
  /// The counts at the first rest; all zero for a run that was cut.
  package let totals: Counts
  /// The names of the effects for which requests count as doubled.
  package let doubledEffects: [String]
  package let reports: [RequestReport]
  /// The step of the first rest. What a recovery does after it changes no result.
  package let rest: Int
  /// False if some requests count as waiting only because other triggers decide their result, as a sweep does.
  package private(set) var isExact = true
  /// How long the client of the first request waits for each of its answers.
  package private(set) var waits: [SimDuration] = []
  package let places: PlaceTally
  /// Ascending by step.
  private var changes: [(step: Int, counts: Counts)] = []

  fileprivate init(of branch: LabBranch, in deployment: Deployment) {
    let seen = RunObservations(of: branch, in: deployment)
    let doubled = branch.judgement.doubledEffects(in: deployment.graph)
    totals = Counts(branch.judgement, in: deployment.graph)
    doubledEffects = doubled.map { $0.subject.name(in: deployment.graph) }.withoutRepeats
    reports = branch.judgement.requestReports(in: deployment.graph)
    rest = seen.rest
    places = seen.places
    // The firing of a timer is a request only if it has work to do, or the design has no other trigger.
    let triggers = seen.roots.filter { !Self.isTimer($0.root) }
    let busy = seen.roots.filter { root, entries in
      !Self.isTimer(root) || entries.contains { if case .effect = $0.observation { true } else { false } }
    }
    guard !branch.isCut, let roots = [triggers, busy, seen.roots].first(where: { $0.count == totals.started }) else {
      return
    }
    let end = branch.finished
    let blank = WorkJudge(graph: deployment.graph, same: end.load.same)
    let facts = end.facts
    let anomalies = Dictionary(grouping: branch.judgement.anomalies.filter { $0.recovery != .appeared }, by: \.root)
    let repeats = Dictionary(grouping: doubled, by: \.root)
    for (root, entries) in roots {
      let own = anomalies[root] ?? []
      // Work is lost by the fault that follows its last event.
      let loss = own.filter { $0.code == .lost }.map { branch.anomalyClock.step(of: .anomaly($0)) }.max()
      let last = min(rest, max(entries[entries.count - 1].step, loss ?? 0))
      let result = seen.result(of: entries, by: blank, facts) ?? .waiting
      let repeated = repeats[root]?.map(\.step).min()
      requests.append(
        Request(start: entries[0].step, end: result == .waiting ? nil : last, result: result, repeated: repeated))
    }
    waits = roots.first.map { seen.waits(in: $0.entries) } ?? []
    withdrawContradictedResults()
    addUp()
  }

  /// Nil where only the totals are known, before the end.
  package func counts(at step: Int) -> Counts? {
    guard step < rest else { return totals.started > 0 ? totals : nil }
    guard !requests.isEmpty else { return nil }
    return changes.prefix(changes.countOfPrefix { $0.step <= step }).last?.counts ?? Counts()
  }

  /// The step after which no count changes.
  package var lastChange: Int { isExact ? changes.last?.step ?? rest : rest }

  private static func isTimer(_ root: UInt64) -> Bool { if case .tick = RootNumber(root) { true } else { false } }

  /// Requests that share a row or a key can end otherwise together than each would alone.
  private mutating func withdrawContradictedResults() {
    let contradicted = RequestResult.allCases.filter { result in requests.count { $0.result == result } > totals[result]
    }
    isExact = contradicted.isEmpty
    for position in requests.indices where contradicted.contains(requests[position].result) {
      requests[position].end = nil
      requests[position].result = .waiting
    }
  }

  private mutating func addUp() {
    var events: [(step: Int, result: RequestResult?)] = requests.map { ($0.start, .waiting) }
    for request in requests {
      if let end = request.end { events.append((end, request.result)) }
      if let repeated = request.repeated { events.append((repeated, nil)) }
    }
    var counts = Counts()
    for event in events.sorted(by: { $0.step < $1.step }) {
      if let result = event.result {
        counts[result] += 1
        if result != .waiting { counts[.waiting] -= 1 }
      } else {
        counts.doubled += 1
      }
      changes.append((event.step, counts))
    }
  }
}

extension RunTally.Counts {
  init(_ judgement: Judgement, in graph: Graph) {
    self.init()
    for group in judgement.requests { self[group.outcome.result] += group.count }
    doubled = Set(judgement.doubledEffects(in: graph).map(\.root)).count
  }
}

extension LabSession {
  /// Of the present run. Cost: one simulation.
  package var tally: RunTally { RunTally(of: branches[point.branch], in: deployment) }
}
