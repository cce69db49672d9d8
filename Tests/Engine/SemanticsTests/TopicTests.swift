import LabEngine
import LabTesting
import ProgressGraph
import Reporting
import Results
import Testing

/// The cells of Tests/Engine/failure-tables.md#stream-jobs, and what becomes of the records beside the one that fails.
@Suite struct TopicTests {
  @Test(arguments: Sweep.table(StreamCell.all), [LogChoice.ideal, .replicated])
  func streamCell(_ cell: StreamCell, _ logs: LogChoice) throws {
    let run = try LabRun(cell.text, scenario: CellGraph.scenario, logs: logs)
    #expect(
      run.outcome == cell.expected,
      "CELL \(cell.testDescription) | table: \(cell.expected) | run: \(run.outcome) | \(run.details)\n\(cell.text)")
  }

  private static func design(_ channel: String, _ worker: String, faults: [String], count: Int) -> String {
    """
    name: topic
    horizon: 5m
    channels: {jobs: {kind: topic, lease: 1s, \(channel)}}
    nodes:
      client: {kind: client, do: [{publish: jobs}]}
      worker: {trigger: jobs, \(worker), do: [{write: e1}]}
    scenarios:
      \(CellGraph.scenario):
        load: {count: \(count), every: 10ms}
        faults:
    \(faults.map { "      - \($0)" }.joined(separator: "\n"))
    """
  }

  private func done(_ run: LabRun) -> Int { run.trace.count { $0.text.contains("writes e1") } }

  /// Round robin: six records over three partitions. The second partition holds the poisoned one and one behind it.
  @Test(arguments: [LogChoice.ideal, .replicated])
  func aPoisonedRecordBlocksItsPartitionAndNoOther(_ logs: LogChoice) throws {
    let text = Self.design("partitions: 3", "work: none", faults: ["{poison: worker/e1, nth: 2}"], count: 6)
    let run = try LabRun(text, scenario: CellGraph.scenario, logs: logs)
    #expect(run.codes == [.stuck] && done(run) == 4, "\(run.details)")
    let parked = text.replacing("partitions: 3", with: "partitions: 3, dlq: true, max_deliveries: 2, redrive: me")
    let skipping = try LabRun(parked, scenario: CellGraph.scenario, logs: logs)
    #expect(skipping.codes == [.parked] && done(skipping) == 5, "\(skipping.details)")
  }

  /// A restart loop lets no checkpoint through, whatever partition a record lies in.
  @Test(arguments: [LogChoice.ideal, .replicated])
  func aPoisonedRecordStopsTheWholeStreamJob(_ logs: LogChoice) throws {
    let text = Self.design("partitions: 3", "kind: stream", faults: ["{poison: worker/e1, nth: 2}"], count: 6)
    let run = try LabRun(text, scenario: CellGraph.scenario, logs: logs)
    #expect(run.codes == [.stuck] && done(run) == 0, "\(run.details)")
  }

  /// Lag beyond the retention: what nobody came to is gone, for one group and not for another.
  @Test(arguments: [LogChoice.ideal, .replicated])
  func aGroupThatLagsBehindTheRetentionLosesRecords(_ logs: LogChoice) throws {
    var text = Self.design(
      "partitions: 1, retention: 30s", "work: idempotent", faults: ["{down: worker, at: 0s, for: 1m}"], count: 3)
    text = text.replacing("scenarios:", with: "  other: {trigger: jobs, do: [{write: e2}]}\nscenarios:")
    let run = try LabRun(text, scenario: CellGraph.scenario, logs: logs)
    #expect(run.codes == [.lost] && done(run) == 0, "\(run.details)")
    #expect(run.trace.count { $0.text.contains("writes e2") } == 3)
  }

  /// Offsets lie in the snapshot: whenever the job of a table dies, its rows are there once.
  @Test(arguments: [LogChoice.ideal, .replicated])
  func aTableIsMadeOnce(_ logs: LogChoice) throws {
    for ms in [5_000, 60_010, 60_012, 60_014, 60_016, 60_018, 60_020, 60_022, 60_024, 60_026, 60_030] {
      let text = """
        name: table
        channels: {facts: {kind: topic}, view: {kind: table, from: facts}}
        nodes:
          client: {kind: client, do: [{publish: facts}]}
          reader: {trigger: facts, do: [{read: view, max_age: 1h}, {effect: decision}]}
        scenarios: {cell: {faults: [{crash: view/broker, at: \(ms)ms}]}}
        """
      let run = try LabRun(text, scenario: CellGraph.scenario, logs: logs)
      #expect(run.codes == [], "\(ms) ms: \(run.details)")
    }
  }

  @Test func `a broker's restart does not make finished work stale`() throws {
    let text = """
      channels: {facts: topic, view: {kind: table, from: facts, every: 5s}}
      nodes:
        client: {kind: client, do: [{call: reader}]}
        reader: {do: [{publish: facts}, {read: view, max_age: 1m}, {effect: decision}]}
      scenarios: {cell: {faults: [{crash: facts/broker, at: 2s, restart: 5m}]}}
      """
    #expect(try LabRun(text, scenario: "cell", logs: .ideal).codes == [])
  }

  /// `rates: table` says that there is one, and not who makes it.
  @Test func aTableWithoutASourceIsEmptyAndCanBeRead() throws {
    let text = """
      name: empty
      channels: {rates: table}
      nodes:
        client: {kind: client, do: [{call: reader}]}
        reader: {do: [{read: rates, max_age: 1h}, {effect: decision}]}
      scenarios: {cell: {faults: [{crash: rates/broker, at: 1ms}, {partition: [rates, reader], at: 0s}]}}
      """
    #expect(try LabRun(text, scenario: nil, logs: .replicated).codes == [])
    #expect(try LabRun(text, scenario: "cell", logs: .replicated).codes == [])
  }

  // MARK: - Order

  /// Two records of one customer.
  private static func shared(_ faults: String, _ nodes: String, channel: String = "") -> String {
    """
    name: shared
    horizon: 5m
    channels: {jobs: {kind: topic, lease: 1s, key: customer_id\(channel)}}
    nodes:
      client: {kind: client, do: [{publish: jobs}]}
      \(nodes)
    scenarios:
      \(CellGraph.scenario):
        load: {count: 2, every: 10ms, same: [customer_id]}
        faults: [\(faults)]
    """
  }

  private static let dead = ", dlq: true, max_deliveries: 2, redrive: owner"

  /// F8, a stable key and one thread per partition: in order, also when the first needs a second delivery, and however
  /// many partitions the node works on at a time. A durable node commits at its start, and its runs race; so does what
  /// works on several at a time and commits before the work. HW501 says the same (`UnorderedWorkTests`).
  @Test(arguments: [LogChoice.ideal, .replicated])
  func onePartitionIsInOrder(_ logs: LogChoice) throws {
    for (work, codes) in [
      ("work: idempotent", []), ("work: transactional", []), ("kind: stream", []), ("work: durable", [.ooo]),
      ("concurrency: 4", []), ("concurrency: 4, ack: before", [.ooo]), ("ack: before", []),
    ] as [(String, Set<AnomalyCode>)] {
      let node = "worker: {trigger: jobs, \(work), do: [{call: dep}, {write: e1}]}\n  dep: {kind: external}"
      let text = Self.shared("{delay: worker -> dep, by: 500ms}", node)
      let run = try LabRun(text, scenario: CellGraph.scenario, logs: logs)
      #expect(run.codes == codes, "\(work): \(run.details)")
    }
  }

  /// F6 and F9 with a dead-letter topic: later records of the key overtake the parked one.
  @Test(arguments: [LogChoice.ideal, .replicated])
  func whatIsParkedIsOvertaken(_ logs: LogChoice) throws {
    for work in ["work: none", "work: idempotent", "work: transactional", "kind: stream"] {
      let node = "worker: {trigger: jobs, \(work), do: [{write: e1}]}"
      let text = Self.shared("{poison: worker/e1}", node, channel: Self.dead)
      let run = try LabRun(text, scenario: CellGraph.scenario, logs: logs)
      #expect(run.codes == [.ooo, .parked], "\(work): \(run.details)")
      let blocking = try LabRun(text.replacing(Self.dead, with: ""), scenario: CellGraph.scenario, logs: logs)
      #expect(blocking.codes == [.stuck], "\(work): \(blocking.details)")
    }
  }

  /// F10: a log that confirmed a record with one copy and lost it. Every group loses it, and nobody is told.
  @Test func aRecordThatTheLogLostIsLostForEveryGroup() throws {
    var text = Self.design(
      "log: {protocol: raft, weaken: {replication_quorum: 1}}", "latency: 20s",
      faults: [
        "{crash: jobs/log/2, at: 0s, restart: 10s}", "{crash: jobs/log/3, at: 0s, restart: 10s}",
        "{crash: jobs/log/1, at: 5s, disk: wipe, restart: 60s}", "{crash: worker, at: 6s, restart: 30s}",
        "{crash: other, at: 6s, restart: 30s}", "{crash: jobs/broker, at: 6s, restart: 30s}",
      ], count: 1)
    text = text.replacing("scenarios:", with: "  other: {trigger: jobs, latency: 20s, do: [{write: e2}]}\nscenarios:")
    text = text.replacing("lease: 1s", with: "lease: 45s")
    let weak = try LabRun(text, scenario: CellGraph.scenario, logs: .replicated)
    #expect(weak.codes == [.lost] && weak.details.split(separator: ";").count == 2, "\(weak.details)")
    let sound = text.replacing(", weaken: {replication_quorum: 1}", with: "")
    #expect(try LabRun(sound, scenario: CellGraph.scenario, logs: .replicated).codes == [])
  }

  /// F10 as well: two power cuts, and the longest log wins over the one that was confirmed. The third safekeeper is
  /// still cut off when the work is done, and has the record where the others have another: nobody will deliver it.
  @Test func aRecordThatOnlyACutOffReplicaHoldsIsLost() throws {
    let text = """
      name: overwritten
      channels: {orders: {kind: queue, log: {protocol: multipaxos, weaken: {donor_rule: lsn_only}}}}
      nodes:
        shop: {kind: client, do: [{send: orders}]}
        kitchen: {trigger: orders, latency: 100ms, work: idempotent, do: [{effect: meal, key: order_id}]}
      scenarios:
        cell:
          load: {count: 2, every: 5s}
          faults:
            - {partition: [orders/log/4, orders/log/2], at: 0s, for: 500ms}
            - {partition: [orders/log/4, orders/log/3], at: 0s, for: 500ms}
            - {crash: shop, at: 500ms}
            - {crash: orders/broker, at: 500ms}
            - {crash: orders/log/4, at: 500ms}
            - {partition: [orders/log/4, orders/log/1], at: 500ms, for: 4600ms}
            - {crash: orders/log/4, at: 5017ms}
            - {crash: orders/broker, at: 5017ms}
            - {crash: kitchen, at: 5017ms}
            - {partition: [orders/log/4, orders/log/3], at: 5017ms, for: 2s}
      """
    let weak = try LabRun(text, scenario: "cell", logs: .replicated)
    #expect(weak.codes == [.lost], "\(weak.details)")
    let sound = text.replacing(", weaken: {donor_rule: lsn_only}", with: "")
    #expect(try LabRun(sound, scenario: "cell", logs: .replicated).codes == [])
  }
}
