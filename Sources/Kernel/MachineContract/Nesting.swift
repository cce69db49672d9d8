import Primitives

// Conversions for a machine that steps a nested machine. All are inlined where both types are known, because generic
// code would copy every message through run-time type lookups.

extension Input {
  /// Converts an input of the enclosing machine into an input of the machine nested in it.
  @inlinable @inline(__always)
  public func map<Inner: Machine>(
    message: (M.Message) -> Inner.Message, timer: (M.Timer) -> Inner.Timer, write: (M.Write) -> Inner.Write,
    operation: (M.Operation) -> Inner.Operation
  ) -> Input<Inner> {
    switch self {
    case .start(let incarnation): .start(incarnation: incarnation)
    case .message(let content, let sender): .message(message(content), from: sender)
    case .timer(let name): .timer(timer(name))
    case .persisted(let record): .persisted(write(record))
    case .chosen(let token, let option): .chosen(timer(token), option: option)
    case .invoke(let request): .invoke(operation(request))
    }
  }
}

/// The reusable outbox of a nested machine, kept in the workspace of the enclosing one. It is empty between steps.
public final class NestedOutbox<M: Machine> {
  public var outbox = Outbox<M>()

  public init() {}
}

extension Outbox {
  /// Moves the outputs of a nested machine to this outbox.
  @inline(__always)
  public mutating func take<Inner: Machine>(
    from inner: inout Outbox<Inner>, withObservations: Bool = true, message: (Inner.Message) -> M.Message,
    timer: (Inner.Timer) -> M.Timer, write: (Inner.Write) -> M.Write
  ) {
    for index in inner.entries.indices {
      let entry = inner.entries[index]
      switch entry.kind {
      case .send, .sendAhead: enter(entry.kind, messages.append(message(inner.messages.removeFirst())), entry.peer)
      case .arm, .armDurably, .disarm:
        let asked = inner.timers[entry.position]
        let request = TimerRequest<M>(timer: timer(asked.timer), range: asked.range, purpose: asked.purpose)
        enter(entry.kind, timers.append(request))
      case .choose:
        let choice = inner.choices.removeFirst()
        choose(timer(choice.token), weights: choice.weights)
      case .persist, .commit: enter(entry.kind, writes.append(write(inner.writes.removeFirst())))
      case .work: if withObservations { observe(inner.work[entry.position].observation) }
      case .load: if withObservations { observe(inner.load[entry.position].observation) }
      case .log: if withObservations { observe(inner.log[entry.position]) }
      }
    }
    inner.reset()
  }
}
