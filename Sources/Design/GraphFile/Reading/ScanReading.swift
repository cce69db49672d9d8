import Documents
import Primitives
import ProgressGraph
import Text

/// Reads a `scan`, whose steps become a handler of their own
/// (Sources/Engine/GraphNodes/README.md#why-rows-are-built-this-way).
extension GraphAssembly {
  mutating func readScan(of id: StepID, _ item: Item) {
    guard let verb = item.pair("scan"), let row = declaredRow(verb.value) else { return unread.add(item) }
    let (handler, node) = (graph[id].handler, graph[graph[id].handler].node)
    var access = RowAccess(field: graph.rows[row].field)
    access.declared = row
    access.states = item["in"].map { states($0, of: row) }
    access.older = readAge(item)
    access.visit = claimHandler(of: verb, in: node)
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
}
