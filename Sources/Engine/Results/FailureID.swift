public import ProgressGraph
package import Properties

/// Identifies all anomalies with one code and subject, by name, so that runs and designs can be compared.
public struct FailureID: Hashable, Codable, Sendable {
  /// An effect, or a row in one of some states.
  public struct Term: Hashable, Codable, Sendable {
    public let name: String
    /// Empty for an effect.
    public let states: [String]

    package init(_ name: String, states: [String] = []) { (self.name, self.states) = (name, states) }
  }

  public let code: AnomalyCode
  /// As reports print it, and baselines store it.
  public let subject: String
  /// The effects, rows, node or channel in `subject`. They follow from it, and so are not compared.
  public let members: [String]
  /// The row in `subject` with its state, or the condition and the consequence of an implication; otherwise nil.
  public let terms: [Term]?

  public init(_ code: AnomalyCode, _ subject: String, members: [String]? = nil, terms: [Term]? = nil) {
    self.code = code
    self.subject = subject
    self.members = members ?? [subject]
    self.terms = terms
  }

  package init(_ anomaly: Anomaly, in graph: Graph) {
    let subject = anomaly.subject
    self.init(
      anomaly.code, subject.name(in: graph), members: subject.members(in: graph), terms: subject.terms(in: graph))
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

extension AnomalySubject {
  package func terms(in graph: Graph) -> [FailureID.Term]? {
    func named(_ term: Expectations.Term) -> FailureID.Term {
      guard case .row(let row, let states) = term else { return FailureID.Term(graph[graph.name(in: term)]) }
      return FailureID.Term(graph[graph.rows[row].name], states: states.map { graph.rows[row].name(of: $0) })
    }
    return switch self {
    case .effect, .group, .exclusion, .node, .channel: nil
    case .row(let row, let state): [named(.row(row, [state]))]
    case .implication(let position): graph.expectations.implies[position].terms.map(named)
    }
  }
}

extension AnomalyReport {
  public var failure: FailureID { FailureID(code, subject, members: account?.members, terms: account?.terms) }
}

extension ViolationReport {
  public var failure: FailureID { FailureID(code, subject, members: account?.members, terms: account?.terms) }
}
