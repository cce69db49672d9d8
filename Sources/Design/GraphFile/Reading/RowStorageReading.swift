import Documents
import Primitives
import ProgressGraph

/// Reads where a declared row lives and for how long, and reports the uses that its storage rules out.
extension GraphAssembly {
  // MARK: Declarations

  mutating func readStorage(of row: inout DeclaredRow, _ item: Item) {
    row.expires = item["expires"]?.duration
    if row.expires == .zero, let value = item["expires"] {
      findings.error(
        .outOfRange, at: value, "`expires` must be longer than zero", hint: "leave it out for a row that stays")
    }
    row.isInMemory = item["memory"]?.flag ?? false
    if let name = item["in"] {
      row.owner = owner(named: name, of: item)
    } else if row.isInMemory, !hasUnknownKey(item), let memory = item.pair("memory") {
      findings.error(.missingKey, at: memory.key, "`memory` needs `in`", hint: "add `in: NODE`, whose memory it is")
    }
  }

  /// Nil after a mistake.
  private mutating func owner(named item: Item, of declaration: Item) -> NodeID? {
    guard let name = item.validName else { return nil }
    guard let id = nodeIDs[name] else {
      findings.unknown(
        .unknownName, at: item, "no node is named `\(shortened(name))`", word: name,
        candidates: graph.nodes.map(\.name),
        otherwise: "name the node that uses the row; for a row of the shared database, leave `in` out")
      return nil
    }
    let (node, keys) = (graph[id], sources.nodes[id.index].value)
    let isBareExternal = node.kind == .external && keys["do"] == nil && keys["handlers"] == nil
    guard node.kind != .client, !isBareExternal else {
      let reason = isBareExternal ? "has no steps" : "is a client"
      findings.error(
        .conflictingKeys, at: item, "`\(shortened(name))` \(reason), so no row can live in it",
        hint: "name the node that reads and writes the row")
      return nil
    }
    if declaration["memory"]?.flag == true || node.kind == .stream || node.work == .durable { return id }
    // A misspelt word is one mistake, not two.
    let words = [("kind", node.kind.rawValue), ("work", node.work.rawValue), ("engine", node.engine ?? "")]
    let hasUnknownWord = words.contains { key, word in keys[key] != nil && keys[key]?.text != word }
    let hasUnknownFlag = declaration["memory"] != nil && declaration["memory"]?.flag == nil
    guard !hasUnknownWord, !hasUnknownFlag, !hasUnknownKey(declaration) else { return nil }
    findings.error(
      .conflictingKeys, at: item, "`\(shortened(name))` is neither a stream job nor a durable node",
      hint: "add `memory: true` if the row is in its process, or remove `in` if it is in a database")
    return nil
  }

  private func hasUnknownKey(_ declaration: Item) -> Bool {
    declaration.pairs?.contains { RowTables.declaration.key($0.name) == nil } ?? true
  }

  // MARK: Expectations

  /// The position of the row that an expectation names; nil, with an error, if it is unknown or in memory.
  mutating func lastingRow(_ item: Item) -> Int? {
    guard let row = declaredRow(item) else { return nil }
    guard graph.storage(ofRow: row) == .memory else { return row }
    findings.error(
      .conflictingKeys, at: item, "expectations judge what lasts, and \(quotedName(ofRow: row)) is in memory",
      hint: "expect the effects that depend on it")
    return nil
  }

  // MARK: Steps

  /// Precondition: all steps are read, because an engine's `resume` decides which of them are recorded.
  mutating func checkRowStorage() {
    guard let declarations = root["rows"]?.pairs else { return }
    for id in graph.stepIDs {
      guard let row = graph[id].row?.declared, let name = sources.steps[id.index][graph[id].keyword] else { continue }
      let node = graph[graph[id].handler].node
      let declaration = declarations[row].value
      let hasUnreadOwner = graph.rows[row].owner == nil && (declaration["in"] != nil || hasUnknownKey(declaration))
      let isScanOfJob = graph[id].isScan && graph[node].kind == .stream
      // Both have their own error.
      guard !hasUnreadOwner, !isScanOfJob else { continue }
      if let owner = graph.rows[row].owner, owner != node {
        let route = graph[owner].kind == .stream ? "let the job publish it" : "`call` a handler of that node"
        findings.error(
          .conflictingKeys, at: name, "only `\(shortened(graph[owner].name))` can use \(quotedName(ofRow: row))",
          hint: "\(route), or remove `in` for a row of the shared database",
          see: (declaration["in"] ?? declaration, "the row's node"))
      } else if graph.rows[row].owner != nil {
        checkOwnAccess(id, to: row, at: name)
      } else if graph[node].kind == .stream {
        findings.error(
          .misplacedKey, at: name, "a stream job cannot use the rows of a database",
          hint: "give the row `in: \(shortened(graph[node].name))` if it is the job's state, or use a service")
      }
    }
  }

  private mutating func checkOwnAccess(_ id: StepID, to row: Int, at name: Item) {
    let (step, storage) = (graph[id], graph.storage(ofRow: row))
    func reject(_ key: String, hint: String) {
      guard let pair = sources.steps[id.index].pair(key) else { return }
      let place = storage == .memory ? "memory" : storage == .job ? "a stream job" : "a durable node"
      findings.error(.misplacedKey, at: pair.key, "`\(key)` is not for a row in \(place)", hint: hint)
    }
    if step.row?.locks == true {
      reject("lock", hint: storage == .job ? Self.jobHasNoRaces : "give the node `serial`, or write with `from`")
    }
    if storage != .journal {
      reject(step.isScan ? "scan" : "older", hint: "give the row `expires`, or keep it in a database")
    }
    switch storage {
    case .job: reject("if", hint: Self.jobHasNoRaces)
    case .memory:
      let hint = "remove it: a repeat writes again, unless `from` refuses it"
      if step.verb.identity != nil { for key in ["key", "version"] { reject(key, hint: hint) } }
    case .journal:
      // In a branch of a block that is not recorded, the write keeps the entry that it needs.
      if step.writesRow, graph.stepsJournaledByRelease5.contains(id) { graph.steps[id.index].isRecorded = true }
      guard step.writesRow, let (obstacle, hint) = obstacle(toJournaling: id) else { return }
      let message = "a write of \(quotedName(ofRow: row)) needs its own journal entry, but this step \(obstacle)"
      findings.error(.conflictingKeys, at: name, message, hint: hint)
    case .database: preconditionFailure("a row with an owner is not in the database")
    }
  }

  private static let jobHasNoRaces = "remove it: two records with the same row never run at once"

  private func obstacle(toJournaling id: StepID) -> (text: String, hint: String)? {
    if graph.activity(around: id) != nil { return ("is in a block with `retry`", "move it out of the block") }
    if graph.transaction(around: id) != nil { return ("is in a `tx`", "move it out: a `tx` belongs to the database") }
    guard !graph[id].isRecorded else { return nil }
    let isStated = graph.nesting(of: id).contains { sources.steps[$0.index]["recorded"]?.flag == false }
    return isStated
      ? ("is not `recorded`", "remove `recorded: false`")
      : ("runs again after the next wait", "put a `checkpoint` between them")
  }

  private func quotedName(ofRow row: Int) -> String { "`\(shortened(graph[graph.rows[row].name]))`" }
}
