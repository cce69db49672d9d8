import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Text
import Tracing

/// What the picture of two designs says about the run of one of them.
struct PairWords {
  let design: StackedDesign
  let glyphs: GlyphSet

  private var tally: RunTally { design.tally }

  /// - Parameter isBrief: true to leave out the marks and the counts of zero.
  func counts(at step: Int, isBrief: Bool) -> StyledLine {
    guard let counts = tally.counts(at: step) else {
      return StyledLine(tally.totals.started == 0 ? "no result" : "counted at the end", Style(.muted))
    }
    let rare: [RequestResult] = [.partial, .parked, .undone, .failed].filter { counts[$0] > 0 }
    let results: [RequestResult] = [.done, .refused, .waiting] + rare + [.lost]
    var parts = results.map { result -> (mark: RequestMark, count: Int, word: String) in
      guard result != .waiting else {
        return (.waiting, counts[result], tally.isExact || step >= tally.rest ? "waiting" : "undecided")
      }
      return (result == .done ? .done : .failed, counts[result], result == .partial ? "half done" : result.rawValue)
    }
    parts.append((.doubled, counts.doubled, "doubled"))
    var line = StyledLine()
    for (mark, count, word) in parts where count > 0 || !isBrief {
      if !line.text.isEmpty { line.append(isBrief ? ", " : "  ") }
      let text = isBrief ? "\(count) \(word)" : "\(mark.glyph(glyphs)) \(count) \(word)" + (count < 10 ? " " : "")
      line.append(text, count > 0 ? mark.style : Style(.muted))
    }
    return line
  }

  /// `1 done, 1 doubled; web is told ok after 24ms; charge happens twice`.
  var ending: StyledLine {
    var line = counts(at: .max, isBrief: true)
    if tally.totals.started == 1, let request = tally.reports.first, let caller = request.caller {
      let wait = tally.waits.isEmpty ? "" : " after " + enumerated(tally.waits.map(\.rough), limit: 3)
      switch request.told {
      case .ok: line.append("; \(caller) is told ok\(wait)")
      case .error: line.append("; \(caller) gets an error")
      case .nothing: line.append("; \(caller) gets no answer")
      }
    }
    // The counts have the other anomalies.
    let named = design.anomalies.filter {
      design.isDoubledEffect($0) || [.ooo, .overload, .diverge, .stale, .state].contains($0.code)
    }
    for anomaly in named {
      let subject = anomaly.effect ?? design.graph.name(of: anomaly.place)
      let isOften = anomaly.code == .dup && anomaly.applications > 2
      line.append("; ")
      line.append(
        isOften ? "\(subject) \(anomaly.applications) times" : FailureID(anomaly.code, subject).damage.unquoted,
        Style(anomaly.isViolation ? .bad : .warning, bold: true))
      if isTolerated(anomaly) { line.append(" (tolerated)", Style(.muted)) }
    }
    return line
  }

  /// It explains why a repeated effect can stand under a PASS.
  private func isTolerated(_ anomaly: PlacedAnomaly) -> Bool {
    !anomaly.isViolation && anomaly.effect != nil
      && design.graph.expectations.tolerate.contains {
        $0.anomaly == anomaly.code && $0.under.isEmpty && $0.subject.map { design.graph[$0] } == anomaly.effect
      }
  }
}

extension AppState {
  /// The faults that strike in the run: a clean run proves nothing about one that does not.
  var struckFaults: [String] {
    let all = digest.faults.map { fault in
      let start = fault.start
      guard start.verb == .refusing, let end = fault.end else { return machineNames(start.sentence) }
      return "\(start.actor) is down for \((end.time - start.time).rough)"
    }.withoutRepeats
    return all.count > 3 ? all.prefix(3) + ["and \(all.count - 3) more"] : all
  }
}
