import LabEngine
import LogPictures
import Primitives
import ProgressGraph
import Results
import Stepping
import Testing

@Suite struct ReplicaNameTests {
  /// Method: the names that faults take, against those that each protocol gives its own rows.
  @Test(arguments: [
    "raft", "multipaxos", "multipaxos, learners: 2", "kafka", "bookkeeper, auto_recovery: true", "virtual_log",
    "virtual_log, placement: disaggregated", "virtual_log, loglet: backup", "virtual_log, loglet: kafka",
    "sequenced_log", "object_log",
  ])
  func aFaultNamesAMachineAsItsLogDoes(log: String) throws {
    let text = """
      name: one
      nodes: {web: {kind: client, do: [{send: jobs}]}, worker: {trigger: jobs, do: [{effect: email}]}}
      channels: {jobs: {kind: queue, log: {protocol: \(log)}}}
      """
    let graph = try #require(Lab.load(Array(text.utf8), file: "one.yaml").graph)
    let session = LabSession(graph, .calm(of: graph), RunOptions(seed: 1, logs: .replicated))
    let status = session.moment.logs[0]
    for row in status.picture.rows {
      let machine = try #require(status.machines.first { $0.id == row.machine })
      let (name, target) = (machine.name, machine.target)
      #expect((row.name + " ").hasPrefix(name + " "))
      let fault = try session.fault(written: "{pause: jobs/log/\(name.replacing(" ", with: "-")), for: 1s}")
      #expect(fault.kind == .pause(try #require(target), for: .seconds(1)))
    }
  }
}
