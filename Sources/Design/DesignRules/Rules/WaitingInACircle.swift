import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW302: everybody waits for the next one, and the last one for the first.
enum WaitingInACircle: Rule {
  static let guide = RuleGuide(
    code: "HW302", title: "synchronous cycle", grade: .error,
    what: """
      Nodes call each other in a cycle and each waits for the next, or a node waits for its own reply (M19). Calls \
      after a `reply`, or of a durable node, do not count.
      """,
    onPlatform: .init(
      what: """
        Applies without `expect`. State machines that start each other and wait are an error too, although a durable \
        wait holds no worker.
        """,
      why: """
        Each waiting function holds one of the account's concurrent executions, and is billed until its timeout. State \
        machines that wait for each other start new executions without end.
        """,
      fix: """
        Make one of the calls asynchronous: `InvocationType: Event` for a function, and `startExecution` without \
        `.sync` for a state machine.
        """),
    why: """
      Each request holds a thread in every node of the cycle, more than once. Under load, the last free thread waits \
      for a response that needs a free thread. The system deadlocks without an error, and a restart helps only for a \
      while.
      """,
    failing: """
      name: agents
      horizon: 1m
      nodes:
        user: {kind: client, do: [{call: writer, timeout: 60s}]}
        writer: {do: [{call: critic, timeout: 30s}, {write: draft, key: run_id}]}
        critic: {do: [{call: writer, timeout: 20s}]}
      expect: {once: [draft]}
      """,
    passing: """
      name: agents
      horizon: 1m
      nodes:
        user: {kind: client, do: [{call: writer, timeout: 60s}]}
        writer: {do: [{call: critic, timeout: 30s}, {write: draft, key: run_id}]}
        critic: {do: [{write: remarks, key: run_id}]}
      expect: {once: [draft]}
      """,
    fix: "make calls in one direction only, and use an event for the other direction",
    references: [
      "Google, Site Reliability Engineering, Addressing Cascading Failures: "
        + "https://sre.google/sre-book/addressing-cascading-failures/"
    ],
    anomalies: [.orphan, .dup], remedies: [.event, .queue])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return design.coupling.cycles.synchronous.compactMap { circle in
      let members = Set(circle)
      let calls = graph.stepIDs.filter { step in
        guard case .call(let call) = graph[step].verb else { return false }
        return members.contains(graph[graph[step].handler].node) && members.contains(call.target)
          && design.isWaiting(step)
      }
      guard let first = calls.first else { return nil }
      let names = circle.map { graph[$0].name }
      return Finding(
        names[0],
        names.count == 1
          ? "`\(names[0])` waits for itself: once all its workers wait, none can respond"
          : "\(listed(names)) wait for each other in a cycle", at: .step(first), names: names,
        related: calls.dropFirst().prefix(3).map { .init(.step($0), "part of the same cycle") })
    }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    let graph = imported.graph
    func awaited(_ step: StepID) -> HandlerID? {
      guard case .call(let call) = graph[step].verb, call.isAwaited else { return nil }
      return graph[call.target].work == .durable ? call.handler : nil
    }
    let waits = Arcs(graph.handlerIDs.map { imported.index.steps(of: $0).compactMap(awaited).map(\.index) })
    var reported: Set<Int> = []
    let durable = graph.stepIDs.compactMap { step -> Finding? in
      let caller = graph[step].handler
      guard let callee = awaited(step), !reported.contains(caller.index) else { return nil }
      let seen = waits.reached(from: [callee.index])
      guard seen.contains(caller.index) else { return nil }
      reported.formUnion(seen)
      let name = imported.design.node(of: caller).name
      return Finding(
        name, "`\(name)` waits for a run that starts `\(name)` again and waits for it", at: .step(step),
        fix: "start one of them without waiting")
    }
    return findings(in: imported.design) + durable
  }
}
