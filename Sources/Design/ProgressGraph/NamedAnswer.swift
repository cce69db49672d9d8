public import Primitives

/// A reply or a signal, with the steps that follow it.
public struct NamedAnswer: Hashable, Sendable {
  /// The reply of a handler that ends without a `reply`.
  public static let implicitReply = "ok"

  public var name: NameID
  public var steps: [StepID]

  public init(_ name: NameID, steps: [StepID] = []) { (self.name, self.steps) = (name, steps) }
}

/// What the person at a wait `from: outside` does.
public enum OutsideResponse: Hashable, Sendable {
  case answer(NameID)
  case silence
  /// It arrives just after the timeout.
  case late(NameID)
}

extension Verb {
  /// The branches of a call's `is`, or the arms of a wait.
  public var arms: [NamedAnswer] {
    if case .call(let call) = self { return call.answers }
    return if case .wait(let wait) = self { wait.arms } else { [] }
  }

  /// The signals of which a wait takes one; empty for every other step.
  public var awaitedSignals: [NameID] { if case .wait(let wait) = self { wait.signals } else { [] } }

  public var waitsForOutside: Bool { if case .wait(let wait) = self { wait.isFromOutside } else { false } }

  /// True if work gets past this step only through the end of one of its blocks. An ignored error skips the rest of a
  /// block, and a loop can end before its first turn.
  public var alwaysRunsABlock: Bool { isGroup && !forks && iterations == nil && onError != .ignore }

  /// True if the design leaves the step's outcome open, so that a search tries each option.
  public var isDecision: Bool { if case .choose = self { true } else { waitsForOutside } }
}

extension Graph {
  /// The options of a wait `from: outside`, its answers first; empty for every other step.
  public func responses(at step: StepID) -> [OutsideResponse] {
    guard case .wait(let wait) = self[step].verb, wait.isFromOutside else { return [] }
    let answers = wait.signals.map(OutsideResponse.answer)
    guard timeLimit(ofWait: step) != nil else { return answers }
    return answers + [.silence] + wait.signals.map(OutsideResponse.late)
  }

  /// The options of a decision, as reports and the lab name them. The end of a loop is not among them.
  public func optionNames(at step: StepID) -> [String] {
    if case .choose(let choose) = self[step].verb { return choose.branches.map(\.name) }
    return responses(at: step).map { response in
      switch response {
      case .answer(let name): self[name]
      case .silence: "no answer"
      case .late(let name): "\(self[name]) too late"
      }
    }
  }

  /// The options of a decision as a scenario or `--choose` names them, each in one word: `no_answer`.
  public func choosableNames(at step: StepID) -> [String] {
    optionNames(at: step).map { $0.split(separator: " ").joined(separator: "_") }
  }

  /// Those of all decisions, in the order of the file.
  public var choosableNames: [String] { stepIDs.flatMap(choosableNames(at:)).withoutRepeats }

  /// The shortest of a wait's timeout and the deadlines of the blocks around it.
  public func timeLimit(ofWait step: StepID) -> SimDuration? {
    guard case .wait(let wait) = self[step].verb else { return nil }
    return ([wait.timeout] + bodies(around: step).map { self[$0].within }).compactMap(\.self).min()
  }

  /// How long the person at a wait takes. The default leaves time for later waits under the same deadline.
  public func responseTime(at step: StepID) -> SimDuration {
    if case .wait(let wait) = self[step].verb, let takes = wait.takes { return takes }
    let share = timeLimit(ofWait: step).map { SimDuration(microseconds: $0.microseconds / 10) }
    return min(.hours(1), share ?? .forever)
  }
}

extension Graph {
  /// The replies that a call to this handler can get.
  public func replyNames(of handler: HandlerID) -> [String] {
    handlersSharingReplies(with: handler).flatMap { replier -> [String] in
      let paths = pathsWithoutReply(through: self[replier].steps)
      return writtenReplies(in: self[replier].steps) + (paths.goOn || paths.stop ? [NamedAnswer.implicitReply] : [])
    }.withoutRepeats
  }

  /// A request that joins an open run gets that run's reply, whichever handler it is in.
  public func handlersSharingReplies(with handler: HandlerID) -> [HandlerID] {
    let node = self[handler].node
    return self[node].busy == .join ? self[node].handlers : [handler]
  }

  private func writtenReplies(in steps: [StepID]) -> [String] {
    steps.flatMap { id -> [String] in
      if case .reply(let name) = self[id].verb { return [self[name]] }
      return blocks(of: id).flatMap { writtenReplies(in: $0.steps) }
    }
  }

  /// Whether a path without a `reply` may reach the end of these steps, or a `stop`. In doubt, it may.
  private func pathsWithoutReply(through steps: [StepID]) -> (goOn: Bool, stop: Bool) {
    var stop = false
    for id in steps {
      let verb = self[id].verb
      let inner = inlineBlocks(of: id).map { pathsWithoutReply(through: $0.steps) }
      stop = stop || verb.isStop || inner.contains(where: \.stop)
      let endsPath =
        verb.category == .reply || verb.endsHandler || verb.alwaysRunsABlock && !inner.contains(where: \.goOn)
      if endsPath, self[id].when == nil { return (false, stop) }
    }
    return (true, stop)
  }
}
