/// A dictionary for keys that are mostly consecutive, such as the numbers of a load's triggers. Those index a window
/// that slides as the oldest are removed. Any other key is hashed.
///
/// Memory and the cost of `keys` grow with the span of the window, which a key that is never removed keeps open.
public struct SerialTable<Value> {
  /// Its first element is never nil.
  private var window = Deque<Value?>()
  private var firstKey: UInt64 = 0
  /// No key is both here and in the window.
  private var others = LookupTable<UInt64, Value>()

  /// How many unused keys the window may span to take a new one.
  private static var longestGap: Int { 16 }

  public init() {}

  /// Ascending.
  public var keys: [UInt64] {
    (window.indices.filter { window[$0] != nil }.map { firstKey &+ UInt64($0) } + others.keys).sorted()
  }

  public subscript(key: UInt64) -> Value? {
    if let slot = slot(of: key), let value = window[slot] { return value }
    return others[key]
  }

  public mutating func set(_ value: Value, forKey key: UInt64) {
    if window.isEmpty { firstKey = key }
    guard key &- firstKey <= window.count + Self.longestGap, others[key] == nil else {
      others[key] = value
      return
    }
    while key &- firstKey >= window.count { window.append(nil) }
    window[Int(key &- firstKey)] = value
  }

  public mutating func removeValue(forKey key: UInt64) -> Value? {
    guard let slot = slot(of: key), let value = window[slot].take() else { return others.removeValue(forKey: key) }
    while !window.isEmpty, window[0] == nil {
      _ = window.removeFirst()
      firstKey &+= 1
    }
    return value
  }

  private func slot(of key: UInt64) -> Int? { key &- firstKey < window.count ? Int(key &- firstKey) : nil }
}

extension SerialTable: Sendable where Value: Sendable {}
