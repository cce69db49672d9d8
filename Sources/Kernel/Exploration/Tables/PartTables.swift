/// The search's tables for a model, as plain numbers, so the inner loop is the same for every model and does no
/// reference counting. The number 0 means no cost or no events.
final class PartTables: @unchecked Sendable {
  let parts = Arena<Part>()
  let steps = Arena<Step>()
  let menus = Arena<UnsafeBufferPointer<MenuItem>>()
  let pool = ListPool()

  /// The memos are resized only between batches, and are otherwise thread-safe.
  var stepMemo = Memo()
  var menuMemo = Memo()
  var environmentMemo = Memo()
  var historyMemo = Memo()
}

/// One part of a state: a machine's state (slot), a message, the severed links, an environment or a history.
struct Part {
  /// One fingerprint per symmetry of the machines. A state's fingerprints are the sums over its parts.
  var fingerprints: UnsafeBufferPointer<UInt64>
  /// The part's position among the interned values of its kind.
  var value: UInt32
  /// The part's input to `Model.enabled`: a fingerprint for a machine's state, the classes for a message.
  var enabling: UInt64 = 0
  /// For a machine's state: a fingerprint of the fields that `Model.record` reads.
  var recorded: UInt64 = 0
  /// The receiving machine. Like `isAnswer`, it is set only if the part is a message.
  var receiver: UInt16 = 0
  var isAnswer = false
  /// Set only if the part is a machine's state.
  var isPaused = false
  /// Set only if the part is a history.
  var marks: StateMarks = []
}

/// An encoded action. `number` identifies its message or, for `other`, the action itself.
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
  /// The change to the state's fingerprint under each symmetry of the machines.
  let difference: UnsafeBufferPointer<UInt64>
  /// The change to the sum of `Part.recorded`.
  let recordedDifference: UInt64
  let links: UInt32
  /// The interned event lists that the environment and the history read.
  let environmentEvents: UInt32
  let historyEvents: UInt32
  let takesMessage: Bool
  /// True for a delivery that changes nothing.
  let isIdle: Bool
  /// True for a timer that changes nothing except by sending messages.
  let onlySends: Bool
}

/// `Enabled`, encoded as numbers.
enum MenuItem {
  case deliveries
  case action(StepInput, cost: UInt32)
  case whenQuiet(StepInput)
  case messageFaults(drop: UInt32, duplicate: UInt32)
}

/// Computes missing table entries, and hides the model's types from the inner loop.
///
/// It uses closures because protocol witnesses would not be specialized for the model, and run several times slower.
struct PartSource: Sendable {
  typealias Follower = @Sendable (Step, _ cost: UInt32, PartRow) -> UInt32

  let menu: @Sendable (PartRow) -> UInt32
  let step: @Sendable (StepInput, PartRow, _ mustBeLocal: Bool) -> UInt32
  let environment: Follower
  let history: Follower
}
