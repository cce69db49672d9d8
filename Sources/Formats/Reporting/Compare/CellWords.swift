import Checking
import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// A list of names that, like the other forms in this file, is short enough for a cell of a `FactTable`.
func cellNames(_ names: [String], limit: Int = 3) -> String {
  let all = names.withoutRepeats.map { clipped($0, to: 30) }
  return all.count <= limit ? enumerated(all) : enumerated(all.prefix(limit - 1) + ["\(all.count - limit + 1) more"])
}

/// True if two cells differ at most in the order of their phrases.
func haveSamePhrases(_ one: String, _ other: String) -> Bool {
  one.split(separator: "; ").sorted() == other.split(separator: "; ").sorted()
}

extension [FailureID] {
  /// One phrase for each kind of damage, however many subjects have it. A cell has no room for `DamageWords`.
  var phrases: [String] {
    grouped(by: \.code).map { group in
      let names = cellNames(group.map(\.subject))
      return switch group[0].code {
      case .dup: "\(names) twice"
      case .ooo: "\(names) out of order"
      case .stale: "\(names) on stale data"
      case .state: "\(names) inconsistent"
      case .overload: "\(names) overloaded"
      case .lost: "work lost"
      case .stuck: "work stuck"
      case .parked: "work parked"
      case .partial, .saga: "work half done"
      case .orphan: "done despite an error"
      case .diverge: "both sides of a decision"
      }
    }.withoutRepeats
  }
}

extension GraphReport {
  /// What runs break, and the errors that no run shows.
  func problemPhrases(adding harms: [FailureID] = []) -> [String] {
    func failures(of problem: Problem) -> [FailureID] {
      problem.witness.map { [$0.violation.failure] } ?? problem.scenario?.failures ?? []
    }
    func isPoisoned(_ problem: Problem) -> Bool { problem.run?.faults.contains(where: \.isPoison) == true }
    let others = provenProblems.filter { failures(of: $0).isEmpty }
    let usual = (provenProblems.filter { !isPoisoned($0) }.flatMap(failures) + harms).phrases
    let poisoned = provenProblems.filter(isPoisoned).flatMap(failures).phrases.filter { !usual.contains($0) }
    return usual + (poisoned.isEmpty ? [] : ["if a step keeps failing: " + poisoned.joined(separator: ", ")])
      + (others.isEmpty ? [] : [enumerated(others.map(\.headline).withoutRepeats, limit: 1).unquoted])
  }

  /// False if the check left out runs or parts, so that finding nothing proves nothing.
  var isWhole: Bool { !isOpen && blindSpots.isEmpty && search?.isComplete == true }
}

extension RequestReport {
  /// `undone, after web was told ok`, without the terms that need the manual.
  var cellWords: String {
    let caller = caller.map { clipped($0, to: 30) }
    guard let caller, result != .done || told != .ok else { return fate }
    guard told != .ok else { return "\(fate), \(caller) was told ok" }
    let answer = "\(caller) gets \(told == .error ? "an error" : "no answer")"
    return result == .refused ? answer : "\(fate), \(answer)"
  }

  var fate: String {
    guard circumstance != .expired else { return "message expires" }
    return switch result {
    case .done, .refused, .undone, .lost: "work \(result.rawValue)"
    case .failed: "work given up"
    case .parked: channel == nil ? "work paused" : "dead letter"
    case .waiting: "work blocked"
    case .partial: circumstance == .fellBack ? "a step is skipped" : "work half done"
    }
  }
}

extension OperatedPart {
  func words(count: Int) -> String {
    switch self {
    case .services: counted(count, "service")
    case .streamJobs: counted(count, "stream job")
    case .workflowJournals: counted(count, "workflow")
    case .queues: counted(count, "queue")
    case .topics: counted(count, "topic")
    case .deadLetterQueues: counted(count, "DLQ")
    case .tables: counted(count, "table")
    case .outboxes: counted(count, "outbox", "outboxes")
    case .timers: counted(count, "timer")
    case .locks: counted(count, "lock")
    case .keyStores: counted(count, "dedup store")
    case .undoSteps: counted(count, "undo")
    }
  }

  static func cell(_ count: (OperatedPart) -> Int) -> FactTable.Cell {
    let parts = allCases.filter { count($0) > 0 }.map { $0.words(count: count($0)) }
    return FactTable.Cell(parts.isEmpty ? "nothing" : parts.joined(separator: ", "))
  }
}
