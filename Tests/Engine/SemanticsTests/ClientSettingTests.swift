import LabEngine
import ProgressGraph
import Results
import Testing

/// Orderly stops, abandoned runs, uncommitted output and senders (Tests/Engine/SemanticsTests/README.md#clients).
@Suite struct ClientSettingTests {
  private func run(_ design: String, _ faults: String, load: String = "count: 1") throws -> LabRun {
    try LabRun("\(design)\nscenarios: {run: {load: {\(load)}, faults: [\(faults)]}}", scenario: "run", logs: .ideal)
  }

  // MARK: An orderly stop

  private static let deploy = "{deploy: worker, at: 10s, grace: 25s}"

  private static func exports(_ response: String = "requeue", worker: String = "ack: fetch") -> String {
    """
    channels:
      exports: {kind: queue, max_hold: forever, max_deliveries: 1, on_shutdown: \(response)}
    nodes:
      web: {kind: client, do: [{send: exports}]}
      worker: {trigger: exports, \(worker), do: [{effect: mail}, {compute: archive, takes: 2m}, {effect: upload}]}
    """
  }

  @Test(arguments: ["ack: fetch", "ack: after", "ack: fetch, instances: 2"])
  func `a shutdown requeues the job, and uses up no delivery`(worker: String) throws {
    // The second instance takes the job over, and is stopped in its turn.
    let mails = Array(repeating: "mail", count: worker.contains("instances") ? 3 : 2)
    #expect(try run(Self.exports(worker: worker), Self.deploy).effects == mails + ["upload"])
  }

  @Test(arguments: [
    "{crash: worker, at: 10s}", "\(deploy), {crash: worker, at: 20s}", "\(deploy), {pause: worker, at: 20s, for: 1m}",
  ])
  func `a worker that crashes or hangs requeues nothing`(faults: String) throws {
    #expect(try run(Self.exports(), faults).effects == ["mail"])
  }

  @Test func `a worker fetches its requeued job as soon as it is back`() throws {
    let trace = try run(Self.exports(), Self.deploy).trace
    #expect(trace.count { $0.verb == .delivered } == 2)
    #expect(!trace.contains { $0.verb == .leaseExpired })
  }

  @Test func `a job is not requeued if it is killed, acknowledged or done in time`() throws {
    #expect(try run(Self.exports("kill"), Self.deploy).effects == ["mail"])
    #expect(try run(Self.exports(worker: "ack: before"), Self.deploy).effects == ["mail"])
    #expect(try run(Self.exports(), "{deploy: worker, at: 10s, grace: 5m}").effects == ["mail", "upload"])
  }

  @Test func `saved runs of earlier releases requeue nothing`() throws {
    var graph = try #require(Lab.load(Array(Self.exports().utf8), file: "exports.yaml").graph)
    graph.adopt(.current)
    #expect(graph.channels[0].onShutdown == .requeue)
    graph.adopt(.release5)
    #expect(graph.channels[0].onShutdown == .kill)
  }

  // MARK: Abandoned runs

  private static func support(_ response: String = "abandon", between step: String = "{wait: 10s}") -> String {
    """
    nodes:
      user: {kind: client, do: [{call: support}]}
      support:
        work: durable
        on_restart: \(response)
        do: [{reply: ok}, {effect: refund}, \(step), {effect: mail}]
    """
  }

  @Test(arguments: [
    "{crash: support, at: 5s}", "{crash: support, at: 5s, restart: 30s}", "{deploy: support, at: 5s}",
    "{crash: support, at: 5s}, {crash: support, at: 20s}",
  ])
  func `an open run is abandoned, and a new one is not`(faults: String) throws {
    let abandoned = try run(Self.support(), faults, load: "count: 2, every: 1m")
    #expect(abandoned.rootsOfEffects == [1, 2, 2] && abandoned.codes.contains(.stuck))
    #expect(try run(Self.support("resume"), faults, load: "count: 2, every: 1m").rootsOfEffects == [1, 1, 2, 2])
  }

  @Test func `a run that only waits for a signal goes on when it comes`() throws {
    let design = Self.support(between: "{wait: approval, from: outside}")
    #expect(try run(design, "{crash: support, at: 5s}").effects == ["refund", "mail"])
    #expect(try run(design, "{crash: support, before: mail}").effects == ["refund"])
  }

  // MARK: Uncommitted output

  private static func fares(work: String = "none") -> String {
    """
    channels:
      trips: {kind: topic}
      fares: {kind: topic}
    nodes:
      car: {kind: client, do: [{publish: trips}]}
      pricing: {kind: stream, work: \(work), checkpoint: 10s, trigger: trips, do: [{publish: fares}]}
      books: {trigger: {fares: {isolation: read_uncommitted}}, work: transactional, do: [{write: early}]}
      audit: {trigger: fares, do: [{write: late}]}
    """
  }

  @Test(arguments: ["none", "idempotent", "transactional"])
  func `only a reader of uncommitted output sees what is aborted`(work: String) throws {
    let run = try run(Self.fares(work: work), "{crash: pricing, at: 5s}")
    #expect(run.effects == ["early", "early", "late"] && run.codes == [.dup], "\(run.details)")
  }

  @Test(arguments: [
    "", "{crash: fares/broker, at: 5s}", "{crash: fares/broker, at: 15s}", "{drop: pricing -> fares}",
    "{drop: fares -> pricing}", "{duplicate: pricing -> fares}", "{crash: pricing, at: 15s}",
  ])
  func `without an abort each reader gets the record once`(faults: String) throws {
    let run = try run(Self.fares(), faults)
    #expect(run.effects == ["early", "late"] && run.codes.isEmpty, "\(run.details)")
  }

  // MARK: Senders

  private static func mails(_ send: String) -> String {
    """
    channels:
      mails: {kind: queue, dedup: forever}
    nodes:
      web: {kind: client, do: [\(send)]}
      mailer: {trigger: mails, do: [{effect: mail}]}
    """
  }

  @Test(arguments: [
    ("{send: mails}", [1, 2, 3, 4]), ("{send: mails, await: false}", [1]),
    ("{do: [{send: mails}], within: 3s, on_error: ignore}", [1]),
  ])
  func `a frozen broker is killed`(send: String, delivered: [Int]) throws {
    let faults = "{pause: mails/broker, at: 1s, for: 20s}, {crash: mails/broker, at: 10s}"
    #expect(try run(Self.mails(send), faults, load: "count: 4, every: 2s").rootsOfEffects.sorted() == delivered)
  }
}
