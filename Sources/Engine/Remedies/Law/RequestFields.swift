import Primitives
import ProgressGraph

/// What a file says about its fields: which of them identify a request, and which two requests can share.
struct RequestFields {
  private let index: GraphIndex
  private let rows: RowFlow
  private let flow: Arcs
  /// The fields by which the design already deduplicates. A partition key is none: an account has many transfers.
  let ids: [NameID]
  let shareable: [NameID]

  private var graph: Graph { index.graph }

  init(_ index: GraphIndex) {
    let graph = index.graph
    self.index = index
    rows = RowFlow(index)
    flow = index.flow()
    let keys = graph.stepIDs.compactMap { id -> NameID? in
      let verb = graph[id].verb
      // Beside a `version`, and in the state of a stream job, a key names a row that many requests update.
      let namesRow = verb.version != nil || graph.isStoredWrite(id) && graph[graph.node(of: id)].kind == .stream
      return namesRow ? nil : verb.identity
    }
    let versions = graph.steps.compactMap(\.verb.version)
    let fields = graph.keyFields.filter { !versions.contains($0) }
    let unique = keys + graph.workflow.unique
    ids = fields.filter(unique.contains)
    shareable = fields.filter { !unique.contains($0) }
  }

  /// The ids that a new key at these steps may use: those of calls and effects in the same requests. The key of a write
  /// may only name its row, such as a customer, unless `once` says that each request has its own, or it is among
  /// the `usualNames` of a request's id.
  func ids(ofRequestsAt steps: [StepID], usualNames: [String] = []) -> [NameID] {
    let above = flow.reversed.reached(from: steps.map { graph[$0].handler.index })
    let work = steps.isEmpty ? Array(graph.stepIDs) : index.handlers(below: above, in: flow).flatMap(index.steps)
    let keys = work.filter { step in
      guard case .write(let name, let key?, _) = graph[step].verb else { return true }
      return (graph.expectations.once.contains(name) || usualNames.contains(graph[key])) && !groupsRequests(key)
    }.compactMap { graph[$0].verb.identity }
    return ids.filter((keys + graph.workflow.unique).contains)
  }

  /// True for a partition key, and for a field that orders work.
  func groupsRequests(_ field: NameID) -> Bool {
    !graph.workflow.unique.contains(field) && (graph.channels.compactMap(\.key) + graph.orderingFields).contains(field)
  }

  /// True if the file asks for this step only once for each value of the field, so that a second request may skip it.
  func isOnce(_ step: StepID, per field: NameID) -> Bool {
    let value = index.effectNames(of: graph[step]).compactMap(graph.expectations.value).first
    if let value, value.isStated { return value.field == field }
    let hasOtherKey = graph[step].verb.identity.map { $0 != field && !graph.isFresh($0) } ?? false
    let followed = rows.fields(followedBy: graph[step].handler) + [graph[step].row?.field].compactMap(\.self)
    return !hasOtherKey && (value.map { [$0.field] } ?? followed).contains(field) && usesUpRow(by: field, at: step)
  }

  /// True if a row of this field stands for the step's work, as a coupon or an order does. A row that many requests use
  /// in turn does not: an account, a counter, or a claim that is given back.
  func usesUpRow(by field: NameID, at step: StepID) -> Bool {
    let above = flow.reversed.reached(from: [graph[step].handler.index])
    let work = index.handlers(below: above, in: flow)
    let accesses = graph.stepIDs.filter { graph[$0].row?.field == field }
    return accesses.grouped { graph[$0].rowName }.contains { ofRow in
      let own = ofRow.filter { work.contains(graph[$0].handler) }
      guard own.contains(where: setsState), !isGivenBack(by: own) else { return false }
      let mustEnd = graph.expectations.ends.contains { $0.row == graph[ofRow[0]].row?.declared }
      return mustEnd
        || own.contains { canSkip(step, at: $0, above: above) && turnsAwayNext(at: $0, after: own, from: step) }
    }
  }

  private func setsState(_ step: StepID) -> Bool {
    switch graph[step].row?.change {
    case nil, .set: graph[step].writesRow
    case .add, .keep: false
    }
  }

  /// True if the work ends by putting the row into a state from which it can begin again.
  private func isGivenBack(by accesses: [StepID]) -> Bool {
    let writes = accesses.filter { id in
      setsState(id) && index[id].role == .forward && graph.blocks(around: id).allSatisfy { $0.kind != .alternative }
    }
    return writes.grouped { graph[$0].handler }.contains { ofHandler in
      guard ofHandler.count > 1, let first = graph[ofHandler[0]].row,
        case .set(let last) = ofHandler.last.flatMap({ graph[$0].row?.change })
      else { return false }
      return first.states?.contains(last) ?? (last == .missing)
    }
  }

  /// False if the access lets the next request through, whichever state this work has left the row in.
  private func turnsAwayNext(at access: StepID, after work: [StepID], from step: StepID) -> Bool {
    guard let row = graph[access].row else { return false }
    let states = work.filter(setsState).compactMap { graph[$0].row?.state(after: .missing) }
    guard graph[access].readsRow, !row.branches.isEmpty else {
      return states.contains { row.states?.contains($0) != true }
    }
    func has(_ branch: [StepID], where matches: (Step) -> Bool) -> Bool {
      index.steps(of: graph[access].handler).contains {
        matches(graph[$0]) && graph.nesting(of: $0).contains(where: branch.contains)
      }
    }
    let isOutsideBranches = graph[step].handler == graph[access].handler && !graph.nesting(of: step).contains(access)
    return states.map { row.branches[row.branch(for: $0)] }.contains { branch in
      guard !has(branch, where: { $0.effect != nil && $0.effect == graph[step].effect }) else { return false }
      return !isOutsideBranches || has(branch, where: \.verb.endsHandler)
    }
  }

  /// True if the access can end its handler, or has the step in a branch, directly or behind a call or a message.
  private func canSkip(_ step: StepID, at access: StepID, above: [Int]) -> Bool {
    guard let row = graph[access].row else { return false }
    if row.states != nil, row.otherwise == nil { return true }
    let branches = index.steps(of: graph[access].handler).filter { graph.nesting(of: $0).dropFirst().contains(access) }
    return branches.contains { inner in
      inner == step || graph[inner].verb.endsHandler || index.receivers(of: inner).contains { above.contains($0.index) }
    }
  }
}
