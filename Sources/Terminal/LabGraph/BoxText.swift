import GraphDrawing
import LabEngine
import LogPictures
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Tracing

/// The rows of one box at a moment: its steps, with the state of the run written into the rows that they leave.
///
/// Steps keep their rows, because links start there. Damage to an effect replaces the line of that effect. Other
/// warnings take the free rows, and cover steps from the bottom if those are too few.
struct BoxText {
  private(set) var rows: [StyledLine.Piece?]
  /// The warnings that found no room.
  private(set) var unplaced: [StyledLine.Piece] = []
  /// The channels whose fill is written in a row.
  private(set) var gauged: [ChannelID] = []
  /// By row: true if nothing may cover it.
  private var isKept: [Bool]
  private let state: GraphState
  private let width: Int

  init(of box: Int, in drawing: Drawing, _ story: PlaceStory, _ state: GraphState) {
    let room = drawing.room(of: box)
    (self.state, width) = (state, room.width)
    rows = Array(repeating: nil, count: room.height)
    isKept = Array(repeating: false, count: room.height)
    guard room.height > 0 else {
      unplaced = story.alarms
      return
    }
    let shown = drawing.diagram.boxes[box]
    let lines = (drawing.zoom > 1 ? drawing.lines[box] : summary(drawing.lines[box], of: shown)).prefix(
      max(0, drawing.boxes[box].height - 2))
    for (row, line) in lines.enumerated() { rows[row] = piece(for: line) }
    var alarms: [StyledLine.Piece] = []
    for (alarm, effect) in zip(story.alarms, story.effects) {
      guard let effect, let row = lines.firstIndex(where: { $0.effect == effect }), !isKept[row], fits(alarm.text)
      else {
        alarms.append(alarm)
        continue
      }
      (rows[row], isKept[row]) = (alarm, true)
      if row + 1 < lines.count, lines[row + 1].role == .warning { isKept[row + 1] = true }
    }
    let progress = BoxProgress(of: shown, in: state)
    if progress != nil { markSteps(of: shown, in: lines) }
    let pressure = shown.kind == .group ? nil : state.moment[shown.id].pressure
    place(alarms, then: pressure.map { load in load.lines.map { .init($0, load.style ?? .plain) } } ?? [])
    if shown.kind == .group {
      addTeam(state.scene.places(in: box))
    } else {
      if let progress, pressure?.lines.isEmpty != false {
        add(progress, hasSteps: drawing.zoom > 1, isAlone: state.moment[shown.id].inHand <= 1)
      }
      addState(of: shown, story, isCharted: pressure?.lines.isEmpty == false)
    }
  }

  private func fits(_ text: String) -> Bool { TextWidth.of(text, glyphs: state.glyphs) <= width }

  private mutating func piece(for line: BoxLine) -> StyledLine.Piece {
    if let channel = line.channel, let gauge = state.gauge(of: channel) {
      gauged.append(channel)
      let style = state.moment[.channel(channel)].pressure?.style ?? Style(.accent)
      return .init(fits("\(line.text) \(gauge)") ? "\(line.text) \(gauge)" : " " + gauge, style)
    }
    return switch line.role {
    case .step: .init(line.text, .plain)
    case .note: .init(line.text, Style(.muted))
    case .warning: .init(line.text, Style(.warning))
    }
  }

  /// The smallest box has room for an effect or two: only whole names, and none of a branch that was not taken.
  private func summary(_ lines: [BoxLine], of box: Diagram.Box) -> [BoxLine] {
    lines.filter { line in
      guard fits(Self.gutter + line.text), let id = box.steps[line.step].id else { return false }
      return state.graph[id].parent == nil || state.request?.marks[id] != .notReached
    }
  }

  private static let gutter = String(repeating: " ", count: BoxLine.gutter)

  private mutating func markSteps(of box: Diagram.Box, in lines: ArraySlice<BoxLine>) {
    guard let marks = state.request?.marks else { return }
    for (row, line) in lines.enumerated() {
      guard let piece = rows[row], let step = box.steps[line.step].id else { continue }
      // A warning or a gauge that has taken the row may need all of it.
      guard piece.text == line.text || fits(Self.gutter + piece.text) else { continue }
      let isStep = line.role == .step
      let prefix = isStep ? marks[step].glyph(state.glyphs) + " " : Self.gutter
      rows[row] = .init(prefix + piece.text, isStep && !isKept[row] ? marks[step].style : piece.style)
    }
  }

  /// How many of the folded nodes are through with the request, and the most telling mark among them.
  private mutating func addTeam(_ places: [Edge.End]) {
    let nodes = places.compactMap(state.scene.position).compactMap {
      BoxProgress(of: state.scene.whole.boxes[$0], in: state)
    }
    guard !nodes.isEmpty else { return fill(with: ["folded"], Style(.muted)) }
    let mark = nodes.map(\.mark).mostTelling
    let count = "\(mark.glyph(state.glyphs)) \(nodes.count { $0.mark.isDone })/\(nodes.count)"
    fill(with: [fits(count + " done") ? count + " done" : count], mark.style)
  }

  /// Fills free rows from the bottom, the most important first.
  ///
  /// - Parameter isAlone: false if the node also has other work, whose count then keeps its row.
  private mutating func add(_ progress: BoxProgress, hasSteps: Bool, isAlone: Bool) {
    var pieces = [hasSteps ? nil : progress.strip(width: width)]
    // The last row is the border, which the marks take only from a box that has no other.
    if let row = rows.dropLast().lastIndex(of: nil) { rows[row] = pieces.removeFirst() }
    if let lock = progress.lock {
      pieces.append(.init(fits(lock.long) ? lock.long : lock.short, Style(.warning, bold: true)))
    }
    if let custody = progress.custody, isAlone {
      pieces.append([custody.long, custody.short].first(where: fits).map { .init($0, custody.style) })
    }
    for case let piece? in pieces {
      if let row = rows.lastIndex(of: nil) {
        rows[row] = piece
      } else if let last = rows[rows.count - 1], fits("\(last.text) \(piece.text)") {
        rows[rows.count - 1] = .init("\(last.text) \(piece.text)", last.style)
      }
    }
  }

  private mutating func place(_ alarms: [StyledLine.Piece], then load: [StyledLine.Piece]) {
    let open = rows.indices.filter { !isKept[$0] }
    let free = open.filter { rows[$0] == nil }
    var pieces: [StyledLine.Piece] = []
    for alarm in alarms {
      var parts = wrapped(alarm.text)
      // A crash must not cover the marks that show what it has cost, so its time goes elsewhere.
      if pieces.count + parts.count > free.count, parts.count == 2, parts[1].hasPrefix("at "), fits(parts[0]),
        pieces.count < open.count
      {
        parts.removeLast()
        unplaced.append(alarm)
      }
      let isWhole = pieces.count + parts.count <= open.count && parts.allSatisfy(fits)
      if !isWhole { unplaced.append(alarm) }
      if isWhole || pieces.isEmpty { pieces += parts.prefix(open.count).map { .init($0, alarm.style) } }
    }
    pieces += load.prefix(open.count - pieces.count)
    for (row, piece) in zip(pieces.count <= free.count ? free : Array(open.suffix(pieces.count)), pieces) {
      rows[row] = piece
    }
  }

  /// Breaks between words, but keeps a sign or `not` with its word, and `at` with its time.
  private func wrapped(_ text: String) -> [String] {
    guard !fits(text) else { return [text] }
    var groups: [String] = []
    for word in text.split(separator: " ") {
      if let last = groups.last, last.count == 1 || last == "at" || last == "not" {
        groups[groups.count - 1] += " " + word
      } else {
        groups.append(String(word))
      }
    }
    var lines: [String] = []
    for group in groups {
      if let last = lines.last, fits(last + " " + group) {
        lines[lines.count - 1] += " " + group
      } else {
        lines.append(group)
      }
    }
    return lines
  }

  /// Work in progress has the last row, what the box is the first free one.
  private mutating func addState(of box: Diagram.Box, _ story: PlaceStory, isCharted: Bool) {
    let status = state.moment[box.id]
    let last = rows.count - 1
    var note = isCharted ? "" : status.note
    if case .channel(let channel) = box.id { note = state.gauge(of: channel) ?? "" }
    if !fits(note) { note = story.count?.text ?? "" }
    if status.inHand > 0, !note.isEmpty, rows[last] == nil { rows[last] = .init(note, Style(.accent)) }
    if rows.contains(nil), let replication = story.replication { fill(with: [replication], Style(.accent)) }
    var traits: [String] = []
    for trait in state.traits(of: box) {
      if let first = traits.first, fits("\(first), \(trait)") {
        traits[0] += ", " + trait
      } else {
        traits.append(trait)
      }
    }
    fill(with: traits.filter(fits), Style(.muted))
    if !note.isEmpty, rows[last] == nil { rows[last] = .init(note, Style(.muted)) }
    if rows.contains(nil), state.showsLogs, let log = log(of: box.id) { fill(with: [log], Style(.muted)) }
  }

  private mutating func fill(with texts: [String], _ style: Style) {
    for (row, text) in zip(rows.indices.filter { rows[$0] == nil }, texts) { rows[row] = .init(text, style) }
  }

  /// The replicas of a place's log, each as high as its log is long: one that lags is lower.
  private func log(of place: Edge.End) -> String? {
    guard let picture = state.moment.logs.first(where: { $0.place == place })?.picture,
      picture.rows.contains(where: { $0.cells.contains { !$0.isNoOp } })
    else { return nil }
    let lengths = picture.rows.filter { !$0.cells.isEmpty }.map { Int($0.places.upperBound) - 1 }
    let longest = max(1, lengths.max() ?? 1)
    if state.glyphs == .ascii { return "log " + lengths.map(String.init).joined(separator: " ") }
    return "log \(lengths.map { String(state.glyphs.bar($0, of: longest)) }.joined()) \(longest)"
  }
}
