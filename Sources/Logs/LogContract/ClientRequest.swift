public import Primitives

/// The id of a client's request, as used between the machines of a log.
public struct ClientRequest: Equatable, Sendable, Fingerprintable {
  public let number: UInt64
  /// The client machine to reply to; nil for a request injected by a test, whose answer is only recorded as observed.
  public let client: MachineID?

  public init(_ number: UInt64, of client: MachineID?) { (self.number, self.client) = (number, client) }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(number)
    fingerprinter.feed(client)
  }
}
