import Documents

/// Converts the values of Terraform expressions to text, with placeholders for what is unknown.
enum HCLText {
  private static let largestSize = 200_000

  /// The concatenation of values, as in a string template.
  static func joined(_ all: [HCLValue], at place: Place) -> HCLValue {
    let parts = all.filter { $0.text != "" }
    func made(_ content: HCLValue.Content) -> HCLValue {
      all.reduce(HCLValue(content, at: place)) { $0.depending(on: $1) }
    }
    if parts.count == 1, parts[0].isUnknown { return made(parts[0].content) }
    if parts.contains(where: { $0.isFailure || $0.isNull }) { return made(.failure) }
    guard parts.reduce(0, { $0 + $1.size }) <= largestSize else { return made(.unknown(nil)) }
    let texts = parts.map(spelling)
    var result = made(parts.allSatisfy(\.isKnown) ? .string(texts.joined()) : .partial(texts.joined()))
    guard parts.contains(where: { $0.wired != nil }) else { return result }
    // A name that is only a part of a longer one, as in `${queue.name}-dlq`, does not refer to its resource.
    func continues(_ letter: Character?) -> Bool {
      letter.map { $0.isLetter || $0.isNumber || "-_".contains($0) } ?? false
    }
    result.wired = parts.indices.map { index in
      let isWhole = !continues(texts[..<index].last?.last) && !continues(texts[(index + 1)...].first?.first)
      return (isWhole ? parts[index].wired : nil) ?? texts[index]
    }.joined()
    return result
  }

  static func spelling(of value: HCLValue) -> String {
    if let text = value.text ?? value.partialText { return text }
    if case .encoded(let inner) = value.content { return json(inner) }
    // Leave out what would end a JSON string, or a field of an ARN.
    let name = (value.isUnknown ? value.identity : nil)?.filter { !"\"\\:/{}\u{27E6}\u{27E7}".contains($0) }
    return "${\(name ?? "unknown")}"
  }

  private static func json(_ value: HCLValue) -> String {
    switch value.content {
    case .null: "null"
    case .bool, .number: value.text ?? "null"
    case .list(let elements), .set(let elements): "[\(elements.map(json).joined(separator: ","))]"
    case .object(let fields): "{\(fields.sorted.map { "\(quoted($0)):\(json($1))" }.joined(separator: ","))}"
    case .string, .partial, .encoded, .lazy, .choice, .unknown, .failure: quoted(spelling(of: value))
    }
  }

  static func quoted(_ text: String) -> String {
    var result: [UInt8] = [0x22]
    for byte in text.utf8 {
      switch byte {
      case 0x22, 0x5C: result += [0x5C, byte]
      case 0x0A: result += "\\n".utf8
      case 0x09: result += "\\t".utf8
      case ..<0x20: result += "\\u00\(byte < 0x10 ? "0" : "")\(String(byte, radix: 16))".utf8
      default: result.append(byte)
      }
    }
    return String(decoding: result + [0x22], as: UTF8.self)
  }

  /// Turns each `${name}` outside of the strings of a JSON object into a string, so that the rest can be parsed.
  static func quotingPlaceholders(_ text: String) -> String {
    guard text.utf8.first(where: { $0 > 0x20 }) == 0x7B else { return text }
    var result: [UInt8] = []
    var (isInString, isEscaped, isInPlaceholder) = (false, false, false)
    for byte in text.utf8 {
      if byte == 0x24, !isInString, !isInPlaceholder {
        isInPlaceholder = true
        result.append(0x22)
      }
      result.append(byte)
      if byte == 0x7D, isInPlaceholder {
        isInPlaceholder = false
        result.append(0x22)
      }
      if byte == 0x22, !isEscaped { isInString.toggle() }
      isEscaped = byte == 0x5C && !isEscaped
    }
    return String(decoding: result, as: UTF8.self)
  }
}
