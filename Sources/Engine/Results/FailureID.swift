public import ProgressGraph
package import Properties

/// Identifies all anomalies with one code and subject, by name, so that runs and designs can be compared.
public struct FailureID: Hashable, Codable, Sendable {
  public let code: AnomalyCode
  /// As reports print it, and baselines store it.
  public let subject: String
  /// The effects, rows, node or channel in `subject`. They follow from it, and so are not compared.
  public let members: [String]

  public init(_ code: AnomalyCode, _ subject: String, members: [String]? = nil) {
    self.code = code
    self.subject = subject
    self.members = members ?? [subject]
  }

  package init(_ anomaly: Anomaly, in graph: Graph) {
    self.init(anomaly.code, anomaly.subject.name(in: graph), members: anomaly.subject.members(in: graph))
  }

  package init(_ cause: ViolationCause, in graph: Graph) {
    switch cause {
    case .anomaly(let anomaly): self.init(anomaly, in: graph)
    case .failure(let failure): self.init(failure.code, failure.subject.map { graph[$0].name } ?? graph.name)
    }
  }

  /// The first violation of a run; nil if it has none.
  package init?(_ judgement: Judgement, in graph: Graph) {
    guard let violation = judgement.violations.first else { return nil }
    self.init(violation.cause, in: graph)
  }

  /// True if it breaks an expectation in this run. Missing work without an anomaly counts wherever it ends.
  package func isShown(by judgement: Judgement, in graph: Graph) -> Bool {
    judgement.violations.contains { $0.cause.failure?.code == code || FailureID($0.cause, in: graph) == self }
  }

  public static func == (left: Self, right: Self) -> Bool { left.code == right.code && left.subject == right.subject }

  public func hash(into hasher: inout Hasher) {
    hasher.combine(code)
    hasher.combine(subject)
  }
}

extension AnomalyReport {
  public var failure: FailureID { FailureID(code, subject, members: account?.members) }
}

extension ViolationReport {
  public var failure: FailureID { FailureID(code, subject, members: account?.members) }
}
