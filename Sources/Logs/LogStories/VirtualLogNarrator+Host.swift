import LogContract
import MachineContract
import Primitives
import ProgressGraph
import VirtualLog

// The log of another protocol under loglets is described by that protocol's narrator.
extension VirtualLogNarrator {
  /// The entries of that log are `LogletRecord`s.
  private var hostNames: LogNames {
    LogNames(machine: names.machine) { [names] payload in
      guard payload.holds(LogletRecord.self) else { return names.entry(payload) }
      return payload[as: LogletRecord.self].entry.map { names.entry($0.payload) } ?? "seal"
    }
  }

  /// A hosted machine does not know its group, so only the type of its state or message tells the protocol.
  private func host(of value: Erased) -> LogNarration? {
    func isOf<Narrator: LogNarrator>(_: Narrator.Type) -> Bool {
      value.holds(Narrator.M.self) || value.holds(Narrator.M.Message.self)
    }
    let hosts: [(kind: LogProtocol, matches: Bool)] = [
      (.raft, isOf(RaftNarrator.self)), (.multipaxos, isOf(MultiPaxosNarrator.self)),
      (.kafka, isOf(KafkaNarrator.self)), (.bookkeeper, isOf(BookKeeperNarrator.self)),
    ]
    return hosts.first(where: \.matches).flatMap { LogNarration($0.kind, names: hostNames) }
  }

  func host(of replica: Replica) -> LogNarration? { host(of: replica.state) }

  func label(ofHosted message: Erased) -> MessageLabel {
    host(of: message)?.label(of: .peer(message)) ?? MessageLabel(.data, "replicate")
  }

  func label(ofShared message: LogMessage<LogletRecord>) -> MessageLabel {
    guard case .append(let request, let record) = message else { return label(ofClient: message.map { Erased($0) }) }
    guard let entry = record.entry else { return MessageLabel(.control, "seal \(words(for: record.loglet))") }
    return label(ofClient: .append(request: request, entry.payload))
  }

  func hostedEvents(in step: Step, of replica: Replica) -> [LogEvent] {
    guard let input = hosted(step.input), let host = host(of: replica) else { return [] }
    let crashed: Replica? = if case .replica(let old)? = step.crashed { old } else { nil }
    return host.events(of: input, to: replica, at: step.id, crashed: crashed)
  }

  private func hosted(_ input: Input<M>) -> Input<Replica>? {
    switch input {
    case .start(let incarnation): .start(incarnation: incarnation)
    case .message(.shared(let message), let sender): .message(.client(message.map { Erased($0) }), from: sender)
    case .message(.replica(let message), let sender): .message(.peer(message), from: sender)
    case .timer(.replica(let timer)): .timer(.init(resizing: timer))
    case .persisted(.replica(let write)): .persisted(write)
    case .chosen(.replica(let token), let option): .chosen(.init(resizing: token), option: option)
    case .message, .timer, .persisted, .chosen, .invoke: nil
    }
  }
}
