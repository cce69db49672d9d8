import MachineContract
import Primitives
import ProgressGraph

/// An exactly-once job's output to a topic that has a reader with `isolation: read_uncommitted`.
///
/// The step waits for the broker, which keeps the records in order. Without such a reader nobody could see the record
/// before its commit, so nothing is sent until then.
extension NodeMachine {
  func isReadUncommitted(_ channel: ChannelID) -> Bool {
    deployment.rows.consumers[channel.index].contains { $0.reader.isolation == .readUncommitted }
  }

  /// Turns the id of a record into that of its uncommitted send, and back. It differs after each abort.
  private var uncommittedMask: UInt64 { (~job.session.number).fingerprint }

  func sendUncommitted(_ message: ChannelMessage, _ unit: UnitHandle, into out: inout LabOutbox) {
    var sent = message
    sent.id ^= uncommittedMask
    sent.isUncommitted = true
    out.send(.put(sent), to: deployment.broker(of: message.channel))
    units[unit].phase = .storing
    repeatLater(unit, into: &out)
  }

  func takeConfirmation(ofUncommitted sent: UInt64, into out: inout LabOutbox) {
    for serial in serials(awaiting: sent ^ uncommittedMask, in: { $0 == .storing }) {
      // A branch that has outlived its record has no transaction any more. Its next resend is an ordinary one.
      guard let unit = units.handle(of: serial), let transaction = transaction(of: unit),
        let step = currentStep(of: unit), let channel = graph[step].verb.output
      else { continue }
      out.disarm(.resend(serial))
      add(message(on: channel, step, unit), of: unit, to: transaction, into: &out)
    }
  }
}
