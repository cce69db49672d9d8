public import ProgressGraph
public import Results
public import Stepping

/// Why one request failed, in a few short lines: the fault, the timeout or error, the retry, and last the damage.
public struct Story: Equatable, Sendable {
  public struct Line: Equatable, Sendable {
    /// One clause of plain text, without a full stop.
    public var text: String
    public var step: Int
    /// Where it happened. A lost or late message counts as happening at its receiver.
    public var place: Edge.End?
    /// `.fault` for an injected fault, and `.anomaly` for the damage.
    public var kind: TraceEvent.Kind
  }

  public static let mostLines = 5

  /// A question in plain words: `Why was charge done twice?`.
  public var title: String
  /// In the order of the run. Empty where there is nothing to explain.
  public var lines: [Line]

  public init(title: String, lines: [Line]) { (self.title, self.lines) = (title, lines) }

  /// - Parameters:
  ///   - key: the anomaly's request or key, as reports print it. Without it, the request is inferred from the trace.
  ///   - account: makes the damage exact.
  ///   - graph: adds settings to the lines, such as `retry: 2`.
  public init(
    of trace: [TraceEvent], code: AnomalyCode, subject: String, key: String = "", account: AnomalyAccount? = nil,
    graph: Graph? = nil
  ) {
    let damage = Damage(code: code, subject: subject, account: account)
    self.init(damage, in: RequestTrace(trace, root: damage.request(in: trace, key: key), graph: graph))
  }

  public init(of violation: ViolationReport) {
    self.init(
      of: violation.trace, code: violation.code, subject: violation.subject, key: violation.key,
      account: violation.account)
  }

  public init(of anomaly: AnomalyReport, in trace: [TraceEvent], graph: Graph? = nil) {
    self.init(
      of: trace, code: anomaly.code, subject: anomaly.subject, key: anomaly.key, account: anomaly.account, graph: graph)
  }

  public init(_ explanation: Explanation) {
    guard let evidence = explanation.evidence else {
      let events = explanation.lines.map(\.event).suffix(Self.mostLines)
      self.init(
        title: explanation.title,
        lines: events.map { Line(text: $0.sentence, step: $0.step, place: $0.place, kind: $0.kind) })
      return
    }
    switch evidence.topic {
    case .anomaly(let code, let subject, let root, let account):
      let damage = Damage(code: code, subject: subject, account: account)
      let root = root ?? damage.request(in: evidence.trace, key: "")
      let decisive = explanation.lines.filter(\.isDecisive).map(\.event)
      self.init(damage, in: RequestTrace(evidence.trace, root: root, graph: evidence.graph), decisive: decisive)
    case .wait(let place, let step, let target):
      let past = Array(evidence.trace.prefix { $0.step <= step })
      let waiting = WaitStory(at: place, for: target, after: past, graph: evidence.graph)
      self.init(title: explanation.title, lines: waiting.lines(at: step))
    }
  }

  private init(_ damage: Damage, in request: RequestTrace, decisive: [TraceEvent] = []) {
    let end = damage.position(in: request)
    var last = damage.line(at: end, in: request)
    let causes = StoryCauses(damage: damage, end: end, request: request, decisive: decisive).ranked
    // Steps repeat within a story, so the position in the trace decides the order.
    let kept = causes.prefix(Self.mostLines - 1).sorted { $0.position < $1.position }.map(\.line)
    last.step = max(last.step, kept.last?.step ?? 0)
    self.init(title: damage.title(in: request), lines: request.all.isEmpty ? [] : kept + [last])
  }
}
