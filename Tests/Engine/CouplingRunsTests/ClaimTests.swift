import CouplingAnalysis
import CouplingRuns
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// Method: the run behind each claim is repeated from the text of its fault, and the claim is compared with its trace,
/// which the study never reads.
@Suite struct ClaimTests {
  private let options = RunOptions(logs: .ideal)

  @Test func `no claim about a random design contradicts its run`() {
    Law.check(Sweep.seeds(500, small: 3), minimumPercent: 80, enough: 11) { seed in
      try checkClaims(seed.isMultiple(of: 2) ? RandomCalls.text(seed: seed) : RandomWorkflow.branchingText(seed: seed))
    }
  }

  @Test func `no claim about the library contradicts its run`() {
    #expect(Library.names.count > 100)
    Law.check(Library.measuredSample, minimumPercent: 90) { try checkClaims(Library.text($0)) }
  }

  @Test(arguments: Library.estimated) func `a design that the laws leave out has only estimates`(name: String) throws {
    #expect(try checkClaims(Library.text(name)) != .checked)
  }

  @Test func `the formula of the blast radius agrees with the outages`() {
    Law.check(Sweep.seeds(500), minimumPercent: 100, enough: 20) { try checkBlastRadius(RandomCalls.text(seed: $0)) }
  }

  private func checkBlastRadius(_ text: String) throws -> Law.Outcome {
    let graph = try load(text).graph
    let study = CouplingStudy(measuring: graph, options)
    let formulas = CouplingReport(graph)
    for node in graph.nodeIDs.dropFirst() {
      #expect(study.isMeasured(.node(node)))
      #expect(
        formulas.blast.failing(with: node) == study.report.blast.failing(with: node), "\(graph[node].name)\n\(text)")
    }
    return .checked
  }

  private func checkClaims(_ text: String) throws -> Law.Outcome {
    let (loaded, graph) = try load(text)
    let study = CouplingStudy(measuring: graph, options)
    var runs: [(plan: RunPlan, report: ScenarioReport)] = []
    func run(_ witness: Witness, hasFault: Bool = true) throws -> ScenarioReport {
      var plan = hasFault ? witness.plan : witness.baseline
      guard
        case .plan(let read) = Lab.plan(loaded, scenario: nil, faults: plan.faults.map(\.text), as: "")
      else { throw UnreadableFault(text: plan.faults[0].text) }
      plan.faults = read.faults
      plan.name = ""
      if let known = runs.first(where: { $0.plan == plan }) { return known.report }
      var report = Lab.run(loaded, plan, options).scenarios[0]
      // A claim is about the outage, and not about what an operator does afterwards.
      report.trace = Array(report.trace.prefix { $0.verb != .recoveryBegan })
      runs.append((plan, report))
      return report
    }
    for place in graph.outagePlaces {
      for (node, claim) in OutageLength.allCases.flatMap({ zip(graph.nodeIDs, study.impacts(of: place, $0)) }) {
        guard let witness = claim.witness else { continue }
        let events = try [run(witness), run(witness, hasFault: false)].map {
          $0.trace.filter { $0.place == .node(node) }
        }
        // Retries repeat other work of the node, so missing work is told by the steps that requested it.
        let requests = try [run(witness), run(witness, hasFault: false)].map { report in
          Set(
            report.trace.filter { $0.verb == .began && $0.place == .node(node) }.map {
              $0.cause.flatMap { report.trace[$0].site }
            })
        }
        let shows =
          shows(claim.impact, events[0], healthy: events[1])
          || claim.impact == .starved && !requests[1].isSubset(of: requests[0])
        #expect(
          shows,
          "\(graph[node].name) \(claim.impact) \(witness.plan.faults[0].text) \(witness.plan.choices.text)\n\(text)")
      }
      guard case .node(let node) = place, let witness = study.retry(of: node).witness else { continue }
      let repeated = try [run(witness), run(witness, hasFault: false)].map { $0.anomalies.filter { $0.code == .dup } }
      let claim = study.retry(of: node)
      let callees = graph.steps.filter { graph[$0.handler].node == node }.compactMap(\.verb.callee).map {
        graph[$0].node
      }
      let workers = ([node] + callees).map { graph[$0].name }
      let effects = graph.steps.compactMap(\.verb.ownEffect).map { graph[$0] }
      let own = repeated.map { $0.count { effects.contains($0.subject) && workers.contains($0.account?.worker ?? "") } }
      let holds =
        claim.verdict == .safe ? own[0] <= own[1] : claim.effects.allSatisfy(repeated[0].map(\.subject).contains)
      #expect(holds, "\(graph[node].name) \(claim.words) \(witness.plan.faults[0].text)\n\(text)")
      for other in claim.otherEffects {
        #expect(try run(other.witness).anomalies.contains { $0.code == .dup && $0.subject == other.name }, "\(text)")
      }
    }
    return runs.isEmpty ? .skipped("every claim is an estimate") : .checked
  }

  private func shows(_ impact: Impact, _ events: [TraceEvent], healthy: [TraceEvent]) -> Bool {
    func has(_ verbs: TraceEvent.Verb...) -> Bool { events.contains { verbs.contains($0.verb) } }
    func more(_ verbs: TraceEvent.Verb...) -> Int {
      events.count { verbs.contains($0.verb) } - healthy.count { verbs.contains($0.verb) }
    }
    let isLate =
      zip(events, healthy).contains { $0.time - $1.time > .seconds(4) }
      || (events.last?.time ?? .start) - (healthy.last?.time ?? .start) > .seconds(4)
    return switch impact {
    case .fails, .compensates: has(.failed, .gaveUp, .suspended, .timedOut)
    case .degraded: has(.gaveUp, .timedOut)
    case .waits, .behind: isLate || more(.failed, .retrying) > 0 || events.count < healthy.count
    // A sweep fires more often after an outage, so a missed firing need not lower the count.
    case .starved: more(.began) < 0 || healthy.contains { own in !events.contains { $0.root == own.root } }
    case .unaffected: more(.began) >= 0 && (more(.failed) <= 0 || healthy.contains { $0.verb == .failed })
    }
  }

  private struct UnreadableFault: Error { let text: String }
}
