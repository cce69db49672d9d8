import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// The errors of the unedited design, to tell which ones an edit brings
/// (Tests/Engine/RemediesTests/README.md#no-new-error).
///
/// A failure that its check does not list need not be new: that check may have stopped early, or the edit may only have
/// moved the place at which the work ends. So the failing run is repeated on the unedited design.
final class ErrorBaseline {
  /// What searches of the unedited design have shown.
  var failures: [FailureID]
  private let graph: Graph
  private let options: RunOptions
  private let pace: () -> Pace
  private let lint: () -> [Diagnostic]
  private lazy var findings = lint()
  private lazy var deployment = Deployment(graph, logs: options.logs.deployed)
  /// What a run breaks in the unedited design; nil if that cannot have the run. For lookup only.
  private var replayed: [RunSpecification.Key: [FailureID]?] = [:]

  /// The same missing effect gets one of these codes, by where the work ends.
  private static let codesOfLoss: [AnomalyCode] = [.lost, .partial, .saga]

  /// It is only a warning because no run can show the work that it says is skipped, so it has to count here.
  private static let keyOfSeveralTurns = "HW214"

  /// - Parameter pace: asked during replays. Discard the answers once it has stopped one.
  init(
    of graph: Graph, _ options: RunOptions, failures: [FailureID], pace: @escaping () -> Pace,
    findings: @escaping () -> [Diagnostic]
  ) {
    (self.graph, self.options, self.failures, self.pace, lint) = (graph, options, failures, pace, findings)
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
    guard let before = broken(in: run) else { return !failures.contains { $0.code == failure.code } }
    let alike = Self.codesOfLoss.contains(failure.code) ? Self.codesOfLoss : [failure.code]
    return !before.contains { alike.contains($0.code) }
  }

  private func broken(in run: RunSpecification) -> [FailureID]? {
    if let known = replayed[run.key] { return known }
    let judgement = FailingRun(run, in: deployment.graph, options).judgement(on: deployment, pace: pace)
    let found = judgement?.violations.map { FailureID($0.cause, in: deployment.graph) }
    replayed[run.key] = .some(found)
    return found
  }
}
