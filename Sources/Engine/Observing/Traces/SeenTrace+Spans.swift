import Primitives
import ProgressGraph
import Results
import Spans

/// Reduces the traces of one trigger to what a run of the design must have.
extension SeenTrace {
  mutating func add(_ trace: MappedTrace, naming clause: (Deviation) -> String) {
    var positions: [ObjectIdentifier: Int] = [:]
    func add(_ subject: Event.Subject, _ result: Result, _ span: SpanRecord, below parent: Int?) -> Int {
      var event = Event(subject, result, parent: parent)
      (event.traceID, event.spanID) = (span.place.trace.text, spanText(of: span.id))
      event.start = SimDuration(nanoseconds: span.start - min(span.start, trace.tally.time.first))
      event.duration = SimDuration(nanoseconds: span.duration)
      events.append(event)
      return events.count - 1
    }
    for attempt in trace.attempts where !attempt.isPoll {
      guard let node = attempt.node else { continue }
      var own: Int?
      if attempt.hasSpan {
        let subject = trace.unknown(attempt).map { Event.Subject.foreign(clause($0.deviation)) }
        let result = attempt.span.role == .workflow ? .unknown : attempt.result
        let cause = attempt.cause.flatMap { positions[ObjectIdentifier($0)] }
        own = add(subject ?? .attempt(node, attempt.handler), result, attempt.span, below: cause)
      }
      var guessed: [[StepID]] = []
      let echoes = attempt.echoes
      for operation in attempt.operations {
        if let unknown = trace.unknown(operation, in: attempt), !unknown.certainty.contains(.guessed) {
          _ = add(.foreign(clause(unknown.deviation)), operation.span.result, operation.span, below: own)
        }
        guard let step = operation.steps.first, operation.hasSucceeded || !operation.isRequest else { continue }
        if echoes.contains(ObjectIdentifier(operation)) { continue }
        // Several statements may be guessed to be one step.
        if operation.isGuessed {
          if guessed.contains(operation.steps) { continue }
          guessed.append(operation.steps)
        }
        // A whole request does not tell when in its course the effect happened.
        let isPlaced = trace.design[step].node == node && (!operation.isRequest || attempt.operations.count == 1)
        let result = trace.design.hasOutlastedActivity(operation) ? .timedOut : operation.span.result
        positions[ObjectIdentifier(operation)] = add(
          .step(operation.steps), result, operation.span, below: isPlaced ? own : nil)
      }
    }
  }
}

extension Attempt {
  /// Where several libraries recorded a step, the operations of all but the one that saw the most successes.
  fileprivate var echoes: Set<ObjectIdentifier> {
    var (kept, echoes): ([Operation], Set<ObjectIdentifier>) = ([], [])
    for tries in triesByStep.sorted(by: { $0.count(where: \.hasSucceeded) > $1.count(where: \.hasSucceeded) }) {
      let isEcho = kept.contains { $0.steps == tries[0].steps && $0.isRequest == tries[0].isRequest }
      if isEcho { echoes.formUnion(tries.map(ObjectIdentifier.init)) } else { kept.append(tries[0]) }
    }
    return echoes
  }
}

extension ObservedDesign {
  fileprivate func hasOutlastedActivity(_ operation: Operation) -> Bool {
    guard let activity = operation.activity, case .call(let call) = graph[operation.steps[0]].verb else { return false }
    return SimDuration(nanoseconds: activity.duration) > call.timeout
  }
}
