import Reporting
import Results
import Screen
import Stepping

/// What `/` looks for among events: words as they stand there, and `kind:fault` or `at:pay` to narrow them.
struct EventQuery {
  private var kind: String?
  private var place: String?
  /// What is looked for as a text; lower case.
  private(set) var text: String

  private let names: MachineNames

  init(_ typed: String, names: MachineNames) {
    self.names = names
    var words: [Substring] = []
    for word in typed.lowercased().split(separator: " ", omittingEmptySubsequences: false) {
      if word.hasPrefix("kind:") {
        kind = String(word.dropFirst(5))
      } else if word.hasPrefix("at:") {
        place = String(word.dropFirst(3))
      } else {
        words.append(word)
      }
    }
    text = words.joined(separator: " ")
  }

  private var isEmpty: Bool { kind == nil && place == nil && text.isEmpty }

  func matches(_ event: TraceEvent) -> Bool {
    guard !isEmpty, kind.map({ event.kind.rawValue.hasPrefix($0) }) ?? true else { return false }
    let actor = names(event.actor).lowercased()
    guard place.map({ actor.hasPrefix($0) }) ?? true else { return false }
    return text.isEmpty || actor.contains(text) || names(event.text).lowercased().contains(text)
  }
}

/// Finding in whatever pane has the focus.
extension AppState {
  var query: EventQuery { EventQuery(find, names: machineNames) }

  /// The lines of the focused pane that hold the text; in Events and Time, the steps.
  var matches: [Int] { find.isEmpty ? [] : state(of: focus).matches(in: self) }

  func matches(among lines: [StyledLine]) -> [Int] {
    let wanted = find.lowercased()
    return lines.indices.filter { lines[$0].text.lowercased().contains(wanted) }
  }

  /// One for each event that matches.
  var matchingSteps: [Int] { history.events.filter(query.matches).map(\.step) }

  /// The next match after the cursor, or before it; behind the last one comes the first.
  mutating func goToMatch(after: Bool) -> [Command] {
    playback.isPlaying = false
    let (found, present) = (matches, state(of: focus).cursor(in: self))
    let next = after ? found.first { $0 > present } ?? found.first : found.last { $0 < present } ?? found.last
    guard let next, let rank = found.firstIndex(of: next) else { return [] }
    notice = "match \(rank + 1) of \(found.count) for \"\(find)\""
    return send(.jump(to: next), to: focus)
  }
}
