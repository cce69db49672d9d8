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
  /// As `Graph.transaction(around:)` gives it.
  public private(set) var transaction: StepID?
  /// The event type for which alone the step runs, if it or an enclosing step has a `when` condition.
  public private(set) var event: NameID?
  /// The position of the block that lists the step, if that is an alternative.
  public private(set) var branch: Int?
  /// True if the step needs no failure or decision to run: it is on the normal path and in no branch.
  public private(set) var isCertain = true
  /// True if the step follows a `reply` that is nested in nothing but `do` blocks, or is in a background task.
  public private(set) var isAfterReply = false
  /// True if a database row's state can skip the step: it is in a branch of a row access, or follows a `stop`.
  public private(set) var isSkippable = false

  /// The contexts of all steps, indexed by step. A parent precedes its nested steps, so one pass is enough.
  ///
  /// - Parameter blocks: indexed by step, the block that lists it.
  static func all(in graph: Graph, blocks: [Block?]) -> [StepContext] {
    var all: [StepContext] = []
    var hasReplied = graph.handlers.map(\.isBackgroundTask)
    var hasStop = Array(repeating: false, count: graph.handlers.count)
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      var context = step.parent.map { all[$0.index] } ?? StepContext()
      context.isAfterReply = hasReplied[step.handler.index]
      if let block = blocks[id.index] { context.enter(block, in: graph) }
      if case .reply = step.verb, graph.bodies(around: id).count == graph.nesting(of: id).count - 1 {
        hasReplied[step.handler.index] = true
      }
      context.transaction = graph.transaction(around: id)
      context.event = step.when ?? context.event
      if hasStop[step.handler.index] { context.isSkippable = true }
      if step.verb.isStop { hasStop[step.handler.index] = true }
      all.append(context)
    }
    return all
  }

  private mutating func enter(_ block: Block, in graph: Graph) {
    branch = nil
    switch block.kind {
    case .alternative: branch = block.position
    case .fallback: role = .fallback
    case .compensation: role = .compensating
    case .transaction, .body, .strand: break
    }
    if branch != nil || role != .forward { isCertain = false }
    if graph[block.owner].row != nil { isSkippable = true }
  }
}
