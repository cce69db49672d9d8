import Documents

/// Parses the strings of HCL: quoted ones, heredocs and template files.
extension HCLParser {
  private enum Ending {
    case quote, file
    /// `end` is the offset of the line with the closing mark; `indent` is removed from each line.
    case heredoc(end: Int, indent: Int)
  }

  mutating func quoted() throws(Mistake) -> HCLExpression {
    let place = here
    index += 1
    let result = try template(.quote, at: place)
    guard take("\"") else { throw Mistake(place: place, message: "the `\"` that ends this is missing") }
    return result
  }

  mutating func templateFile() throws(Mistake) -> HCLExpression { try template(.file, at: here) }

  /// Parses a heredoc from after its `<<`.
  mutating func heredoc(at place: Place) throws(Mistake) -> HCLExpression {
    let isIndented = take("-")
    let mark = Array((name() ?? "").utf8)
    let first = (bytes[index...].firstIndex(of: 0x0A) ?? bytes.count) + 1
    var (start, indent) = (first, Int.max)
    while start < bytes.count, !mark.isEmpty {
      let end = bytes[start...].firstIndex(of: 0x0A) ?? bytes.count
      let line = bytes[start..<end].drop { $0 <= 0x20 }
      if line.starts(with: mark), line.dropFirst(mark.count).allSatisfy({ $0 <= 0x20 }) {
        index = first
        let result = try template(.heredoc(end: start, indent: isIndented ? indent : 0), at: place)
        index = max(index, end)
        return result
      }
      if !line.isEmpty { indent = min(indent, line.startIndex - start) }
      start = end + 1
    }
    throw Mistake(place: place, message: "the line that ends this heredoc is missing")
  }

  private mutating func template(_ ending: Ending, at place: Place) throws(Mistake) -> HCLExpression {
    let (parts, closing) = try parts(ending, at: place)
    if let closing { throw Mistake(place: place, message: "`%{\(closing)}` ends nothing in this string") }
    // A string that is a single interpolation has the type of that expression.
    if parts.count == 1 { return HCLExpression(form: parts[0].form, place: place) }
    return HCLExpression(form: parts.isEmpty ? .literal(.string("")) : .template(parts), place: place)
  }

  /// Parses up to the end of the string, or to an `else`, `endif` or `endfor`, which is returned as `closing`.
  private mutating func parts(
    _ ending: Ending, at place: Place
  ) throws(Mistake) -> (parts: [HCLExpression], closing: String?) {
    var parts: [HCLExpression] = []
    while true {
      let (text, isLast) = literal(ending)
      if !text.isEmpty { parts.append(HCLExpression(form: .literal(.string(text)), place: place)) }
      if isLast { return (parts, nil) }
      let isDirective = next == "%"
      index += peek(2) == "~" ? 3 : 2
      let closing = try nested(endsAtLineBreak: false) { parser throws(Mistake) -> String? in
        if isDirective { return try parser.directive(ending, at: place, into: &parts) }
        let inner = try parser.expression()
        parts.append(inner.name == nil ? inner : HCLExpression(form: .access(inner, []), place: inner.place))
        try parser.closeSequence()
        return nil
      }
      if let closing { return (parts, closing) }
    }
  }

  private mutating func directive(
    _ ending: Ending, at place: Place, into result: inout [HCLExpression]
  ) throws(Mistake) -> String? {
    func made(_ form: HCLExpression.Form) -> HCLExpression { HCLExpression(form: form, place: place) }
    if take(keyword: "if") {
      let condition = try expression()
      try closeSequence()
      let first = try parts(ending, at: place)
      let second = first.closing == "else" ? try parts(ending, at: place) : (parts: [], closing: first.closing)
      guard second.closing == "endif" else { throw Mistake(place: place, message: "an `%{endif}` is missing here") }
      result.append(made(.conditional(condition, made(.template(first.parts)), made(.template(second.parts)))))
    } else if take(keyword: "for") {
      let (names, collection) = try loopHead()
      try closeSequence()
      let body = try parts(ending, at: place)
      guard body.closing == "endfor" else { throw Mistake(place: place, message: "an `%{endfor}` is missing here") }
      let loop = HCLExpression.Loop(names: names, collection: collection, value: made(.template(body.parts)))
      result.append(made(.call("join", [made(.literal(.string(""))), made(.loop(loop))], expandsLast: false)))
    } else {
      let word = name() ?? ""
      try closeSequence()
      return word
    }
    return nil
  }

  private mutating func closeSequence() throws(Mistake) {
    skipBlanks()
    let strips = take("~")
    try expect("}")
    // Terraform strips within one line only: the indentation of the next line stays.
    while strips, next == " " || next == "\t" || next == "\r" { index += 1 }
    if strips { _ = take("\n") }
  }

  /// Reads text up to the next `${` or `%{`, or to the end of the string.
  private mutating func literal(_ ending: Ending) -> (text: String, isLast: Bool) {
    var (end, indent, isQuoted) = (bytes.count, 0, false)
    switch ending {
    case .quote: isQuoted = true
    case .heredoc(let last, let blanks): (end, indent) = (last, blanks)
    case .file: break
    }
    var text: [UInt8] = []
    while index < end {
      if indent > 0, bytes[index - 1] == 0x0A {
        let start = index
        while index - start < indent, index < end, next == " " || next == "\t" { index += 1 }
        if index == end { break }
      }
      let byte = bytes[index]
      if isQuoted, byte == 0x22 || byte == 0x0A { break }
      if byte == 0x24 || byte == 0x25, peek(1) == "{" {
        while peek(2) == "~", let last = text.last, last <= 0x20 {
          text.removeLast()
          if last == 0x0A, !isQuoted, text.last == 0x0A { break }
        }
        return (String(decoding: text, as: UTF8.self), false)
      } else if byte == 0x24 || byte == 0x25, peek(1) == next, peek(2) == "{" {
        text += [byte, 0x7B]
        index += 3
      } else if isQuoted, byte == 0x5C {
        text += escaped().utf8
      } else {
        if byte != 0x0D { text.append(byte) }
        index += 1
      }
    }
    return (String(decoding: text, as: UTF8.self), true)
  }

  private mutating func escaped() -> String {
    let letter = peek(1)
    index = min(index + 2, bytes.count)
    guard letter == "u" || letter == "U" else { return ["n": "\n", "r": "\r", "t": "\t"][letter] ?? String(letter) }
    let start = index
    while index - start < (letter == "u" ? 4 : 8), next.properties.isASCIIHexDigit { index += 1 }
    return String(UInt32(text(from: start), radix: 16).flatMap(Unicode.Scalar.init) ?? "\u{FFFD}")
  }
}
