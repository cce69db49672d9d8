public import Primitives

/// Which branches lie on the way to each step, so that the judge can tell which one has left a step out.
///
/// An answer or an error stands for the branches of the callee that lead to it.
public struct HandlerPaths: Sendable {
  private struct End: Sendable {
    let outcome: CallOutcome
    let hasFailed: Bool
    let hasFault: Bool
    let way: Way
  }

  private let index: GraphIndex
  /// For lookup only, like the other dictionaries.
  private let numbers: [Way.Mark: Int]
  private let ways: [StepID: Ways]
  /// Indexed by handler.
  private let ends: [[End]]
  /// By write, the ways on which the tests of its row fit the state that the writes before them have left.
  private var waysByState: [StepID: [StepID: Ways]] = [:]

  public init(_ index: GraphIndex) {
    let walker = PathWalker(index)
    for accesses in index.graph.accessesByRow where index.graph.isTestedAndChanged(accesses) {
      guard !index.graph.isCounter(at: accesses[0]) else { continue }
      let ways = PathWalker(tracking: accesses, beside: walker).ways
      for access in accesses { waysByState[access] = ways }
    }
    ends = index.graph.handlerIDs.map { handler in
      walker.paths(through: handler).map {
        End(
          outcome: walker.outcome(of: $0.position), hasFailed: $0.position.hasFailed, hasFault: $0.position.hasFault,
          way: $0.way)
      }
    }
    (self.index, numbers, ways) = (index, walker.shared.numbers, walker.ways)
  }

  // MARK: Ways

  /// From the start of the step's handler.
  public func way(to step: StepID) -> Way { ways[step]?.preferred ?? Way() }

  /// The way to an end without an error.
  public func way(through handler: HandlerID) -> Way { way(through: handler) { !$0.hasFailed } }

  /// The way through the callee to the answers and errors with which its caller stays on its own way.
  public func way(below call: StepID, on outer: Way) -> Way {
    guard let callee = index.graph[call].verb.callee else { return Way() }
    return way(through: callee) { outer.contains(numbers[.outcome(of: call, $0.outcome)]) }
  }

  private func way(through handler: HandlerID, to fits: (End) -> Bool) -> Way {
    var found = Ways()
    for end in ends[handler.index] where fits(end) { found.add(end.way, hasFault: end.hasFault) }
    return found.preferred
  }

  // MARK: Questions

  public func isOn(_ way: Way, _ step: StepID) -> Bool { way.contains(numbers[.step(step)]) }
  public func isOn(_ way: Way, _ branch: Branch) -> Bool { way.contains(numbers[.branch(branch)]) }

  /// True if another branch of the same step can lead to the goal, and this one cannot.
  public func leaves(_ way: Way, _ branch: Branch) -> Bool { isOn(way, branch.step) && !isOn(way, branch) }

  /// True if the branch at a row leads to the step, while another one stays on the way and does not.
  public func leads(_ branch: Branch, to step: StepID, besides other: Way) -> Bool {
    let own = way(to: step)
    let options = 0...max(1, index.graph[branch.step].row?.branches.count ?? 0)
    return isOn(own, branch)
      && options.map { Branch(at: branch.step, option: $0) }.contains { isOn(other, $0) && !isOn(own, $0) }
  }

  /// True if an attempt that has made the write, itself or through other work, can go on to the step.
  public func canFollow(_ step: StepID, write: StepID) -> Bool {
    // A step that needs the write of other work has no way by state.
    isOn(waysByState[write]?[step]?.preferred ?? way(to: step), .accepted(write))
  }

  /// True if the handler has this answer on a path without a fault, and no path that passes one of the steps has.
  public func isAnswer(_ name: String, of handler: HandlerID, onlyWithout steps: [StepID]) -> Bool {
    let way = way(through: handler) { $0.outcome == .answer(name) }
    return !way.isEmpty
      && !steps.contains { step in
        index.graph[step].writesRow ? isOn(way, .accepted(step)) : isOn(way, step)
      }
  }
}

extension Graph {
  /// The reads, writes and scans of each row, in the order of the file.
  var accessesByRow: [[StepID]] {
    stepIDs.filter { self[$0].row != nil }.grouped { step -> [Int?] in
      let owner = self[step].row?.declared == nil ? self[self[step].handler].node.index : nil
      return [self[step].rowName?.index, self[step].row?.field.index, owner]
    }
  }

  func isTestedAndChanged(_ accesses: [StepID]) -> Bool {
    accesses.contains { self[$0].testsRow } && accesses.contains { self[$0].changesRow }
  }

  public func isCounter(at access: StepID) -> Bool { self[access].row?.declared.map { rows[$0].range != nil } ?? false }
}

extension Step {
  /// True for a read with branches, and for a write with a guard.
  public var testsRow: Bool { row.map { $0.isGuarded || !$0.branches.isEmpty } ?? false }

  /// True for a write that is no heartbeat: one that leaves every state that it accepts as it is.
  public var changesRow: Bool {
    guard writesRow, let row, row.change != .keep else { return false }
    return row.states?.contains { row.state(after: $0) != $0 } ?? true
  }
}
