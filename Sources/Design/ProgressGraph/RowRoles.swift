import Primitives

/// What one row means for the steps that depend on it. Found by following the paths with each state of the row.
struct RowRoles {
  enum Role: Comparable {
    /// The work changes the row so that later work skips the step.
    case claim
    /// The same, but some branches give the row back.
    case partialClaim
    /// The work changes the row so that other work skips the step, and gives it back at its end.
    case lock
    /// Other work decides by its writes whether the step is skipped.
    case barrier
  }

  let accesses: [StepID]
  private let index: GraphIndex
  /// Nil for a row that nothing tests, or nothing changes.
  private let walker: PathWalker?
  /// True if each handler that changes the row only takes it and gives it back. It is then a lock for every step, also
  /// for one that only an error leads to.
  private var isOnlyLock = false
  private var graph: Graph { _read { yield index.graph } }

  init(accesses: [StepID], beside untracked: PathWalker) {
    self.accesses = accesses
    index = untracked.shared.index
    let isTracked = index.graph.isTestedAndChanged(accesses) && !index.graph.isCounter(at: accesses[0])
    walker = isTracked ? PathWalker(tracking: accesses, beside: untracked) : nil
    guard let walker else { return }
    isOnlyLock = accesses.filter { graph[$0].changesRow }.allSatisfy { write in
      let handler = graph[write].handler
      return role(for: write, from: handler, walker) == .lock && isGivenBack(by: [handler])
    }
  }

  /// - Parameter handlers: the step's own, and those above it. Work can begin again at each of them.
  func role(for step: StepID, below handlers: [HandlerID]) -> Role? {
    guard let walker else { return nil }
    guard !isOnlyLock else { return .lock }
    let roles = handlers.filter(walker.usesRow).compactMap { role(for: step, from: $0, walker) }
    // A callee that takes a lock does not see that its caller releases it.
    guard roles.contains(.lock) else { return roles.min() }
    return isGivenBack(by: handlers) ? .lock : .barrier
  }

  /// False if only the consumer of a later message restores the row, which may as well reopen a claim by mistake.
  private func isGivenBack(by handlers: [HandlerID]) -> Bool {
    let own = index.handlers(below: handlers.map(\.index), in: index.flow { graph[$0].verb.callee != nil })
    let states = accesses.filter { graph[$0].changesRow && own.contains(graph[$0].handler) }
      .compactMap { graph[$0].row?.state(after: .missing) }
    return states.withoutRepeats.count > 1
  }

  private func role(for step: StepID, from handler: HandlerID, _ walker: PathWalker) -> Role? {
    let mark: Way.Mark = graph[step].writesRow ? .branch(.accepted(step)) : .step(step)
    let all = walker.paths(through: handler).filter { walker.passes(mark, $0) }
    let needsFault = all.allSatisfy(\.position.hasFault)
    func skips(_ state: RowState) -> Bool {
      !walker.paths(through: handler, from: state).contains {
        walker.passes(mark, $0) && (needsFault || !$0.position.hasFault)
      }
    }
    guard !all.isEmpty else { return nil }
    let sound = all.filter { !$0.position.hasFault && !$0.position.hasFailed }
    let ends = sound.isEmpty ? all : sound
    let left = ends.compactMap(\.position.state).withoutRepeats
    if left.contains(where: skips) { return left.allSatisfy(skips) ? .claim : .partialClaim }
    let barring = accesses.filter {
      graph[$0].changesRow && graph[$0].row.map { skips($0.state(after: .missing)) } == true
    }
    let isTaken = barring.contains { write in ends.contains { walker.passes(.branch(.accepted(write)), $0) } }
    if isTaken, !left.isEmpty { return .lock }
    let initial = graph[accesses[0]].row?.declared.map { graph.rows[$0].initial } ?? .missing
    return !barring.isEmpty || skips(initial) ? .barrier : nil
  }
}
