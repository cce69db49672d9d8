import Remedies
import Screen

/// What is being typed, in the last row: the cursor always in sight, and a proposal in reverse as long as typing would
/// replace it.
struct PromptLine {
  let prompt: Prompt
  /// How many places match what is looked for.
  let matches: Int
  let glyphs: GlyphSet

  private var label: String {
    switch prompt.purpose {
    case .find: "/"
    case .planFault: "fault: "
    case .watch: "watch PLACE.FACT: "
    case .goToStep: "go to step or time: "
    case .designPath: "file of the other design: "
    case .answer: "your answer: "
    case .editValue(let question): question.label + (question.label.hasSuffix("?") ? " " : ": ")
    case .newDesign: "file of the new design: "
    case .branchName: "name of the run: "
    }
  }

  func line(limit: Int) -> StyledLine {
    let strong = Style(.plain, bold: true)
    // A long label gives way to the text, up to half of the row.
    let label = end(of: label, in: max(limit / 2, limit - TextWidth.of(prompt.text, glyphs: glyphs) - 2))
    var line = StyledLine(label, strong)
    // Beside the cursor a place for the mark that the text goes on behind it.
    let room = limit - TextWidth.of(label, glyphs: glyphs) - (prompt.after.count > 1 ? 2 : 1)
    line.append(end(of: prompt.before, in: room), Style(.plain, bold: true, reversed: prompt.isProposal))
    line.append(prompt.after.isEmpty ? " " : String(prompt.after.prefix(1)), Style(reversed: true))
    let marked = max(1, prompt.mistake?.length ?? 0)
    line.append(String(prompt.after.prefix(marked).dropFirst()), Style(.bad, bold: true, underlined: true))
    line.append(String(prompt.after.dropFirst(marked)), strong)
    if prompt.purpose == .find, !prompt.text.isEmpty { line.append("  \(matches) match", Style(.muted)) }
    return line
  }

  /// Of a text that is too long what was typed last.
  private func end(of text: String, in room: Int) -> String {
    guard TextWidth.of(text, glyphs: glyphs) > room else { return text }
    var rest = text[...]
    while !rest.isEmpty, TextWidth.of(String(rest), glyphs: glyphs) >= room { rest.removeFirst() }
    return String(glyphs.ellipsis) + rest
  }
}
