import Primitives
package import ProgressGraph
public import Properties

/// Why a violated expectation does not fail a run or a check.
public struct ExcuseReport: Equatable, Codable, Sendable {
  public let expectation: String
  /// Nil where the violation stands, and a scenario's `outcome` lists its code.
  public let kind: Excuse.Kind?
  /// A clause: "`shop` retries a failing step forever".
  public let reason: String
}

extension ExcuseReport {
  package init(_ violation: ExcusedViolation, in graph: Graph) {
    self.init(
      expectation: violation.expectation.name(in: graph), kind: violation.excuse.kind,
      reason: violation.excuse.text(in: graph))
  }
}

/// An excuse, with a run in which it applied.
public struct ExcusedRun: Equatable, Codable, Sendable {
  public let excuse: ExcuseReport
  public let run: RunSpecification

  package init(_ excuse: ExcuseReport, in run: RunSpecification) {
    self.excuse = excuse
    self.run = run
  }
}

extension GraphReport {
  /// Everything that was excused, once per expectation and kind of excuse, with the mildest cause first.
  public var excused: [ExcusedRun] {
    var all = (search?.excused ?? []) + excusedByOutcomes
    all += scenarios.flatMap { run in run.excuses.map { ExcusedRun($0, in: RunSpecification(run)) } }
    // An imported design drops the expectations that rest on guesses.
    let stated = Set(expectations.map(\.name))
    return all.filter { isOnPlatform != true || stated.contains($0.excuse.expectation) }
      .sorted { $0.run.faults.cause < $1.run.faults.cause }
      .grouped { [$0.excuse.expectation, $0.excuse.kind?.rawValue ?? $0.excuse.reason] }.map { $0[0] }
  }

  private var excusedByOutcomes: [ExcusedRun] {
    func excuse(_ names: [String], _ codes: [AnomalyCode], by scenario: String, in run: RunSpecification)
      -> [ExcusedRun]
    {
      let reason = "scenario \(scenario) has `outcome: [\(codes.map(\.rawValue).joined(separator: ", "))]`"
      return names.map {
        ExcusedRun(ExcuseReport(expectation: $0, kind: nil, reason: reason), in: run)
      }
    }
    return problems.filter { $0.suppression == .declared }.flatMap { problem -> [ExcusedRun] in
      let code = problem.witness?.violation.code
      let declaring = problem.scenario ?? scenarios.first { $0.expected?.contains { $0 == code } == true }
      guard let declaring, let run = problem.run else { return [] }
      return excuse(problem.expectations, declaring.expected ?? [], by: declaring.name, in: run)
    }
  }
}
