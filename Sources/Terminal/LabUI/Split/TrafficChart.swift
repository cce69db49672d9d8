import LabGraph
import Primitives
import ProgressGraph
import Reporting
import Screen
import Stepping

/// The requests of two runs on one time axis: a mark for each where it starts, and above them how many are not done.
struct TrafficChart: Sendable {
  private let tallies: [RunTally]
  /// For each run, indexed by step.
  private let instants: [[SimInstant]]
  /// When the last request starts, and when the last count changes.
  private let lastStart: SimInstant
  private let end: SimInstant
  /// The most requests of either run that are not done at once.
  private let top: Int

  private static let labelWidth = 9
  /// They continue the final state, so that a backlog is seen to be gone.
  private static let restingColumns = 5

  /// Nil unless there are enough requests for a chart.
  init?(_ tallies: [RunTally], instants: [[SimInstant]]) {
    guard !tallies.isEmpty, tallies.allSatisfy({ $0.requests.count > 4 }) else { return nil }
    self.tallies = tallies
    self.instants = instants
    lastStart = zip(tallies, instants).map { $1[$0.requests.last?.start ?? 0] }.max() ?? .start
    end = zip(tallies, instants).map { $1[$0.lastChange] }.max() ?? .start
    let counts = tallies.flatMap { tally in tally.requests.compactMap { tally.counts(at: $0.start) } }
    top = max(4, counts.map { $0.started - $0[.done] }.max() ?? 0)
  }

  /// A frame is worth showing just before these instants: where a request starts, or one ends that had to wait.
  var stops: [SimInstant] {
    var stops: [SimInstant] = []
    for (tally, times) in zip(tallies, instants) {
      for (position, request) in tally.requests.enumerated() {
        stops.append(times[request.start])
        let next = tally.requests.dropFirst(position + 1).first?.start ?? 0
        if let end = request.end, end >= next { stops.append(times[end]) }
      }
    }
    return stops
  }

  func draw(side: Int, at step: Int, now: SimInstant, into grid: inout Grid, in area: Rect, glyphs: GlyphSet) {
    guard !area.isEmpty else { return }
    let (labels, plot) = area.cut(left: Self.labelWidth)
    let tally = tallies[side]
    let times = instants[side]
    grid.write("requests", at: Point(x: labels.x, y: area.maxY - 1), style: Style(.muted))
    // Where several requests share a column, the worst is drawn last.
    let marks = tally.requests.map { (column(of: times[$0.start], in: plot), RequestMark($0, at: step)) }
    for (x, mark) in marks.sorted(by: { $0.1 < $1.1 }) { grid[x, area.maxY - 1] = Cell(mark.glyph(glyphs), mark.style) }
    guard area.height > 1 else { return }
    grid.write("not done", at: Point(x: labels.x, y: area.maxY - 2), style: Style(.muted))
    for x in plot.x...(now >= end ? max(plot.x, plot.maxX - 1) : column(of: now, in: plot)) {
      let last = times.indices.lastOfPrefix { column(of: times[$0], in: plot) <= x } ?? 0
      guard let counts = tally.counts(at: min(step, last)) else { continue }
      drawBar(counts, into: &grid, in: Rect(x: x, y: area.y, width: 1, height: area.height - 1), glyphs: glyphs)
    }
  }

  /// The requests that have failed, and on top of them those that wait.
  private func drawBar(_ counts: RunTally.Counts, into grid: inout Grid, in bar: Rect, glyphs: GlyphSet) {
    func eighths(_ count: Int) -> Int { (8 * bar.height * count + top - 1) / top }
    let failed = eighths(counts.failed)
    let all = eighths(counts.failed + counts[.waiting])
    for row in 0..<min(bar.height, (all + 7) / 8) {
      let filled = min(8, all - 8 * row)
      let hasFailed = 2 * (failed - 8 * row) >= filled
      let shaded: Unicode.Scalar = filled > 4 ? glyphs.pick("▒", "x") : glyphs.pick("░", ".")
      let solid: Unicode.Scalar = glyphs.pick(filled == 8 ? "█" : glyphs.bar(filled, of: 7), filled > 4 ? "#" : "_")
      grid[bar.x, bar.maxY - 1 - row] = hasFailed ? Cell(shaded, Style(.bad)) : Cell(solid, Style(.warning))
    }
  }

  func drawAxis(
    outages: [(span: ClosedRange<SimInstant>, label: String)], now: SimInstant, into grid: inout Grid, in area: Rect,
    glyphs: GlyphSet
  ) {
    guard !area.isEmpty else { return }
    let plot = area.cut(left: Self.labelWidth).1
    let line = Cell(glyphs.horizontal, Style(.muted))
    let present = column(of: now, in: plot)
    grid.write(min(now, end).rough, at: Point(x: area.x, y: area.y), style: Style(.accent, bold: true))
    let last = column(of: end, in: plot)
    grid.fill(plot, with: line)
    func write(_ text: String, at x: Int, over cell: Cell) -> Bool {
      let cells = x..<x + TextWidth.of(text, glyphs: glyphs)
      guard !cells.contains(present), cells.allSatisfy({ grid[$0, area.y] == cell }) else { return false }
      grid.write(text, at: Point(x: x, y: area.y), style: cell.style, glyphs: glyphs)
      return true
    }
    for (span, label) in outages {
      let bold = Cell(glyphs.pick("━", "="), Style(.bad))
      let left = column(of: span.lowerBound, in: plot)
      let right = column(of: span.upperBound, in: plot)
      grid.fill(Rect(x: left, y: area.y, width: right - left + 1, height: 1), with: bold)
      // A longer label would seem to name the outage next to it.
      guard label.count + 2 < right - left else { continue }
      _ = write(" \(label) ", at: left + 1, over: bold) || write(" \(label) ", at: right - label.count - 2, over: bold)
    }
    _ = write(" \(end.rough) ", at: last - end.rough.count - 2, over: line)
    if hasTail { _ = write(" \(lastStart.rough) ", at: column(of: lastStart, in: plot) - 3, over: line) }
    grid[present, area.y] = Cell(glyphs.pick("▲", "^"), Style(.accent, bold: true))
  }

  /// What follows the last request has a scale of its own: it may be a drain of seconds, or a redelivery after an hour.
  private var hasTail: Bool { lastStart >= .start + .seconds(1) && end >= lastStart + .seconds(2) }

  private func column(of time: SimInstant, in plot: Rect) -> Int {
    let last = Double(max(0, plot.width - 1 - (hasTail ? Self.restingColumns : 0)))
    let now = Double(min(time, end).microseconds)
    let bend = Double(lastStart.microseconds)
    let whole = Double(max(1, end.microseconds))
    guard bend > 0 else { return plot.x + Int(last * now / whole) }
    var knee = last * (hasTail ? 0.93 : bend / whole)
    // Even traffic should look even, so each request gets a whole number of columns.
    let intervals = Double(tallies[0].requests.count - 1)
    if knee >= intervals { knee = intervals * (knee / intervals).rounded(.down) }
    let scale = hasTail && now > bend ? (last - knee) / (whole - bend) : knee / bend
    return plot.x + Int(min(last, knee + (now - bend) * scale).rounded())
  }
}

/// The state of one request in the chart and in the counts, from harmless to bad.
enum RequestMark: Comparable {
  case coming, done, waiting, doubled, failed

  init(_ request: RunTally.Request, at step: Int) {
    if step < request.start {
      self = .coming
    } else if step < request.end ?? .max {
      self = .waiting
    } else {
      self = request.result != .done ? .failed : step >= request.repeated ?? .max ? .doubled : .done
    }
  }

  func glyph(_ glyphs: GlyphSet) -> Unicode.Scalar {
    switch self {
    case .coming: glyphs.pick("·", ".")
    case .done: glyphs.pick("✓", "+")
    case .waiting: glyphs.pick("■", "#")
    case .doubled: glyphs.pick("◆", "&")
    case .failed: glyphs.pick("✗", "x")
    }
  }

  var style: Style {
    switch self {
    case .coming: Style(.muted)
    case .done: Style(.good, bold: true)
    case .waiting: Style(.warning, bold: true)
    case .doubled, .failed: Style(.bad, bold: true)
    }
  }
}
