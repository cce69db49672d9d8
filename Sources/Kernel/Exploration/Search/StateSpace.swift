/// A search state encoded as a few 32-bit words, whose meaning its `StateSpace` defines.
public typealias Row = UnsafeBufferPointer<UInt32>

/// The state graph that the explorer searches. Every member except `prepare` is called concurrently.
public protocol StateSpace: Sendable {
  /// The data needed to encode a successor state later. Encoding is deferred, as most successors were already visited.
  associatedtype Move: Sendable

  var start: (row: [UInt32], fingerprint: UInt64) { get }

  /// Appends the transitions out of the encoded state `row`, in an order that depends only on that state.
  ///
  /// - Parameter choice: the index of the only transition that is needed; nil if all are.
  func transitions(from row: Row, only choice: Int?, into transitions: inout [Transition<Move>])

  /// Appends to `words` the encoding of the state that `move` leads to from the encoded state `row`.
  func apply(_ move: Move, to row: Row, into words: inout [UInt32])

  func marks(of row: Row) -> StateMarks

  /// Lets the state space resize its caches. The search calls this periodically, while no other thread is running.
  func prepare()
}

public struct Transition<Move: Sendable>: Sendable {
  /// The successor's fingerprint. Two states with the same fingerprint count as one.
  let fingerprint: UInt64
  let move: Move
  /// The index of the transition's action among the possible actions of the source state.
  let choice: UInt16

  public init(_ move: Move, choice: Int, to fingerprint: UInt64) {
    precondition(choice <= UInt16.max, "no state has that many choices")
    (self.fingerprint, self.move, self.choice) = (fingerprint, move, UInt16(choice))
  }
}
