import Checking
import Documents
import LabEngine
import Primitives
public import Results
import Text
import Tracing

/// A report as SARIF 2.1.0, for code scanning: each entry a result, the run that shows it as a code flow with a
/// thread for everybody who takes part.
public enum ReportSARIF {
  /// - Parameter omittingSuppressed: leaves out what is waived, declared or known, for readers that ignore
  ///   `suppressions` and would raise an alert for each.
  public static func bytes(of report: Report, omittingSuppressed: Bool = false) -> [UInt8] {
    let problems = report.problems.filter { $0.scenario?.passed != true }
    let fitting = SARIFResults(of: problems, omittingSuppressed: omittingSuppressed)
    return JSONWriter.document { writer in
      writer.field("$schema", schema)
      writer.field("version", "2.1.0")
      writer.list("runs", [report]) { writer, report in
        write(tool: SARIFRule.all(of: fitting.results.map(\.problem)), to: &writer)
        write(invocation: report, leftOut: fitting.notes, to: &writer)
        writer.field("columnKind", "utf16CodeUnits")
        write(fitting.results, to: &writer)
        writer.object("properties") { writer in
          writer.field("verdict", report.verdict.rawValue)
          if report.hasInfrastructure { writer.field("allRead", report.isAllRead) }
          writer.field("seed", report.seed)
          writer.field("logs", report.logs.rawValue)
        }
      }
    }
  }

  private static let schema =
    "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"
  /// The most that code scanning takes for the description of a rule.
  private static let longestDescription = 1_024
  /// Code scanning shows no more locations of a result.
  private static let mostRelated = 99
  /// Of designs that reached a bound; the others are counted.
  private static let mostNamedOpen = 200

  // MARK: Rules

  private static func write(tool rules: [SARIFRule], to writer: inout JSONWriter) {
    writer.object("tool") { writer in
      writer.object("driver") { writer in
        writer.field("name", "Headway")
        writer.field("version", RunFile.engineVersion)
        writer.field("semanticVersion", RunFile.engineVersion)
        writer.list("rules", rules) { writer, rule in
          writer.field("id", rule.id)
          // Code scanning asks for all three.
          write("shortDescription", rule.title, to: &writer)
          write("fullDescription", fitting(rule.meaning), to: &writer)
          write("help", fitting(rule.help), to: &writer)
          writer.object("defaultConfiguration") { $0.field("level", rule.severity.rawValue) }
        }
      }
    }
  }

  /// Leaves room for the braces to be doubled.
  private static func fitting(_ description: String) -> String {
    clipped(description, to: longestDescription - description.count(where: "{}".contains))
  }

  /// Whatever was not looked at must not pass for clean.
  private static func write(invocation report: Report, leftOut: [String], to writer: inout JSONWriter) {
    let open = report.graphs.filter {
      $0.verdict(failOn: report.failOn) == .inconclusive || $0.search?.rounds.stop == .failure
    }
    let bound = "a limit was reached before the check was complete"
    var notes = open.prefix(mostNamedOpen).map { graph in
      let gap = graph.search.flatMap { graph.isOpen && ($0.isEndless || $0.rounds.stop != .limit) ? $0.gap : nil }
      return "\(graph.file): \(gap ?? graph.spans?.blockingWords ?? bound)"
    }
    if open.count > mostNamedOpen { notes.append("\(counted(open.count - mostNamedOpen, "more design")): \(bound)") }
    let unjudged = report.graphs.filter { $0.unjudgedCount > 0 }
    notes += unjudged.prefix(mostNamedOpen).map {
      "\($0.file): not tested: \($0.unjudgedWords.joined(separator: "; "))"
    }
    if unjudged.count > mostNamedOpen {
      notes.append("\(counted(unjudged.count - mostNamedOpen, "more design")): expectations were not tested")
    }
    notes += report.blindSpotWords + report.graphs.compactMap(\.spans).map { "not judged: \($0.gapWords)" }
    if report.hasNothingToCheck { notes.append(Diagnostic.nothingToCheck.message) }
    if let bound = report.boundWords { notes.append("checked \(bound)") }
    notes += leftOut
    if !report.isComplete { notes.append("the check was stopped before its end") }
    if let off = report.rulesOffWords { notes.append(off) }
    writer.list("invocations", [notes]) { writer, notes in
      writer.field("executionSuccessful", report.isComplete && report.verdict != .error)
      writer.field("exitCode", Int(report.verdict.exitCode))
      writer.list("toolExecutionNotifications", notes) { writer, note in
        writer.field("level", "warning")
        write("message", note, to: &writer)
      }
    }
  }

  // MARK: Results

  private static func write(_ results: [SARIFResults.Result], to writer: inout JSONWriter) {
    writer.list("results", results) { writer, result in
      let problem = result.problem
      writer.field("ruleId", problem.code)
      writer.field("level", problem.severity.rawValue)
      write("message", result.entry.headingAndHelp, to: &writer)
      writer.list("locations", [problem]) { writer, problem in
        write(place: problem.marked.span, in: problem.marked.file, to: &writer)
      }
      if case let others = relatedLocations(of: result.entry), !others.isEmpty {
        writer.list("relatedLocations", Array(others.prefix(mostRelated))) { writer, other in
          write(place: other.span, in: problem.design, to: &writer)
          write("message", other.message, to: &writer)
        }
      }
      writer.object("partialFingerprints") { $0.field("headwayProblem/v1", result.fingerprint) }
      if let justification = problem.justification {
        writer.list("suppressions", [justification]) { writer, justification in
          writer.field("kind", problem.isKnown ? "external" : "inSource")
          writer.field("justification", justification)
        }
      }
      if let fix = problem.fix { write(fix, to: &writer) }
      if !result.flow.isEmpty { write(result.flow, of: problem.trace, in: problem.design, to: &writer) }
    }
  }

  /// The design's line of a result in the code, and then the further places of its mistake.
  private static func relatedLocations(of entry: ReportEntry) -> [Diagnostic.Related] {
    let cited = entry.lead.span.flatMap {
      $0.code == nil ? nil : Diagnostic.Related(span: $0, message: "in the design")
    }
    return [cited].compactMap(\.self)
      + entry.otherPlaces.map { .init(span: $0.span.code?.span ?? $0.span, message: entry.words(on: $0.problem)) }
  }

  /// Whole lines, from the start of one to the start of another, so that an insertion is an empty region.
  private static func write(_ fix: FilePatch, to writer: inout JSONWriter) {
    writer.list("fixes", [fix]) { writer, fix in
      write("description", "With this change the design passes its check. `headway fix` may know others.", to: &writer)
      writer.list("artifactChanges", fix.byFile) { writer, fix in
        writer.object("artifactLocation") { $0.field("uri", uri(of: fix.file)) }
        writer.list("replacements", fix.hunks) { writer, hunk in
          // The last line of a file may have no line behind it.
          let unended = hunk.removed.last.flatMap { $0.last?.isNewline == true ? nil : $0 }
          writer.object("deletedRegion") { writer in
            writer.field("startLine", hunk.line)
            writer.field("startColumn", 1)
            writer.field("endLine", hunk.line + hunk.removed.count - (unended == nil ? 0 : 1))
            writer.field("endColumn", 1 + (unended?.utf16.count ?? 0))
          }
          writer.object("insertedContent") { $0.field("text", hunk.added.joined()) }
        }
      }
    }
  }

  /// One thread for each actor, in the order in which they first act; `executionOrder` puts their lines in one order.
  private static func write(_ flow: [Int], of trace: [TraceEvent], in file: String, to writer: inout JSONWriter) {
    var lanes: [(actor: String, lines: [Int])] = []
    for lines in flow.grouped(by: { trace[$0].lane }) {
      let lane = trace[lines[0]].lane
      // The ids of threads must differ, and a queue may be named like its consumer.
      let isTaken = lanes.contains { $0.actor == lane.actor }
      lanes.append((isTaken ? "\(lane.actor)/thread/\(lanes.count + 1)" : lane.actor, lines))
    }
    writer.list("codeFlows", [lanes]) { writer, lanes in
      if let remark = TraceExcerpt.remark(showing: flow.count, of: trace) { write("message", remark, to: &writer) }
      writer.list("threadFlows", lanes) { writer, lane in
        writer.field("id", lane.actor)
        writer.list("locations", lane.lines) { writer, position in
          let event = trace[position]
          writer.field("executionOrder", position + 1)
          writer.field("importance", event.kind.isDecisive ? "essential" : "important")
          writer.object("location") { writer in
            write(place: event.span?.code?.span ?? event.span, in: file, to: &writer)
            write("message", event.sentence, to: &writer)
          }
        }
      }
    }
  }

  private static func write(place span: SourceSpan?, in file: String, to writer: inout JSONWriter) {
    writer.object("physicalLocation") { writer in
      writer.object("artifactLocation") { $0.field("uri", uri(of: span?.file ?? file)) }
      // Code scanning wants a region even for what is about the whole file.
      let span = span ?? .fileStart
      writer.object("region") { writer in
        writer.field("startLine", span.line)
        writer.field("startColumn", codeUnits(before: span.column, in: span.text))
        writer.field("endLine", span.endLine)
        // The text of a later line is not at hand; tokens seldom reach one.
        let isOneLine = span.line == span.endLine
        writer.field("endColumn", isOneLine ? codeUnits(before: span.endColumn, in: span.text) : span.endColumn)
      }
    }
  }

  /// Writes a message string, in which a single brace would belong to a placeholder.
  private static func write(_ key: String, _ text: String, to writer: inout JSONWriter) {
    writer.object(key) { $0.field("text", text.replacing("{", with: "{{").replacing("}", with: "}}")) }
  }

  /// Spans count characters; SARIF counts UTF-16 code units.
  private static func codeUnits(before column: Int, in text: String) -> Int {
    let before = text.prefix(column - 1)
    return before.utf16.count + 1 + (column - 1 - before.count)
  }

  /// A relative reference: everything that would be more than a path is escaped.
  private static func uri(of path: String) -> String {
    path.utf8.map { byte in
      let scalar = Unicode.Scalar(byte)
      return scalar.isAlphanumeric(or: "/.-_~") ? "\(scalar)" : "%" + hexadecimal(UInt64(byte), digits: 2).uppercased()
    }.joined()
  }
}

extension TraceEvent.Kind {
  /// What turned the run; the rest is how it went on.
  fileprivate var isDecisive: Bool {
    switch self {
    case .fault, .anomaly, .failure: true
    case .recovery, .effect, .message, .timer, .log, .note: false
    }
  }
}
