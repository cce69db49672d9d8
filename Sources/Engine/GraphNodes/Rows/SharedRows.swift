public import Primitives
package import ProgressGraph

/// What a run needs to know of the declared rows, computed once for a design.
public final class SharedRows: Sendable {
  /// The machines of the nodes that use a declared row or a shared key.
  public let users: [MachineID]
  /// Indexed by row: the accesses that test its age, and those that scan it.
  private let ageTests: [[RowAccess]]
  private let scans: [[RowAccess]]
  private let declared: [DeclaredRow]
  /// Indexed by handler, and by channel: the rows with an `initial` state that a trigger there creates.
  let createdByHandler: [RowSet]
  let createdByChannel: [RowSet]
  /// The keyed steps whose key several nodes use for one effect or write. For lookup only.
  let stepsWithSharedKey: Set<StepID>
  package let counters: CounterClasses
  let hasTimer: Bool
  let pollers: [Poller]
  /// The greatest `older` of the design.
  package let longestAge: SimDuration
  /// For how long each `dedup_window`, `expires` or open breaker can make a firing do nothing, the shortest first.
  package let memories: [SimDuration]

  init(_ index: GraphIndex, machines: [[MachineID]]) {
    let graph = index.graph
    declared = graph.rows
    let flow = RowFlow(index)
    let accesses = graph.rows.indices.map { row in graph.steps.compactMap(\.row).filter { $0.declared == row } }
    ageTests = accesses.map { $0.filter { $0.older != nil } }
    scans = accesses.map { $0.filter { $0.visit != nil } }
    // The row of an item is created when that item begins.
    let ofRequests = graph.rows.indices.filter { graph.itemField(graph.rows[$0].field) == nil }
    let initial = RowSet(ofRequests.filter { graph.rows[$0].initial != .missing }.map(RowSet.init(row:)))
    let created = graph.handlerIDs.map { initial.isEmpty ? [] : flow.rows(startedAt: $0).intersection(initial) }
    createdByHandler = created
    createdByChannel = graph.channelIDs.map { RowSet(index.recipients(of: $0).map { created[$0.index] }) }
    counters = CounterClasses(graph)
    hasTimer = graph.handlers.contains(where: \.isFiredByTimer)
    pollers = Poller.all(in: index)
    longestAge = graph.steps.compactMap(\.row?.older).max() ?? .zero
    let breakers = graph.steps.compactMap { if case .call(let call) = $0.verb { call.policy.breaker } else { nil } }
    let lifetimes = graph.rows.compactMap(\.expires)
    memories = Set(lifetimes + breakers.map(\.length) + graph.nodes.compactMap(\.dedupWindow?.finite)).sorted()
    stepsWithSharedKey = Self.stepsWithSharedKey(index)
    let steps = graph.stepIDs.filter { graph[$0].row?.declared != nil } + stepsWithSharedKey
    users = (index.nodes(of: steps) + graph.rows.compactMap(\.owner)).withoutRepeats.flatMap { machines[$0.index] }
  }

  /// The receiver deduplicates by idempotency key across senders, so a sweep shares it with the node that it retries
  /// for. A `dedup_window` is per node, so a node that has one shares no keys.
  private static func stepsWithSharedKey(_ index: GraphIndex) -> Set<StepID> {
    let graph = index.graph
    guard !graph.rows.isEmpty else { return [] }
    let keyed = graph.stepIDs.filter { id in
      guard graph.rows.contains(where: { $0.field == graph[id].verb.key }),
        graph[graph[graph[id].handler].node].dedupWindow == nil
      else { return false }
      return if case .effect = graph[id].verb { true } else { graph[id].row?.declared != nil }
    }
    let groups = Dictionary(grouping: keyed) { graph[$0].verb.ownEffect }.values
    return Set(groups.filter { index.nodes(of: $0).count > 1 }.joined())
  }

  func write(_ row: StoredRow) -> RowWrite {
    .row(row, isScanned: row.root != 0 && row.declared.map { scans[$0].contains { $0.selects(row.state) } } == true)
  }

  public func isScanned(_ row: Int) -> Bool { !scans[row].isEmpty }

  func isAgeTested(_ row: Int) -> Bool { !ageTests[row].isEmpty || declared[row].expires != nil }

  /// The row's `expires`, unless that would change nothing.
  func lifetime(of row: StoredRow) -> SimDuration? {
    row.declared.flatMap { row.state == declared[$0].initial ? nil : declared[$0].expires }
  }

  /// The next age at which the row expires, or some step treats it differently.
  func nextAge(of row: StoredRow) -> SimDuration? {
    let tested = row.declared.map { ageTests[$0].filter { $0.selects(row.state) }.map(\.older) } ?? []
    return (tested + [lifetime(of: row)]).compactMap(\.self).filter { $0 > row.age }.min()
  }
}

extension Deployment {
  /// Identifies a row: its name, and the value that this trigger has of its field.
  public func rowKey(_ name: NameID, by field: NameID, for lineage: Lineage) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name: "row")
    fingerprinter.feed(name)
    fingerprinter.feed(value(of: field, for: lineage).packed)
    return fingerprinter.value
  }
}
