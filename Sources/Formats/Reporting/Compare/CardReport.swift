import CouplingRuns
import Documents
import LabEngine
package import Remedies
import Results

/// A decision card as `compare --edge` prints it.
package enum CardReport {
  /// - Parameter isVerbose: adds the edits of each column.
  package static func text(of card: DecisionCard, isVerbose: Bool, style: TextStyle) -> [UInt8] {
    let words = CardTable(card)
    let table = words.table
    var text = StyledText(style: style)
    text.paragraph(words.title, .strong)
    if !words.remark.isEmpty { text.paragraph(words.remark) }
    table.write(to: &text)
    guard isVerbose else {
      text.paragraph("Each column is from runs of the design with its edits; -v lists them.", .muted)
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
    let remark = words.remark.isEmpty ? "" : " " + markdown(words.remark)
    return Array(
      (["**\(markdown(words.title))**\(remark)", ""] + words.table.markdownLines + [""]).joined(separator: "\n").utf8)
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
      writer.field("remark", CardTable(card).remark)
      writer.list("columns", Array(card.columns.indices)) { write(column: $1, of: card, to: &$0) }
    }
  }

  private static func write(column: Int, of card: DecisionCard, to writer: inout JSONWriter) {
    writer.field("kind", Connection.Kind.allCases[column].rawValue)
    if case .impossible(let reason) = card.columns[column] { writer.field("impossible", reason) }
    guard let draft = card.columns[column].alternative?.draft else { return }
    let words = CardTable(card)
    let rows = words.table.rows
    writer.field("design", String(decoding: draft.bytes, as: UTF8.self))
    writer.list("cells", Array(rows.indices)) { writer, row in
      writer.field("question", CardTable.Question.allCases[row].rawValue)
      writer.field("text", rows[row].cells[column].text)
      guard let evidence = words.evidence(at: .init(row: row, column: column)) else { return }
      let logs = card.options.logs == .ideal ? ["--logs ideal"] : []
      writer.field("runOptions", (evidence.run.options(seed: card.options.seed) + logs).joined(separator: " "))
      if evidence.text != draft.bytes { writer.field("design", String(decoding: evidence.text, as: UTF8.self)) }
    }
  }
}
