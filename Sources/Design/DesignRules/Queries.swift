import CouplingAnalysis
import Primitives
import ProgressGraph
import Text

extension Trigger {
  /// True for a timer that lives and dies with its process.
  var isInMemory: Bool {
    switch self {
    case .cron: true
    case .rpc, .channel, .every, .start, .boot, .scan: false
    }
  }
}

extension Step {
  var isReply: Bool {
    if case .reply = verb { return true }
    return false
  }

  var isCall: Bool { verb.callee != nil }

  /// True for a command or an event.
  var isMessage: Bool { verb.output != nil }
}

/// `a`, `b` and `c`, as messages name things; no more than four of them.
func listed(_ names: [String]) -> String { enumerated(names.map { "`\($0)`" }, limit: 4) }

extension Node {
  /// Replaces the advice to use `work: durable` for a node that has it, but abandons its runs.
  var adviceToResume: String? {
    abandonsRuns ? "resume the open runs of `\(name)` after a restart (`on_restart: resume`)" : nil
  }

  /// The slowest run of a function, where its file sets a limit. No limit ends a durable run.
  var statedRuntime: SimDuration? { kind == .function && work != .durable && statesRuntime ? maxRuntime : nil }
}
