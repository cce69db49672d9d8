import Primitives
import ProgressGraph

/// Tells what the boxes and lines of a drawing stand for.
struct DrawnDesign {
  private let drawing: BoxesAndLines
  private(set) var sketch: Sketch
  private(set) var notes: [ImportNote]
  /// By box: nil for what is no channel.
  private var channels: [ChannelKind?] = []
  /// The lines, by position, whose label is the name of a channel.
  private var labelled: Set<Int> = []

  static func sketch(_ drawing: BoxesAndLines, name: String) throws(ImportRefusal) -> (Sketch, [ImportNote]) {
    var drawing = drawing
    drawing.resolveGroups()
    var design = DrawnDesign(drawing, name: name)
    try design.read()
    return (design.sketch, design.notes)
  }

  private init(_ drawing: BoxesAndLines, name: String) {
    self.drawing = drawing
    notes = drawing.notes
    sketch = Sketch(name: name)
  }

  private mutating func read() throws(ImportRefusal) {
    guard !drawing.boxes.isEmpty else { throw ImportRefusal(line: 1, "there is no box in this drawing") }
    channels = drawing.boxes.indices.map { channelKind(of: $0) }
    for (position, box) in drawing.boxes.enumerated() where channels[position] == nil && !isStore(position) {
      let node = node(position)
      sketch.changeNode(node) {
        if case .node(let kind) = box.kind { $0.kind = kind }
        $0.team = drawing.team(of: position)
      }
    }
    guard !sketch.nodes.isEmpty else { throw ImportRefusal(line: 1, "there are only channels in this drawing") }
    nameChannels()
    for (position, line) in drawing.lines.enumerated() { add(line, position) }
  }

  // MARK: Boxes

  /// Boxes are told apart by their names in the drawing: two may say the same.
  private mutating func node(_ box: Int) -> Int {
    sketch.node(drawing.boxes[box].id, named: drawing.boxes[box].label, line: drawing.boxes[box].line)
  }

  private mutating func channel(_ box: Int, _ kind: ChannelKind) -> Int {
    let facts = drawing.boxes[box]
    return sketch.channel("box \(facts.id)", kind, named: facts.label, line: facts.line)
  }

  /// A drum that a message line touches, or that a line leaves, passes records on; any other keeps them.
  private func channelKind(of box: Int) -> ChannelKind? {
    switch drawing.boxes[box].kind {
    case .channel(let kind): return kind
    case .node, nil: return nil
    case .drum:
      let messages = drawing.lines.first {
        ($0.from == box || $0.to == box) && ($0.kind == .queue || $0.kind == .topic)
      }
      return messages.map { $0.kind == .queue ? .queue : .topic }
    }
  }

  private func isStore(_ box: Int) -> Bool { drawing.boxes[box].kind == .drum && channels[box] == nil }

  // MARK: Lines

  private mutating func add(_ drawn: BoxesAndLines.Line, _ position: Int) {
    var line = drawn
    if line.way == .none {
      if isStore(line.from) { swap(&line.from, &line.to) }
      let (from, to) = (drawing.boxes[line.from].label, drawing.boxes[line.to].label)
      note(line, "a line without a direction is read as if it led from `\(from)` to `\(to)`")
    }
    let (from, to) = (drawing.boxes[line.from], drawing.boxes[line.to])
    // What a database answers is no line of its own.
    if isStore(line.from), line.way == .return { return }
    if isStore(line.from) {
      // Nothing comes out of a database by itself: whoever reads it asks.
      return note(line, "`\(from.label)` keeps data and starts nothing; the line is left out")
    }
    switch (channels[line.from], channels[line.to]) {
    case (let outOf?, let into?):
      note(line, "nothing moves records from `\(from.label)` to `\(to.label)`; add a node between")
      _ = (channel(line.from, outOf), channel(line.to, into))
    case (.table?, nil):
      let table = channel(line.from, .table)
      sketch.add(Sketch.Action(node: node(line.to), deed: .look(table), line: line.line))
    case (let kind?, nil): sketch.take(from: channel(line.from, kind), by: node(line.to))
    case (nil, .table?): fill(channel(line.to, .table), line)
    case (nil, let kind?): put(line, channel(line.to, kind))
    case (nil, nil):
      if isStore(line.to) {
        sketch.add(Sketch.Action(node: node(line.from), deed: .write(to.label), line: line.line))
      } else if isTimer(line) {
        sketch.timers.append(Sketch.Timer(node: node(line.from), text: line.label, line: line.line))
      } else if line.from == line.to, line.kind == .rpc || line.kind == .schedule {
        note(line, "`\(from.label)` calls itself, which would never end; it is left out")
      } else {
        addBetweenNodes(line, position)
      }
    }
  }

  private mutating func put(_ line: BoxesAndLines.Line, _ channel: Int) {
    sketch.add(Sketch.Action(node: node(line.from), deed: .put(channel), line: line.line))
  }

  /// A table is made from a topic, whose name stands at the line.
  private mutating func fill(_ table: Int, _ line: BoxesAndLines.Line) {
    let name = line.label.isEmpty ? "\(sketch.channels[table].name)-changes" : line.label
    let topic = sketch.channel("topic \(name)", .topic, named: name, line: line.line)
    put(line, topic)
    if let known = sketch.channels[table].source, known != topic {
      let names = (sketch.channels[table].name, sketch.channels[known].name)
      note(line, "the table `\(names.0)` is made from `\(names.1)` already, and not from `\(name)` too")
    } else {
      sketch.changeChannel(table) { $0.source = topic }
    }
  }

  private mutating func addBetweenNodes(_ line: BoxesAndLines.Line, _ position: Int) {
    switch line.kind {
    case .rpc, .schedule:
      let remark = line.label.isEmpty || line.isOneWay ? nil : line.label
      sketch.add(
        Sketch.Action(
          node: node(line.from), deed: .call(node(line.to)), isOneWay: line.isOneWay, remark: remark, line: line.line))
    case .queue, .topic:
      let kind = line.kind == .queue ? ChannelKind.queue : .topic
      let own = "\(drawing.boxes[line.from].label)-\(drawing.boxes[line.to].label)"
      let isNamed = labelled.contains(position)
      let key = isNamed ? "\(kind.rawValue) \(line.label)" : "line \(line.from) \(line.to) \(line.label)"
      let channel = sketch.channel(key, kind, named: isNamed ? line.label : own, line: line.line)
      if !isNamed, !line.label.isEmpty { sketch.changeChannel(channel) { $0.remark = line.label } }
      put(line, channel)
      sketch.take(from: channel, by: node(line.to))
    }
  }

  /// Finds out which labels name a channel. Whoever sends into a channel reaches everybody who takes from it: lines
  /// that say the same are one channel only if each of their senders has a line to each of their receivers.
  private mutating func nameChannels() {
    struct Label: Hashable {
      var text: String
      var kind: Edge.Kind
    }
    var receivers: [Label: [Int: Set<Int>]] = [:]
    var isNamed: Set<Label> = []
    let messages = drawing.lines.enumerated().filter { _, line in
      (line.kind == .queue || line.kind == .topic) && !line.label.isEmpty && !isTimer(line)
        && [line.from, line.to].allSatisfy { channels[$0] == nil && !isStore($0) }
    }
    for (_, line) in messages {
      let label = Label(text: line.label, kind: line.kind)
      receivers[label, default: [:]][line.from, default: []].insert(line.to)
      if line.isExplicit { isNamed.insert(label) }
    }
    var first: [Label: Set<Int>] = [:]
    for (position, line) in messages {
      let label = Label(text: line.label, kind: line.kind)
      let reached = receivers[label]?[line.from] ?? []
      if isNamed.contains(label) || first[label] == nil || first[label] == reached {
        first[label] = first[label] ?? reached
        labelled.insert(position)
      } else {
        note(line, "`\(line.label)` also stands between others; this line has a channel of its own")
      }
    }
  }

  /// A line from a box to itself, `every 1h`.
  private func isTimer(_ line: BoxesAndLines.Line) -> Bool {
    let words = line.label.split(separator: " ", maxSplits: 1)
    return line.from == line.to && words.count == 2 && ["every", "cron"].contains(words[0])
      && !words[1].contains { $0 == "," || $0.isNewline } && (try? TypedDuration(words[1]).length) ?? .zero > .zero
  }

  private mutating func note(_ line: BoxesAndLines.Line, _ message: String) {
    notes.append(ImportNote(line: line.line, message))
  }
}
