import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph

/// Recognises the events by which the engine asks again for the result of a durable run that is still going.
///
/// The model polls by redelivering the invocation. Nothing has failed, so a trace leaves that out.
struct EnginePolls: Sendable {
  private enum Stage { case called, running, polled }

  /// The reliable calls that are retried forever, by request. With a limit, each timeout matters. For lookup only.
  private var calls: [UInt64: Stage] = [:]

  /// Takes in the next observation of the run; true if it is part of a poll.
  mutating func absorbs(_ observation: WorkObservation, in graph: Graph) -> Bool {
    if case .called(let work, let step, let request, _) = observation, graph[work.node].work != .durable,
      case .call(let call) = graph[step].verb, call.isReliable, graph.retry(of: step, after: .timeout) == .forever
    {
      calls[request] = calls[request] ?? .called
    }
    guard !calls.isEmpty else { return false }
    if case .accepted(let work) = observation, calls[work.trigger] != nil { calls[work.trigger] = .running }
    if case .acknowledged(let record) = observation { calls[record.message] = nil }
    if case .delivered(let record, _) = observation { return calls[record.message] == .polled }
    if case .attached(let work) = observation, let stage = calls[work.trigger] {
      calls[work.trigger] = .running
      return stage == .polled
    }
    if case .replied(let work, _) = observation, calls[work.trigger] == .running { calls[work.trigger] = .called }
    guard case .leaseExpired(let record) = observation, let stage = calls[record.message] else { return false }
    // A poll that has not reached the run is a real timeout, and so is the wait for a reply that was lost.
    calls[record.message] = stage == .running ? .polled : .called
    return stage == .running
  }
}
