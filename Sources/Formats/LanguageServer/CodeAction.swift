import Checking
package import Documents
package import LabEngine
import Primitives
import Remedies
import Results
import Text

/// An edit that the editor offers for an entry of a finished check.
package struct CodeAction: Sendable {
  enum Kind: String, CaseIterable {
    case remedy = "quickfix"
    case accept = "quickfix.accept"

    /// A kind also stands for those below it.
    func isAmong(_ kinds: [String]?) -> Bool { kinds?.contains { (rawValue + ".").hasPrefix($0 + ".") } ?? true }
  }

  let kind: Kind
  let title: String
  /// One for each file.
  let patches: [FilePatch]
  let mark: Mark

  /// Stands for the reason while an edit is made, since a design with an empty one is invalid.
  private static let missingReason = "reason_to_be_written"

  /// The marks of one file for which a request asks.
  package static func subjects(among marks: [Mark], in range: TextRange) -> [Mark] {
    // Changed code is answered by reading it, and no edit of the design mends a mistake of the file itself.
    marks.filter { mark in
      guard mark.isChecked, mark.location.range.sharesLine(with: range), let lead = mark.entry?.lead else {
        return false
      }
      return !lead.isAboutFile && !lead.isDrift
    }
  }

  /// The remedy for a mark of this design, and the edit that accepts its risk.
  ///
  /// Cost: a search, if the narrowest tolerance has to be confirmed.
  package static func all(for mark: Mark, of loaded: LoadedGraph, kinds: [String]?) -> [CodeAction] {
    guard let entry = mark.entry else { return [] }
    var actions: [CodeAction] = []
    // The same edit in a handler's file would seem to mend the handler.
    if Kind.remedy.isAmong(kinds), !mark.isInCode, let fix = entry.lead.fix {
      let title = "Make \(mark.design) pass its check; the code must change too"
      actions.append(CodeAction(kind: .remedy, title: title, patches: fix.byFile, mark: mark))
    }
    if Kind.accept.isAmong(kinds), case .question(let reason)? = WhatIfDraft(loaded)?.accepting(entry.problems),
      let draft = reason.answer(missingReason).result, let words = draft.titles.last
    {
      let title = "\(words.capitalizedFirst) in \(mark.design); you write the reason"
      actions.append(CodeAction(kind: .accept, title: title, patches: draft.edit.patch.byFile, mark: mark))
    }
    return actions
  }

  /// The answer to a request, with the remedies first.
  ///
  /// - Parameter documents: their texts must be those that were checked.
  package static func answer(_ actions: [CodeAction], for client: Client, documents: DocumentSource) -> YamlValue {
    let distinct = actions.grouped { $0.patches.flatMap { [[$0.file]] + $0.hunks.map { ["\($0.line)"] + $0.added } } }
    let ranked = Kind.allCases.flatMap { kind in distinct.filter { $0[0].kind == kind } }
    return .list(
      ranked.map { same in
        .object([
          ("title", .word(same[0].title)), ("kind", .word(same[0].kind.rawValue)),
          ("isPreferred", same[0].kind == .remedy ? .literal(true) : nil),
          ("diagnostics", .list(same.map(\.mark.json).withoutRepeats)),
          ("edit", same[0].edit(for: client, documents: documents)),
        ])
      })
  }

  private func edit(for client: Client, documents: DocumentSource) -> YamlValue {
    let files = patches.map { (document: documents($0.file), edits: YamlValue.list($0.hunks.map(Self.edit))) }
    guard client.takesVersionedEdits else { return ["changes": .object(files.map { ($0.document.uri, $0.edits) })] }
    let changes = files.map { document, edits -> YamlValue in
      let version = document.version.map { YamlValue.literal($0) } ?? .null
      return ["textDocument": ["uri": .word(document.uri), "version": version], "edits": edits]
    }
    return ["documentChanges": .list(changes)]
  }

  private static func edit(of hunk: FilePatch.Hunk) -> YamlValue {
    // The last line of a file may have no line behind it.
    let unended = hunk.removed.last.flatMap { $0.last?.isNewline == true ? nil : $0 }
    let start = Position(line: hunk.line - 1, character: 0)
    let end = Position(
      line: start.line + hunk.removed.count - (unended == nil ? 0 : 1), character: unended?.utf16.count ?? 0)
    let text = hunk.added.joined().replacing(quotedJSON(missingReason), with: missingReason)
    return [
      "range": TextRange(start: start, end: end).json, "newText": .word(text.replacing(missingReason, with: "\"\"")),
    ]
  }
}
