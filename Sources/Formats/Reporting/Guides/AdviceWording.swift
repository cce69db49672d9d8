import LabEngine
import Primitives
import ProgressGraph
import Remedies
public import Results
import Text

/// The text of advice: the pattern or purpose of each remedy, followed by its edit in parentheses.
extension Advice {
  /// True if its edits end the failure and its findings. A consequence may have other causes.
  package var isComplete: Bool { !remedies.isEmpty && remaining.isEmpty && remainingFindings.isEmpty }

  package var names: String { remedies.inOrderOfTitle.map(\.name).withoutRepeats.joined(separator: "; ") }

  package var notes: RemedyNotes {
    let errors = refusals == 0 ? nil : ["in this run, \(counted(refusals, "more request")) would get an error"]
    return RemedyNotes(remedies, changing: behaviorChanges, measured: errors)
  }

  /// It begins in lower case and has no full stop.
  package var help: String {
    guard !remedies.isEmpty else { return "no edit was found\(reason)" }
    let caveat = coversEveryFault ? [] : ["Other faults were not tried"]
    return ([changes()] + notes.sentences + shortfalls + caveat).asProse
  }

  /// What the edits do not end, as sentences without full stops.
  package var shortfalls: [String] {
    (remaining.isEmpty ? [] : ["That leaves \(enumerated(remaining.map(\.words), limit: 4))\(reason)"])
      + remainingConsequences.map { "\($0.words) can still happen" }
      + remainingFindings.map { "The rule \($0) still objects" }
  }

  private var reason: String { obstacle.map { ": \($0.words)" } ?? "" }

  public var sentence: String {
    guard remedies.isEmpty else { return "What would help in this run: \(help)".withFullStop }
    // That obstacle names the only remedy.
    if case .poison = obstacle { return help.capitalizedFirst.withFullStop }
    let usual = remaining.prefix(1).map { "The usual remedy: \(UsualRemedy(for: nil, against: $0.code).sentence)" }
    return ([help.capitalizedFirst] + usual).asProse.withFullStop
  }

  /// The remedies as a phrase. Those with the same name share one clause: `name (edit, edit)`.
  package func changes() -> String {
    let groups = remedies.inOrderOfTitle.grouped(by: \.name)
    return enumerated(groups.map { "\($0[0].name) (\($0.map(\.edit).joined(separator: ", ")))" })
  }
}

extension UsualRemedy {
  /// Its words, and where to read more.
  var sentence: String { "\(words) (\(lookUp))" }

  /// For a reader who has other advice already.
  var reminder: String { "For the usual remedy, \(lookUp)" }

  private var lookUp: String {
    "see " + patterns.map { "`headway explain \($0.contains(" ") ? "'\($0)'" : $0)`" }.joined(separator: " and ")
  }
}

extension String {
  /// A question has its mark already.
  package var withFullStop: String { hasSuffix("?") ? self : self + "." }
}

extension [String] {
  /// These sentences, with a full stop after each but the last.
  package var asProse: String { (dropLast().map(\.withFullStop) + suffix(1)).joined(separator: " ") }
}

extension Advice.Remedy {
  /// Its pattern, or else its purpose.
  fileprivate var name: String { pattern ?? purpose }
}

extension FailureID {
  var words: String { "\(code.rawValue) of `\(clipped(subject))`" }
}

extension Advice.Obstacle {
  package var words: String {
    switch self {
    case .poison(let step): "\(step.words) fails on every attempt, until its input or its code is fixed"
    case .noUndo(let step): "\(step.words) has no `undo` that takes it back when a later step fails"
    case .noSweep(let row, let state):
      "no timer looks for `\(clipped(row))` rows that stay in `\(clipped(state))`"
    case .longOutage(let length):
      "an outage of \(length.written) is too long for retries, and nothing stores the work"
    case .harm(let failure): "those that end it add \(failure.words), and `headway fix` tries more"
    case .finding(let code): "those that end it add a finding \(code), and `headway fix` tries more"
    case .behavior(let change): "with the edits that end it, \(change.sentence)"
    case .budget: "the search was cut short, and `headway fix` tries more"
    case .unrepeatable: "this run cannot be repeated from its faults and seed, so no edit could be tried"
    }
  }
}

extension StepName {
  fileprivate var words: String { "step `\(clipped(label))` of `\(clipped(handler))`" }
}
