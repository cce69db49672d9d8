public import LogContract
public import Primitives

/// The machines of the log: brokers, the object store and the metadata service. Constant over a run.
///
/// The group is a class so that its machines share one instance: machines are copied at every step of a search.
public final class ObjectGroup: Equatable, Sendable {
  public let rules: ObjectConfiguration
  public let first: MachineID
  /// The number of producers among which the appends injected by a test are divided in turn, starting from request 1.
  public let producers: Int
  /// Whether brokers retry, collect garbage and compact on their own timers, as in a graph. If false, a simulated
  /// operator requests collection and compaction, and every object counts as old enough to collect.
  public let runsItself: Bool

  public init(_ rules: ObjectConfiguration, first: MachineID = MachineID(0), producers: Int = 1, runsItself: Bool) {
    precondition(rules.impossibility == nil && producers >= 1, "a log that can work, and somebody who writes to it")
    (self.rules, self.first, self.producers, self.runsItself) = (rules, first, producers, runsItself)
  }

  public static func == (left: ObjectGroup, right: ObjectGroup) -> Bool {
    left === right
      || left.rules == right.rules && left.first == right.first && left.producers == right.producers
        && left.runsItself == right.runsItself
  }

  public var brokers: [MachineID] { (0..<rules.brokers).map { MachineID(first.index + $0) } }
  public var objectStore: MachineID { MachineID(first.index + rules.brokers) }
  public var service: MachineID { MachineID(objectStore.index + 1) }

  /// A request's producer and sequence number; nil without idempotence. A restarted client counts as a new producer.
  public func stamp(of request: ClientRequest) -> Stamp? {
    guard rules.idempotence else { return nil }
    guard let client = request.client else {
      let (number, producer) = (Int(request.number) - 1).quotientAndRemainder(dividingBy: producers)
      return Stamp(producer: producer, number: number)
    }
    return Stamp(
      producer: (client.index + 1) << 32 | Int(request.number >> 32), number: Int(request.number & 0xFFFF_FFFF))
  }

  /// A machine's short name: `B1` for a broker, `O` for the object store, `M` for the metadata service.
  public func name(of machine: MachineID) -> String {
    machine == objectStore ? "O" : machine == service ? "M" : "B\(machine.index - first.index + 1)"
  }

  /// The number shown for an object. Brokers use the numbers from 1 in rotation, and each broker restart adds 1000.
  public func number(of key: ObjectKey) -> Int {
    Int(key.life) * 1000 + Int(key.count) * rules.brokers + Int(key.broker) + 1
  }

  /// Formats keys as in `o1 o3`.
  public func words(for keys: [ObjectKey]) -> String {
    keys.isEmpty ? "nothing" : keys.map { "o\(number(of: $0))" }.joined(separator: " ")
  }
}
