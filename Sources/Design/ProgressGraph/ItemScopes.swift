public import Primitives

/// Where each item field has a value: in its steps, and in the work that only they start.
///
/// Cost: two walks of the flow for each field, and for each event in a chain that carries it.
public struct ItemScopes: Sendable {
  private struct Scope: Sendable {
    /// The steps that are nested in a step with this `by`, or run only for an event from there.
    let nested: Set<StepID>
    /// The vertices of `GraphIndex.flow` that work can reach with a value, and without one.
    let withValue: Set<Int>
    let withoutValue: Set<Int>

    func includes(_ handler: HandlerID) -> Bool {
      withValue.contains(handler.index) && !withoutValue.contains(handler.index)
    }

    func includes(_ step: StepID, in graph: Graph) -> Bool { nested.contains(step) || includes(graph[step].handler) }
  }

  private let index: GraphIndex
  private var graph: Graph { _read { yield index.graph } }
  /// For lookup only.
  private var scopes: [NameID: Scope] = [:]

  public init(_ index: GraphIndex) {
    self.index = index
    for field in graph.itemFields { scopes[field.name] = scope(of: field.name) }
  }

  /// True if the field has a value whenever the step runs. A field of the request always has.
  public func has(_ field: NameID, at step: StepID) -> Bool {
    scopes[field]?.includes(step, in: graph) ?? true
  }

  public func has(_ field: NameID, in handler: HandlerID) -> Bool {
    scopes[field]?.includes(handler) ?? true
  }

  /// True if the item field has a value on some way to the step.
  public func mayHave(_ field: NameID, at step: StepID) -> Bool {
    scopes[field].map { $0.nested.contains(step) || $0.withValue.contains(graph[step].handler.index) } ?? false
  }

  /// The innermost item field that has a value at all of these steps.
  public func innermostField(at steps: [StepID]) -> ItemField? {
    let common = graph.itemFields.filter { field in steps.allSatisfy { has(field.name, at: $0) } }
    return steps.isEmpty ? nil : common.max { $0.level < $1.level }
  }

  private func scope(of field: NameID) -> Scope {
    var nested = Set(graph.stepIDs.filter { graph.itemSteps(around: $0).contains { graph[$0].itemField == field } })
    while true {
      let scope = scope(of: field, nested: nested)
      let added = graph.stepIDs.filter { !scope.includes($0, in: graph) && isOnlyForEvent(from: scope, $0) }
      if added.isEmpty { return scope }
      nested.formUnion(added)
    }
  }

  /// True if the step has a `when`, and only steps with a value publish that event.
  private func isOnlyForEvent(from scope: Scope, _ step: StepID) -> Bool {
    guard let event = index[step].event, scope.withValue.contains(graph[step].handler.index) else { return false }
    let comesFromOutside = graph.workflow.entryPoints.contains {
      if case .channel(_, event) = $0.source { true } else { false }
    }
    let senders = graph.stepIDs.filter { graph[$0].verb.event == event }
    return !comesFromOutside && !senders.isEmpty && senders.allSatisfy { scope.includes($0, in: graph) }
  }

  private func scope(of field: NameID, nested: Set<StepID>) -> Scope {
    let flow = index.flow { !nested.contains($0) && !graph[$0].isScan }
    var targets = (0..<flow.count).map { Array(flow[$0]) }
    for channel in graph.channelIDs {
      targets[index.vertex(of: channel)] += index.deadLetters(of: channel).map(index.vertex(of:))
    }
    let entries =
      graph.workflow.entryPoints.flatMap(index.handlers)
      + graph.handlerIDs.filter { graph[$0].startsItself || graph[$0].isRepair }
    var outside = entries.filter { !graph[$0].isVisit }.map(\.index)
    var inside = graph.stepIDs.filter(nested.contains).compactMap(index.vertex(after:))
    // A visit has the values of its row, and not those of the work that scans.
    for scan in graph.steps.compactMap(\.row) {
      guard let visit = scan.visit?.index else { continue }
      let declarations = graph.itemField(scan.field)?.steps ?? []
      if declarations.isEmpty { outside.append(visit) }
      for step in declarations {
        if scan.field == field || nested.contains(step) {
          inside.append(visit)
        } else {
          targets[graph[step].handler.index].append(visit)
        }
      }
    }
    let arcs = Arcs(targets)
    return Scope(
      nested: nested, withValue: Set(arcs.reached(from: inside)), withoutValue: Set(arcs.reached(from: outside)))
  }
}
