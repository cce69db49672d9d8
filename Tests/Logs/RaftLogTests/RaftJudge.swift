import ClusterModel
import LogBench
import LogTesting
import MachineContract
import Primitives
import RaftLog

/// Raft's laws and those of every log, judged after each action.
struct RaftJudge<Server: RaftServer> {
  private(set) var laws: RaftLaws
  private(set) var common = CommonLaws()
  /// The first of each law, in the order in which they were broken: what follows from a broken log says nothing new.
  private(set) var violations: [LawViolation] = []

  init(_ configuration: RaftConfiguration) { laws = RaftLaws(configuration) }

  /// To be told before the action, because what was acknowledged by then decides what a read must show.
  mutating func asked(_ operation: RaftOperation) {
    switch operation {
    case .append(let request, let payload): common.appendAsked(Int(request), entry: payload.fingerprint)
    case .read(let request, _): common.readAsked(request)
    case .reconfigure: break
    }
  }

  mutating func judge(_ events: [Event<Server>], _ cluster: Cluster<Server>) {
    for case .observed(let machine, .log(let observation)) in events {
      if let violation = common.observe(observation, at: machine) { note(violation) }
    }
    let servers = cluster.view { $0.server }
    for violation in laws.judge(events.erased(), servers) { note(violation) }
    for violation in common.judge(laws, servers) { note(violation) }
  }

  private mutating func note(_ violation: LawViolation) {
    if !violations.contains(where: { $0.id == violation.id }) { violations.append(violation) }
  }
}
