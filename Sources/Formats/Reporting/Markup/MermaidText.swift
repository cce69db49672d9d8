/// Names and texts of ours within Mermaid's language.
package enum MermaidText {
  /// What Mermaid would take for the end of a statement, an entity or markup, as an entity.
  package static func escaped(_ text: String) -> String {
    let words = text.unicodeScalars.map { scalar in
      switch scalar {
      case "#", ";", "<", ">", "\"", "&", "\\", "%", "{", "}": "#\(scalar.value);"
      default: endsLine(scalar) ? " " : String(Character(scalar))
      }
    }.joined()
    // A label that begins so would be an instruction, and an empty one no label.
    if words.isEmpty { return "#32;" }
    return words.hasPrefix("wrap:") || words.hasPrefix("nowrap:") ? "#32;" + words : words
  }

  private static func endsLine(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0..<32, 0x7F...0x9F, 0x2028, 0x2029: true
    default: false
    }
  }
}
