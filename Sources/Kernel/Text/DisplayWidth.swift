/// The width of a Unicode scalar in terminal cells: 0 for a combining mark or a joiner, 2 for a wide character, else 1.
///
/// A scalar that is unsafe to print, such as a control character, counts 1: the width of its printed replacement.
public func displayWidth(_ scalar: Unicode.Scalar) -> Int {
  if scalar.value < 0x300 { return scalar.value == 0xAD ? 0 : 1 }
  if scalar.isUnsafeToPrint { return 1 }
  // The vowels and final consonants of a Hangul syllable are drawn over its initial consonant.
  if (0x1160...0x11FF).contains(scalar.value) { return 0 }
  let category = scalar.properties.generalCategory
  if category == .nonspacingMark || category == .enclosingMark || category == .format { return 0 }
  return WideCharacters.contain(scalar) ? 2 : 1
}

public func displayWidth(_ text: some StringProtocol) -> Int { text.unicodeScalars.reduce(0) { $0 + displayWidth($1) } }

extension Unicode.Scalar {
  /// True for control characters, line separators and bidirectional marks, which can steer a terminal or reorder text.
  public var isUnsafeToPrint: Bool {
    switch value {
    case 0..<0x20, 0x7F..<0xA0, 0x061C, 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069: true
    default: false
    }
  }
}

/// Breaks a text at spaces into at least one row of at most `width` cells. A longer word is split.
public func wrapped(_ text: String, to width: Int) -> [String] {
  let width = max(8, width)
  var (rows, row, used) = ([String](), "", 0)
  for word in text.split(separator: " ") {
    if !row.isEmpty, used + 1 + displayWidth(word) <= width {
      (row, used) = (row + " ", used + 1)
    } else if !row.isEmpty {
      rows.append(row)
      (row, used) = ("", 0)
    }
    for character in word {
      let cells = character.unicodeScalars.reduce(0) { $0 + displayWidth($1) }
      if used + cells > width, !row.isEmpty {
        rows.append(row)
        (row, used) = ("", 0)
      }
      row.append(character)
      used += cells
    }
  }
  return row.isEmpty && !rows.isEmpty ? rows : rows + [row]
}

/// Truncates a name to `limit` characters. A file may hold names of megabytes, which only JSON prints in full.
public func clipped(_ text: String, to limit: Int = 100) -> String {
  // Counting characters takes linear time, so count no further than the limit.
  guard text.utf8.count > limit, text.dropFirst(limit).first != nil else { return text }
  return text.prefix(limit - 3) + "..."
}
