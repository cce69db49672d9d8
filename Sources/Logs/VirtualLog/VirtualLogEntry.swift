public import LogContract
public import Primitives

/// Which append: the number that its client gave it, and the client; nil is the outside, whose numbers are unique.
public struct AppendID: Hashable, Sendable, Fingerprintable {
  public let client: MachineID?
  public let number: UInt64

  public init(client: MachineID?, number: UInt64) { (self.client, self.number) = (client, number) }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(client)
    fingerprinter.feed(number)
  }
}

/// What a loglet stores at one position: a payload with the append that it came by.
public struct VirtualLogEntry: LogPayload {
  public let request: AppendID
  public let payload: Payload

  public init(request: AppendID, payload: Payload) { (self.request, self.payload) = (request, payload) }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(request)
    fingerprinter.feed(payload)
  }
}
