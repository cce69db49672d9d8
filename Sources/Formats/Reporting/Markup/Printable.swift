import Text

/// The text with every character replaced that could control a terminal or mislead a reader: control characters,
/// direction marks and, in ASCII mode, all non-ASCII characters.
func printable(_ text: String, _ glyphs: TextStyle.Glyphs) -> String {
  if text.utf8.allSatisfy({ (0x20...0x7E).contains($0) }) { return text }
  let scalars = text.unicodeScalars.map { scalar -> Unicode.Scalar in
    if glyphs == .ascii { return scalar.isASCII && !scalar.isUnsafeToPrint ? scalar : "?" }
    return scalar.isUnsafeToPrint ? "\u{FFFD}" : scalar
  }
  return String(String.UnicodeScalarView(scalars))
}

extension Unicode.Scalar {
  /// True for an ASCII letter or digit, and for each of `marks`.
  func isAlphanumeric(or marks: String) -> Bool {
    isASCII && (Character(self).isLetter || Character(self).isNumber) || marks.unicodeScalars.contains(self)
  }
}
