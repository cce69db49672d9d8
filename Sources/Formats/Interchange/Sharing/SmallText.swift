/// Packs texts of a few thousand bytes into a few hundred: arithmetic coding of what `TextModel` did not foretell.
///
/// Slow, some microseconds a byte, and meant for what a person copies and pastes.
enum SmallText {
  /// Longer ones are refused before they are unpacked.
  static let limit = 1 << 18

  static func packed(_ bytes: [UInt8], primer: String) -> [UInt8] {
    var model = TextModel(primer: primer)
    var low: UInt32 = 0
    var high = UInt32.max
    var packed: [UInt8] = []
    for byte in bytes {
      for shift in (0..<8).reversed() {
        let bit = Int(byte) >> shift & 1
        let middle = Self.middle(low, high, model)
        if bit == 1 { high = middle } else { low = middle + 1 }
        model.learn(bit)
        while (low ^ high) >> 24 == 0 {
          packed.append(UInt8(high >> 24))
          low <<= 8
          high = high << 8 | 255
        }
      }
    }
    // One byte above the lower end decides; whatever is missing behind it reads as zeros.
    if low > 0 { packed.append(contentsOf: Self.shortest(between: low, and: high)) }
    return packed
  }

  /// - Parameter count: how many bytes were packed.
  static func unpacked(_ packed: [UInt8], count: Int, primer: String) -> [UInt8] {
    var model = TextModel(primer: primer)
    var low: UInt32 = 0
    var high = UInt32.max
    var position = 0
    var window: UInt32 = 0
    func next() -> UInt32 {
      defer { position += 1 }
      return position < packed.count ? UInt32(packed[position]) : 0
    }
    for _ in 0..<4 { window = window << 8 | next() }
    var bytes: [UInt8] = []
    for _ in 0..<count {
      var byte = 0
      for _ in 0..<8 {
        let middle = Self.middle(low, high, model)
        let bit = window <= middle ? 1 : 0
        if bit == 1 { high = middle } else { low = middle + 1 }
        model.learn(bit)
        byte = byte << 1 | bit
        while (low ^ high) >> 24 == 0 {
          low <<= 8
          high = high << 8 | 255
          window = window << 8 | next()
        }
      }
      bytes.append(UInt8(byte))
    }
    return bytes
  }

  /// Where the part of the range that stands for a 1 ends; both parts have at least one number.
  private static func middle(_ low: UInt32, _ high: UInt32, _ model: TextModel) -> UInt32 {
    low + UInt32((UInt64(high - low) * UInt64(model.shareOfOne)) >> 16)
  }

  private static func shortest(between low: UInt32, and high: UInt32) -> [UInt8] {
    for count in 1...4 {
      let shift = UInt32(32 - 8 * count)
      let value = shift == 0 ? low : (low >> shift + 1) << shift
      if value >= low, value <= high { return (0..<count).map { UInt8(value >> UInt32(24 - 8 * $0) & 255) } }
    }
    preconditionFailure("the lower end itself lies in the range")
  }
}
