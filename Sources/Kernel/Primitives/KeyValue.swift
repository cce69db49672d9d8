/// The value of a field of a trigger, as the system under test sees it and as the checkers count by.
///
/// A field has one value per root trigger, or per item in it. A value without a field stands for the root itself.
public struct KeyValue: Hashable, Sendable {
  public let field: NameID?
  /// The root trigger, or 1 where the load has one value of the field for all of its triggers.
  public let root: UInt64
  public let item: ItemPath.Item

  public init(field: NameID?, root: UInt64, item: ItemPath.Item = .none) {
    self.field = field
    self.root = root
    self.item = item
  }

  /// The value that its turn had when it was first decided.
  public var firstDecision: KeyValue { KeyValue(field: field, root: root, item: .init(raw: UInt64(item.number))) }

  /// Packed for observations and records: the field above bit 40, plus one, and the root below.
  ///
  /// The value of an item has the highest bit set, and below it the field, a shortened root and the item.
  public var packed: UInt64 {
    guard item != .none, let field else {
      return (field.map { (UInt64($0.raw) + 1) << 40 } ?? 0) | (root & 0xFF_FFFF_FFFF)
    }
    return 1 << 63 | UInt64(field.raw) << 47 | Self.shortened(root) << ItemPath.Item.bits | item.raw
  }

  public init(packed: UInt64) {
    guard packed >> 63 == 0 else {
      field = NameID(raw: UInt16(truncatingIfNeeded: packed >> 47))
      root = Self.expanded(packed >> ItemPath.Item.bits & 0x3FF_FFFF)
      item = ItemPath.Item(raw: packed)
      return
    }
    let field = packed >> 40
    self.field = field == 0 ? nil : NameID(raw: UInt16(field - 1))
    root = packed & 0xFF_FFFF_FFFF
    item = .none
  }

  /// A root in 26 bits. The firings of one timer stay distinct, and can be read back up to 65,535 of handler 510.
  private static func shortened(_ root: UInt64) -> UInt64 {
    root >> 24 == 0 ? root : 1 << 25 | (root >> 24 & 0x1FF) << 16 ^ root & 0xFF_FFFF
  }

  private static func expanded(_ short: UInt64) -> UInt64 {
    short >> 25 == 0 ? short : (short >> 16 & 0x1FF) << 24 | short & 0xFFFF
  }
}
