public import Primitives

/// A wait that another entry point completes by a key (docs/pass.md#signals-from-another-entry-point).
///
/// Entry points are positions in `Workflow.entryPoints`.
public struct SignalLink: Sendable {
  public let wait: StepID
  /// The entry points whose work comes to the wait.
  public let waiters: [Int]
  /// The waiters that only a sender lets go on: the wait has no limit, and their own work does not complete it.
  public let dependents: [Int]
  public let senders: [Int]
  public let keys: [NameID]

  /// True if one of these requests waits and another one signals. Two waiters with one key would be one run.
  public func connects(_ starts: [Int]) -> Bool {
    starts.count(where: waiters.contains) == 1 && starts.contains(where: senders.contains)
  }

  /// True if one of these requests needs a signal that none of the others has for it.
  public func lacksSender(among starts: [Int]) -> Bool {
    starts.contains(where: dependents.contains) && !connects(starts)
  }
}

extension Graph {
  public var signalLinks: [SignalLink] {
    guard workflow.entryPoints.count > 1, startsEverywhere else { return [] }
    let waits = stepIDs.filter { !self[$0].verb.awaitedSignals.isEmpty }
    guard !waits.isEmpty else { return [] }
    let index = GraphIndex(self)
    let flow = index.flow()
    let reach = workflow.entryPoints.map { Set(index.handlers(below: index.handlers(of: $0).map(\.index), in: flow)) }
    let routes = SignalRoutes(self)
    return waits.compactMap { wait in
      link(at: wait, completedBy: index.steps(completing: wait, routes)) { step in
        reach.indices.filter { reach[$0].contains(self[step].handler) }
      }
    }
  }

  private func link(at wait: StepID, completedBy steps: [StepID], entries: (StepID) -> [Int]) -> SignalLink? {
    let waiters = entries(wait)
    func senders(of step: StepID) -> [Int] { entries(step).filter { !waiters.contains($0) } }
    let keyed = steps.filter { step in
      guard let key = self[step].verb.key, !isFresh(key), itemField(key) == nil else { return false }
      return !senders(of: step).isEmpty
    }
    guard !waiters.isEmpty, !keyed.isEmpty else { return nil }
    let endsAnyway = timeLimit(ofWait: wait) != nil || self[wait].verb.waitsForOutside
    let selfSufficient = steps.flatMap(entries)
    return SignalLink(
      wait: wait, waiters: waiters, dependents: endsAnyway ? [] : waiters.filter { !selfSufficient.contains($0) },
      senders: keyed.flatMap(senders).withoutRepeats, keys: keyed.compactMap { self[$0].verb.key }.withoutRepeats)
  }

  /// The fields that requests of these entry points must share for their signals to arrive.
  public func signalKeys(connecting starts: [Int]) -> [NameID] {
    starts.count < 2 ? [] : signalLinks.filter { $0.connects(starts) }.flatMap(\.keys).withoutRepeats
  }
}

extension GraphIndex {
  /// Its signals, the messages whose reply it takes, and whatever starts a handler of its name.
  fileprivate func steps(completing wait: StepID, _ routes: SignalRoutes) -> [StepID] {
    let names = graph[wait].verb.awaitedSignals
    let node = graph[graph[wait].handler].node
    let inputs = graph[node].handlers.filter { graph[$0].name.flatMap(name(spelled:)).map(names.contains) == true }
    return graph.stepIDs.filter { step in
      let sender = graph[graph[step].handler].node
      if case .signal(let name, _) = graph[step].verb {
        return names.contains(name) && routes.target(of: name, from: sender) == node
      }
      if case .send(let send) = graph[step].verb, sender == node, send.replyTo.map(names.contains) == true {
        return true
      }
      return receivers(of: step).contains(where: inputs.contains)
    }
  }
}
