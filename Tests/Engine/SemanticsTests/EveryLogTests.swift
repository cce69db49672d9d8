import Checking
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// A graph comes to the same over every log: with nothing broken, with every single fault that a search knows, and with
/// one machine of the log gone for good.
///
/// Method: three small graphs, a queue, a topic and a journal, over the ideal log, which is the contract, and over
/// every protocol; what their runs observed is compared by anomaly and subject.
@Suite struct EveryLogTests {
  enum Kind: String, CaseIterable {
    case queue, topic, journal

    func text(_ log: String) -> String {
      switch self {
      case .queue:
        """
        name: every-log
        channels:
          orders: {kind: queue, log: {\(log)}, max_deliveries: 3, dlq: true}
        nodes:
          web: {kind: client, do: [{send: orders, key: order_id}]}
          worker: {trigger: orders, latency: 20ms, do: [{effect: mail}, {write: row, key: order_id}]}
        """
      case .topic:
        """
        name: every-log
        channels:
          orders: {kind: topic, log: {\(log)}, key: order_id, partitions: 2}
        nodes:
          web: {kind: client, do: [{publish: orders}]}
          stock: {trigger: orders, do: [{write: reserved, key: order_id}]}
          mailer: {trigger: orders, do: [{effect: mail}]}
        """
      case .journal:
        """
        name: every-log
        nodes:
          web: {kind: client, do: [{call: order, timeout: 60s}]}
          order:
            work: durable
            journal: {\(log)}
            do: [{call: pay, reliable: true}, {write: row, key: order_id}]
          pay: {do: [{effect: charge, key: order_id}]}
        """
      }
    }
  }

  /// Everything that is not the contract itself.
  static let protocols = LogProtocol.allCases.filter { $0 != .ideal }

  /// `DOUBLE mail`: what any run of a search came to.
  private func seen(_ text: String) throws -> Set<String> {
    let loaded = Lab.load(Array(text.utf8), file: "every-log.yaml")
    _ = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    let report = Lab.check(loaded, CheckOptions(run: RunOptions(seed: 1, logs: .replicated), faults: 1))
    let search = try #require(report.search)
    #expect(search.isComplete)
    return Set(search.violations.map { "\($0.code.rawValue) \($0.subject)" } + search.observed.map(\.code.rawValue))
  }

  @Test(arguments: Sweep.table(Kind.allCases))
  func `single faults come to the same over every log`(_ kind: Kind) throws {
    let wanted = try seen(kind.text("protocol: ideal"))
    for log in Self.protocols {
      let found = try seen(kind.text("protocol: \(log.rawValue)"))
      #expect(found == wanted, "\(kind) over \(log.rawValue)")
    }
  }

  /// The run with one machine of the log dead from 5 ms on, when the first append is under way.
  private func run(_ kind: Kind, _ log: String, without machine: Int) throws -> ScenarioReport {
    let target = kind == .journal ? "order/journal" : "orders/log"
    let loaded = Lab.load(Array(kind.text(log).utf8), file: "every-log.yaml")
    #expect(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))")
    let fault = "{crash: \(target)/\(machine), at: 3ms, restart: never}"
    guard case .plan(var plan) = Lab.plan(loaded, scenario: nil, faults: [fault], as: "fault") else {
      throw NoSuchFault(text: fault)
    }
    plan.load = Load(count: 3, every: .milliseconds(2))
    return try #require(Lab.run(loaded, plan, RunOptions(seed: 1, logs: .replicated)).scenarios.first)
  }

  /// The app server dies between getting a position and writing there, and the restarted broker has to read past it.
  @Test(arguments: [true, false]) func `work behind a hole is stuck unless somebody fills it`(_ fills: Bool) throws {
    let text = """
      name: hole
      channels:
        jobs: {kind: queue, log: {protocol: sequenced_log, storage_servers: 1, weaken: {fill_holes: \(fills)}}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: mail, key: id}]}
      scenarios:
        hole:
          faults:
            - {crash: jobs/log/4, at: 13ms, restart: 1s}
            - {crash: worker, at: 0s, restart: 1m}
            - {crash: jobs/broker, at: 30s, restart: 1s}
      """
    #expect(try LabRun(text, scenario: "hole", logs: .replicated).codes == (fills ? [] : [.stuck]))
  }

  struct NoSuchFault: Error {
    let text: String
  }

  /// A timeline has one place for its compute, in which the control plane starts it again; where that never happens,
  /// nobody writes. An object store and its metadata service each stand for a replicated service. Every other machine
  /// is one of several, or is not needed while nothing changes.
  @Test(arguments: Sweep.table(Kind.allCases, small: 3), protocols)
  func `work goes on without one machine of the log`(_ kind: Kind, _ log: LogProtocol) throws {
    let layout = LogSpecification(protocol: log).layout
    for machine in 1...layout.machineCount {
      let run = try run(kind, "protocol: \(log.rawValue)", without: machine)
      let isDone = !run.progress.isEmpty && run.progress.allSatisfy(\.isComplete)
      let isNeeded = ["compute", "object store", "metadata service"].contains(layout.role(at: machine - 1))
      // A sender waits for its confirmation forever; a caller times out.
      #expect(
        run.outcome == (isNeeded && kind != .journal ? [.stuck] : []) && run.isComplete,
        "without \(machine): \(run.anomalies)")
      #expect(isDone != isNeeded, "\(kind) over \(log.rawValue) without \(machine)")
    }
  }
}
