import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

/// Tasks, a producer's buffer and the owner of a partition (Tests/Engine/SemanticsTests/README.md#in-one-process).
@Suite struct ProcessTests {
  private func run(_ design: String, _ faults: String = "", load: String = "1") throws -> LabRun {
    try LabRun("\(design)\nscenarios: {run: {load: \(load), faults: [\(faults)]}}", scenario: "run", logs: .ideal)
  }

  // MARK: Tasks

  private func api(_ settings: String = "", task: String = "") -> String {
    """
    nodes:
      web: {kind: client, do: [{call: api, retry: 1}]}
      api: {\(settings)do: [{do: [{compute: 5s}, {effect: mail}], await: false\(task)}, {write: order, key: id}]}
    """
  }

  @Test(arguments: ["", "serial: id, ", "serial: true, "])
  func `a task holds neither the reply, a slot nor a lock`(settings: String) throws {
    let run = try run(api(settings), load: "{count: 2, every: 100ms, same: [id]}")
    #expect(run.effects == ["order", "mail", "mail"] && !run.isFailure)
  }

  @Test(arguments: [
    ("{crash: api, at: 1s}", 0), ("{pause: api, at: 1s, for: 1m}", 1), ("{deploy: api, at: 1s, grace: 10s}", 1),
    ("{deploy: api, at: 1s, grace: 1s}", 0), ("{down: api, at: 1s, for: 1m}", 1), ("{drop: api -> web}", 2),
  ])
  func `a task shares the fate of its process, and each attempt starts one`(fault: String, mails: Int) throws {
    let run = try run(api(), fault)
    #expect(run.effects.count { $0 == "mail" } == mails)
    #expect(run.codes.contains(.lost) == (mails == 0))
  }

  @Test(arguments: [
    ("", "{poison: api/mail}", ["order"]), (", retry: 1", "{drop: api/mail}", ["order", "mail", "mail"]),
    (", within: 1s, on_error: [{effect: sorry}]", "", ["order", "sorry"]),
  ])
  func `an error of a task stays in it`(task: String, fault: String, effects: [String]) throws {
    let run = try run(api(task: task), fault)
    #expect(run.effects == effects && !run.isFailure)
  }

  @Test func `a provider that accepts keys applies the effects of its task once`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: api, retry: 2, key: id}]}
        api: {kind: external, idempotency: true, do: [{do: [{compute: 2s}, {effect: mail}], await: false}]}
      """
    #expect(try run(design, "{drop: api -> web}").effects == ["mail"])
  }

  // MARK: Buffers

  @Test(arguments: [("key: id", ["made", "paid"]), ("fifo: false", ["paid", "made"])])
  func `a buffer keeps the order of a key`(order: String, effects: [String]) throws {
    let design = """
      channels: {bus: {product: kafka, start: earliest, \(order)}}
      nodes:
        web: {kind: client, do: [{publish: bus, event: made, await: false}, {publish: bus, event: paid, await: false}]}
        reader: {trigger: bus, do: [{when: made, effect: made}, {when: paid, effect: paid}]}
      """
    #expect(try run(design, "{drop: web -> bus}").effects == effects)
  }

  @Test(arguments: [
    ("kafka", "{drop: api -> clicks}", 1), ("kafka", "{partition: [api, clicks], for: 118s}", 1),
    ("kafka", "{partition: [api, clicks], for: 122s}", 0),
    ("kafka_librdkafka", "{partition: [api, clicks], for: 4m}", 1),
    ("kafka", "{crash: api, after: clicks}", 0), ("kafka", "{crash: api, at: 25ms}", 0),
    ("kafka", "{deploy: api, at: 22ms}", 1), ("pubsub_ordered", "{partition: [api, clicks], for: 2h}", 1),
    ("rabbitmq_stream", "{drop: api -> clicks}", 0), ("rabbitmq_stream", "{crash: api, at: 25ms}", 1),
  ])
  func `a buffer repeats until its timeout, and dies with its process`(product: String, fault: String, count: Int)
    throws
  {
    let design = """
      channels: {clicks: {product: \(product), start: earliest}}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{publish: clicks, await: false}]}
        counter: {trigger: clicks, do: [{effect: count}]}
      """
    #expect(try run(design, fault).effects.count == count)
  }

  // MARK: Owners

  private static let orderedChannels = [
    "product: kafka", "product: kinesis, start: earliest", "product: sqs_fifo", "product: pulsar_key_shared",
    "product: pubsub_ordered", "kind: queue, fifo: true", "kind: topic",
  ]

  private func monitor(of channel: String, _ settings: String) -> String {
    """
    channels: {readings: {\(channel), key: sensor}}
    nodes:
      gateway: {kind: client, do: [{\(channel.contains(/sqs|queue/) ? "send" : "publish"): readings}]}
      monitor:
        {\(settings), trigger: readings, do: [{read: last, row: sensor}, {compute: 1s}, {write: last, row: sensor}]}
    """
  }

  private static let sameSensor = "{count: 3, every: 1ms, same: [sensor]}"

  @Test(arguments: orderedChannels, ["instances: 2", "concurrency: 2"])
  func `a delivery that comes twice overlaps with nothing`(channel: String, settings: String) throws {
    let run = try run(monitor(of: channel, settings), "{duplicate: readings -> monitor}", load: Self.sameSensor)
    #expect(!run.codes.contains(.stale) && run.effects.count == 4, "\(run.details)")
  }

  @Test(arguments: [("kind: topic", false), ("kind: queue, fifo: true", true)])
  func `only a partition stays with an instance that has acknowledged`(channel: String, overlaps: Bool) throws {
    let run = try run(monitor(of: channel, "instances: 2, ack: before"), load: Self.sameSensor)
    #expect(run.codes.contains(.stale) == overlaps)
  }

  @Test(arguments: [("5s", false), ("2m", true)])
  func `a timeout moves the partition`(pause: String, overlaps: Bool) throws {
    let fault = "{pause: monitor/1, before: last-2, for: \(pause)}"
    #expect(try run(monitor(of: "kind: topic", "instances: 2"), fault).codes.contains(.stale) == overlaps)
  }

  // MARK: One lock

  @Test(arguments: [("", 2), ("serial: true, ", 1), ("serial: {busy: refuse}, ", 1), ("serial: {lease: 1s}, ", 2)])
  func `one lock covers the selection of a scan`(lock: String, reminders: Int) throws {
    let design = """
      rows: {ticket: {by: id, states: [due, reminded]}}
      nodes:
        web: {kind: client, do: [{write: ticket, to: due}]}
        job:
          {\(lock)trigger: cron 1h, instances: 2,
           do: [{scan: ticket, in: [due], do: [{compute: 5s}, {effect: reminder}, {write: ticket, to: reminded}]}]}
      """
    #expect(try run(design).effects.count { $0 == "reminder" } == reminders)
  }
}
