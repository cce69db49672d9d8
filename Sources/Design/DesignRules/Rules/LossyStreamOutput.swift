import Primitives
import ProgressGraph

/// HW511: a stream job whose checkpoint is ahead of what it has published.
enum LossyStreamOutput: Rule {
  static let guide = RuleGuide(
    code: "HW511", title: "stream job can lose its output", grade: .warning,
    what: """
      A stream job publishes with `guarantee: none`, or with `exactly_once`, `offsets: checkpoint` and a \
      `transaction_timeout`.
      """,
    why: """
      The checkpoint marks the input as done, so a restart does not read it again. If the broker never received the \
      output, or has since aborted its transaction, nothing produces it again.
      """,
    failing: """
      name: receipts
      channels: {sales: {kind: topic, dlq: true, redrive: shop}, receipts: {kind: topic, dlq: true, redrive: shop}}
      nodes:
        till: {kind: client, do: [{publish: sales}]}
        accounts: {kind: stream, guarantee: none, trigger: sales, do: [{publish: receipts}]}
        mailer: {trigger: receipts, do: [{effect: email, key: sale_id}]}
      expect: {once: [email]}
      """,
    passing: """
      name: receipts
      channels: {sales: {kind: topic, dlq: true, redrive: shop}, receipts: {kind: topic, dlq: true, redrive: shop}}
      nodes:
        till: {kind: client, do: [{publish: sales}]}
        accounts: {kind: stream, guarantee: at_least_once, trigger: sales, do: [{publish: receipts}]}
        mailer: {trigger: receipts, do: [{effect: email, key: sale_id}]}
      expect: {once: [email]}
      """,
    fix: "set `guarantee: at_least_once`, and give the effects of its consumers a `key`",
    references: [
      "Apache Flink documentation, Fault tolerance: "
        + "https://nightlies.apache.org/flink/flink-docs-stable/docs/learn-flink/fault_tolerance/"
    ],
    cause: .failure,
    anomalies: [.lost], remedies: [.guarantee])

  static func findings(in design: Design) -> [Finding] {
    design.graph.nodeIDs.compactMap { id in
      let node = design.graph[id]
      let outputs = eachOnce(node.handlers.flatMap(design.index.outputs)).map { design.graph[$0].name }
      guard node.kind == .stream, !outputs.isEmpty else { return nil }
      switch (node.guarantee, node.transactionTimeout) {
      case (.none, _):
        return Finding(
          node.name, "`\(node.name)` awaits no acknowledgement: output that misses \(listed(outputs)) is lost",
          at: .node(id, key: "guarantee"), names: outputs)
      case (.exactlyOnce, _?):
        return Finding(
          node.name, "`\(node.name)` loses the output of a checkpoint if it is down until its transaction times out",
          at: .node(id, key: "transaction_timeout"), names: outputs,
          fix: "set `offsets: transaction` if the engine has it, or `transaction_timeout: none` if the real one "
            + "outlasts every outage")
      case (.exactlyOnce, nil), (.atLeastOnce, _): return nil
      }
    }
  }
}
