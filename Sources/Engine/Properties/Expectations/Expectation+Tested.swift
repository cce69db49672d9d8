import Primitives
package import ProgressGraph

/// Which nodes, steps and conditions were reached by one or more runs with the same load.
package struct RunExtent {
  /// Whether the runs reached each node and each step, indexed by `NodeID` and `StepID`.
  let nodes, steps: [Bool]
  let reached: Set<Sometimes>
  let load: Load
  /// The `answers` and `drains` that the runs measured under load, and the `rides_out` whose outages they had.
  let measured: [Expectation]

  package init(nodes: [Bool], steps: [Bool], reached: Set<Sometimes>, load: Load, measured: [Expectation] = []) {
    (self.nodes, self.steps, self.reached, self.load, self.measured) = (nodes, steps, reached, load, measured)
  }
}

/// Vacuity checks: an expectation that no run violates holds only if some run could have violated it.
extension WorkJudge {
  /// The expectations that these runs tested, in the sense that the runs could have violated them.
  package func tested(by runs: RunExtent) -> [Expectation] {
    let begun = catalogue.graph.stepIDs.filter { runs.steps[$0.index] }
    let names = Set(begun.flatMap { catalogue.names[$0.index] })
    return catalogue.expectations.filter { catalogue.isTested($0, by: runs, begun: begun, names: names) }
  }

  /// Every expectation that applies to the design, whether written in its file or implied.
  package var expectations: [Expectation] { catalogue.expectations }
}

extension EffectCatalogue {
  /// - Parameters:
  ///   - begun: the steps that the runs began.
  ///   - names: the names of their effects.
  fileprivate func isTested(_ expectation: Expectation, by runs: RunExtent, begun: [StepID], names: Set<NameID>) -> Bool
  {
    switch expectation {
    case .once(let name), .eventually(let name): return runs.reached.contains(.happens(name))
    case .atMostOnce(let name): return names.contains(name)
    case .allOrNone(let group): return group.contains(where: names.contains)
    case .wholeHandler(let handler): return index.steps(of: handler).contains { runs.steps[$0.index] }
    case .exclusive(let group):
      let effects = group.filter { name in self.names.contains { $0.contains(name) } }
      guard effects.count != 2 || canMeet(effects, by: effects.map(graph.excludingField)) else { return false }
      return group.contains(where: names.contains) || begun.contains { decides($0, among: group) }
    case .ordered(let ordering):
      let isShared = runs.load.count > 1 && runs.load.same.contains(ordering.field)
      return (isShared || startsWorkTwice) && begun.contains { isAbout(ordering, $0) }
    case .maxAge(let table): return begun.contains { boundedTable(of: $0) == table }
    case .freshWrite(let row): return begun.contains { graph[$0].rowName == row && rewritesRow($0) }
    case .unlocks(let node): return runs.nodes[node.index]
    case .ends(let row):
      return graph.rows[row].initial != .missing && runs.nodes.contains(true) || isWritten(row, in: begun)
    case .inRange(let row):
      return isWritten(row, in: begun) && index.loadToLeaveRange(of: row, beyond: runs.load) == nil
    case .implies(let position):
      let implication = graph.expectations.implies[position]
      let effects = implication.terms.filter { $0.row == nil && !$0.isSignal }.map(graph.name(in:))
      guard effects.count < 2 || canMeet(effects, by: [values.implicationFields[position]]) else { return false }
      let condition = implication.condition
      if graph.holdsInitially(condition) { return true }
      if case .signal(let name) = condition { return runs.reached.contains(.happens(name)) }
      return begun.contains { index.establishes(condition, $0, names: self.names[$0.index]) }
    case .answers, .drains, .ridesOut: return runs.measured.contains(expectation)
    case .mustComplete, .settles, .forbidden: return runs.nodes.contains(true)
    case .never(let code):
      switch code {
      case .stale: return begun.contains { boundedTable(of: $0) != nil || rewritesRow($0) }
      case .overload: return runs.measured.contains { if case .ridesOut = $0 { false } else { true } }
      case .state:
        return expectations.contains { $0.isAboutState && isTested($0, by: runs, begun: begun, names: names) }
      case .ooo:
        return runs.load.count > 1 && !runs.load.same.isEmpty
          || startsWorkTwice && orderFields.contains { !$0.isEmpty }
      case .lost, .dup, .partial, .saga, .stuck, .parked, .orphan, .diverge: return runs.nodes.contains(true)
      }
    }
  }

  /// False for effects of different entry points whose requests never share these fields.
  private func canMeet(_ effects: [NameID], by fields: [NameID?]) -> Bool {
    index.hasEntryPoint(leadingToAll: effects) || fields.allSatisfy { $0.map(graph.shareableFields.contains) == true }
  }

  private func isWritten(_ row: Int, in steps: [StepID]) -> Bool {
    steps.contains { graph[$0].writesRow && graph[$0].row?.declared == row }
  }

  private func decides(_ step: StepID, among group: [NameID]) -> Bool {
    branchNames[step.index].indices.contains { option in group.contains { isNamed($0, branch: option, of: step) } }
  }

  private func isAbout(_ ordering: Expectations.Ordering, _ step: StepID) -> Bool {
    covers(ordering, graph[step].handler) || graph[step].verb.output.map { .channel($0) } == ordering.place
  }

  /// True if one trigger can lead to two messages for the same receiver, so that their order matters.
  private var startsWorkTwice: Bool {
    graph.channelIDs.contains { index.publishers(to: $0).count > 1 }
      || graph.handlerIDs.contains { index.callers(of: $0).count + graph[$0].channels.count > 1 }
      || graph.stepIDs.contains { graph.mostExecutions(of: $0) > 1 }
  }

  private func boundedTable(of step: StepID) -> ChannelID? {
    guard case .read(_, let table?, _?) = graph[step].verb else { return nil }
    return boundedTables.contains { $0.table == table } ? table : nil
  }
}

extension GraphIndex {
  /// How many triggers for one row it takes to reach past each end of its range that they move it towards; nil if this
  /// load has as many. A write whose `from` keeps it in the range needs no test, and a timer repeats its write.
  fileprivate func loadToLeaveRange(of row: Int, beyond load: Load) -> Int? {
    guard let range = graph.rows[row].range else { return nil }
    let repeated = Set(flow().reached(from: graph.handlerIDs.filter { graph[$0].isFiredByTimer }.map(\.index)))
    var (up, down) = (0, 0)
    for step in graph.stepIDs where graph[step].writesRow && self[step].role == .forward {
      guard let access = graph[step].row, access.declared == row, case .add(let amount) = access.change,
        access.states?.allSatisfy({ range.contains(access.state(after: $0).raw) }) != true
      else { continue }
      guard !repeated.contains(graph[step].handler.index) else { return nil }
      let total = Int(amount) * graph.mostExecutions(of: step)
      if total > 0 { up += total } else { down -= total }
    }
    let start = graph.rows[row].initial == .missing ? 0 : Int(graph.rows[row].initial.raw)
    let moves = [(room: Int(range.upperBound) - start, by: up), (room: start - Int(range.lowerBound), by: down)]
    let needed = moves.filter { $0.by > 0 }.map { $0.room / $0.by + 1 }.max() ?? 0
    // Only different entry points share a unique field, so no larger load would move the row further.
    let isUnique = graph.requestField(of: graph.rows[row].field).map(graph.workflow.unique.contains) ?? false
    if isUnique, needed > graph.workflow.entryPoints.count { return nil }
    return needed > (load.same.contains(graph.rows[row].field) ? load.count : 1) ? needed : nil
  }
}

extension Expectation {
  fileprivate var isAboutState: Bool {
    if case .forbidden = self { return true }
    return if case .implies = self { true } else if case .inRange = self { true } else { false }
  }

  /// The text that a report gives as the reason when no run tested this expectation.
  package func untestedReason(in graph: Graph, under load: Load) -> String {
    if case .inRange(let row) = self, let count = GraphIndex(graph).loadToLeaveRange(of: row, beyond: load) {
      let options = "--load \(count) --same \(graph[graph.rows[row].field])"
      return "it takes \(count) triggers to leave the range; try `headway run` with `\(options)`"
    }
    if case .implies(let position) = self, case let implication = graph.expectations.implies[position],
      !GraphIndex(graph).hasEntryPoint(leadingToAll: implication.terms.map(graph.name(in:))),
      graph.field(of: implication).map(graph.shareableFields.contains) != true
    {
      return "its terms belong to different entry points; add `by` with the field that they share"
    }
    return switch self {
    case .once, .eventually, .atMostOnce, .allOrNone, .wholeHandler, .mustComplete, .settles, .freshWrite, .unlocks,
      .ends,
      .inRange:
      "never reached"
    case .implies: "its condition was never reached"
    case .never(.state): "no `range` or `implies` was tested"
    case .exclusive: "never reached by one trigger"
    case .ordered, .never(.ooo): "no two messages had the same key"
    case .maxAge: "no table was read with `max_age`"
    case .never(.stale): "no table was read with `max_age`, and no row was read and written"
    case .answers, .drains: "not measured under load"
    case .never(.overload): "no `answers` or `drains` was measured under load"
    case .ridesOut: "no run had such an outage"
    case .never, .forbidden: "no work was started"
    }
  }
}
