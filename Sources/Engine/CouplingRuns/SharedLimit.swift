import Primitives
import ProgressGraph
import Text

/// A setting by which one request uses up what another needs, so that a single request says little about an outage.
struct SharedLimit: Hashable {
  private let key: String
  private let owner: Edge.End
  /// Requests meet the limit on their way to this place.
  let place: Edge.End

  static func all(in graph: Graph) -> [SharedLimit] {
    var all: [SharedLimit] = []
    func add(_ key: String, if isSet: Bool, of owner: Edge.End, before place: Edge.End? = nil) {
      if isSet { all.append(SharedLimit(key: key, owner: owner, place: place ?? owner)) }
    }
    for step in graph.steps {
      guard case .call(let call) = step.verb else { continue }
      let caller = Edge.End.node(graph[step.handler].node)
      add("retry_budget", if: call.policy.budget != nil, of: caller, before: .node(call.target))
      add("breaker", if: call.policy.breaker != nil, of: caller, before: .node(call.target))
    }
    for node in graph.nodeIDs {
      let admission = graph[node].admission
      add("max_waiting", if: admission.maxWaiting != nil, of: .node(node))
      add("max_wait", if: admission.maxWait != nil, of: .node(node))
      add("rate", if: admission.rate != nil, of: .node(node))
    }
    for channel in graph.channelIDs { add("max_waiting", if: graph[channel].maxWaiting != nil, of: .channel(channel)) }
    return all.withoutRepeats
  }

  func words(in graph: Graph) -> String { "the `\(key)` of `\(clipped(graph.name(of: owner)))`" }
}
