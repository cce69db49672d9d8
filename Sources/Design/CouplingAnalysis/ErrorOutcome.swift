public import Primitives
public import ProgressGraph

/// What becomes of an error that a step has in every attempt, after the step and the blocks around it have handled it.
public enum ErrorOutcome: Equatable, Sendable {
  /// By the `retry` of this step or block, with no deadline.
  case retriedForever(by: StepID)
  /// The step waits for an operator, or for an answer, with no deadline.
  case waiting
  case caught
  case failsHandler

  /// True if the attempts come to an end.
  public var givesUp: Bool { self == .caught || self == .failsHandler }
}

extension Graph {
  public func outcome(of error: ErrorKind, at step: StepID) -> ErrorOutcome {
    var kind = error
    var endless: ErrorOutcome?
    if case .call(let call) = self[step].verb, kind == .timeout, call.timeout == .forever { endless = .waiting }
    for owner in scopes(of: step) {
      // The engine's server ends an attempt at an activity, whatever its steps are waiting for.
      if endless != nil, owner != step, serverTimeout(of: owner)?.finite != nil { (endless, kind) = (nil, .timeout) }
      if endless == nil, retry(of: owner, after: kind) == .forever { endless = .retriedForever(by: owner) }
      if endless == nil, policy(of: owner).exhausted == .pause { endless = .waiting }
      if endless != nil, self[owner].within != nil { (endless, kind) = (nil, .timeout) }
      if endless == nil, hasFallback(for: kind, at: owner) { return .caught }
    }
    return endless ?? .failsHandler
  }

  /// True if the `on_error` of this very call or block takes an error of this kind.
  public func hasFallback(for kind: ErrorKind, at step: StepID) -> Bool {
    let verb = self[step].verb
    return verb.catches.isEmpty ? verb.onError != .fail : verb.catches.contains { $0.error == .kind(kind) }
  }

  /// True if the step can run out of attempts or of time, and does not pause for an operator then.
  public func canGiveUp(at step: StepID) -> Bool { ErrorKind.allCases.contains { outcome(of: $0, at: step).givesUp } }

  /// True if no `on_error` takes one of these errors of the step, whether or not its retries ever end.
  public func lacksFallback(at step: StepID, for kinds: [ErrorKind] = ErrorKind.allCases) -> Bool {
    kinds.contains { kind in
      let outcome = outcome(of: kind, at: step)
      if outcome.givesUp { return outcome == .failsHandler }
      if case .call(let call) = self[step].verb, kind == .timeout, call.timeout == .forever { return false }
      return !catchers(of: step).contains { hasFallback(for: kind, at: $0) }
    }
  }

  /// True if the handler can fail, or be replaced, while the request of this call is still in flight.
  public func canAbandonCall(at step: StepID) -> Bool {
    guard case .call(let call) = self[step].verb, call.isAwaited else { return false }
    return outcome(of: .timeout, at: step) == .failsHandler || self[self[self[step].handler].node].busy == .replace
  }

  /// True if the step or a block around it has an `on_error`, and each of these ends in a `fail`.
  func fallsBackToFailure(at step: StepID) -> Bool {
    let catchers = catchers(of: step)
    return !catchers.isEmpty
      && catchers.allSatisfy { catcher in
        let fallbacks = blocks(of: catcher).filter { $0.kind == .fallback }.map { inliningPlainBlocks($0.steps) }
        return !fallbacks.isEmpty
          && fallbacks.allSatisfy { $0.contains { self[$0].verb.endsHandler && !self[$0].verb.isStop } }
      }
  }

  func givesUpDuringOutage(at step: StepID) -> Bool { outcome(of: .refused, at: step).givesUp }
}
