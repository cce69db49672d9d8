package import Primitives
package import ProgressGraph

/// A timer whose firings scan rows, branch on them or write them, directly or through calls and messages.
package struct Poller: Sendable {
  package let handler: HandlerID
  /// Nil unless all its steps are scans, so that a firing without a match does nothing.
  package let scans: [RowAccess]?
  package let leadsToScan: Bool
  /// The fields of the rows that it branches on. A firing meets other work only if the load shares one of them.
  package let fields: [NameID]
  /// The fields of the rows that it writes.
  let writtenFields: [NameID]
  let movesCounter: Bool

  static func all(in index: GraphIndex) -> [Poller] {
    let graph = index.graph
    let timers = graph.handlerIDs.filter { graph[$0].isFiredByTimer }
    guard !timers.isEmpty, graph.hasRows else { return [] }
    let flow = index.flow()
    return timers.compactMap { Poller($0, reaching: Set(flow.reached(from: [$0.index])), in: graph) }
  }

  private init?(_ handler: HandlerID, reaching reached: Set<Int>, in graph: Graph) {
    let steps = graph.steps.filter { reached.contains($0.handler.index) }
    var tests = steps.filter { step in step.row.map { $0.isGuarded || !$0.branches.isEmpty } ?? false }
    // Each firing multiplies the paths through a `choose`, which is worth it only if the timer waits for other work.
    if steps.contains(where: { $0.verb.isDecision }) {
      let writes = graph.steps.filter { $0.writesRow && !reached.contains($0.handler.index) }
      tests.removeAll { test in !writes.contains { $0.rowName == test.rowName } }
    }
    let own = graph[handler].steps.map { graph[$0] }
    self.handler = handler
    scans = own.allSatisfy(\.isScan) ? own.compactMap(\.row) : nil
    leadsToScan = steps.contains(where: \.isScan)
    fields = tests.compactMap(\.row?.field)
    let writes = steps.filter(\.writesRow).compactMap(\.row)
    movesCounter = writes.contains { if case .add = $0.change { true } else { false } }
    writtenFields = writes.map(\.field)
    guard leadsToScan || !fields.isEmpty || !writes.isEmpty else { return nil }
  }
}

extension Deployment {
  /// The timers that keep firing: those that poll, and those that are outlasted, unless each further firing would move
  /// a counter.
  package func pollers(under load: Load) -> [Poller] {
    sharedRows.pollers.filter { polls($0) || isOutlasted($0, by: load) && !$0.movesCounter }
  }

  /// True if such a timer with a counter stops firing too early.
  package func outlastsCountingTimer(under load: Load) -> Bool {
    sharedRows.pollers.contains { $0.movesCounter && !polls($0) && isOutlasted($0, by: load) }
  }

  /// True if a request or an answer can write its rows after its one firing for each request.
  private func isOutlasted(_ timer: Poller, by load: Load) -> Bool {
    guard timer.writtenFields.contains(where: { isShared[$0.index] }) else { return false }
    let periods = graph[timer.handler].triggers.compactMap(\.period)
    return hasResponseTimes || load.isSpaced && periods.allSatisfy { $0 < load.every }
  }

  private func polls(_ poller: Poller) -> Bool { poller.leadsToScan || poller.fields.contains { isShared[$0.index] } }
}
