import LabEngine
import Primitives
import ProgressGraph
public import Results
import Text

/// The text of advice: the purpose of each remedy, followed by its edit in parentheses.
extension Advice {
  /// The advice as a `help:` line: it begins in lower case and has no full stop.
  var help: String {
    let reason = obstacle.map { ": \($0.words)" } ?? ""
    guard remedies.isEmpty else {
      let rest = enumerated(remaining.prefix(3).map(\.words) + (remaining.count > 3 ? ["more"] : []))
      let needs = remedies.compactMap(\.needs).withoutRepeats.map { ". In SQL, that needs \($0)" }.joined()
      return changes + needs + (remaining.isEmpty ? "" : ". That leaves \(rest)\(reason)")
    }
    switch obstacle {
    case .noSweep: return obstacle?.words ?? ""
    case .poison, .noUndo, .longOutage: return "no setting fixes this\(reason)"
    case .budget, .unrepeatable, nil:
      let guide = remaining.first.map { "; `headway explain \($0.code.rawValue)` has the usual ones" } ?? ""
      return "no remedy was found for this run\(reason)\(guide)"
    }
  }

  public var sentence: String {
    remedies.isEmpty ? help.capitalizedFirst + "." : "What would help: \(help)."
  }

  /// The remedies as a phrase. Remedies with the same purpose share one clause: `purpose (edit, edit)`.
  private var changes: String {
    let clauses = remedies.grouped(by: \.purpose).map { alike in
      "\(alike[0].purpose) (\(alike.map(\.edit).joined(separator: ", ")))"
    }
    return enumerated(clauses)
  }
}

extension Advice.Symptom {
  fileprivate var words: String { "\(code.rawValue) of `\(clipped(subject))`" }
}

extension Advice.Obstacle {
  var words: String {
    switch self {
    case .poison(let step): "\(step.words) fails on every attempt, until its input or its code is fixed"
    case .noUndo(let step): "\(step.words) has no `undo` that takes it back when a later step fails"
    case .noSweep(let row, let state):
      "add a sweep: a timer that scans `\(clipped(row))` for old rows in `\(clipped(state))`, and repeats their work"
    case .longOutage(let length):
      "an outage of \(length.written) is too long for retries, so keep the work in a queue or a durable node"
    case .budget: "trying every edit would take too long"
    case .unrepeatable: "this run cannot be repeated from its faults and seed, so no edit could be tried"
    }
  }
}

extension StepName {
  fileprivate var words: String { "step `\(clipped(label))` of `\(clipped(handler))`" }
}
