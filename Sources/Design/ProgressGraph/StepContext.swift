public import Primitives

/// The properties that a step derives from its position in its handler.
public struct StepContext: Sendable {
  public enum Role: Sendable {
    /// The step is on the normal path: it is reached without any failure.
    case forward
    /// The step is a compensation: it is inside an `undo`.
    case compensating
    /// The step handles a failure: it is inside an `on_error`, or the `else` of a wait.
    case fallback
  }

  /// Whether the step is normal, compensating or a fallback, by the innermost enclosing `undo`, `else` or `on_error`.
  public private(set) var role = Role.forward
  /// The innermost enclosing transaction.
  public private(set) var transaction: StepID?
  /// The event type for which alone the step runs, if it or an enclosing step has a `when` condition.
  public private(set) var event: NameID?
  /// The index of the branch that contains the step; nil unless its parent is a `choose`, or a read or write of a row.
  public private(set) var branch: Int?
  /// True if the step needs no failure or decision to run: it is on the normal path and in no branch.
  public private(set) var isCertain = true
  /// True if the step follows its handler's top-level `reply`.
  public private(set) var isAfterReply = false
  /// True if a database row's state can skip the step: it is in a branch of a row access, or follows a `stop`.
  public private(set) var isSkippable = false

  /// The contexts of all steps, indexed by step. A parent precedes its nested steps, so one pass is enough.
  static func all(in graph: Graph) -> [StepContext] {
    var all: [StepContext] = []
    var branches: [StepID: Int] = [:]
    var hasReplied = Array(repeating: false, count: graph.handlers.count)
    var hasStop = hasReplied
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      var context = StepContext(isAfterReply: hasReplied[step.handler.index])
      if let parent = step.parent {
        context = all[parent.index]
        context.enter(parent, graph[parent].verb)
        if graph[parent].row != nil { (context.isCertain, context.isSkippable) = (false, true) }
        if graph[parent].undo == id { (context.role, context.isCertain) = (.compensating, false) }
      } else if case .reply = step.verb {
        hasReplied[step.handler.index] = true
      }
      context.event = step.when ?? context.event
      context.branch = branches[id]
      if hasStop[step.handler.index] { context.isSkippable = true }
      if step.verb.isStop { hasStop[step.handler.index] = true }
      all.append(context)
      let alternatives =
        if case .choose(let choose) = step.verb { choose.branches.map(\.steps) } else { step.row?.branches }
      for (number, branch) in (alternatives ?? []).enumerated() {
        for inner in branch { branches[inner] = number }
      }
    }
    return all
  }

  private mutating func enter(_ parent: StepID, _ verb: Verb) {
    switch verb {
    case .call, .wait: (role, isCertain) = (.fallback, false)
    case .choose: isCertain = false
    case .transaction: transaction = parent
    case .compute, .send, .publish, .write, .read, .effect, .checkpoint, .parallel, .each, .signal, .reply, .fail,
      .stop:
      break
    }
  }
}

extension Graph {
  /// The step and its enclosing steps, innermost first.
  public func nesting(of step: StepID) -> [StepID] {
    var nesting = [step]
    while let parent = self[nesting[nesting.count - 1]].parent { nesting.append(parent) }
    return nesting
  }

  /// True if the step is in a parallel branch that may not be awaited, so it can run after its handler has finished.
  public func isLeftBehind(_ id: StepID) -> Bool {
    guard let parent = self[id].parent else { return false }
    switch self[parent].verb {
    case .parallel(_, let join), .each(_, _, let join): return join != .all || isLeftBehind(parent)
    case .compute, .call, .send, .publish, .write, .read, .effect, .transaction, .checkpoint, .wait, .choose, .signal,
      .reply, .fail, .stop:
      return isLeftBehind(parent)
    }
  }
}
