import Primitives
import ProgressGraph
import Results

/// The errors of the unedited design, to tell which ones an edit brings
/// (Tests/Engine/RemediesTests/README.md#no-new-error).
///
/// A failure that its check does not list need not be new: that check may have stopped early, or the edit may only have
/// moved the place at which the work ends. So the failing run is repeated on the unedited design.
final class ErrorBaseline {
  /// What searches of the unedited design have shown.
  var failures: [FailureID]
  private let reruns: Reruns
  private let pace: () -> Pace
  private let lint: () -> [Diagnostic]
  private lazy var findings = lint()

  /// The same missing effect gets one of these codes, by where the work ends.
  private static let codesOfLoss: [AnomalyCode] = [.lost, .partial, .saga]

  /// It is only a warning because no run can show the work that it says is skipped, so it has to count here.
  private static let keyOfSeveralTurns = "HW214"

  /// - Parameter pace: asked during replays. Discard the answers once it has stopped one.
  init(
    _ reruns: Reruns, failures: [FailureID], pace: @escaping () -> Pace,
    findings: @escaping () -> [Diagnostic]
  ) {
    (self.reruns, self.failures, self.pace, lint) = (reruns, failures, pace, findings)
  }

  /// The errors of design rules at a part of which the same rule said nothing before.
  func newFindings(in report: GraphReport) -> [Diagnostic] {
    report.findings.filter { found in
      (found.severity == .error || found.code == Self.keyOfSeveralTurns) && !found.isSuppressed
        && !findings.contains { ($0.code, $0.subject) == (found.code, found.subject) }
    }
  }

  /// - Parameter run: shows the failure in the edited design.
  func isNew(_ failure: FailureID, in run: RunSpecification) -> Bool {
    guard !failures.contains(failure) else { return false }
    guard let before = reruns.damage(of: run, pace: pace)?.violations else {
      return !failures.contains { $0.code == failure.code }
    }
    let alike = Self.codesOfLoss.contains(failure.code) ? Self.codesOfLoss : [failure.code]
    return !before.contains { alike.contains($0.code) }
  }
}
