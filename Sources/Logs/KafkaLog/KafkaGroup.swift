public import Primitives

/// The machines of one partition, by `MachineID`: its brokers, spare ones last, and then their controller.
public struct KafkaGroup: Equatable, Sendable {
  public let first: MachineID
  /// Replicas at the start come first.
  public let brokerCount: Int

  public init(first: MachineID, brokerCount: Int) {
    precondition((1...16).contains(brokerCount), "a partition's brokers, spares included, are 1 to 16")
    self.first = first
    self.brokerCount = brokerCount
  }

  public var controller: MachineID { MachineID(first.index + brokerCount) }

  /// A broker's bit in every `ServerSet`, and its element in every array with one for each broker.
  public func position(of machine: MachineID) -> Int? {
    let position = machine.index - first.index
    return (0..<brokerCount).contains(position) ? position : nil
  }

  public func broker(at position: Int) -> MachineID { MachineID(first.index + position) }

  public var positions: Range<Int> { 0..<brokerCount }
}
