package import Documents

extension Item {
  /// What this is, for messages.
  package var kindText: String {
    switch content {
    case .empty, .faulty: "nothing"
    case .scalar(let text, _): text.isEmpty ? "an empty text" : "`\(shortened(text))`"
    case .list: "a list"
    case .map: "a map"
    }
  }
}

/// A text as messages quote it: one line, no longer than a message can bear.
package func shortened(_ text: String) -> String {
  let line = text.split(separator: "\n", maxSplits: 1, omittingEmptySubsequences: false).first.map(String.init) ?? ""
  let visible = String(String.UnicodeScalarView(line.unicodeScalars.map { isInvisible($0) ? "\u{FFFD}" : $0 }))
  return visible.count > 60 ? visible.prefix(57) + "..." : visible
}

extension SourceText {
  /// The span of a value: a scalar's own token, a flow collection to its closing bracket on the same line, otherwise
  /// the first line of the collection.
  package func span(of item: Item) -> SourceSpan {
    if let stored = storedSpans[item.place] { return stored }
    let rest = rest(from: item.place)
    let skipped = propertiesLength(rest)
    let place = Place(line: item.place.line, column: item.place.column + UInt32(skipped))
    let token = Array(rest.dropFirst(skipped))
    return span(at: place, length: tokenLength(of: item, in: token))
  }

  /// The length of anchors and tags before a value, with the blanks after them.
  private func propertiesLength(_ line: [Unicode.Scalar]) -> Int {
    var index = 0
    while index < line.count, line[index] == "&" || line[index] == "!" {
      while index < line.count, line[index] != " ", line[index] != "\t" { index += 1 }
      while index < line.count, line[index] == " " || line[index] == "\t" { index += 1 }
    }
    return index < line.count ? index : 0
  }

  private func tokenLength(of item: Item, in line: [Unicode.Scalar]) -> Int {
    switch item.content {
    case .empty:
      return ["~", "null", "Null", "NULL"].first { line.starts(with: $0.unicodeScalars) }?.count ?? 0
    case .faulty: return untilComment(line)
    case .scalar(let canonical, let isPlain):
      let text = item.typed ?? canonical
      if line.first == "\"" || line.first == "'" { return quotedLength(line) }
      if isPlain, line.starts(with: text.unicodeScalars) { return text.unicodeScalars.count }
      return line.first == "*" ? aliasLength(line) : untilComment(line)
    case .list, .map:
      // Which of the two styles it is only the text tells: the parser's answer for one collection within another is
      // whatever it last looked at.
      switch line.first {
      case "*": return aliasLength(line)
      case "[", "{": return flowLength(line)
      case _: return untilComment(line)
      }
    }
  }

  private func aliasLength(_ line: [Unicode.Scalar]) -> Int {
    line.prefix { !" \t,]}".unicodeScalars.contains($0) }.count
  }

  private func quotedLength(_ line: [Unicode.Scalar]) -> Int {
    let quote = line[0]
    var index = 1
    while index < line.count {
      if quote == "\"", line[index] == "\\" {
        index += 2
        continue
      }
      if line[index] == quote {
        guard quote == "'", index + 1 < line.count, line[index + 1] == "'" else { return index + 1 }
        index += 1
      }
      index += 1
    }
    return untilComment(line)
  }

  private func flowLength(_ line: [Unicode.Scalar]) -> Int {
    var depth = 0
    var index = 0
    while index < line.count {
      switch line[index] {
      case "[", "{": depth += 1
      case "]", "}":
        depth -= 1
        if depth == 0 { return index + 1 }
      case "\"", "'":
        if index == 0 || " \t,[{:".unicodeScalars.contains(line[index - 1]) {
          index += max(quotedLength(Array(line[index...])), 1) - 1
        }
      default: break
      }
      index += 1
    }
    return untilComment(line)
  }

  /// The length up to a comment or the end of the line, without trailing blanks.
  private func untilComment(_ line: [Unicode.Scalar]) -> Int {
    var end = line.count
    for index in line.indices where line[index] == "#" && (index == 0 || line[index - 1] == " ") {
      end = index
      break
    }
    while end > 0, line[end - 1] == " " || line[end - 1] == "\t" { end -= 1 }
    return end
  }
}
