import GraphNodes
import Primitives
import ProgressGraph
import Simulation

/// What a run gets wrong if a request or an answer comes very late.
extension Execution {
  /// How much longer than a prompt operator the recovery may take.
  private static let operatorsTime = SimDuration.seconds(60)

  /// True if the real system would not have ended like this, since an operator or a timer would have acted earlier.
  package var hasUnrealisticEnd: Bool { postponesRecovery || deployment.outlastsCountingTimer(under: load) }

  /// The recovery waits for the last request, and a PASS assumes that an operator acts in time.
  private var postponesRecovery: Bool {
    guard load.isSpaced, !load.same.isEmpty else { return false }
    // Poisoned work that is not parked is retried until an operator repairs it.
    let isPoisoned = recoveryStep != nil && faults.contains { $0.kind.keyword == .poison }
    guard let since = horizon.firstParking ?? (isPoisoned ? .start : nil) else { return false }
    let earliest = max(since, simulator.endOfFaults) - .start
    let lastRequest = load.every * Int64(load.count - 1)
    // A search rounds the time of its later request up by a quarter.
    return lastRequest > earliest + .microseconds(earliest.microseconds / 4) + Self.operatorsTime
  }
}
