import Documents
import GraphFile

/// Parses Terraform source (HCL), keeping only the values that are known without evaluating expressions.
///
/// A block is a list of bodies under its type and labels, joined by dots. A reference is the text `${a.b}`, a call is
/// `{"name()": [arguments]}`, and any expression with an operator or a loop is unknown.
struct HCLParser {
  private let source: SourceText
  private let lineOffset: Int
  private let files: TemplateFiles
  private var index = 0

  static func body(of name: String, _ files: TemplateFiles) -> [Pair] {
    guard let (source, offset) = files.text(name) else { return [] }
    var parser = HCLParser(
      source: SourceText(file: source.file, bytes: source.bytes.withLineFeeds), lineOffset: offset, files: files)
    return parser.body(until: "\0", 0).entries()
  }

  private var next: Unicode.Scalar { index < source.bytes.count ? Unicode.Scalar(source.bytes[index]) : "\0" }

  private var here: Item {
    let place = source.place(ofByte: index)
    return Item(content: .faulty, place: Place(line: place.line + UInt32(lineOffset), column: place.column))
  }

  private mutating func body(until end: Unicode.Scalar, _ depth: Int) -> Item {
    let start = here
    var parts = PlatformDesign.Parts()
    while hasMore(before: end, since: start, depth) {
      let key = here
      var labels: [String] = []
      while let label = next == "\"" ? quoted() : name() {
        labels.append(label)
        skipBlanks()
      }
      let name = labels.joined(separator: ".")
      if take("=") || take(":") {
        parts[name] = expression(depth + 1)
      } else if !labels.isEmpty, take("{") {
        let others = parts[name]?.children ?? []
        if files.spend(others.count / 16, at: key) { parts[name] = key.list(others + [body(until: "}", depth + 1)]) }
      } else if next == "(" {
        skipExpression()
      } else {
        files.error(.malformedYaml, at: key, "an attribute or a block of Terraform was expected here")
      }
    }
    return start.map(pairs: parts.pairs)
  }

  private mutating func expression(_ depth: Int) -> Item {
    skipBlanks()
    let (start, item) = (index, here)
    var value: Item?
    if next == "\"" {
      value = item.word(quoted())
    } else if take("<<") {
      return item.word(heredoc())
    } else if next == "[" || next == "{" {
      let isList = next == "["
      index += 1
      skipBlanks(and: "\n")
      if take("for ") { index = start } else { value = isList ? list(until: "]", depth) : body(until: "}", depth) }
    } else if var word = name() {
      if Double(word + "0") != nil, take("+") { word += "+" + (name() ?? "") }
      word = PlainNumber.text(of: word)
      let isLiteral = ["true", "false"].contains(word) || Double(word) != nil
      value = take("(") ? item.map([word + "()": list(until: ")", depth)]) : item.word(isLiteral ? word : "${\(word)}")
      if word == "null" { value?.content = .empty }
    }
    skipBlanks()
    let end = index
    skipExpression()
    if index == start, !files.hasError { files.error(.malformedYaml, at: item, "a value was expected here") }
    value?.place = item.place
    return index == end ? value ?? item : item
  }

  private mutating func list(until end: Unicode.Scalar, _ depth: Int) -> Item {
    let start = here
    var elements: [Item] = []
    while hasMore(before: end, since: start, depth) { elements.append(expression(depth + 1)) }
    return start.list(elements)
  }

  private mutating func hasMore(before end: Unicode.Scalar, since start: Item, _ depth: Int) -> Bool {
    skipBlanks(and: "\n,")
    guard files.spend(depth: depth, at: start), !take(String(end)), next != end else { return false }
    if next == "\0" { files.error(.malformedYaml, at: start, "the `\(end)` that ends this is missing") }
    return !files.hasError
  }

  // MARK: Tokens

  /// Reads a name with its attributes and indexes: `a.b["c"].d`.
  private mutating func name() -> String? {
    let start = index
    while !next.isASCII || next.properties.isIDContinue || "-.".unicodeScalars.contains(next)
      || next == "[" && index > start
    {
      if next == "[" { skip(past: "]") } else { index += 1 }
    }
    return index > start ? text(from: start) : nil
  }

  private mutating func quoted() -> String {
    index += 1
    let start = index
    var level = 0
    while next != "\0", level > 0 || next != "\"" {
      if take("\\\\") || take("\\\"") { continue }
      if take("${") || level > 0 && take("{") {
        level += 1
      } else if level > 0, take("}") {
        level -= 1
      } else {
        index += 1
      }
    }
    defer { _ = take("\"") }
    return text(from: start).replacing("\\\"", with: "\"").replacing("\\n", with: "\n")
  }

  private mutating func heredoc() -> String {
    _ = take("-")
    let mark = name() ?? ""
    var result = ""
    while next != "\0" {
      let start = index
      skip(past: "\n")
      if text(from: start).filter({ !$0.isWhitespace }) == mark { break }
      result += text(from: start)
    }
    return result
  }

  private mutating func skipExpression() {
    var level = 0
    while next != "\0", level > 0 || !",\n)]}".unicodeScalars.contains(next) {
      level += "([{".unicodeScalars.contains(next) ? 1 : ")]}".unicodeScalars.contains(next) ? -1 : 0
      if next == "\"" { _ = quoted() } else if take("<<") { _ = heredoc() } else { index += 1 }
      skipBlanks()
    }
  }

  private mutating func skipBlanks(and others: String = "") {
    while true {
      if next == " " || next == "\t" || next == "\r" || others.unicodeScalars.contains(next) {
        index += 1
      } else if take("/*") {
        skip(past: "*/")
      } else if take("#") || take("//") {
        while next != "\n", next != "\0" { index += 1 }
      } else {
        return
      }
    }
  }

  private mutating func skip(past mark: String) {
    while next != "\0", !take(mark) { index += 1 }
  }

  private mutating func take(_ mark: String) -> Bool {
    guard source.bytes[index...].starts(with: mark.utf8) else { return false }
    index += mark.utf8.count
    return true
  }

  private func text(from start: Int) -> String { String(decoding: source.bytes[start..<index], as: UTF8.self) }
}
