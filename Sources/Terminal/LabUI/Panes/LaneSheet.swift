import LabEngine
import LabGraph
import Primitives
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// Some rows of a chart drawn over the whole width of all lanes.
struct LaneSheet {
  private(set) var grid: Grid
  private let chart: LaneChart
  private let scale: LaneScale
  private let rows: Range<Int>
  /// What is below has not happened yet, and is dim.
  private let present: Int
  private let glyphs: GlyphSet

  init(_ chart: LaneChart, _ scale: LaneScale, rows: Range<Int>, width: Int, present: Int, glyphs: GlyphSet) {
    self.chart = chart
    self.scale = scale
    self.rows = rows
    self.present = present
    self.glyphs = glyphs
    grid = Grid(width: max(width, scale.width), height: rows.count)
  }

  mutating func draw(_ history: LabHistory, names: MachineNames) {
    drawLanes(history.traffic.outages)
    let visible = chart.courses.prefix { $0.start < rows.upperBound }.filter { $0.end ?? .max >= rows.lowerBound }
    for course in visible { drawTrack(of: course, history.traffic.passages[course.passage]) }
    for course in visible {
      let passage = history.traffic.passages[course.passage]
      if rows.contains(course.start) { drawSending(of: course, passage) }
      if let end = course.end, rows.contains(end) { drawEnd(of: course, passage, in: end) }
    }
    let marks = chart.marks.filter { rows.contains($0.row) }
    for mark in marks {
      let taken = marks.filter { $0.row == mark.row }.map { scale.columns[$0.lane] }
      draw(mark, history.events[mark.event], names, avoiding: taken)
    }
  }

  // MARK: Lanes

  private mutating func drawLanes(_ outages: [Outage]) {
    for row in rows {
      let step = chart.rows[row].step.number
      for (lane, place) in chart.lanes.enumerated() {
        let isDown = outages.contains { $0.place == place && $0.from <= step && step < $0.to ?? .max }
        put(isDown ? glyphs.gone : glyphs.vertical, lane: lane, row, Style(.muted))
      }
      guard let idle = chart.rows[row].idle else { continue }
      let words = "\(glyphs == .unicode ? "⋮" : ":") idle for \(clockText(.start + idle))"
      write(words, in: scale.columns[0] + 2..<scale.width, row, Style(.muted))
    }
  }

  private mutating func put(_ glyph: Unicode.Scalar, lane: Int, _ row: Int, _ style: Style) {
    put(glyph, at: scale.columns[lane], row, style)
  }

  private mutating func put(_ glyph: Unicode.Scalar, at x: Int, _ row: Int, _ style: Style) {
    var style = style
    if row > present { style = Style(.muted, dim: true) }
    grid[x, row - rows.lowerBound] = Cell(glyph, style)
  }

  private mutating func write(_ words: String, in columns: Range<Int>, _ row: Int, _ style: Style) {
    let style = row > present ? Style(.muted, dim: true) : style
    grid.write(
      words, at: Point(x: columns.lowerBound, y: row - rows.lowerBound), style: style, limit: columns.count,
      glyphs: glyphs)
  }

  // MARK: Messages

  /// The column in which a message goes down.
  private func column(of course: LaneChart.Course) -> Int {
    // Where every track is taken, the message ends and begins again at the words.
    let track = course.track ?? (course.goesRight ? chart.tracks[course.gap].right : chart.tracks[course.gap].left)
    return course.goesRight ? scale.columns[course.to] - 2 - track : scale.columns[course.to] + 2 + track
  }

  private mutating func drawTrack(of course: LaneChart.Course, _ passage: Passage) {
    guard course.track != nil else { return }
    let end = course.end ?? chart.rows.count
    guard course.start < end else { return }
    for row in (course.start + 1..<max(end, course.start + 1)).clamped(to: rows) {
      put(glyphs.line(of: passage).down, at: column(of: course), row, passage.style)
    }
  }

  private mutating func drawSending(of course: LaneChart.Course, _ passage: Passage) {
    let line = glyphs.line(of: passage)
    let (lane, corner) = (scale.columns[course.from], column(of: course))
    drawLine(lane < corner ? lane + 1..<corner : corner + 1..<lane, course.start, line.across, passage.style)
    put(course.goesRight ? glyphs.leavesRight : glyphs.leavesLeft, at: lane, course.start, passage.style)
    let turn = course.goesRight ? glyphs.corners.topRight : glyphs.corners.topLeft
    put(course.track == nil ? glyphs.ellipsis : turn, at: corner, course.start, passage.style)
    // Words stand beside their sender, and end before the corner.
    let room = scale.words(in: course.goesRight ? course.from : course.from - 1)
    let words = TextWidth.of(passage.words, glyphs: glyphs) <= room.count ? passage.words : passage.shortWords
    let width = min(room.count, TextWidth.of(words, glyphs: glyphs))
    let start = course.goesRight ? room.lowerBound : room.upperBound - width
    write(words, in: start..<start + width, course.start, passage.style)
  }

  private mutating func drawEnd(of course: LaneChart.Course, _ passage: Passage, in row: Int) {
    let line = glyphs.line(of: passage)
    let (lane, corner) = (scale.columns[course.to], column(of: course))
    let room = scale.words(in: course.gap)
    if case .lost = passage.fate {
      let style = Style(.bad, bold: true)
      put(PropertyStatus.Verdict.violated.glyph(glyphs).unicodeScalars.first ?? "x", at: corner, row, style)
      let columns = course.goesRight ? room.upperBound - 5..<room.upperBound : room.lowerBound..<room.lowerBound + 5
      return write(course.goesRight ? "lost " : " lost", in: columns, row, style)
    }
    let turn = course.goesRight ? glyphs.corners.bottomLeft : glyphs.corners.bottomRight
    drawLine(corner < lane ? corner + 1..<lane - 1 : lane + 2..<corner, row, line.across, passage.style)
    put(course.track == nil ? line.across : turn, at: corner, row, passage.style)
    put(
      course.goesRight ? glyphs.headRight : glyphs.headLeft, at: course.goesRight ? lane - 1 : lane + 1, row,
      passage.style)
    guard course.track == nil else { return }
    // It was lost sight of: the number says where it set out.
    let origin = TextWidth.cut("s\(passage.sent.number)", to: room.count, glyphs: glyphs)
    let start = course.goesRight ? room.upperBound - origin.utf8.count : room.lowerBound
    write(origin, in: start..<start + origin.utf8.count, row, passage.style)
  }

  /// A horizontal line; what it crosses stays visible.
  private mutating func drawLine(_ columns: Range<Int>, _ row: Int, _ glyph: Unicode.Scalar, _ style: Style) {
    for x in columns {
      let isFree = grid[x, row - rows.lowerBound].glyph == " "
      put(isFree ? glyph : glyphs.crossing, at: x, row, style)
    }
  }

  // MARK: Marks

  /// Text that is longer than its gap runs on over idle lanes: to the right, or else to the left.
  private mutating func draw(_ mark: LaneChart.Mark, _ event: TraceEvent, _ names: MachineNames, avoiding taken: [Int])
  {
    if event.kind != .log, let glyph = event.kind.glyph(glyphs).unicodeScalars.first {
      put(glyph, lane: mark.lane, mark.row, event.kind.style)
    }
    let (text, gap, lane) = (names(event.text), scale.words(in: mark.lane), scale.columns[mark.lane])
    let width = TextWidth.of(text, glyphs: glyphs)
    func isFree(_ x: Int) -> Bool {
      let glyph = grid[x, mark.row - rows.lowerBound].glyph
      return !taken.contains(x) && (glyph == " " || glyph == glyphs.vertical && scale.columns.contains(x))
    }
    let right = (gap.lowerBound..<max(gap.lowerBound, grid.width)).prefix(width + 1).prefix(while: isFree).count
    let fitsLeft = lane - width - 2 >= 0 && (lane - width - 2..<lane).allSatisfy(isFree)
    let room = max(gap.count, right - 1)
    let columns = width > room && fitsLeft ? lane - width - 1..<lane - 1 : gap.lowerBound..<gap.lowerBound + room
    write(text, in: columns, mark.row, event.kind.style)
  }
}

extension Passage {
  /// Without the trigger.
  fileprivate var shortWords: String { isDuplicate ? "dup \(name)" : name }

  fileprivate var style: Style {
    if isDuplicate { return Style(.warning, bold: true) }
    return switch content {
    case .call, .signal: Style(.rpc)
    case .ok: Style(.good)
    case .failed: Style(.bad)
    case .record, .delivery: Style(.topic)
    case .stored, .ack, .notice: Style(.muted)
    }
  }
}

extension GlyphSet {
  /// Calls have another line than what goes through a channel, as in the graph.
  fileprivate func line(of passage: Passage) -> (across: Unicode.Scalar, down: Unicode.Scalar) {
    [.call, .ok, .failed].contains(passage.content) ? (horizontal, vertical) : (pick("┄", "."), pick("┆", "'"))
  }
  fileprivate var crossing: Unicode.Scalar { self == .unicode ? "┼" : "+" }
  fileprivate var leavesRight: Unicode.Scalar { self == .unicode ? "├" : "+" }
  fileprivate var leavesLeft: Unicode.Scalar { self == .unicode ? "┤" : "+" }
  fileprivate var headRight: Unicode.Scalar { self == .unicode ? "▶" : ">" }
  fileprivate var headLeft: Unicode.Scalar { self == .unicode ? "◀" : "<" }
  /// The lane of a place that does not run.
  fileprivate var gone: Unicode.Scalar { self == .unicode ? "┊" : ":" }
}
