import ProgressGraph
import Results
import Screen
import Stepping

/// The two lines of a row in the box of its node. Each has several forms, the longest first.
struct RowWords {
  let row: RowPicture
  let glyphs: GlyphSet

  /// A row has the marks of a step: whether a crash would undo it, or something has.
  var mark: StepMark {
    if row.reset != nil { return .undone }
    let isAheadOfCheckpoint = row.checkpoint != nil && row.checkpoint != row.current
    return row.storage == .memory || isAheadOfCheckpoint ? .uncommitted : .saved
  }

  var state: [StyledLine.Piece] {
    let bare = "\(row.name): \(row.current)"
    let marked = "\(mark.glyph(glyphs)) \(bare)"
    let explained = row.reset.map { ["\(marked), \($0.rawValue)"] } ?? []
    return (explained + [marked, bare]).map { .init($0, mark.style) }
  }

  var keeping: [StyledLine.Piece] {
    guard let keeping = row.keeping else { return [] }
    return ["  " + keeping, keeping].map { .init($0, Style(.muted)) }
  }
}
