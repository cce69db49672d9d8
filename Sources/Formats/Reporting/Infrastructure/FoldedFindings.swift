import Primitives
import Results
import Text

/// The findings of all imported designs of a report, with one entry for those that have the same kind of fix.
///
/// Designs share files, as the Terraform roots of several stages share a module. A finding there counts once.
struct FoldedFindings {
  private struct Found {
    var mistake: Mistake
    var place: NamedPlace
    /// The positions of the designs that have it.
    var designs: [Int]
  }

  private struct Kind: Hashable {
    var kind: Mistake.Kind
    var fix: String?
  }

  private struct Identity: Hashable {
    var kind: Kind
    var place: NamedPlace
  }

  private let graphs: [GraphReport]
  private let entries: [[Found]]

  /// With more entries than this, those of warnings leave out their source lines.
  private static let mostWithSource = 4

  init(_ graphs: [GraphReport]) {
    func kind(_ found: Found) -> Kind { Kind(kind: found.mistake.kind, fix: found.mistake.hint?.pattern) }
    let all = graphs.enumerated().flatMap { position, graph in
      graph.mistakesByKind.joined().filter { $0.kind.severity != .note }.map { mistake in
        // Lambda's queue of asynchronous events is in no file, and has the name of its function.
        let names = mistake.label.split(separator: "/").map { $0.replacing(".async", with: "") }
        let name = names.withoutRepeats.joined(separator: "/") + graph.alikeWords(of: mistake)
        let place = NamedPlace(file: mistake.span?.file ?? graph.file, line: mistake.span?.line, name: name)
        return Found(mistake: mistake, place: place, designs: [position])
      }
    }
    let distinct = all.grouped { Identity(kind: kind($0), place: $0.place) }.map { same in
      Found(mistake: same[0].mistake, place: same[0].place, designs: same.flatMap(\.designs).withoutRepeats)
    }
    // As in the report on a graph file, a mistake in the file comes first, and errors stand next to the verdict.
    func rank(_ entry: [Found]) -> (Int, String) {
      let mistake = entry[0].mistake
      return mistake.isAboutFile ? (0, "") : (mistake.kind.severity == .error ? 2 : 1, mistake.kind.code)
    }
    (self.graphs, entries) = (graphs, distinct.grouped(by: kind).sorted { rank($0) < rank($1) })
  }

  /// One for each distinct finding.
  var severities: [Severity] { entries.joined().map(\.mistake.kind.severity) }

  /// The mistakes that are shown in full.
  var leads: [Mistake] { entries.map { $0[Self.lead(of: $0)].mistake } }

  private static func lead(of entry: [Found]) -> Int { entry.firstIndex { $0.mistake.violation != nil } ?? 0 }

  func write(in report: Report, to text: inout StyledText) {
    for var others in entries {
      let lead = others.remove(at: Self.lead(of: others))
      guard let entry = MistakeEntry([lead.mistake], of: graphs[lead.designs[0]], in: report) else { continue }
      let hasSource = entry.severity == .error || entries.count <= Self.mostWithSource
      var excerpt = entry.excerpt(hasSource: hasSource, text.style.glyphs)
      if lead.designs.count > 1 {
        let files = enumerated(lead.designs.map { graphs[$0].file }, limit: 6)
        excerpt.notes.insert(Excerpt.Note(label: "from", text: files), at: 0)
      }
      for (position, list) in NamedPlace.lists(of: others.map(\.place)).enumerated() {
        excerpt.notes.append(Excerpt.Note(label: position == 0 ? "also" : "", text: list, isListItem: true))
      }
      excerpt.write(to: &text)
    }
  }
}
