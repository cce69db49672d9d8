import Documents
import Primitives
import ProgressGraph
import Text

/// Reads a `scan`, whose steps become a handler of their own
/// (Sources/Engine/GraphNodes/README.md#why-rows-are-built-this-way).
extension GraphAssembly {
  /// Adds a handler for each scan of the node. Precondition: its other handlers are the last of the graph.
  mutating func addVisitHandlers(of node: Int) {
    guard root["rows"] != nil else { return }
    func scans(in item: Item) -> [Item] {
      let inner = (item.elements ?? item.pairs?.map(\.value) ?? []).flatMap(scans)
      return item["scan"]?.text == nil ? inner : [item] + inner
    }
    for owner in graph.nodes[node].handlers {
      for step in scans(in: sources.handlers[owner.index].value) {
        guard let verb = step.pair("scan"), let row = verb.value.validName, let steps = step["do"] else { continue }
        let names = (1...).lazy.map { "scan \(row)" + ($0 > 1 ? "-\($0)" : "") }
        let id = HandlerID(graph.handlers.count)
        addHandler(
          names.first { [taken = handlerIDs[node]] in taken[$0] == nil }, of: node,
          at: Pair(key: verb.key, value: steps))
        guard id.index < graph.handlers.count else { return }
        graph.handlers[id.index].triggers = [.scan]
        unclaimedVisits.append(id)
        visitOwners[id] = owner
      }
    }
  }

  mutating func readScan(of id: StepID, _ item: Item) {
    guard let verb = item.pair("scan"), let row = declaredRow(verb.value) else { return unread.add(item) }
    let (handler, node) = (graph[id].handler, graph[graph[id].handler].node)
    var access = RowAccess(field: graph.rows[row].field)
    access.declared = row
    access.states = item["in"].map { states($0, of: row) }
    access.older = readAge(item)
    // With an alias, one item stands for several scans.
    let position = unclaimedVisits.firstIndex {
      graph[$0].node == node && sources.handlers[$0.index].key.place == verb.key.place
    }
    access.visit = position.map { unclaimedVisits.remove(at: $0) }
    graph.steps[id.index].row = access
    if let states = item["in"], access.states?.contains(.missing) == true {
      findings.error(.conflictingKeys, at: states, "a scan cannot select a row that is `missing`")
    }
    if graph[node].kind == .stream {
      findings.error(.misplacedKey, at: verb.key, "`scan` is not for stream jobs", hint: "move it to a service")
    } else if isWrittenInTransaction(id) {
      findings.error(
        .misplacedKey, at: verb.key, "a `scan` cannot be in a `tx`: each visit is a request of its own",
        hint: "put the `tx` under its `do`")
    } else if graph[handler].isVisit {
      findings.error(
        .misplacedKey, at: verb.key, "a `scan` cannot be in another `scan`",
        hint: "`read` the row of the visited request, or put the scans one after the other")
    }
  }

  mutating func readAge(_ item: Item) -> SimDuration? { item["older"]?.duration.flatMap { $0 > .zero ? $0 : nil } }

  /// The labels that the steps of a scan cannot have, so that faults name them like any nested step.
  func labels(around visit: HandlerID) -> [String] {
    guard let owner = visitOwners[visit] else { return [] }
    return graph.steps.reversed().prefix { graph[$0.handler].node == graph[visit].node }
      .filter { $0.handler == owner || $0.handler != visit && visitOwners[$0.handler] == owner }.map(\.label)
  }
}
