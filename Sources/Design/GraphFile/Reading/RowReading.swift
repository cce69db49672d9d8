import Documents
import Primitives
import ProgressGraph

/// Reads a step's access to a row, with its guards and branches, and a node's stored lock.
extension GraphAssembly {
  mutating func readRow(of id: StepID, _ item: Item) {
    let isWrite = graph[id].verb.ownEffect != nil
    guard let name = item[isWrite ? "write" : "read"] else { return }
    let declared = name.text.flatMap { rowPositions[$0] }
    let keys = (item.pairs ?? []).filter { pair in
      (isWrite ? RowTables.write : RowTables.read).contains { $0.name == pair.name } && pair.name != "row"
    }
    let needsField = declared == nil && !keys.isEmpty
    let field = needsField ? requiredField(item["row"]) : optionalField(item["row"])
    var access = (field ?? declared.map { graph.rows[$0].field }).map(RowAccess.init)
    access?.declared = declared
    access?.locks = item["lock"]?.flag ?? false
    // Store the row access before parsing the step's branches, because a conditional write in them looks it up.
    graph.steps[id.index].row = access
    reportMissingRow(named: name, for: keys, hasRow: item["row"] != nil, isDeclared: declared != nil)
    // Parse the branches in file order, and even if `row` is missing, so that faults can still name their steps.
    for pair in keys { read(pair, of: id, into: &access) }
    if isWrite, let declared, !faultyRows.has(declared) { completeChange(of: declared, item, in: &access) }
    graph.steps[id.index].row = access
    if let access { check(access, of: id, at: item.pair("row") ?? Pair(key: name, value: name)) }
  }

  private mutating func reportMissingRow(named name: Item, for keys: [Pair], hasRow: Bool, isDeclared: Bool) {
    guard !isDeclared else { return }
    if let to = keys.first(where: { $0.name == "to" }), to.value.text.flatMap({ root["nodes"]?.pair($0) }) != nil {
      return findings.error(
        .unknownName, at: to.key, "`to` sets the state of a declared row, and cannot name a node",
        hint: "leave it out: a node writes to its own database")
    }
    if keys.contains(where: { ["to", "add", "from", "older", "is"].contains($0.name) }) {
      _ = declaredRow(name)
      return
    }
    for pair in keys where !hasRow {
      findings.error(
        .missingKey, at: pair.key, "`\(pair.name)` needs `row`",
        hint: "add the field that says which row, such as `row: order_id`")
    }
  }

  private mutating func read(_ pair: Pair, of id: StepID, into access: inout RowAccess?) {
    let (steps, row) = (
      pair.name == "from" ? [] : readSteps(pair.value, graph[id].handler, parent: id), access?.declared
    )
    switch pair.name {
    case "found": access?.found += steps
    case "missing": access?.missing += steps
    case "else": access?.otherwise = steps
    case "if": access?.isConditional = true
    case "is": for branch in pair.value.pairs ?? [] { readCase(branch, of: id, into: &access) }
    case "from": access?.states = row.map { states(pair.value, of: $0) }
    case "older": access?.older = readAge(sources.steps[id.index])
    case "to": access?.change = row.flatMap { state(pair.value, of: $0) }.map { .set($0) } ?? .keep
    case "add": access?.change = .add(pair.value.integer ?? 0)
    default: break
    }
  }

  private mutating func readCase(_ branch: Pair, of id: StepID, into access: inout RowAccess?) {
    let steps = readSteps(branch.value, graph[id].handler, parent: id)
    let isBuiltIn = branch.name == "found" || branch.name == "missing"
    if isBuiltIn, let other = sources.steps[id.index].pair(branch.name) {
      findings.error(
        .duplicateName, at: branch.key, "this read has `\(branch.name)` twice", see: (other.key, "the other one"))
    }
    if branch.name == "found" {
      access?.found += steps
    } else if let state = access?.declared.flatMap({ state(branch.key, of: $0) }) {
      if state == .missing { access?.missing += steps } else { access?.cases.append(.init(state, steps: steps)) }
    }
  }

  /// A write to a row with a value has to say what becomes of that.
  private mutating func completeChange(of row: Int, _ item: Item, in access: inout RowAccess?) {
    let (declared, name) = (graph.rows[row], shortened(graph[graph.rows[row].name]))
    if let add = item.pair("add"), let to = item.pair("to") {
      findings.error(
        .conflictingKeys, at: add.key, "a write has `to` or `add`, not both", see: (to.key, "the other one"))
    } else if let add = item.pair("add"), declared.range == nil {
      findings.error(.misplacedKey, at: add.key, "`add` is for counters, and `\(name)` has no `range`")
    }
    // Nobody outside the process sees a write to memory, so it is a transition and never an effect.
    if declared.isInMemory, !declared.hasValue, access?.change == nil { access?.change = .set(.found) }
    guard declared.hasValue, access?.change == nil else { return }
    access?.change = .keep
    let isMisspelt = item.pairs?.contains { StepTables.steps.table("write")?.key($0.name) == nil } ?? false
    guard !isMisspelt, access?.isGuarded != true || access?.states?.contains(.missing) == true else { return }
    findings.error(
      .missingKey, at: item["write"] ?? item,
      "a write of `\(name)` needs `to`\(declared.range == nil ? "" : " or `add`")",
      hint: "such as `\(declared.states.last.map { "to: \(shortened($0))" } ?? "add: 1")`")
  }

  private mutating func check(_ access: RowAccess, of id: StepID, at row: Pair) {
    let (item, handler) = (sources.steps[id.index], graph[id].handler)
    let node = graph[graph[handler].node]
    if node.kind == .stream, access.declared == nil {
      let name = shortened(graph[id].rowName.map { graph[$0] } ?? "NAME")
      let declaration = "{by: \(shortened(graph[access.field])), in: \(shortened(node.name))}"
      findings.error(
        .misplacedKey, at: row.key, "a stream job cannot use the rows of a database",
        hint: "declare it as the job's state, `rows: {\(name): \(declaration)}`, or move the step to a service")
    } else if case .read(let name, _?, _) = graph[id].verb {
      findings.error(
        .misplacedKey, at: row.key, "`row` is for the node's own database, and `\(shortened(graph[name]))` is a table",
        hint: "limit the age of a table with `max_age`")
    } else if let declared = access.declared {
      guard access.field == graph.rows[declared].field || faultyRows.has(declared) else {
        let field = shortened(graph[graph.rows[declared].field])
        return findings.error(
          .conflictingKeys, at: row.value, "this row is declared `by: \(field)`", hint: "remove `row`")
      }
    } else if graph.isFresh(access.field) {
      reportFresh(access.field, at: row.value)
    }
    if let otherwise = item.pair("else"), access.otherwise != nil,
      ["if", "from", "older"].allSatisfy({ item[$0] == nil })
    {
      let guardKey = access.declared == nil ? "if: unchanged" : "from"
      findings.error(
        .missingKey, at: otherwise.key, "`else` needs `\(guardKey)`: no other write is refused",
        hint: "add `\(guardKey)`, or remove `else`")
    }
    let needsTransaction = access.locks && graph.rowStorage(at: id) == .database
    if needsTransaction, node.work != .transactional, let lock = item.pair("lock"), !isWrittenInTransaction(id) {
      findings.error(
        .misplacedKey, at: lock.key, "`lock` needs a `tx`: outside of one, the lock ends with the read",
        hint: "put this read and the writes that depend on it into one `tx`")
    }
    let earlier = graph.steps[..<id.index].reversed().prefix { $0.handler == handler }
    let hasVersion = earlier.contains { $0.readsRow || access.declared != nil && $0.row?.declared == access.declared }
    if access.isConditional, let condition = item.pair("if"), !hasVersion, !graph[handler].isVisit {
      findings.warning(
        .misplacedKey, at: condition.key, "`if: unchanged` has no effect: this handler has not read a row",
        hint: "put a `read` with `row` before it")
    }
  }

  /// By the file, because an enclosing step has no verb while its steps are read.
  func isWrittenInTransaction(_ id: StepID) -> Bool {
    graph.nesting(of: id).dropFirst().contains { sources.steps[$0.index]["tx"] != nil }
  }

  mutating func readIsolation(of id: StepID, _ item: Item) {
    guard let pair = item.pair("isolation") else { return }
    graph.steps[id.index].isolation = pair.value.word(Isolation.self)
    guard isWrittenInTransaction(id) else { return }
    findings.error(.misplacedKey, at: pair.key, "a nested `tx` is part of the outer one, and has its `isolation`")
  }

  /// Warns about row reads that cannot race with any write, because the design would then pass vacuously.
  mutating func warnAboutIdleRows(_ design: GraphIndex) {
    guard graph.hasRows else { return }
    warnAboutUnwrittenRows()
    let writes = Dictionary(grouping: graph.steps.filter { $0.verb.ownEffect != nil }) { $0.verb.ownEffect }
    for (id, step) in zip(graph.stepIDs, graph.steps) where step.readsRow && step.row?.declared == nil {
      guard let name = step.rowName, let access = step.row, let item = sources.steps[id.index]["read"] else { continue }
      let (node, row) = (graph[step.handler].node, shortened(graph[name]))
      let own = (writes[name] ?? []).filter { graph[$0.handler].node == node }
      guard own.contains(where: { $0.row?.field == access.field }) else {
        let field = "row: \(shortened(graph[access.field]))"
        let other = writes[name]?.first.map { shortened(graph[graph[$0.handler].node].name) }
        let hint = other.map { "`\($0)` has a database of its own: to share the row, declare it under `rows`" }
        findings.warning(
          .idleRow, at: item, "`\(shortened(graph[node].name))` never writes the row `\(row)`, so it is always missing",
          hint: own.isEmpty ? hint ?? "add `{write: \(row), \(field)}`" : "give its `write` the same `\(field)`")
        continue
      }
      let rival = writes[name]?.first { $0.row?.field == access.field && graph[$0.handler].node != node }
      if access.branches.isEmpty, let other = rival.map({ shortened(graph[graph[$0.handler].node].name) }) {
        findings.warning(
          .idleRow, at: item, "`\(other)` writes `\(row)` in a database of its own, so it never races with this read",
          hint: "if they share a database, declare the row under `rows`; otherwise rename one row")
        continue
      }
      let isUsed = design.steps(of: step.handler).contains { later in
        later > id && graph[later].writesRow
          && (graph[later].rowName == name || graph[later].row?.isConditional == true)
      }
      guard access.branches.isEmpty, !access.locks, !isUsed else { continue }
      findings.warning(
        .idleRow, at: item, "nothing in this handler depends on the read of `\(row)`",
        hint: "add `found` or `missing`, or put the `write` that depends on it into the same handler")
    }
  }

  mutating func readLock(_ item: Item?, into node: inout Node) {
    node.hasOneLock = isOneLock(item)
    node.serial = node.hasOneLock ? nil : lockField(item)
    if node.isSerial { node.busy = item?["busy"]?.word(BusyPolicy.self) ?? .wait }
    guard node.isSerial, let lease = item?.pair("lease") else { return }
    node.lockLease = lease.value.limit
    if node.kind == .stream {
      findings.error(.misplacedKey, at: lease.key, "a stream job cannot use a stored lock", hint: "remove `lease`")
    } else if node.lockLease == .zero {
      findings.error(.outOfRange, at: lease.value, "the `lease` of a lock must be longer than zero")
    }
  }
}
