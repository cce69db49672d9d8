import Primitives

/// Outputs as values, for code that scripts or inspects a machine. Too slow for a run.
extension Outbox {
  /// In order.
  public var outputs: [Output<M>] { entries.indices.map { output(entries[$0]) } }

  public mutating func append(_ output: Output<M>) {
    switch output {
    case .send(let message, let peer): send(message, to: peer)
    case .sendAhead(let message, let peer): sendAhead(message, to: peer)
    case .arm(let timer, let range, let purpose): arm(timer, after: range, purpose: purpose)
    case .armDurably(let timer, let range, let purpose): armDurably(timer, after: range, purpose: purpose)
    case .disarm(let timer): disarm(timer)
    case .choose(let token, let weights): choose(token, weights: weights)
    case .persist(let write): persist(write)
    case .commit(let write): commit(write)
    case .observe(let observation): observe(observation)
    }
  }

  public mutating func observe(_ observation: Observation) {
    switch observation {
    case .work(let observation): observe(observation)
    case .load(let observation): observe(observation)
    case .log(let observation): observe(observation)
    }
  }

  private func output(_ entry: OutboxEntry) -> Output<M> {
    let at = entry.position
    return switch entry.kind {
    case .send: .send(messages[at], to: entry.peer)
    case .sendAhead: .sendAhead(messages[at], to: entry.peer)
    case .arm: .arm(timers[at].timer, after: timers[at].range, purpose: timers[at].purpose)
    case .armDurably: .armDurably(timers[at].timer, after: timers[at].range, purpose: timers[at].purpose)
    case .disarm: .disarm(timers[at].timer)
    case .choose: .choose(choices[at].token, weights: choices[at].weights)
    case .persist: .persist(writes[at])
    case .commit: .commit(writes[at])
    case .work: .observe(.work(work[at].observation))
    case .load: .observe(.load(load[at].observation))
    case .log: .observe(.log(log[at]))
    }
  }
}
