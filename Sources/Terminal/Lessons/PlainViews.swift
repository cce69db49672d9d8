import CouplingAnalysis
import LabEngine
import LogBench
import LogStories
import Primitives
import ProgressGraph
import Reporting
import Stepping
import Tracing

/// The anatomy, the responsibility boundaries and the runs of two logs as text, for a lesson without a screen.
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

  /// What the log beside the learner's does under the same fault, and how both fare. Empty until the run has ended.
  public func comparison(in practice: Practice) -> [String] {
    let own = practice.session
    guard practice.isOnLog, own.moment.step == own.history.tip,
      let kind = step.beside.flatMap(BenchKind.init(spelled:)),
      var other = BenchRecipe(timed: kind).loaded.flatMap({ Practice($0, practice.options) })?.session
    else { return [] }
    do { try other.mirror(own) } catch { return ["\(kind.rawValue) is not run, because \(error.message)"] }
    let outcomes = [own, other].map { session in
      let outage = session.history.logStory.outages.first
      let writes = outage.map { $0.end.map { "resume after \($0.after.rough)" } ?? "do not resume by themselves" }
      return "\(session.moment.logs[0].runs): writes \(writes ?? "go on")"
    }
    return ["The same in \(kind.rawValue):"]
      + other.history.logStory.moments.map { "  s\($0.step) \($0.event.sentence)" }
      + outcomes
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
