package import GraphNodes
import MachineContract
package import Primitives
import ProgressGraph

/// Where the requests of a run could have waited until its rows had aged (docs/rows.md#late-requests).
///
/// Reversing conflicts cannot find these orders: a prompt request moves the row on, so the step that acts on an old row
/// never runs, and conflicts with nothing.
package struct LateRequests: Sendable {
  package typealias Place = (root: UInt64, gate: AccessOrder.Gate)

  /// Before the top-level steps of clients, where none of their deadlines runs.
  private var ofClients: [Place] = []
  /// How many events the run had when a row first reached an `older` or its `expires`.
  package private(set) var firstAging: Int?

  mutating func note(_ step: StepID, of unit: WorkUnit, behind gate: AccessOrder.Gate, in deployment: Deployment) {
    guard deployment[unit.node].kind == .client, deployment.graph[unit.handler].steps.contains(step) else { return }
    ofClients.append((unit.root, gate))
  }

  mutating func note(_ update: RowUpdate, at position: Int) {
    if firstAging == nil, update.isExpiry || update.age > .zero { firstAging = position }
  }

  /// How late a request can be: beyond all the ages that the design tells apart, and between each two of them.
  package static func lengths(in deployment: Deployment) -> [SimDuration] {
    let stated = lifetimes(in: deployment) + deployment.graph.steps.compactMap(\.row?.older)
    let ages = stated.filter { $0 > .zero }.withoutRepeats.sorted()
    guard !ages.isEmpty else { return [] }
    return [.forever] + zip(ages, ages.dropFirst()).map { SimDuration(microseconds: ($0 + $1).microseconds / 2) }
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
      let steps = order.lateRequests.ofClients.filter { $0.root == root }
      guard steps.isEmpty else { return steps.filter { $0.gate.position <= positions[positions.count - 1] } }
      return order.entry(of: root)?.gate.map { [(root, $0)] } ?? []
    }
    return places.sorted { $0.gate.position < $1.gate.position }
  }
}
