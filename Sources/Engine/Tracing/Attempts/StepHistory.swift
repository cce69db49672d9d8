import LabEngine
package import Primitives
package import ProgressGraph
package import Results

/// What happened to the steps of each attempt. A durable run has one history, under its first attempt.
struct StepHistory: Sendable {
  enum Change: Equatable, Sendable {
    case began(StepID)
    case performed(StepID)
    /// Its message is in the channel, whether or not the sender lives to hear of that.
    case stored(StepID)
    case ended(StepID)
    case failed(StepID)
    /// A step that has taken effect by then stays done.
    case interrupted(StepID)
    case blockFailed(StepID, at: StepID)
    /// The whole attempt has failed.
    case gaveUp(StepID?)
    case crashed
  }

  /// By attempt, in the order of the run's actions. For lookup only.
  private var changes: [Int: [(action: Int, change: Change)]] = [:]

  mutating func add(_ change: Change, to attempt: Int, at action: Int) {
    changes[attempt, default: []].append((action, change))
  }

  /// Gives an attempt that starts at a checkpoint the steps that led to that checkpoint.
  mutating func resume(_ attempt: Int, at checkpoint: StepID, passedByOneOf earlier: [Int]) {
    guard changes[attempt] == nil else { return }
    for case let past? in earlier.reversed().map({ changes[$0] }) {
      guard let end = past.firstIndex(where: { $0.change == .performed(checkpoint) }) else { continue }
      changes[attempt] = Array(past[..<end])
      return
    }
  }

  /// Marks the steps that an attempt has behind it after an action of the run.
  func mark(_ marks: inout StepMarks, of attempt: Int, in handler: HandlerID, through action: Int, _ graph: Graph) {
    let steps = graph.allSteps(of: handler)
    for entry in changes[attempt] ?? [] where entry.action <= action { marks.apply(entry.change, among: steps, graph) }
    // A plain block has no events of its own.
    for step in steps.reversed() where graph[step].isPlainBlock {
      if let last = steps.last(where: { graph[$0].parent == step }) { marks[step] = marks[last] }
    }
  }
}

/// A mark for each step of a graph.
package struct StepMarks: Equatable, Sendable {
  /// Indexed by `StepID`.
  private var marks: [StepMark]

  init(_ graph: Graph) { marks = Array(repeating: .notReached, count: graph.steps.count) }

  package internal(set) subscript(step: StepID) -> StepMark {
    get { marks[step.index] }
    set { marks[step.index] = newValue }
  }

  fileprivate mutating func apply(_ change: StepHistory.Change, among steps: [StepID], _ graph: Graph) {
    switch change {
    // Which steps are in progress is read from the nodes.
    case .began(let step): self[step] = .notReached
    // An external without steps reports under the step of its caller.
    case .performed(let step): if self[step] != .failed, steps.contains(step) { self[step] = .done }
    case .stored(let step): if self[step] == .notReached, steps.contains(step) { self[step] = .done }
    case .ended(let step): end(step, among: steps, graph)
    case .failed(let step): self[step] = .failed
    case .interrupted(let step): if self[step] == .notReached { self[step] = .failed }
    case .blockFailed(let block, let failed):
      self[block] = .failed
      self[failed] = .failed
      for step in steps where self[step] == .done && isUncommitted(step, graph) {
        let isRolledBack = graph.transaction(around: step).map { graph.bodies(around: $0).contains(block) } == true
        if isRolledBack { self[step] = .undone }
      }
    case .gaveUp(let failed):
      if let failed { self[failed] = .failed }
      for step in steps where self[step] == .done && isUncommitted(step, graph) { self[step] = .undone }
    case .crashed:
      for step in steps where self[step] == .done && graph.isInTransaction(step) && isUncommitted(step, graph) {
        self[step] = .undone
      }
    }
  }

  /// For work that is still running.
  mutating func markUncommitted(among steps: [StepID], _ graph: Graph) {
    for step in steps where self[step] == .done && isUncommitted(step, graph) { self[step] = .uncommitted }
  }

  private mutating func end(_ step: StepID, among steps: [StepID], _ graph: Graph) {
    // A step that ends without having been performed has failed over to its fallback.
    if self[step] == .notReached { self[step] = graph[step].verb.callee == nil ? .done : .failed }
    guard self[step] == .done else { return }
    if let parent = graph[step].parent, graph[parent].undo == step, self[parent] != .failed { self[parent] = .undone }
    guard graph.transaction(around: step) == nil, graph[step].isTask || graph.activity(around: step) == nil else {
      return
    }
    let node = graph[graph[graph[step].handler].node]
    if node.work == .durable, graph.isJournaled(step) {
      let coversItsSteps = graph[step].verb.isTransaction || graph[step].verb.isActivity
      for other in steps where self[other] == .done {
        if other == step || coversItsSteps && graph.nesting(of: other).contains(step) { self[other] = .saved }
      }
    } else if case .checkpoint = graph[step].verb, node.work != .transactional, node.kind != .stream {
      // A checkpoint in a parallel branch says nothing about the other branches.
      let isInBranch = graph.nesting(of: step).contains { graph[$0].verb.forks }
      for other in steps where self[other] == .done && (other == step || !isInBranch) { self[other] = .saved }
    }
  }

  private func isUncommitted(_ step: StepID, _ graph: Graph) -> Bool {
    let isWrite = if case .write = graph[step].verb { true } else { false }
    guard isWrite || graph[step].verb.output != nil else { return false }
    guard let transaction = graph.transaction(around: step) else {
      return graph[graph[graph[step].handler].node].work == .transactional
    }
    return self[transaction] == .notReached || self[transaction] == .failed
  }
}

extension Graph {
  /// With the nested ones, which follow their parents.
  package func allSteps(of handler: HandlerID) -> [StepID] {
    steps.dropFirst(self[handler].steps.first?.index ?? steps.count).prefix { $0.handler == handler }.indices.map {
      StepID($0)
    }
  }

  fileprivate func isJournaled(_ step: StepID) -> Bool {
    if case .choose = self[step].verb { recordsDecision(at: step) } else { self[step].isRecorded }
  }
}
