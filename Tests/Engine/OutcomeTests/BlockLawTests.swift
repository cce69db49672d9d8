import GraphFile
import LabEngine
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: random designs with blocks run under random faults, and their traces are held to the manual.
@Suite struct BlockLawTests {
  private static let seeds = Sweep.designs(5_000, small: 200)

  @Test func `a plain block changes no verdict`() {
    Law.check(Sweep.designs(5_000, small: 100), minimumPercent: 50, enough: 200) { seed in
      let run = try RandomRun(blocks: seed)
      let text = RandomBlocks.text(seed: seed, isWrapped: true)
      let faults = run.plan.faults.map(\.text)
      guard text != run.text else { return .skipped("nothing is wrapped") }
      guard !faults.contains(where: { $0.contains(/[ \/]do[-,}]/) }) else { return .skipped("a fault names a block") }
      guard let before = run.report()?.scenarios[0] else { return .skipped("the run is too long") }
      let wrapped = try RandomRun(seed: seed, design: text, faults: faults)
      let outcomes = [before, try #require(wrapped.report()).scenarios[0]].map { scenario in
        scenario.violated.sorted() + scenario.anomalies.map(\.code.rawValue).sorted()
          + scenario.requests.map(\.result.rawValue)
      }
      wrapped.record(outcomes[0] == outcomes[1] ? [] : ["\(outcomes[0]) became \(outcomes[1])"])
      return .checked
    }
  }

  @Test func `a wait takes exactly one arm`() {
    check(minimumPercent: 20) { event, later, _, graph in
      let signals = graph[event.step].verb.awaitedSignals
      guard signals.count > 1, let arm = Self.arm(takenBy: event, in: graph) else { return nil }
      // A wait begins again if its end was not recorded, or in the next attempt at an activity.
      return later.prefix { $0.step != event.step || $0.action != .began }.filter { next in
        if next.step == event.step { return Self.arm(takenBy: next, in: graph).map { $0 != arm } ?? false }
        let block = graph.blocks(around: next.step).first { $0.owner == event.step }
        return next.action == .began && !graph.isCompensation(next.step) && block.map { $0.name != arm } ?? false
      }
    }
  }

  @Test func `no step of a block begins after its deadline`() {
    check(minimumPercent: 8, unless: [.skew, .hold]) { event, later, history, graph in
      guard event.action == .began, graph[event.step].verb.isBlock, let within = graph[event.step].within else {
        return nil
      }
      let runsOnce = history.isDurable && Self.isJournaled(event.step, in: graph)
      let execution = later.prefix { runsOnce || $0.step != event.step || $0.action != .began }
      let steps = execution.filter { $0.action == .began && graph.bodies(around: $0.step).contains(event.step) }
      // The deadline is set, and journaled, by the time that the first step begins.
      return steps.first.map { first in steps.filter { $0.time - first.time > within } }
    }
  }

  @Test func `a finished activity of a durable run never runs again`() {
    check(minimumPercent: 4) { event, later, history, graph in
      guard history.isDurable, event.action == .ended, graph[event.step].verb.isActivity,
        Self.isJournaled(event.step, in: graph)
      else { return nil }
      return later.filter { next in
        next.action == .began && (next.step == event.step || graph.bodies(around: next.step).contains(event.step))
      }
    }
  }

  @Test func `a replaced run begins no forward step`() {
    check(minimumPercent: 3) { event, later, _, graph in
      event.action == .replaced ? later.filter { $0.action == .began && !graph.isCompensation($0.step) } : nil
    }
  }

  @Test func `no replay loses its way when all is recorded`() {
    Law.check(Self.seeds, minimumPercent: 8, enough: 300) { seed in
      let run = try RandomRun(blocks: seed)
      guard !run.plan.faults.contains(where: { $0.kind.keyword == .deploy }) else {
        return .skipped("the code changes")
      }
      // LangGraph repeats the steps before a wait, and a call can then get another answer.
      let hasUnrecordedCall = run.graph.steps.contains {
        $0.verb.callee != nil && !$0.verb.arms.isEmpty && !$0.isRecorded
      }
      if hasUnrecordedCall, run.text.contains("langgraph") { return .skipped("an answer is not recorded") }
      guard let trace = RunTrace(run) else { return .skipped("the run is too long") }
      var hasReplayed = false
      var problems: [String] = []
      for case .observed(.work(let event), _, _) in trace.entries {
        if case .replayed = event { hasReplayed = true }
        if case .failed(_, _, .mismatched) = event { problems.append("the replay left its journal") }
      }
      withKnownIssue("LangGraph repeats a read before a wait, finds the run's own write, and skips a recorded block") {
        run.record(problems)
      } when: {
        [3_150, 3_498].contains(seed)
      }
      return hasReplayed ? .checked : .skipped("nothing is replayed")
    }
  }

  /// - Parameter breaches: gets each event with the later ones of its item, and returns those that break the law. It
  ///   returns nil if the law says nothing about the event.
  private func check(
    minimumPercent: Int, unless excluded: [FaultKeyword] = [],
    breaches: (WorkHistory.Event, [WorkHistory.Event], WorkHistory, Graph) -> [WorkHistory.Event]?
  ) {
    Law.check(Self.seeds, minimumPercent: minimumPercent, enough: 300) { seed in
      let run = try RandomRun(blocks: seed)
      if run.plan.faults.contains(where: { excluded.contains($0.kind.keyword) }) { return .skipped("a clock is off") }
      guard let trace = RunTrace(run) else { return .skipped("the run is too long") }
      let graph = trace.design.graph
      let found = WorkHistory.all(in: trace).flatMap { history in
        history.events.enumerated().compactMap { position, event in
          breaches(event, history.events[(position + 1)...].filter(event.sharesItem), history, graph)
        }
      }
      run.record(found.joined().prefix(1).map { "\($0.action) \(graph[$0.step].label) at \($0.time)" })
      return found.isEmpty ? .skipped("it does not apply") : .checked
    }
  }

  /// The key of the arm in the file; nil if the event does not decide one.
  private static func arm(takenBy event: WorkHistory.Event, in graph: Graph) -> String? {
    switch event.action {
    case .timedOut: "else"
    case .took(let name): name.map { graph[$0] } ?? "a signal that never arrived"
    case .control(.branched(let position)): position.map { graph[graph[event.step].verb.arms[$0].name] }
    default: nil
    }
  }

  /// An activity, a transaction and an undo are repeated as a whole.
  private static func isJournaled(_ step: StepID, in graph: Graph) -> Bool {
    graph[step].isRecorded && graph.activity(around: step) == nil && graph.transaction(around: step) == nil
      && !graph.isCompensation(step)
  }
}
