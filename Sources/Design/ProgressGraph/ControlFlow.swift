public import Primitives

/// Which steps of one handler can run together, and in which order.
extension GraphIndex {
  /// True if one attempt cannot run both steps: they are in two alternatives or fallbacks of one step, or the handler
  /// ends between them. In a loop, an `each` or an activity this holds for one turn, strand or attempt. A `when`
  /// excludes nothing here.
  public func excludes(_ one: StepID, _ other: StepID) -> Bool {
    var earlier = min(one, other)
    guard graph[earlier].parent != nil else { return false }
    let aroundLater = graph.nesting(of: max(one, other))
    // A `stop` at or in the step can end its strand before a `fail`, so that the handler goes on.
    var exits = Exits.next.union(graph.exits(of: [earlier]))
    while let own = block(around: earlier) {
      if let sibling = aroundLater.lazy.compactMap(block(around:)).first(where: { $0.owner == own.owner }) {
        if sibling == own { break }
        return own.kind.isExclusive && sibling.kind.isExclusive
      }
      exits = exits.followed(by: graph.exits(of: own.steps.drop { $0 <= earlier }))
      exits = graph.exits(leaving: own, exits)
      earlier = own.owner
    }
    return !exits.contains(.next)
  }

  /// True if the steps are in two alternatives of one step. Their order in the file then means nothing.
  public func areAlternatives(_ one: StepID, _ other: StepID) -> Bool {
    let others = graph.nesting(of: other).compactMap(block(around:)).filter { $0.kind == .alternative }
    return graph.nesting(of: one).compactMap(block(around:)).contains { own in
      own.kind == .alternative && others.contains { $0.owner == own.owner && $0 != own }
    }
  }

  /// True if the steps have different `when` conditions, so that no trigger runs both.
  public func areForDifferentEvents(_ one: StepID, _ other: StepID) -> Bool {
    guard let first = self[one].event, let second = self[other].event else { return false }
    return first != second
  }

  /// True for an `effect` in the `on_error` of a block around the other step. Under one name, they are one effect.
  public func standsIn(_ step: StepID, for other: StepID) -> Bool {
    guard self[step].role == .fallback, case .effect = graph[step].verb else { return false }
    return graph.blocks(around: step).contains {
      $0.kind == .fallback && graph.bodies(around: other).contains($0.owner)
    }
  }

  /// Numbers the effects that these steps apply, from 0. Steps that exclude each other share a number, unless they are
  /// for different events. Those share one only with a common alternative, which repeats either of them.
  ///
  /// - Parameter steps: of one handler, in file order.
  public func occurrences(of steps: [StepID]) -> [Int] {
    var numbers: [Int] = []
    for step in steps {
      var isFree = Array(repeating: true, count: numbers.count)
      for (earlier, number) in zip(steps, numbers) where isFree[number] {
        isFree[number] =
          areForDifferentEvents(earlier, step)
          ? steps.contains { self[$0].event == nil && excludes($0, earlier) && excludes($0, step) }
          : excludes(earlier, step) || standsIn(step, for: earlier)
      }
      numbers.append(isFree.firstIndex(of: true) ?? numbers.count)
    }
    return numbers
  }

  /// True if every attempt that reaches `later` has passed `earlier`.
  public func precedes(_ earlier: StepID, _ later: StepID) -> Bool {
    guard self[earlier].event == nil || self[earlier].event == self[later].event else { return false }
    let own = block(around: earlier)
    if graph.nesting(of: later).contains(where: { $0 > earlier && block(around: $0) == own }) { return true }
    guard let own, own.kind == .transaction || own.kind == .body, graph[own.owner].verb.onError == .fail else {
      return false
    }
    return precedes(own.owner, later)
  }

  /// True if an attempt cannot begin `earlier` once it has done `later`. Unlike `precedes`, it may skip `earlier`.
  public func neverFollows(_ earlier: StepID, _ later: StepID) -> Bool {
    guard earlier < later, !graph.isCompensation(earlier), !graph.isLeftBehind(earlier) else { return false }
    // An attempt that the server has timed out runs on, beside the steps after its activity.
    guard graph.bodies(around: earlier).allSatisfy({ graph.serverTimeout(of: $0) == nil }) else { return false }
    let common = graph.nesting(of: earlier).filter(graph.nesting(of: later).contains)
    return !common.contains { graph[$0].verb.forks || graph[$0].verb.iterations != nil || graph[$0].verb.isActivity }
  }

  /// True for a step behind an unconditional `stop` or `fail`.
  public func isUnreachable(_ step: StepID) -> Bool {
    steps(of: graph[step].handler).contains { $0 < step && graph.ends([$0]) && precedes($0, step) }
  }
}

/// The ways in which steps can succeed. Empty if they always fail.
private struct Exits: OptionSet {
  let rawValue: UInt8

  /// The next step runs.
  static let next = Exits(rawValue: 1)
  static let stop = Exits(rawValue: 2)

  func followed(by rest: Exits) -> Exits { contains(.next) ? subtracting(.next).union(rest) : self }
}

extension Graph {
  /// True if the step after these never runs, because every path through them comes to a `stop` or a `fail`.
  public func ends(_ steps: [StepID]) -> Bool { !exits(of: steps[...]).contains(.next) }

  /// True if every path through these steps comes to a `fail`.
  public func alwaysFails(_ steps: [StepID]) -> Bool { exits(of: steps[...]).isEmpty }

  fileprivate func exits(of steps: ArraySlice<StepID>) -> Exits {
    steps.reduce(.next) { $0.followed(by: exits(of: $1).union(self[$1].when == nil ? [] : .next)) }
  }

  private func exits(of id: StepID) -> Exits {
    let step = self[id]
    if step.verb.endsHandler { return step.verb.isStop ? .stop : [] }
    let ofBlocks = inlineBlocks(of: id).map { exits(leaving: $0, exits(of: $0.steps[...])) }
    if step.verb.runsAllBlocks { return ofBlocks.reduce(.next) { $0.followed(by: $1) } }
    if case .wait(let wait) = step.verb, !wait.arms.isEmpty {
      // Its last block is the `else`.
      return ofBlocks.dropLast(wait.timeout == nil ? 1 : 0).reduce([]) { $0.union($1) }
    }
    let alwaysTakesOne = !ofBlocks.isEmpty && (step.verb.isGroup || step.readsRow)
    return ofBlocks.reduce(alwaysTakesOne ? [] : .next) { $0.union($1) }
  }

  private func exits(afterErrorIn owner: StepID) -> Exits {
    if self[owner].verb.onError == .ignore { return .next }
    return blocks(of: owner).filter { $0.kind == .fallback }.reduce([]) { $0.union(exits(of: $1.steps[...])) }
  }

  /// What the exits of a block's steps mean for its owner.
  fileprivate func exits(leaving block: Block, _ inner: Exits) -> Exits {
    switch block.kind {
    case .transaction, .alternative, .fallback: inner
    case .body: inner.union(exits(afterErrorIn: block.owner))
    case .strand: inner.isEmpty && self[block.owner].verb.runsAllBlocks ? [] : .next
    case .compensation: .next
    }
  }
}
