import Checking
import LabEngine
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
    notes = zip(report.graphs, report.problemsByDesign).filter { $0.0.imported != nil }.flatMap { graph, problems in
      // What is guessed or not modelled in a design with nothing to check cannot change any result.
      let isEmpty = graph.hasNothingToCheck
      return problems.filter {
        !$0.isRepeat && ($0.isBlindSpot || $0.severity == .note && !(isEmpty && $0.isMinorNote))
      }
    }
  }

  func write(to text: inout StyledText) {
    FoldedFindings(graphs).write(in: report, to: &text)
    writeCautions(to: &text)
    writeCount(of: .guess, as: "guessed", to: &text)
    writeCount(of: .unmodeled, as: "not modelled", to: &text)
    writeRows(to: &text)
    writeBlindSpots(.unread, as: "not read", to: &text)
    writeBlindSpots(.undeployed, as: "not deployed", to: &text)
  }

  // MARK: Notes

  private func writeCautions(to text: inout StyledText) {
    let cautions = notes.filter { $0.topic ?? .caution == .caution }
    for (position, alike) in cautions.grouped(by: \.message.pattern).enumerated() {
      writeNote(alike[0].sentence, position == 0 ? "caution" : "", .plain, to: &text)
      let files = Array(alike.dropFirst()).grouped(by: \.file)
      let named = NamedPlace.lists(of: files.prefix(Self.mostCautionFiles).flatMap { $0.prefix(3) }.map(\.namedPlace))
      let rest = alike.count - 1 - files.prefix(Self.mostCautionFiles).reduce(0) { $0 + min(3, $1.count) }
      guard !named.isEmpty else { continue }
      writeDetail(named.joined(separator: "; ") + (rest > 0 ? "; and \(rest) more" : ""), "also:", to: &text)
    }
  }

  private func writeCount(of topic: Diagnostic.Topic, as label: String, to text: inout StyledText) {
    let found = notes.filter { $0.topic == topic }
    guard !found.isEmpty else { return }
    let names = found.compactMap(\.message.firstQuoted).withoutRepeats
    let about = names.isEmpty ? "" : " on \(enumerated(names, limit: 5))"
    text.row(label, [counted(found.count, "note") + about] + (topic == .guess ? adviceOnGuesses : []), .muted)
  }

  private var adviceOnGuesses: [String] {
    let guessed = graphs.filter { !$0.hasNothingToCheck && !$0.notes(on: .guess).isEmpty }
    let hasOverlays = guessed.allSatisfy { $0.imported?.files.contains { $0.hasSuffix(Lab.overlayName) } == true }
    if hasOverlays { return ["state the facts in \(Lab.overlayName)"] }
    return ["`headway init \(guessed.count == 1 ? quotedPath(guessed[0].file) : "FILE")` asks for the facts"]
  }

  /// Every one is printed with its place and with what to do about it, also if the baseline accepts it.
  private func writeBlindSpots(_ topic: Diagnostic.Topic, as label: String, to text: inout StyledText) {
    let kinds = notes.filter { $0.topic == topic }.grouped(by: \.help?.pattern).flatMap { sameFix in
      sameFix.grouped { [$0.message.pattern, "\($0.isKnown)"] }
    }
    // Each value that is not deployed needs an edit of its own.
    let entries = kinds.flatMap { topic == .unread && $0.count > Self.mostUnfolded ? [$0] : $0.map { [$0] } }
    for (position, entry) in entries.enumerated() {
      let note = entry[0]
      let ink: Ink = note.isKnown ? .muted : note.severity == .error ? .bad : .warning
      writeNote(note.sentence + (note.isKnown ? " (in the baseline)" : ""), position == 0 ? label : "", ink, to: &text)
      for (index, list) in NamedPlace.lists(of: entry.dropFirst().map(\.namedPlace)).enumerated() {
        writeDetail(list, index == 0 ? "also:" : "", to: &text)
      }
      if let help = note.help, entries.dropFirst(position + 1).first?[0].help != help {
        writeDetail(help, "fix:", to: &text)
      }
    }
  }

  private func writeNote(_ words: String, _ label: String, _ ink: Ink, to text: inout StyledText) {
    text.add(label, padded: StyledText.rowIndent, .muted)
    text.hanging(words, indent: StyledText.rowIndent + 2, ink)
  }

  private func writeDetail(_ words: String, _ label: String, to text: inout StyledText) {
    text.blanks(StyledText.rowIndent + 2)
    text.add(label, padded: 6, .strong)
    text.hanging(words, indent: StyledText.rowIndent + 10, .muted)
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
    let fixable = graphs.filter { $0.fixWords(failOn: report.failOn) != nil }
    let others = fixable.count > 1 ? ["likewise \(enumerated(fixable.dropFirst().map(\.file), limit: 4))"] : []
    text.row("fix", fixable.prefix(1).compactMap { $0.fixWords(failOn: report.failOn) } + others, .good)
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
