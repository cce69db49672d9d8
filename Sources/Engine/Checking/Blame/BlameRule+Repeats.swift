import Explaining
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// The blames of work that is done twice.
extension BlameRule {
  /// Each test of a counter's write scans the trace.
  private static let mostCountsTried = 32

  var replay: Blame? {
    guard !lacksWork else { return nil }
    let stopped = run.faults.filter { [.crash, .pause].contains($0.kind.keyword) }.flatMap(\.kind.targets)
    let nodes = stopped.compactMap(\.node) + (repeatedStep.map { [sites.node(of: $0)] } ?? [])
    guard let job = nodes.first(where: { sites.has($0) && graph[$0].kind == .stream }),
      trace.contains(where: { $0.isOne(of: .rewound, .restarted) && $0.place == .node(job) })
    else { return nil }
    let span = repeatedStep.map(sites.span(of:)) ?? sites.span(of: job)
    return Blame(Blame.ID(.replay), if: .replays, in: graph[job].name, at: span)
  }

  var repetition: Blame? {
    guard let step = repeatedStep else { return nil }
    let before = trace[..<(trace.firstIndex { $0.step > run.finding.anomaly?.step ?? .max } ?? trace.count)]
    let call = before.last { startsRepeat($0, of: step) }.flatMap(self.step(of:))
    let (id, blamed) = sites.repetition(of: step, calledAt: call)
    var blame = blame(id, if: .runsAgain, at: blamed)
    if run.finding.anomaly?.reason == .repeatedForValue, !isRepeatedByOneRequest(step) {
      blame.condition = .secondRequest
    } else if let (condition, handler) = before.reversed().lazy.compactMap({ restart(of: step, by: $0) }).first {
      (blame.condition, blame.handler) = (condition, handler)
    } else if graph[graph[step].handler].isFiredByTimer, isRepeatedByInstances(step) {
      blame.condition = .firesOnEachInstance
    }
    let hasKey = graph[blamed].verb.key != nil && graph[blamed].verb.ownEffect != nil
    let isRetry = ![.secondRequest, .firesOnEachInstance].contains(blame.condition)
    if hasKey, isRetry, graph[sites.node(of: blamed)].work != .idempotent { blame.failedRemedy = .key }
    return blame
  }

  private var repeatedStep: StepID? {
    if run.finding.anomaly?.reason == .outOfRange {
      let counts = trace.filter { $0.counterValue != nil && run.violation.failure.members.contains($0.object) }
      return counts.prefix(Self.mostCountsTried).first { trace.earlierCount(repeatedBy: $0) != nil }.flatMap(step(of:))
    }
    guard code == .dup else { return nil }
    let effect = trace.last { $0.isEffect && $0.object == run.violation.subject }
    return run.finding.anomaly?.site.flatMap { sites.has($0) ? $0 : nil } ?? effect.flatMap(step(of:))
  }

  private func isRepeatedByOneRequest(_ step: StepID) -> Bool {
    trace.count { $0.isEffect && $0.site == step && $0.root == run.root } > 1
  }

  private func isRepeatedByInstances(_ step: StepID) -> Bool {
    trace.filter { $0.isEffect && $0.site == step && $0.root == run.root }.map(\.actor).withoutRepeats.count > 1
  }

  /// True for the call whose request has repeated the step.
  private func startsRepeat(_ event: TraceEvent, of repeated: StepID) -> Bool {
    guard event.isOne(of: .called), step(of: event).flatMap({ graph[$0].verb.callee }) == graph[repeated].handler else {
      return false
    }
    return code != .dup || graph[repeated].verb.startsTask || event.links.message == run.finding.anomaly?.unit?.trigger
  }

  /// How this event has made a step of the damaged request run again, and who did that; nil if it has not.
  private func restart(of step: StepID, by event: TraceEvent) -> (Blame.Condition, String)? {
    let (handler, owner) = (graph[step].handler, sites.owner(of: step))
    let node = graph[handler].node
    if event.isOne(of: .restarted), event.place == .node(node), graph[node].work == .durable {
      return (.resumes, owner)
    }
    // A counter that one request has changed twice can leave its range in another.
    guard event.root == run.root || code != .dup else { return nil }
    if !graph[handler].isBackgroundTask, startsRepeat(event, of: step), let call = self.step(of: event) {
      // The network can repeat a request that its caller has sent once.
      let isCopy =
        run.faults.contains { $0.kind.keyword == .duplicate }
        && trace.count { $0.isOne(of: .called) && $0.site == call && $0.root == event.root } == 1
      return (isCopy ? .faults : .callsAgain(callee: owner), sites.owner(of: call))
    }
    if event.isOne(of: .retrying, .blockRestarted), let retried = event.site, graph.nesting(of: step).contains(retried)
    {
      let callee = graph[step].verb.callee.map(graph.title(of:))
      return (callee.map { .callsAgain(callee: $0) } ?? .retries(step: graph[step].label), owner)
    }
    if event.isOne(of: .delivered), event.object == graph[node].name, case .channel(let channel)? = event.place,
      graph[handler].channels.contains(channel)
    {
      return (.getsAgain(channel: graph[channel].name), owner)
    }
    // A task runs again if the step that starts it does.
    return graph[handler].isBackgroundTask
      ? graph.step(containing: handler).flatMap { restart(of: $0, by: event) } : nil
  }
}
