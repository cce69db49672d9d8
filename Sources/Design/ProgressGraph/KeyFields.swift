public import Primitives

extension Graph {
  /// The fields of triggers that some part of the design goes by, in the order of channels, nodes, steps and
  /// expectations, each once. Words that stand for a new value on every attempt are no fields.
  public var keyFields: [NameID] {
    var fields = channels.map(\.key) + nodes.map(\.serial)
    for step in steps { fields += [step.verb.key, step.verb.version, step.row?.field] }
    fields += rows.map { $0.field }
    fields += expectations.ordered.map { $0.field } + statedFields
    return fields.compactMap { $0 }.filter { !isFresh($0) && itemField($0) == nil }.withoutRepeats
  }

  /// The fields by which the file counts an effect, or judges an implication.
  public var statedFields: [NameID] {
    expectations.values.filter { $0.source == .stated }.map(\.field) + expectations.implies.compactMap(\.scope?.field)
  }

  /// A key that differs on every attempt, so that no receiver ever recognises it (HW203).
  public func isFresh(_ key: NameID) -> Bool {
    switch self[key].lowercased() {
    case "uuid", "now", "random", "attempt": true
    default: generatedKeys.contains(key)
    }
  }
}
