import Text

/// A way in which an edited design does something else than the original, although nothing has failed.
public enum BehaviorChange: Hashable, Codable, Sendable {
  /// An effect happens less often. `shared` has the fields that the requests had in common.
  case dropsWork(effect: String, shared: [String])
  /// An effect happens more often.
  case addsWork(effect: String)
  /// Work is parked, or never ends.
  case parksWork
  /// A request that went well gets an error.
  case failsWork(caller: String)
  /// `before` and `after` are noun phrases, such as "the error `SoldOut`".
  case changesAnswer(caller: String, before: String, after: String)
  /// Runs of the original reach these steps, and no run of the edited design does.
  case disablesSteps([StepName])
  /// The runs that compare the two designs did not end within their limit.
  case notCompared

  /// True if such an edit is never offered. The others are offered last, with their `sentence`.
  public var rulesOut: Bool {
    switch self {
    case .dropsWork, .addsWork, .parksWork, .failsWork, .notCompared: true
    case .changesAnswer, .disablesSteps: false
    }
  }

  /// The change as a clause that can stand alone.
  public var sentence: String {
    switch self {
    case .dropsWork(let effect, let shared):
      let fields = Text.enumerated(shared.map { "`\($0)`" })
      return "`\(effect)` is skipped " + (shared.isEmpty ? "without a fault" : "for requests with the same \(fields)")
    case .addsWork(let effect): return "`\(effect)` happens more often without a fault"
    case .parksWork: return "work is parked or never ends, without a fault"
    case .failsWork(let caller): return "`\(caller)` gets an error without a fault"
    case .changesAnswer(let caller, let before, let after): return "`\(caller)` gets \(after) in place of \(before)"
    case .disablesSteps(let steps):
      let names = Text.enumerated(steps.map { "`\($0.label)` of `\($0.handler)`" }, limit: 3)
      return "the runs tried no longer reach \(names)"
    case .notCompared: return "a run without faults is too long to show that the same work is done"
    }
  }
}
