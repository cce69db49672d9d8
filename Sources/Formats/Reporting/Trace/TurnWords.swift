import Explaining
import Primitives
import ProgressGraph
import Results
import Text

/// The words for a decision or an answer, and for what follows from it.
struct TurnWords {
  let words: ChainWords

  /// `turn 2: ` for a decision in a loop; else empty.
  static func prefix(of event: TraceEvent) -> String {
    event.isOne(of: .chose, .leftLoop) && event.count > 0 ? "turn \(event.count): " : ""
  }

  /// Such as `turn 2: bot decides on refund and asks a person`.
  func text(of event: TraceEvent, followedBy actions: [TraceEvent]) -> String {
    var clauses: [(actor: String, phrases: [String])] = []
    let answer = answer(event)
    for action in (answer == nil ? [event] : []) + actions {
      guard let phrase = phrase(for: action) else { continue }
      let actor = words.worker(action)
      if clauses.last?.actor != actor { clauses.append((actor, [])) }
      clauses[clauses.count - 1].phrases.append(phrase)
    }
    let told = clauses.map { "\($0.actor) \(enumerated($0.phrases.withoutRepeats, limit: 4))" }.withoutRepeats
    let rest = told.count > 3 ? ["and more"] : []
    return Self.prefix(of: event) + ([answer].compactMap(\.self) + told.prefix(3) + rest).joined(separator: "; ")
  }

  /// Nil unless the event is a named answer, or the lack of a person's.
  func answer(_ event: TraceEvent) -> String? {
    let name = shortName(event.object)
    if event.verb == .branched { return "\(words.callee(of: event)) replies \(name)" }
    if event.verb == .tookSignal {
      return isForPerson(event) ? "the person answers \(name)" : "\(shortName(event.node)) takes the signal \(name)"
    }
    guard event.verb == .timedOut, isForPerson(event), case .duration(let limit) = event.detail else { return nil }
    return "nobody answers within \(limit.written)"
  }

  private func isForPerson(_ event: TraceEvent) -> Bool { words.step(of: event)?.verb.waitsForOutside == true }

  /// The event without its actor; nil if the call before it says as much.
  private func phrase(for event: TraceEvent) -> String? {
    if event.verb == .did, event.object == event.node { return nil }
    if event.verb == .leftLoop { return "decides to exit the loop" }
    if event.verb == .waiting { return isForPerson(event) ? "asks a person" : "waits for \(shortName(event.object))" }
    return String(words.action(event).dropFirst(words.worker(event).count + 1))
  }
}
