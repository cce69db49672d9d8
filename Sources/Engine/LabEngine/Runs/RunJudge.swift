import MachineContract
import Primitives
import Properties

/// Who judges a run: one judge that remembers all work, or cohorts that forget the finished work of a large load.
enum RunJudge: Sendable {
  case one(WorkJudge)
  case cohorts(Boxed<CohortJudge>)

  /// Folds in some observations of one action, and returns `deepestCalls`.
  @discardableResult @inline(never)
  mutating func observe(_ rows: borrowing Table<ObservedWork>, in range: Range<Int>, at step: RunStep) -> Int {
    switch consume self {
    case .one(var judge):
      judge.observe(rows, in: range, step: step.number, at: step.time)
      self = .one(judge)
    case .cohorts(var cohorts):
      cohorts.wrappedValue.observe(rows, in: range, step: step.number, at: step.time)
      self = .cohorts(cohorts)
    }
    return deepestCalls
  }

  mutating func noteLostMemory(of node: NodeID, on machine: MachineID, step: Int) {
    switch consume self {
    case .one(var judge):
      judge.noteLostMemory(of: node, on: machine, step: step)
      self = .one(judge)
    case .cohorts(var cohorts):
      cohorts.wrappedValue.noteLostMemory(of: node, on: machine, step: step)
      self = .cohorts(cohorts)
    }
  }

  /// - Parameter judgement: the verdict of the first rest, under these facts.
  mutating func beginRecovery(after judgement: Judgement, facts: RunFacts, step: Int) {
    switch consume self {
    case .one(var judge):
      judge.beginRecovery(after: judge.firstRest(judgement, facts: facts, step: step))
      self = .one(judge)
    case .cohorts(var cohorts):
      cohorts.wrappedValue.beginRecovery(facts: facts, step: step)
      self = .cohorts(cohorts)
    }
  }

  func reruns(facts: RunFacts) -> [Rerun] { cohorts?.reruns(facts: facts) ?? whole.reruns(facts: facts) }

  func takeovers(facts: RunFacts) -> [Takeover] { cohorts?.takeovers(facts: facts) ?? whole.takeovers(facts: facts) }

  /// The judge of the whole run. With cohorts, it has seen nothing.
  var whole: WorkJudge {
    switch self {
    case .one(let judge): judge
    case .cohorts(let cohorts): cohorts.wrappedValue.blank
    }
  }

  var cohorts: CohortJudge? { if case .cohorts(let cohorts) = self { cohorts.wrappedValue } else { nil } }

  @inline(__always)
  var deepestCalls: Int {
    switch self {
    case .one(let judge): judge.deepestCalls
    case .cohorts(let cohorts): cohorts.wrappedValue.deepestCalls
    }
  }

  var dependsOnLogs: Bool { cohorts?.dependsOnLogs ?? whole.dependsOnLogs }
  var appliedEffects: UInt64 { cohorts?.appliedEffects ?? whole.appliedEffects }
  var progress: [WorkflowProgress] { cohorts?.progress() ?? whole.progress() }

  func hasComeRound(_ unit: WorkUnit) -> Bool { cohorts?.hasComeRound(unit) ?? whole.hasComeRound(unit) }

  func verdict(settled: Bool, facts: RunFacts) -> Judgement {
    cohorts?.verdict(settled: settled, facts: facts) ?? whole.verdict(settled: settled, facts: facts)
  }
}
