import CouplingAnalysis
import LabEngine
import LogBench
import LogStories
import Primitives
import ProgressGraph
import Stepping

/// The anatomy and the responsibility boundaries as lines of text, for a lesson without a screen.
extension LessonPlay {
  /// Of the learner's design or log, and of the one that the step puts beside it.
  public func lines(for view: View, in practice: Practice) -> [String] {
    let other = step.beside.flatMap { name in
      lesson.design(named: name).map { Lab.load($0.bytes, file: name) }
        ?? BenchKind(rawValue: name).flatMap { BenchRecipe(timed: $0).loaded }
    }
    return [practice, other.flatMap { Practice($0) }].compactMap(\.self).flatMap {
      view == .anatomy ? $0.anatomy : $0.boundaries
    }
  }
}

extension Practice {
  fileprivate var anatomy: [String] {
    guard let log = session.moment.logs.first, let anatomy = log.anatomy else { return [] }
    return [log.runs] + LogAnatomy.Job.allCases.map { "  \($0.rawValue) - \(anatomy.words(for: $0))" }
      + anatomy.append.map { "  \($0.from) sends the \($0.cargo.rawValue) to \($0.to)" }
  }

  fileprivate var boundaries: [String] {
    let graph = session.graph
    return [graph.name]
      + (coupling?.responsibilities ?? []).map { "  boundary: " + $0.map { graph[$0].name }.joined(separator: ", ") }
  }
}
