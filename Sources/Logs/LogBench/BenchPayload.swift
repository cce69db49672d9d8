public import LogContract
import Primitives

/// What the bench appends: payloads that no two appends share, named a, b, c and so on.
public typealias BenchPayload = Payload

extension BenchPayload {
  /// - Parameter number: counts from 1. The request of its append has the same number.
  public init(_ number: UInt8) {
    precondition(number > 0, "payloads count from 1")
    self.init(Letter(number: number))
  }

  /// Precondition: the bench made this payload.
  public var number: UInt8 { self[as: Letter.self].number }
}

private struct Letter: LogPayload, CustomStringConvertible {
  let number: UInt8

  func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(UInt64(number)) }

  /// a to z, then a2 to z2 and so on.
  var description: String {
    let letter = String(UnicodeScalar(UInt8(ascii: "a") + (number - 1) % 26))
    let round = (number - 1) / 26
    return round == 0 ? letter : "\(letter)\(round + 1)"
  }
}
