/// Foretells the next bit of a text from what stood before it, for `SmallText`.
///
/// Seven contexts, of no byte to five bytes and of the word, each remember how often a bit followed; their forecasts
/// are weighed by how well each has done so far. The arithmetic is exact, so that every machine foretells the same.
struct TextModel {
  /// Forecasts of a 1 are shares of this.
  static let one = 1 << 16
  private static let orders = 7
  private static let slotBits = 16

  /// Of each context and order: the share of ones, and how often it was seen, at most `slowest`.
  private var shares: [UInt16]
  private var counts: [UInt8]
  /// By order and by how many orders know the present context.
  private var weights: [Int]
  /// The slots of the present bit, one for each order.
  private var slots: [Int]
  private var inputs: [Int]
  private var known = 0
  private var forecast = one / 2

  /// The last eight bytes, the latest lowest.
  private var history: UInt64 = 0
  private var word: UInt32 = 0
  /// The bits of the present byte behind a leading 1.
  private var bits = 1
  private var hashes: [UInt32]

  private static let slowest = 60

  /// - Parameter primer: a text like those to come; what it teaches need not be sent.
  init(primer: String) {
    shares = Array(repeating: UInt16(Self.one / 2), count: Self.orders << Self.slotBits)
    counts = Array(repeating: 0, count: Self.orders << Self.slotBits)
    weights = Array(repeating: Self.one / 3, count: Self.orders * (Self.orders + 1))
    slots = Array(repeating: 0, count: Self.orders)
    inputs = Array(repeating: 0, count: Self.orders)
    hashes = Array(repeating: 0, count: Self.orders)
    enterByte()
    for byte in primer.utf8 {
      for shift in (0..<8).reversed() { learn(Int(byte) >> shift & 1) }
    }
  }

  /// The share of `one` at which the next bit is a 1; never 0 and never `one`.
  var shareOfOne: Int { forecast }

  mutating func learn(_ bit: Int) {
    let error = (bit << 16) - forecast
    for order in 0..<Self.orders {
      weights[known * Self.orders + order] += (inputs[order] * error + 1 << 15) >> 16
      let slot = slots[order]
      let count = Int(counts[slot])
      let distance = (bit == 1 ? Self.one - 1 : 0) - Int(shares[slot])
      shares[slot] = UInt16(clamping: Int(shares[slot]) + distance * 2 / (2 * count + 3))
      if count < Self.slowest { counts[slot] += 1 }
    }
    bits = bits << 1 | bit
    if bits >= 256 {
      history = history << 8 | UInt64(bits & 255)
      let isLetter = (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(UInt8(bits & 255 | 32))
      word = isLetter ? (word &+ UInt32(bits & 255 | 32)) &* 0x2F0B_4C47 : 0
      bits = 1
      enterByte()
    } else {
      enterBit()
    }
  }

  // MARK: Private

  private mutating func enterByte() {
    for order in 0..<Self.orders - 1 {
      let recent = order == 0 ? 0 : history & (UInt64.max >> UInt64(64 - 8 * order))
      hashes[order] = Self.mixed(UInt32(truncatingIfNeeded: recent ^ recent >> 29), UInt32(order))
    }
    hashes[Self.orders - 1] = Self.mixed(word, UInt32(truncatingIfNeeded: history & 255))
    enterBit()
  }

  private mutating func enterBit() {
    known = 0
    for order in 0..<Self.orders {
      let slot = Int(Self.mixed(hashes[order], UInt32(bits)) >> UInt32(32 - Self.slotBits))
      slots[order] = order << Self.slotBits | slot
      if counts[slots[order]] > 0 { known += 1 }
    }
    var sum = 0
    for order in 0..<Self.orders {
      inputs[order] = Logistic.stretched[Int(shares[slots[order]]) >> 4]
      sum += weights[known * Self.orders + order] * inputs[order]
    }
    forecast = Logistic.squashed(sum >> 16)
  }

  private static func mixed(_ one: UInt32, _ other: UInt32) -> UInt32 {
    let product = (one ^ other &* 0x9E37_79B1) &* 0x85EB_CA6B
    return (product ^ product >> 15) &* 0xC2B2_AE35
  }
}

/// The logistic function and its inverse in whole numbers: shares of `TextModel.one` and their log odds, 256 to the
/// unit.
private enum Logistic {
  private static let limit = 2_047

  /// By log odds, `-limit...limit`. Made by multiplication alone, which is exact to the same bit everywhere.
  private static let shares: [Int] = {
    // The 256th root of e.
    let step = 1.003913889338347573443609603903460281
    var odds = 1.0
    var upper: [Int] = []
    for _ in 0...limit {
      upper.append(min(TextModel.one - 24, Int(odds / (1 + odds) * Double(TextModel.one))))
      odds *= step
    }
    return upper.dropFirst().reversed().map { TextModel.one - $0 } + upper
  }()

  static func squashed(_ logOdds: Int) -> Int { shares[min(limit, max(-limit, logOdds)) + limit] }

  /// By the upper twelve bits of a share.
  static let stretched: [Int] = {
    var table: [Int] = []
    var logOdds = -limit
    for position in 0..<4_096 {
      while logOdds < limit, squashed(logOdds) < position << 4 + 8 { logOdds += 1 }
      table.append(logOdds)
    }
    return table
  }()
}
