import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Tracing

/// What a failing run tells `Proposer`: where to edit, and measurements such as the length of an outage.
struct Diagnosis {
  let draft: Draft
  /// Lookup tables for the design as written in the file, without implicit parts such as the workflow engine.
  let index: GraphIndex
  let faults: [Fault]
  /// The problems to fix, each an anomaly code with its subject. `anomalies` holds their individual occurrences.
  let symptoms: [FailureID]
  let anomalies: [Anomaly]
  private let trace: TraceIndex

  init(_ trial: RunTrial, of symptoms: [FailureID]) {
    (draft, index, faults, self.symptoms) = (trial.draft, GraphIndex(trial.draft.graph), trial.faults, symptoms)
    anomalies = symptoms.flatMap { trial.anomalies[$0] ?? [] }
    trace = trial.trace
  }

  var graph: Graph { draft.graph }

  var obstacle: Advice.Obstacle? {
    if let unsweptRow { return unsweptRow }
    if shows(.saga), let step = stepWithoutUndo { return .noUndo(StepName(step, in: graph)) }
    // What is still wrong once the recovery has ended the poison is not the poison's fault.
    if shows(.parked, .stuck, .partial, .orphan), anomalies.allSatisfy({ $0.recovery == nil }),
      let step = steps(failing: .poisoned).first
    {
      return .poison(StepName(step, in: graph))
    }
    let hasGivenUp = nodes(.gaveUp).contains { graph[$0].work != .durable }
    return isLongOutage && hasGivenUp && shows(.lost, .partial, .orphan) ? .longOutage(outage) : nil
  }

  /// A row that stays in a state which no scan selects.
  var unsweptRow: Advice.Obstacle? {
    anomalies.lazy.compactMap { anomaly -> Advice.Obstacle? in
      guard anomaly.reason == .rowStuck, case .row(let row, let state) = anomaly.subject,
        graph.rows[row].owner == nil, RowFlow(index).visits(of: row, in: state).isEmpty
      else { return nil }
      return .noSweep(row: graph[graph.rows[row].name], state: graph.rows[row].name(of: state))
    }.first
  }

  private var stepWithoutUndo: StepID? {
    let failed = steps(.failed)
    let handlers = anomalies.filter { $0.code == .saga }.compactMap(\.handler)
    let effective = steps(.wrote, .did)
    return steps(.wrote, .did, .receivedReply).first { id in
      let step = graph[id]
      let effects = effective.filter { $0 == id || graph[$0].handler == step.verb.callee }
      return step.undo == nil && index[id].role == .forward
        && effects.contains { effect in
          handlers.contains(step.handler) || graph[effect].verb.ownEffect.map(isInBrokenGroup) == true
        } && failed.contains { $0 > id && graph[$0].handler == step.handler }
    }
  }

  private func isInBrokenGroup(_ effect: NameID) -> Bool {
    anomalies.contains {
      if case .group(let position) = $0.subject {
        graph.expectations.allOrNone[position].contains(effect)
      } else {
        false
      }
    }
  }

  // MARK: Trace queries

  func shows(_ codes: AnomalyCode...) -> Bool { symptoms.contains { codes.contains($0.code) } }

  var showsUnfinishedWork: Bool { shows(.lost, .stuck, .parked, .partial, .saga, .orphan) }

  var isPoisoned: Bool { count(of: .poisoned) > 0 }

  func count(of verbs: TraceEvent.Verb...) -> Int { trace.count(of: verbs) }

  func steps(_ verbs: TraceEvent.Verb..., where fits: ((TraceEvent) -> Bool)? = nil) -> [StepID] {
    trace.steps(verbs, where: fits).filter { $0.index < graph.steps.count }
  }

  func steps(failing reason: FailureReason) -> [StepID] {
    steps(.failed, .branchFailed, .gaveUp) { $0.detail == .failure(reason) }
  }

  func nodes(_ verbs: TraceEvent.Verb..., where fits: ((TraceEvent) -> Bool)? = nil) -> [NodeID] {
    trace.nodes(verbs, where: fits).filter { $0.index < graph.nodes.count }
  }

  func nodes(repeating verb: TraceEvent.Verb) -> [NodeID] {
    trace.nodes(repeating: verb).filter { $0.index < graph.nodes.count }
  }

  func channels(_ verbs: TraceEvent.Verb...) -> [ChannelID] { trace.channels(verbs) }

  /// The nodes to try edits on: those whose work has the anomalies, then those that crashed, failed or gave up.
  var suspects: [NodeID] {
    let handlers = anomalies.compactMap(\.handler).filter { $0.index < graph.handlers.count }
    let owners = eachOnce(handlers.map { graph[$0].node })
    return owners + nodes(.crashed, .failed, .gaveUp, .rewound).filter { !owners.contains($0) }
  }

  /// The sum of the times for which the run's injected faults delay work.
  var outage: SimDuration {
    faults.map(\.kind).filter(\.isFiniteOutage).reduce(.zero) { sum, fault in
      sum + (fault.keyword == .slow ? fault.addedDelay : fault.duration)
    }
  }

  /// True if the run's faults last an hour or more in total, too long to bridge with retries or timeouts.
  var isLongOutage: Bool { outage >= .hours(1) }

  /// A duration that covers the run from its start to the last of these events, with a margin.
  func span(upTo verbs: TraceEvent.Verb..., where fits: ((TraceEvent) -> Bool)? = nil) -> SimDuration {
    ((trace.lastTime(of: verbs, where: fits) ?? .start) - .start).withMargin
  }

  /// The approximate time that a node takes to run all its steps once when nothing fails.
  func workTime(of node: NodeID) -> SimDuration {
    graph[node].handlers.flatMap(index.steps).reduce(graph[node].latency.typical) { sum, id in
      var length = SimDuration.zero
      if case .compute(let takes) = graph[id].verb { length = takes.typical }
      if case .wait(let wait) = graph[id].verb { length = wait.limit ?? .zero }
      if case .call(let call) = graph[id].verb { length = call.timeout.finite ?? graph[call.target].latency.typical }
      return sum + length * Int64(graph.mostExecutions(of: id, countsStrands: false))
    }
  }
}
