import Documents
import Primitives

/// Checks the size, encoding and characters of a text before it is parsed.
package enum TextGuard {
  package static let maximumBytes = 4 * 1024 * 1024
  static let maximumBrackets = 200
  static let maximumValues = 500_000

  /// The bytes without a byte order mark and as valid UTF-8, with what is wrong with them.
  ///
  /// - Parameter isForeign: the file is another tool's. If it is JSON, its strings may hold any character.
  package static func clean(
    _ input: [UInt8], file: String, isForeign: Bool = false
  ) -> (source: SourceText, findings: [Diagnostic]) {
    guard input.count <= maximumBytes else {
      // A caller may have stopped reading at the limit, so the size is not known.
      let message = "the file is too large: the limit is \(maximumBytes >> 20) MiB"
      return (
        SourceText(file: file, bytes: []),
        [Diagnostic(code: .tooLarge, message: message, hint: "one file describes one system")]
      )
    }
    if input.starts(with: [0xFF, 0xFE]) || input.starts(with: [0xFE, 0xFF]) {
      return (
        SourceText(file: file, bytes: []),
        [Diagnostic(code: .notUtf8, message: "the file is UTF-16", hint: "save it as UTF-8")]
      )
    }
    let bytes = input.withoutByteOrderMark
    if let offset = firstInvalidByte(bytes) {
      let source = SourceText(file: file, bytes: Array(String(decoding: bytes, as: UTF8.self).utf8))
      let place = SourceText(file: file, bytes: bytes).place(ofByte: offset)
      let message = "the byte 0x\(hexadecimal(UInt64(bytes[offset]), digits: 2)) is not UTF-8"
      let span = source.span(at: place, length: 1)
      return (source, [Diagnostic(code: .notUtf8, message: message, hint: "save the file as UTF-8", span: span)])
    }
    let source = SourceText(file: file, bytes: bytes)
    let invisible = invisibleCharacters(in: source)
    let tooMuch = excess(in: source)
    if invisible.isEmpty { return (source, tooMuch) }
    return (source, isForeign && tooMuch.isEmpty && JSONReader.yamlDocument(in: bytes) != nil ? [] : invisible)
  }

  /// Brackets deeper, or values more numerous, than a design can use: both make the parser slow before it could refuse
  /// them. Quoted texts and comments are skipped line by line, which is close enough for limits this generous.
  private static func excess(in source: SourceText) -> [Diagnostic] {
    var depth = 0
    var values = 0
    var place: Int?
    source.bytes.withUnsafeBufferPointer { buffer in
      var index = 0
      let count = buffer.count
      // What a token can follow: a blank, a line start, or a bracket or comma.
      var isTokenStart = true
      var quote: UInt8 = 0
      while index < count {
        let byte = buffer[index]
        if byte >= 0x61, byte <= 0x7A {
          isTokenStart = false
        } else if byte == 0x0A || byte == 0x0D {
          quote = 0
          isTokenStart = true
          values += 1
        } else if quote != 0 {
          if byte == 0x5C, quote == 0x22 { index += 1 } else if byte == quote { quote = 0 }
        } else {
          switch byte {
          case 0x20, 0x09: isTokenStart = true
          case 0x22, 0x27:
            if isTokenStart { quote = byte }
            isTokenStart = false
          case 0x23 where isTokenStart:
            while index + 1 < count, buffer[index + 1] != 0x0A, buffer[index + 1] != 0x0D { index += 1 }
          case 0x5B, 0x7B:
            depth += 1
            values += 1
            isTokenStart = true
          case 0x5D, 0x7D: if depth > 0 { depth -= 1 }
          case 0x2C, 0x3A:
            values += 1
            isTokenStart = true
          default: isTokenStart = false
          }
        }
        if depth > maximumBrackets || values > maximumValues {
          place = index
          break
        }
        index += 1
      }
    }
    guard let place else { return [] }
    let span = source.span(at: source.place(ofByte: place), length: 1)
    if depth > maximumBrackets {
      let message = "nested deeper than \(YamlParser.maximumDepth) levels"
      return [Diagnostic(code: .tooDeep, message: message, span: span)]
    }
    let message = "the file has more than \(maximumValues) values"
    return [Diagnostic(code: .tooLarge, message: message, hint: "one file describes one system", span: span)]
  }

  private static func firstInvalidByte(_ bytes: [UInt8]) -> Int? {
    guard String(validating: bytes, as: UTF8.self) == nil else { return nil }
    var parser = Unicode.UTF8.ForwardParser()
    var iterator = bytes.makeIterator()
    var offset = 0
    while true {
      switch parser.parseScalar(from: &iterator) {
      case .valid(let scalar): offset += scalar.count
      case .emptyInput: return nil
      case .error: return offset < bytes.count ? offset : nil
      }
    }
  }

  /// At most twenty: a binary file has them everywhere.
  private static func invisibleCharacters(in source: SourceText) -> [Diagnostic] {
    var found: [(offset: Int, scalar: UInt32)] = []
    source.bytes.withUnsafeBufferPointer { buffer in
      var index = 0
      let count = buffer.count
      while index < count, found.count < 20 {
        let byte = buffer[index]
        if byte < 0x20 {
          if byte != 0x0A, byte != 0x0D, byte != 0x09 { found.append((index, UInt32(byte))) }
          index += 1
        } else if byte < 0x7F {
          index += 1
        } else {
          let width = max(1, (~byte).leadingZeroBitCount)
          let scalar = UTF8.decode(UTF8.EncodedScalar(buffer[index..<index + width]))
          if isInvisible(scalar) || isPrivate(scalar) { found.append((index, scalar.value)) }
          index += width
        }
      }
    }
    return found.map { offset, scalar in
      let span = source.span(at: source.place(ofByte: offset), length: 1)
      return Diagnostic(
        code: .controlCharacter, message: "the character \(codePoint(scalar)) is not allowed in a graph file",
        hint: "remove it, or write it as an escape in a quoted summary", span: span)
    }
  }
}

/// True for what a reader cannot see: controls, line separators that editors do not count as lines, characters that
/// reorder the text around them, and byte order marks.
func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
  switch scalar.value {
  case 0x09, 0x0A, 0x0D: false
  case 0...0x1F, 0x7F...0x9F, 0x2028...0x202E, 0x2066...0x2069, 0xFEFF, 0xFFFE, 0xFFFF: true
  default: false
  }
}

private func isPrivate(_ scalar: Unicode.Scalar) -> Bool { (0xE000...0xF8FF).contains(scalar.value) }

/// The name of a code point: `U+00A0`.
func codePoint(_ value: UInt32) -> String { "U+" + hexadecimal(UInt64(value), digits: 4).uppercased() }
