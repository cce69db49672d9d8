public import Primitives

/// The targets and keys of a step; each is nil for a verb that has none.
extension Verb {
  public var callee: HandlerID? {
    if case .call(let call) = self { call.handler } else { nil }
  }

  /// As `callee`, but not the handler of a background task.
  public var remoteCallee: HandlerID? { startsTask ? nil : callee }

  /// The table that the step reads.
  var table: ChannelID? {
    if case .read(_, let table, _) = self { table } else { nil }
  }

  /// The channel that the step sends or publishes to.
  public var output: ChannelID? {
    switch self {
    case .send(let send): send.channel
    case .publish(let publish): publish.channel
    case .compute, .call, .write, .read, .effect, .transaction, .block, .checkpoint, .wait, .choose, .parallel, .each,
      .signal,
      .reply, .fail, .stop:
      nil
    }
  }

  /// True for a `send` or `publish` with `await: false`.
  public var isUnconfirmed: Bool {
    if case .send(let send) = self { return !send.isAwaited }
    return if case .publish(let publish) = self { !publish.isAwaited } else { false }
  }

  /// The event that the step sends or publishes.
  public var event: NameID? {
    if case .send(let send) = self { return send.event }
    return if case .publish(let publish) = self { publish.event } else { nil }
  }

  /// The name of the step's write or effect; nil for messages and calls.
  public var ownEffect: NameID? {
    switch self {
    case .write(let name, _, _), .effect(let name, _): name
    case .compute, .call, .send, .publish, .read, .transaction, .block, .checkpoint, .wait, .choose, .parallel, .each,
      .signal,
      .reply, .fail, .stop:
      nil
    }
  }

  /// The step's idempotency key, or a message's ordering key. It is set on the step or inherited from its channel.
  public var key: NameID? {
    switch self {
    case .call(let call): call.key
    case .send(let send): send.key
    case .publish(let publish): publish.key
    case .write(_, let key, _), .effect(_, let key), .signal(_, let key): key
    case .compute, .read, .transaction, .block, .checkpoint, .wait, .choose, .parallel, .each, .reply, .fail, .stop: nil
    }
  }

  public var version: NameID? {
    if case .write(_, _, let version) = self { version } else { nil }
  }

  /// The field that deduplicates the step: its version, else its key. Nil for a message, whose key only sets the order.
  public var identity: NameID? { output == nil ? version ?? key : nil }
}
