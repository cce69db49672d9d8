import ClusterModel
import GraphNodes
import LabEngine
import LabWorld
import Primitives
import ProgressGraph

/// Names simulator actions in the design's terms, whereas `ActionCode` uses numbers that vary between versions.
///
/// In `deliver request shop -> pay #1` or `fire timeout shop #2`, the number tells equal names apart. Saved sessions
/// and runs store these names: none may change.
struct ActionName {
  let deployment: Deployment
  let cluster: Cluster<LabMachine>

  /// A unique name for each action.
  func names(of actions: [Action<LabMachine>]) -> [String] { Self.numbered(actions.map(words)) }

  static func numbered(_ names: [String]) -> [String] {
    var counts: [String: Int] = [:]
    return names.map { words in
      let nth = counts[words, default: 0] + 1
      counts[words] = nth
      return "\(words) #\(nth)"
    }
  }

  private func words(for action: Action<LabMachine>) -> String {
    switch action {
    case .deliver(let id): "deliver \(message(id))"
    case .drop(let id): "drop \(message(id))"
    case .duplicate(let id): "duplicate \(message(id))"
    case .fire(let machine, let timer): "fire \(kind(of: timer)) \(name(machine))"
    case .choose(let machine, _, let option): "choose \(option + 1) \(name(machine))"
    case .completeWrite(let machine): "sync \(name(machine))"
    case .crash(let machine, _): "crash \(name(machine))"
    case .restart(let machine): "restart \(name(machine))"
    case .pause(let machine): "pause \(name(machine))"
    case .resume(let machine): "resume \(name(machine))"
    case .refuse(let machine): "refuse \(name(machine))"
    case .accept(let machine): "accept \(name(machine))"
    case .sever(let from, let to): "sever \(name(from)) -> \(name(to))"
    case .heal(let from, let to): "heal \(name(from)) -> \(name(to))"
    case .invoke(let machine, .trigger): "trigger \(name(machine))"
    case .invoke(let machine, .tick): "tick \(name(machine))"
    case .invoke(let machine, .poison): "poison \(name(machine))"
    case .invoke(let machine, .loseResult): "lose \(name(machine))"
    case .invoke(let machine, .change): "change \(name(machine))"
    case .invoke(let machine, .startLate): "late \(name(machine))"
    case .invoke(let machine, .owner(let isAway)): "\(isAway ? "hold" : "claim") \(name(machine))"
    case .invoke(let machine, .recover(let operation)): "\(ActionCode.verb(of: operation)) \(name(machine))"
    case .invoke(let machine, .log): "ask \(name(machine))"
    case .invoke(let machine, .shutDown): "shutdown \(name(machine))"
    case .invoke(let machine, .storeTwice): "twice \(name(machine))"
    case .invoke(let machine, .signal(let signal)):
      "signal \(deployment.graph[signal.name]) \(name(machine)) for \(RootNumber(signal.root).ordinal)"
    }
  }

  private func name(_ machine: MachineID) -> String { deployment.name(of: machine) }

  private func message(_ id: EnvelopeID) -> String {
    cluster[id].map { "\($0.message.kind.rawValue) \(name($0.from)) -> \(name($0.to))" } ?? "nothing"
  }

  private func kind(of timer: LabTimer) -> String {
    switch timer {
    case .node(.unit), .node(.attempt): "work"
    case .node(.timeout), .node(.deadline): "timeout"
    case .node(.runtime): "max_runtime"
    case .node(.within): "within"
    case .node(.alarm): "wait"
    case .node(.tick): "tick"
    case .node(.memory): "dedup_window"
    case .node(.checkpoint): "checkpoint"
    case .node(.restartJob): "restart"
    case .node(.resend), .node(.relay), .node(.subscription), .broker(.parking), .broker(.forwarding): "resend"
    case .node(.commit), .node(.commitOutput), .node(.outputCommitted): "commit"
    case .node(.transactionTimeout): "transaction_timeout"
    case .node(.catchUp), .node(.reviewLocks): "catch_up"
    case .node(.lockLease): "lock"
    case .node(.rowAge): "older"
    case .node(.recordAge): "expires"
    case .node(.idleInput): "idle"
    case .node(.flush): "flush"
    case .node(.sendTimeout): "send_timeout"
    case .node(.maxWait): "max_wait"
    case .node(.refill), .broker(.refill): "rate"
    case .node(.breaker): "breaker"
    case .broker(.window): "window"
    case .broker(.dedup): "dedup"
    case .broker(.firstStart): "start"
    case .broker(.lease): "lease"
    case .broker(.visible): "delay"
    case .broker(.retention), .broker(.rewindableRetention), .broker(.age): "retention"
    case .node(.log), .broker(.log), .replica, .ideal: "log"
    }
  }
}
