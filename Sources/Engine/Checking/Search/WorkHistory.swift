import ClusterModel
import GraphNodes
import LabEngine
import LabWorld
import MachineContract
import Primitives
import Properties

/// What the checker has seen on one path of an exhaustive search.
///
/// Two histories are equal if they saw the same in the same order, however many actions lay between. A search keeps one
/// for both, so the step numbers of a verdict are true only on a replayed path.
struct WorkHistory: Fingerprintable, Equatable, Sendable {
  private var judge: WorkJudge
  private var promises = LogPromises()
  private var steps = 0
  /// Of the judge and the promises, which most actions leave alone.
  private var digest: UInt64 = 0
  /// Whether the last action did something that can be wrong before the end: all else may yet come right.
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
      guard let observation = judge.take(event, in: deployment, step: steps, at: .start) else { continue }
      promises.observe(observation)
      if case .effect = observation { hasNews = true }
      if case .parked = observation { hasNews = true }
    }
    renewDigest()
  }

  /// - Parameter cluster: as it has come to rest; nil while it has not.
  func verdict(atRest cluster: Cluster<LabMachine>?) -> Judgement {
    judge.verdict(settled: cluster != nil, facts: RunFacts(missing: cluster.map(promises.missing) ?? []))
  }

  func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(digest) }

  static func == (left: Self, right: Self) -> Bool { (left.digest, left.hasNews) == (right.digest, right.hasNews) }

  private mutating func renewDigest() { digest = judge.fingerprint &+ promises.fingerprint }
}
