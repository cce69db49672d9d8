import IdealLog
public import LogContract
public import MachineContract
public import Primitives

/// Passes each input to the machine inside. Nodes and brokers write to the cluster's outbox; the outputs of a log,
/// which is generic, are converted.
extension LabMachine {
  public mutating func step(receiving message: LabMessage, from sender: MachineID, into out: inout LabOutbox) {
    dispatch(into: &out) {
      $0.receive(message, from: sender, into: &$1)
    } broker: {
      $0.receive(message, from: sender, into: &$1)
    } replica: {
      .message(message.forReplica, from: sender)
    } ideal: {
      guard case .node(.log(let message)) = message else { misrouted() }
      return .message(message, from: sender)
    } database: {
      guard case .node(.instant(.database(let notice))) = message else { misrouted() }
      $0.receive(notice, from: sender, into: &$1)
    }
  }

  public mutating func step(firing timer: LabTimer, into out: inout LabOutbox) {
    dispatch(into: &out) {
      // Most timers, so they skip the large frame of `fire`.
      if case .node(.unit(let serial)) = timer { return $0.endPhase(of: serial, into: &$1) }
      if case .node(let timer) = timer { $0.fire(timer, into: &$1) } else { misrouted() }
    } broker: {
      if case .broker(let timer) = timer { $0.fire(timer, into: &$1) } else { misrouted() }
    } replica: {
      if case .replica(let timer) = timer { .timer(timer) } else { misrouted() }
    } ideal: {
      if case .ideal(let timer) = timer { .timer(timer) } else { misrouted() }
    } database: {
      $0.fire(timer, into: &$1)
    }
  }

  public mutating func step(_ input: Input<LabMachine>, into out: inout LabOutbox) {
    switch input {
    case .message(let message, let sender): step(receiving: message, from: sender, into: &out)
    case .timer(let timer): step(firing: timer, into: &out)
    // A new broker has nothing to recover, and no backlog to report.
    case .start(0) where broker != nil: break
    case .start(let incarnation):
      dispatch(
        into: &out, node: { $0.start(incarnation, into: &$1) }, broker: { $0.restart(incarnation, into: &$1) },
        replica: { .start(incarnation: incarnation) }, ideal: { .start(incarnation: incarnation) },
        database: { _, _ in })
    case .invoke(.log(let operation)): dispatch(into: &out, replica: { .invoke(operation) })
    case .invoke(let operation):
      dispatch(into: &out, node: { $0.invoke(operation, into: &$1) }, broker: { $0.invoke(operation, into: &$1) })
    case .persisted(.replica(let write)): dispatch(into: &out, replica: { .persisted(write) })
    case .chosen(.replica(let token), let option): dispatch(into: &out, replica: { .chosen(token, option: option) })
    case .chosen(.node(let token), let option): dispatch(into: &out, node: { $0.take(option, of: token, into: &$1) })
    case .persisted, .chosen: misrouted()
    }
  }

  public mutating func notice(_ loss: Loss<LabMachine>, into out: inout LabOutbox) {
    dispatch(into: &out, node: { $0.notice(loss, into: &$1) }, broker: { $0.notice(loss, into: &$1) })
  }

  public mutating func tellServer(_ process: ProcessState, into out: inout LabOutbox) {
    dispatch(into: &out, node: { $0.noteWorker(process, into: &$1) })
  }

  @inline(__always)
  private mutating func dispatch(
    into out: inout LabOutbox, node: (NodeMachine, inout LabOutbox) -> Void = { _, _ in misrouted() },
    broker: (BrokerMachine, inout LabOutbox) -> Void = { _, _ in misrouted() },
    replica: () -> Input<Replica> = { misrouted() }, ideal: () -> Input<IdealMachine<Record>> = { misrouted() },
    database: (inout DatabaseMachine, inout LabOutbox) -> Void = { _, _ in misrouted() }
  ) {
    // Consumed, so that the machine's state stays uniquely referenced.
    switch consume self {
    case .node(var machine):
      machine.update { $0.measuring(into: &out, node) }
      self = .node(machine)
    case .broker(var machine):
      machine.update { $0.measuring(into: &out, broker) }
      self = .broker(machine)
    case .replica(var machine):
      machine.step(replica(), convertingInto: &out)
      self = .replica(machine)
    case .ideal(var machine):
      machine.wrappedValue.step(ideal(), convertingInto: &out)
      self = .ideal(machine)
    case .database(var machine):
      database(&machine.wrappedValue, &out)
      self = .database(machine)
    }
  }
}

/// The outboxes of the logs.
public final class LabWorkspace {
  fileprivate var replica = Outbox<Replica>()
  fileprivate var ideal = Outbox<IdealMachine<Record>>()
}

extension Replica {
  @inline(never)
  fileprivate mutating func step(_ input: Input<Self>, convertingInto out: inout LabOutbox) {
    let workspace = out.workspace
    workspace.replica.detail = out.detail
    step(input, into: &workspace.replica)
    out.take(from: &workspace.replica, message: { LabMessage($0) }, timer: { .replica($0) }, write: { .replica($0) })
  }
}

extension IdealMachine<Record> {
  @inline(never)
  fileprivate mutating func step(_ input: Input<Self>, convertingInto out: inout LabOutbox) {
    let workspace = out.workspace
    workspace.ideal.detail = out.detail
    step(input, into: &workspace.ideal)
    out.take(from: &workspace.ideal, message: { .node(.log($0)) }, timer: { .ideal($0) }, write: { .ideal($0) })
  }
}

extension LabMessage {
  fileprivate init(_ message: Replica.Message) {
    switch message {
    case .client(let message): self = .node(.log(message.map { $0[as: Record.self] }))
    case .peer(let message): self = .replica(message)
    }
  }

  var forNode: NodeMessage {
    @inline(__always) get { if case .node(let message) = self { message } else { misrouted() } }
  }

  public var forReplica: Replica.Message {
    switch self {
    case .replica(let message): .peer(message)
    case .node(.log(let message)): .client(message.map { Erased($0) })
    case .node: misrouted()
    }
  }
}

func misrouted() -> Never { preconditionFailure("an input for another kind of machine") }
