import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results

/// The events that decide which steps run: decisions, answers, the errors of blocks, and second starts.
extension EventTranslator {
  func choice(_ option: Int, of step: StepID, turn: Int, at lane: TraceEvent.Lane) -> TraceEvent {
    if let response = graph.responses(at: step).dropFirst(option).first {
      return switch response {
      case .answer(let name): TraceEvent(lane, .willBeAnswered, .name(graph[name]))
      case .silence: TraceEvent(lane, .willBeIgnored)
      case .late(let name): TraceEvent(lane, .willBeAnsweredLate, .name(graph[name]))
      }
    }
    let branch = graph.optionNames(at: step).dropFirst(option).first
    return TraceEvent(
      lane, branch == nil ? .leftLoop : .chose, branch.map { .name($0) }, detail: turn > 0 ? .number(UInt64(turn)) : nil
    )
  }

  func wait(_ step: StepID, _ verb: TraceEvent.Verb, at lane: TraceEvent.Lane) -> TraceEvent? {
    guard case .wait(let wait) = graph[step].verb else { return nil }
    if case .duration(let length) = wait.subject { return TraceEvent(lane, .sleeping, detail: .duration(length)) }
    let names = wait.signals.map { graph[$0] }.joined(separator: " or ")
    return TraceEvent(lane, verb, .name(names), detail: wait.timeout.map { .duration($0) })
  }

  /// Nil for a wait with arms: only its `branched` says which signal it took.
  func signalTaken(at step: StepID, on lane: TraceEvent.Lane) -> TraceEvent? {
    guard graph[step].verb.arms.isEmpty else { return nil }
    var event = wait(step, .tookSignal, at: lane)
    if graph[step].verb.waitsForOutside { event?.detail = .namedAnswer }
    return event
  }

  func event(for control: ControlEvent, of step: StepID, at lane: TraceEvent.Lane) -> TraceEvent {
    let verb = graph[step].verb
    return switch control {
    case .branched(let position?):
      TraceEvent(
        lane, verb.callee == nil ? .tookSignal : .branched, .name(graph[verb.arms[position].name]), detail: .namedAnswer
      )
    case .branched(nil): TraceEvent(lane, .unbranched, name(step))
    case .blockFailed(let inner, let reason):
      TraceEvent(lane, .blockFailed, inner == step ? nil : name(inner), detail: .failure(reason))
    case .caught: TraceEvent(lane, .caught, name(step))
    case .resultLost: TraceEvent(lane, .resultLost, name(step))
    case .deadlinePassed:
      TraceEvent(lane, .deadlinePassed, name(step), detail: graph[step].within.map { .duration($0) })
    case .interrupted: TraceEvent(lane, .interrupted, name(step))
    case .restarted: TraceEvent(lane, .blockRestarted, name(step))
    }
  }

  func secondStart(of unit: WorkUnit, during openRoot: UInt64, at lane: TraceEvent.Lane) -> TraceEvent? {
    let verb: TraceEvent.Verb? =
      switch graph[unit.node].busy {
      case .wait: nil
      case .join: .joinedRun
      case .refuse: .refusedAsBusy
      case .replace: .replacedRun
      }
    return verb.map { TraceEvent(lane, $0, .name(graph.label(ofRoot: openRoot)), for: graph.label(ofRoot: unit.root)) }
  }
}
