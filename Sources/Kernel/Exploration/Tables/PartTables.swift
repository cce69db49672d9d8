/// All that the search knows of a model, as plain numbers: its inner loop is the same for every model, and counts no
/// reference. 0 stands for no cost and for no events.
final class PartTables: @unchecked Sendable {
  let parts = Arena<Part>()
  let steps = Arena<Step>()
  let menus = Arena<UnsafeBufferPointer<MenuItem>>()
  let pool = ListPool()

  /// They grow between two batches, and are otherwise safe for any number of threads.
  var stepMemo = Memo()
  var menuMemo = Memo()
  var environmentMemo = Memo()
  var historyMemo = Memo()
}

/// A slot, a message, a set of severed links, an environment or a history.
struct Part {
  /// By renaming. Those of a state are the sums over its parts.
  var fingerprints: UnsafeBufferPointer<UInt64>
  /// Its position among the values of its kind.
  var value: UInt32
  /// What `Model.enabled` reads of it: for a slot a fingerprint, for a message its classes.
  var enabling: UInt64 = 0
  /// Of a slot: a fingerprint of what `Model.record` reads.
  var recorded: UInt64 = 0
  /// Of a message.
  var receiver: UInt16 = 0
  var isAnswer = false
  /// Of a slot.
  var isPaused = false
  /// Of a history.
  var marks: StateMarks = []
}

/// An action, by the number of its message or its own.
struct StepInput {
  enum Verb: UInt8 { case deliver, drop, duplicate, other }

  let verb: Verb
  let number: UInt32
  let machine: Int
}

/// What an action does to a cluster.
struct Step {
  /// In place of the number of a step: the action is not enabled.
  static var impossible: UInt32 { .max }
  /// In place of the number of a step: the action involves other machines, so the whole cluster decides.
  static var notLocal: UInt32 { .max - 1 }

  let changes: UnsafeBufferPointer<(machine: Int, slot: UInt32)>
  let sent: UnsafeBufferPointer<UInt32>
  /// By renaming, what it adds to the fingerprint of the state.
  let difference: UnsafeBufferPointer<UInt64>
  /// What it adds to the sum of `Part.recorded`.
  let recordedDifference: UInt64
  let links: UInt32
  /// The events that each of them reads.
  let environmentEvents: UInt32
  let historyEvents: UInt32
  let takesMessage: Bool
  /// A delivery that changes nothing.
  let isIdle: Bool
  /// A timer that changes nothing but for what it sends.
  let onlySends: Bool
}

/// `Enabled`, in numbers.
enum MenuItem {
  case deliveries
  case action(StepInput, cost: UInt32)
  case whenQuiet(StepInput)
  case messageFaults(drop: UInt32, duplicate: UInt32)
}

/// Computes what the tables do not have yet, and hides the model's types from the inner loop.
///
/// Closures, because the witnesses of a protocol would not be specialized for the model, and run several times slower.
struct PartSource: Sendable {
  typealias Follower = @Sendable (Step, _ cost: UInt32, PartRow) -> UInt32

  let menu: @Sendable (PartRow) -> UInt32
  let step: @Sendable (StepInput, PartRow, _ mustBeLocal: Bool) -> UInt32
  let environment: Follower
  let history: Follower
}
