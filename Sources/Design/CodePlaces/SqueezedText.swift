/// Code in the form in which a cited text is looked for: no white space, one kind of quote, no trailing commas.
struct SqueezedText: Sendable {
  private var text: [UInt8] = []
  /// For each byte of `text`, its offset in the file. Ascending.
  private var offsets: [Int] = []

  init(_ code: Tokens) {
    text.reserveCapacity(code.bytes.count)
    offsets.reserveCapacity(code.bytes.count)
    for token in code.list { append(code.bytes, in: token.start..<token.end) }
  }

  private init(cited: String) {
    let bytes = Array(cited.utf8)
    append(bytes, in: 0..<bytes.count)
    if text.count > 1, text.last == 44 { text.removeLast() }
  }

  private mutating func append(_ bytes: [UInt8], in range: Range<Int>) {
    for offset in range where !bytes[offset].isSpace {
      let byte = bytes[offset]
      if byte.isCloser, text.last == 44 {
        text.removeLast()
        offsets.removeLast()
      }
      text.append(byte == "'" ? 34 : byte)
      offsets.append(offset)
    }
  }

  /// The first and last offset of each match within sorted ranges of the file, by Knuth, Morris and Pratt's method.
  func matches(of cited: String, in ranges: [Range<Int>]) -> [ClosedRange<Int>] {
    let wanted = SqueezedText(cited: cited).text
    guard let initial = wanted.first else { return [] }
    var fallback = [Int](repeating: 0, count: wanted.count)
    var length = 0
    for index in 1..<wanted.count {
      while length > 0, wanted[index] != wanted[length] { length = fallback[length - 1] }
      if wanted[index] == wanted[length] { length += 1 }
      fallback[index] = length
    }
    var found: [ClosedRange<Int>] = []
    for range in ranges {
      length = 0
      let first = offsets.boundary { $0 >= range.lowerBound }
      let end = offsets.boundary { $0 >= range.upperBound }
      for index in first..<end {
        let byte = text[index]
        if length == 0, byte != initial { continue }
        while length > 0, byte != wanted[length] { length = fallback[length - 1] }
        if byte == wanted[length] { length += 1 }
        if length == wanted.count {
          found.append(offsets[index + 1 - length]...offsets[index])
          length = fallback[length - 1]
        }
      }
    }
    return found
  }
}
