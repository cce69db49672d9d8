import Primitives
import ProgressGraph

/// HW109: "thank you" said to a sender who will not call again.
enum WebhookAnsweredFirst: Rule {
  static let guide = RuleGuide(
    code: "HW109", title: "webhook answered before it is stored", grade: .error,
    what: """
      A handler that an external node calls has work left to do, but replies before its first `write`, `send`, \
      `publish` or `effect`. A durable node is exempt, because it has stored the request.
      """,
    why: """
      The sender retries a webhook only until it gets a response. If the process crashes just after it responds, the \
      event is stored nowhere and is never sent again.
      """,
    failing: """
      name: payment-news
      nodes:
        provider: {kind: external, do: [{call: shop.paid, retry: 5}]}
        shop: {handlers: {paid: [{reply: thanks}, {write: paid, key: payment_id}]}}
      workflow: {start: provider, core: [shop]}
      expect: {once: [paid]}
      """,
    passing: """
      name: payment-news
      nodes:
        provider: {kind: external, do: [{call: shop.paid, retry: 5}]}
        shop: {handlers: {paid: [{write: paid, key: payment_id}, {reply: thanks}]}}
      workflow: {start: provider, core: [shop]}
      expect: {once: [paid]}
      """,
    fix: "store the event first, as a row or in a queue, and then reply",
    references: ["Stripe documentation, Receive events in a webhook endpoint: https://docs.stripe.com/webhooks"],
    cause: .failure, isRefutable: true,
    anomalies: [.lost], remedies: [.reorder])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.handlerIDs.compactMap { handler in
      let node = design.node(of: handler)
      // A durable node has stored the request before it runs.
      guard node.work != .durable,
        let sender = design.index.callers(of: handler).first(where: { design.node(of: $0).kind == .external })
      else { return nil }
      let steps = design.index.forwardSteps(of: handler)
      guard let reply = steps.firstIndex(where: { graph[$0].isReply }),
        !steps[..<reply].contains(where: { design.effectName(of: $0) != nil }),
        let late = steps[reply...].first(where: { design.bearsWork($0) })
      else { return nil }
      // A branch that only answers, such as a rejection, leaves no work behind.
      let hasWorkAfterReply = steps.filter { graph[$0].isReply }.contains { reply in
        let path = steps.filter { design.canBothRun(reply, $0) }
        return !path.contains { $0 < reply && design.effectName(of: $0) != nil }
          && path.contains { $0 > reply && design.bearsWork($0) }
      }
      return Finding(
        node.name, "`\(node.name)` replies before it has stored anything, so a crash loses the event",
        at: .step(steps[reply]), names: [design.node(of: sender).name],
        related: [
          .init(.step(late), "not done yet when the sender stops retrying"),
          .init(.step(sender), "the sender"),
        ]
      ).exempt(if: !hasWorkAfterReply)
    }
  }
}
