import Primitives
import ProgressGraph
import Properties

/// Finds accepted work that one short fault or the expiry of a row loses, although the run breaks no expectation.
enum QuietLoss {
  static func requests(in run: SearchTally.Run, of graph: Graph, hasShortFault: Bool) -> [RequestGroup] {
    var lost = run.judgement.requests.filter { group in
      guard hasShortFault || group.expiredRow != nil else { return false }
      let request = group.outcome
      let isLoss = request.result == .lost || request.result == .partial && request.circumstance == nil
      return request.isOwed && isLoss && !missesOnlyOptionalEffects(request, in: graph)
        && !isLeftToNextSweep(request, in: graph)
    }
    guard !lost.isEmpty, run.judgement.expectations.allSatisfy(\.holds), !graph.declares(.lost) else { return [] }
    // A jump of a clock is no outage, but a far one ends a wait as a long outage does.
    if run.faults.contains(where: { $0.kind.addedDelay > FaultCondition.longestShortFault }) {
      lost.removeAll { $0.expiredRow == nil }
    }
    let conditions = FaultCondition.all(of: run.faults.map(\.kind))
    let tolerances = graph.expectations.tolerate.filter { $0.applies(under: conditions) }
    return lost.filter { group in
      let codes: [AnomalyCode] = group.outcome.result == .lost ? [.lost] : [.lost, .partial, .saga]
      let isAccepted = run.judgement.anomalies.contains {
        $0.root == group.root && codes.contains($0.code) && ($0.tolerance != nil || graph.declares($0.code))
      }
      // An ignored error leaves no anomaly that a tolerance could mark.
      let subjects = tolerances.filter { codes.contains(where: $0.covers) }.map(\.subject)
      return !isAccepted && !covers(subjects, group.outcome, in: graph)
    }
  }

  /// A sweep that has changed nothing, or has only rows left to write, leaves them to its next firing.
  private static func isLeftToNextSweep(_ request: RequestOutcome, in graph: Graph) -> Bool {
    guard let holder = request.holder,
      graph[holder].isVisit || graph.steps.contains(where: { $0.handler == holder && $0.row?.visit != nil })
    else { return false }
    return request.result == .lost || request.missing.allSatisfy { name in graph.rows.contains { $0.name == name } }
  }

  /// A result counts an optional effect as missing if the request has no other, but the file accepts that loss.
  private static func missesOnlyOptionalEffects(_ request: RequestOutcome, in graph: Graph) -> Bool {
    !request.missing.isEmpty && request.missing.allSatisfy(graph.expectations.optional.contains)
  }

  private static func covers(_ subjects: [NameID?], _ request: RequestOutcome, in graph: Graph) -> Bool {
    if !request.missing.isEmpty, request.missing.allSatisfy({ subjects.contains($0) }) { return true }
    let places = request.holder.map { holder in
      [graph[graph[holder].node].name, graph.title(of: holder)] + graph[holder].channels.map { graph[$0].name }
    }
    return subjects.contains { subject in subject.map { places?.contains(graph[$0]) == true } ?? true }
  }
}
