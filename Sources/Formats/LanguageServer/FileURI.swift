import Documents

/// Converts between absolute paths and `file:` URIs. Editors escape different characters, so compare the paths.
package enum FileURI {
  /// Nil for another scheme or host, such as that of a buffer without a file.
  package static func path(of uri: String) -> String? {
    let starts = ["file://localhost/", "file:///", "file:/"].map { Array($0.utf8) }
    guard let start = starts.first(where: { uri.lowercased().utf8.starts(with: $0) }) else { return nil }
    var (rest, bytes) = (Array(uri.utf8)[start.count...], [UInt8(ascii: "/")])
    guard rest.first != UInt8(ascii: "/") else { return nil }
    while let byte = rest.popFirst() {
      let digits = rest.prefix(2).compactMap { Character(Unicode.Scalar($0)).hexDigitValue }
      let isEscape = byte == UInt8(ascii: "%") && digits.count == 2
      bytes.append(isEscape ? UInt8(digits[0] * 16 + digits[1]) : byte)
      if isEscape { rest.removeFirst(2) }
    }
    return bytes.contains(0) ? nil : String(decoding: bytes, as: UTF8.self)
  }

  package static func uri(of path: String) -> String {
    let escaped = path.utf8.map { byte in
      let character = Character(Unicode.Scalar(byte))
      let isPlain = character.isASCII && (character.isLetter || character.isNumber || "/.-_~".contains(character))
      return isPlain ? String(character) : "%" + hexadecimal(UInt64(byte), digits: 2).uppercased()
    }
    return "file://" + escaped.joined()
  }
}
