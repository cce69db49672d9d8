import LogBench
import Primitives
import Testing

/// Method: what the protocols cost is measured, and the figures are those that their message flows give by hand.
@Suite struct BenchComparisonTests {
  private static let all = BenchKind.allCases.compactMap { $0.measure() }

  private static func measures(_ kind: BenchKind) -> BenchMeasures? { all.first { $0.kind == kind } }

  /// Those whose orderer takes the entry and sends the copies.
  private static let converged = BenchKind.allCases.filter { $0 != .sequencedLog && $0 != .objectLog }

  @Test(arguments: converged) func `an append is committed two delays after its orderer has it`(
    _ kind: BenchKind
  ) throws {
    let measures = try #require(Self.measures(kind))
    #expect(measures.delaysToCommit == 2 && measures.delaysAtClient == 4)
    #expect(measures.messages >= measures.messagesToCommit)
  }

  @Test(
    arguments: [(.raft, 4), (.multipaxos, 6), (.kafka, 4), (.bookkeeper, 6), (.virtualLog, 4)]
      as [(BenchKind, Int)])
  func `messages to the commit are two for each machine that stores, the orderer left out`(
    _ kind: BenchKind, _ messages: Int
  ) throws {
    #expect(try #require(Self.measures(kind)).messagesToCommit == messages)
  }

  @Test func `a chain costs two delays and a write for each member, a quorum for all of them`() throws {
    let chain = try #require(Self.measures(.sequencedLog))
    #expect(chain.delaysToCommit == 8 && chain.messages == 8 && chain.writesOnPath == 3 && !chain.survivesSlowMachine)
    let quorum = try Card.order(.sequencedLog, "replication=quorum").measure()
    #expect(quorum.delaysToCommit == 4 && quorum.messages == 8 && quorum.writesOnPath == 1)
    #expect(quorum.survivesSlowMachine)
  }

  @Test func `an object and its pointer are written one after the other, once the batch is closed`() throws {
    let measures = try #require(Self.measures(.objectLog))
    #expect(measures.batchingWait == .milliseconds(250) && measures.delaysToCommit == 4)
    #expect(measures.messages == 4 && measures.writesOnPath == 2)
  }

  @Test func `where the entry goes`() {
    #expect(Self.all.map(\.copiesThroughOrderer) == [3, 4, 3, 4, 3, 0, 0])
    // A pageserver of MultiPaxos asks every safekeeper.
    #expect(Self.all.map(\.copiesBetweenZones) == [2, 4, 2, 2, 2, 2, 0])
  }

  @Test func `of those only Kafka waits for its slowest replica, and for no disk`() {
    for measures in Self.all where Self.converged.contains(measures.kind) {
      #expect(measures.survivesSlowMachine == (measures.kind != .kafka))
      #expect(measures.writesOnPath == (measures.kind == .kafka ? 0 : 1))
    }
  }

  @Test(arguments: BenchKind.allCases) func `every protocol has an orderer again, once it is lost or restarted`(
    _ kind: BenchKind
  ) throws {
    let measures = try #require(Self.measures(kind))
    #expect(measures.restartOutage != nil)
    // A compute is started by the control plane, which the bench leaves to requests. The metadata service stands for
    // one that is replicated, and has no successor.
    #expect((measures.outage == nil) == (kind == .multipaxos || kind == .objectLog))
  }
}
