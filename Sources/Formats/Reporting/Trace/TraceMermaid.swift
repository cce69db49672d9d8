import Primitives
import Results
import Text

/// A trace as a sequence diagram in Mermaid's language: who takes part in the order of their first lines, an arrow
/// where one caused what another did, a note for everything else.
struct TraceMermaid {
  /// The most events that are drawn; a longer diagram is unreadable.
  private static let limit = 60

  /// Empty for an empty trace.
  let lines: [String]

  init(_ events: [TraceEvent]) {
    let lanes = events.map(\.lane).withoutRepeats
    let numbers = Dictionary(uniqueKeysWithValues: zip(lanes, 0...))
    let names = RequestNames(in: events)
    var diagram = SequenceDiagram(participants: lanes.map(\.actor)) { "P\($0)" }
    for part in TracePart.shortened(events, to: Self.limit) {
      switch part {
      case .again(let count): diagram.note("and again, \(counted(count, "time"))")
      case .leftOut(let count): diagram.note("\(counted(count, "line")) left out")
      case .line(let position):
        let event = names.naming(events[position])
        let sign = event.kind == .fault || event.kind == .anomaly ? "✗ " : ""
        let (label, receiver) = ("\(sign)\(event.step) \(clipped(event.text))", numbers[event.lane] ?? 0)
        if let sender = event.cause.flatMap({ numbers[events[$0].lane] }), sender != receiver {
          diagram.message(label, from: sender, to: receiver)
        } else {
          diagram.note(label, over: receiver)
        }
      }
    }
    lines = events.isEmpty ? [] : diagram.text.split(separator: "\n").map(String.init)
  }
}
