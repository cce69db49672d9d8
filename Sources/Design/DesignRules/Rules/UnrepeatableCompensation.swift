import Primitives
import ProgressGraph

/// HW404: an undo that gives the money back twice.
enum UnrepeatableCompensation: Rule {
  static let guide = RuleGuide(
    code: "HW404", title: "compensation that cannot be repeated", grade: .error,
    what: """
      Nothing deduplicates an `undo`: its effect, or one in the handler it calls, has neither a `key` nor `work` that \
      covers it. The `key` of a call counts only at an external with `idempotency: true`. `work: durable` is not \
      enough, because a crash between the effect and its journal entry repeats it.
      """,
    why: """
      A compensation must not fail, so it is retried until it succeeds, and its responses can be lost like any others. \
      A refund without a key is then paid twice, and a second cancellation hits the customer's next booking.
      """,
    failing: """
      name: trip
      nodes:
        web: {kind: client, do: [{call: trip, retry: 3}]}
        trip: {work: durable, do: [{call: hotel.book, undo: {call: hotel.cancel}}]}
        hotel: {handlers: {book: [{effect: booked, key: trip_id}], cancel: [{effect: cancelled}]}}
      expect: {once: [booked]}
      """,
    passing: """
      name: trip
      nodes:
        web: {kind: client, do: [{call: trip, retry: 3}]}
        trip: {work: durable, do: [{call: hotel.book, undo: {call: hotel.cancel}}]}
        hotel: {handlers: {book: [{effect: booked, key: trip_id}], cancel: [{effect: cancelled, key: trip_id}]}}
      expect: {once: [booked]}
      """, fix: "give the effect of the `undo` the same `key` as the step that it compensates",
    references: [
      "Hector Garcia-Molina and Kenneth Salem, Sagas (1987): https://doi.org/10.1145/38713.38742",
      "Chris Richardson, Saga: https://microservices.io/patterns/data/saga.html",
    ],
    cause: .repetition,
    anomalies: [.dup], remedies: [.key, .idempotent])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      guard let undo = graph[step].undo else { return nil }
      let subject: String
      var weak: StepID?
      if case .call(let call) = graph[undo].verb {
        let target = graph[call.target]
        subject = target.name
        if target.kind != .external || !target.acceptsKeys || call.key == nil {
          weak = design.index.steps(of: call.handler).first { !isRepeatable($0, design) }
        }
      } else {
        subject = design.node(of: step).name
        if !isRepeatable(undo, design) { weak = undo }
      }
      guard let weak, let name = design.effectName(of: weak) else { return nil }
      return Finding(
        subject, "a compensation is retried until it succeeds, and each retry can repeat `\(name)`", at: .step(undo),
        names: [name, design.node(of: step).name],
        related: weak == undo ? [] : [.init(.step(weak), "nothing deduplicates this step")])
    }
  }

  /// HW202 lets a journal pass, which leaves one gap: done, and not yet noted. Whoever takes back is in trouble
  /// already, so here the gap counts.
  private static func isRepeatable(_ step: StepID, _ design: Design) -> Bool {
    guard design.isRecognised(step) else { return false }
    if design.graph.usesRowInNode(step) { return true }
    let verb = design.graph[step].verb
    let reliesOnJournal = verb.ownEffect != nil && verb.identity == nil && design.node(of: step).work == .durable
    return !reliesOnJournal || design.protection(of: step).contains(.inbox)
  }
}
