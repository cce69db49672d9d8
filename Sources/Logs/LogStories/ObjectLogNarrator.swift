import ObjectLog
import LogContract

struct ObjectLogNarrator: LogNarrator {
  typealias M = ObjectMachine

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }
  func part(of machine: M) -> LogPart { .uses }
  func state(of machine: M) -> ReplicaState { ReplicaState("") }
  func timeout(_ timer: M.Timer, of machine: M) -> String? { nil }
  func label(of message: M.Message) -> MessageLabel { MessageLabel(.data, "") }
  func events(in step: ReplicaStep<M>) -> [LogEvent] { [] }
}
