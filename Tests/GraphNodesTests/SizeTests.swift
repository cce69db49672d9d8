import BookKeeperLog
import GraphNodes
import KafkaLog
import LabWorld
import MultiPaxosLog
import RaftLog
import Testing
import VirtualLog

/// Every action moves a machine out of its slot and back, and moves messages: none of them may grow because a protocol
/// that a graph does not use is large.
@Suite struct SizeTests {
  @Test func `messages are no larger than those of nodes`() {
    #expect(MemoryLayout<LabMessage>.size <= MemoryLayout<NodeMessage>.size + 1)
  }

  private static var replicas: [Int] {
    [
      MemoryLayout<RaftMachine<Record>>.size, MemoryLayout<KafkaMachine<Record>>.size,
      MemoryLayout<BookKeeperMachine<Record>>.size, MemoryLayout<MultiPaxosMachine<Record>>.size,
      MemoryLayout<VirtualLogMachine<Record>>.size,
    ]
  }

  @Test func `machines are no larger than nodes and brokers`() {
    let (node, broker) = (MemoryLayout<NodeMachine>.size, MemoryLayout<BrokerMachine>.size)
    #expect(MemoryLayout<LabMachine>.size <= max(node, broker) + 1, "\(node) \(broker), \(Self.replicas)")
  }
}
