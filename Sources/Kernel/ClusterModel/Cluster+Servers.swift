public import MachineContract
public import Primitives

/// What goes on without a machine's process: its server, and its reliable transport.
extension Cluster {
  /// Whether the machine's process or its server can take the input now.
  @inline(__always)
  public func canTake(_ input: @autoclosure () -> Input<M>, at machine: MachineID) -> Bool {
    self[machine].isRunning || serverTakes(input(), at: machine)
  }

  /// Whether an action has to wait for the end of this machine's pause.
  @inline(__always)
  public func waitsForResume(_ action: @autoclosure () -> Action<M>, of machine: MachineID) -> Bool {
    self[machine].isPaused && !serverTakes(action())
  }

  @inline(never)
  func serverTakes(_ input: Input<M>, at machine: MachineID) -> Bool { self[machine].machine.serverTakes(input) }

  @inline(never)
  func serverTakes(_ action: Action<M>) -> Bool {
    if case .fire(let machine, let timer) = action { return serverTakes(.timer(timer), at: machine) }
    if case .invoke(let machine, let operation) = action { return serverTakes(.invoke(operation), at: machine) }
    guard case .deliver(let id) = action, let envelope = self[id] else { return false }
    return serverTakes(.message(envelope.message, from: envelope.from), at: envelope.to)
  }

  mutating func tellServer(of machine: MachineID, _ record: ActionRecord<M>) {
    guard self[machine].machine.hasServer else { return }
    let running: ProcessState = self[machine].isRefusing ? .refusing : .serving
    let process = self[machine].isRunning ? running : .stopped
    step(machine, .work, record) { $0.machine.tellServer(process, into: &$1) }
  }

  mutating func reportLoss(of envelope: Envelope<M>, _ record: ActionRecord<M>) {
    report(.message(envelope.message), to: envelope.from, record)
    if envelope.to != envelope.from { report(.message(envelope.message), to: envelope.to, record) }
  }

  mutating func reportCrash(of machine: MachineID, _ record: ActionRecord<M>) {
    for other in slots.indices { report(.memory(of: machine), to: MachineID(other), record) }
  }

  private mutating func report(_ loss: Loss<M>, to machine: MachineID, _ record: ActionRecord<M>) {
    guard self[machine].machine.noticesLosses else { return }
    // Also if it is down: a search must not reuse this step in a state where it is up.
    record.hasReachedOthers = true
    if self[machine].status == .up { step(machine, .work, record) { $0.machine.notice(loss, into: &$1) } }
  }
}
