import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW107: an alarm clock that a restart forgets.
enum TimerInMemory: Rule {
  static let guide = RuleGuide(
    code: "HW107", title: "timer in memory", grade: .warning,
    what: """
      A core node has a `cron` trigger. Or it uses `wait: DURATION`, and is not durable or has `on_restart: abandon`.
      """,
    why: """
      Every deployment restarts the process and discards its timers, without any error. A `cron` firing is skipped if \
      no instance is up at that time. With several instances, each has its own timer and does the work.
      """,
    failing: """
      name: reminder
      nodes:
        billing: {trigger: cron 1h, do: [{effect: reminder, key: invoice_id}]}
      workflow: {start: billing, core: [billing]}
      expect: {once: [reminder]}
      """,
    passing: """
      name: reminder
      nodes:
        billing: {trigger: every 1h, do: [{effect: reminder, key: invoice_id}]}
      workflow: {start: billing, core: [billing]}
      expect: {once: [reminder]}
      """,
    fix: "use `every` instead of `cron`; wait in a `work: durable` node, or send a message with `delay`",
    references: ["Temporal documentation, Durable timers: https://docs.temporal.io/workflow-execution/timers-delays"],
    cause: .failure, blame: .timer,
    anomalies: [.lost, .partial], remedies: [.durableTimer, .durable])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    var findings: [Finding] = []
    for handler in graph.handlerIDs where design.index.isCore(graph[handler].node) {
      let node = design.node(of: handler)
      if graph[handler].triggers.contains(where: \.isInMemory) {
        let isAtomic = design.index.steps(of: handler).count(where: design.bearsWork) == 1
        findings.append(
          Finding(
            node.name, "`\(node.name)` has an in-memory timer: firings are skipped while it is down",
            at: .node(graph[handler].node, key: "trigger")
          ).predicting(isAtomic ? [.lost] : guide.anomalies))
      }
      guard !node.resumesRuns else { continue }
      let cause = node.abandonsRuns ? "resumes no run" : "waits in memory"
      for step in design.index.steps(of: handler) {
        guard case .wait(let wait) = graph[step].verb, case .duration = wait.subject else { continue }
        findings.append(
          Finding(
            node.name, "`\(node.name)` \(cause): a restart loses the timer and the remaining steps",
            at: .step(step), fix: node.adviceToResume))
      }
    }
    return findings
  }
}
