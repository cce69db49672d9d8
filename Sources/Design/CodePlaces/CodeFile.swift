/// A file of source code or settings, prepared for finding cited places in it. Any bytes are accepted.
///
/// Preparing takes longer than a search, so keep one value for all citations of a file.
public struct CodeFile: Sendable {
  /// For symbols and the whole file.
  private let outline: Outline
  /// For a text without a symbol.
  private let textOutline: Outline
  private let squeezed: SqueezedText
  /// The offset of each line. The first is after the byte order mark.
  private let lineStarts: [Int]

  /// - Parameter path: Only its ending is used, to tell the language.
  public init(path: String, bytes: [UInt8]) {
    let code = Tokens(language: Language(path: path), bytes: bytes)
    outline = Outline(code)
    textOutline = Outline(byBrackets: code) ?? outline
    squeezed = SqueezedText(code)
    var starts: [Int] = []
    var start = bytes.byteOrderMarkLength
    repeat {
      starts.append(start)
      start = bytes.nextLine(from: start)
    } while start < bytes.count
    lineStarts = starts
  }

  /// Finds a symbol, a text in a symbol's block, a text anywhere, or with neither the whole file.
  public func locate(symbol: String?, text: String?) -> CodeLookup {
    if let symbol { return locate(symbol, containing: text) }
    if let text { return locate(text: text) }
    let start = isBinary ? CodePosition(line: 1, column: 1, endColumn: 1) : position(ofLine: 1)
    return .found(
      CodePlace(position: start, anchor: start, lines: [1...lineStarts.count], fingerprint: wholeFingerprint))
  }

  private var code: Tokens { outline.code }

  private var isBinary: Bool { code.bytes.contains(0) || String(validating: code.bytes, as: UTF8.self) == nil }

  private var wholeFingerprint: String {
    guard isBinary else { return Fingerprint.of([outline.statements.indices], in: outline, isExcerpt: false) }
    var digest = Digest()
    for byte in code.bytes { digest.add(byte) }
    return digest.text
  }

  private func locate(_ symbol: String, containing text: String?) -> CodeLookup {
    let definitions = Definitions(in: outline).find(symbol)
    guard let first = definitions.first else { return .gone }
    let blocks = outline.blocks(of: definitions)
    let anchor = position(ofLine: line(of: outline.offsets(of: first..<(first + 1)).lowerBound))
    var position = anchor
    if let text {
      guard let match = squeezed.matches(of: text, in: blocks.map(outline.offsets(of:))).first else {
        return .textGone(definition: anchor)
      }
      position = self.position(ofLine: line(of: match.lowerBound))
    }
    let fingerprint = Fingerprint.of(blocks, in: outline, isExcerpt: false)
    let lines = blocks.map { self.lines(of: outline.offsets(of: $0)) }
    return .found(CodePlace(position: position, anchor: anchor, lines: lines, fingerprint: fingerprint))
  }

  private func locate(text: String) -> CodeLookup {
    let matches = squeezed.matches(of: text, in: [0..<code.bytes.count])
    guard let first = matches.first else { return .gone }
    let outline = textOutline
    var heads: [Int] = []
    // Matches ascend, so each statement is looked at once.
    var next = 0
    for match in matches {
      while next < outline.statements.count {
        let range = outline.offsets(of: next..<(next + 1))
        if range.lowerBound > match.upperBound { break }
        if range.upperBound > match.lowerBound { heads.append(outline.statements[next].head) }
        next += 1
      }
    }
    let blocks = outline.blocks(of: heads)
    let watched = (blocks + outline.heads(enclosing: blocks)).merged()
    let position = position(ofLine: line(of: first.lowerBound))
    let fingerprint = Fingerprint.of(watched, in: outline, isExcerpt: true)
    let lines = blocks.map { self.lines(of: outline.offsets(of: $0)) }
    return .found(CodePlace(position: position, anchor: position, lines: lines, fingerprint: fingerprint))
  }

  // MARK: Positions

  private func line(of offset: Int) -> Int { lineStarts.boundary { $0 > offset } }

  private func lines(of range: Range<Int>) -> ClosedRange<Int> {
    line(of: range.lowerBound)...line(of: range.upperBound - 1)
  }

  private func position(ofLine line: Int) -> CodePosition {
    let (bytes, start) = (code.bytes, lineStarts[line - 1])
    let end = bytes.lineEnd(from: start)
    let first = code.list.boundary { $0.end > start }
    let last = code.list.boundary { $0.start >= end } - 1
    guard first <= last else { return CodePosition(line: line, column: 1, endColumn: 1) }
    var to = min(end, code.list[last].end)
    let from = min(to, bytes.skip(from: max(start, code.list[first].start)) { $0.isBlank })
    while to > from, bytes[to - 1].isBlank { to -= 1 }
    func width(_ range: Range<Int>) -> Int { String(decoding: bytes[range], as: UTF8.self).count }
    let column = 1 + width(start..<from)
    return CodePosition(line: line, column: column, endColumn: column + width(from..<to))
  }
}
