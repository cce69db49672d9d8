import Primitives
import Results
import Text

/// The default report on all imported designs together: their findings, their notes by topic, and what was checked.
struct InfrastructureText {
  private let report: Report
  private let graphs: [GraphReport]
  private let notes: [Problem]

  /// Up to this many parts that were not read for the same reason are each told in full.
  private static let mostUnfolded = 3
  /// The most files that are named for further cautions of one kind.
  private static let mostCautionFiles = 3

  init(_ report: Report) {
    (self.report, graphs) = (report, report.graphs.filter { $0.imported != nil })
    // What is guessed or not modelled in a design with nothing to check cannot change any result.
    notes = zip(report.graphs, report.problemsByDesign).filter { $0.0.imported != nil }.flatMap { graph, problems in
      problems.filter { !$0.isRepeat && ($0.isBlindSpot || $0.severity == .note && !graph.hasNothingToCheck) }
    }
  }

  func write(to text: inout StyledText) {
    FoldedFindings(graphs).write(in: report, to: &text)
    writeCautions(to: &text)
    writeCount(of: .guess, as: "guessed", "`headway init FILE` writes an overlay for the facts", to: &text)
    writeCount(of: .unmodeled, as: "not modelled", nil, to: &text)
    writeRows(to: &text)
    writeBlindSpots(.unread, as: "not read", to: &text)
    writeBlindSpots(.undeployed, as: "not deployed", to: &text)
  }

  // MARK: Notes

  private func writeCautions(to text: inout StyledText) {
    let cautions = notes.filter { $0.topic ?? .caution == .caution }
    for (position, alike) in cautions.grouped(by: \.message.pattern).enumerated() {
      text.row(position == 0 ? "caution" : "", [alike[0].sentence])
      let files = Array(alike.dropFirst()).grouped(by: \.file)
      let named = NamedPlace.lists(of: files.prefix(Self.mostCautionFiles).flatMap { $0.prefix(3) }.map(\.namedPlace))
      let rest = alike.count - 1 - files.prefix(Self.mostCautionFiles).reduce(0) { $0 + min(3, $1.count) }
      guard !named.isEmpty else { continue }
      writeDetail("also: " + named.joined(separator: "; ") + (rest > 0 ? "; and \(rest) more" : ""), to: &text)
    }
  }

  private func writeCount(of topic: Diagnostic.Topic, as label: String, _ help: String?, to text: inout StyledText) {
    let found = notes.filter { $0.topic == topic }
    guard !found.isEmpty else { return }
    let names = found.compactMap(\.message.firstQuoted).withoutRepeats
    let about = names.isEmpty ? "" : " on \(enumerated(names, limit: 5))"
    text.row(label, [counted(found.count, "note") + about] + [help].compactMap(\.self), .muted)
  }

  /// Every one is printed with its place and with what to do about it, also if the baseline accepts it.
  private func writeBlindSpots(_ topic: Diagnostic.Topic, as label: String, to text: inout StyledText) {
    let groups = notes.filter { $0.topic == topic }.grouped { [$0.message.pattern, $0.help?.pattern, "\($0.isKnown)"] }
    for (position, alike) in groups.enumerated() {
      // Each value that is not deployed needs an edit of its own.
      let shown = topic == .unread && alike.count > Self.mostUnfolded ? 1 : alike.count
      for (index, note) in alike.prefix(shown).enumerated() {
        let ink: Ink = note.isKnown ? .muted : note.severity == .error ? .bad : .warning
        let words = note.sentence + (note.isKnown ? " (in the baseline)" : "")
        text.row(position == 0 && index == 0 ? label : "", [words], ink)
        let isShared = index + 1 < shown && alike[index + 1].help == note.help
        if let help = note.help, !isShared { writeDetail("fix: \(help)", to: &text) }
      }
      for list in NamedPlace.lists(of: alike.dropFirst(shown).map(\.namedPlace)) {
        writeDetail("also: \(list)", to: &text)
      }
    }
  }

  private func writeDetail(_ words: String, to text: inout StyledText) {
    text.blanks(StyledText.rowIndent + 2)
    text.hanging(words, indent: StyledText.rowIndent + 4, .muted)
  }

  // MARK: Rows

  private func writeRows(to text: inout StyledText) {
    let checked = graphs.filter { !$0.hasNothingToCheck }.map { ShortCheckText(graph: $0, report: report) }
    func parts(_ words: (ShortCheckText) -> [String]) -> [String] {
      checked.flatMap { short in words(short).map { report.graphs.count > 1 ? "\($0) in \(short.graph.file)" : $0 } }
    }
    text.row("broken", parts(\.broken), .bad)
    text.row("declared", parts(\.declared), .warning)
    text.row("accepted", ShortCheckText.accepted(in: graphs), .muted)
    // Without expectations, everything that a run shows is forbidden by none.
    text.row("also seen", parts { $0.graph.expectations.isEmpty ? [] : $0.alsoSeen }, .muted)
    text.row("fixed", parts(\.fixed), .good)
    text.row("not checked", gaps(of: checked.map(\.graph)), .warning)
    text.row("checked", extent(of: checked), .muted)
    let fixes = graphs.compactMap { $0.fixWords(failOn: report.failOn) }
    for (position, fix) in fixes.enumerated() { text.row(position == 0 ? "fix" : "", [fix], .good) }
  }

  private func gaps(of checked: [GraphReport]) -> [String] {
    let all = checked.flatMap { graph in graph.gaps(for: report.command).map { (words: $0, file: graph.file) } }
    guard report.graphs.count > 1 else { return all.map(\.words) }
    func topic(_ words: String) -> String { String(words.prefix { $0 != ":" }) }
    return all.grouped { topic($0.words).pattern }.map { alike in
      guard alike.count > 1 else { return "\(alike[0].words) in \(alike[0].file)" }
      return "\(topic(alike[0].words)) in \(alike[0].file), and likewise in \(alike.count - 1) more"
    }
  }

  private func extent(of checked: [ShortCheckText]) -> [String] {
    guard checked.count > 1 else { return checked.map(\.extent) }
    var sum = checked.first { $0.graph.search != nil }?.graph ?? checked[0].graph
    let all = checked.map(\.graph)
    (sum.budgets, sum.scenarios) = (all.flatMap(\.budgets), all.flatMap(\.scenarios))
    sum.regressions = all.flatMap(\.regressions)
    let searches = all.compactMap(\.search)
    sum.search?.runs = searches.map(\.runs).reduce(0, +)
    sum.search?.seeds = searches.map(\.seeds).reduce(0, +)
    sum.search?.interleavings?.distinctStates = searches.compactMap(\.interleavings?.distinctStates).reduce(0, +)
    return [ShortCheckText(graph: sum, report: report).extent]
  }
}

extension Problem {
  fileprivate var sentence: String { "\(file)\(span.map { ":\($0.line)" } ?? ""): \(message)" }

  fileprivate var namedPlace: NamedPlace { NamedPlace(file: file, line: span?.line, name: message.firstQuoted) }
}
