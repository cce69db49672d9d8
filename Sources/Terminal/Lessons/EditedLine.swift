/// A line that the edit of a step removes from the design, or adds to it.
public struct EditedLine: Equatable, Sendable {
  public var isAdded: Bool
  /// Without its indentation.
  public var text: String
}

extension LessonPlay {
  /// The lines that the step's edit would change in a design, in file order; empty if it has no edit left to apply.
  public func edit(of design: String) -> [EditedLine] {
    guard stage == .open, !lesson.isAboutOwn, let edit = step.edit else { return [] }
    let (old, new) = (Self.lines(of: design), Self.lines(of: String(decoding: edit.bytes, as: UTF8.self)))
    let changes = new.difference(from: old)
    // Each change is placed by the number of unchanged lines above it.
    let placed = [changes.removals, changes.insertions].flatMap { changes in
      changes.enumerated().map { earlier, change in
        switch change {
        case .remove(let offset, let text, _): (place: offset - earlier, line: EditedLine(isAdded: false, text: text))
        case .insert(let offset, let text, _): (place: offset - earlier, line: EditedLine(isAdded: true, text: text))
        }
      }
    }
    return placed.sorted { $0.place < $1.place }.map(\.line)
  }

  /// Comments, the name and the summary do not change how a design runs.
  private static func lines(of design: String) -> [String] {
    design.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("name:") && !$0.hasPrefix("summary:") }
      .map { String($0.drop(while: \.isWhitespace)) }.filter { !$0.isEmpty && !$0.hasPrefix("#") }
  }
}
