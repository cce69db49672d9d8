import Primitives
import ProgressGraph

/// HW205: a commit that waits for somebody else's network.
enum RemoteEffectInTransaction: Rule {
  static let guide = RuleGuide(
    code: "HW205", title: "remote effect inside a transaction", grade: .error,
    what: "A `tx` contains a `call` or an `effect`.",
    why: """
      A database can roll back its rows, but not a payment. The transaction also holds its locks while it waits for \
      the response, so a slow partner slows the database for all its users.
      """,
    failing: """
      name: booking
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{tx: [{write: order, key: order_id}, {effect: charge, key: order_id}]}]}
      expect: {once: [charge]}
      """,
    passing: """
      name: booking
      channels: {charges: {kind: queue, dlq: true, redrive: payments}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{tx: [{write: order, key: order_id}, {send: charges}]}]}
        pay: {trigger: charges, do: [{effect: charge, key: order_id}]}
      expect: {once: [charge]}
      """,
    fix: "move it out of the `tx`; or `send` a command within it and let a consumer do the work",
    references: [
      "Chris Richardson, Transactional outbox: https://microservices.io/patterns/data/transactional-outbox.html"
    ],
    cause: .splitWork, isRefutable: true,
    anomalies: [.partial, .dup], remedies: [.reorder])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      guard let transaction = design.index[step].transaction else { return nil }
      let name: String
      if case .call(let call) = graph[step].verb {
        name = graph[call.target].name
      } else if case .effect(let effect, _) = graph[step].verb {
        name = graph[effect]
      } else {
        return nil
      }
      return Finding(
        design.node(of: step).name,
        "a rollback cannot undo `\(name)`, and the transaction holds its locks while it waits",
        at: .step(step), names: [name], related: [.init(.step(transaction), "the transaction")])
    }
  }
}
