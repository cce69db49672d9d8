public import Primitives

/// Where a step stands in its handler: what follows for it from the steps around it.
public struct StepContext: Sendable {
  public enum Role: Sendable {
    /// On the way to the goal.
    case forward
    /// Inside an `undo`.
    case compensating
    /// Inside an `else` or `on_error`.
    case fallback
  }

  /// The innermost `undo`, `else` or `on_error` decides.
  public private(set) var role = Role.forward
  /// The innermost transaction around it.
  public private(set) var transaction: StepID?
  /// The event that it, or what is around it, is restricted to.
  public private(set) var event: NameID?
  /// Which branch of its parent it stands in; nil where that is no `choose`.
  public private(set) var branch: Int?
  /// It needs neither a failure nor a decision to run: forward, and in no `choose`.
  public private(set) var isCertain = true
  /// It comes after the top-level step of its handler that answers the caller.
  public private(set) var isAfterReply = false

  /// Indexed by step. A parent stands before what is nested in it, so one pass is enough.
  static func all(in graph: Graph) -> [StepContext] {
    var all: [StepContext] = []
    var branches: [StepID: Int] = [:]
    var hasReplied = Array(repeating: false, count: graph.handlers.count)
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      var context = StepContext(isAfterReply: hasReplied[step.handler.index])
      if let parent = step.parent {
        context = all[parent.index]
        context.enter(parent, graph[parent].verb)
        if graph[parent].undo == id { (context.role, context.isCertain) = (.compensating, false) }
      } else if case .reply = step.verb {
        hasReplied[step.handler.index] = true
      }
      context.event = step.when ?? context.event
      context.branch = branches[id]
      all.append(context)
      guard case .choose(let choose) = step.verb else { continue }
      for (number, branch) in choose.branches.enumerated() {
        for inner in branch.steps { branches[inner] = number }
      }
    }
    return all
  }

  private mutating func enter(_ parent: StepID, _ verb: Verb) {
    switch verb {
    case .call, .wait: (role, isCertain) = (.fallback, false)
    case .choose: isCertain = false
    case .transaction: transaction = parent
    case .compute, .send, .publish, .write, .read, .effect, .checkpoint, .parallel, .each, .signal, .reply, .fail: break
    }
  }
}

extension Graph {
  /// True for a step in a branch that its join does not wait for, so that it can run after its handler has finished.
  public func isLeftBehind(_ id: StepID) -> Bool {
    guard let parent = self[id].parent else { return false }
    switch self[parent].verb {
    case .parallel(_, let join), .each(_, _, let join): return join != .all || isLeftBehind(parent)
    case .compute, .call, .send, .publish, .write, .read, .effect, .transaction, .checkpoint, .wait, .choose, .signal,
      .reply, .fail:
      return isLeftBehind(parent)
    }
  }
}
