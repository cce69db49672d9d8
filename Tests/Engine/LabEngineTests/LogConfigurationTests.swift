import BookKeeperLog
@testable import GraphFile
import EngineTesting
import KafkaLog
import LabEngine
import LabWorld
import GraphNodes
import LogContract
import MultiPaxosLog
import ObjectLog
import ProgressGraph
import RaftLog
import Results
import SequencedLog
import Testing
import Tracing
import VirtualLog

/// What a file may say of a log is what the protocol takes: key for key, value for value.
@Suite struct LogConfigurationTests {
  /// What only the bench can set: times and sizes about which the file format says nothing.
  private static let benchSettings = ["lag_timeout", "inflight", "pre_append", "reconfig_timeout"]

  private static func text(log: String) -> String {
    "name: g\nchannels: {q: {kind: queue, log: {\(log)}}}\nnodes: {n: {trigger: q, do: [{write: r}]}}\n"
  }

  @Test func `every knob of a protocol stands in a file, and none that it does not have`() throws {
    try check(.raft, RaftConfiguration.self)
    try check(.multipaxos, MultiPaxosConfiguration.self)
    try check(.kafka, KafkaConfiguration.self)
    try check(.bookkeeper, BookKeeperConfiguration.self)
    try check(.virtualLog, VirtualLogConfiguration.self)
    try check(.sequencedLog, SequencedConfiguration.self, benchOnly: ["trim"])
    try check(.objectLog, ObjectConfiguration.self, benchOnly: ["trim"])
  }

  private func check<C: LogConfiguration>(_ kind: LogProtocol, _ type: C.Type, benchOnly: [String] = []) throws {
    let benchSettings = Self.benchSettings + benchOnly
    let table = LogTables.table(kind)
    let weaken = try #require(table.keys.first { $0.name == "weaken" })
    guard case .table(let knobs) = weaken.shape else { throw Unreadable() }
    #expect(knobs.keys.map(\.name).sorted() == C.knobs.map(\.name).sorted(), "\(kind)")
    let settings = C.settings.map(\.name).filter { !benchSettings.contains($0) }
    let others = ["protocol", "weaken"] + LogSpecification.diskKeys
    #expect(table.keys.map(\.name).filter { !others.contains($0) }.sorted() == settings.sorted(), "\(kind)")
    for knob in C.knobs { try checkValues(of: knob, kind) { "weaken: {\(knob.name): \($0)}" } }
    for knob in C.settings where !benchSettings.contains(knob.name) {
      try checkValues(of: knob, kind) { "\(knob.name): \($0)" }
    }
  }

  private struct Unreadable: Error {}

  /// Every value that the knob names can be written, and is what the machines then go by.
  private func checkValues<C: LogConfiguration>(
    of knob: LogKnob<C>, _ kind: LogProtocol, _ entry: (String) -> String
  ) throws {
    for value in knob.values where !value.contains("...") && value != "coverage" {
      let text = "protocol: \(kind.rawValue), \(entry(value))"
      let (_, graph) = try graph(Self.text(log: text))
      let log = try #require(graph.channels.first?.log)
      #expect(knob.value(in: C(log)) == value, "\(kind) \(knob.name): \(value)")
    }
  }

  /// The first word of a layout that is not what its protocol makes of it would trap in the assembly.
  @Test(arguments: [
    "protocol: raft, replicas: 1", "protocol: raft, replicas: 9", "protocol: raft, snapshot_entries: 1",
    "protocol: kafka, replicas: 1",
    "protocol: kafka, replicas: 9, min_isr: 9, acks: 1", "protocol: bookkeeper, bookies: 1",
    "protocol: bookkeeper, bookies: 9, ensemble: 5, write_quorum: 3, ack_quorum: 1",
    "protocol: bookkeeper, auto_recovery: true", "protocol: multipaxos, trim: true",
    "protocol: multipaxos, acceptors: 1, learners: 9", "protocol: multipaxos, acceptors: 9",
    "protocol: virtual_log, log_servers: 1", "protocol: virtual_log, log_servers: 9",
    "protocol: virtual_log, log_servers: 3, placement: disaggregated", "protocol: virtual_log, loglet: backup",
    "protocol: virtual_log, loglet: backup, placement: disaggregated", "protocol: virtual_log, loglet: raft",
    "protocol: virtual_log, loglet: raft, placement: disaggregated", "protocol: virtual_log, loglet: multipaxos",
    "protocol: virtual_log, loglet: kafka", "protocol: virtual_log, loglet: kafka, log_servers: 9",
    "protocol: virtual_log, loglet: bookkeeper, log_servers: 1", "protocol: virtual_log, loglet: bookkeeper",
    "protocol: virtual_log, loglet: bookkeeper, log_servers: 9", "protocol: virtual_log, loglet: striped",
    "protocol: virtual_log, loglet: striped, log_servers: 1",
    "protocol: virtual_log, loglet: striped, placement: disaggregated", "protocol: sequenced_log, storage_servers: 1",
    "protocol: sequenced_log, storage_servers: 9, replication: quorum", "protocol: object_log, brokers: 1, ack: put",
    "protocol: object_log, brokers: 9, flush_interval: 1.5s",
  ])
  func `every size of a group works`(_ log: String) throws {
    let (loaded, _) = try graph(
      """
      name: sizes
      channels: {orders: {kind: queue, log: {\(log)}}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        worker: {trigger: orders, do: [{write: row, key: order_id}]}
      """)
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: [], as: "fault") else {
      throw Unreadable()
    }
    let run = try #require(Lab.run(loaded, plan, RunOptions(seed: 1, logs: .replicated)).scenarios.first)
    #expect(run.outcome == [] && run.isComplete)
  }

  @Test(arguments: [
    "sequenced_log, storage_servers: 2, min_copies: 3", "sequenced_log, suspect_timeout: 0s",
    "object_log, ack: put, idempotence: true", "object_log, orphan_age: 2d",
  ])
  func `settings that cannot work are mistakes in the file`(_ log: String) {
    let loaded = Lab.load(Array(Self.text(log: "protocol: \(log)").utf8), file: "g.yaml")
    #expect(loaded.diagnostics.map(\.code) == ["HW020"])
  }

  @Test func `clients know how long brokers gather by default`() {
    #expect(LogSpecification(protocol: .objectLog).batchingWait == ObjectConfiguration().flushInterval)
  }

  @Test func `a quorum that nobody can reach is a mistake in the file`() {
    let text = Self.text(log: "protocol: raft, weaken: {election_quorum: 4}")
    let loaded = Lab.load(Array(text.utf8), file: "g.yaml")
    #expect(loaded.diagnostics.contains { $0.code == "HW020" && $0.message.contains("`election_quorum` is 4") })
  }
}
