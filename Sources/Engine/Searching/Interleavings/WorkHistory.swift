import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties

/// The state of the expectation checker (`WorkJudge`) along one path of an exhaustive state-space search.
///
/// Two histories are equal if they have the same observations in the same order, however many actions lay between. The
/// search keeps only one of them, so a verdict's step numbers are accurate only on a replayed path.
struct WorkHistory: Fingerprintable, Equatable, Sendable {
  private var judge: WorkJudge
  private var promises = LogPromises()
  private var steps = 0
  /// Only set where a tolerance depends on it, so that it tells no other states apart.
  private var hasCrashed = false
  /// A cached fingerprint of the checker and the acknowledged log records, which most actions do not change.
  private var digest: UInt64 = 0
  /// True if the last action applied an effect, wrote a row, dead-lettered a record or took a signal. No other action
  /// can cause a violation before the run ends.
  private(set) var hasNews = false

  init(_ judge: WorkJudge) {
    self.judge = judge
    renewDigest()
  }

  static func reads(_ event: Event<LabMachine>) -> Bool {
    if case .observed(_, .work) = event { return true }
    return if case .crashed = event { true } else { false }
  }

  mutating func record(_ events: [Event<LabMachine>], in deployment: Deployment) {
    steps += 1
    hasNews = false
    guard events.contains(where: Self.reads) else { return }
    for event in events {
      if case .crashed = event, deployment.graph.expectations.toleratesByFault { hasCrashed = true }
      guard let observation = judge.take(event, in: deployment, step: steps, at: .start) else { continue }
      promises.observe(observation)
      if case .effect = observation { hasNews = true }
      if case .signalTaken = observation {
        hasNews = hasNews || deployment.graph.expectations.implies.contains(where: \.isAlways)
      }
      if case .parked = observation { hasNews = true }
      if case .row(let event) = observation, event.outcome == .wrote { hasNews = true }
    }
    renewDigest()
  }

  /// - Parameter cluster: the cluster once no work is left in it; nil while work remains.
  func verdict(atRest cluster: Cluster<LabMachine>?) -> Judgement {
    var facts = RunFacts(missing: cluster.map(promises.missing) ?? [])
    facts.conditions = [hasCrashed ? .fault(.crash) : .race]
    return judge.verdict(settled: cluster != nil, facts: facts)
  }

  func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(digest) }

  static func == (left: Self, right: Self) -> Bool { (left.digest, left.hasNews) == (right.digest, right.hasNews) }

  private mutating func renewDigest() { digest = judge.fingerprint &+ promises.fingerprint &+ (hasCrashed ? 1 : 0) }
}
