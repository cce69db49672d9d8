public import Primitives

/// What the outside may ask of the machines of a log with no client machine in between, whatever the protocol. Answers
/// are observations. A protocol adds operations of its own, as those of whoever runs the system.
public protocol LogOperation: Fingerprintable, Equatable, Sendable {
  /// Appends, once; an answer that never comes leaves the outcome unknown.
  static func append(request: UInt64, _ payload: Payload) -> Self
  /// A linearizable read of everything from a client's position to the committed tail.
  static func read(request: UInt64, from position: UInt64) -> Self
}
