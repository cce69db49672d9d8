import GraphNodes
package import LabEngine
import MachineContract
package import Primitives
package import ProgressGraph
import Properties
package import Results
import Searching

/// How long one request takes without faults, on the first path through the design that ends `done`.
package struct RequestTimes: Equatable, Sendable {
  package let request: RequestReport
  /// Nil unless a caller was told ok.
  package let answer: SimDuration?
  /// Until its last effect; nil if it is not done, or has no effect.
  package let finish: SimDuration?

  /// Nil if the design is too large to measure, or has no request.
  package init?(measuring graph: Graph, _ options: RunOptions, pace: @escaping @Sendable () -> Pace) {
    guard let experiments = Experiments(graph, options, pace: pace) else { return nil }
    let runs = experiments.baselines.map(\.run)
    guard let run = runs.first(where: \.isDone) ?? runs.first, let request = run.request else { return nil }
    self.request = request
    answer = request.caller == nil ? nil : run.answerTime()
    finish = run.isDone ? run.finishTime : nil
  }
}

extension ObservedRun {
  var isDone: Bool { execution.judgement.requests.allSatisfy { $0.outcome.result == .done } }

  /// The first that is not done, or else the first.
  var request: RequestReport? {
    let requests = execution.judgement.requestReports(in: execution.deployment.graph)
    return requests.first { $0.result != .done } ?? requests.first
  }

  /// How long the caller of the first request waits until it is told ok.
  ///
  /// - Parameter moment: a step of the run. Of a client's several calls, the last that has begun by then counts.
  func answerTime(at moment: Int = 0) -> SimDuration? {
    guard let root = firstRoot, root.answer == .accepted else { return nil }
    let requests = clientRequests
    guard let (start, step) = requests.last(where: { $0.start.step <= moment }) ?? requests.first else {
      return entries.last { $0.step <= root.answeredAt ?? 0 }.map { $0.time - .start }
    }
    return entries.first { $0.step >= start.step && $0.completes(step) }.map { $0.time - start.time }
  }

  /// From the client's first request, or else from the start of the first work.
  fileprivate var finishTime: SimDuration? {
    let effects = entries.compactMap { entry -> (root: UInt64, time: SimInstant)? in
      if case .effect(let effect) = entry.observation { (effect.unit.root, entry.time) } else { nil }
    }
    let root = firstRoot?.root ?? effects.first?.root
    let arrival = entries.first { if case .arrived(let unit, _) = $0.observation { unit.root == root } else { false } }
    let start =
      [(clientRequests.first?.start ?? arrival)?.time, effects.first?.time].compactMap(\.self).min() ?? .start
    return effects.last { $0.root == root }.map { $0.time - start }
  }

  /// The calls and messages of clients.
  private var clientRequests: [(start: Entry, step: StepID)] {
    let graph = execution.deployment.graph
    return entries.compactMap { entry -> (start: Entry, step: StepID)? in
      guard case .began(let unit, let step) = entry.observation, graph[unit.node].kind == .client else { return nil }
      return graph[step].verb.callee != nil || graph[step].verb.output != nil ? (entry, step) : nil
    }
  }

  private var firstRoot: RootOutcome? { execution.judge.rootOutcomes(facts: execution.facts).first }
}
