public import Explaining
public import Primitives
public import ProgressGraph
public import Remedies
public import Results

/// What somebody wants to know the reason of.
public enum Riddle: Equatable, Sendable {
  /// Why an expectation is violated, by its name.
  case property(String)
  /// Why an anomaly happened. One expectation may forbid several.
  case anomaly(AnomalyCode, subject: String)
  /// Why a node or channel does not go on.
  case place(Edge.End)
}

/// The answer to a `Riddle`.
public struct Explanation: Equatable, Sendable {
  public enum Question: Equatable, Sendable {
    case violation(String)
    /// The expectation that was asked about is not violated.
    case holds(String)
    /// Nor did the run put it to the test.
    case notJudged(String, reason: String)
    case wait(String)
    /// How the run goes as a whole.
    case course
    /// The answer needs events after this step, which the branch has not kept.
    case untraced(after: Int)
  }
  public struct Evidence: Equatable, Sendable {
    public enum Topic: Equatable, Sendable {
      case anomaly(AnomalyReport)
      /// `target` is what the work at the place waits for, if any.
      case wait(Edge.End, step: Int, target: String?)
      case course(RunEnding, about: String?)
    }

    public let topic: Topic
    public let chain: CausalChain
    @Boxed public private(set) var graph: Graph
  }

  public var question: Question
  /// Nil where there is nothing to explain.
  @Boxed public private(set) var evidence: Evidence?
  /// Of a violation; nil until `LabSession.advise` has looked for some.
  public var advice: Advice?
  /// The advice as an edit of the design's text; nil where no edit helps.
  @Boxed public var edit: DesignEdit?
  /// Of a violation, where attempts met at a row.
  public var race: Race?
  /// Of an overload, and of the course of a run under load.
  public var load: LoadReport?
  /// Of a record that its log has lost: when it was acknowledged, and when its last copy went.
  public var copies: [RecordCopies] = []

  public init(_ question: Question) {
    self.question = question
    evidence = nil
    edit = nil
  }

  /// - Parameters:
  ///   - request: the one whose course is told; nil for the most eventful.
  ///   - strikes: the faults that its course needs; nil for all.
  public init(
    _ question: Question, about topic: Evidence.Topic, in trace: [TraceEvent], of graph: Graph, request: UInt64? = nil,
    needing strikes: [AnomalyOrigin.Strike]? = nil
  ) {
    self.init(question)
    let chain: CausalChain
    switch topic {
    case .anomaly(let anomaly):
      chain = CausalChain(to: anomaly, in: trace)
      race = anomaly.code == .overload ? nil : Race(in: trace, about: anomaly.failure.members)
    case .course(_, let subject):
      chain = CausalChain(through: trace, about: subject, request: request, needing: strikes)
    case .wait(let place, let step, _):
      chain = CausalChain(toWaitAt: place, after: Array(trace.prefix { $0.step <= step }))
    }
    evidence = Evidence(topic: topic, chain: chain, graph: graph)
  }
}
