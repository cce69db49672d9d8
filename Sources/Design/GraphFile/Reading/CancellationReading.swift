import Documents
import Primitives
import ProgressGraph

/// Reads the `cancels` key of steps. This runs after all steps are read, because `cancels` can name a later step.
extension GraphAssembly {
  mutating func readCancellations() {
    let cancelling = graph.stepIDs.filter {
      graph[$0].verb.ownEffect != nil && sources.steps[$0.index]["cancels"] != nil
    }
    guard !cancelling.isEmpty else { return }
    let byName = Dictionary(grouping: graph.stepIDs) { id in graph[id].verb.ownEffect.map { graph[$0] } }
    for id in cancelling {
      guard let pair = sources.steps[id.index].pair("cancels"), let name = pair.value.validName,
        canRemember(id, at: pair.key)
      else { continue }
      for target in targets(among: byName[name] ?? [], of: id, at: pair.value) where hasKey(of: id, target) {
        graph.steps[id.index].cancels = graph[target].verb.ownEffect
        graph.steps[target.index].cancelledBy.append(id)
      }
    }
  }

  /// Checks that a cancelling step has a stable idempotency key, under which the cancellation is stored.
  private mutating func canRemember(_ id: StepID, at place: Item) -> Bool {
    let item = sources.steps[id.index]
    if graph[node(of: id)].kind == .stream {
      findings.error(
        .misplacedKey, at: place, "a stream job cannot refuse a record, so it has no `cancels`",
        hint: "make it a service that reads the topic")
    } else if item["version"] != nil, !isNone(item["version"]) {
      findings.error(
        .conflictingKeys, at: place, "`cancels` and `version` exclude each other",
        hint: "a versioned write stores a version, not a key; remove one of them")
    } else if let key = graph[id].verb.key {
      guard graph.isFresh(key) else { return true }
      reportConflict(
        with: item["key"], at: place, "`cancels` needs a stable `key`, but `\(graph[key])` is new each time",
        hint: "use the field that the request and its cancellation share")
    } else {
      reportConflict(
        with: item["key"], at: place, "`cancels` needs a `key` by which the node remembers the cancellation",
        hint: "add the field that the request and its cancellation share, such as `key: order_id`")
    }
    return false
  }

  /// The steps in `named` that belong to the node of the cancelling step `id`. Reports an error if there is none.
  private mutating func targets(among named: [StepID], of id: StepID, at place: Item) -> [StepID] {
    let (name, home) = (place.text ?? "", node(of: id))
    let own = named.filter { node(of: $0) == home }
    if own.contains(id) {
      findings.error(
        .conflictingKeys, at: place, "`\(shortened(name))` cannot cancel itself",
        hint: "put `cancels: \(shortened(name))` on the step that undoes it")
      return []
    }
    guard own.isEmpty, !unread.mayInclude(name) else { return own }
    if let other = named.first.map({ shortened(graph[node(of: $0)].name) }) {
      findings.error(
        .unknownName, at: place,
        "`\(shortened(name))` happens in `\(other)`, and only that node can refuse it",
        hint: "move this step to a handler of `\(other)`")
    } else {
      let others = graph.stepIDs.filter { $0 != id && node(of: $0) == home }.compactMap { graph[$0].verb.ownEffect }
      findings.unknown(
        .unknownName, at: place, "`\(shortened(graph[home].name))` has no effect or write `\(shortened(name))`",
        word: name, candidates: others.map { graph[$0] })
    }
    return []
  }

  private mutating func hasKey(of id: StepID, _ target: StepID) -> Bool {
    guard let key = graph[id].verb.key, graph[target].verb.key != key else { return true }
    let (item, wanted) = (sources.steps[target.index], shortened(graph[key]))
    let found = graph[target].verb.key.map { "has the key `\(shortened(graph[$0]))`" } ?? "has no key"
    reportConflict(
      with: item["key"], at: item["key"] ?? item,
      "this step \(found), but `\(shortened(graph[id].label))` cancels it by `\(wanted)`",
      hint: "give both `key: \(wanted)`")
    return false
  }

  private func node(of step: StepID) -> NodeID { graph[graph[step].handler].node }
}
