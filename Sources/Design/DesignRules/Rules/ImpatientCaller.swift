import CouplingAnalysis
import GraphFile
import Primitives
import ProgressGraph

/// HW303: a caller that gives up on an answer that is on its way.
enum ImpatientCaller: Rule {
  static let guide = RuleGuide(
    code: "HW303", title: "timeouts that are not nested", grade: .error,
    what: """
      An awaited call's `timeout` is shorter than the handler's worst-case time to its reply, including all downstream \
      attempts and backoffs (M8). A retried call to a durable node is exempt if it joins the run that it started. A \
      durable caller gets no error for a call if `late` accepts a late result or the callee is durable too. With \
      `attempts: server`, its own steps are checked too. For any caller, a `timeout` below a function's written \
      `max_runtime` is a warning, because the function may finish sooner. So is a `within` that is shorter than the \
      callee's time, unless an `on_error` catches it.
      """,
    onPlatform: .init(
      what: """
        Only API routes are checked. It is a warning if the timeout of a function exceeds that of the route that calls \
        it, except for 30 s against 29 s. Functions that get their timeout from one line share one finding. A timeout \
        of 5 minutes or more, or one that three functions have, is taken for a ceiling. Without `expect` it gives a \
        note, unless the function sends, calls or has an effect that a second request would repeat.
        """, isReproducible: false,
      why: """
        API Gateway answers with an error after 29 s (30 s for an HTTP API), but does not stop the \
        function. The client \
        sends its request again while the first one is still at work.
        """,
      fix: """
        Lower the function's \(PlatformSetting.timeout.allNames) to that of the route, or answer at once and put the \
        work behind a queue.
        """),
    why: """
      The caller reports an error although the work succeeds. The customer retries, so the timeout that should protect \
      the slow service doubles its load.
      """,
    failing: """
      name: report
      nodes:
        web: {kind: client, do: [{call: gateway, timeout: 90s}]}
        gateway: {do: [{call: exporter, timeout: 30s}]}
        exporter: {latency: 60s, do: [{write: report, key: report_id}]}
      expect: {once: [report]}
      """,
    passing: """
      name: report
      nodes:
        web: {kind: client, do: [{call: gateway, timeout: 90s}]}
        gateway: {do: [{call: exporter, timeout: 80s}]}
        exporter: {latency: 60s, do: [{write: report, key: report_id}]}
      expect: {once: [report]}
      """,
    fix: "make the outer `timeout` longer than all downstream attempts and backoffs, or reply before the work",
    references: [
      "Google, Site Reliability Engineering, Addressing Cascading Failures: "
        + "https://sre.google/sre-book/addressing-cascading-failures/"
    ],
    anomalies: [.orphan, .dup], remedies: [.timeouts, .fewerRetries, .queue])

  private static func joinsItsRun(_ wired: WiredCall, _ design: Design) -> Bool {
    let target = design.graph[wired.to]
    let isRetried =
      design.isRetried(wired.step, after: .timeout)
      || design.graph.bodies(around: wired.step).contains { design.graph.retry(of: $0, after: .timeout) != .times(0) }
    guard isRetried else { return false }
    if target.busy == .join { return true }
    guard target.work == .durable else { return false }
    let isByEngine =
      if case .call(let call) = design.graph[wired.step].verb { call.lateResult == .joins } else { false }
    switch target.startMemory {
    case .none: return isByEngine
    case .keyed: return isByEngine || design.graph[wired.step].verb.key != nil
    case .running, .window, .forever: return true
    }
  }

  static func findings(in design: Design) -> [Finding] {
    calls(in: design) + ownSteps(in: design) + deadlines(in: design)
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] { slowRoutes(imported, isCeiling: false) }

  /// - Parameter isCeiling: selects the functions that are safe to repeat and have a very long or common timeout.
  ///   It says nothing about how long one of them runs, so a note is enough.
  static func slowRoutes(_ imported: ImportedDesign, isCeiling: Bool) -> [Finding] {
    let graph = imported.graph
    let alike = Dictionary(grouping: graph.nodes.compactMap { imported.runtime(of: $0)?.length }) { $0 }
    let unsafe = Set(graph.stepIDs.filter { isUnsafe($0, imported.design) }.map { imported.design.node(of: $0).name })
    let all = graph.stepIDs.filter(imported.isFromOutside).compactMap { step -> Finding? in
      guard case .call(let call) = graph[step].verb, call.isAwaited,
        let runtime = imported.runtime(of: graph[call.target]), runtime.length > call.timeout
      else { return nil }
      // 30 s against 29 s is the usual way to say "as long as the API waits".
      if call.timeout >= .seconds(29), runtime.length <= .seconds(30) { return nil }
      let name = graph[call.target].name
      let isCommon = runtime.length >= .seconds(300) || alike[runtime.length, default: []].count >= 3
      guard (isCommon && !imported.hasGoals && !unsafe.contains(name)) == isCeiling else { return nil }
      return Finding(
        name,
        "`\(name)` may run for \(runtime.words), and its API times out after \(imported.words(call.timeout)): the "
          + "client gets an error while the work continues",
        at: .node(call.target, key: "max_runtime"), related: [.init(.step(step), "the route")], grade: .warning,
        fix:
          "lower \(imported.word(.timeout, at: .node(call.target))) to \(imported.words(call.timeout)), "
          + "or put the work behind a queue"
      )
    }
    // A timeout of `Globals`, or of a module, is one thing to change, however many functions have it.
    let groups = Dictionary(grouping: all.indices) { imported.sources.span(of: all[$0].place) }
    return groups.values.sorted { $0[0] < $1[0] }.map { group in
      var finding = all[group[0]]
      finding.unlessHandler = "always ends in time"
      finding.names = group.map { all[$0].subject }.withoutRepeats.filter { $0 != finding.subject }
      if !finding.names.isEmpty {
        finding.fix = finding.fix.map { "\($0); the same timeout is that of \(listed(finding.names))" }
      }
      return finding
    }
  }

  /// True for a step that a repeated request does twice. A table's change event follows its write, and does not count.
  private static func isUnsafe(_ step: StepID, _ design: Design) -> Bool {
    let own = design.graph[step]
    return own.isCall || own.isMessage && design.index[step].transaction == nil
      || own.effect != nil && own.verb.key == nil && !own.isMessage && !design.isWrite(step)
  }

  private static func ownSteps(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      let node = design.node(of: step)
      guard !graph[step].isCall, node.policy.late == .ignored, let timeout = graph.serverTimeout(of: step),
        graph.workTime(ofAttemptAt: step).typical + computeTime(in: step, graph) >= timeout
      else { return nil }
      return Finding(
        node.name, "`\(node.name)` can time out before its own step `\(graph[step].label)` finishes",
        at: .step(step), fix: "give the node a `timeout` that is longer than its slowest step")
    }
  }

  /// The time that every attempt at a block spends in its `compute` steps; zero for any other step.
  private static func computeTime(in step: StepID, _ graph: Graph) -> SimDuration {
    guard case .block(let block) = graph[step].verb else { return .zero }
    return graph.inliningPlainBlocks(block.steps).reduce(.zero) { sum, inner in
      if case .compute(let takes) = graph[inner].verb { sum + takes.typical } else { sum }
    }
  }

  /// A deadline with a fallback, or one on work without a bound, is meant to pass at times.
  private static func deadlines(in design: Design) -> [Finding] {
    let graph = design.graph
    return design.coupling.wiring.calls.compactMap { call in
      guard call.isAwaited, let owner = graph.deadlineOwner(of: call.step),
        let answer = design.coupling.slowest.answer[call.callee.index], answer > graph.shortestDeadline(of: call.step),
        !graph.catchers(of: owner).contains(where: { graph.hasFallback(for: .timeout, at: $0) })
      else { return nil }
      let (caller, target) = (graph[call.from].name, graph[call.to].name)
      return Finding(
        caller, "the deadline of `\(caller)` can pass before `\(target)` responds", at: .step(owner, key: "within"),
        names: [target], related: [.init(.node(call.to), "keeps working after the deadline")], grade: .warning,
        fix: "make `within` longer than \(answer.words), or handle the timeout under `on_error`")
    }
  }

  private static func calls(in design: Design) -> [Finding] {
    let graph = design.graph
    let certain = design.coupling.slowest.impatient.map(\.call)
    let possible = design.coupling.wiring.calls.filter { wired in
      guard let runtime = graph[wired.to].statedRuntime, case .call(let call) = graph[wired.step].verb else {
        return false
      }
      return call.isAwaited && call.timeout < runtime && !certain.contains(wired)
    }
    return (certain + possible).enumerated().compactMap { position, call in
      if joinsItsRun(call, design) { return nil }
      let caller = graph[call.from].name
      let target = graph[call.to].name
      return Finding(
        caller, "`\(caller)` can time out before `\(target)` responds",
        at: .step(call.step, key: "timeout"),
        names: [target], related: [.init(.node(call.to), "keeps working after the timeout")],
        grade: position < certain.count ? nil : .warning)
    }
  }
}
