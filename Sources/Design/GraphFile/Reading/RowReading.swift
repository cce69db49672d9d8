import Documents
import Primitives
import ProgressGraph

/// Reads a step's `row` with its `found`, `missing`, `if` and `else`, and a node's stored lock.
extension GraphAssembly {
  mutating func readRow(of id: StepID, _ item: Item) {
    let handler = graph[id].handler
    let isWrite = graph[id].verb.ownEffect != nil
    var access = intern(item["row"]).map(RowAccess.init)
    // Store the row access before parsing the step's branches, because a conditional write in them looks it up.
    graph.steps[id.index].row = access
    // Parse the branches in file order, and even if `row` is missing, so that faults can still name their steps.
    for pair in item.pairs ?? [] where (isWrite ? ["if", "else"] : ["found", "missing"]).contains(pair.name) {
      if item["row"] == nil {
        findings.error(
          .missingKey, at: pair.key, "`\(pair.name)` needs `row`",
          hint: "add the field that says which row, such as `row: order_id`")
      }
      let steps = readSteps(pair.value, handler, parent: id)
      switch pair.name {
      case "found": access?.found = steps
      case "missing": access?.missing = steps
      case "else": access?.otherwise = steps
      default: access?.isConditional = true
      }
    }
    graph.steps[id.index].row = access
    if let access, let pair = item.pair("row") { check(access, of: id, at: pair) }
  }

  private mutating func check(_ access: RowAccess, of id: StepID, at row: Pair) {
    let (item, handler) = (sources.steps[id.index], graph[id].handler)
    if graph[graph[handler].node].kind == .stream {
      findings.error(
        .misplacedKey, at: row.key, "`row` is not for stream jobs: their state is partitioned by key, and has no races",
        hint: "use `key`, or move the step to a service that owns the database")
    } else if case .read(let name, _?, _) = graph[id].verb {
      findings.error(
        .misplacedKey, at: row.key, "`row` is for the node's own database, and `\(shortened(graph[name]))` is a table",
        hint: "limit the age of a table with `max_age`")
    } else if graph.isFresh(access.field) {
      findings.error(
        .conflictingKeys, at: row.value, "`\(graph[access.field])` is new each time, so it names no row",
        hint: "use a field of the trigger, such as `row: order_id`")
    }
    if let otherwise = item.pair("else"), access.otherwise != nil, !access.isConditional {
      findings.error(
        .missingKey, at: otherwise.key, "`else` needs `if: unchanged`: no other write is refused",
        hint: "add `if: unchanged`, or remove `else`")
    }
    let earlier = graph.steps[..<id.index].reversed().prefix { $0.handler == handler }
    if access.isConditional, let condition = item.pair("if"), !earlier.contains(where: \.readsRow) {
      findings.warning(
        .misplacedKey, at: condition.key, "`if: unchanged` has no effect: this handler has not read a row",
        hint: "put a `read` with `row` before it")
    }
  }

  /// Warns about row reads that cannot race with any write, because the design would then pass vacuously.
  mutating func warnAboutIdleRows(_ design: GraphIndex) {
    guard graph.hasRows else { return }
    let writes = Dictionary(grouping: graph.steps.filter { $0.verb.ownEffect != nil }) { $0.verb.ownEffect }
    for (id, step) in zip(graph.stepIDs, graph.steps) where step.readsRow {
      guard let name = step.rowName, let access = step.row, let item = sources.steps[id.index]["read"] else { continue }
      let (node, row) = (graph[step.handler].node, shortened(graph[name]))
      let own = (writes[name] ?? []).filter { graph[$0.handler].node == node }
      guard own.contains(where: { $0.row?.field == access.field }) else {
        let field = "row: \(shortened(graph[access.field]))"
        let other = writes[name]?.first.map { shortened(graph[graph[$0.handler].node].name) }
        let hint = other.map { "`\($0)` has a database of its own: make the steps that share one handlers of one node" }
        findings.warning(
          .idleRow, at: item, "`\(shortened(graph[node].name))` never writes the row `\(row)`, so it is always missing",
          hint: own.isEmpty ? hint ?? "add `{write: \(row), \(field)}`" : "give its `write` the same `\(field)`")
        continue
      }
      let rival = writes[name]?.first { $0.row?.field == access.field && graph[$0.handler].node != node }
      if access.branches.isEmpty, let other = rival.map({ shortened(graph[graph[$0.handler].node].name) }) {
        findings.warning(
          .idleRow, at: item, "`\(other)` writes `\(row)` in a database of its own, so it never races with this read",
          hint: "if they share a database, make both steps handlers of one node; otherwise rename one row")
        continue
      }
      let isUsed = design.steps(of: step.handler).contains { later in
        later > id && graph[later].writesRow
          && (graph[later].rowName == name || graph[later].row?.isConditional == true)
      }
      guard access.branches.isEmpty, !isUsed else { continue }
      findings.warning(
        .idleRow, at: item, "nothing in this handler depends on the read of `\(row)`",
        hint: "add `found` or `missing`, or put the `write` that depends on it into the same handler")
    }
  }

  /// Checks a `once` effect per row instead of per request, if the handler skips it when its own row already exists.
  mutating func countGuardedEffects(_ design: GraphIndex) {
    for (id, step) in zip(graph.stepIDs, graph.steps) where step.readsRow {
      guard let field = step.row?.field else { continue }
      for inner in design.steps(deduplicatedBy: id)
      where graph.mostExecutions(of: inner) == 1 && design[inner].role == .forward {
        guard let name = graph[inner].verb.ownEffect, graph[inner].row == nil, graph.expectations.once.contains(name),
          graph.expectations.countingField(of: name) == nil
        else { continue }
        graph.expectations.oncePerValue.append(.init(name, by: field))
      }
    }
  }

  mutating func readLock(_ item: Item?, into node: inout Node) {
    node.serial = intern(item?["by"] ?? item)
    guard let lease = item?.pair("lease") else { return }
    node.lockLease = lease.value.limit
    if node.kind == .stream {
      findings.error(.misplacedKey, at: lease.key, "a stream job cannot use a stored lock", hint: "remove `lease`")
    } else if node.lockLease == .zero {
      findings.error(.outOfRange, at: lease.value, "the `lease` of a lock must be longer than zero")
    }
  }
}
