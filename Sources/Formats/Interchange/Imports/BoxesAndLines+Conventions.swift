import Primitives
import ProgressGraph

/// Interprets diagram conventions: names that imply a kind, decision diamonds, and reply arrows.
extension BoxesAndLines {
  /// How deep decision diamonds may nest. A deeper one becomes its own node, which keeps the graph file shallow.
  private static let deepestDecision = 4

  /// Applies all diagram conventions. Afterwards each cylinder is a database, and no diamond or reply arrow remains.
  mutating func resolveConventions() {
    resolveChannels()
    resolveDecisions()
    resolveAnswers()
  }

  private func isNode(_ box: Int) -> Bool {
    switch boxes[box].kind {
    case .node, .decision, nil: true
    case .channel, .drum: false
    }
  }

  // MARK: Channels

  private mutating func resolveChannels() {
    for (position, box) in boxes.enumerated() where box.evidence != nil {
      let name = NameWords(box.isNameTelling && !box.label.hasSuffix("?") ? box.label : "")
      if box.kind == .drum, name.isDatabase, name.channel == nil { continue }
      if let kind = name.channel {
        change(position) { ($0.kind, $0.evidence) = (.channel(kind), "its name") }
      } else if box.kind == .drum, let kind = channelKind(ofDrum: position) {
        change(position) { $0.kind = .channel(kind) }
      }
    }
  }

  /// The channel kind of a cylinder shape that sends a message or receives only messages; nil if it is a database.
  private func channelKind(ofDrum box: Int) -> ChannelKind? {
    let own = lines.filter { ($0.from == box || $0.to == box) && $0.way != .return }
    let callers = Set(own.filter { $0.to == box && $0.kind == .rpc }.map(\.from))
    let message = own.first {
      ($0.kind == .queue || $0.kind == .topic) && (callers.isEmpty || $0.from == box && !callers.contains($0.to))
    }
    return message.map { $0.kind == .queue ? .queue : .topic }
  }

  // MARK: Decisions

  /// Turns the arrows that leave a decision diamond into branches. A diamond with one caller is merged into it.
  private mutating func resolveDecisions() {
    let diamonds = boxes.indices.filter { boxes[$0].kind == .decision }
    let deciding = diamonds.filter { branch(at: $0) }
    var isGone = boxes.map { _ in false }
    for box in deciding {
      let entries = lines.indices.filter { lines[$0].to == box }
      guard entries.count == 1, case let entry = lines[entries[0]] else { continue }
      let exits = lines.indices.filter { lines[$0].from == box }
      let depth = entry.branches.count + (exits.map { lines[$0].branches.count }.max() ?? 0)
      guard entry.kind == .rpc, entry.from != box, isNode(entry.from), depth <= Self.deepestDecision else { continue }
      for exit in exits {
        lines[exit].from = entry.from
        lines[exit].branches = entry.branches + lines[exit].branches
      }
      lines.remove(at: entries[0])
      isGone[box] = true
    }
    for box in diamonds { change(box) { $0.kind = nil } }
    remove(isGone)
  }

  /// Labels the arrows that leave a decision diamond as branches. Returns false if it has fewer than two outcomes.
  private mutating func branch(at box: Int) -> Bool {
    let exits = lines.indices.filter { lines[$0].from == box && lines[$0].way != .return }
    let labels = exits.map { lines[$0].label.isEmpty ? boxes[lines[$0].to].label : lines[$0].label }
    var answers = labels.withoutRepeats
    // A question with only one answer drawn has an implicit empty branch.
    if answers.count == 1, boxes[box].label.hasSuffix("?") { answers.append("otherwise") }
    guard answers.count > 1 else { return false }
    let decision = Sketch.Decision(number: box, question: boxes[box].label, answers: answers)
    for (exit, label) in zip(exits, labels) {
      lines[exit].branches = [Sketch.Branch(decision: decision, position: answers.firstIndex(of: label) ?? 0)]
      lines[exit].label = ""
    }
    return true
  }

  // MARK: Replies

  /// Removes replies: of two opposite arrows between the same boxes, the first is the call and the second its reply.
  private mutating func resolveAnswers() {
    var calls: [[Int]: Int] = [:]
    var kept: [Line] = []
    for line in lines {
      let isBetweenNodes = isNode(line.from) && isNode(line.to)
      if isBetweenNodes, line.way == .return {
        if kept.last?.to == line.from { kept[kept.count - 1].kind = .rpc }
      } else if let call = calls[[line.to, line.from]], mayAnswer(line) {
        kept[call].isAnswered = true
      } else {
        let isAsked = isNode(line.to) || boxes[line.to].kind == .drum
        if isNode(line.from), isAsked, line.from != line.to, line.kind == .rpc, !line.isOneWay {
          calls[[line.from, line.to]] = kept.count
        }
        kept.append(line)
      }
    }
    lines = kept
  }

  /// True if an arrow may be the reply to a call. A dashed arrow may instead be an event; its label decides.
  private func mayAnswer(_ line: Line) -> Bool {
    guard !line.isExplicit, !line.isOneWay, line.branches.isEmpty else { return false }
    switch line.kind {
    case .rpc, .schedule: return true
    case .queue: return false
    case .topic: return NameWords(line.label).words.allSatisfy(Self.answerWords.contains)
    }
  }

  private static let answerWords: Set<String> = [
    "response", "answer", "reply", "return", "result", "ok", "ack", "http",
  ]
}
