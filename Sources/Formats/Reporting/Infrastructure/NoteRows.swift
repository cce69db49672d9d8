import Checking
import LabEngine
import Primitives
import Results
import Text

/// The notes of all imported designs, by topic.
struct NoteRows {
  private let graphs: [GraphReport]
  private let notes: [Problem]
  private let folded: String?

  /// Up to this many parts that were not read for the same reason are each told in full.
  private static let mostUnfolded = 3
  /// The most files that are named for further cautions of one kind.
  private static let mostCautionFiles = 3

  init(_ problems: [Problem], of graphs: [GraphReport]) {
    self.graphs = graphs
    // What is guessed or not modelled in a design with nothing to check cannot change any result.
    let empty = Set(graphs.filter(\.hasNothingToCheck).map(\.file))
    folded = problems.foldedWords
    notes = problems.filter {
      !$0.isRepeat && !$0.isFolded
        && ($0.isBlindSpot || $0.severity == .note && !($0.isMinorNote && empty.contains($0.design)))
    }
  }

  func write(around rows: CheckRows, to text: inout StyledText) {
    writeCautions(to: &text)
    if let folded { text.row("not shown", [folded, "-v lists them"], .muted) }
    writeCount(of: .guess, as: "guessed", to: &text)
    writeCount(of: .unmodeled, as: "not modelled", to: &text)
    rows.write(to: &text)
    writeBlindSpots(.unread, as: "not read", to: &text)
    writeBlindSpots(.undeployed, as: "not deployed", to: &text)
  }

  private func writeCautions(to text: inout StyledText) {
    let cautions = notes.filter { $0.topic ?? .caution == .caution }
    for (position, alike) in cautions.grouped(by: \.message.pattern).enumerated() {
      writeNote(alike[0].sentence, position == 0 ? "caution" : "", .plain, to: &text)
      if alike[0].diagnostic?.isMinor == false, let help = alike[0].help { writeDetail(help, "help:", to: &text) }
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
        writeDetail(help, "help:", to: &text)
      }
    }
  }

  private func writeNote(_ words: String, _ label: String, _ ink: Ink, to text: inout StyledText) {
    text.add(label, padded: StyledText.rowIndent, .muted)
    text.hanging(words, indent: StyledText.rowIndent + 2, ink)
  }

  private func writeDetail(_ words: String, _ label: String, to text: inout StyledText) {
    text.add(label, indent: StyledText.rowIndent + 2, padded: 6, .strong)
    text.hanging(words, indent: StyledText.rowIndent + 10, .muted)
  }
}

extension Problem {
  fileprivate var sentence: String { "\(file)\(span.map { ":\($0.line)" } ?? ""): \(message)" }

  fileprivate var namedPlace: NamedPlace { NamedPlace(file: file, line: span?.line, name: message.firstQuoted) }
}
