import Text

/// The text with every character replaced that could control a terminal or mislead a reader: control characters,
/// direction marks and, in ASCII mode, all non-ASCII characters.
func printable(_ text: String, _ glyphs: TextStyle.Glyphs) -> String {
  if text.utf8.allSatisfy({ (0x20...0x7E).contains($0) }) { return text }
  var result = String.UnicodeScalarView()
  for scalar in text.unicodeScalars {
    if scalar.isUnsafeToPrint {
      result.append(glyphs == .ascii ? "?" : "\u{FFFD}")
    } else if glyphs == .ascii, !scalar.isASCII {
      result.append("?")
    } else {
      result.append(scalar)
    }
  }
  return String(result)
}
