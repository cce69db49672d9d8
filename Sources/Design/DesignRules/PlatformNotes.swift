import CouplingAnalysis
import GraphFile
import Primitives
import ProgressGraph

/// Notes (HW907) on settings that may be wrong, depending on unstated requirements
/// (docs/repositories.md#from-a-template-to-a-finding).
extension ImportedDesign {
  /// The notes on doubtful settings; empty if an overlay file states requirements, which are then checked instead.
  public var notes: [Finding] {
    guard !hasGoals else { return [] }
    // Report each message once: the import copies the steps of a `Catch` for each state that leads to them.
    var seen: Set<String> = []
    let late = graph.stepIDs.compactMap(lateResponse).filter { seen.insert($0.message).inserted }
    return graph.channelIDs.flatMap { channel -> [Finding] in
      let readers = index.consumptions(of: channel)
      let first = readers.prefix(graph[channel].kind == .queue ? 1 : 0)
      return first.compactMap(unknownSettings) + first.compactMap(fewDeliveries)
        + [overtaken(channel)].compactMap { $0 } + readers.compactMap(newExecution)
        + readers.compactMap { LeaseTooShort.note(on: $0, in: self) }
    } + late + PoisonWithoutParking.retriesForever(self, isWatched: true)
      + ParkedWithoutOwner.unwatched(self, isReadElsewhere: true) + ImpatientCaller.slowRoutes(self, isCeiling: true)
  }

  private func unknownSettings(_ reading: Consumption) -> Finding? {
    let name = reading.channel.name
    guard !isConfigured(reading.reader.channel) else { return nil }
    return Finding(
      name, "the handling of failing messages in `\(name)` is not checked: it is set outside of these files",
      at: .channel(reading.reader.channel),
      fix: "if another template declares it, name both under `from` in headway.yaml")
  }

  private func fewDeliveries(_ reading: Consumption) -> Finding? {
    let (name, product) = (reading.channel.name, reading.channel.productFacts)
    let advised = reading.node.kind == .function ? product.fewestDeliveriesToFunction : nil
    guard let limit = reading.limit, limit.then == .park, limit.deliveries < advised ?? 2, !product.isInvocationQueue,
      !isGuess(.channel(reading.reader.channel, key: "max_deliveries"))
    else { return nil }
    return Finding(
      name,
      "`\(name)` gives up after \(limit.deliveries == 1 ? "one delivery" : "\(limit.deliveries) deliveries"): "
        + "\(advised == nil ? "a lost lock" : "throttling") is enough to make a good message a dead letter",
      at: .channel(reading.reader.channel, key: "max_deliveries"),
      fix: advised.map { "AWS recommends a `maxReceiveCount` of at least \($0)" } ?? "allow more deliveries")
  }

  private func overtaken(_ id: ChannelID) -> Finding? {
    let channel = graph[id]
    guard channel.kind == .queue, channel.isFifo, channel.deadLetters != nil else { return nil }
    return Finding(
      channel.name,
      "`\(channel.name)` keeps the order within a group, which the sender's code chooses, until a message becomes a "
        + "dead letter: the next ones overtake it",
      at: .channel(id, key: "dlq"), fix: "if the order matters, give its `key` and `expect.ordered` in headway.yaml")
  }

  private func newExecution(_ reading: Consumption) -> Finding? {
    let node = reading.node
    guard node.kind == .function, node.work == .durable, !reading.channel.productFacts.isInvocationQueue else {
      return nil
    }
    return Finding(
      node.name,
      "each delivery from `\(reading.channel.name)` starts a new execution of `\(node.name)`: its checkpoints do not "
        + "deduplicate a redelivery",
      at: mapping(of: reading), fix: "give each effect an idempotency key from the message")
  }

  private func lateResponse(_ step: StepID) -> Finding? {
    let machine = design.node(of: step)
    guard machine.isManaged, let (timeout, worker) = awaited(at: step), let runtime = runtime(of: worker),
      runtime.length > timeout
    else { return nil }
    return Finding(
      machine.name,
      "`\(machine.name)` times out after \(words(timeout)), and `\(worker.name)` may run for \(runtime.words): "
        + "its response can come too late",
      at: .step(step, key: "timeout"), fix: "make the state's `TimeoutSeconds` longer than the function's timeout")
  }

  /// The timeout of a step, and the node that it waits for.
  private func awaited(at step: StepID) -> (SimDuration, Node)? {
    if case .call(let call) = graph[step].verb, call.isAwaited { return (call.timeout, graph[call.target]) }
    guard case .wait(let wait) = graph[step].verb, let name = wait.signals.first, let timeout = wait.timeout
    else { return nil }
    let signal = graph.steps.first { if case .signal(name, _) = $0.verb { true } else { false } }
    return signal.map { (timeout, design.node(of: $0.handler)) }
  }
}
