import Documents
import Primitives
import ProgressGraph

/// Items and turns: the fields that `by` declares, and where they may be used.
extension GraphAssembly {
  /// Each field costs a walk of the design.
  private static var mostItemFields: Int { 64 }

  mutating func readItemFields() {
    for steps in graph.stepIDs.filter({ graph[$0].itemField != nil }).grouped(by: { graph[$0].itemField }) {
      guard let name = graph[steps[0]].itemField else { continue }
      guard graph.itemFields.count < Self.mostItemFields else {
        return findings.error(.outOfRange, at: by(steps[0]), "more than \(Self.mostItemFields) fields have a `by`")
      }
      graph.itemFields.append(ItemField(name: name, steps: steps))
      for step in steps { checkDeclaration(of: name, at: step) }
    }
    guard !graph.itemFields.isEmpty else { return }
    let design = GraphIndex(graph)
    for (position, field) in graph.itemFields.enumerated() {
      graph.itemFields[position].count = field.steps.compactMap { graph[$0].verb.iterations }.max() ?? 1
      graph.itemFields[position].startKey = startKey(of: field, in: design)
    }
    nestItemFields(ItemScopes(design))
  }

  private func by(_ step: StepID) -> Item { sources.steps[step.index]["by"] ?? sources.steps[step.index] }

  private mutating func checkDeclaration(of field: NameID, at step: StepID) {
    let name = shortened(graph[field])
    if graph[step].verb.iterations == nil {
      findings.error(
        .misplacedKey, at: by(step), "`by` names the turns of a loop, and this `choose` has no `loop`",
        hint: "add `loop: 1` for a single turn")
    } else if !graph[step].verb.forks, graph.isCompensation(step) {
      findings.error(
        .misplacedKey, at: by(step), "a loop in an `undo` cannot have `by`", hint: "call a handler that has the loop")
    } else if graph.isFresh(field) {
      findings.error(
        .conflictingKeys, at: by(step), "`\(name)` is new each time, so it cannot name an item",
        hint: "use a field, such as `item_id`")
    } else if graph.itemSteps(around: step).contains(where: { graph[$0].itemField == field }) {
      findings.error(
        .duplicateName, at: by(step), "an enclosing step already has `by: \(name)`", hint: "use another field here")
    }
  }

  private func startKey(of field: ItemField, in design: GraphIndex) -> NameID? {
    let handlers = field.steps.map { graph[$0].handler }
    // The key of a message chooses its partition, and does not say that two messages are the same work.
    guard handlers.allSatisfy({ graph[$0].triggers == [.rpc] }) else { return nil }
    let keys = handlers.flatMap(design.callers).map { graph[$0].verb.key }.withoutRepeats
    return keys.count == 1 ? keys[0].flatMap { graph.isFresh($0) ? nil : $0 } : nil
  }

  /// Puts each field one level below all that can be around it, and numbers its values.
  private mutating func nestItemFields(_ scopes: ItemScopes) {
    let fields = graph.itemFields
    let enclosing = fields.map { field in
      fields.indices.filter { other in
        fields[other].name != field.name && field.steps.contains { scopes.mayHave(fields[other].name, at: $0) }
      }
    }
    var levels = fields.map { _ in 0 }
    // Each round settles one more level. Fields that enclose each other end up beyond the limit.
    for _ in 0..<ItemPath.levels { levels = enclosing.map { $0.map { levels[$0] + 1 }.max() ?? 0 } }
    var used = Array(repeating: 0, count: ItemPath.levels)
    for position in fields.indices.sorted(by: { (levels[$0], $0) < (levels[$1], $1) }) {
      let name = shortened(graph[fields[position].name])
      let place = by(fields[position].steps[0])
      let level = levels[position]
      guard level < ItemPath.levels else {
        return findings.error(
          .outOfRange, at: place, "`by: \(name)` can be nested in \(ItemPath.levels) other steps with `by`",
          hint: "the limit is \(ItemPath.levels) levels, counted through calls and messages")
      }
      let first = used[level] + 1
      let outer = enclosing[position].map { graph.itemFields[$0].numbers.upperBound - 1 }.max() ?? 1
      used[level] += fields[position].count * outer
      guard used[level] <= ItemPath.mostItems else {
        return findings.error(
          .outOfRange, at: place, "with `by: \(name)`, this level of items has \(used[level]) values",
          hint: "the limit is \(ItemPath.mostItems) in one request, counted through the enclosing items")
      }
      graph.itemFields[position].level = level
      graph.itemFields[position].numbers = first..<used[level] + 1
    }
  }

  // MARK: Uses

  /// The steps that an item or turn can reach without a failure. It owes their effects on whichever branch it takes.
  func forwardStepsInItems(_ design: GraphIndex) -> [StepID] {
    let nested = graph.stepIDs.filter { design[$0].role == .forward && !graph.itemSteps(around: $0).isEmpty }
    guard !nested.isEmpty else { return [] }
    let visits = graph.steps.compactMap(\.row).filter { graph.itemField($0.field) != nil }.compactMap(\.visit?.index)
    let forward = design.flow { design[$0].role == .forward }
    let below = design.handlers(below: nested.compactMap(design.vertex(after:)) + visits, in: forward)
    return nested + below.flatMap(design.forwardSteps)
  }

  mutating func checkItemUses() {
    guard !graph.itemFields.isEmpty else { return }
    let design = GraphIndex(graph)
    let scopes = ItemScopes(design)
    for (id, step) in zip(graph.stepIDs, graph.steps) where !step.isScan {
      let counted = design.effectNames(of: step).map(graph.expectations.countingField)
      let queues = step.verb.output.map(design.subscribers) ?? []
      let used = [step.verb.key, step.verb.version, step.row?.field] + counted + queues.map { graph[$0].key }
      for case let field? in used.withoutRepeats where !scopes.has(field, at: id) {
        let use = counted.contains(field) ? "is counted by" : "uses"
        reportMissingValue(of: field, at: sources.steps[id.index], "this step \(use)")
      }
    }
    for (id, handler) in zip(graph.handlerIDs, graph.handlers) {
      let places = [Edge.End.node(handler.node)] + handler.channels.map(Edge.End.channel)
      let ordered = graph.expectations.ordered.filter { places.contains($0.place) }.map(\.field)
      // The visits of a scan take the lock, and not the handler that scans.
      let lock = design.steps(of: id).contains { graph[$0].isScan } ? nil : graph[handler.node].serial
      for case let field? in ([lock] + ordered).withoutRepeats where !scopes.has(field, in: id) {
        let use = field == lock ? "`serial`" : "`ordered`"
        reportMissingValue(of: field, at: sources.handlers[id.index].key, "this handler is \(use) by")
      }
    }
  }

  private mutating func reportMissingValue(of field: NameID, at item: Item, _ use: String) {
    let name = shortened(graph[field])
    findings.error(
      .conflictingKeys, at: item, "\(use) `\(name)`, but can run outside the step with `by: \(name)`",
      hint: "reach it only from inside that step, or use a field of the request")
  }
}
