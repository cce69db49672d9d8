/// What one of several programs does of the check of one design: its pieces are dealt out in turn, like cards.
///
/// Piece 0 is the rest, everything but the tries of a search; the tries are numbered from 1. Every program finds out
/// for itself which tries there are: that takes one run without faults.
public struct Share: Equatable, Sendable {
  /// How many programs there are.
  public let count: Int
  private let turn: Int

  /// - Parameters:
  ///   - number: of the program, from 1.
  ///   - design: the position of the design among all that are checked, so that not everybody begins with the same one.
  public init(_ number: Int, of count: Int, design: Int) {
    precondition((1...count).contains(number) && design >= 0, "programs are numbered from 1")
    self.count = count
    turn = (number - 1 + count - design % count) % count
  }

  /// Of a check that one program does alone.
  public static let everything = Share(1, of: 1, design: 0)

  package func takes(_ piece: Int) -> Bool { piece % count == turn }

  /// How many of the pieces from 0 to `last` it takes.
  func pieces(upTo last: Int) -> Int { last < turn ? 0 : (last - turn) / count + 1 }

  /// Whether everything but the tries is done here.
  package var hasRest: Bool { takes(0) }
}
