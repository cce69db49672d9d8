public import Primitives

/// A `do` step: steps that share a condition, error handling, retries or a deadline.
public struct BlockStep: Hashable, Sendable {
  public var steps: [StepID]
  /// Nil without `retry`. With it the block is an activity: the unit that is repeated, and that a journal records.
  public var policy: RetryPolicy?
  /// The limit for one attempt at an activity, where the engine's server times attempts.
  public var timeout = SimDuration.forever
  public var onError = ErrorPolicy.fail
  /// As `Call.catches`.
  public var catches: [Catch] = []
  /// True for an activity that runs from its top again after each wait for a signal (`resume: checkpoint`).
  public var restartsAfterWait = false

  public init(steps: [StepID]) { self.steps = steps }
}

extension Verb {
  public var isBlock: Bool { if case .block = self { true } else { false } }

  /// True for a block with `retry`.
  public var isActivity: Bool { if case .block(let block) = self { block.policy != nil } else { false } }

  /// True for a `do` with `await: false`.
  public var startsTask: Bool { if case .call(let call) = self { call.isLocal } else { false } }

  /// Of a call or a block. Every other step fails.
  public var onError: ErrorPolicy {
    if case .call(let call) = self { return call.onError }
    return if case .block(let block) = self { block.onError } else { .fail }
  }

  public var catches: [Catch] {
    if case .call(let call) = self { return call.catches }
    return if case .block(let block) = self { block.catches } else { [] }
  }
}

extension Step {
  /// True for a block with at most a `when`. A run has no event for it, only for its steps.
  public var isPlainBlock: Bool { verb.isBlock && !verb.isActivity && verb.onError == .fail && within == nil }
}

extension Graph {
  /// The step under which the file has the steps of a scan or a background task; nil for any other handler.
  public func step(containing handler: HandlerID) -> StepID? {
    guard self[handler].isBackgroundTask else { return scan(of: handler) }
    return steps.firstIndex { $0.verb.callee == handler }.map { StepID($0) }
  }

  /// The handler itself, or the one in which the file has it.
  public func writtenHandler(of handler: HandlerID) -> HandlerID {
    step(containing: handler).map { writtenHandler(of: self[$0].handler) } ?? handler
  }

  /// The `do` steps whose body runs this step, innermost first. An `undo` runs outside the blocks around its owner.
  public func bodies(around step: StepID) -> [StepID] {
    guard let parent = self[step].parent, self[parent].undo != step else { return [] }
    guard case .block(let block) = self[parent].verb, block.steps.contains(step) else { return bodies(around: parent) }
    return [parent] + bodies(around: parent)
  }

  /// The step itself, and then the bodies around it: all whose `retry`, `within` and `on_error` apply to it.
  public func scopes(of step: StepID) -> [StepID] { [step] + bodies(around: step) }

  /// The innermost block whose `retry` repeats this step.
  public func activity(around step: StepID) -> StepID? { bodies(around: step).first { self[$0].verb.isActivity } }

  /// The scopes of the step that have an `on_error`, innermost first.
  public func catchers(of step: StepID) -> [StepID] { scopes(of: step).filter { self[$0].verb.onError != .fail } }
}
