import Results
import Text

/// One finding in the convention of compilers: severity, code and message; the place; the source line with carets below
/// the true token; other places that belong to it, underlined; notes.
struct Excerpt {
  /// A line below the excerpt: `= help: …`.
  struct Note {
    /// Empty for a further line of the note above.
    var label: String
    var text: String
    /// True for a line to be copied into a shell, which must not be broken.
    var isCommand = false
    /// True for one of several items, whose later lines are indented to tell them from the next item.
    var isListItem = false
  }
  var severity: Severity
  var code: String
  var message: String
  var file: String
  /// Nil where the finding is about no place of the file.
  var span: SourceSpan?
  /// Places of the same file that are shown with it.
  var related: [Diagnostic.Related] = []
  var notes: [Note]
  /// Follows the place.
  var remark = ""
  /// False for the source line alone.
  var hasMarks = true

  func write(to text: inout StyledText) {
    text.heading(severity, code, message, .strong)
    let lines = [span?.line].compactMap { $0 } + related.map(\.span.line)
    let gutter = String(lines.max() ?? 1).utf8.count
    text.add("--> ", indent: gutter + 1, .accent)
    text.line((span.map { "\($0.file ?? file):\($0.line):\($0.column)" } ?? file) + remark)
    // A file that cannot be read has no line to show.
    if let span, !span.text.isEmpty, hasMarks {
      writeMarks(at: span, gutter: gutter, to: &text)
    } else if let span, !span.text.isEmpty {
      text.add("\(span.line) | ", rightAligned: gutter + 4, .accent)
      let window = Window(span, columns: text.style.width - gutter - 4, text.style.glyphs)
      text.line(String(window.text.drop { $0 == " " }))
    }
    Self.write(notes, gutter: gutter, to: &text)
    text.line()
  }

  /// All marks in the order of the file. Marks of one line stand below one another, the line above them once.
  private func writeMarks(at span: SourceSpan, gutter: Int, to text: inout StyledText) {
    let marks =
      [Mark(span: span, sign: "^", ink: severity.ink, message: "")]
      + related.map { Mark(span: $0.span, sign: "-", ink: .accent, message: $0.message) }
    text.line("|", indent: gutter + 2, .accent)
    var shown: (line: Int, text: String)?
    for mark in marks.sorted(by: { $0.span.line < $1.span.line }) {
      let window = Window(mark.span, columns: text.style.width - gutter - 4, text.style.glyphs)
      if shown?.line != mark.span.line || shown?.text != window.text {
        text.add("\(mark.span.line) | ", rightAligned: gutter + 4, .accent)
        text.line(window.text)
        shown = (mark.span.line, window.text)
      }
      write(mark, under: window, gutter: gutter, to: &text)
    }
  }

  /// The underline, and what it says: beside it, or below where there is no room.
  private func write(_ mark: Mark, under window: Window, gutter: Int, to text: inout StyledText) {
    text.add("| ", indent: gutter + 2, .accent)
    text.add(String(repeating: mark.sign, count: window.carets), indent: window.offset, mark.ink)
    let columns = text.style.width - gutter - 4
    let message = printable(mark.message, text.style.glyphs)
    if message.isEmpty { return text.line() }
    if window.offset + window.carets + 1 + displayWidth(message) <= columns {
      return text.line(" " + message, mark.ink)
    }
    text.line()
    for row in wrapped(message, to: columns) {
      text.add("| ", indent: gutter + 2, .accent)
      text.blanks(max(0, min(window.offset, columns - displayWidth(row))))
      text.line(row, mark.ink)
    }
  }

  static func write(_ notes: [Note], gutter: Int, to text: inout StyledText) {
    let labels = notes.map { $0.label.utf8.count }.max() ?? 0
    for note in notes {
      text.add(note.label.isEmpty ? "  " : "= ", indent: gutter + 2, .accent)
      text.add(note.label.isEmpty ? "" : "\(note.label):", padded: labels + 2, .strong)
      let indent = gutter + labels + (note.isListItem ? 8 : 6)
      if note.isCommand { text.line(note.text) } else { text.hanging(note.text, indent: indent) }
    }
  }
}

extension [Excerpt.Note] {
  mutating func add(_ label: String, _ text: String?, isCommand: Bool = false) {
    if let text { append(Excerpt.Note(label: label, text: text, isCommand: isCommand)) }
  }
}

extension StyledText {
  mutating func heading(_ severity: Severity, _ code: String, _ message: String, _ ink: Ink) {
    let head = "\(severity.rawValue)[\(code)]"
    add(head, severity.ink)
    // The first row shares its line with the code; later rows align with nothing in particular, so they start at two.
    for (number, row) in wrapped(": " + printable(message, style.glyphs), to: style.width - head.count).enumerated() {
      line(row, indent: number > 0 ? 2 : 0, ink)
    }
  }
}

extension Severity {
  var ink: Ink {
    switch self {
    case .error: .bad
    case .warning: .warning
    case .note: .muted
    }
  }
}

/// A stretch of a line to be underlined.
private struct Mark {
  var span: SourceSpan
  var sign: String
  var ink: Ink
  var message: String
}

/// As much of a source line as fits, with the span in sight, and where the carets go below it.
private struct Window {
  var text: String
  /// Columns before the first caret.
  var offset: Int
  var carets: Int

  init(_ span: SourceSpan, columns: Int, _ glyphs: TextStyle.Glyphs) {
    // A line that does not fit is shown from a little before the span, so that its surroundings tell where it is. No
    // more of it is looked at than that: a hostile line has millions of characters.
    let skipped = Self.skipped(span, columns: columns)
    let reach = max(0, span.column - 1 - skipped)
    let rest = skipped > 0 ? Substring(span.text.utf8.dropFirst(skipped)) : span.text[...]
    let line = Array(rest.prefix(reach + columns + 1).map { $0 == "\t" ? " " : $0 })
    let start = min(reach, line.count)
    let end = span.line == span.endLine ? min(max(start, span.endColumn - 1 - skipped), line.count) : line.count
    let first = line.count > columns ? max(0, min(start - columns / 3, line.count - columns)) : 0
    let last = min(line.count, first + columns)
    func shown(_ range: Range<Int>) -> String { printable(String(line[range]), glyphs) }
    text = shown(first..<last)
    while text.last == " " { text.removeLast() }
    offset = displayWidth(shown(first..<start))
    carets = max(1, displayWidth(shown(start..<max(start, min(end, last)))))
  }

  /// How many characters can be left out before what is shown. None of a line that is not ASCII: there only counting
  /// tells which character is the first one shown.
  private static func skipped(_ span: SourceSpan, columns: Int) -> Int {
    let bytes = span.text.utf8
    let wanted = min(max(0, span.column - 1), bytes.count) - max(0, columns)
    return wanted > 0 && bytes.allSatisfy { $0 < 0x80 } ? wanted : 0
  }
}
