import Primitives

/// A saved run as one word that can be pasted into a chat, an issue or a command line: `hw1.` and letters, digits, `-`
/// and `_`. It holds the whole file, so that nothing else is needed to replay it.
public enum RunToken {
  /// Longer words are not made: files are for them.
  public static let limit = 2_047

  /// Why a word is no run that can be read.
  public struct Damaged: Error, Equatable {
    public var message: String
  }

  private static let prefix = "hw1."

  /// True also for the token of a later format, `hw2.…`; false for a file that happens to be called `hw2.yaml`.
  public static func isToken(_ word: String) -> Bool {
    let parts = word.split(separator: ".")
    let isLater = parts.count == 2 && word.hasPrefix("hw") && Int(parts[0].dropFirst(2)) != nil && parts[1].count > 32
    return word.hasPrefix(prefix) || isLater
  }

  /// The word for the bytes of a run file; nil where it would be longer than the limit.
  public static func text(of bytes: [UInt8]) -> String? {
    // Nothing of this size gets below the limit, and packing takes its time.
    guard bytes.count <= 48 << 10 else { return nil }
    let check = Int(checksum(of: bytes))
    var packed: [UInt8] = []
    for shift in [24, 16, 8, 0] { packed.append(UInt8(check >> shift & 255)) }
    for shift in [16, 8, 0] { packed.append(UInt8(bytes.count >> shift & 255)) }
    packed += SmallText.packed(bytes, primer: sharedRunPrimer)
    let token = prefix + Base64.text(of: packed)
    return token.utf8.count <= limit ? token : nil
  }

  /// The bytes of the run file that was shared.
  public static func bytes(of token: String) throws(Damaged) -> [UInt8] {
    guard token.hasPrefix(prefix) else { throw Damaged(message: "a later version of headway made this token") }
    guard token.utf8.count <= 2 * limit, let packed = Base64.bytes(of: token.dropFirst(prefix.count)), packed.count > 7
    else { throw damaged }
    let numbers = packed.prefix(7).map { UInt32($0) }
    let check = numbers[0] << 24 | numbers[1] << 16 | numbers[2] << 8 | numbers[3]
    let count = Int(numbers[4] << 16 | numbers[5] << 8 | numbers[6])
    guard count <= SmallText.limit else { throw damaged }
    let bytes = SmallText.unpacked(Array(packed.dropFirst(7)), count: count, primer: sharedRunPrimer)
    guard checksum(of: bytes) == check else { throw damaged }
    return bytes
  }

  private static let damaged = Damaged(message: "a character of this token is missing or changed; copy it again, whole")

  private static func checksum(of bytes: [UInt8]) -> UInt32 {
    var fingerprinter = Fingerprinter()
    for byte in bytes { fingerprinter.feed(UInt64(byte)) }
    return UInt32(truncatingIfNeeded: fingerprinter.value)
  }
}

/// Base 64 with the letters that URLs, shells and file names take as they are, without padding (RFC 4648, section 5).
enum Base64 {
  private static let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)

  static func text(of bytes: [UInt8]) -> String {
    var text: [UInt8] = []
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let group = Array(bytes[start..<min(start + 3, bytes.count)])
      let word = group.enumerated().reduce(0) { $0 | Int($1.element) << (16 - 8 * $1.offset) }
      for position in 0...group.count { text.append(letters[word >> (18 - 6 * position) & 63]) }
    }
    return String(decoding: text, as: UTF8.self)
  }

  /// Nil for a text with other characters, or of a length that no bytes have.
  static func bytes(of text: Substring) -> [UInt8]? {
    var bytes: [UInt8] = []
    var word = 0
    var bits = 0
    for letter in text.utf8 {
      guard let value = letters.firstIndex(of: letter) else { return nil }
      word = (word << 6 | value) & 0xFFFF
      bits += 6
      guard bits >= 8 else { continue }
      bits -= 8
      bytes.append(UInt8(word >> bits & 255))
    }
    return text.utf8.count % 4 == 1 ? nil : bytes
  }
}
