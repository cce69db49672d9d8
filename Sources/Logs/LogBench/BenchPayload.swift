public import LogContract
public import Primitives

/// What the bench appends: payloads that no two appends share, named a, b, c and so on.
public struct BenchPayload: LogPayload {
  /// Counts from 1. The request of its append has the same number.
  public let number: UInt8

  public init(_ number: UInt8) {
    precondition(number > 0, "payloads count from 1")
    self.number = number
  }

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(UInt64(number)) }
}

extension BenchPayload: CustomStringConvertible {
  /// a to z, then a2 to z2 and so on.
  public var description: String {
    let letter = String(UnicodeScalar(UInt8(ascii: "a") + (number - 1) % 26))
    let round = (number - 1) / 26
    return round == 0 ? letter : "\(letter)\(round + 1)"
  }
}
