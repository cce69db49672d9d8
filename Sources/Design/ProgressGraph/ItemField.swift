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
  /// The key under which its handlers are always started. Requests that share this key have the same items.
  public var startKey: NameID?

  public init(name: NameID, steps: [StepID]) { (self.name, self.steps) = (name, steps) }
}

extension Graph {
  public func itemField(_ name: NameID?) -> ItemField? { itemFields.first { $0.name == name } }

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

  /// These fields of a request, and the item fields that are shared with them.
  public func fields(sharedWith same: [NameID]) -> [NameID] {
    (same + itemFields.map(\.name).filter { requestField(of: $0).map(same.contains) == true }).withoutRepeats
  }
}
