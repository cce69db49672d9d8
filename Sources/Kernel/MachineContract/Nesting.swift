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

extension Output {
  /// Converts an output of a nested machine into an output of the machine that encloses it.
  @inlinable @inline(__always)
  public consuming func map<Outer: Machine>(
    message: (M.Message) -> Outer.Message, timer: (M.Timer) -> Outer.Timer, write: (M.Write) -> Outer.Write
  ) -> Output<Outer> {
    switch consume self {
    case .send(let content, let receiver): .send(message(content), to: receiver)
    case .sendAhead(let content, let receiver): .sendAhead(message(content), to: receiver)
    case .arm(let name, let range, let purpose): .arm(timer(name), after: range, purpose: purpose)
    case .armDurably(let name, let range, let purpose): .armDurably(timer(name), after: range, purpose: purpose)
    case .disarm(let name): .disarm(timer(name))
    case .choose(let token, let weights): .choose(timer(token), weights: weights)
    case .persist(let record): .persist(write(record))
    case .commit(let record): .commit(write(record))
    case .observe(let observation): .observe(observation)
    }
  }
}
