/// The steps in which a message is on its way.
public struct Journey: Equatable, Sendable {
  public var sent: Int
  /// Nil for one that is still under way when the run ends.
  public var ended: Int?
  public var loss: Passage.Loss?

  public init(sent: Int, ended: Int? = nil, loss: Passage.Loss? = nil) {
    (self.sent, self.ended, self.loss) = (sent, ended, loss)
  }

  public init(_ passage: Passage) {
    self.init(sent: passage.sent.number, ended: passage.ended?.number)
    if case .lost(_, let loss) = passage.fate { self.loss = loss }
  }

  /// How much of the way it ever covers. The network loses a message half way; a dead receiver, at its door.
  public var reach: Double { ended == nil || loss == .dropped || loss == .partitioned ? 0.5 : 1 }

  /// How much of the way is behind it, 0...1.
  ///
  /// - Parameter time: a step, and the share of the time until the next one.
  public func progress(at time: Double) -> Double {
    guard let ended, ended > sent else { return reach }
    return reach * min(1, max(0, time - Double(sent)) / Double(ended - sent))
  }
}
