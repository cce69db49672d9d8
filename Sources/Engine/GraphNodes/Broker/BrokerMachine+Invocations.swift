import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// The durable-execution engine: invocations are stored, and their targets called until they complete.
extension BrokerMachine {
  /// The node that an invocation calls; nil for a message of a queue or topic.
  func target(of message: ChannelMessage) -> NodeID? { message.invocation.map { call(of: $0).target } }

  private func call(of invocation: Invocation) -> Call {
    guard case .call(let call) = deployment.graph[invocation.step].verb else {
      preconditionFailure("an invocation comes from a call")
    }
    return call
  }

  func invokeReady(_ lane: Int, into out: inout LabOutbox) {
    for entry in lanes[lane].all(.ready) { invoke(lane, entry, into: &out) }
  }

  private func invoke(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    let message = lanes[lane].entries[entry].message
    guard let invocation = message.invocation else { return }
    let call = call(of: invocation)
    lanes[lane].entries[entry].deliveries += 1
    let attempt = lanes[lane].entries[entry].deliveries
    let number = newLease()
    lanes[lane].set(entry, to: .leased(number: number, consumer: call.target, isHeld: true))
    out.observe(.delivered(trigger(message, consumer: call.target), attempt: attempt))
    out.send(
      .request(
        Request(
          id: message.id, attempt: attempt, handler: call.handler, root: message.root, path: message.path,
          key: message.key, step: invocation.step, isAwaited: true, isReliable: true,
          isCompensation: message.isCompensation, countedKey: invocation.countedKey, strand: message.strand,
          items: message.items)),
      to: deployment.machine(of: call.target))
    if let timeout = call.timeout.finite { out.arm(.lease(number), after: .exactly(timeout)) }
  }

  func invokingStep(ofLease lease: UInt64) -> StepID? {
    leased(lease).flatMap { lane, entry in lanes[lane].entries[entry].message.invocation?.step }
  }

  /// The target answered.
  func complete(_ reply: Reply, into out: inout LabOutbox) {
    let found = entry(.message, reply.request) { $0.isHeld }
    guard let (lane, entry) = found, case .leased(let number, let target, _) = lanes[lane].entries[entry].state
    else { return }
    out.disarm(.lease(number))
    if reply.failure?.isTerminal ?? true {
      lanes[lane].set(entry, to: .acknowledging(number: number, consumer: target))
      if let text = reply.text { texts.set(RowVersion(row: reply.request, version: UInt64(text.index))) }
      results.insert(reply.request, reply.failure)
      let text = deployment.rules > .release5 ? reply.text : nil
      log.append(
        .acknowledged(message: reply.request, consumer: target, failure: reply.failure, text: text), into: &out)
    } else {
      waitBeforeNextAttempt(lane, entry, after: reply.failure?.kind ?? .failed, into: &out)
    }
  }

  /// No answer within the call's time-out, or the wait after a failed attempt is over.
  func invocationTimedOut(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard case .leased(_, let target, let isHeld) = lanes[lane].entries[entry].state else { return }
    if isHeld {
      out.observe(.leaseExpired(trigger(lanes[lane].entries[entry].message, consumer: target)))
      waitBeforeNextAttempt(lane, entry, after: .timeout, into: &out)
    } else {
      lanes[lane].set(entry, to: .ready)
      serve(into: &out)
    }
  }

  var noticesLosses: Bool {
    channel == deployment.engine && deployment.rules > .release5
      && deployment.rows.nodes.contains(where: \.hasUntimedReliableCalls)
  }

  /// Ends the attempts without a timeout that can no longer be answered.
  func notice(_ loss: Loss<LabMachine>, into out: inout LabOutbox) {
    func end(_ entry: LaneEntry) {
      guard case .leased(let number, _, isHeld: true) = entry.state, isUntimed(entry.message) else { return }
      out.arm(.lease(number), after: .exactly(.seconds(1)))
    }
    if let request = loss.request, let (lane, position) = entry(.message, request, where: { $0.isHeld }) {
      end(lanes[lane].entries[position])
    }
    guard case .memory(let machine) = loss else { return }
    for lane in lanes {
      for entry in lane.entries {
        if let callee = target(of: entry.message), deployment.losesCallers(of: callee, inCrashOf: machine) {
          end(entry)
        }
      }
    }
  }

  /// True if a caller without a timeout asks for a known result. A confirmation would end its repeats, although the
  /// result that goes with it may be lost.
  func answersInsteadOfConfirming(_ message: ChannelMessage) -> Bool {
    message.invocation?.isAwaited == true && results[message.id] != nil && isUntimed(message) && noticesLosses
  }

  private func isUntimed(_ message: ChannelMessage) -> Bool {
    message.invocation.flatMap { deployment[$0.step].call }?.isUntimedReliable ?? false
  }

  /// A target that comes up again has forgotten what it was asked: the attempt is over.
  func targetRestarted(_ target: NodeID, into out: inout LabOutbox) {
    for lane in lanes.indices {
      for entry in lanes[lane].entries.indices {
        guard case .leased(let number, target, true) = lanes[lane].entries[entry].state else { continue }
        out.disarm(.lease(number))
        waitBeforeNextAttempt(lane, entry, after: .timeout, into: &out)
      }
    }
  }

  private func waitBeforeNextAttempt(
    _ lane: Int, _ entry: Int, after kind: ErrorKind, into out: inout LabOutbox
  ) {
    let message = lanes[lane].entries[entry].message
    guard let invocation = message.invocation else { return }
    let call = call(of: invocation)
    let attempts = lanes[lane].entries[entry].deliveries
    if !deployment.graph.retry(of: invocation.step, after: kind).allowsAnother(after: attempts - 1) {
      lanes[lane].set(entry, to: .exhausted)
      return answerCaller(of: message, .failed, into: &out)
    }
    let number = newLease()
    lanes[lane].set(entry, to: .leased(number: number, consumer: call.target, isHeld: false))
    out.arm(
      .lease(number), after: .exactly(deployment.graph.backoff(of: invocation.step).wait(afterRetries: attempts - 1)))
  }

  /// True if an invocation has used up its attempts. The engine keeps it for an operator.
  public var hasExhaustedInvocations: Bool {
    lanes.indices.contains { lanes[$0].entries.contains { $0.state == .exhausted } }
  }

  func resumeInvocations(into out: inout LabOutbox) {
    for lane in lanes.indices {
      for entry in lanes[lane].entries.indices where lanes[lane].entries[entry].state == .exhausted {
        lanes[lane].entries[entry].deliveries = 0
        lanes[lane].set(entry, to: .ready)
      }
    }
    serve(into: &out)
  }

  func answerCaller(
    of message: ChannelMessage, _ failure: FailureReason?, into out: inout LabOutbox
  ) {
    guard let invocation = message.invocation, invocation.isAwaited else { return }
    out.send(
      .reply(Reply(request: message.id, failure: failure, text: texts[message.id].map { NameID(Int($0)) })),
      to: deployment.machine(of: invocation.caller))
  }
}
