import LabEngine
import ProgressGraph
import Results
import Stepping
import Tracing

/// Explains why an attempt does not meet the goal, from the goal's own conditions.
extension LessonPlay {
  /// What the learner's attempt lacks; nil before an attempt is complete. An attempt is a run of the learner's own,
  /// followed to its end, or a check that the goal asks for.
  public func nearMiss(in practice: Practice) -> String? {
    guard stage == .open, verdict == nil, let goal = step.goal else { return nil }
    let conditions = if case .all(let terms) = goal.term { terms } else { [goal.term] }
    let session = practice.session
    let hasRun = session.point.branch != start.branch && session.moment.step >= session.history.tip
    let hasChecked =
      practice.check != nil && practice.viewed.contains(.check) && conditions.contains(.measure(.checked, []))
    guard hasRun || hasChecked, let unmet = conditions.first(where: { !practice.value(of: $0).isTrue }) else {
      return nil
    }
    if step.edit != nil, Array(practice.design.text.utf8) == lesson.designs.first?.bytes {
      return "Not yet: the design does not have the edit."
    }
    // The learner has yet to open a run of the check.
    if !hasRun, case .comparison(.measure(.seen, _), _, _) = unmet { return nil }
    return "Not yet: \(practice.shortfall(of: unmet) ?? "this run does not show what the task asks for")."
  }
}

extension Practice {
  /// - Parameter condition: is false.
  fileprivate func shortfall(of condition: Expression.Term) -> String? {
    if case .measure(let measure, let arguments) = condition {
      return shortfall(of: measure, arguments, is: 0, wanted: "at least 1")
    }
    guard case .comparison(let term, let relation, .number(let limit)) = condition,
      case .measure(let measure, let arguments) = term, let count = value(of: term).number.flatMap(Int.init(exactly:)),
      let limit = Int(exactly: limit)
    else { return nil }
    let (bound, isTooMuch) =
      switch relation {
      case .equal: ("", count > limit)
      case .different: ("other than ", false)
      case .atMost: ("at most ", true)
      case .less: ("fewer than ", true)
      case .atLeast: ("at least ", false)
      case .more: ("more than ", false)
      }
    return shortfall(of: measure, arguments, is: count, wanted: "\(bound)\(limit)", isTooMuch: isTooMuch)
  }

  private func shortfall(
    of measure: Measure, _ arguments: [String], is count: Int, wanted: String, isTooMuch: Bool = false
  ) -> String? {
    let first = arguments.first ?? ""
    let place = arguments.dropFirst().first.map { " at `\($0)`" } ?? ""
    let problem = (first == "any" ? "failure" : "`\(first)`") + place
    switch measure {
    case .struck where count == 0:
      let injected = session.injectedFaults.map { "`\($0.text)`" }
      let has = injected.isEmpty ? "no fault" : injected.prefix(3).joined(separator: " and ")
      return "this run has \(has), and the task needs a \(first == "any" ? "" : "`\(first)` ")fault\(place)"
    case .seen where isTooMuch: return "this run still has a \(problem)"
    case .seen where count == 0: return "this run shows no \(problem), which the task is looking for"
    case .times: return "the count of `\(first)` is \(count) in this run, and the task needs \(wanted)"
    case .decided: return "the count of the answer `\(first)` is \(count) in this run, and the task needs \(wanted)"
    case .lint where isTooMuch: return "the design still has the finding \(problem)"
    case .found where isTooMuch: return "the check still finds a \(problem)"
    case .lost: return "this run loses no acknowledged entry"
    case .checked: return "the check of this design has not run"
    case .ended: return "this run is not at its end"
    case .selected: return "`\(first)` is not selected"
    case .viewed: return "you have not opened the view `\(first)`"
    case .struck, .seen, .lint, .found, .step, .tip, .branches, .metric, .trigger, .kind, .committed, .copies, .log,
      .bench, .chain:
      return nil
    }
  }
}
