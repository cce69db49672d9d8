public import Primitives

/// A step with its virtual time.
public struct RunStep: Equatable, Sendable {
  public var number: Int
  public var time: SimInstant

  public init(_ number: Int, at time: SimInstant) {
    self.number = number
    self.time = time
  }
}
