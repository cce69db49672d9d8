public import MachineContract
public import Primitives
import Quorums

/// One machine of a partition: a broker, which leads or follows, or the controller. After the Kafka replication
/// protocol with a KRaft controller; what differs is listed in this target's README.md.
///
/// Owner: the driver that steps it.
public enum KafkaMachine: Machine {
  case broker(KafkaBroker)
  case controller(KafkaController)

  public typealias Message = KafkaMessage
  public typealias Timer = KafkaTimer
  public typealias Write = KafkaWrite
  public typealias Store = KafkaStore
  public typealias Operation = KafkaOperation

  public mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>) {
    // Consumed, so that the machine is moved out and back: a copy of it would make each change copy an array.
    switch consume self {
    case .broker(var broker):
      broker.step(input, into: &out)
      self = .broker(broker)
    case .controller(var controller):
      controller.step(input, into: &out)
      self = .controller(controller)
    }
  }

  public static func absorb(_ write: Write, into store: inout Store) { store.absorb(write) }

  public static func restart(from store: Store, previous: Self) -> Self {
    switch (previous, store) {
    case (.broker(let broker), .broker(let store)): .broker(KafkaBroker(restarting: broker, from: store))
    case (.controller(let controller), .controller(let store)):
      .controller(KafkaController(restarting: controller, from: store))
    case (.broker, .controller), (.controller, .broker):
      preconditionFailure("a machine starts from its own kind of disk")
    }
  }

  /// A broker loses everything. The controller stands for a quorum of its own, whose other members give a wiped one the
  /// metadata log back.
  public static func wiped(_ store: Store) -> Store {
    switch store {
    case .broker(let lost): .broker(KafkaBrokerStore(directory: lost.directory.next))
    case .controller: store
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .broker(let broker): fingerprinter.feed(broker)
    case .controller(let controller): fingerprinter.feed(controller)
    }
  }
}

extension KafkaMachine {
  /// Brokers and then their controller, settled: the first broker leads epoch 1, every replica is in sync and has a
  /// fetch waiting at the leader, and everything is on the disks.
  ///
  /// - Parameter spares: brokers that hold no replica, for reassignments to bring in.
  public static func group(
    startingAt first: MachineID, _ configuration: KafkaConfiguration, spares: Int = 0
  ) -> [(machine: Self, store: Store)] {
    let group = KafkaGroup(first: first, brokerCount: configuration.replicas + spares)
    var image = KafkaImage()
    // One record for each registration, and one for the partition.
    image.offset = UInt64(group.brokerCount) + 1
    image.brokers = group.positions.map { KafkaRegistration(epoch: UInt64($0) + 1, isFenced: false) }
    image.partition.replicas = (0..<configuration.replicas).map { group.broker(at: $0) }
    image.partition.leader = first
    image.partition.isr = ServerSet(first: configuration.replicas)
    image.partition.leaderEpoch = 1
    image.partition.partitionEpoch = 1
    let brokers = group.positions.map { position in
      let broker = KafkaBroker(group.broker(at: position), group, configuration, settledWith: image)
      return (machine: Self.broker(broker), store: Store.broker(KafkaBrokerStore()))
    }
    let controller = KafkaController(group, configuration, settledWith: image)
    return brokers + [(.controller(controller), .controller(controller.store))]
  }
}
