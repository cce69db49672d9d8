/// The variables of a `.env` file, and Compose's interpolation of them.
///
/// The process environment is ignored, so that an import gives the same result on every machine.
struct ComposeVariables {
  /// The variable names, in file order.
  private(set) var names: [String] = []
  private var texts: [String: String] = [:]

  /// The length limit of an interpolated value. Variables can repeat earlier ones, and so could double with each line.
  private static let longest = 4_096
  private static let deepest = 16

  /// - Parameter project: the variables that values may refer to, besides those on earlier lines.
  init(_ bytes: [UInt8], within project: ComposeVariables? = nil) {
    texts = project?.texts ?? [:]
    var seen: Set<String> = []
    for whole in String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline) {
      let line = whole.drop { $0.isWhitespace || $0 == "\u{FEFF}" }.trimmingPrefix("export ")
      let name = String(line.prefix { Self.isOfName($0) || $0 == "." })
      let rest = line.dropFirst(name.count).drop(while: \.isWhitespace)
      guard !name.isEmpty, rest.first == "=" || rest.first == ":" else { continue }
      texts[name] = value(rest.dropFirst())
      if seen.insert(name).inserted { names.append(name) }
    }
  }

  subscript(name: String) -> String? { texts[name] }

  /// Interpolates `$A`, `${A}`, `${A:-default}` and similar forms. An unset variable remains as `${A}`.
  func filled(_ text: String) -> String {
    var rest = text[...]
    return fill(&rest, depth: 0)
  }

  private func value(_ written: Substring) -> String {
    let text = written.drop(while: \.isWhitespace)
    if text.first == "'" { return String(text.dropFirst().prefix { $0 != "'" }) }
    if text.first == "\"" { return filled(String(text.dropFirst().prefix { $0 != "\"" })) }
    return filled(text.split(whereSeparator: \.isWhitespace).prefix { $0.first != "#" }.joined(separator: " "))
  }

  /// Substitutes variables in `rest` up to its end or, inside `${A:-default}`, up to and including the closing brace.
  private func fill(_ rest: inout Substring, depth: Int) -> String {
    var result = ""
    while let next = rest.popFirst(), depth == 0 || next != "}" {
      let isReference = next == "$" && depth < Self.deepest && result.utf8.count < Self.longest
      result += isReference ? String(reference(&rest, depth: depth).prefix(Self.longest)) : String(next)
    }
    return result
  }

  private func reference(_ rest: inout Substring, depth: Int) -> String {
    func take(_ sign: Character) -> Bool { rest.first == sign && rest.popFirst() != nil }
    if take("$") { return "$" }
    let isBraced = take("{")
    let name = String(rest.prefix(while: Self.isOfName))
    rest.removeFirst(name.count)
    let unset = name.isEmpty ? "$" : "${\(name)}"
    guard isBraced, !take("}") else { return texts[name] ?? unset }
    // In the forms with a colon, such as `${A:-default}`, an empty variable counts as unset.
    let value = take(":") && texts[name] == "" ? nil : texts[name]
    let sign = rest.popFirst()
    let other = fill(&rest, depth: depth + 1)
    if sign == "+" { return value == nil ? "" : other }
    return value ?? (sign == "-" ? other : unset)
  }

  private static func isOfName(_ character: Character) -> Bool {
    character.isASCII && (character.isLetter || character.isNumber || character == "_")
  }
}
