import ClusterModel
import GraphNodes
package import LabEngine
public import Primitives
import ProgressGraph
public import Results
import Simulation

/// A point of a run at which a model or a person had options: a `choose`, or a wait `from: outside`.
public struct RunDecision: Equatable, Sendable {
  public struct Option: Equatable, Sendable {
    /// As the simulator numbers it.
    public let number: Int
    public let name: String
  }

  public let event: TraceEvent
  public let site: StepID
  public let options: [Option]
  /// The one that this run takes.
  public let taken: Option

  /// The last step of the run at which it is still open.
  public var step: Int { event.step - 1 }

  /// The decision of the track's last action, if that made one.
  init?(madeIn track: LabTrack) {
    guard case .choose? = track.lastAction,
      case .chosen(_, let choice, let taken)? = track.execution.simulator.events.first,
      let event = track.latestEvents.first(where: \.isDecision), let site = event.site
    else { return nil }
    let graph = track.execution.deployment.graph
    self.event = event
    self.site = site
    self.taken = graph.option(taken, at: site)
    options = choice.options.map { graph.option($0, at: site) }
  }
}

extension LabTrack {
  /// The intervention that takes this option of the choice that the next action would decide.
  package func intervention(taking option: Int, text: String) -> Intervention? {
    var ahead = execution
    guard case .choose(let machine, let token, _)? = ahead.advance() else { return nil }
    let action = Action<LabMachine>.choose(machine, token, option: option)
    return .next(ActionCode.text(of: action, in: execution.simulator.cluster), text: text)
  }

  /// Such as `decide rejected bot`; nil if the action is no decision. Saved sessions store it, so it may not change.
  func name(ofDecision action: Action<LabMachine>) -> String? {
    guard case .choose(_, _, let option) = action, let event = outcome(of: action), event.isDecision,
      let site = event.site
    else { return nil }
    return "decide \(execution.deployment.graph.option(option, at: site).name) \(event.actor)"
  }
}

extension Graph {
  fileprivate func option(_ number: Int, at step: StepID) -> RunDecision.Option {
    RunDecision.Option(number: number, name: optionNames(at: step).dropFirst(number).first ?? "exit the loop")
  }
}

extension TraceEvent {
  package var isDecision: Bool {
    [.chose, .leftLoop, .willBeAnswered, .willBeIgnored, .willBeAnsweredLate].contains(verb)
  }
}
