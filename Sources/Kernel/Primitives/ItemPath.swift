/// The items and turns that work is in, one for each level of nested `by` (docs/graph-file.md#items-and-turns).
public struct ItemPath: Hashable, Sendable {
  /// One value of an item field within a request.
  public struct Item: Hashable, Sendable {
    static let bits = 21
    fileprivate static let numberBits = 14

    /// Of work outside the field's step.
    public static let none = Item(raw: 0)

    let raw: UInt64

    init(raw: UInt64) { self.raw = raw & (1 << Self.bits - 1) }

    /// From 1, counted through all enclosing items and all fields of its level.
    public var number: Int { Int(raw) & (1 << Self.numberBits - 1) }
    /// How often its turn was decided before, modulo 128.
    public var earlierDecisions: Int { Int(raw) >> Self.numberBits }
  }

  public static let levels = 3
  /// The most values of one level in a request, which the reader enforces.
  public static let mostItems = 10_000
  public static let none = ItemPath(raw: 0)

  /// The outermost level is in the lowest bits.
  public let raw: UInt64

  public init(raw: UInt64) { self.raw = raw }

  public subscript(level: Int) -> Item { Item(raw: raw >> (level * Item.bits)) }

  /// The path without the levels from this one on.
  public func prefix(_ levels: Int) -> ItemPath { ItemPath(raw: raw & (1 << (levels * Item.bits) - 1)) }

  /// The number of levels up to the innermost item.
  public var depth: Int { (UInt64.bitWidth - raw.leadingZeroBitCount + Item.bits - 1) / Item.bits }

  /// - Parameters:
  ///   - position: from 0, below `count`.
  ///   - offset: how many numbers the other fields of this level have before this one.
  ///   - earlierDecisions: nil for an item of `each`, which is as new as the turn around it.
  public func entering(level: Int, position: Int, of count: Int, offset: Int = 0, earlierDecisions: Int? = nil)
    -> ItemPath
  {
    let outer = prefix(level)
    let enclosing = outer[max(0, outer.depth - 1)]
    let number = offset + max(0, enclosing.number - 1) * count + position + 1
    let item = Item(raw: UInt64((earlierDecisions ?? enclosing.earlierDecisions) << Item.numberBits | number))
    return ItemPath(raw: outer.raw | item.raw << (level * Item.bits))
  }

  /// The path as the judge counts it: a turn that is decided again is the same turn.
  public var positions: ItemPath {
    let number: UInt64 = 1 << Item.numberBits - 1
    return ItemPath(raw: raw & (number | number << Item.bits | number << (2 * Item.bits)))
  }

  /// False if the paths have different items at a level that both have.
  public func agrees(with other: ItemPath) -> Bool {
    (0..<min(depth, other.depth)).allSatisfy { self[$0] == other[$0] || self[$0] == .none || other[$0] == .none }
  }
}

extension ItemPath: Fingerprintable {
  /// Feeds nothing outside of items, so that a design without `by` has the state hashes of its saved runs.
  @inlinable
  public func feed(into fingerprinter: inout Fingerprinter) {
    guard raw != 0 else { return }
    // The marker tells it from a neighbouring field that is also fed only if it is set.
    fingerprinter.feed(UInt64.max)
    fingerprinter.feed(raw)
  }
}

/// The request that work is for, and the items in it. The value of every field follows from these.
public struct Lineage: Hashable, Sendable {
  public var root: UInt64
  public var items: ItemPath

  public init(root: UInt64, items: ItemPath = .none) { (self.root, self.items) = (root, items) }
}
