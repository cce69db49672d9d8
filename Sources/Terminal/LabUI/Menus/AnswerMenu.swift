import Explaining
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Text
import Tracing

/// The user plays the model at a `choose`, and the person at a wait `from: outside`.
extension AppState {
  var refusalToDecide: String? {
    if history.decisions.isEmpty { return "this run comes to no `choose`, and to no wait `from: outside`" }
    return split == nil ? nil : "this is for one design; \(keys.keyName(of: .sideBySide)) goes back to it"
  }

  /// False also while a lesson needs the key for its edit.
  var offersDecisions: Bool { refusalToDecide == nil && lesson?.edit.isEmpty != false }

  var decisionAtHand: RunDecision? {
    offersDecisions && !playback.isPlaying ? history.decision(atHand: moment.step) : nil
  }

  /// Says that it is the user's turn; the longest form first.
  func invitations(to decision: RunDecision) -> [String] {
    let key = keys.keyName(of: .decide)
    let names = decision.options.map(\.name).joined(separator: ", ")
    let question = question(of: decision)
    return ["\(question) \(key) picks one: \(names).", "\(question) \(key) lets you pick.", "\(key) picks the answer."]
  }

  /// Goes to a decision, and opens the menu of its options.
  mutating func offer(_ decision: RunDecision) -> [Command] {
    var digits = "123456789".unicodeScalars.map { Key.character($0) }[...]
    var items = decision.options.map { option in
      Menu.Item(
        key: digits.popFirst(), label: option.name + (option == decision.taken && !hidesFuture ? "  (this run)" : ""),
        detail: consequence(of: option, at: decision.site), effect: .command(.answer(decision, with: option)))
    }
    if let earlier = history.decisions.last(where: { $0.step < decision.step }) {
      items.append(item(for: earlier, "previous", key: "<"))
    }
    if let later = history.decisions.first(where: { $0.step > decision.step }), !hidesFuture {
      items.append(item(for: later, "next", key: ">"))
    }
    if let place = decision.event.place { reveal(place) }
    open(.menu(Menu(title: question(of: decision), items: items)))
    return seek(decision.step)
  }

  mutating func showWhatFollows(_ answer: String) {
    if lesson == nil { openStory(of: nil) }
    // The story would move on to its last line, past the next decision.
    panes.story.openingStep = nil
    let isNextDue = history.decisions.contains { $0.step == moment.step }
    notice = "\(answer): \(keys.keyName(of: .decide)) picks \(isNextDue ? "the next" : "another")"
    if size >= .standard { notice += " answer, \(keys.keyName(of: .undo)) goes back" }
  }

  private func item(for other: RunDecision, _ direction: String, key: Unicode.Scalar) -> Menu.Item {
    Menu.Item(
      key: .character(key), label: "\(direction) decision: \(other.taken.name)", detail: question(of: other),
      effect: .decision(other), style: Style(.muted))
  }

  private func question(of decision: RunDecision) -> String {
    let event = decision.event
    let hasOtherRequests = history.decisions.contains { $0.event.root != event.root }
    let request = hasOtherRequests ? history.events.name(ofRequest: event.root).map { " for \($0)" } ?? "" : ""
    if graph[decision.site].verb.waitsForOutside { return "What does the person tell \(event.node)\(request)?" }
    return "What does \(event.node) decide\(event.count > 0 ? " in turn \(event.count)" : "")\(request)?"
  }

  private func outline(of step: StepID) -> [String] {
    if case .block(let block) = graph[step].verb { return block.steps.flatMap(outline) }
    return [graph[step].verb.waitsForOutside ? "a person is asked" : graph[step].label]
  }

  /// What the design says of an option.
  private func consequence(of option: RunDecision.Option, at site: StepID) -> String {
    func then(_ steps: [StepID]) -> String {
      steps.isEmpty ? "the run goes on" : "then \(enumerated(steps.flatMap(outline), limit: 4))"
    }
    if case .choose(let choose) = graph[site].verb {
      let steps = choose.branches.dropFirst(option.number).first?.steps ?? []
      return steps.isEmpty && choose.loop != nil ? "the loop ends" : then(steps)
    }
    guard case .wait(let wait) = graph[site].verb else { return "" }
    return switch graph.responses(at: site)[option.number] {
    case .answer: "after \(graph.responseTime(at: site).written); \(then(wait.answers[option.number].steps))"
    case .silence: "the time runs out"
    case .late: "it arrives just after the time has run out"
    }
  }
}
