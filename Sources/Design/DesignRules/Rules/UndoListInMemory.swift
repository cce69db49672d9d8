import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW405: the list of what to take back dies with the one who keeps it.
enum UndoListInMemory: Rule {
  static let guide = RuleGuide(
    code: "HW405", title: "undo list in memory", grade: .error,
    what: """
      A node that is not durable, or has `on_restart: abandon`, has an `undo`, and no `read` of its stored state \
      before it. A `read` of a row counts only if its `found` does more than stop.
      """,
    why: """
      Compensating in a `catch` block passes every test, because the process survives in tests. In production, the \
      crash that interrupts the booking also loses the list of compensations, and the hotel stays booked.
      """,
    failing: """
      name: trip
      nodes:
        web: {kind: client, do: [{call: trip}]}
        trip: {do: [{call: hotel.book, undo: {call: hotel.cancel}}, {call: car.book}]}
        hotel: {handlers: {book: [{effect: booked, key: trip_id}], cancel: [{effect: cancelled, key: trip_id}]}}
        car: {handlers: {book: [{effect: car_booked, key: trip_id}]}}
      expect: {all_or_none: [[booked, car_booked]], compensated_by: {booked: cancelled}}
      """,
    passing: """
      name: trip
      nodes:
        web: {kind: client, do: [{call: trip}]}
        trip: {work: durable, do: [{call: hotel.book, undo: {call: hotel.cancel}}, {call: car.book}]}
        hotel: {handlers: {book: [{effect: booked, key: trip_id}], cancel: [{effect: cancelled, key: trip_id}]}}
        car: {handlers: {book: [{effect: car_booked, key: trip_id}]}}
      expect: {all_or_none: [[booked, car_booked]], compensated_by: {booked: cancelled}}
      """,
    fix: "add `work: durable`: the journal records which steps began, and they are compensated after a restart",
    references: [
      "Hector Garcia-Molina and Kenneth Salem, Sagas (1987): https://doi.org/10.1145/38713.38742"
    ],
    cause: .failure,
    anomalies: [.saga], remedies: [.durable])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.handlerIDs.compactMap { handler in
      let node = design.node(of: handler)
      guard !node.resumesRuns else { return nil }
      let steps = design.index.steps(of: handler)
      let undone = steps.filter { graph[$0].undo != nil }
      guard let first = undone.first, !readsBack(steps.prefix { $0 < first }, graph) else { return nil }
      let loss =
        node.abandonsRuns
        ? "abandons its pending compensations after a crash"
        : "keeps its pending compensations in memory: a crash loses them"
      return Finding(
        node.name, "`\(node.name)` \(loss)",
        at: .step(first, key: "undo"),
        related: undone.dropFirst().prefix(3).map { .init(.step($0, key: "undo"), "also this step") },
        fix: node.adviceToResume)
    }
  }

  private static func readsBack(_ steps: some Sequence<StepID>, _ graph: Graph) -> Bool {
    steps.contains { step in
      guard case .read(_, nil, _) = graph[step].verb, !graph.usesMemory(step) else { return false }
      // A guard that only stops finishes nothing that a crash has left.
      return graph[step].row.map { graph.inliningPlainBlocks($0.found).contains { !graph[$0].verb.isStop } } ?? true
    }
  }
}
