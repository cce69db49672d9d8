import GraphNodes
package import LabEngine
import MachineContract
package import Primitives
package import ProgressGraph
import Properties
package import Results
import Searching

/// The runs that show how one connection behaves.
package struct ConnectionRuns {
  /// When the sender goes on in a run without faults, and what it knows then.
  package struct Answer: Sendable {
    package enum Meaning: String, Sendable {
      /// The receiver has replied, and does nothing after that.
      case done
      /// The receiver has replied before its last steps.
      case begun
      /// The receiver has finished, but left work to others by a message or a call whose end it did not await.
      case passedOn
      case stored, inOutbox, sent
    }

    package let wait: SimDuration
    package let meaning: Meaning
    /// Those of the receiver and its callees that precede the reply to a call.
    package let effects: [String]
    /// Who started the request, and how long they waited.
    package let caller: (name: String, wait: SimDuration)?
  }

  /// Whether the receiver can finish two requests in another order than they were handed over in.
  package struct Order: Sendable {
    /// The run that reorders them, or else the last one that was tried.
    package let run: RunSpecification
    package let isReordered: Bool
    package let runCount: Int
    /// The channel's ordering key, and whether the two requests have the same.
    package let key: (name: String, isShared: Bool)?
  }

  private let connection: Connection
  private let experiments: Experiments
  private let baseline: ObservedRun

  private var graph: Graph { experiments.deployment.graph }

  /// Nil if no run without faults comes to the sending step, or the design is too large to measure.
  package init?(_ connection: Connection, in graph: Graph, _ options: RunOptions, pace: @escaping @Sendable () -> Pace)
  {
    guard let experiments = Experiments(graph, options, pace: pace) else { return nil }
    let crossing = experiments.baselines.map(\.run).filter { $0.entries.contains { $0.begins(connection.step) } }
    guard let baseline = crossing.first(where: \.isDone) ?? crossing.first else { return nil }
    self.connection = connection
    self.experiments = experiments
    self.baseline = baseline
  }

  // MARK: Without faults

  package var calm: RunSpecification { experiments.reference(to: baseline.plan) }

  /// Nil if the sending step does not succeed.
  package var answer: Answer? {
    let entries = baseline.entries.drop { !$0.begins(connection.step) }
    guard let start = entries.first, let end = entries.firstIndex(where: { $0.completes(connection.step) }) else {
      return nil
    }
    let meaning = meaning(after: entries[...end])
    let called = [.done, .begun, .passedOn].contains(meaning) ? connection.calledHandlers(experiments.index) : []
    let effects = entries[...end].compactMap { entry -> String? in
      guard case .effect(let effect) = entry.observation, called.contains(effect.unit.handler) else { return nil }
      return graph[effect.step].verb.ownEffect.map { graph[$0] }
    }
    return Answer(
      wait: entries[end].time - start.time, meaning: meaning, effects: effects.withoutRepeats,
      caller: baseline.request?.caller.flatMap { name in baseline.answerTime(at: start.step).map { (name, $0) } })
  }

  private func meaning(after entries: ArraySlice<ObservedRun.Entry>) -> Answer.Meaning {
    if case .call(let call) = graph[connection.step].verb {
      guard call.isAwaited else { return .sent }
      guard entries.contains(where: { $0.root(finishing: connection.receiver) != nil }) else { return .begun }
      let handovers = connection.calledHandlers(experiments.index).flatMap(experiments.index.steps).filter { step in
        if case .call(let call) = graph[step].verb { !call.isAwaited } else { graph[step].verb.output != nil }
      }
      let isAtWork = connection.calledHandlers(experiments.index).contains { handler in
        entries.contains { experiments.index.steps(of: handler).contains(where: $0.begins) }
          && !entries.contains { $0.root(finishing: handler) != nil }
          && baseline.entries.contains { $0.root(finishing: handler) != nil }
      }
      return isAtWork || entries.contains { handovers.contains(where: $0.begins) } ? .passedOn : .done
    }
    if entries.contains(where: { $0.root(handedOverBy: connection) != nil }) { return .stored }
    return graph.isRelayed(connection.step) ? .inOutbox : .sent
  }

  // MARK: With faults

  /// Of the receiver, and of the channel if there is one.
  package func limits(crew: any Crew) -> OutageLimits {
    let places: [Edge.End] = [.node(connection.to)] + (connection.channel.map { [.channel($0)] } ?? [])
    return OutageLimits(measuring: places, in: experiments, crew: crew)
  }

  /// A run in which the request or record is sent to the receiver once more than without faults.
  package var redelivery: RunSpecification? {
    let usual = baseline.entries.count { $0.delivers(connection) }
    return [crash(.after(.work(connection.to))), message(.drop, from: .node(connection.to), to: source)]
      .map { adding($0, to: calm) }
      .first { experiments.run($0)?.entries.count { $0.delivers(connection) } ?? 0 > usual }
  }

  /// Nil if two requests do not both reach the receiver.
  package var order: Order? {
    let key = connection.channel.flatMap {
      graph[$0].kind == .topic || graph[$0].isFifo ? graph[connection.step].verb.key : nil
    }
    var pair = calm
    pair.isPair = true
    pair.same = key.map { [graph[$0]] }
    // Where the field is also an idempotency key, the second request is dropped as a repeat.
    if isReordered(in: pair) == nil { pair.same = nil }
    let receiver = FaultTarget.node(connection.to)
    let faults = [
      message(.drop, from: source, to: receiver), message(.delay(by: .milliseconds(500)), from: source, to: receiver),
      message(.delay(by: .seconds(20)), from: source, to: receiver), crash(.before(.work(connection.to))),
    ]
    let runs = ([pair] + faults.map { adding($0, to: pair) }).compactMap { run in
      isReordered(in: run).map { (run: run, isReordered: $0) }
    }
    guard let shown = runs.first(where: \.isReordered) ?? runs.last else { return nil }
    return Order(
      run: shown.run, isReordered: shown.isReordered, runCount: runs.count,
      key: key.map { (graph[$0], pair.load(in: graph).same.contains($0)) })
  }

  /// Nil unless the receiver finishes two requests.
  private func isReordered(in run: RunSpecification) -> Bool? {
    guard let entries = experiments.run(run)?.entries else { return nil }
    let sent = entries.compactMap { $0.root(handedOverBy: connection) }.withoutRepeats
    let finished = entries.compactMap { $0.root(finishing: connection.receiver) }.withoutRepeats.filter(sent.contains)
    return finished.count < 2 ? nil : finished != sent.filter(finished.contains)
  }

  /// What the receiver gets its work from.
  private var source: FaultTarget { connection.channel.map { .channel($0) } ?? .node(connection.from) }

  private func crash(_ point: FaultPoint) -> Fault {
    Fault(kind: .crash(.node(connection.to), restart: .seconds(1), disk: .keep), point: point, text: "")
  }

  private func message(_ fault: MessageFault, from: FaultTarget, to: FaultTarget) -> Fault {
    Fault(kind: .message(fault, .link(from: from, to: to)), point: .at(.start), text: "")
  }

  private func adding(_ fault: Fault, to run: RunSpecification) -> RunSpecification {
    var run = run
    run.faults = [FaultText(graph: graph).named(fault)]
    return run
  }
}

extension ObservedRun.Entry {
  func begins(_ step: StepID) -> Bool { if case .began(_, step) = observation { true } else { false } }

  func completes(_ step: StepID) -> Bool {
    if case .answered(_, step, _) = observation { return true }
    if case .performed(_, step) = observation { return true }
    return if case .ended(_, step) = observation { true } else { false }
  }

  fileprivate func delivers(_ connection: Connection) -> Bool {
    if case .called(_, connection.step, _, _) = observation { return true }
    guard case .delivered(let record, _) = observation else { return false }
    return record.channel == connection.channel && record.consumer == connection.to
  }

  /// A channel promises at most the order in which it has stored its records.
  fileprivate func root(handedOverBy connection: Connection) -> UInt64? {
    if case .called(let unit, connection.step, _, _) = observation { return unit.root }
    return if case .stored(let record) = observation, record.channel == connection.channel { record.root } else { nil }
  }

  fileprivate func root(finishing handler: HandlerID) -> UInt64? {
    if case .finished(let unit) = observation, unit.handler == handler { unit.root } else { nil }
  }
}
