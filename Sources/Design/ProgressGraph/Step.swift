public import Primitives

/// One step of a handler: a verb with its object, and what modifies it.
public struct Step: Equatable, Sendable {
  public var handler: HandlerID
  /// The step this one is nested in (a group, `undo`, `else`, `on_error`, `found`, `missing`); nil at top level.
  public var parent: StepID?
  /// How faults and screens name it, the only one of its handler: the object of the step, or a verb without one such as
  /// `tx`; for later steps of the same name `order-2` or `tx-2`.
  public var label: String
  public var verb: Verb
  /// The event this step is restricted to.
  public var when: NameID?
  /// The compensation registered before this step runs.
  public var undo: StepID?
  /// Of a `write` or an `effect`: the one of its node that it takes back, and that is refused for this key afterwards.
  public var cancels: NameID?
  /// The steps whose `cancels` names this one. They have its node and its key.
  public var cancelledBy: [StepID] = []
  /// False for a step of a durable node that is not in the journal: it runs again at every replay, and after each wait.
  /// A `choose` has a flag of its own.
  public var isRecorded = true
  /// True with `recorded: true` in an activity: later attempts skip the step, like a task of LangGraph.
  public var isTask = false
  /// Of a `read` or a `write` with `row`.
  @Boxed public var row: RowAccess? = nil
  /// Of a `tx` that states it.
  public var isolation: Isolation?
  /// The `by` of an `each` or a loop: the field that has another value in each item or turn.
  public var itemField: NameID?
  /// Of a block or a call: the limit for all attempts together.
  public var within: SimDuration?

  public init(
    handler: HandlerID, parent: StepID?, label: String, verb: Verb, when: NameID? = nil, undo: StepID? = nil
  ) {
    self.handler = handler
    self.parent = parent
    self.label = label
    self.verb = verb
    self.when = when
    self.undo = undo
  }
}

/// What a step does.
public enum Verb: Hashable, Sendable {
  case compute(takes: DurationRange)
  // Large payloads are indirect, because every `switch` copies the verb.
  indirect case call(Call)
  case send(Send)
  case publish(Publish)
  /// A write to the node's own database; with `version`, older writes are rejected.
  case write(effect: NameID, key: NameID?, version: NameID?)
  /// Own state, or a table.
  case read(name: NameID, table: ChannelID?, maxAge: SimDuration?)
  /// An irreversible effect outside, without naming a node.
  case effect(effect: NameID, key: NameID?)
  case transaction(steps: [StepID], dedup: Bool)
  indirect case block(BlockStep)
  case checkpoint
  indirect case wait(Wait)
  indirect case choose(Choose)
  case parallel(branches: [[StepID]], join: Join)
  case each(count: Int, steps: [StepID], join: Join)
  case signal(name: NameID, key: NameID?)
  case reply(value: NameID)
  /// A terminal error: no retry, and the registered compensations run. A retryable one fails only the attempt.
  case fail(reason: NameID, isRetryable: Bool = false)
  /// Ends the handler successfully; in a fan-out, its branch. An open transaction commits.
  case stop(reason: NameID)
}

/// An RPC.
public struct Call: Hashable, Sendable {
  public var target: NodeID
  public var handler: HandlerID
  /// May be `forever`.
  public var timeout = SimDuration.seconds(1)
  public var policy = RetryPolicy()
  public var key: NameID?
  /// False: one-way, nothing is waited for.
  public var isAwaited = true
  /// True if it starts a background task in its own process, and so sends no message.
  public var isLocal = false
  /// Through the durable-execution engine, which also runs the callee.
  public var isReliable = false
  public var onError = ErrorPolicy.fail
  /// Which of the steps of `onError` are for which error; empty where all of them are for any.
  public var catches: [Catch] = []
  public var cache: Cache?
  /// The branches of `is`, by the text of the callee's `reply`.
  public var answers: [NamedAnswer] = []

  public var retry: Retry? { policy.retry }
  public var backoff: SimDuration { policy.backoff }

  public init(target: NodeID, handler: HandlerID) {
    self.target = target
    self.handler = handler
  }
}

/// One entry of `on_error` as a map. An error that no entry names fails the handler.
public struct Catch: Hashable, Sendable {
  public enum Error: Hashable, Sendable {
    case kind(ErrorKind)
    /// The text of a `fail` below the call; it goes before `kind(.failed)`.
    case named(NameID)
  }
  public var error: Error
  /// Positions in the steps of `onError`; may be empty.
  public var steps: Range<Int>

  public init(_ error: Error, steps: Range<Int>) { (self.error, self.steps) = (error, steps) }
}

/// What a failed call or block does to its handler.
public enum ErrorPolicy: Hashable, Sendable {
  case fail, ignore
  case steps([StepID])
}

/// A command put on a queue.
public struct Send: Hashable, Sendable {
  public var channel: ChannelID
  /// The step's own key, else the channel's: the message group in a `fifo` queue.
  public var key: NameID?
  public var delay: SimDuration
  /// The name that the consumer's reply completes a `wait` for.
  public var replyTo: NameID?
  /// The kind of job, where one queue carries several.
  public var event: NameID?
  /// False: nobody waits for the broker's confirmation, so a lost message is not sent again.
  public var isAwaited = true
  public init(channel: ChannelID, key: NameID?, delay: SimDuration, replyTo: NameID?) {
    self.channel = channel
    self.key = key
    self.delay = delay
    self.replyTo = replyTo
  }
}

/// A fact put on a topic.
public struct Publish: Hashable, Sendable {
  public var channel: ChannelID
  /// The step's own ordering key, else the channel's; nil spreads the records round robin.
  public var key: NameID?
  public var event: NameID?
  /// As `Send.isAwaited`.
  public var isAwaited = true

  public init(channel: ChannelID, key: NameID?, event: NameID?) {
    self.channel = channel
    self.key = key
    self.event = event
  }
}

/// A branch that the design does not determine: a model's decision, an answer from outside.
public struct Choose: Hashable, Sendable {
  public struct Branch: Hashable, Sendable {
    public var name: String
    public var weight: Double
    public var steps: [StepID]
    public init(name: String, weight: Double, steps: [StepID]) {
      self.name = name
      self.weight = weight
      self.steps = steps
    }
  }
  public var branches: [Branch]
  /// Nil where the file is silent: recorded exactly when the node is durable.
  public var isRecorded: Bool?
  /// At most this many turns; nil for a single one.
  public var loop: Int?
  public init(branches: [Branch], isRecorded: Bool?, loop: Int?) {
    self.branches = branches
    self.isRecorded = isRecorded
    self.loop = loop
  }
}

/// How many branches a fan-out waits for.
public enum Join: Hashable, Sendable {
  case all, any
  case count(Int)

  /// How many of that many strands have to end.
  public func needed(of strands: Int) -> Int {
    switch self {
    case .all: strands
    case .any: 1
    case .count(let count): min(count, strands)
    }
  }
}
