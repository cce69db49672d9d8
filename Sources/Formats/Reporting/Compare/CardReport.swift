import Checking
import CouplingRuns
import Documents
import LabEngine
import Primitives
package import Remedies
import Results

/// A decision card as `compare --edge` prints it.
package enum CardReport {
  /// - Parameter isVerbose: adds the equal rows, and the edits of each column.
  package static func text(of card: DecisionCard, isVerbose: Bool, style: TextStyle) -> [UInt8] {
    let words = CardTable(card, keepsEqualRows: isVerbose)
    let table = words.table
    var text = StyledText(style: style)
    text.paragraph(words.title, .strong)
    text.paragraph(words.introduction)
    table.write(to: &text)
    guard isVerbose else {
      text.paragraph(
        "Each column is from runs of the design with its edits; -v adds those, and the equal rows.", .muted)
      return text.bytes
    }
    for (heading, column) in zip(table.headings, card.columns) {
      guard let lines = column.alternative?.draft.edit.patch.lines, !lines.isEmpty else { continue }
      text.line()
      text.line(heading, .strong)
      for line in lines {
        text.add(String(line.number), rightAligned: 5, .muted)
        text.line(line.text, indent: 1, line.isAdded ? .good : .bad)
      }
    }
    return text.bytes
  }

  package static func markdownTable(of card: DecisionCard) -> [UInt8] {
    let words = CardTable(card)
    let heading = "**\(markdown(words.title))** \(markdown(words.introduction))"
    return Array(([heading, ""] + words.table.markdownLines + [""]).joined(separator: "\n").utf8)
  }

  /// `headway.edge/1`.
  package static func json(of card: DecisionCard) -> [UInt8] {
    JSONWriter.document(schema: "headway.edge/1") { writer in
      writer.field("command", "compare")
      writer.field("seed", card.options.seed)
      writer.field("logs", card.options.logs.rawValue)
      writer.field("file", card.design.file)
      writer.field("edge", card.name)
      writer.field("sender", card.sender)
      writer.field("receiver", card.receiver)
      writer.field("kind", card.connection.kind.rawValue)
      writer.field("remark", CardSummary(card).remark)
      writer.list("columns", Array(card.columns.indices)) { write(column: $1, of: card, to: &$0) }
    }
  }

  private static func write(column: Int, of card: DecisionCard, to writer: inout JSONWriter) {
    writer.field("kind", Connection.Kind.allCases[column].rawValue)
    if case .impossible(let reason) = card.columns[column] { writer.field("impossible", reason) }
    guard let tried = card.columns[column].alternative else { return }
    let words = CardTable(card, keepsEqualRows: true)
    let rows = words.table.rows
    writer.field("verdict", tried.verdict.rawValue)
    writer.column("patterns", tried.fixes.compactMap(\.pattern?.rawValue).withoutRepeats)
    writer.column("behaviorChanges", tried.behaviorChanges.map(\.sentence))
    if let shortfall = tried.shortfall {
      writer.object("shortfall") { writer in
        writer.field("code", shortfall.defect.code)
        writer.field("subject", shortfall.defect.subject)
        writer.field("outOfBudget", shortfall.isCutShort)
        writer.field("text", shortfall.words)
        if let run = shortfall.defect.run { writer.field("runOptions", options(of: run, on: card)) }
      }
    }
    writer.field("design", text(of: tried.draft.bytes, like: tried.draft.design))
    writer.list("cells", rows.indices.filter { !words.questions[$0].isOccasional }) { writer, row in
      writer.field("question", words.questions[row].rawValue)
      writer.field("text", rows[row].cells[column].text)
      guard let evidence = words.evidence(at: .init(row: row, column: column)) else { return }
      writer.field("runOptions", options(of: evidence.run, on: card))
      if evidence.text != tried.draft.bytes {
        writer.field("design", text(of: evidence.text, like: tried.draft.design))
      }
    }
  }

  /// An edited design as one file: an overlay as it is, and a graph file merged and without its citations.
  private static func text(of bytes: [UInt8], like design: LoadedGraph) -> String {
    let isAsStored = design.isImported || design.storedText == design.text
    return isAsStored ? String(decoding: bytes, as: UTF8.self) : Lab.load(bytes, file: design.file).storedText
  }

  private static func options(of run: RunSpecification, on card: DecisionCard) -> String {
    let logs = card.options.logs == .ideal ? ["--logs ideal"] : []
    return (run.options(seed: card.options.seed) + logs).joined(separator: " ")
  }
}
