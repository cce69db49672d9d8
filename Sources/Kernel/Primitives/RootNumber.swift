/// How root triggers are numbered: those of the load from 1, those of a timer with its handler above bit 24, so that no
/// two are the same and all fit below the field of a packed key.
public enum RootNumber: Hashable, Sendable {
  case load(Int)
  /// A trigger of a load that names its entry points: the position of its own, and its number in the load, from 1.
  /// The number is in the higher bits, because a later trigger must have a higher `version`.
  case entry(Int, Int)
  /// A firing of one of the handler's timers, from 1.
  case tick(HandlerID, Int)

  /// What a handler's timers can count.
  public static let mostTicks = (1 << 24) - 1
  /// The most triggers of a load that names its entry points.
  public static let mostEntries = 127
  private static let entryBit: UInt64 = 1 << 23

  public init(_ root: UInt64) {
    let handler = root >> 24
    guard handler > 0 else {
      self = root < Self.entryBit ? .load(Int(root)) : .entry(Int(root & 0xFFFF), Int(root >> 16) & Self.mostEntries)
      return
    }
    self = .tick(HandlerID(raw: UInt16(truncatingIfNeeded: handler - 1)), Int(root & 0xFF_FFFF))
  }

  /// Which trigger of the load, or which firing of its timer; from 1.
  public var ordinal: Int {
    switch self {
    case .load(let number), .entry(_, let number), .tick(_, let number): number
    }
  }

  public var root: UInt64 {
    switch self {
    case .load(let number): UInt64(number)
    case .entry(let position, let number): Self.entryBit | UInt64(number << 16 | position)
    case .tick(let handler, let number): (UInt64(handler.raw) + 1) << 24 | UInt64(number)
    }
  }
}
