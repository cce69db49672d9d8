import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// What a crash loses of a log that confirms records before it syncs them.
///
/// Method: a record waits for its reader while every replica and the broker crash, earlier or later than the sync.
@Suite struct SyncTests {
  private static func load(_ log: String, faults: [String] = []) -> LoadedGraph {
    let text = """
      channels: {jobs: {kind: queue, log: {\(log)}}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: mail}]}
      scenarios: {it: {faults: [\(faults.joined(separator: ", "))]}}
      """
    return Lab.load(Array(text.utf8), file: "design.yaml")
  }

  private static func run(_ log: String, faults: [String]) throws -> ScenarioReport {
    try #require(Lab.check(load(log, faults: faults), CheckOptions(faults: 0)).scenarios.first)
  }

  @Test(
    arguments: ["protocol: raft, replicas: 1", "protocol: raft, replicas: 3", "protocol: kafka, replicas: 1"],
    [
      ("sync: 2m", "100s", "lose_unsynced", true), ("sync: 2m", "130s", "lose_unsynced", false),
      ("sync: 2m", "100s", "keep", false), ("sync: always", "100ms", "lose_unsynced", false),
      ("fsync: false", "20s", "lose_unsynced", true), ("fsync: false", "40s", "lose_unsynced", false),
      ("sync: 2m, unsynced: memory", "100s", "keep", true), ("sync: 2m, unsynced: memory", "130s", "keep", false),
      ("sync: never, unsynced: memory", "50m", "keep", true), ("sync: never", "50m", "keep", false),
    ])
  func `a crash loses what is not synced yet`(
    log: String, row: (keys: String, at: String, disk: String, isLost: Bool)
  ) throws {
    let crashes = (1...(log.hasSuffix("3") ? 3 : 1)).map { "{crash: jobs/log/\($0), at: \(row.at), disk: \(row.disk)}" }
    let others = ["{down: worker, at: 0s, for: 1h}", "{crash: jobs/broker, at: \(row.at)}"]
    let run = try Self.run("\(log), \(row.keys)", faults: crashes + others)
    #expect(run.unstruck.isEmpty && run.outcome == (row.isLost ? [.lost] : []))
  }

  @Test(arguments: ["raft", "kafka"])
  func `the broker keeps no record that its only replica had in memory`(protocol name: String) throws {
    let faults = ["{down: worker, at: 0s, for: 2m}", "{crash: jobs/log/1, at: 5s}"]
    #expect(
      try Self.run("protocol: \(name), replicas: 1, sync: 10s, unsynced: memory", faults: faults).outcome == [.lost])
  }

  @Test func `a new leader does not wait for the next sync`() throws {
    let run = try Self.run("protocol: raft, sync: never", faults: ["{crash: jobs/log/1, at: 2ms, restart: never}"])
    #expect(run.isComplete && run.outcome.isEmpty)
  }

  @Test(arguments: [
    ("protocol: raft, sync: 0s", "at least 1ms"), ("protocol: raft, sync: 1s, fsync: true", "contradicts"),
    ("protocol: kafka, sync: always, fsync: false", "contradicts"),
    ("protocol: raft, sync: always, unsynced: memory", "before it syncs"), ("protocol: bookkeeper, sync: 1s", "`sync`"),
  ])
  func `settings that cannot hold are refused`(log: String, message: String) {
    let loaded = Self.load(log)
    #expect(loaded.graph == nil && loaded.diagnostics.contains { $0.message.contains(message) })
  }
}
