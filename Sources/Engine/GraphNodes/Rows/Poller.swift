package import Primitives
package import ProgressGraph

/// A timer whose firings scan rows, branch on them or set their state, directly or through calls and messages.
package struct Poller: Sendable {
  package let handler: HandlerID
  /// Nil unless all its steps are scans, so that a firing without a match does nothing.
  package let scans: [RowAccess]?
  package let leadsToScan: Bool
  /// The fields of the rows that it branches on. A firing meets other work only if the load shares one of them.
  package let fields: [NameID]
  /// The fields of the rows whose state it sets. Empty if it moves a counter, which each further firing would change.
  let setFields: [NameID]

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
    let movesCounter = writes.contains { if case .add = $0.change { true } else { false } }
    setFields = movesCounter ? [] : writes.map(\.field)
    guard leadsToScan || !fields.isEmpty || !setFields.isEmpty else { return nil }
  }
}

extension Deployment {
  /// The timers that keep firing under this deployment's load.
  package var pollers: [Poller] { sharedRows.pollers.filter(polls) }

  /// Adds the timers that only set rows, if a request or an answer can come after their one firing for each request.
  package func pollers(under load: Load) -> [Poller] {
    sharedRows.pollers.filter { poller in
      guard !polls(poller) else { return true }
      let periods = graph[poller.handler].triggers.compactMap(\.period)
      let isOutlasted = hasResponseTimes || load.isSpaced && periods.allSatisfy { $0 < load.every }
      return isOutlasted && poller.setFields.contains { isShared[$0.index] }
    }
  }

  private func polls(_ poller: Poller) -> Bool { poller.leadsToScan || poller.fields.contains { isShared[$0.index] } }
}
