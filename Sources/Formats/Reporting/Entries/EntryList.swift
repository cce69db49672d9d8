import Primitives
import Results
import Text

/// The short report of a design with many entries: the first runs with their stories, and a line for each other entry.
struct EntryList {
  let entries: [ProblemEntry]
  let report: Report

  /// With more entries than this, a report is a list. So many of them have their story.
  static let mostTold = 5

  /// The entries whose story it tells if there is room.
  static func told(among entries: [ProblemEntry]) -> [ProblemEntry] {
    Array(entries.filter { $0.lead.run != nil && $0.lead.severity == .error }.prefix(mostTold))
  }

  /// True if no story and no source line has to be left out.
  func fits(within room: Int) -> Bool {
    StyledText.height { write(Self.told(among: entries), .outlineAndSource, to: &$0) } <= room
  }

  /// No entry is left out, even if their lines alone are more than `room`.
  func write(within room: Int, to text: inout StyledText) {
    let all = Self.told(among: entries)
    let fewer = all.indices.reversed().map { (Array(all[...$0]), ProblemEntry.Size.outline) }
    let layouts = [(all, .outlineAndRemarks), (all, .outlineAndSource)] + fewer
    let fitting = layouts.first { told, size in StyledText.height { write(told, size, to: &$0) } <= room }
    let (told, size) = fitting ?? layouts[layouts.count - 1]
    write(told, size, to: &text)
  }

  private func write(_ told: [ProblemEntry], _ size: ProblemEntry.Size, to text: inout StyledText) {
    // A mistyped name may be the cause of all the rest.
    let typos = entries.filter(\.lead.hasMistypedName)
    for entry in typos { entry.write(.withoutSource, in: report, to: &text) }
    for entry in told { entry.write(size, in: report, to: &text) }
    let rest = entries.filter { entry in !(typos + told).contains { $0 === entry } }
    let ranks = rest.map { $0.cause?.rank ?? .max }
    let width = rest.map { "\($0.lead.severity.rawValue)[\($0.lead.code)] \($0.lineNumber)".count }.max() ?? 0
    for group in rest.indices.sorted(by: { ranks[$0] < ranks[$1] }).map({ rest[$0] }).grouped(by: \.causeWords) {
      text.line(group[0].causeWords.map { "with \($0)" } ?? "other findings", .strong)
      for entry in group { writeLine(of: entry, width: width, to: &text) }
    }
    if !rest.isEmpty { text.line() }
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
