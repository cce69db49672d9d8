public import Primitives

/// The steps and branches that lie on some path to a goal, such as a step or an answer of its handler.
public struct Way: Sendable {
  /// Something that a path can pass.
  enum Mark: Hashable, Sendable {
    case step(StepID)
    case branch(Branch)
    case outcome(of: StepID, CallOutcome)
  }

  /// One bit for each mark, by its number in `PathWalker.Shared`.
  private var words: [UInt64] = []

  /// True if no path leads to the goal.
  public var isEmpty: Bool { words.isEmpty }

  func contains(_ number: Int?) -> Bool {
    guard let number, number / 64 < words.count else { return false }
    return words[number / 64] >> UInt64(number % 64) & 1 == 1
  }

  mutating func insert(_ number: Int) {
    while words.count <= number / 64 { words.append(0) }
    words[number / 64] |= 1 << UInt64(number % 64)
  }

  mutating func formUnion(_ other: Way) {
    while words.count < other.words.count { words.append(0) }
    for position in other.words.indices { words[position] |= other.words[position] }
  }
}

/// One of the ways in which work can go on at a read, a write, a `choose` or a wait.
public struct Branch: Hashable, Sendable {
  public let step: StepID
  /// A position in `RowAccess.branches`, or among the options of a `choose` or the arms of a wait. The position after
  /// the last stands for the end of a loop, a timeout, and a write that is accepted.
  public let option: Int

  public init(at step: StepID, option: Int) { (self.step, self.option) = (step, option) }

  public static func refused(_ write: StepID) -> Branch { Branch(at: write, option: 0) }
  public static func accepted(_ write: StepID) -> Branch { Branch(at: write, option: 1) }
}

/// What a caller gets from a handler.
enum CallOutcome: Hashable, Sendable {
  case answer(String)
  /// With the text of its `fail`; nil for a refused write or a timeout.
  case error(NameID?)
  /// An error that only a fault causes.
  case fault
}

/// The ways to one goal, with and without a fault on them.
struct Ways: Sendable {
  private var withoutFault = Way()
  private var afterFault = Way()

  /// A fault can lead past any branch of a callee, so its paths count only for a goal that has no others.
  var preferred: Way { withoutFault.isEmpty ? afterFault : withoutFault }

  mutating func add(_ way: Way, hasFault: Bool) {
    if hasFault { afterFault.formUnion(way) } else { withoutFault.formUnion(way) }
  }
}
