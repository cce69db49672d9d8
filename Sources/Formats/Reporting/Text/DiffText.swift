public import Checking
import DesignDiff
import Documents
import Results
import Text

/// The changes of a design for people: what, where, and why it matters.
public enum DiffText {
  public static func bytes(of report: DiffReport, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    text.add(report.old, .strong)
    text.add(" ")
    text.add(.dash, .muted)
    text.add(" ")
    text.line(report.new, .strong)
    for located in report.changes {
      let change = located.change
      text.line()
      text.add(change.weight.rawValue, padded: 10, ink(of: change.weight))
      text.add(clipped(change.subject), .strong)
      text.line(" \(clipped(change.change, to: 200))")
      let basis = change.basis.map { " (headway explain \($0))" } ?? ""
      text.paragraph("\(clipped(change.reason, to: 400))\(basis)", indent: 10)
      text.blanks(10)
      text.line("\(located.file):\(located.span.line):\(located.span.column)", .muted)
    }
    text.line()
    let counts = DesignChange.Weight.allCases.map { weight in
      "\(report.changes.count { $0.change.weight == weight }) \(weight.rawValue)"
    }
    text.line(report.changes.isEmpty ? "The design has not changed." : enumerated(counts))
    return text.bytes
  }

  private static func ink(of weight: DesignChange.Weight) -> Ink {
    switch weight {
    case .breaking: .bad
    case .risky: .warning
    case .safe: .good
    }
  }
}

/// The same for programs: `headway.diff/1`.
public enum DiffJSON {
  public static func bytes(of report: DiffReport) -> [UInt8] {
    JSONWriter.document(schema: "headway.diff/1") { writer in
      writer.field("old", report.old)
      writer.field("new", report.new)
      for weight in DesignChange.Weight.allCases {
        writer.field(weight.rawValue, report.changes.count { $0.change.weight == weight })
      }
      writer.list("changes", report.changes) { writer, located in
        writer.field("weight", located.change.weight.rawValue)
        writer.field("subject", located.change.subject)
        writer.field("change", located.change.change)
        writer.field("reason", located.change.reason)
        writer.field("basis", located.change.basis)
        writer.field("file", located.file)
        writer.field("line", located.span.line)
        writer.field("column", located.span.column)
      }
    }
  }
}
