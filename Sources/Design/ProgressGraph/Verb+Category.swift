/// The classes of verbs. Code that needs no details of a verb asks these, so that a new verb is classified once.
extension Verb {
  public enum Category: Sendable {
    /// It changes nothing.
    case query
    /// It changes the node's database or the outside world.
    case effect
    /// It puts a record on a channel.
    case message
    case call, signal, wait, checkpoint, reply
    /// It ends the handler.
    case exit
    /// It only runs the steps in its blocks.
    case group
  }

  public var category: Category {
    switch self {
    case .compute, .read: .query
    case .write, .effect: .effect
    case .send, .publish: .message
    case .call: .call
    case .signal: .signal
    case .wait: .wait
    case .checkpoint: .checkpoint
    case .reply: .reply
    case .fail, .stop: .exit
    case .transaction, .block, .choose, .parallel, .each: .group
    }
  }

  public var isGroup: Bool { category == .group }
  public var endsHandler: Bool { category == .exit }
  public var isEffectOrMessage: Bool { category == .effect || category == .message }
  public var isStop: Bool { if case .stop = self { true } else { false } }
  public var isTransaction: Bool { if case .transaction = self { true } else { false } }

  /// True if the step itself changes something, in its node or elsewhere.
  public var hasSideEffect: Bool { isEffectOrMessage || category == .call || category == .signal }

  /// True if the step can be part of its node's own commit, or changes nothing.
  public var fitsTransaction: Bool {
    if case .write = self { true } else { category == .message || category == .query || isStop }
  }

  /// True for a fan-out, whose blocks are strands.
  public var forks: Bool { join != nil }

  /// How many strands a fan-out waits for; nil for any other verb.
  public var join: Join? {
    if case .parallel(_, let join) = self { return join }
    return if case .each(_, _, let join) = self { join } else { nil }
  }

  /// How often the step can run one of its blocks: the count of `each`, or the turns of a loop. Nil for other steps.
  public var iterations: Int? {
    if case .each(let count, _, _) = self { return count }
    return if case .choose(let choose) = self { choose.loop } else { nil }
  }

  /// True for a group that is done only when all of its blocks are.
  public var runsAllBlocks: Bool { isTransaction || join == .all || isBlock && onError == .fail }
}
