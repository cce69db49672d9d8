/// The search's tables for a model, as plain numbers, so the inner loop is the same for every model and does no
/// reference counting. The number 0 means no cost or no events.
final class PartTables: @unchecked Sendable {
  let parts = Arena<Part>()
  let steps = Arena<Step>()
  let menus = Arena<UnsafeBufferPointer<MenuItem>>()
  let pool = ListPool()

  /// The caches of the model's functions. They are thread-safe, except for resizing, which happens between batches.
  var stepMemo = Memo()
  var menuMemo = Memo()
  var environmentMemo = Memo()
  var historyMemo = Memo()
}

/// One part of a state: a machine's state (slot), a message, the severed links, an environment or a history.
struct Part {
  /// The part's fingerprint under each permutation of symmetric machines. A state's is the sum over its parts.
  var fingerprints: UnsafeBufferPointer<UInt64>
  /// The index of this part's value in the `Interner` for its kind (machine states, messages and so on).
  var value: UInt32
  /// The data that `Model.enabled` reads from this part: a hash for a machine's state, a set of classes for a message.
  var enabling: UInt64 = 0
  /// For a machine's state: a fingerprint of the fields that `Model.record` reads.
  var recorded: UInt64 = 0
  /// The machine that receives the message. Like `isAnswer`, it is set only if this part of the state is a message.
  var receiver: UInt16 = 0
  var isAnswer = false
  /// Whether the machine is paused. Set only if this part of the state is a machine's state.
  var isPaused = false
  /// The flags that tell the search how to treat the state. Set only if this part of the state is its history.
  var marks: StateMarks = []
}

/// An action encoded as numbers. `number` identifies its message or, for the verb `other`, the action itself.
struct StepInput {
  enum Verb: UInt8 { case deliver, drop, duplicate, other }

  let verb: Verb
  let number: UInt32
  let machine: Int
}

/// The effect of an action on a cluster.
struct Step {
  /// A sentinel step number: the action is not enabled.
  static var impossible: UInt32 { .max }
  /// A sentinel step number: the action involves other machines, so its result depends on the whole cluster.
  static var notLocal: UInt32 { .max - 1 }

  let changes: UnsafeBufferPointer<(machine: Int, slot: UInt32)>
  let sent: UnsafeBufferPointer<UInt32>
  /// The amount that this step adds to the state's fingerprint, under each permutation of symmetric machines.
  let difference: UnsafeBufferPointer<UInt64>
  /// The amount that this step adds to the hash of the machine fields that `Model.record` reads.
  let recordedDifference: UInt64
  let links: UInt32
  /// The numbers of two interned lists of this step's events: those that the environment reads, and the history.
  let environmentEvents: UInt32
  let historyEvents: UInt32
  let takesMessage: Bool
  /// True if this step delivers a message and changes nothing else.
  let isIdle: Bool
  /// True if this step fires a timer whose only effect is to send messages.
  let onlySends: Bool
}

/// An entry in a state's list of possible actions (an `Enabled` value), encoded as numbers.
enum MenuItem {
  case deliveries
  case action(StepInput, cost: UInt32)
  case whenQuiet(StepInput)
  case messageFaults(drop: UInt32, duplicate: UInt32)
}

/// Computes the entries that the search's lookup tables lack, and hides the model's types from the search's inner loop.
///
/// The members are closures: protocol methods would not be specialized for the model, and run several times slower.
struct PartSource: Sendable {
  typealias Follower = @Sendable (Step, _ cost: UInt32, PartRow) -> UInt32

  let menu: @Sendable (PartRow) -> UInt32
  let step: @Sendable (StepInput, PartRow, _ mustBeLocal: Bool) -> UInt32
  let environment: Follower
  let history: Follower
}
