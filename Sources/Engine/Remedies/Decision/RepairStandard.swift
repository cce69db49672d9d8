import CouplingRuns
import Primitives
import ProgressGraph
import Results
import Tracing

/// What every column of a decision card is repaired to.
///
/// A column must add no problem, and neither end of the connection may repeat or lose work. It must also end each
/// problem that another column has ended, which would otherwise look like the price of its kind. The design's other
/// problems stay, so that the columns differ in one decision.
struct RepairStandard {
  private let design: Draft
  private let original: GraphReport
  /// Counts every defect, whether it has to end or not.
  private let strictest: AcceptanceCriteria
  /// The defects of the unchanged design that a column may keep.
  private(set) var spared: [Defect]

  init(for connection: Connection, in design: Draft, checked original: GraphReport) {
    self.design = design
    self.original = original
    strictest = AcceptanceCriteria(ending: { _ in true }, of: design, original)

    let graph = design.graph
    let handlers = [graph[connection.step].handler] + connection.calledHandlers(GraphIndex(graph))
    let effects = handlers.flatMap(graph.allSteps(of:)).compactMap { graph[$0].verb.ownEffect }.map { graph[$0] }
    let channels = connection.channel.map { [graph[$0].name] } ?? []
    let subjects = effects + channels + [graph[connection.from].name, graph[connection.to].name]
    spared = strictest.defects(in: original, isWhole: true).filter { defect in
      let repeatsOrLoses = [.dup, .lost].contains(AnomalyCode(rawValue: defect.code))
      return !(repeatsOrLoses && subjects.contains(defect.subject))
    }
  }

  var criteria: AcceptanceCriteria {
    AcceptanceCriteria(ending: { !spared.contains(where: $0.isSame) }, of: design, original)
  }

  /// Demands of all columns what this one has achieved.
  mutating func raise(to trial: CheckTrial) {
    guard !trial.report.isOpen else { return }
    let kept = strictest.defects(in: trial.report, isWhole: true)
    spared.removeAll { !kept.contains(where: $0.isSame) }
  }

  /// What a fully checked draft lacks. Its own `defects` are those of the standard at the time of its check.
  func defects(of trial: CheckTrial) -> [Defect] {
    criteria.defects(in: trial.report, isWhole: true) + trial.defects.filter { $0.source == .harm }
  }

  /// The defects without the warnings.
  func failures(of trial: CheckTrial) -> [Defect] {
    let errors = trial.report.provenProblems.flatMap { [$0] + $0.merged }
    return defects(of: trial).filter { defect in
      defect.source != .finding || errors.contains { $0.code == defect.code && $0.subject == defect.subject }
    }
  }
}

extension Defect {
  /// Unlike `identity`, it tells apart two findings of one rule at one node.
  func isSame(as other: Defect) -> Bool { identity == other.identity && names.first == other.names.first }
}
