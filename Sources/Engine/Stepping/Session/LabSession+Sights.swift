import GraphFile
import GraphNodes
import LabEngine
import Primitives
public import ProgressGraph
import Properties
public import Results
import Tracing

/// What somebody who judges a session asks of the step that is looked at.
extension LabSession {
  /// The anomalies of this branch that can be seen by now, sorted by code, then subject, then key. At its end: all.
  public var anomalies: [AnomalyReport] {
    let isOver = moment.step == history.tip
    let all = branches[point.branch].judgement.anomalies.filter { isOver || $0.step <= moment.step }
    return all.map { $0.report(in: deployment.graph) }
  }

  /// Reads a fault that is written as in a graph file. One that names no point strikes now.
  public func fault(written text: String) throws(FaultMistake) -> Fault {
    switch GraphReader.decodeFault(text, in: deployment.graph) {
    case .success(let fault): return fault
    case .failure(let mistakes):
      let hasNoPoint = mistakes.diagnostics.contains { $0.code == DiagnosticCode.faultPoint.rawValue }
      guard hasNoPoint, text.hasSuffix("}") else { throw FaultMistake(mistakes) }
    }
    let now = (moment.time - .start).written
    let pointed = "\(text.dropLast()), at: \(now)}"
    switch GraphReader.decodeFault(pointed, in: deployment.graph) {
    case .success(var fault):
      // A file writes no microseconds, and a fault half a millisecond later breaks another run.
      (fault.point, fault.text) = (.at(moment.time), pointed)
      return fault
    case .failure(let mistakes): throw FaultMistake(mistakes)
    }
  }
}

extension FaultMistake {
  fileprivate init(_ mistakes: FaultMistakes) {
    let first = mistakes.diagnostics.first
    self.init(message: (first?.message ?? "this is not a fault") + (first?.hint.map { "; \($0)" } ?? ""))
    guard let span = first?.span, span.line == 1, span.endLine == 1 else { return }
    place = span.column - 1..<max(span.column, span.endColumn - 1)
  }
}

extension LabHistory {
  /// The nearest step after this one, or before it, with an event that matters, or at which a branch leaves this one or
  /// this one left another.
  public func notableStep(after isAfter: Bool, _ step: Int) -> Int? {
    let forks = listed.compactMap { branches[$0].origin }.filter { $0.branch == current }.map(\.step)
    let own = branches[current].origin.map { [$0.step] } ?? []
    let steps = forks + own + [events.notableStep(after: isAfter, step)].compactMap { $0 }
    return isAfter ? steps.filter { $0 > step }.min() : steps.filter { $0 < step }.max()
  }
}
