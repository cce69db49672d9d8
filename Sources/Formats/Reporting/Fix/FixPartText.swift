import DesignRules
import LabEngine
import Primitives
public import Remedies
public import Results
import Text

/// What `headway fix --interactive` prints: one part of a remedy, and the result.
public struct FixPartText {
  private let part: FixPart
  private let heading: String

  public init(_ part: FixPart, number: Int, of count: Int) {
    (self.part, heading) = (part, "Part \(number) of \(count): \(part.changes.title)")
  }

  /// - Parameter edited: nil if the part cannot be applied to this draft.
  public func bytes(from draft: WhatIfDraft, to edited: WhatIfDraft?, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    text.line()
    text.paragraph(heading, .strong)
    if let edited {
      draft.design.patch(from: draft.bytes, to: edited.bytes).write(
        inContextOf: draft.bytes, indent: 3, isMove: part.changes.movesSteps, to: &text)
    } else {
      text.paragraph("It builds on a part that was skipped.", indent: 3, .warning)
    }
    for headline in part.ends.map(\.headline).withoutRepeats { text.paragraph("ends: \(headline)", indent: 3, .good) }
    let notes = RemedyNotes(part.changes.remedies(in: (edited ?? draft).design), changing: part.behaviorChanges)
    for sentence in notes.sentences { text.paragraph(sentence, indent: 3) }
    return text.bytes
  }

  public static func bytes(settling draft: WhatIfDraft, as settled: WhatIfDraft, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    text.line()
    text.paragraph("These declarations are out of date now:", .strong)
    draft.design.patch(from: draft.bytes, to: settled.bytes).write(inContextOf: draft.bytes, indent: 3, to: &text)
    return text.bytes
  }

  /// - Parameter file: nil if nothing was written.
  public static func bytes(
    after parts: Int, writtenTo file: String?, report: GraphReport, failOn: Severity, style: TextStyle
  )
    -> [UInt8]
  {
    var text = StyledText(style: style)
    text.line()
    text.paragraph(file.map { "\(counted(parts, "part")) written to \($0)." } ?? "Nothing was written.", .strong)
    let open = report.problems.filter { $0.isOpen && $0.severity >= failOn }
    for headline in open.map(\.headline).withoutRepeats { text.paragraph("open: \(headline)", indent: 3, .warning) }
    let whole = Report(command: .check, seed: 1, logs: .replicated, failOn: failOn, graphs: [report])
    VerdictLine(of: report, in: whole, isLast: true).write(to: &text)
    return text.bytes
  }
}
