/// Text for Markdown, in a table or outside: a pipe would end the cell, an angle bracket begin HTML, a line break end
/// the table.
func markdown(_ text: String) -> String {
  var result = ""
  for character in printable(text, .unicode) {
    switch character {
    case "|", "<", ">", "*", "_", "`", "[", "]", "\\", "#": result += "\\\(character)"
    case "&": result += "&amp;"
    default: result.append(character)
    }
  }
  return result
}

/// Code in Markdown, in a table or outside: only the pipe still counts, and the code must not end early.
func markdownCode(_ text: String) -> String {
  "`\(printable(text, .unicode).replacing("|", with: "\\|").replacing("`", with: "'"))`"
}

/// A sentence of a report, in which names stand between backquotes, as Markdown: the names as code, the rest as text.
///
/// A name can have backquotes itself. Where two of them meet, Markdown would take them for one longer sign and see code
/// and text the other way round, angle brackets and all: then everything is text.
func markdownSentence(_ text: String) -> String {
  if text.contains("``") { return markdown(text) }
  let parts = text.split(separator: "`", omittingEmptySubsequences: false)
  return parts.enumerated().map { position, part in
    position % 2 == 1 && position < parts.count - 1 ? markdownCode(String(part)) : markdown(String(part))
  }.joined()
}

/// A row of a table, from cells that are Markdown already.
func markdownRow(_ cells: [String]) -> String { "| \(cells.joined(separator: " | ")) |" }
