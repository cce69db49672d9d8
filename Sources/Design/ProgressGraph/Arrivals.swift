public import Primitives

/// The start times of the requests of an open-loop load, in order. A longer load keeps the same earlier times.
public struct Arrivals: IteratorProtocol, Sequence, Sendable {
  private let load: Load
  private var generator: SeededGenerator
  private var part = 0
  private var partStart = SimInstant.start
  /// The request count so far in the current load phase. Each request adds 1, or for Poisson an exponential with mean
  /// 1.
  private var progress = 0.0

  public init(of load: Load, seed: UInt64) {
    self.load = load
    generator = SeededGenerator(seed: seed).fork(label: "arrivals")
  }

  public mutating func next() -> SimInstant? {
    guard load.shape != nil else {
      defer { progress += 1 }
      return Int(progress) < load.count ? .start + load.every * Int64(progress) : nil
    }
    let parts = load.parts
    while part < parts.count {
      let current = parts[part]
      progress += current.isPoisson ? Double(generator.draw(.exponential(mean: .seconds(1))).microseconds) / 1e6 : 1
      if progress <= current.count, current.count > 0 {
        return partStart + current.offset(after: current.isPoisson ? progress : progress - 1)
      }
      (part, partStart, progress) = (part + 1, partStart + current.length, 0)
    }
    return nil
  }
}

extension Load.Part {
  /// The time into this load phase at which the integral of its request rate reaches `triggers`.
  fileprivate func offset(after triggers: Double) -> SimDuration {
    guard triggers > 0 else { return .zero }
    let (first, area) = (Double(from.perHour), triggers * 3.6e9)
    let slope = Double(to.perHour - from.perHour) / Double(length.microseconds)
    let reached = max(0, first * first + 2 * slope * area).squareRoot()
    return .microseconds(Int64(2 * area / (first + reached)))
  }
}
