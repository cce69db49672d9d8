import LabEngine
import Reporting
import Results
import Stepping

/// A run as a sequence diagram in Mermaid's language: places as participants, messages as arrows, what broke or took
/// effect as notes.
public enum MermaidSequence {
  /// Mermaid refuses texts of more than 50,000 characters.
  private static let limit = 45_000

  public static func bytes(of record: RunRecord) -> [UInt8] {
    let lanes = RunLanes(record)
    let names = PlainNames(lanes.places.map { record.name(of: $0) })
    var text = "sequenceDiagram\n"
    for (place, id) in zip(lanes.places, names.ids) {
      text += "  participant \(id) as \(MermaidText.escaped(record.name(of: place)))\n"
    }
    guard let first = names.ids.first, let last = names.ids.last else {
      return Array((text + "  participant nobody\n  Note over nobody: nothing happened\n").utf8)
    }
    let all = first == last ? first : "\(first),\(last)"
    for weakened in record.history.weakened {
      text += "  Note over \(all): \(MermaidText.escaped("WEAKENED: " + weakened.words))\n"
    }
    for (position, line) in lanes.lines.enumerated() {
      guard text.utf8.count < limit else {
        text += "  Note over \(all): \(lanes.lines.count - position) further lines are left out\n"
        break
      }
      switch line {
      case .message(let passage):
        let (from, to) = (names.ids[lanes.lane(of: passage.from)], names.ids[lanes.lane(of: passage.to)])
        text += "  \(from)\(arrow(of: passage))\(to): \(MermaidText.escaped(passage.words))\n"
      case .note(let place, let event):
        let concerned = place.map { names.ids[lanes.lane(of: $0)] } ?? all
        let actor = place.map { record.name(of: $0) } == event.actor ? "" : event.actor + " "
        text += "  Note over \(concerned): \(MermaidText.escaped(actor + event.text))\n"
      }
    }
    return Array(text.utf8)
  }

  private static func arrow(of passage: Passage) -> String {
    if passage.isLost { return passage.isAnswer ? "--x" : "-x" }
    if passage.isSynchronous { return passage.isAnswer ? "-->>" : "->>" }
    return "--)"
  }
}
