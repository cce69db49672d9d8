import Checking
import LabEngine
package import Results
import Text

extension FilePatch {
  /// One line of a printed diff.
  struct Line {
    /// The line's number in the unedited file; nil for an added line.
    var number: Int?
    var text: String
    var ink: Ink
  }

  /// Changes with more lines between them are taken for separate edits.
  private static let mostPassedLines = 12

  func write(inContextOf old: [UInt8], indent: Int, isMove: Bool = false, to text: inout StyledText) {
    let lines = linesInContext(of: old, isMove: isMove)
    let digits = String(lines.compactMap(\.number).max() ?? 0).count
    for line in lines {
      text.add(line.number.map { "\($0) " } ?? "", rightAligned: indent + digits + 1, .muted)
      text.line(clipped(line.text, to: 400), line.ink)
    }
  }

  /// The diff, with the lines that enclose each change. In YAML those name the node and the step, which the adjacent
  /// lines often do not.
  ///
  /// - Parameter isMove: true adds the lines between nearby changes, which show what a step has passed.
  func linesInContext(of old: [UInt8], isMove: Bool = false) -> [Line] {
    guard hunks.first?.part != nil else { return linesInContext(ofOneFile: old, isMove: isMove) }
    return byFile.flatMap { patch in
      [Line(text: "  \(patch.file):", ink: .accent)]
        + patch.linesInContext(ofOneFile: patch.content(in: old), isMove: isMove)
    }
  }

  /// The text of `file`, out of a design's text, which is a bundle if it has shared files.
  package func content(in design: [UInt8]) -> [UInt8] {
    hunks.first?.part.map { Lab.contents(inBundle: design)[$0.position] } ?? design
  }

  /// Such as `line 11`, or `billing.yaml:11` in a shared file; nil if it changes nothing.
  package var firstLineWords: String? {
    hunks.first.map {
      $0.part?.position ?? 0 == 0 ? "line \($0.line)" : "\(file.split(separator: "/").last ?? ""):\($0.line)"
    }
  }

  /// The files that it changes, for a sentence.
  package var fileWords: String { hunks.isEmpty ? file : enumerated(byFile.map(\.file)) }

  private func linesInContext(ofOneFile old: [UInt8], isMove: Bool) -> [Line] {
    let source = String(decoding: old, as: UTF8.self).split(omittingEmptySubsequences: false) {
      $0 == "\n" || $0 == "\r\n" || $0 == "\r"
    }
    func plain(_ line: String) -> String { line.filter { !$0.isNewline } }
    var shown = 0
    return hunks.flatMap { hunk in
      var depth = (hunk.removed + hunk.added).compactMap { Self.depth(of: plain($0)[...]) }.first ?? 0
      var context: [Line] = []
      let gap = source.indices.prefix(hunk.line - 1).dropFirst(shown)
      let showsGap = isMove && shown > 0 && gap.count <= Self.mostPassedLines
      for index in gap.reversed() {
        guard let outer = Self.depth(of: source[index]), showsGap || outer < depth else { continue }
        context.insert(Line(number: index + 1, text: "  " + source[index], ink: .muted), at: 0)
        depth = outer
      }
      shown = hunk.line - 1 + hunk.removed.count
      let removed = hunk.removed.enumerated().map { Line(number: hunk.line + $0, text: "- " + plain($1), ink: .bad) }
      return context + removed + hunk.added.map { Line(text: "+ " + plain($0), ink: .good) }
    }
  }

  /// How deeply a line is nested; nil for blank lines and comments. A list may be indented no more than its key.
  private static func depth(of line: Substring) -> Int? {
    let content = line.drop { $0 == " " }
    guard let first = content.first, first != "#" else { return nil }
    return line.count - content.count + (first == "-" ? 1 : 0)
  }
}
