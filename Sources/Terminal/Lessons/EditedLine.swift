/// A line that the edit of a step removes from the design, or adds to it.
public struct EditedLine: Equatable, Sendable {
  /// As in a diff: `+`, `-` or a space.
  public var mark: Character
  /// Without its indentation.
  public var text: String
}

extension LessonPlay {
  /// The lines that the step's edit would change in a design, in file order; empty if it has no edit left to apply.
  public func edit(of design: String) -> [EditedLine] {
    guard stage == .open, !lesson.isAboutOwn, let edit = step.edit else { return [] }
    let (old, new) = (Self.lines(of: design), Self.lines(of: String(decoding: edit.bytes, as: UTF8.self)))
    let changes = new.difference(from: old)
    // A line that only moves would look unchanged without the lines that it passes.
    let isMove = old.sorted() == new.sorted()
    let removed = Set(changes.removals.map(\.offset))
    let added = Set(changes.insertions.map(\.offset))
    var (lines, before, after) = ([EditedLine](), 0, 0)
    while lines.count(where: { $0.mark != " " }) < changes.count {
      let mark: Character = removed.contains(before) ? "-" : added.contains(after) ? "+" : " "
      if mark != " " || isMove && !lines.isEmpty {
        lines.append(EditedLine(mark: mark, text: mark == "+" ? new[after] : old[before]))
      }
      if mark != "+" { before += 1 }
      if mark != "-" { after += 1 }
    }
    return lines
  }

  /// Comments, the name and the summary do not change how a design runs.
  private static func lines(of design: String) -> [String] {
    design.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("name:") && !$0.hasPrefix("summary:") }
      .map { String($0.drop(while: \.isWhitespace)) }.filter { !$0.isEmpty && !$0.hasPrefix("#") }
  }
}

extension CollectionDifference.Change {
  fileprivate var offset: Int {
    switch self {
    case .insert(let offset, _, _), .remove(let offset, _, _): offset
    }
  }
}
