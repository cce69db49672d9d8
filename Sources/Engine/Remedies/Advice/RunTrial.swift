import DesignRules
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Tracing

/// The result of one run of an edited design.
struct RunTrial: Trial {
  enum Problem: Hashable {
    /// An anomaly of the original run that the edits were meant to remove, and that is still there.
    case symptom(FailureID)
    /// An anomaly that the edits introduced, or that now affects more triggers than in the original run.
    case sideEffect(FailureID)
    /// The edits violate an expectation that the original design met, or make more durable workflows give up.
    case regression
    /// By position in `RunGoal.findings`.
    case finding(Int)
    /// An error of a design rule that the edits have brought.
    case newFinding(code: String, subject: String)
  }

  let draft: Draft
  private(set) var problems: [Problem] = []
  /// The findings that are left, for `compare`.
  var findings: [Int] = []
  /// The errors of design rules that the edits have brought, for `compare`.
  var newFindings: [Diagnostic] = []
  /// How many of its requests get an error.
  let refusals: Int
  /// Empty until a search of every fault has shown any.
  var disabledSteps: [BehaviorChange] = []
  /// What a search of faults has shown in this design, whether or not the edits were meant to end it.
  var searchedFailures: [FailureID] = []
  /// What the edits add under other faults.
  private var harms: [FailureID] = []
  let faults: [Fault]
  private var traces: [LazyTrace]
  /// The run's distinct pairs of anomaly code and subject, in report order.
  private(set) var symptoms: [FailureID] = []
  /// The run's anomalies, grouped by code and subject. For look-up only.
  private(set) var anomalies: [FailureID: [Anomaly]] = [:]
  private let violated: Set<String>
  private let unstruck: Set<String>
  private let parksOnlyPoison: Bool
  /// If this is false, `abandonedRuns` needs no trace.
  private var mayHaveDurableFailure: Bool

  /// - Parameters:
  ///   - run: a finished run.
  ///   - countsExcused: false to see only what breaks an expectation, as an entry of a check does.
  ///   - record: gives the trace of the run. It is called at most once, and for most trials never.
  init(
    _ run: Execution, _ judgement: Judgement, of draft: Draft, countsExcused: Bool = true,
    record: @escaping () -> [TraceEvent]
  ) {
    let trace = LazyTrace(record)
    let (graph, deployed) = (draft.graph, run.deployment.graph)
    (self.draft, faults, traces) = (draft, run.faults, [trace])
    violated = Set(judgement.expectations.filter { !$0.holds }.map { $0.expectation.name(in: deployed) })
    // Ignore `hold` faults that never fired: a lock can keep work from reaching one, and all orders are tried anyway.
    // With `busy: wait`, no order lets a second start meet the open run.
    let needsNoHolds = graph.hasRows || draft.changes.contains { $0.kind == .busy }
    unstruck = Set(run.unstruck.filter { !$0.kind.isHold || !needsNoHolds }.map(\.text))
    refusals = judgement.requests.filter { $0.outcome.told == .error }.reduce(0) { $0 + $1.count }
    mayHaveDurableFailure = run.mayHaveDurableFailure
    let parked = Set(judgement.anomalies.filter { $0.code == .parked }.map(\.root))
    let hasPoison = run.faults.contains(where: \.kind.isPoison)
    parksOnlyPoison = parked.isEmpty || hasPoison && parked.count <= trace.index.count(of: [.poisoned])
    let violations = Set(judgement.violations.map { FailureID($0.cause, in: deployed) })
    for anomaly in judgement.anomalies {
      let symptom = FailureID(anomaly, in: deployed)
      // Parking work that could succeed is no remedy.
      guard countsExcused || violations.contains(symptom) || anomaly.code == .parked && run.faults.isEmpty else {
        continue
      }
      if anomalies[symptom] == nil { symptoms.append(symptom) }
      anomalies[symptom, default: []].append(anomaly)
    }
    // Under `must_complete`, a trigger that ends in an error reply is a violation, so list it as LOST work.
    for failure in judgement.violations.compactMap(\.cause.failure) {
      let refusal = FailureID(.failure(failure), in: deployed)
      if !symptoms.contains(refusal) { symptoms.append(refusal) }
    }
  }

  var trace: TraceIndex { traces.count == 1 ? traces[0].index : TraceIndex(traces.flatMap(\.events)) }

  /// Adds those `wanted` anomalies that appear only in `other`, a different interleaving of this run, with its trace.
  mutating func include(_ wanted: [FailureID], from other: RunTrial) {
    let shown = other.symptoms.filter { wanted.contains($0) && !symptoms.contains($0) }
    guard !shown.isEmpty else { return }
    symptoms += shown
    traces += other.traces
    mayHaveDurableFailure = mayHaveDurableFailure || other.mayHaveDurableFailure
    for symptom in shown { anomalies[symptom] = other.anomalies[symptom] }
  }

  mutating func include(harm: FailureID, record: @escaping () -> [TraceEvent]) {
    harms.append(harm)
    traces.append(LazyTrace(record))
  }

  /// The run's anomalies, except the dead-lettering of a trigger that always fails, which no design can avoid.
  var avoidable: [FailureID] { symptoms.filter { $0.code != .parked || !parksOnlyPoison } }

  mutating func compare(with original: RunTrial, removing wanted: [FailureID]) {
    let isWorse = !violated.isSubset(of: original.violated) || abandonedRuns > original.abandonedRuns
    let added = (avoidable.filter { count(of: $0) > original.count(of: $0) } + harms).withoutRepeats
    problems =
      wanted.filter(avoidable.contains).map(Problem.symptom) + added.map(Problem.sideEffect)
      + (isWorse && added.isEmpty ? [.regression] : [])
    problems += findings.map(Problem.finding) + newFindings.map { .newFinding(code: $0.code, subject: $0.subject) }
  }

  /// The anomalies that are still to be removed: those left from the original run, and those that the edits caused.
  var open: [FailureID] {
    problems.compactMap {
      switch $0 {
      case .symptom(let symptom), .sideEffect(let symptom): symptom
      case .regression, .finding, .newFinding: nil
      }
    }.withoutRepeats
  }

  var hasSideEffects: Bool {
    problems.contains {
      switch $0 {
      case .sideEffect, .regression, .newFinding: true
      case .symptom, .finding: false
      }
    }
  }

  /// True if every fault that fired in the original run fires here too. An edit that only dodges a fault is no fix.
  func meetsFaults(of original: RunTrial) -> Bool { unstruck.isSubset(of: original.unstruck) }

  var meetsAllFaults: Bool { unstruck.isEmpty }

  /// The number of durable workflows that gave up. An edit that raises it is no fix, even if no anomaly results.
  private var abandonedRuns: Int {
    guard mayHaveDurableFailure else { return 0 }
    let trace = trace
    guard !trace.hasCompensation else { return 0 }
    return trace.count(of: [.failed]) { event in
      guard event.detail != .failure(.terminal), event.detail != .failure(.cancelled),
        case .node(let node) = event.place
      else {
        return false
      }
      return draft.graph[node].work == .durable && draft.graph[node].acknowledgement != .end
    }
  }

  private func count(of symptom: FailureID) -> Int {
    anomalies[symptom]?.count ?? (symptoms.contains(symptom) ? 1 : 0)
  }
}

/// A trace that is recorded on first use, because a run without one is about twice as fast.
private final class LazyTrace {
  private let record: () -> [TraceEvent]
  lazy var events = record()
  lazy var index = TraceIndex(events)

  init(_ record: @escaping () -> [TraceEvent]) { self.record = record }
}
