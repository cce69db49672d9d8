public import Primitives

/// A field that has one value for each item of an `each`, or each turn of a loop (docs/graph-file.md#items-and-turns).
public struct ItemField: Equatable, Sendable {
  public let name: NameID
  /// The steps whose `by` it is.
  public var steps: [StepID]
  /// Its place in an `ItemPath`: deeper than that of every field that can be around it.
  public var level = 0
  /// The most values that it has inside one enclosing item.
  public var count = 0
  /// The numbers that its items can have. Those of other fields of its level differ.
  public var numbers = 1..<1
  /// The key under which its handlers are always started. Requests that share this key have the same items.
  public var startKey: NameID?

  public init(name: NameID, steps: [StepID]) { (self.name, self.steps) = (name, steps) }

  /// The path of one of its items. See `ItemPath.entering`.
  public func item(_ position: Int, in outer: ItemPath, earlierDecisions: Int? = nil) -> ItemPath {
    outer.entering(
      level: level, position: position, of: count, offset: numbers.lowerBound - 1, earlierDecisions: earlierDecisions)
  }
}

extension Graph {
  public func itemField(_ name: NameID?) -> ItemField? { itemFields.first { $0.name == name } }

  /// The fields that have a value in the path.
  public func itemFields(in path: ItemPath) -> [ItemField] {
    itemFields.filter { $0.numbers.contains(path[$0.level].number) }
  }

  /// The deepest field that has a value in the path.
  public func innermostField(in path: ItemPath) -> ItemField? { itemFields(in: path).max { $0.level < $1.level } }

  /// True if the paths have different values of some field.
  public func areSiblings(_ one: ItemPath, _ other: ItemPath) -> Bool {
    itemFields(in: one).contains { $0.numbers.contains(other[$0.level].number) && one[$0.level] != other[$0.level] }
  }

  /// The part of the path that decides the field's value: nothing, for a field of the request.
  public func items(_ path: ItemPath, deciding field: NameID?) -> ItemPath {
    path == .none ? .none : itemField(field).map { path.prefix($0.level + 1) } ?? .none
  }

  /// The value of a field for some work; without a field, its request.
  ///
  /// - Parameter isShared: whether all requests of the load have the same values of the field.
  @inlinable
  public func value(of field: NameID?, for lineage: Lineage, isShared: Bool) -> KeyValue {
    let root = isShared ? 1 : lineage.root
    guard lineage.items != .none, let level = itemField(field)?.level else { return KeyValue(field: field, root: root) }
    return KeyValue(field: field, root: root, item: lineage.items[level])
  }

  /// True for the field of a loop.
  public func isTurn(_ field: ItemField) -> Bool { field.steps.contains { !self[$0].verb.forks } }

  /// The steps with `by` around this one in its handler, innermost first.
  public func itemSteps(around step: StepID) -> [StepID] {
    guard !itemFields.isEmpty else { return [] }
    return blocks(around: step).filter { $0.kind != .compensation && self[$0.owner].itemField != nil }.map(\.owner)
  }

  /// The field of the request that decides whether two requests share values of this one; nil if they never do.
  public func requestField(of field: NameID) -> NameID? {
    let keys = sequence(first: field) { itemField($0)?.startKey }
    return keys.prefix(itemFields.count + 1).first { itemField($0) == nil }
  }

  /// These fields of a request, those that they belong to, and the item fields that are shared with them.
  public func fields(sharedWith same: [NameID]) -> [NameID] {
    var shared = same
    while let link = workflow.belongsTo.first(where: { shared.contains($0.field) && !shared.contains($0.owner) }) {
      shared.append(link.owner)
    }
    return (shared + itemFields.map(\.name).filter { requestField(of: $0).map(shared.contains) == true }).withoutRepeats
  }
}
