/// The 128 bits that name a trace. A shorter id fills the low bits.
package struct TraceID: Hashable, Comparable, Sendable, BitwiseCopyable {
  package var high: UInt64
  package var low: UInt64

  package init(high: UInt64, low: UInt64) {
    self.high = high
    self.low = low
  }

  /// Parses 1 to 32 digits in either case.
  package init?(hexadecimal: String) {
    var text = hexadecimal
    guard !text.isEmpty, let id = text.withUTF8({ TraceID(digits: SpanText($0)) }) else { return nil }
    self = id
  }

  /// Reads an id of a JSON file. Tempo writes Base64. Any other text is hashed, so that equal ids still join.
  @inline(never)
  init(written text: SpanText) {
    if let id = text.bytes.last == UInt8(ascii: "=") ? TraceID(base64: text) : TraceID(digits: text) {
      self = id
    } else {
      self.init(high: 0, low: text.bytes.reduce(0) { SpanText.mix($0 ^ UInt64($1 &- 65 < 26 ? $1 | 32 : $1)) })
    }
  }

  init(binary text: SpanText) { self.init(high: text.prefix(max(0, text.count - 8)).bigEndian, low: text.bigEndian) }

  init?(digits: SpanText) {
    guard digits.count <= 32 else { return nil }
    self = .zero
    let (zeros, odd): (UInt64, Int) = (0x3030_3030_3030_3030, digits.count % 8)
    guard let first = Self.value(ofDigits: zeros &<< (8 * odd) | digits.prefix(odd).bigEndian) else { return nil }
    low = first
    for offset in stride(from: odd, to: digits.count, by: 8) {
      guard let value = Self.value(ofDigits: digits.word(at: offset).byteSwapped) else { return nil }
      append(value, bits: 32)
    }
  }

  /// Decodes eight hexadecimal digits at once, the first in the highest byte.
  private static func value(ofDigits word: UInt64) -> UInt64? {
    let ones: UInt64 = 0x0101_0101_0101_0101
    /// Sets the high bit of each ASCII byte that lies in the range.
    func bytes(of word: UInt64, from first: UInt64, through last: UInt64) -> UInt64 {
      (word &+ (0x80 - first) &* ones) & ~(word &+ (0x7F - last) &* ones) & (0x80 &* ones)
    }
    let letters = bytes(of: word | (0x20 &* ones), from: 0x61, through: 0x66)
    guard (bytes(of: word, from: 0x30, through: 0x39) | letters) & ~word == 0x80 &* ones else { return nil }
    var value = word & (0x0F &* ones) &+ (letters >> 7) &* 9
    value = (value | value >> 4) & 0x00FF_00FF_00FF_00FF
    value = (value | value >> 8) & 0x0000_FFFF_0000_FFFF
    return (value | value >> 16) & 0xFFFF_FFFF
  }

  private init?(base64 text: SpanText) {
    guard text.count <= 24 else { return nil }
    self = .zero
    var (pending, count): (UInt64, UInt64) = (0, 0)
    for letter in text.bytes where letter != UInt8(ascii: "=") {
      let value: UInt8
      switch letter {
      case 65...90: value = letter - 65
      case 97...122: value = letter - 71
      case 48...57: value = letter + 4
      case UInt8(ascii: "+"), UInt8(ascii: "-"): value = 62
      case UInt8(ascii: "/"), UInt8(ascii: "_"): value = 63
      default: return nil
      }
      (pending, count) = (pending << 6 | UInt64(value), count + 6)
      guard count >= 8 else { continue }
      count -= 8
      append((pending &>> count) & 0xFF, bits: 8)
    }
  }

  static var zero: TraceID { TraceID(high: 0, low: 0) }

  /// 32 hexadecimal digits.
  package var text: String { spanText(of: high) + spanText(of: low) }

  /// The value as the id of a span, which has 64 bits.
  var folded: UInt64 { high == 0 ? low : SpanText.mix(high) ^ low }

  package static func < (left: TraceID, right: TraceID) -> Bool { (left.high, left.low) < (right.high, right.low) }

  private mutating func append(_ value: UInt64, bits: UInt64) {
    (high, low) = (high &<< bits | low &>> (64 - bits), low &<< bits | value)
  }
}

/// The id of a span as 16 hexadecimal digits.
package func spanText(of id: UInt64) -> String {
  let digits = String(id, radix: 16)
  return String(repeating: "0", count: 16 - digits.utf8.count) + digits
}
