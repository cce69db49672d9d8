import Checking
import Documents
import Primitives
public import Results

/// A report for GitLab's code quality widget: a JSON list with an issue for each open entry and unfinished check.
public enum ReportGitLab {
  private struct Issue {
    let code: String
    let description: String
    let fingerprint: String
    let severity: Severity
    let file: String
    var line = 1
  }

  public static func bytes(of report: Report) -> [UInt8] {
    let open = report.problems.fingerprintedEntries.filter { $0.entry.lead.isOpen && !$0.entry.lead.isFolded }
    let found = open.map { entry, fingerprint in
      Issue(
        code: entry.lead.code, description: ([entry.markedHeading] + entry.placeWords).joined(separator: "; "),
        fingerprint: fingerprint, severity: entry.lead.severity, file: entry.lead.marked.file,
        line: entry.lead.marked.span?.line ?? 1
      )
    }
    let gaps = report.shortfalls.map { gap in
      Issue(
        code: gap.code, description: gap.words, fingerprint: "\(gap.code):\(gap.file)", severity: gap.severity,
        file: gap.file)
    }
    var document = JSONWriter()
    document.list(found + gaps) { writer, issue in
      writer.field("check_name", issue.code)
      writer.field("description", issue.description)
      writer.field("fingerprint", issue.fingerprint)
      writer.field("severity", issue.severity == .error ? "major" : issue.severity == .warning ? "minor" : "info")
      writer.object("location") { writer in
        writer.field("path", issue.file)
        writer.object("lines") { $0.field("begin", issue.line) }
      }
    }
    return document.finish()
  }
}
