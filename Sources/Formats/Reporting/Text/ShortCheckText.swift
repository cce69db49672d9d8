import Primitives
import ProgressGraph
import Results
import Text

/// The default report of `check` and `lint` on one graph: an entry for each kind of mistake, then a few rows on what
/// is broken, accepted and not checked. The caller adds the verdict.
///
/// Entries shrink until the report fits `mostLines`, the less important ones first. No mistake is ever left out.
struct ShortCheckText {
  let graph: GraphReport
  let report: Report

  /// With the verdict and the lines around it, a report stays below 100 lines.
  private static let mostLines = 93

  func write(to text: inout StyledText) {
    // Each error in a file that cannot be read has its own fix, and nothing else was checked.
    guard graph.verdict(failOn: report.failOn) != .error else { return ReportText.write(problemsOf: graph, to: &text) }
    let entries = graph.mistakesByKind.compactMap { MistakeEntry($0, of: graph, in: report) }
    let room = Self.mostLines - height(in: text.style, of: writeRows)
    var isSpaced = true
    for (entry, size) in zip(entries, sizes(of: entries, within: room, text.style)) {
      let isExcerpt = size == .withSource || size == .withoutSource
      if isExcerpt, !isSpaced { text.line() }
      entry.write(size, to: &text)
      isSpaced = isExcerpt
    }
    if !isSpaced { text.line() }
    writeRows(to: &text)
  }

  // MARK: Fitting

  private func height(in style: TextStyle, of write: (inout StyledText) -> Void) -> Int {
    var text = StyledText(style: style)
    write(&text)
    return text.text.utf8.count { $0 == UInt8(ascii: "\n") }
  }

  private func sizes(of entries: [MistakeEntry], within room: Int, _ style: TextStyle) -> [MistakeEntry.Size] {
    func lines(_ index: Int, _ size: MistakeEntry.Size) -> Int {
      height(in: style) { entries[index].write(size, to: &$0) }
    }
    var sizes = entries.map { _ in MistakeEntry.Size.withSource }
    var heights = entries.indices.map { lines($0, .withSource) }
    var total = heights.reduce(0, +)
    // A diagnostic about the file may be the cause of all the others, so it shrinks no sooner than an error.
    let isMajor = entries.map { $0.severity == .error || $0.isAboutFile && $0.severity == .warning }
    let steps: [(isMajor: Bool, size: MistakeEntry.Size)] = [
      (false, .placesAndFix), (true, .withoutSource), (false, .places), (true, .placesAndFix), (true, .places),
    ]
    for step in steps {
      for index in entries.indices.reversed() where isMajor[index] == step.isMajor {
        // All minor entries shrink together, so that they read as one list.
        if total <= room, step.isMajor || index == isMajor.lastIndex(of: false) { return sizes }
        let shorter = lines(index, step.size)
        total += shorter - heights[index]
        (sizes[index], heights[index]) = (step.size, shorter)
      }
    }
    return sizes
  }

  // MARK: Rows

  private func writeRows(to text: inout StyledText) {
    text.row("WEAKENED", graph.weakened.map(\.clippedWords), .bad)
    text.row("broken", broken, .bad)
    text.row("declared", declared, .warning)
    text.row("accepted", Self.accepted(in: [graph]), .muted)
    text.row("also seen", alsoSeen, .muted)
    text.row("fixed", fixed, .good)
    text.row("not checked", graph.gaps(for: report.command), .warning)
    text.row("checked", [extent], .muted)
    text.row("fix", graph.fixWords(failOn: report.failOn).map { [$0] } ?? [], .good)
  }

  var fixed: [String] { graph.regressions.filter { $0.state == .fixed }.map { "the saved run \($0.run)" } }

  private func list(_ names: [String]) -> [String] {
    names.isEmpty ? [] : [names.map { clipped($0) }.joined(separator: ", ")]
  }

  var broken: [String] {
    let scenarios = graph.scenarios.filter(graph.isFailing).map(\.name)
    return list(graph.expectations.filter(\.isBroken).map(\.name))
      + list(scenarios).map { (scenarios.count == 1 ? "scenario " : "scenarios ") + $0 }
  }

  var declared: [String] {
    let violations = (graph.search?.violations ?? []).filter { $0.isDeclared && $0.isEvidence != true }
    let headlines = violations.flatMap { violation in
      ([violation.subject] + violation.alike).map(violation.code.headline)
    }
    let scenarios = graph.scenarios.filter { $0.passed && !$0.violated.isEmpty }.map(\.name)
    return list(headlines) + list(scenarios).map { (scenarios.count == 1 ? "scenario " : "scenarios ") + $0 }
      + graph.regressions.filter { $0.state == .failing && $0.isDeclared }.map { "the saved run \($0.run)" }
  }

  static func accepted(in graphs: [GraphReport]) -> [String] {
    func words(_ codes: [String], _ how: String) -> String? {
      codes.isEmpty ? nil : "\(codes.count) \(how) (\(Set(codes).sorted().joined(separator: ", ")))"
    }
    return [
      words(graphs.flatMap(\.findings).filter(\.isSuppressed).map(\.code), "waived under `allow`"),
      words(graphs.flatMap(\.problems).filter(\.isKnown).map(\.code), "known from the baseline"),
    ].compactMap(\.self)
  }

  var alsoSeen: [String] {
    let seen = (graph.search?.observed ?? []).map { "\($0.code.rawValue) in \(counted($0.count, "run"))" }
    return seen.isEmpty ? [] : ["\(enumerated(seen)), which no expectation forbids"]
  }

  var extent: String {
    var parts = graph.checks.contains(.rules) ? ["the design rules"] : ["the file"]
    if !graph.budgets.isEmpty { parts.append(counted(graph.budgets.count, "budget")) }
    guard report.command == .check else { return enumerated(parts) + "; nothing was run" }
    if !graph.scenarios.isEmpty { parts.append(counted(graph.scenarios.count, "scenario")) }
    if !graph.regressions.isEmpty { parts.append(counted(graph.regressions.count, "saved run")) }
    if let search = graph.search { parts.append("\(counted(search.runs, "run")) \(search.faultWords)") }
    if let seeds = graph.search?.seeds, seeds > 0 { parts.append(counted(seeds, "random schedule")) }
    if let explored = graph.search?.interleavings {
      parts.append("the interleavings of \(counted(explored.distinctStates, "state"))")
    }
    return enumerated(parts) + (report.logs == .ideal ? ", on ideal logs" : "") + " (seed \(report.seed))"
  }
}

extension StyledText {
  /// The column at which the text of a row of the short report begins.
  static let rowIndent = 13

  /// A labelled row of the short report; nothing if there are no parts.
  mutating func row(_ label: String, _ parts: [String], _ ink: Ink = .plain) {
    guard !parts.isEmpty else { return }
    add(label, padded: Self.rowIndent, .muted)
    hanging(parts.joined(separator: "; "), indent: Self.rowIndent, ink)
  }
}
