public import Primitives

/// Where each item field has a value: in its steps, and in the work that only they start.
///
/// Cost: two walks of the flow for each field.
public struct ItemScopes: Sendable {
  private struct Scope: Sendable {
    /// The steps that are nested in a step with this `by`.
    let nested: Set<StepID>
    /// The vertices of `GraphIndex.flow` that work can reach with a value, and without one.
    let withValue: Set<Int>
    let withoutValue: Set<Int>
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
    scopes[field]?.nested.contains(step) == true || has(field, in: graph[step].handler)
  }

  public func has(_ field: NameID, in handler: HandlerID) -> Bool {
    scopes[field].map { $0.withValue.contains(handler.index) && !$0.withoutValue.contains(handler.index) } ?? true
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
    let nested = Set(graph.stepIDs.filter { graph.itemSteps(around: $0).contains { graph[$0].itemField == field } })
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
