import Primitives
import Reporting
import Screen

/// The horizontal axis of a chart, which counts either time or steps from 0.
struct ChartAxis {
  let columns: Range<Int>
  /// The value at the last column, in microseconds or steps; at least 1.
  let last: Int
  let isTime: Bool

  init(columns: Range<Int>, length: SimDuration) {
    (self.columns, last, isTime) = (columns, max(1, Int(length.microseconds)), true)
  }

  init(columns: Range<Int>, steps: Int) { (self.columns, last, isTime) = (columns, max(1, steps), false) }

  /// Values beyond the end are in the last column.
  func column(of value: Int) -> Int {
    columns.lowerBound + Int(Double(min(max(0, value), last)) * Double(columns.count - 1) / Double(last))
  }

  func column(of time: SimDuration) -> Int { column(of: Int(time.microseconds)) }

  /// The lowest value that falls into a column, counted from the first.
  func value(at offset: Int) -> Int {
    Int((Double(offset) * Double(last) / Double(max(1, columns.count - 1))).rounded(.up))
  }

  /// Writes round values at least ten columns apart, each starting at its column.
  func draw(y: Int, limit: Int, glyphs: GlyphSet, into grid: inout Grid) {
    let interval = interval(atLeast: last / max(1, columns.count / 10))
    for value in stride(from: 0, through: last, by: interval) {
      let text = isTime ? SimDuration.microseconds(Int64(value)).rough : value == 0 ? "step 0" : String(value)
      guard column(of: value) + text.utf8.count <= limit else { continue }
      grid.write(text, at: Point(x: column(of: value), y: y), style: Style(.muted), glyphs: glyphs)
    }
  }

  private func interval(atLeast least: Int) -> Int {
    guard isTime else { return roundNumber(atLeast: least) }
    let (second, minute, hour) = (1_000_000, 60_000_000, 3_600_000_000)
    if least <= 20 * second { return roundNumber(atLeast: max(100, least)) }
    let clock = [30 * second] + [1, 2, 5, 10, 20, 30].map { $0 * minute }
    return clock.first { $0 >= least } ?? hour * roundNumber(atLeast: (least - 1) / hour + 1)
  }
}

/// The smallest number that is one of `digits` times a power of ten, and not below `least`.
func roundNumber(atLeast least: Int, digits: [Int] = [1, 2, 5]) -> Int {
  var power = 1
  while true {
    if let digit = digits.first(where: { $0 * power >= least }) { return digit * power }
    power *= 10
  }
}
