import GraphNodes
import IdealLog
import LogContract
import MachineContract
import Primitives

/// A machine that can live inside a `LabMachine`: how its inputs and outputs translate.
protocol Embedded: Machine {
  /// Exchanges an outbox with the one that the workspace keeps for machines of this kind.
  static func exchange(_ outbox: inout Outbox<Self>, with workspace: inout LabWorkspace)
  static func message(_ message: LabMessage) -> Message
  static func timer(_ timer: LabTimer) -> Timer
  static func write(_ write: LabWrite) -> Write
  static func operation(_ operation: NodeOperation) -> Operation
  static func embed(_ message: Message) -> LabMessage
  static func embed(_ timer: Timer) -> LabTimer
  static func embed(_ write: Write) -> LabWrite
}

extension Embedded {
  /// Steps the machine with an outbox of its own kind, and passes on what it wants.
  ///
  /// Inlined where the kind is known: called through its protocol it copies every message by look-ups of its type.
  @inline(__always)
  mutating func step(_ input: Input<LabMachine>, into out: inout Outbox<LabMachine>) {
    // Taken out of the workspace meanwhile, because `out` is written to.
    var own = Outbox<Self>()
    Self.exchange(&own, with: &out.workspace)
    own.takesDetails = out.takesDetails
    step(input.map(message: Self.message, timer: Self.timer, write: Self.write, operation: Self.operation), into: &own)
    while !own.isEmpty { out.append(own.removeFirst().map(message: Self.embed, timer: Self.embed, write: Self.embed)) }
    Self.exchange(&own, with: &out.workspace)
  }
}

extension NodeMachine: Embedded {
  static func exchange(_ outbox: inout Outbox<NodeMachine>, with workspace: inout LabWorkspace) {
    swap(&outbox, &workspace.node)
  }
  static func message(_ message: LabMessage) -> NodeMessage {
    guard case .node(let message) = message else { preconditionFailure("a replica's message at a node") }
    return message
  }
  static func timer(_ timer: LabTimer) -> NodeTimer {
    guard case .node(let timer) = timer else { preconditionFailure("another machine's timer at a node") }
    return timer
  }
  static func write(_ write: LabWrite) -> NodeWrite {
    guard case .node(let write) = write else { preconditionFailure("another machine's write at a node") }
    return write
  }
  static func operation(_ operation: NodeOperation) -> NodeOperation { operation }
  static func embed(_ message: NodeMessage) -> LabMessage { .node(message) }
  static func embed(_ timer: NodeTimer) -> LabTimer { .node(timer) }
  static func embed(_ write: NodeWrite) -> LabWrite { .node(write) }
}

extension BrokerMachine: Embedded {
  static func exchange(_ outbox: inout Outbox<BrokerMachine>, with workspace: inout LabWorkspace) {
    swap(&outbox, &workspace.broker)
  }
  static func message(_ message: LabMessage) -> NodeMessage { NodeMachine.message(message) }
  static func timer(_ timer: LabTimer) -> BrokerTimer {
    guard case .broker(let timer) = timer else { preconditionFailure("another machine's timer at a broker") }
    return timer
  }
  static func write(_ write: LabWrite) -> NoWrite { preconditionFailure("a broker writes nothing") }
  static func operation(_ operation: NodeOperation) -> NodeOperation { operation }
  static func embed(_ message: NodeMessage) -> LabMessage { .node(message) }
  static func embed(_ timer: BrokerTimer) -> LabTimer { .broker(timer) }
  static func embed(_ write: NoWrite) -> LabWrite {}
}

extension IdealMachine: Embedded where Payload == Record {
  static func exchange(_ outbox: inout Outbox<Self>, with workspace: inout LabWorkspace) {
    swap(&outbox, &workspace.ideal)
  }
  static func message(_ message: LabMessage) -> LogMessage<Record> {
    guard case .node(.log(let message)) = message else { preconditionFailure("only clients speak to an ideal log") }
    return message
  }
  static func timer(_ timer: LabTimer) -> Timer {
    guard case .ideal(let timer) = timer else { preconditionFailure("another machine's timer at an ideal log") }
    return timer
  }
  static func write(_ write: LabWrite) -> IdealWrite<Record> {
    guard case .ideal(let write) = write else { preconditionFailure("another machine's write at an ideal log") }
    return write
  }
  static func operation(_ operation: NodeOperation) -> IdealOperation {
    preconditionFailure("an ideal log under a graph is spoken to by its clients alone")
  }
  static func embed(_ message: LogMessage<Record>) -> LabMessage { .node(.log(message)) }
  static func embed(_ timer: Timer) -> LabTimer { .ideal(timer) }
  static func embed(_ write: IdealWrite<Record>) -> LabWrite { .ideal(write) }
}

extension Replica: Embedded {
  static func exchange(_ outbox: inout Outbox<Self>, with workspace: inout LabWorkspace) {
    swap(&outbox, &workspace.replica)
  }
  static func message(_ message: LabMessage) -> Message {
    switch message {
    case .replica(let message): .peer(message)
    case .node(.log(let message)): .client(message.map { Erased($0) })
    case .node: preconditionFailure("another machine's message at a replica")
    }
  }
  static func timer(_ timer: LabTimer) -> Timer {
    guard case .replica(let timer) = timer else { preconditionFailure("another machine's timer at a replica") }
    return timer
  }
  static func write(_ write: LabWrite) -> Write {
    guard case .replica(let write) = write else { preconditionFailure("another machine's write at a replica") }
    return write
  }
  static func operation(_ operation: NodeOperation) -> Operation {
    preconditionFailure("a replica under a graph is spoken to by its clients alone")
  }
  static func embed(_ message: Message) -> LabMessage {
    switch message {
    case .client(let message): .node(.log(message.map { $0[as: Record.self] }))
    case .peer(let message): .replica(message)
    }
  }
  static func embed(_ timer: Timer) -> LabTimer { .replica(timer) }
  static func embed(_ write: Write) -> LabWrite { .replica(write) }
}
