public import Primitives

/// The field to whose value an effect belongs (Tests/Engine/OutcomeTests/README.md#the-value-of-an-effect). One without
/// it belongs to its request.
public struct EffectValue: Equatable, Sendable {
  /// What names the field. The first that fits counts.
  public enum Source: Comparable, Sendable {
    /// An entry of `once` or `at_most_once`.
    case stated
    /// Such an entry with `none`. The field is that word, and no two requests share it.
    case statedRequest
    /// The innermost `by` around the effect.
    case item
    /// A row that its work changes so that later work skips it, or whose scan starts it.
    case claim
    /// Its idempotency key.
    case key
    /// A declared row that its work changes, or whose changes guard it.
    case row
  }

  public var effect: NameID
  public var field: NameID
  public let source: Source
  /// True if all work for one value owes one effect. A fan-out has several, and a key alone does not make two requests
  /// the same work.
  public var isOncePerValue = true
  /// Whether the name of its expectation has the field. Baselines and scripts know it by that name.
  public var isInName = true
  /// The other fields that the file can mean; nil stands for the request.
  public var otherReadings: [NameID?] = []

  public init(_ effect: NameID, by field: NameID, from source: Source) {
    (self.effect, self.field, self.source) = (effect, field, source)
  }

  public var isStated: Bool { source <= .statedRequest }
}

extension Expectations {
  public func value(of effect: NameID) -> EffectValue? { values.first { $0.effect == effect } }

  /// The effects under `once` and `at_most_once` that are counted for each value of a field, and not for each request.
  public var oncePerValue: [EffectValue] { values.filter(isCountedByField) }

  public func countingField(of effect: NameID) -> NameID? {
    value(of: effect).flatMap { isCountedByField($0) ? $0.field : nil }
  }

  private func isCountedByField(_ value: EffectValue) -> Bool {
    value.isOncePerValue && value.source != .statedRequest
      && (once.contains(value.effect) || atMostOnce.contains(value.effect))
  }
}

extension Graph {
  /// The field in which requests must agree to form a group of this effect, or to undo it for each other. The write of
  /// a row belongs to that row here.
  public func groupingField(of effect: NameID) -> NameID? {
    let value = expectations.value(of: effect)
    if value?.source == .statedRequest { return nil }
    if let value, value.source <= .claim { return value.field }
    return steps.first { $0.effect == effect && $0.row != nil }?.row?.field ?? value?.field
  }

  /// The field in which requests must agree for this effect to exclude another one. A key of its own does not keep it
  /// apart from the other effects of its row: an order can be shipped or refunded, whatever ids those have.
  public func excludingField(of effect: NameID) -> NameID? {
    let fields = [groupingField(of: effect)] + (expectations.value(of: effect)?.otherReadings ?? [])
    return fields.first { $0.map(racedFields.contains) == true } ?? fields[0]
  }

  /// The fields for whose values the implication can be meant, the deciding one first. Nil stands for the request.
  public func readings(of implication: Expectations.Implication) -> [NameID?] {
    if let stated = implication.scope { return [stated.field] }
    if let row = implication.terms.compactMap(\.row).first { return [rows[row].field] }
    let names = implication.terms.filter { !$0.isSignal }.map(name(in:))
    var fields = names.map(groupingField)
    // Terms of different entry points meet only through a field, so a row counts even beside a finer key.
    if !GraphIndex(self).hasEntryPoint(leadingToAll: names) {
      fields += names.compactMap(expectations.value).flatMap(\.otherReadings)
    }
    let shareable = shareableFields
    let deciding = fields.first { $0.flatMap(requestField(of:)).map(shareable.contains) == true } ?? fields.first ?? nil
    return ([deciding] + fields.prefix(names.count)).withoutRepeats
  }

  /// The field for each value of which the implication is judged; nil for each request.
  public func field(of implication: Expectations.Implication) -> NameID? { readings(of: implication)[0] }
}

extension GraphIndex {
  /// False if the effects come only from different entry points, so that no single request has them all.
  public func hasEntryPoint(leadingToAll names: [NameID]) -> Bool {
    let flow = flow()
    let reached = graph.workflow.entryPoints.map { entry in
      let steps = handlers(below: handlers(of: entry).map(\.index), in: flow).flatMap(steps(of:))
      return names.filter(Set(steps.flatMap { effectNames(of: graph[$0]) }).contains)
    }
    return reached.allSatisfy(\.isEmpty) || reached.contains { $0.count == names.count }
  }
}
