public import Properties

/// How far one trigger has come, with the names that people know.
public struct WorkflowReport: Equatable, Codable, Sendable {
  /// `web-1`.
  public var trigger: String
  public var isComplete: Bool
  /// True where the tree was too large to be told whole.
  public var isCut: Bool
  public var works: [WorkReport]

  public init(trigger: String, isComplete: Bool, isCut: Bool = false, works: [WorkReport]) {
    self.trigger = trigger
    self.isComplete = isComplete
    self.isCut = isCut
    self.works = works
  }
}

/// One piece of work of a workflow.
public struct WorkReport: Equatable, Codable, Sendable {
  public var node: String
  public var handler: String?
  /// `shop`, `payment.charge`.
  public var place: String { handler.map { "\(node).\($0)" } ?? node }
  public var state: WorkProgress.State
  /// Attempts that arrived.
  public var attempts: Int
  public var steps: [StepReport]

  public init(node: String, handler: String? = nil, state: WorkProgress.State, attempts: Int, steps: [StepReport] = [])
  {
    (self.node, self.handler) = (node, handler)
    self.state = state
    self.attempts = attempts
    self.steps = steps
  }
}

/// One step of a piece of work.
public struct StepReport: Equatable, Codable, Sendable {
  public var step: String
  /// Over all attempts, as JSON has it.
  public var state: StepProgress.State
  /// In the latest attempt, as people see it; nil in a run whose attempts were not recorded.
  public var mark: StepMark?
  /// The node, channel or signal that a step in flight waits for.
  public var waitsFor: String?
  /// Attempts beyond the first.
  public var retries: Int
  /// The work that it started.
  public var below: [WorkReport]

  public init(
    step: String, state: StepProgress.State, mark: StepMark? = nil, waitsFor: String? = nil, retries: Int = 0,
    below: [WorkReport] = []
  ) {
    self.step = step
    self.state = state
    self.mark = mark
    self.waitsFor = waitsFor
    self.retries = retries
    self.below = below
  }
}
