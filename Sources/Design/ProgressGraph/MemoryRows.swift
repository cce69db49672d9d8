public import Primitives

/// Tells the rows in memory that only save time from those that decide whether work is done.
extension GraphIndex {
  /// True for a row in memory on which no effect, message or stored write depends. A call to an external without
  /// steps is taken for a look-up, unless an expectation counts it.
  ///
  /// - Parameter row: a position in `Graph.rows`.
  public func isCache(_ row: Int) -> Bool { graph.rows[row].isInMemory && decidesNoWork(row) }

  /// The same for any row with `in` or `expires`. A row that an expectation or a scan names stands for the work.
  func decidesNoWork(_ row: Int) -> Bool {
    guard graph.rows[row].owner != nil || graph.rows[row].expires != nil else { return false }
    let judged = graph.expectations.ends.map(\.row) + graph.expectations.implies.flatMap(\.terms).compactMap(\.row)
    let accesses = graph.stepIDs.filter { graph[$0].row?.declared == row }
    guard !judged.contains(row), !accesses.contains(where: { actsOnRefusal($0) || graph[$0].isScan }) else {
      return false
    }
    let dependent = accesses.flatMap { read in
      steps(guardedBy: read).filter { !accesses.contains($0) && !isInEveryBranch($0, of: read) }
    }
    let counted = graph.expectations.once + graph.expectations.atMostOnce + graph.expectations.eventually
    let decidesWork = changesState(dependent) { effectNames(of: $0).contains(where: counted.contains) }
    return !decidesWork && !dependent.contains(where: steersCaller)
  }

  /// True if these steps, or the handlers that they call, change anything that lasts. A call that only asks does not.
  ///
  /// - Parameter isEffect: asked for each call to a handler without steps.
  public func changesState(_ own: [StepID], isEffect: (Step) -> Bool = { _ in true }) -> Bool {
    let callees = handlers(below: own.compactMap { graph[$0].verb.callee?.index })
    return (own + callees.flatMap(steps(of:))).contains { step in
      if let callee = graph[step].verb.callee { return graph[callee].steps.isEmpty && isEffect(graph[step]) }
      return graph[step].verb.hasSideEffect && !graph.usesMemory(step)
    }
  }

  /// True if each branch of the read has an equal step, and none can end before it.
  private func isInEveryBranch(_ step: StepID, of read: StepID) -> Bool {
    guard graph[step].parent == read, graph[step].row == nil, let branches = graph[read].row?.branches,
      !steps(guardedBy: read).contains(where: { graph[$0].verb.endsHandler })
    else { return false }
    return branches.allSatisfy {
      $0.count { graph[$0].verb == graph[step].verb && graph[$0].when == graph[step].when } == 1
    }
  }

  /// False for a put-if-absent, whose `else` changes nothing and goes on.
  private func actsOnRefusal(_ step: StepID) -> Bool {
    guard let access = graph[step].row, access.isGuarded else { return false }
    guard let otherwise = access.otherwise else { return true }
    return otherwise.contains { graph[$0].verb.category != .query || graph[$0].row != nil }
  }

  private func steersCaller(_ step: StepID) -> Bool {
    let verb = graph[step].verb
    if case .fail = verb { return true }
    guard verb.category == .reply || verb.isStop else { return false }
    return callers(of: graph[step].handler).contains { !graph[$0].verb.arms.isEmpty }
  }
}

extension Graph {
  /// True for a read or a write of a row in memory.
  public func usesMemory(_ step: StepID) -> Bool { rowStorage(at: step) == .memory }

  /// True for a `write` of anything but a row in memory.
  public func isStoredWrite(_ step: StepID) -> Bool {
    if case .write = self[step].verb { !usesMemory(step) } else { false }
  }

  /// True for a read or a write of a row with `in`, which no database sees.
  public func usesRowInNode(_ step: StepID) -> Bool { rowStorage(at: step) ?? .database != .database }
}
