import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph

/// The tries of steps. A write, effect or send counts as successful only once the engine tells that it took effect.
extension AttemptRecorder {
  mutating func begin(_ site: Site, in attempt: Int) {
    let verb = graph[site.step].verb
    states[attempt]?.tries[site] = nil
    if verb.callee != nil { queue(attempt, for: .working, site) }
    if isTransactional(site), graph[site.work.node].kind != .stream {
      let transaction = transaction(around: site)
      states[attempt]?.transactions[transaction, default: []] += verb.output == nil ? [] : [site]
      if verb.output != nil { return }
    }
    if verb.isLocalOrMessage { openTry(site, in: attempt) }
  }

  @discardableResult
  private mutating func openTry(_ site: Site, in attempt: Int) -> Int {
    let entry = open(.step(site.step), in: site.work.items, below: attempt)
    states[attempt]?.tries[site] = entry
    let verb = graph[site.step].verb
    if verb.output != nil || verb.ownEffect != nil { unapplied[site, default: []].append(entry) }
    return entry
  }

  mutating func perform(_ site: Site, in attempt: Int) {
    let verb = graph[site.step].verb
    queue(attempt, for: .recording, site)
    if case .transaction = verb { return commit(site, in: attempt) }
    guard let entry = states[attempt]?.tries.removeValue(forKey: site), entries[entry].outcome == .unfinished else {
      return
    }
    entries[entry].appliedAt = now.step
    let isStream = graph[site.work.node].kind == .stream
    if verb.ownEffect != nil {
      // Outside a transaction, only a condition keeps a write from being applied at once.
      return close(entry, as: isStream || isTransactional(site) ? .discarded : .failed)
    }
    guard verb.output != nil else { return close(entry, as: .succeeded) }
    if isStream, graph[site.work.node].guarantee != .atLeastOnce { return close(entry, as: .discarded) }
    // The broker has recognised the message, and confirmed it without storing it again.
    entries[entry].message = messages.latest[site]
    close(entry, as: .succeeded)
  }

  mutating func endTry(of step: StepID, _ work: WorkUnit, as outcome: RunAttempts.Outcome, on machine: MachineID) {
    within(work, at: step, on: machine) { recorder, attempt in
      guard let entry = recorder.states[attempt]?.tries.removeValue(forKey: Site(work: work, step: step)) else {
        return
      }
      recorder.close(entry, as: outcome)
    }
  }

  /// A worker that keeps the attempts itself does not announce the next try, which therefore includes the backoff.
  mutating func retry(_ site: Site, number: Int, in attempt: Int) {
    if let entry = states[attempt]?.tries.removeValue(forKey: site) { close(entry, as: .failed) }
    guard graph[site.step].verb.isLocalOrMessage, graph.serverTimeout(of: site.step) == nil,
      graph[site.step].verb.output == nil || !isTransactional(site)
    else { return }
    let entry = openTry(site, in: attempt)
    entries[entry].number = number
  }

  private mutating func queue(_ attempt: Int, for stage: Turn.Stage, _ site: Site) {
    if graph[site.work.node].work == .durable { turns[Turn(stage: stage, site: site), default: []].append(attempt) }
  }

  /// One message can start two durable runs. Their journal and their workers serve them in order.
  mutating func takeTurn(_ stage: Turn.Stage, _ site: Site) {
    let turn = Turn(stage: stage, site: site)
    let waiting = (turns.removeValue(forKey: turn) ?? []).filter { entries[$0].outcome != .crashed }
    guard let next = waiting.first(where: { $0 == acting }) ?? waiting.first else { return }
    acting = next
    if waiting.count > 1 { turns[turn] = waiting.filter { $0 != next } }
  }

  // MARK: Calls

  mutating func call(_ site: Site, _ request: UInt64, number: Int, in attempt: Int) {
    // A reliable call is repeated until the engine confirms it, which is no new try.
    guard states[attempt]?.tries[site] == nil, case .call(let call) = graph[site.step].verb else { return }
    let entry = openTry(site, in: attempt)
    entries[entry].number = number
    calls[request, default: []].append(entry)
    if !call.isAwaited, call.isReliable { close(entry, as: .succeeded) }
  }

  /// A reply names no attempt, and one reply can end the tries of several.
  mutating func answer(
    _ request: UInt64, of step: StepID, _ work: WorkUnit, as outcome: RunAttempts.Outcome, on machine: MachineID
  ) {
    let waiting = (calls[request] ?? []).suffix(Self.mostOverlapping).map { entries[$0] }.filter {
      $0.outcome == .unfinished && $0.machine == machine && $0.root == work.root
    }
    if let first = waiting.first, !waiting.contains(where: { $0.parent == acting }) { acting = first.parent }
    endTry(of: step, work, as: outcome, on: machine)
  }

  /// The try whose request has arrived. Tries in different attempts can have the same id and number.
  mutating func caller(of work: WorkUnit, number: Int) -> Int? {
    let tries = (calls[work.trigger] ?? []).suffix(Self.mostOverlapping).filter {
      entries[$0].root == work.root && entries[$0].outcome != .discarded
    }
    let fitting = tries.filter { entries[$0].number == number && !received.contains($0) }
    let found =
      fitting.first { entries[$0].outcome == .unfinished } ?? fitting.last
      ?? tries.last { entries[$0].number == number } ?? tries.last(where: received.contains) ?? tries.last
    if let found { received.insert(found) }
    return found
  }

  // MARK: Effects and transactions

  mutating func apply(_ step: StepID, _ work: WorkUnit, as outcome: RunAttempts.Outcome, on machine: MachineID) {
    guard graph[step].handler == work.handler, let attempt = attempt(at: work, step: step, on: machine) else { return }
    let site = Site(work: work, step: step)
    if graph[step].verb.output != nil {
      // Another attempt has committed first, so this transaction is rolled back.
      let transaction = transaction(around: site)
      states[attempt]?.transactions[transaction] = nil
    }
    guard graph[step].verb.ownEffect != nil else { return }
    let owner = graph[work.node].kind == .stream ? nil : attempt
    if claim(site, of: owner, as: outcome) != nil { return }
    // A transaction that finds its inbox row begins none of its steps.
    let entry = open(.step(step), in: work.items, below: attempt)
    close(entry, as: outcome)
  }

  /// Finds the try that has taken effect, even if its node has given up on it.
  mutating func claim(_ site: Site, of attempt: Int?, as outcome: RunAttempts.Outcome) -> Int? {
    let waiting = (unapplied[site] ?? []).filter {
      entries[$0].outcome != .succeeded && entries[$0].outcome != .failed
    }
    let own = waiting.filter { attempt == nil || entries[$0].parent == attempt }
    let late = attempt == nil ? nil : own.first { entries[$0].outcome == .timedOut }
    guard
      let entry = late ?? own.first(where: { entries[$0].outcome == .unfinished })
        ?? own.last(where: { entries[$0].outcome == .discarded }) ?? own.last
    else { return nil }
    unapplied[site] = waiting.count == 1 ? nil : waiting.filter { $0 != entry }
    if entries[entry].outcome == .timedOut { entries[entry].outcome = .unfinished }
    close(entry, as: outcome)
    (entries[entry].outcome, entries[entry].appliedAt) = (outcome, now.step)
    return entry
  }

  mutating func commit(_ transaction: Site?, in attempt: Int) {
    let sends = states[attempt]?.transactions.removeValue(forKey: transaction)
    guard sends != nil || transaction != nil && graph[entries[attempt].node].kind == .stream else { return }
    let commit = open(.commit(transaction?.step), in: transaction?.work.items ?? entries[attempt].items, below: attempt)
    close(commit, as: .succeeded)
    for site in sends ?? [] {
      let entry = openTry(site, in: attempt)
      close(entry, as: .discarded)
    }
  }

  /// Forgets the open transactions of a failed block, so that its next attempt does not commit their sends.
  mutating func rollBack(_ block: Site, in attempt: Int) {
    for step in graph.allSteps(of: block.work.handler) where graph.bodies(around: step).contains(block.step) {
      states[attempt]?.transactions[Site(work: block.work, step: step)] = nil
    }
  }

  private func transaction(around site: Site) -> Site? {
    guard let transaction = graph.transaction(around: site.step) else { return nil }
    let between = graph.nesting(of: site.step).dropFirst().prefix { $0 != transaction }
    var work = site.work
    work.strand = work.strand.dropping(between.count { graph[$0].verb.forks }) ?? work.strand
    return Site(work: work, step: transaction)
  }

  private func isTransactional(_ site: Site) -> Bool {
    if graph.transaction(around: site.step) != nil { return true }
    if graph.isCompensation(site.step) { return false }
    return deployment.program(of: site.work.handler).instructions.first == .begin(nil)
  }
}

extension Verb {
  /// True for the steps that have a span, except calls.
  fileprivate var isLocalOrMessage: Bool {
    if case .read = self { true } else { isEffectOrMessage }
  }
}
