package import Documents

/// Diagnoses copy-and-paste artifacts: Markdown fences, non-breaking spaces and typographic quotes.
///
/// The YAML parser reports such artifacts at the wrong location, often a line later. They are harmless in free text, so
/// they are reported only if removing them changes or clears the errors.
package struct PastedText {
  private let source: SourceText
  /// One kind of paste artifact, identified by its message, that is left in the text to test whether it causes errors.
  private let spared: String?
  private var causes: [Diagnostic] = []
  private var mended: [UInt8] = []

  private static let mostCauses = 20

  /// Replaces the errors that paste artifacts caused by diagnostics at those artifacts; keeps all other errors.
  ///
  /// - Parameter read: parses a text from which artifacts were removed, and returns its diagnostics.
  package static func explain(
    _ diagnostics: [Diagnostic], of source: SourceText, read: ([UInt8]) -> [Diagnostic]
  ) -> [Diagnostic] {
    guard source.bytes.contains(where: { $0 >= 0x80 || $0 == UInt8(ascii: "`") || $0 == UInt8(ascii: "~") }),
      !diagnostics.contains(where: { $0.code == DiagnosticCode.notUtf8.rawValue })
    else { return diagnostics }
    let pasted = PastedText(source)
    guard !pasted.causes.isEmpty else { return diagnostics }
    let remaining = Set(read(pasted.mended).map(\.span))
    let errors = diagnostics.filter { $0.severity == .error }
    let unrelated = errors.filter { remaining.contains($0.span) }
    guard unrelated.count < errors.count else { return diagnostics }
    let kinds = Set(pasted.causes.map(\.message))
    let harmful = kinds.filter { kind in
      kinds.count == 1 || Set(read(PastedText(source, sparing: kind).mended).map(\.span)) != remaining
    }
    let causes = pasted.causes.filter { harmful.contains($0.message) }
    return causes.isEmpty ? diagnostics : (causes + unrelated).sorted { $0.span < $1.span }
  }

  /// The diagnostics for the keys of a parsed file that begin with an unusual space, and so lose their indentation.
  package static func strayIndents(in root: Item, of source: SourceText) -> [Diagnostic] {
    guard source.bytes.contains(where: { $0 >= 0x80 }) else { return [] }
    var (pasted, waiting) = (PastedText(source, mends: false), [root])
    while let item = waiting.popLast() {
      waiting += item.children.reversed()
      for key in item.pairs?.map(\.key) ?? [] {
        guard let first = key.text?.unicodeScalars.first, lookalike(first)?.plain == " ", key.place.line > 0,
          source.rest(from: key.place).first == first
        else { continue }
        _ = pasted.mend(line: Int(key.place.line))
      }
    }
    return pasted.causes
  }

  private init(_ source: SourceText, sparing spared: String? = nil, mends: Bool = true) {
    self.source = source
    self.spared = spared
    if mends { mended = Array((1...source.lineCount).map { mend(line: $0) }.joined(separator: "\n").utf8) }
  }

  private mutating func mend(line number: Int) -> String {
    let line = source.line(number)
    if line.hasPrefix("```") || line.hasPrefix("~~~") {
      let message = "this line is a Markdown code fence, not YAML"
      blame(message, hint: "keep only the lines between the fences", line: number, 0..<line.unicodeScalars.count)
      return message == spared ? line : ""
    }
    var scalars = Array(line.unicodeScalars)
    // Stop at a comment, `summary:` or `because:`: what follows is free text, which may contain any character.
    let prose = ["#", "summary: ", "because: "].compactMap { line.firstRange(of: $0)?.lowerBound }.min()
    var blamed: Set<String> = []
    for index in 0..<line[..<(prose ?? line.endIndex)].unicodeScalars.count {
      guard let (name, plain) = Self.lookalike(scalars[index]) else { continue }
      let message = "this is \(name), which YAML reads as a letter"
      if blamed.insert(name).inserted {
        let code = codePoint(scalars[index].value)
        let hint = "write \(plain == " " ? "an ordinary space" : "`\(plain)`") in place of \(code)"
        blame(message, hint: hint, line: number, index..<index + 1)
      }
      if message != spared { scalars[index] = plain }
    }
    return String(String.UnicodeScalarView(scalars))
  }

  private static func lookalike(_ scalar: Unicode.Scalar) -> (name: String, plain: Unicode.Scalar)? {
    switch scalar {
    case "\u{A0}", "\u{2007}", "\u{202F}": ("a non-breaking space", " ")
    case "\u{2000}"..."\u{200A}", "\u{3000}": ("a typographic space", " ")
    case "\u{200B}", "\u{2060}": ("a zero-width space", " ")
    case "“", "”", "„": ("a typographic quote", "\"")
    case "‘", "’": ("a typographic quote", "'")
    case "–", "—", "\u{2011}", "\u{2212}": ("a typographic dash", "-")
    case "\u{FF1A}": ("a full-width colon", ":")
    default: nil
    }
  }

  private mutating func blame(_ message: String, hint: String, line: Int, _ scalars: Range<Int>) {
    guard causes.count < Self.mostCauses else { return }
    let span = source.span(at: Place(line: UInt32(line), column: UInt32(scalars.lowerBound + 1)), length: scalars.count)
    causes.append(Diagnostic(code: .malformedYaml, message: message, hint: hint, span: span))
  }
}
