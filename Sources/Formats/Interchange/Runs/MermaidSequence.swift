import LabEngine
import Reporting
import Results
import Stepping
import Tracing

/// A run as a sequence diagram in Mermaid's language: places as participants, messages as arrows, what broke or took
/// effect as notes.
public enum MermaidSequence {
  /// Mermaid refuses texts of more than 50,000 characters.
  private static let limit = 45_000

  public static func bytes(of record: RunRecord) -> [UInt8] {
    let lanes = RunLanes(record)
    let names = lanes.places.map { record.name(of: $0) }
    let ids = PlainNames(names).ids
    var diagram = SequenceDiagram(participants: names) { ids[$0] }
    if names.isEmpty {
      return Array((diagram.text + "  participant nobody\n  Note over nobody: nothing happened\n").utf8)
    }
    for weakened in record.history.weakened { diagram.note("WEAKENED: " + weakened.words) }
    for (position, line) in lanes.lines.enumerated() {
      guard diagram.text.utf8.count < limit else {
        diagram.note("\(lanes.lines.count - position) further lines are left out")
        break
      }
      switch line {
      case .message(let passage):
        let (from, to) = (lanes.lane(of: passage.from), lanes.lane(of: passage.to))
        diagram.message(passage.words, from: from, to: to, arrow(of: passage))
      case .note(let place, let event):
        let actor = place.map { record.name(of: $0) } == event.actor ? "" : event.actor + " "
        diagram.note(actor + event.text, over: place.map(lanes.lane))
      }
    }
    return Array(diagram.text.utf8)
  }

  private static func arrow(of passage: Passage) -> SequenceDiagram.Arrow {
    if passage.isLost { return passage.isAnswer ? .lostReply : .lostRequest }
    if passage.isSynchronous { return passage.isAnswer ? .reply : .request }
    return .oneWay
  }
}
