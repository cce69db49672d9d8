import Screen

/// One line of the design in a box: a step, a note on the step above it, or the name of a handler.
public struct BoxLine: Hashable, Sendable {
  public enum Role: Sendable { case step, note, warning, heading }

  /// The cells in front of every line, for the mark of its step.
  public static let gutter = 2

  public var text: String
  public var role: Role
  /// A position in the steps of the box.
  public var step: Int
  /// On the line of a write or an effect: its name.
  public var effect: String?
  /// On a note: the timeout and retries that it states.
  var policy = ""
  /// Of a call in a small box: without the space behind the arrow.
  var shortText: String?
  /// The cells that the state of a row, or a step with its numbers, can need during a run.
  var reservedWidth = 0

  /// The line for a box that is narrower than its text. The figures of a timeout and of retries are never what is cut.
  func fitted(to width: Int, glyphs: GlyphSet) -> BoxLine {
    func fits(_ text: String) -> Bool { TextWidth.of(text, glyphs: glyphs) <= width }
    guard !fits(text) else { return self }
    var line = self
    guard !policy.isEmpty else {
      line.text = shortText ?? text
      return line
    }
    let words = policy.split(separator: " ").map { String($0.filter { $0 != "," }) }
    let signs = words.map { $0 == "retry" ? glyphs.pick("↻", "r") : $0 == "forever" ? glyphs.pick("∞", "*") : $0 }
    line.text = [policy, words.joined(separator: " ")].first(where: fits) ?? signs.joined(separator: " ")
    return line
  }
}

extension Diagram.Step {
  /// What makes a repeat of it harmless.
  fileprivate var keyWords: String? { key.map { "key \($0)" } ?? (kind == .other && !policy.isEmpty ? policy : nil) }
}

/// The wording of steps and labels at each zoom level.
extension Detail {
  func lines(of box: Diagram.Box) -> [BoxLine] {
    guard zoom > 0 else { return [] }
    return box.steps.enumerated().flatMap { position, step in
      if let slot = step.row { return lines(of: slot, named: step.object, at: position) }
      if box.isNarrowed { return storyLines(of: step, at: position, in: box) }
      return zoom == 1 ? summary(of: step, at: position, in: box) : lines(of: step, at: position, in: box)
    }
  }

  /// The lab writes the row's state over these.
  private func lines(of slot: Diagram.RowSlot, named name: String, at position: Int) -> [BoxLine] {
    var state = BoxLine(text: name, role: .step, step: position)
    state.reservedWidth = BoxLine.gutter + width("\(name): \(slot.longestState)")
    var keeping = BoxLine(text: "", role: .note, step: position)
    let longest = slot.hasCheckpoint ? "checkpoint: \(slot.longestState)" : "no rollback"
    keeping.reservedWidth = (zoom == 1 ? 0 : BoxLine.gutter) + width(longest)
    return [state, keeping]
  }

  /// The text on a link; empty for none.
  func label(of link: Diagram.Link, in diagram: Diagram) -> String {
    guard labelLimit > 0 else { return "" }
    guard !link.isSharedRow, let step = link.step.map({ diagram.boxes[link.from].steps[$0] }) else { return link.label }
    guard zoom != 2 else { return "" }
    guard step.kind == .message else { return zoom == 1 ? "" : step.policy }
    let whole = "\(link.label) (\(step.policy))"
    return zoom == 1 || step.isUsual || link.label.isEmpty || width(whole) > labelLimit ? link.label : whole
  }

  /// A small box has the work of a step and none of its settings, except a key that is missing or was edited.
  private func summary(of step: Diagram.Step, at position: Int, in box: Diagram.Box) -> [BoxLine] {
    var lines: [BoxLine] = []
    if let effect = step.effect {
      lines.append(BoxLine(text: effect, role: .step, step: position, effect: effect))
    } else if step.kind != .handler, step.kind != .block, step.id != nil, step.condition != "undo",
      step.kind != .other || ["read", "scan", "wait", "signal"].contains(step.verb)
        || box.showsKeys && step.verb == "with outbox"
    {
      var bare = step
      bare.condition = ""
      lines.append(BoxLine(text: text(of: bare), role: .step, step: position))
      if step.kind != .other { lines[0].shortText = lines[0].text.filter { $0 != " " } }
    }
    if step.lacksKey, !lines.isEmpty { lines.append(BoxLine(text: "no key", role: .warning, step: position)) }
    if box.showsKeys, let key = step.keyWords { lines.append(BoxLine(text: key, role: .note, step: position)) }
    return lines
  }

  /// A step without its settings, and with room behind it for the numbers of its lines in the story.
  private func storyLines(of step: Diagram.Step, at position: Int, in box: Diagram.Box) -> [BoxLine] {
    guard step.kind != .handler else { return [BoxLine(text: step.object, role: .heading, step: position)] }
    var lines = [BoxLine(text: text(of: step), role: .step, step: position, effect: step.effect)]
    if !step.storyLines.isEmpty {
      let longest = max(width(lines[0].text) + (step.isGuarded ? 5 : 0), step.effect.map { width($0) + 3 } ?? 0)
      lines[0].reservedWidth = BoxLine.gutter + longest + 1 + Diagram.numbers(ofLines: step.storyLines).count
      if step.lacksKey { lines.append(BoxLine(text: "no key", role: .warning, step: position)) }
    }
    if box.showsKeys, let key = step.keyWords { lines.append(BoxLine(text: key, role: .note, step: position)) }
    return lines
  }

  private func lines(of step: Diagram.Step, at position: Int, in box: Diagram.Box) -> [BoxLine] {
    guard zoom == 3 || step.kind != .handler else { return [] }
    let indent = String(repeating: " ", count: min(4, step.depth))
    var lines = [BoxLine(text: indent + text(of: step), role: .step, step: position, effect: step.effect)]
    if step.kind == .handler { lines[0].role = .note }
    func note(_ text: String, _ role: BoxLine.Role = .note) {
      lines.append(BoxLine(text: indent + " " + text, role: role, step: position))
    }
    let isBrief = savings.contains(.brief)
    let isOnLink = zoom == 3 && labelLimit > 0 && step.hasLink
    if !isOnLink, !step.policy.isEmpty, zoom == 3 && step.kind == .call || !step.isUsual {
      if step.kind == .call, width(lines[0].text + step.policy) < (zoom == 3 ? 20 : 12) {
        lines[0].text += " " + step.policy
      } else if !isBrief || !step.retries.isEmpty {
        note(step.policy)
        if step.kind == .call || step.kind == .block { lines[1].policy = step.policy }
      }
    }
    if step.lacksKey { note("no key", .warning) }
    if let key = step.keyWords, box.showsKeys || !isBrief && step.key != nil { note(key) }
    return lines
  }

  private func text(of step: Diagram.Step) -> String {
    let verb =
      switch step.kind {
      case .call where zoom < 3: glyphs.pick("→", ">") as String
      case .message where zoom < 3: glyphs.pick("»", ">>") as String
      case .effect where zoom < 3: ""
      case .call, .message, .effect, .block, .handler, .other: step.verb
      }
    return [step.condition, verb, step.object].filter { !$0.isEmpty }.joined(separator: " ")
  }
}
