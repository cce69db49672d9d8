public import Checking
import DesignDiff
import Documents
public import LabEngine
import Primitives
import ProgressGraph
public import Results
import Text

/// The text report of `headway diff`: what became of each failure and expectation, then one entry for each edit.
public enum DiffText {
  /// One of the two versions of the design.
  public struct Version {
    let graph: Graph?
    let check: GraphReport?
    let limits: OutageLimits?

    /// - Parameter check: nil if the version was not checked.
    public init(_ loaded: LoadedGraph, check: GraphReport?, limits: OutageLimits? = nil) {
      graph = loaded.graph
      self.check = check
      self.limits = limits
    }

    fileprivate func names(_ isWanted: (ExpectationReport) -> Bool) -> [String] {
      (check?.expectations ?? []).filter(isWanted).map(\.name)
    }
  }

  private static let indent = 14

  public static func bytes(
    of report: DiffReport, from old: Version, to new: Version, isVerbose: Bool, style: TextStyle
  ) -> [UInt8] {
    var text = StyledText(style: style)
    text.line("\(report.old) -> \(report.new)", .strong)
    text.line()
    let arrow = style.glyphs == .ascii ? "->" : "→"
    for pair in report.renames.pairs { row("renamed", ["\(pair.old) \(arrow) \(pair.new)"], .muted, to: &text) }
    let hasChanged = !report.changes.isEmpty || report.failures.contains { $0.kind != .notChecked }
    guard hasChanged, let before = old.graph, let after = new.graph else {
      if !report.renames.pairs.isEmpty { text.line() }
      text.line(report.renames.pairs.isEmpty ? "The design has not changed." : "Nothing else has changed.")
      return text.bytes
    }
    for failure in report.failures { write(failure, of: report, to: &text) }
    writeExpectations(from: old, to: new, report.renames, to: &text)
    writeLimits(from: old, to: new, report.renames, to: &text)
    writeRules(of: report, to: &text)
    text.line()
    let entries = isVerbose ? report.changes.filter { !$0.change.isShownByRun } : report.edits(from: before, to: after)
    for entry in entries { write(entry, isVerbose: isVerbose, to: &text) }
    if !entries.isEmpty { text.line() }
    let counts = DesignChange.Weight.allCases.map { weight in
      "\(entries.count { $0.change.weight == weight }) \(weight.rawValue)"
    }
    if !isVerbose { text.line("-v lists every consequence, with reasons.", .muted) }
    text.line("\(tally(of: report)); \(enumerated(counts)) edits")
    return text.bytes
  }

  /// `2 better, none worse`.
  private static func tally(of report: DiffReport) -> String {
    FailureChange.Kind.allCases.compactMap { kind in
      let count = report.failures.count { $0.kind == kind }
      guard count == 0 else { return "\(count) \(kind.label)" }
      return kind != .worse ? nil : report.isComplete ? "none worse" : "none worse so far"
    }.joined(separator: ", ")
  }

  private static func write(_ failure: FailureChange, of report: DiffReport, to text: inout StyledText) {
    let ink: Ink =
      switch failure.kind {
      case .gone, .better: .good
      case .different, .notChecked: .warning
      case .worse: .bad
      }
    text.add(failure.kind.label, padded: indent, ink)
    text.hanging(failure.words, indent: indent, failure.kind == .worse ? .strong : .plain)
    guard let violation = failure.violation else { return }
    let rating = violation.isDeclared ? "; the file declares it, so it is only risky" : ""
    text.paragraph("a run shows it: \(clipped(violation.causeWords, to: 400))\(rating)", indent: indent)
    let span = violation.span ?? .fileStart
    text.line("\(span.file ?? report.new):\(span.line):\(span.column)", indent: indent, .muted)
  }

  private static func row(_ label: String, _ items: [String], _ ink: Ink, to text: inout StyledText) {
    guard !items.isEmpty else { return }
    text.add(label, padded: indent, ink)
    let more = items.count > 12 ? ["\(items.count - 12) more"] : []
    text.hanging((items.prefix(12).map { clipped($0, to: 200) } + more).joined(separator: "; "), indent: indent)
  }

  private static func writeExpectations(
    from old: Version, to new: Version, _ renames: Renames, to text: inout StyledText
  ) {
    let current = new.names { _ in true }
    let byOldName = Dictionary(current.map { (renames.oldSpelling($0), $0) }) { first, _ in first }
    func former(_ isWanted: (ExpectationReport) -> Bool) -> [String] { old.names(isWanted).map { byOldName[$0] ?? $0 } }
    let (held, broke) = (Set(former(\.holds)), Set(former(\.isBroken)))
    let (holds, breaks) = (new.names(\.holds), new.names(\.isBroken))
    let unfinished = [old, new].compactMap(\.check).filter(\.isOpen).map(\.file)
    let known = (former { $0.holds || $0.isBroken } + new.names { $0.notJudged != nil }).withoutRepeats
    let untested = known.filter { !holds.contains($0) && !breaks.contains($0) }
    let scenarios = (new.check?.scenarios ?? []).filter { !$0.passed && $0.isComplete }.map { "scenario \($0.name)" }
    let rows: [(label: String, names: [String], ink: Ink)] = [
      ("now holds", holds.filter(broke.contains), .good),
      ("now breaks", breaks.filter(held.contains), .bad),
      ("still breaks", breaks.filter(broke.contains), .warning),
      // The old version lacks these, or its check did not test them.
      ("breaks", breaks.filter { !held.contains($0) && !broke.contains($0) }, .warning),
      ("fails", scenarios, .warning),
      ("not tested", new.check?.isOpen == true ? [] : untested, .warning),
    ]
    for (label, names, ink) in rows { row(label, names, ink, to: &text) }
    row(
      "not known", unfinished.map { "the check of \($0) did not finish (see --budget and --depth)" }, .warning,
      to: &text)
    row("checked", [old, new].compactMap { $0.check?.search?.boundWords }.withoutRepeats, .warning, to: &text)
    guard unfinished.isEmpty, rows.allSatisfy(\.names.isEmpty) else { return }
    row("expectations", ["none is broken, \(holds.count) tested"], holds.isEmpty ? .warning : .good, to: &text)
  }

  private static func writeLimits(from old: Version, to new: Version, _ renames: Renames, to text: inout StyledText) {
    let changes = LimitChange.all(from: old.limits, to: new.limits, renames)
    row("lower limit", changes.filter(\.isShorter).map(\.words), .warning, to: &text)
    row("higher limit", changes.filter { !$0.isShorter }.map(\.words), .good, to: &text)
    let omitted = [old, new].flatMap { $0.limits?.omitted ?? [] }.withoutRepeats
    if !omitted.isEmpty { row("not measured", ["outages of \(abridged(omitted))"], .muted, to: &text) }
  }

  private static func writeRules(of report: DiffReport, to text: inout StyledText) {
    let fixed = report.changes.map(\.change).filter { $0.isAboutRule && $0.isInOld }
    let items = fixed.compactMap(\.basis).withoutRepeats.map { code in
      "\(code) at \(few(fixed.filter { $0.basis == code }.map(\.subject).withoutRepeats))"
    }
    row("fixed", items, .good, to: &text)
  }

  private static func write(_ located: DiffReport.Change, isVerbose: Bool, to text: inout StyledText) {
    let change = located.change
    let place = "\(located.file):\(located.span.line):\(located.span.column)"
    let words = "\(clipped(change.subject)) \(clipped(change.change, to: 200))"
    text.add(change.weight.rawValue, padded: 10, ink(of: change.weight))
    guard isVerbose || change.weight != .safe else { return text.hanging(words, indent: 10) }
    text.hanging(words, indent: 10, .strong)
    let basis = change.basis.map { " (headway explain \($0))" } ?? ""
    text.paragraph("\(clipped(change.reason, to: 400))\(basis)", indent: 10)
    text.line(place, indent: 10, .muted)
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
  public static func bytes(of report: DiffReport, from old: OutageLimits? = nil, to new: OutageLimits? = nil) -> [UInt8]
  {
    JSONWriter.document(schema: "headway.diff/1") { writer in
      writer.field("old", report.old)
      writer.field("new", report.new)
      writer.field("complete", report.isComplete)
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
      writer.list("failures", report.failures) { writer, change in
        writer.field("change", change.kind.rawValue)
        writer.field("code", change.failure.code.rawValue)
        writer.field("subject", change.failure.subject)
        writer.field("message", change.words)
        writer.field("was", change.ways.was)
        writer.field("now", change.ways.now)
      }
      writer.list("renamed", report.renames.pairs) { writer, pair in
        writer.field("kind", pair.kind.rawValue)
        writer.field("old", pair.old)
        writer.field("new", pair.new)
      }
      writer.list("limits", LimitChange.all(from: old, to: new, report.renames)) { writer, change in
        writer.field("of", change.new.place)
        writer.field("shorter", change.isShorter)
        writer.field("oldMs", change.old.ridesOutMs)
        writer.field("newMs", change.new.ridesOutMs)
        writer.field("result", change.new.request.result.rawValue)
      }
    }
  }
}
