/// A state as a few numbers. What they mean is up to its space.
public typealias Row = UnsafeBufferPointer<UInt32>

/// A graph of states as the explorer sees it. All but `prepare` is called from several threads at once.
public protocol StateSpace: Sendable {
  /// Enough to make the row of a successor: most successors were seen before and never need one.
  associatedtype Move: Sendable

  var start: (row: [UInt32], fingerprint: UInt64) { get }

  /// Appends what may come next, in an order that depends on the state alone.
  ///
  /// - Parameter choice: if there is one, the others may be left out.
  func transitions(from row: Row, only choice: Int?, into transitions: inout [Transition<Move>])

  /// Appends the row of a successor.
  func apply(_ move: Move, to row: Row, into words: inout [UInt32])

  func marks(of row: Row) -> StateMarks

  /// Called now and then while no other thread is at work.
  func prepare()
}

public struct Transition<Move: Sendable>: Sendable {
  /// Of the successor. Two states that share it count as one.
  let fingerprint: UInt64
  let move: Move
  /// Its number among the choices of its state.
  let choice: UInt16

  public init(_ move: Move, choice: Int, to fingerprint: UInt64) {
    precondition(choice <= UInt16.max, "no state has that many choices")
    (self.fingerprint, self.move, self.choice) = (fingerprint, move, UInt16(choice))
  }
}
