import LabEngine

/// The range of simulator steps during which one message is in flight.
public struct Journey: Equatable, Sendable {
  public var sent: Int
  /// The step at which the message is delivered or lost; nil if it is still in flight when the run ends.
  public var ended: Int?
  public var loss: Passage.Loss?

  public init(sent: Int, ended: Int? = nil, loss: Passage.Loss? = nil) {
    (self.sent, self.ended, self.loss) = (sent, ended, loss)
  }

  public init(_ passage: Passage) {
    self.init(sent: passage.sent.number, ended: passage.ended?.number)
    if case .lost(_, let loss) = passage.fate { self.loss = loss }
  }

  /// How far along its edge the message is drawn to travel: halfway if the network loses it or it never arrives.
  public var reach: Double { ended == nil || loss == .dropped || loss == .partitioned ? 0.5 : 1 }

  /// How far the message has travelled from sender to receiver at this time, from 0 to 1.
  ///
  /// - Parameter time: a step, plus the fraction of the time until the next one.
  public func progress(at time: Double) -> Double {
    guard let ended, ended > sent else { return reach }
    return reach * min(1, max(0, time - Double(sent)) / Double(ended - sent))
  }
}
