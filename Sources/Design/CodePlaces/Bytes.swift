extension UInt8 {
  /// Compares with an ASCII character.
  @inline(__always) static func == (byte: UInt8, character: Unicode.Scalar) -> Bool { UInt32(byte) == character.value }
  @inline(__always) static func != (byte: UInt8, character: Unicode.Scalar) -> Bool { UInt32(byte) != character.value }

  @inline(__always) var isBreak: Bool { self == 10 || self == 13 }
  @inline(__always) var isBlank: Bool { self == 32 || self == 9 }
  @inline(__always) var isSpace: Bool { self == 32 || (self >= 9 && self <= 13) }
  @inline(__always) var isDigit: Bool { self &- 48 < 10 }
  @inline(__always) var isCapital: Bool { self &- 65 < 26 }
  @inline(__always) var isOpener: Bool { self == "(" || self == "[" || self == "{" }
  @inline(__always) var isCloser: Bool { self == ")" || self == "]" || self == "}" }
  /// Every byte outside ASCII counts as a letter.
  @inline(__always) var isLetter: Bool { (self | 32) &- 97 < 26 || isDigit || self == "_" || self >= 128 }

  func isOne(of characters: StaticString) -> Bool {
    for index in 0..<characters.utf8CodeUnitCount where characters.utf8Start[index] == self { return true }
    return false
  }
}

extension [UInt8] {
  /// The byte at an offset, or 0 outside the array.
  @inline(__always) subscript(at offset: Int) -> UInt8 { offset >= 0 && offset < count ? self[offset] : 0 }

  var byteOrderMarkLength: Int { starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0 }

  func has(_ text: StaticString, at offset: Int) -> Bool {
    for index in 0..<text.utf8CodeUnitCount where self[at: offset + index] != text.utf8Start[index] { return false }
    return true
  }

  /// The offset of the first byte from `offset` on that fails the test, or the end.
  @inline(__always) func skip(from offset: Int, while test: (UInt8) -> Bool) -> Int {
    var end = offset
    while end < count, test(self[end]) { end += 1 }
    return end
  }

  func lineEnd(from offset: Int) -> Int { skip(from: offset) { !$0.isBreak } }

  /// The start of the line after the one that has `offset`, or the end.
  func nextLine(from offset: Int) -> Int {
    let end = lineEnd(from: offset)
    return Swift.min(count, end + (has("\r\n", at: end) ? 2 : 1))
  }
}

extension RandomAccessCollection where Index == Int {
  /// The first index whose element passes a test that no earlier element passes and every later one does.
  @inline(__always) func boundary(where test: (Element) -> Bool) -> Int {
    var (low, high) = (startIndex, endIndex)
    while low < high {
      let middle = (low + high) / 2
      if test(self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
