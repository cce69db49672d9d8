package import GraphNodes
import MachineContract
import Primitives
import ProgressGraph

/// Where the requests of a run could have waited until its rows had aged (docs/rows.md#late-requests).
///
/// Reversing conflicts cannot find these orders: a prompt request moves the row on, so the step that acts on an old row
/// never runs, and conflicts with nothing.
package struct LateRequests: Sendable {
  /// A point at which a request can wait.
  package struct Place: Sendable {
    package let root: UInt64
    package let gate: AccessOrder.Gate
    /// When the request accesses rows after this point, if it does not wait. Of a poll, only the first rounds.
    let accesses: [SimInstant]
  }

  /// Before the top-level steps of clients, where none of their deadlines runs.
  private var ofClients: [(root: UInt64, gate: AccessOrder.Gate)] = []

  mutating func note(_ step: StepID, of unit: WorkUnit, behind gate: AccessOrder.Gate, in deployment: Deployment) {
    guard deployment[unit.node].kind == .client, deployment.graph[unit.handler].steps.contains(step) else { return }
    ofClients.append((unit.root, gate))
  }

  /// True if a late request can find a row in another state, or at an age that some step tests.
  package static func canMatter(in deployment: Deployment) -> Bool {
    (lifetimes(in: deployment) + deployment.graph.steps.compactMap(\.row?.older)).contains { $0 > .zero }
  }

  /// Some request is too late for any window of a job, and a restart empties memory. Both are left to the faults.
  static func lifetimes(in deployment: Deployment) -> [SimDuration] {
    let lasting = deployment.graph.rows.filter { !$0.isInMemory && $0.owner.map { deployment[$0].kind } != .stream }
    return lasting.compactMap(\.expires)
  }

  /// The places of each request that accesses a row afterwards, in the order of the run.
  package static func places(in order: AccessOrder) -> [Place] {
    let accesses = order.events.indices.filter { order.events[$0].access != nil }
    let places = accesses.grouped { order.events[$0].root }.flatMap { positions -> [Place] in
      let root = order.events[positions[0]].root
      if case .tick = RootNumber(root) { return [] }
      // A client's request has created its `initial` rows by its first step, and has not on its arrival.
      let ofClient = order.lateRequests.ofClients.filter { $0.root == root }.map(\.gate)
      let gates = ofClient.isEmpty ? [order.entry(of: root)?.gate].compactMap(\.self) : ofClient
      return gates.filter { $0.position <= positions[positions.count - 1] }.map { gate in
        let later = positions.filter { $0 >= gate.position && order.events[$0].isNews }
        return Place(root: root, gate: gate, accesses: later.map { order.events[$0].time })
      }
    }
    return places.sorted { $0.gate.position < $1.gate.position }
  }
}
