import LabEngine
import ProgressGraph
import Tracing

/// Reads Mermaid sequence diagrams: participants are nodes, solid arrows are calls, open arrows are one-way calls, and
/// dotted arrows are replies.
///
/// In a diagram that Headway exported from a run, each arrow's label says what it carries, which distinguishes channels
/// from nodes.
struct SequenceReader {
  private struct Message {
    var from: Int
    var to: Int
    var arrow: Substring
    var text: String
    var line: Int

    var isOneWay: Bool { arrow.hasSuffix(")") }
    var isAnswer: Bool { arrow.hasPrefix("--") && !isOneWay }
    var content: Passage.Content? {
      Passage.Content(rawValue: String(text.trimmingPrefix("duplicate ").prefix { $0 != " " }))
    }
  }

  private var drawing = BoxesAndLines()
  private var messages: [Message] = []
  private var notes: [String] = []
  private let arrow = /(?:<<)?(--?(?:>>|>|\)))[+-]?/
  /// Matches Mermaid's `-x` and `--x` arrows. It is tried after other arrows, because `-x` may be part of a name.
  private let cross = /(--?x)[+-]?/

  /// Parses a Mermaid sequence diagram. `scanner` must be positioned after the keyword `sequenceDiagram`.
  static func read(_ scanner: inout TextScanner) throws(ImportRefusal) -> BoxesAndLines {
    var reader = SequenceReader()
    while scanner.peek != nil {
      try reader.readStatement(scanner.word { $0 != "\n" }, line: scanner.line)
      scanner.advance()
    }
    try reader.connect()
    return reader.drawing
  }

  // MARK: Statements

  private mutating func readStatement(_ text: String, line: Int) throws(ImportRefusal) {
    let words = text.split(whereSeparator: \.isWhitespace).drop { $0 == "create" }
    guard let first = words.first, !first.hasPrefix("%%") else { return }
    let rest = words.dropFirst()
    // Check for an arrow before keywords, because a participant may have the name of a keyword.
    if rest.first?.prefixMatch(of: arrow) != nil { return try readMessage(text, line: line) }
    switch first.lowercased() {
    case "participant", "actor":
      let names = rest.split(separator: "as", maxSplits: 1).map { $0.joined(separator: " ") }
      let box = try participant(names.first?.prefix { $0 != "@" } ?? "", line: line)
      if names.count == 2 { drawing.change(box) { $0.label = MermaidReader.decoded(names[1]) } }
    case "note": notes.append(MermaidReader.decoded(rest.joined(separator: " ")))
    case "alt", "opt", "loop", "par", "critical", "break":
      drawing.note(line, "`\(first)` is not imported: each message within it is sent once")
    case "else", "and", "option", "end", "rect", "box", "activate", "deactivate", "destroy", "autonumber", "title",
      "title:", "link", "links", "acctitle:", "accdescr:":
      break
    default: try readMessage(text, line: line)
    }
  }

  private mutating func readMessage(_ text: String, line: Int) throws(ImportRefusal) {
    let ends = text.prefix { $0 != ":" }
    guard let match = ends.firstMatch(of: arrow) ?? ends.firstMatch(of: cross) else {
      throw ImportRefusal(line: line, "a message was expected, such as `shop->>pay: charge`")
    }
    let words = text[ends.endIndex...].dropFirst().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    let from = try participant(ends[..<match.range.lowerBound], line: line)
    let to = try participant(ends[match.range.upperBound...], line: line)
    if words.contains(";"), words.contains(arrow) {
      drawing.note(line, "only the first message of a line is read; give each a line of its own")
    }
    messages.append(Message(from: from, to: to, arrow: match.1, text: MermaidReader.decoded(words), line: line))
  }

  private mutating func participant(_ name: Substring, line: Int) throws(ImportRefusal) -> Int {
    let id = name.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    guard !id.isEmpty else { throw ImportRefusal(line: line, "the name of a participant was expected") }
    return drawing.box(id, group: nil, line: line)
  }

  // MARK: Interpretation

  private mutating func connect() throws(ImportRefusal) {
    let isOfRun = messages.allSatisfy { $0.content != nil }
    // A dotted arrow without a matching request is not a reply: deliveries and events are often drawn that way.
    let asked = Set(messages.filter { !$0.isAnswer }.map { [$0.from, $0.to] })
    let isChannel = drawing.boxes.map { !isOfRun && NameWords($0.label).channel != nil }
    let requests = messages.filter {
      !$0.isAnswer || (isChannel[$0.from] || isChannel[$0.to]) && !asked.contains([$0.to, $0.from])
    }
    let receivers = Set(requests.map(\.to))
    for message in requests where !receivers.contains(message.from) {
      drawing.change(message.from) { ($0.kind, $0.evidence) = (.node(.client), "the arrows: none leads to it") }
    }
    for box in drawing.boxes.indices where isOfRun { drawing.change(box) { $0.isNameTelling = false } }
    for message in requests {
      switch isOfRun ? message.content : nil {
      case .record: markChannel(message.to)
      case .delivery: markChannel(message.from)
      case .signal:
        drawing.note(message.line, "a signal is left out: the diagram does not say where it is waited for")
        continue
      case .call, .ok, .failed, .stored, .ack, .notice, nil: break
      }
      try drawing.connect(
        BoxesAndLines.Line(
          from: message.from, to: message.to, kind: .rpc, isExplicit: isOfRun, label: isOfRun ? "" : message.text,
          isOneWay: message.isOneWay, line: message.line))
    }
  }

  /// Marks a box as a queue, or as a topic if a note mentions publishing to it or it has several consumers.
  private mutating func markChannel(_ box: Int) {
    if case .channel = drawing.boxes[box].kind { return }
    let isPublished = notes.contains { $0.contains("published \(drawing.boxes[box].label) ") }
    let readers = Set(messages.filter { $0.from == box && !$0.isAnswer }.map(\.to))
    drawing.change(box) { ($0.kind, $0.evidence) = (.channel(isPublished || readers.count > 1 ? .topic : .queue), nil) }
  }
}
