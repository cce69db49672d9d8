import Screen
import Testing

@Suite struct WrappingTests {
  /// Method: lines broken at blanks, at the width where there is none, and not at all.
  @Test(arguments: [
    ("short", ["short"]),
    ("waits on stock, pay", ["waits on", "  stock,", "  pay"]),
    ("aaaaaaaaaaaaaa", ["aaaaaaaaaa", "  aaaa"]),
  ])
  func linesAreBrokenAtBlanks(text: String, rows: [String]) {
    let wrapped = StyledLine(text).wrapped(to: 10, indent: 2, glyphs: .unicode)
    #expect(wrapped.map { $0.text.trimmedAtEnd } == rows)
  }

  /// Method: every width; nothing is lost, and no row is wider than asked for. Wide characters take two cells.
  @Test func nothingIsLost() {
    var line = StyledLine("old ", Style(.muted))
    line.append("→ 漢字 and more of it", Style(.accent, bold: true))
    for width in 4...40 {
      let rows = line.wrapped(to: width, indent: 1, glyphs: .unicode)
      #expect(rows.allSatisfy { TextWidth.of($0.text) <= width })
      #expect(rows.map(\.text).joined().filter { $0 != " " } == line.text.filter { $0 != " " })
    }
  }

  /// Method: the cells of each occurrence within the area are reversed, and no other.
  @Test func whatIsFoundStandsOut() {
    var grid = Grid(width: 20, height: 2)
    grid.write("Pay, repay PAY", at: Point(x: 0, y: 0), style: .plain, glyphs: .unicode)
    grid.write("pay", at: Point(x: 0, y: 1), style: .plain, glyphs: .unicode)
    grid.reverse("pay", in: Rect(x: 0, y: 0, width: 20, height: 1))
    let reversed = (0..<20).filter { grid[$0, 0].style.isReversed }
    #expect(reversed == [0, 1, 2, 7, 8, 9, 11, 12, 13])
    #expect(!grid[0, 1].style.isReversed)
  }
}

extension String {
  fileprivate var trimmedAtEnd: String { String(reversed().drop { $0 == " " }.reversed()) }
}
