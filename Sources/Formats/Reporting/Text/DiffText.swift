public import Checking
import DesignDiff
import Documents
public import LabEngine
import Primitives
import ProgressGraph
public import Results
import Text

/// The text report of `headway diff`: what now holds and breaks, then one entry for each edit.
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
    guard !report.changes.isEmpty, let before = old.graph, let after = new.graph else {
      text.line("The design has not changed.")
      return text.bytes
    }
    writeExpectations(from: old, to: new, to: &text)
    writeLimits(from: old, to: new, to: &text)
    writeRules(of: report, to: &text)
    text.line()
    let entries = isVerbose ? report.changes : report.edits(from: before, to: after)
    for entry in entries { write(entry, isVerbose: isVerbose, to: &text) }
    if !entries.isEmpty { text.line() }
    let counts = DesignChange.Weight.allCases.map { weight in
      "\(entries.count { $0.change.weight == weight }) \(weight.rawValue)"
    }
    text.line(enumerated(counts) + (isVerbose ? "" : "; -v lists every consequence, with reasons."))
    return text.bytes
  }

  private static func row(_ label: String, _ items: [String], _ ink: Ink, to text: inout StyledText) {
    guard !items.isEmpty else { return }
    text.add(label, padded: indent, ink)
    let more = items.count > 12 ? ["\(items.count - 12) more"] : []
    text.hanging((items.prefix(12).map { clipped($0, to: 200) } + more).joined(separator: "; "), indent: indent)
  }

  private static func writeExpectations(from old: Version, to new: Version, to text: inout StyledText) {
    let (held, broke) = (Set(old.names(\.holds)), Set(old.names(\.isBroken)))
    let (holds, breaks) = (new.names(\.holds), new.names(\.isBroken))
    let unfinished = [old, new].compactMap(\.check).filter(\.isOpen).map(\.file)
    let known = (old.names { $0.holds || $0.isBroken } + new.names { $0.notJudged != nil }).withoutRepeats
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

  private static func writeLimits(from old: Version, to new: Version, to text: inout StyledText) {
    let changes = LimitChange.all(from: old.limits, to: new.limits)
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
      writer.list("limits", LimitChange.all(from: old, to: new)) { writer, change in
        writer.field("of", change.new.place)
        writer.field("shorter", change.isShorter)
        writer.field("oldMs", change.old.ridesOutMs)
        writer.field("newMs", change.new.ridesOutMs)
        writer.field("result", change.new.request.result.rawValue)
      }
    }
  }
}
