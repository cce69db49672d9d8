public import MachineContract
public import Primitives

/// What an operator does to a machine once the faults are over (docs/expectations-reference.md#the-recovery).
public enum RecoveryOperation: Equatable, Sendable {
  /// Marks the start of the recovery in the run, and changes nothing.
  case begin
  /// The code is fixed: no trigger is poison any more, no attempt fails at random, and no record is stored twice.
  case fix
  /// At a broker: the dead letters of this consumer go back into the channel, oldest first.
  case redrive(NodeID)
  /// At a broker: the same, and from now on each batch of this consumer has one record.
  case redriveSingly(NodeID)
  /// At a broker: one of those two, for the records with these ids only.
  indirect case redriveSome(NodeID, messages: [UInt64], singly: Bool)
  /// At a durable node or the engine: the runs and invocations that wait for a person go on.
  case resume
  /// At a node: work that a fallback has handed to an operator's queue starts again, as for a new message.
  indirect case rerun(WorkUnit, event: NameID?)
  /// At a durable node: `resume` for one paused run.
  case resumeRun(serial: UInt32)
}

extension RecoveryOperation: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .begin: fingerprinter.feed(50 as UInt64)
    case .fix: fingerprinter.feed(51 as UInt64)
    case .redrive(let consumer): fingerprinter.feed(52 | UInt64(consumer.raw) << 8)
    case .redriveSingly(let consumer): fingerprinter.feed(55 | UInt64(consumer.raw) << 8)
    case .redriveSome(let consumer, let messages, let singly):
      fingerprinter.feed(56 | UInt64(consumer.raw) << 8)
      fingerprinter.feed(singly)
      for message in messages { fingerprinter.feed(message) }
    case .resume: fingerprinter.feed(53 as UInt64)
    case .resumeRun(let serial): fingerprinter.feed(57 | UInt64(serial) << 8)
    case .rerun(let work, let event):
      fingerprinter.feed(54 as UInt64)
      fingerprinter.feed(work)
      fingerprinter.feed(event)
    }
  }
}
