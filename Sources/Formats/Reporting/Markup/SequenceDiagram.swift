/// Writes a Mermaid sequence diagram. Participants are addressed by index, and all labels are escaped.
package struct SequenceDiagram {
  package enum Arrow: String {
    case request = "->>"
    case reply = "-->>"
    case oneWay = "--)"
    case lostRequest = "-x"
    case lostReply = "--x"
  }

  /// The diagram so far. Every line ends in a line feed.
  package private(set) var text = "sequenceDiagram\n"
  private let id: (Int) -> String
  private let count: Int

  /// Starts a diagram. `id` gives each participant's Mermaid identifier, which unlike its name must be a plain word.
  package init(participants names: [String], id: @escaping (Int) -> String) {
    (self.id, count) = (id, names.count)
    for (index, name) in names.enumerated() { text += "  participant \(id(index)) as \(MermaidText.escaped(name))\n" }
  }

  package mutating func message(_ label: String, from: Int, to: Int, _ arrow: Arrow = .request) {
    text += "  \(id(from))\(arrow.rawValue)\(id(to)): \(MermaidText.escaped(label))\n"
  }

  /// Adds a note over one participant, or across all of them if `participant` is nil.
  package mutating func note(_ label: String, over participant: Int? = nil) {
    let span = participant.map(id) ?? (count > 1 ? "\(id(0)),\(id(count - 1))" : id(0))
    text += "  Note over \(span): \(MermaidText.escaped(label))\n"
  }

  mutating func note(_ lines: [String], rightOf participant: Int) {
    text += "  Note right of \(id(participant)): \(lines.map(MermaidText.escaped).joined(separator: "<br/>"))\n"
  }
}
