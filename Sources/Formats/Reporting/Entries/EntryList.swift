import Primitives
import Results
import Text

/// The short report of a design with many entries: the first runs with their stories, and a line for each other entry.
struct EntryList {
  let entries: [ProblemEntry]
  let report: Report
  /// False saves the empty line below the list, and the heading of the findings without a cause, which then begin it.
  var isSpaced = true

  /// With more entries than this, a report is a list. So many of them have their story.
  private static let mostTold = 5

  /// True if they are a list however much room there is.
  static func isNeeded(for entries: [ProblemEntry]) -> Bool {
    entries.count > mostTold && !told(among: entries).isEmpty
  }

  /// The entries whose story it tells if there is room.
  static func told(among entries: [ProblemEntry]) -> [ProblemEntry] {
    Array(entries.filter { $0.lead.run != nil && $0.lead.severity == .error }.prefix(mostTold))
  }

  /// True if no story and no source line has to be cut or left out.
  func fits(within room: Int) -> Bool {
    StyledText.height { write(Self.told(among: entries).map { ($0, .outlineAndSource) }, to: &$0) } <= room
  }

  /// No entry is left out, even if their lines alone are more than `room`.
  func write(within room: Int, to text: inout StyledText) {
    let layouts = layouts
    let fitting = layouts.first { layout in StyledText.height { write(layout, to: &$0) } <= room }
    write(fitting ?? layouts[layouts.count - 1], to: &text)
  }

  private typealias Layout = [(entry: ProblemEntry, size: ProblemEntry.Size)]

  /// The longest first. Stories are cut to one line before the source lines go, and those that lose least are first.
  private var layouts: [Layout] {
    let told = Self.told(among: entries)
    var layouts: [Layout] = [told.map { ($0, .outlineAndRemarks) }, told.map { ($0, .outlineAndSource) }]
    let lost = told.map(\.lostInGlimpse)
    for position in told.indices.sorted(by: { (lost[$0], $1) < (lost[$1], $0) }) {
      layouts.append(layouts[layouts.count - 1])
      layouts[layouts.count - 1][position].size = .glimpseAndSource
    }
    return layouts + told.indices.reversed().map { told[...$0].map { ($0, .outline) } }
  }

  private func write(_ layout: Layout, to text: inout StyledText) {
    // A mistyped name or changed code may be the cause of all the rest.
    let causes = entries.filter { $0.lead.hasMistypedName || $0.lead.isDrift }
    for entry in causes { entry.write(.withoutSource, in: report, to: &text) }
    for (entry, size) in layout { entry.write(size, in: report, to: &text) }
    let rest = entries.filter { entry in !(causes + layout.map(\.entry)).contains { $0 === entry } }
    let ranks = rest.map { $0.cause?.rank ?? (isSpaced ? .max : .min) }
    let width = rest.map { "\($0.lead.severity.rawValue)[\($0.lead.code)] \($0.lineNumber)".count }.max() ?? 0
    for group in rest.indices.sorted(by: { ranks[$0] < ranks[$1] }).map({ rest[$0] }).grouped(by: \.causeWords) {
      let heading = group[0].causeWords.map { "with \($0)" } ?? (isSpaced ? "other findings" : nil)
      if let heading { text.line(heading, .strong) }
      for entry in group { writeLine(of: entry, width: width, to: &text) }
    }
    if !rest.isEmpty, isSpaced { text.line() }
  }

  private func writeLine(of entry: ProblemEntry, width: Int, to text: inout StyledText) {
    let head = "\(entry.lead.severity.rawValue)[\(entry.lead.code)]"
    text.add(head, entry.lead.severity.ink)
    text.add("\(entry.lineNumber): ", rightAligned: width - head.count + 2, .accent)
    text.hanging(entry.summary, indent: width + 2)
  }
}

extension ProblemEntry {
  fileprivate var lineNumber: String { lead.span.flatMap { $0.file == nil ? "\($0.line)" : nil } ?? "" }
}
