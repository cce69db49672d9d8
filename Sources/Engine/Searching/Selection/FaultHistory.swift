import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties

/// The faults that earlier ways through a design have tried, and those of them that had an outcome of their own.
///
/// A state machine has a way for each branch, and most faults of a later way are those of the first: a delay that a
/// retry absorbs, or one of many outages that fail the same state. One fault of each outcome is repeated.
struct FaultHistory: Sendable {
  /// Identifies a fault by the work that it hits, since another way reaches that work at another instant.
  struct Key: Hashable, Sendable {
    private let kind: FaultKind
    private let point: FaultPoint?
    private let numbers: [Int?]
    private let message: MessageKind?
    private let work: [UInt64]

    init(_ site: FaultSite) {
      let fault = site.offer.fault
      (kind, message) = (fault.kind, site.message)
      point = if case .at = fault.point { nil } else { fault.point }
      numbers = [fault.nth, fault.instance, site.occasion?.step?.index]
      work = site.occasion?.work.map { [$0.root, $0.path] } ?? []
    }
  }

  private var tried: Set<Key> = []
  private var distinctive: Set<Key> = []
  /// The outcomes of the runs of the present way.
  private var outcomes: Set<Outcome> = []

  /// Begins a way, and returns those of its sites that have to be tried.
  mutating func select(_ sites: [FaultSite], calm: Execution) -> [FaultSite] {
    let graph = calm.deployment.graph
    outcomes = [Self.outcome(of: calm, calm.judgement)]
    func workers(_ site: FaultSite) -> [NodeID] {
      site.offer.fault.kind.ends(in: graph).compactMap(\.node).filter { !graph[$0].isManaged }
    }
    // A function that this way calls from another state has other retries and catches, for all of its faults.
    let fresh = Set(sites.filter { !tried.contains(Key($0)) }.flatMap(workers))
    defer { tried.formUnion(sites.map(Key.init)) }
    return sites.filter { site in
      !tried.contains(Key(site)) || distinctive.contains(Key(site)) || workers(site).contains(where: fresh.contains)
    }
  }

  mutating func record(_ found: [Outcome], of site: FaultSite) {
    for outcome in found where outcomes.insert(outcome).inserted { distinctive.insert(Key(site)) }
  }

  /// Tries the shorter lengths of a long outage, and returns how many were left out.
  ///
  /// Work that is redelivered throughout an outage passes the same deadline in each round, and each gives a length.
  /// Beyond the first few, those between two lengths with the same kind of outcome are left out.
  ///
  /// - Parameters:
  ///   - lengths: one or more ascending series. Each is another fault, so its outcomes say nothing about the others.
  ///   - attempt: runs the length at this position, and returns `Outcome.kinds`.
  static func tryLengths(_ lengths: [SimDuration], thinning: Bool, attempt: (Int) -> UInt64?) -> Int {
    let starts = lengths.indices.filter { $0 == 0 || lengths[$0] <= lengths[$0 - 1] }
    return zip(starts, starts.dropFirst() + [lengths.count]).reduce(0) { untried, series in
      untried + trySeries(series.1 - series.0, thinning: thinning) { attempt(series.0 + $0) }
    }
  }

  private static func trySeries(_ count: Int, thinning: Bool, attempt: (Int) -> UInt64?) -> Int {
    let always = thinning ? min(count, 6) : count
    let first = (0..<always).map(attempt)
    guard always < count else { return 0 }
    func between(_ low: Int, _ lowKinds: UInt64?, _ high: Int, _ highKinds: UInt64?) -> Int {
      guard high - low > 1, lowKinds != highKinds else { return high - low - 1 }
      let middle = (low + high) / 2
      let kinds = attempt(middle)
      return between(low, lowKinds, middle, kinds) + between(middle, kinds, high, highKinds)
    }
    return between(always - 1, first[always - 1], count - 1, attempt(count - 1))
  }

  struct Outcome: Hashable, Sendable {
    /// A hash of the steps that a run began, its failures, and its anomalies without their counts.
    let kinds: UInt64
    /// A hash of its effects, each as often as it was applied.
    let effects: UInt64
  }

  static func outcome(of run: Execution, _ judgement: Judgement) -> Outcome {
    var coverage = SearchCoverage(run.deployment.graph)
    coverage.take(run.judge, struckBy: [])
    var fingerprinter = Fingerprinter()
    for isBegun in coverage.steps { fingerprinter.feed(isBegun) }
    fingerprinter.feed(judgement.failures.count)
    let anomalies = judgement.anomalies.map { "\($0.code.rawValue) \($0.handler?.index ?? -1) \($0.isExcused)" }
    for anomaly in anomalies.withoutRepeats.sorted() { fingerprinter.feed(name: anomaly) }
    fingerprinter.feed(judgement.expectations.count { !$0.holds })
    return Outcome(kinds: fingerprinter.value, effects: run.judge.appliedEffects)
  }
}
