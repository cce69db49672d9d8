package import Checking
import GraphFile
import Primitives
import ProgressGraph
package import Results

/// The words of an entry for an editor, which shows each at its own place.
extension ReportEntry {
  /// A clause about a place; nil stands for that of the entry.
  package typealias Remark = (span: SourceSpan?, words: String)

  /// Its heading, and then what to do.
  package var editorLines: [String] { [heading] + lead.helpLines }

  /// The further places with the same mistake.
  package var remarksOnOtherPlaces: [Remark] { otherPlaces.map { ($0.span, words(on: $0.problem)) } }

  /// The lines of its story, each at the step or the part that acts. Empty unless its run is traced.
  package var locatedStory: [Remark] {
    guard let anomaly = lead.shownViolation?.anomaly ?? lead.undeclared else { return [] }
    let trace = lead.witness?.violation.trace ?? lead.trace
    return Story(of: anomaly, in: trace).lines.map { line in
      let event = trace.first { $0.site == line.site && (line.site != nil || $0.place == line.place) }
      return (line.kind == .anomaly ? nil : event?.span, line.text)
    }
  }
}

extension Report {
  /// What its checks have left undone, as the format `concise` says it.
  package var unfinishedChecks: [Diagnostic] {
    shortfalls.map { Diagnostic(code: $0.code, severity: $0.severity, message: $0.words) }
  }
}
