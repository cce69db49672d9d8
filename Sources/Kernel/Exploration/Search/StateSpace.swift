/// A state encoded as a few words, whose meaning its `StateSpace` defines.
public typealias Row = UnsafeBufferPointer<UInt32>

/// The state graph that the explorer searches. Every member except `prepare` is called concurrently.
public protocol StateSpace: Sendable {
  /// The data needed to encode a successor state. It is encoded lazily, since most successors were already visited.
  associatedtype Move: Sendable

  var start: (row: [UInt32], fingerprint: UInt64) { get }

  /// Appends the state's transitions, in an order that depends only on the state.
  ///
  /// - Parameter choice: if given, all other transitions may be omitted.
  func transitions(from row: Row, only choice: Int?, into transitions: inout [Transition<Move>])

  /// Appends the encoding (row) of a successor state.
  func apply(_ move: Move, to row: Row, into words: inout [UInt32])

  func marks(of row: Row) -> StateMarks

  /// Called periodically, while no other thread is running.
  func prepare()
}

public struct Transition<Move: Sendable>: Sendable {
  /// The successor's fingerprint. Two states with the same fingerprint count as one.
  let fingerprint: UInt64
  let move: Move
  /// The transition's index among the choices of its source state.
  let choice: UInt16

  public init(_ move: Move, choice: Int, to fingerprint: UInt64) {
    precondition(choice <= UInt16.max, "no state has that many choices")
    (self.fingerprint, self.move, self.choice) = (fingerprint, move, UInt16(choice))
  }
}
