import GraphDrawing
import LabEngine
import LogPictures
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Text
import Tracing

/// The rows of one box at a moment: its steps, with the state of the run written into the rows that they leave.
///
/// Steps keep their rows, because links start there. Damage to an effect replaces the line of that effect. Other
/// warnings take the free rows, and cover steps from the bottom if those are too few.
struct BoxText {
  private(set) var rows: [StyledLine.Piece?]
  /// The warnings that found no room.
  private(set) var unplaced: [StyledLine.Piece] = []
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
    let inner = max(1, drawing.boxes[box].height - 2)
    let pressure = shown.kind == .group ? nil : state.moment[shown.id].pressure
    if case .channel(let channel) = shown.id, shown.kind != .group {
      addContents(of: channel, story, innerRows: inner)
      addState(of: shown, story, isSmall: drawing.zoom == 1, showsCount: false)
      return
    }
    var lines: [BoxLine?] = Array(drawing.lines[box].prefix(inner))
    if drawing.zoom == 1, !shown.isNarrowed {
      let others = zip(story.alarms, story.effects).filter { $0.1 == nil || !fits($0.0.text) }
      let free = max(room.height > 1 ? 1 : 0, room.height - others.count - (pressure?.lines.count ?? 0))
      lines =
        WorkLines(box: shown, story: story, state: state, exits: drawing.exits[box], innerRows: inner)
        .choose(from: drawing.lines[box], rows: min(inner, free), hasSpareRow: free > inner, width: width)
    }
    for (row, line) in lines.enumerated() { rows[row] = line.map(piece) }
    var alarms: [StyledLine.Piece] = []
    for (alarm, effect) in zip(story.alarms, story.effects) {
      guard let effect, let row = lines.firstIndex(where: { $0?.effect == effect }), !isKept[row], fits(alarm.text)
      else {
        alarms.append(alarm)
        continue
      }
      (rows[row], isKept[row]) = (alarm, true)
      if row + 1 < lines.count, lines[row + 1]?.role == .warning { isKept[row + 1] = true }
    }
    let progress = BoxProgress(of: shown, in: state)
    if progress != nil { markSteps(of: shown, in: lines) }
    for case (let row, let line?) in lines.enumerated() where shown.isNarrowed {
      if line.role == .heading || !shown.steps[line.step].storyLines.isEmpty { isKept[row] = true }
    }
    addRows(of: shown, in: lines)
    place(alarms, then: pressure.map { load in load.lines.map { .init($0, load.style ?? .plain) } } ?? [])
    if shown.kind == .group {
      addTeam(state.scene.places(in: box))
    } else {
      if let progress, pressure?.lines.isEmpty != false {
        let isAlone = state.moment[shown.id].inHand <= 1
        add(progress, hasSteps: drawing.zoom > 1 || lines.contains { $0 != nil }, isAlone: isAlone)
      }
      addHiddenHandlers(of: shown)
      let isSmall = drawing.zoom == 1 || shown.isNarrowed
      addState(of: shown, story, isSmall: isSmall, showsCount: pressure?.lines.isEmpty != false)
    }
  }

  private func fits(_ text: String) -> Bool { TextWidth.of(text, glyphs: state.glyphs) <= width }

  private func piece(for line: BoxLine) -> StyledLine.Piece {
    switch line.role {
    case .step: .init(line.text, .plain)
    case .note: .init(line.text, Style(.muted))
    case .heading: .init(line.text, Style(.title))
    case .warning: .init(line.text, Style(.warning))
    }
  }

  /// Warnings take the rows of the partitions, but not the last row of the records.
  private mutating func addContents(of channel: ChannelID, _ story: PlaceStory, innerRows: Int) {
    let contents = state.moment.contents(of: channel)
    let free = rows.count - story.alarms.count
    // Beside a story, `empty` would only say that its message has gone on.
    if let contents, contents.count > 0 || state.path.isEmpty, free > 0 || contents.count > 0 && rows.count > 1 {
      let text = ChannelText(contents: contents, width: width, glyphs: state.glyphs)
      let style = state.moment[.channel(channel)].pressure?.style ?? Style(contents.count > 0 ? .accent : .muted)
      fill(with: text.rows(atMost: max(1, min(innerRows, free))), style)
      isKept = rows.map { $0 != nil }
    }
    place(story.alarms, then: [])
    guard let count = contents?.deliveries, count > 1 else { return }
    fill(with: Array(["delivery \(count)", "try \(count)"].filter(fits).prefix(1)), Style(.warning))
  }

  private static let gutter = String(repeating: " ", count: BoxLine.gutter)

  private mutating func markSteps(of box: Diagram.Box, in lines: [BoxLine?]) {
    guard let marks = state.request?.marks else { return }
    for case (let row, let line?) in lines.enumerated() {
      guard var piece = rows[row] else { continue }
      guard let step = box.steps[line.step].id else {
        // An arm without steps has no mark, but lines up with the other arms.
        if piece.text.hasPrefix(" "), fits(Self.gutter + piece.text) { rows[row]?.text = Self.gutter + piece.text }
        continue
      }
      let isStep = line.role == .step
      // A warning or a key may need all of its row.
      guard isStep && !isKept[row] || fits(Self.gutter + piece.text) else { continue }
      if let effect = line.effect, !isKept[row], marks[step].isDone, state.stepsDoneOnce.contains(step) {
        piece.text = [line.text + " once", effect + " once"].first { fits(Self.gutter + $0) } ?? piece.text
      }
      // The marks are those of one request, and a story can have steps of another.
      let told = box.steps[line.step].storyLines.compactMap { state.lineMarks.dropFirst($0).first }
      let mark = marks[step] == .notReached ? told.last { $0 != .notReached } ?? .notReached : marks[step]
      let prefix = isStep ? mark.glyph(state.glyphs) + " " : Self.gutter
      rows[row] = .init(prefix + piece.text, isStep && !isKept[row] ? mark.style : piece.style)
    }
  }

  /// A crash must not cover the state that it has taken back.
  private mutating func addRows(of box: Diagram.Box, in lines: [BoxLine?]) {
    for case (let row, let line?) in lines.enumerated() {
      guard let slot = box.steps[line.step].row else { continue }
      let words = state.rows.dropFirst(slot.position).first.map { RowWords(row: $0, glyphs: state.glyphs) }
      let forms = line.role == .step ? words?.state : words?.keeping
      // Without its row, the second line would seem to be about the step above.
      let isAlone = line.role != .step && (row == 0 || lines[row - 1]?.step != line.step || !isKept[row - 1])
      rows[row] = isAlone ? nil : forms?.first { [self] in fits($0.text) }
      isKept[row] = rows[row] != nil
    }
  }

  private mutating func addHiddenHandlers(of box: Diagram.Box) {
    guard box.hiddenHandlers > 0, rows[rows.count - 1] == nil else { return }
    let forms = [counted(box.hiddenHandlers, "other handler"), "+" + counted(box.hiddenHandlers, "handler")]
    rows[rows.count - 1] = forms.first(where: fits).map { .init($0, Style(.muted)) }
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
    var pieces = [hasSteps ? nil : progress.summary(width: width)]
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
      if isWhole { pieces += parts.map { .init($0, alarm.style) } }
    }
    // The legend has the words, so that none are cut here.
    if pieces.isEmpty, !open.isEmpty, let alarm = alarms.first {
      let words = wrapped(alarm.text)
      pieces = [
        .init(words.count == 2 && words[1].first?.isNumber == true && fits(words[0]) ? words[0] : "!", alarm.style)
      ]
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
  private mutating func addState(of box: Diagram.Box, _ story: PlaceStory, isSmall: Bool, showsCount: Bool) {
    let status = state.moment[box.id]
    let last = rows.count - 1
    let isSelected = box.id == state.selection
    // Beside an effect, a count of finished attempts reads as a count of that effect.
    var note = showsCount && (status.inHand > 0 || isSelected && state.path.isEmpty) ? status.note : ""
    if !fits(note) { note = story.count?.text ?? "" }
    if status.inHand > 0, !note.isEmpty, rows[last] == nil { rows[last] = .init(note, Style(.accent)) }
    if rows.contains(nil), let replication = story.replication { fill(with: [replication], Style(.accent)) }
    var traits: [String] = []
    for trait in state.traits(of: box) where !isSmall || isSelected || trait == "guessed" {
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
