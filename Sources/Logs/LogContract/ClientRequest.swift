public import Primitives

/// One request of one client, as the machines of a log name it among themselves.
public struct ClientRequest: Equatable, Sendable, Fingerprintable {
  public let number: UInt64
  /// Nil for a `LogOperation`, whose answer is only observed.
  public let client: MachineID?

  public init(_ number: UInt64, of client: MachineID?) { (self.number, self.client) = (number, client) }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(number)
    fingerprinter.feed(client)
  }
}
