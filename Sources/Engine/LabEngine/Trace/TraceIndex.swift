package import GraphNodes
package import Primitives
import ProgressGraph
package import Results
import Simulation

/// The events of a trace by verb, for questions about which parts of a design did what.
package struct TraceIndex {
  private let events: [TraceEvent]
  private let positions: [TraceEvent.Verb: [Int]]

  package init(_ events: [TraceEvent]) {
    self.events = events
    positions = Dictionary(grouping: events.indices) { events[$0].verb }
  }

  package func count(of verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)? = nil) -> Int {
    select(verbs, where: fits) { $0.verb }.count
  }

  package func lastTime(of verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?) -> SimInstant? {
    select(verbs, where: fits) { $0.time }.max()
  }

  package func steps(_ verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?) -> [StepID] {
    eachOnce(select(verbs, where: fits) { $0.site })
  }

  package func nodes(_ verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?) -> [NodeID] {
    eachOnce(select(verbs, where: fits) { if case .node(let node) = $0.place { node } else { nil } })
  }

  package func channels(_ verbs: [TraceEvent.Verb]) -> [ChannelID] {
    eachOnce(select(verbs, where: nil) { if case .channel(let channel) = $0.place { channel } else { nil } })
  }

  package var hasCompensation: Bool { events.contains { $0.detail == .compensation } }

  /// Takes one verb after the other, and the events of each in the order of the trace.
  private func select<Value>(
    _ verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?, _ value: (TraceEvent) -> Value?
  ) -> [Value] {
    var values: [Value] = []
    for verb in verbs {
      for position in positions[verb] ?? [] where fits?(events[position]) ?? true {
        if let value = value(events[position]) { values.append(value) }
      }
    }
    return values
  }
}

extension Lab {
  /// Executes a run and records its events without their causes and attempts, which cost as much as the run itself.
  package static func executeListingEvents(
    _ deployment: Deployment, _ plan: RunPlan, _ options: RunOptions, pace: () -> Pace = { .goOn }
  ) -> FinishedRun {
    var execution = Execution(
      deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: options.seed)
    var trace = TraceRecorder(execution.deployment, linksCauses: false)
    while let action = execution.advance(pace: pace) {
      let (events, step, now) = (execution.simulator.events, execution.simulator.steps, execution.simulator.now)
      trace.record(action, events, execution.simulator.interferences, owners: [], step: step, at: now)
    }
    return FinishedRun(
      plan: plan, deployment: deployment, execution: execution,
      judgement: execution.isStopped ? nil : execution.judgement, trace: trace.events)
  }
}
