import ClusterModel
import LogBench
import LogContract
import LogDescriptors
import MachineContract
import Primitives
import ProgressGraph
import Testing
import VirtualLog

/// Method: a protocol's own machines and their `Replica`s take the same random actions, and must stay alike.
@Suite struct ReplicaTests {
  private static let protocols = LogProtocol.allCases.filter { $0 != .ideal }

  @Test func `the bench has the protocols of the file format`() {
    #expect(BenchKind.allCases.map(\.rawValue) == Self.protocols.map(\.rawValue))
  }

  @Test(arguments: protocols) func `a replica does what the machine inside does`(_ kind: LogProtocol) throws {
    let descriptor = try #require(kind.descriptor)
    try compare(descriptor)
  }

  @Test(arguments: VirtualLogConfiguration.LogletKind.allCases)
  func `so does a replica inside a replica`(_ loglet: VirtualLogConfiguration.LogletKind) throws {
    #expect((loglet.host != nil) == (loglet.home == .sharedLog))
    let descriptor = try #require(LogProtocol.virtualLog.descriptor)
    try compare(descriptor, loglet: loglet.rawValue)
  }

  private func compare<Log: LogDescriptor>(_: Log.Type, loglet: String? = nil) throws {
    var configuration = Log.Configuration()
    if let loglet {
      try #require(Log.Configuration.settings.first { $0.name == "loglet" }?.set(loglet, in: &configuration) == true)
    }
    let log = Log(configuration, first: MachineID(0))
    var (typed, erased) = (Walk(log.machines()), Walk(log.replicas()))
    for _ in 0..<200 {
      let (copy, fingerprint) = (erased.cluster, erased.cluster.fingerprint)
      typed.step()
      erased.step()
      try #require(erased.cluster.fingerprint == typed.cluster.fingerprint)
      try #require(copy.fingerprint == fingerprint, "a step leaves earlier copies alone")
    }
  }

  private struct Walk<M: Machine> {
    var cluster: Cluster<M>
    private var scratch = Cluster<M>.Scratch()
    private var generator = SeededGenerator(seed: 7)

    init(_ machines: [(machine: M, store: M.Store)]) {
      cluster = Cluster(machines)
      cluster.start(into: &scratch)
    }

    mutating func step() {
      let crash = Action<M>.crash(pick(cluster.machineIDs), pick([.keepPending, .losePending, .wipeDisk]))
      cluster.apply(pick(cluster.enabledActions() + [crash]), into: &scratch)
    }

    private mutating func pick<Option>(_ options: [Option]) -> Option {
      options[Int(generator.next(below: UInt64(options.count)))]
    }
  }
}
