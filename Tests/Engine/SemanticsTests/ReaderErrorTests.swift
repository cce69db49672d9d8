import LabEngine
import ProgressGraph
import Results
import Testing

/// A reader's `on_error`, and its polls (Tests/Engine/SemanticsTests/README.md#readers).
@Suite struct ReaderErrorTests {
  private static let channels = [
    "kind: topic, partitions: 1", "kind: topic, fifo: key, key: user", "kind: queue, fifo: true, key: user",
    "kind: queue", "kind: topic, fifo: false",
  ]
  private static let partition = channels[0]
  private static let secondFailsOnce = "{down: rates, at: 1.7s, for: 800ms}"
  private static let commits = ["record", "batch", "5s"]

  /// Records that arrive within one poll, and take a second each.
  private func run(
    _ reader: String, on channel: String = partition, worker: String = "ack: after", records: Int = 5,
    faults: String = secondFailsOnce
  ) throws -> LabRun {
    let window = reader.contains("batch:") ? ", window: 200ms" : ""
    let same = channel.contains("key: user") ? ", same: [user]" : ""
    let text = """
      channels:
        orders: {\(channel), backoff: 10s}
      nodes:
        web: {kind: client, do: [{\(channel.contains("topic") ? "publish" : "send"): orders}]}
        billing: {trigger: {orders: {\(reader)\(window)}}, \(worker), latency: 1s, do: [{call: rates}, {effect: bill}]}
        rates: {do: [{read: rate}]}
      scenarios:
        run: {load: {count: \(records), every: 10ms\(same)}, faults: [\(faults)]}
      """
    return try LabRun(text, scenario: "run", logs: .ideal)
  }

  @Test(arguments: [
    ("retry", [1, 2, 3, 4, 5], [1, 2, 3, 4, 5]), ("later", [1, 3, 4, 5, 2], [1, 3, 4, 5, 2]),
    ("skip", [1, 3, 4, 5], [1, 3, 4, 5]), ("skip_rest", [1, 3, 4, 5], [1]),
  ])
  func `the second of five records fails once`(response: String, singly: [Int], polled: [Int]) throws {
    let acks = ["after", "fetch", "poll"] + (response.hasPrefix("skip") ? ["before"] : [])
    for channel in Self.channels {
      for ack in acks {
        for commit in Self.commits {
          for (batch, expected) in [("", singly), (", batch: 500", polled)] {
            let reader = "on_error: \(response), commit: \(commit)\(batch)"
            let run = try run(reader, on: channel, worker: "ack: \(ack)")
            #expect(run.rootsOfEffects == expected, "\(channel); \(reader); ack: \(ack)")
            #expect(run.codes.subtracting([.ooo]) == (expected.count < 5 ? [.lost] : []), "\(run.details)")
          }
        }
      }
    }
  }

  @Test func `a later poll overtakes a record that comes back later`() throws {
    #expect(try run("on_error: later, batch: 2").rootsOfEffects == [1, 3, 4, 5, 2])
  }

  @Test func `only the rest of its own poll is skipped`() throws {
    #expect(try run("on_error: skip_rest, batch: 3").rootsOfEffects == [1, 4, 5])
  }

  @Test func `the records behind poison use up no delivery`() throws {
    let run = try run(
      "on_error: retry, batch: 500, commit: batch", on: "\(Self.partition), max_deliveries: 2",
      faults: "{poison: billing/bill, nth: 2}")
    #expect(run.rootsOfEffects == [1, 3, 4, 5])
  }

  @Test func `a skipped record is not parked`() throws {
    #expect(try run("on_error: skip", on: "\(Self.partition), dlq: true, max_deliveries: 1").codes == [.lost])
  }

  @Test func `a crash before the commit brings a skipped record back`() throws {
    let faults = "\(Self.secondFailsOnce), {crash: billing, at: 3.7s}"
    #expect(
      try run("on_error: skip, batch: 500, commit: batch", faults: faults).rootsOfEffects == [1, 3, 1, 2, 3, 4, 5])
  }

  @Test func `a poll that is killed is not skipped`() throws {
    let run = try run(
      "on_error: skip_rest, batch: 500", worker: "kind: function, max_runtime: 3.5s", faults: "")
    #expect(run.rootsOfEffects == [1, 2, 3, 4, 5])
  }

  private static let shortHold = "\(partition), lease: 3s, max_hold: 6s, max_deliveries: 4"

  @Test(arguments: ["batch", "1s"])
  func `a poll that outlasts its hold is never committed`(commit: String) throws {
    let run = try run("on_error: retry, batch: 500, commit: \(commit)", on: Self.shortHold, records: 10, faults: "")
    #expect(run.rootsOfEffects == Array(repeatElement(1...10, count: 4).joined()))
    #expect(!run.trace.contains { $0.verb == .acknowledged })
  }

  @Test(arguments: ["batch: 1", "batch: 5", "batch: 5, prefetch: 500"])
  func `polls that fit into the hold are all committed`(size: String) throws {
    let run = try run("on_error: retry, commit: 1s, \(size)", on: Self.shortHold, records: 10, faults: "")
    #expect(run.rootsOfEffects == Array(1...10) && run.codes.isEmpty)
  }

  @Test(arguments: ["commit: 5s", "commit: 20s", "commit: 5s, on_error: retry, batch: 5"])
  func `a finished record waits for its commit as long as its consumer lives`(reader: String) throws {
    let channel = "\(Self.partition), lease: 6s, max_hold: 6s"
    #expect(try run(reader, on: channel, records: 10, faults: "").rootsOfEffects == Array(1...10))
    let paused = try run(reader, on: channel, records: 1, faults: "{pause: billing, at: 2s, for: 7s}")
    #expect(paused.rootsOfEffects == [1, 1])
  }

  @Test func `the hold of the next poll begins when a slow one has ended`() throws {
    let run = try run(
      "on_error: retry, batch: 500, commit: batch", on: Self.shortHold,
      faults: "{slow: billing, by: 10s, at: 0.5s, for: 1s}")
    #expect(run.rootsOfEffects == [1, 2, 3, 4, 5, 1, 2, 3, 4, 5])
  }

  @Test(arguments: commits, 1...5)
  func `a lost report brings no record back behind its successors`(commit: String, nth: Int) throws {
    let run = try run(
      "on_error: retry, batch: 500, commit: \(commit)", faults: "{drop: billing -> orders, nth: \(nth)}")
    #expect(run.rootsOfEffects == [1, 2, 3, 4, 5] + (nth == 5 && commit != "5s" ? [5] : []))
  }
}

extension LabRun {
  /// The number of the request of each effect, in order.
  var rootsOfEffects: [Int] { trace.filter { $0.verb == .did }.compactMap { $0.root.map { Int($0) } } }
}
