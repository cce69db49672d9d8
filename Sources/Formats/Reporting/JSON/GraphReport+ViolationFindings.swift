import ProgressGraph
import Results

extension GraphReport {
  /// The violated expectations of an imported design in the form of findings, so that a tool which annotates templates
  /// needs only one list. They stay out of `findings` itself, or every count and format would have them twice.
  var violationFindings: [Diagnostic] {
    guard isOnPlatform == true else { return [] }
    return (search?.violations ?? []).enumerated().compactMap { position, violation in
      let code = violation.code.rawValue
      let isListed = findings.contains { $0.code == code && $0.shownBy == position && $0.severity == .error }
      guard violation.isEvidence != true, !isListed else { return nil }
      var finding = Diagnostic(
        code: code, severity: .error, subject: violation.subject, message: violation.complaint,
        span: violation.span ?? .fileStart)
      finding.because = violation.isDeclared ? "declared by the file" : nil
      (finding.isKnown, finding.shownBy) = (violation.isKnown, position)
      return finding
    }
  }
}
