import Primitives
import ProgressGraph
package import Results
package import Spans

/// Holds recorded spans against a design, in bounded memory
/// (Sources/Engine/Observing/README.md#why-it-is-built-this-way).
///
/// Add all spans, in any order, then call `finish` once, and read the `tally`.
package final class SpanAnalysis {
  package struct Options {
    let store: any SpillStore
    /// The user's promise that no span is missing.
    package var isComplete = false
    /// The only trace to report on.
    package var focus: TraceID?
    /// The size of the batches that are sorted in memory.
    package var bufferBytes = 6 << 20

    package init(store: any SpillStore) { self.store = store }

    func sort<Record>() -> ExternalSort<Record> { ExternalSort(store: store, bytes: bufferBytes) }
  }

  /// The most spans of a trace, and facts of a trigger, that are judged.
  package static let largestGroup = 50_000

  package let design: ObservedDesign
  package let options: Options
  package let tally: Tally
  private let intake: SpanIntake

  package init(_ design: ObservedDesign, _ options: Options) {
    (self.design, self.options) = (design, options)
    tally = Tally(design, focus: options.focus)
    intake = SpanIntake(SpanMapper(design, tally, SendLinks(options)), options)
  }

  package func add(_ span: RecordedSpan, file: Int) { intake.add(span, file: file) }

  /// Judges the spans, and returns false if `pace` stopped that.
  package func finish(pace: () -> Pace) -> Bool {
    var (questions, isStopped) = (0, false)
    func goesOn() -> Bool {
      questions += 1
      if questions % 4_096 == 0, pace() == .stop { isStopped = true }
      return !isStopped
    }
    let traces = intake.sorted()
    let (store, timeline) = (FactStore(design, tally, options), Timeline(design, tally, options))
    traces.forEachGroup(limit: Self.largestGroup, by: Self.isOneTrace, while: goesOn, prepare: Self.tree) {
      if $0.id == options.focus { tally.focusTraces = [$0.id] }
      guard let tree = $0.tree else {
        tally.oversizedCount += 1
        return
      }
      let trace = MappedTrace(tree, design, tally)
      tally.count(trace)
      TraceFacts.add(trace, to: store)
      for attempt in trace.attempts {
        check(attempt, in: trace)
        timeline.add(attempt)
      }
    }
    timeline.judge(while: goesOn)
    store.join(while: goesOn)
    let bounds = ExecutionBounds(design)
    store.forEachTrigger(while: goesOn) { facts in
      TriggerJudge(
        facts: facts, design: design, tally: tally, bounds: bounds, store: store
      ).run()
    }
    return !isStopped
  }

  /// What the traces of some triggers show. It reads all spans again, so ask for all triggers at once.
  ///
  /// - Parameter clause: puts what the design lacks into words.
  package func seenTraces(of triggers: [[TraceID]], naming clause: (Deviation) -> String) -> [SeenTrace] {
    let wanted = triggers.joined()
    var found: [TraceID: MappedTrace] = [:]
    let cursor = intake.sorted()
    for key in wanted.map(SpanRecord.sortKey).sorted() {
      while cursor.seek(key) != nil, let spans = cursor.nextGroup(limit: Self.largestGroup, by: Self.isOneTrace) {
        if case (let id, let tree?) = Self.tree(of: spans) { found[id] = MappedTrace(tree, design, tally) }
      }
    }
    var empty = SeenTrace()
    empty.visibleSteps = Set(design.graph.stepIDs.filter { tally.steps[$0.index].isSeen })
    empty.visibleNodes = Set(design.graph.nodeIDs.filter { tally.nodes[$0.index].hasSpans })
    return triggers.map { traces in traces.compactMap { found[$0] }.reduce(into: empty) { $0.add($1, naming: clause) } }
  }

  private static func isOneTrace(_ first: SpanRecord, _ second: SpanRecord) -> Bool {
    first.place.trace == second.place.trace
  }

  /// The tree is nil for a trace beyond the limit.
  private static func tree(of spans: [SpanRecord]) -> (id: TraceID, tree: SpanTree?) {
    (spans[0].place.trace, spans.count > largestGroup ? nil : SpanTree(spans))
  }

  private func check(_ attempt: Attempt, in trace: MappedTrace) {
    if let unknown = trace.unknown(attempt) { tally.add(unknown.deviation, unknown.certainty, at: attempt.span.place) }
    for operation in attempt.operations {
      guard let unknown = trace.unknown(operation, in: attempt) else { continue }
      tally.add(unknown.deviation, unknown.certainty, at: operation.span.place)
    }
    if let node = attempt.node { AttemptCheck.run(on: attempt, of: node, design, tally) }
  }
}
