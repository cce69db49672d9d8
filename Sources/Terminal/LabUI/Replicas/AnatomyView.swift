import LogPictures
import LogStories
import Primitives
import ProgressGraph
import Screen
import Stepping
import Text

/// One diagram for every protocol: a box for each kind of machine, and a row for each job in its plane.
struct AnatomyView {
  private let anatomy: LogAnatomy
  private let log: LogStatus
  private let glyphs: GlyphSet

  private static let labelWidth = 10
  private static let narrowestBox = 16
  private static let widestBox = 38
  private static let mostBoxes = 4
  private static let mostRows = 18

  init?(_ log: LogStatus, glyphs: GlyphSet) {
    guard let anatomy = log.anatomy else { return nil }
    self.anatomy = anatomy
    self.log = log
    self.glyphs = glyphs
  }

  /// Draws the fullest form that fits.
  func draw(into grid: inout Grid, in area: Rect, isCompared: Bool) {
    // Two logs side by side get the same form, so boxes need room for the largest anatomy.
    let fitsAny = area.width >= Self.labelWidth + Self.mostBoxes * Self.narrowestBox && area.height >= Self.mostRows
    let notes = notes(width: area.width)
    let pitch = min(Self.widestBox, (area.width - Self.labelWidth) / anatomy.groups.count)
    var forms = [list(width: area.width, isBrief: false)]
    if pitch >= Self.narrowestBox, !isCompared || fitsAny {
      let diagram = boxes(pitch: pitch)
      forms = [diagram + [StyledLine()], diagram] + forms
    }
    let brief = list(width: area.width, isBrief: true)
    let jobs = forms.first { $0.count + notes.count <= area.height } ?? brief
    for (y, line) in zip(area.y..<area.maxY, jobs + notes) {
      grid.write(line, at: Point(x: area.x, y: y), limit: area.width, glyphs: glyphs)
    }
  }

  // MARK: Boxes

  private func boxes(pitch: Int) -> [StyledLine] {
    let (groups, side) = (anatomy.groups, String(glyphs.vertical))
    func row(_ label: String, _ style: Style, _ text: (LogAnatomy.Group) -> String) -> [StyledLine] {
      let cells = groups.map { wrapped(text($0), to: pitch - 3) }
      return (0..<max(1, cells.map(\.count).max() ?? 0)).map { number in
        var line = StyledLine(filled(number == 0 ? label : "", to: Self.labelWidth), style)
        for cell in cells {
          line.append(side + " ", Style(.muted))
          line.append(filled(cell.dropFirst(number).first ?? "", to: pitch - 3), label.isEmpty ? style : .plain)
          line.append(side, Style(.muted))
        }
        return line
      }
    }
    func border(_ left: String, _ right: String, _ title: (LogAnatomy.Group) -> String) -> StyledLine {
      var line = StyledLine(filled("", to: Self.labelWidth))
      for name in groups.map(title) {
        line.append(left, Style(.muted))
        line.append(name, Style(.title, bold: true))
        line.append(filled("", to: pitch - 2 - name.count, with: glyphs.horizontal) + right, Style(.muted))
      }
      return line
    }
    var lines = [
      border(glyphs.pick("┌", "+"), glyphs.pick("┐", "+")) { $0.name.count + 4 > pitch ? $0.name : " \($0.name) " }
    ]
    lines += row("", Style(.muted), machines)
    for jobs in LogAnatomy.Job.allCases.grouped(by: \.plane) {
      lines.append(heading(of: jobs[0].plane, width: Self.labelWidth + pitch * groups.count))
      lines += jobs.flatMap { job in row(job.rawValue, job.style) { $0.jobs[job] ?? "" } }
    }
    return lines + [border(glyphs.pick("└", "+"), glyphs.pick("┘", "+")) { _ in "" }]
  }

  private func machines(of group: LogAnatomy.Group) -> String {
    log.machines.filter {
      ($0.state?.isHost == true ? .ordersAndStores : $0.part) == group.part && $0.state?.role != "spare"
    }
    .map { ($0.isOrderer ? glyphs.pick("★", "*") : "") + $0.name }.joined(separator: ", ")
  }

  private func heading(of plane: MessageLabel.Plane, width: Int) -> StyledLine {
    StyledLine(
      filled(plane == .data ? "data plane " : "control plane ", to: width, with: plane.stroke(glyphs)),
      Style(plane.role))
  }

  // MARK: Lines

  private func list(width: Int, isBrief: Bool) -> [StyledLine] {
    LogAnatomy.Job.allCases.grouped(by: \.plane).flatMap { jobs in
      (isBrief ? [] : [heading(of: jobs[0].plane, width: width)])
        + jobs.flatMap { job in
          let fits = anatomy.words(for: job).count + Self.labelWidth <= width
          let text =
            isBrief && !fits ? anatomy.groups.first { $0.jobs[job] != nil }?.name ?? "" : anatomy.words(for: job)
          return labelled(job.rawValue, StyledLine(text), job.style, width: width)
        }
    }
  }

  private func notes(width: Int) -> [StyledLine] {
    var path = StyledLine()
    for (position, hop) in anatomy.append.enumerated() {
      let goesOn = position > 0 && anatomy.append[position - 1].to == hop.from
      path.append(goesOn ? " " : (position > 0 ? ", " : "") + hop.from + " ")
      let stroke = String((hop.cargo == .entry ? MessageLabel.Plane.data : .routine).stroke(glyphs))
      path.append(
        stroke + hop.cargo.rawValue + stroke + glyphs.pick("▶", ">"), Style(hop.cargo == .entry ? .accent : .queue))
      path.append(" " + hop.to)
    }
    let chain = log.picture.chain(width: width - Self.labelWidth, glyphs: glyphs) ?? StyledLine("none: it is one log")
    let ways = anatomy.ways.isEmpty ? "nothing" : anatomy.ways.map(\.rawValue).joined(separator: ", ")
    return [("append", path), ("chain", chain), ("separates", StyledLine(ways))].flatMap {
      labelled($0.0, $0.1, Style(.muted), width: width)
    }
  }

  private func labelled(_ label: String, _ text: StyledLine, _ style: Style, width: Int) -> [StyledLine] {
    text.wrapped(to: max(1, width - Self.labelWidth), indent: 0, glyphs: glyphs).enumerated().map { number, line in
      StyledLine(pieces: [.init(filled(number == 0 ? label : "", to: Self.labelWidth), style)] + line.pieces)
    }
  }

  private func filled(_ text: String, to width: Int, with filler: Unicode.Scalar = " ") -> String {
    text + String(repeating: String(filler), count: max(0, width - text.count))
  }
}

extension LogAnatomy.Job {
  fileprivate var style: Style { Style(plane.role, bold: true) }
}

extension LogPicture {
  /// `[raft 1–2] → [native 3–]`, or as many of the last segments as fit; nil unless the log is a chain.
  func chain(width: Int, glyphs: GlyphSet) -> StyledLine? {
    guard !segments.isEmpty else { return nil }
    let (dash, arrow): (String, String) = (glyphs.pick("–", "-"), glyphs.pick(" → ", " > "))
    var links = segments.map { segment in
      let first = segment.first
      let range = segment.last.map { $0 < first ? "empty" : $0 == first ? "\(first)" : "\(first)\(dash)\($0)" }
      return "[\(segment.name): \(range ?? "\(first)\(dash)")]"
    }
    let open = links.removeLast()
    while !links.isEmpty, (links + [open]).joined(separator: arrow).count + arrow.count > width { links.removeFirst() }
    var line = StyledLine((links.count + 1 < segments.count ? arrow : "") + links.map { $0 + arrow }.joined())
    line.append(open, Style(.good, bold: true))
    return line
  }
}
