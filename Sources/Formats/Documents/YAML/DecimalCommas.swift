/// Finds commas that are part of a number. YAML reads `{timeout: 0,5s}` as `timeout: 0` and a key `5s`.
///
/// A comma counts as decimal if it is between two digits in a key's value, and no colon follows before the next entry.
/// A key without a value is an error anywhere in a graph file, so no valid file changes its meaning.
enum DecimalCommas {
  /// The bytes with each comma inside a number replaced by `mark`.
  static func replaced(in bytes: [UInt8], by mark: Unicode.Scalar) -> [UInt8] {
    var result: [UInt8] = []
    var copied = 0
    var isInValue = false
    var index = 0
    // A plain loop, because in a debug build `enumerated()` would take a tenth of the time needed to read a file.
    while index < bytes.count {
      let byte = bytes[index]
      defer { index += 1 }
      guard isIndicator(byte) else { continue }
      if byte == UInt8(ascii: ","), isInValue, continuesNumber(at: index, of: bytes) {
        result += bytes[copied..<index]
        result += mark.utf8
        copied = index + 1
      } else {
        isInValue = byte == UInt8(ascii: ":") && index + 1 < bytes.count && bytes[index + 1] == UInt8(ascii: " ")
      }
    }
    return result + bytes[copied...]
  }

  private static func continuesNumber(at comma: Int, of bytes: [UInt8]) -> Bool {
    let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
    let rest = bytes[(comma + 1)...]
    guard let next = rest.first, digits.contains(bytes[comma - 1]), digits.contains(next) else { return false }
    return rest.first(where: isIndicator) != UInt8(ascii: ":")
  }

  /// True for `,`, `:`, brackets, braces and line breaks.
  private static func isIndicator(_ byte: UInt8) -> Bool {
    switch byte {
    case 0x2C, 0x3A, 0x5B, 0x5D, 0x7B, 0x7D, 0x0A, 0x0D: true
    default: false
    }
  }
}
