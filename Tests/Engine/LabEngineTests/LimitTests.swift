import EngineTesting
import Primitives
import ProgressGraph
import Results
import Testing

@testable import LabEngine

/// Method: fixed service times and even loads, so that each count can be worked out by hand.
@Suite struct LimitTests {
  private func channel(_ keys: String, reader: String = "{}", worker: String = "concurrency: 1") -> String {
    """
    channels: {jobs: {\(keys)}}
    nodes:
      web: {kind: client, latency: 0s, do: [{\(keys.contains("topic") ? "publish" : "send"): jobs}]}
      worker: {trigger: {jobs: \(reader)}, \(worker), do: [{write: row}]}
    """
  }

  @Test(arguments: [
    ("max_waiting: 3", 4), ("max_waiting: 0", 1), ("max_wait: 250ms", 3), ("rate: 5/s", 5),
    ("instances: 3, max_waiting: 2", 5),
    ("instances: 3, rate: 5/s", 5), ("instances: 2, max_wait: 250ms", 6),
  ])
  func ofABurstSoManyAreServed(limit: String, served: Int) throws {
    let run = try LoadRun(LoadRun.pair(server: limit), "20")
    #expect(run.answers.inTime == served && run.answers.refused == 20 - served && run.server.refused == 20 - served)
  }

  @Test func aRateIsOneSecondsWorthAndThenSteady() throws {
    #expect(try LoadRun(LoadRun.pair(server: "rate: 5/s"), "20/s for 4s").answers.inTime == 5 + 19)
    #expect(try LoadRun(LoadRun.pair(server: "rate: 100/m"), "2/s for 30s").answers.inTime == 51)
    let records = try LoadRun(channel("kind: queue", worker: "rate: 5/s"), "20")
    #expect(records.run.outcome.isEmpty && records.server.ended == 20)
    #expect((3_000...3_050).contains(records.load.channels[0].oldest.microseconds / 1_000 + 10))
  }

  /// All that piles up during a pause is addressed to the first instance.
  @Test func instancesServeOneLineInOrder() throws {
    let (load, fault) = ("20/s for 5s", "{pause: api, at: 500ms, for: 2s}")
    let one = try LoadRun(LoadRun.pair(call: "timeout: none", server: "concurrency: 4"), load, fault)
    let four = try LoadRun(LoadRun.pair(call: "timeout: none", server: "instances: 4"), load, fault)
    #expect(one.server.waited > 30 && one.load.answers[0].whole == four.load.answers[0].whole)
  }

  @Test func anInstanceThatIsDownTakesNothingFromTheLine() throws {
    let run = try LoadRun(
      LoadRun.pair(call: "timeout: none", server: "instances: 2"), "10", "{down: api/2, at: 50ms, for: 1m}")
    #expect(run.milliseconds == 902)
  }

  @Test func aLateReplyDoesNotEndALaterAttempt() throws {
    let run = try LoadRun(LoadRun.pair(call: "timeout: 60ms, retry: 2, backoff: 1ms", server: "concurrency: 9"), "3")
    #expect(run.answers.timedOut == 3 && run.server.inVain == 9)
  }

  @Test func aDurableNodeKeepsToAStatedConcurrency() throws {
    #expect((500..<530).contains(try LoadRun(LoadRun.pair(server: "work: durable, concurrency: 1"), "5").milliseconds))
    #expect(try LoadRun(LoadRun.pair(server: "work: durable"), "5").milliseconds < 150)
  }

  @Test func aBudgetHasTenRetriesAndEarnsMore() throws {
    let design = LoadRun.pair(call: "retry: 3, backoff: 1ms, retry_budget: 20%")
    #expect(try LoadRun(design, "5/s for 6s", "{down: api, at: 0s, for: 1m}").sent == 30 + 10)
    #expect(
      try LoadRun(design, "5/s for 6s", "{down: api, at: 0s, for: 2s}", "{down: api, at: 4s, for: 1m}").sent == 30 + 10
        + 2)
  }

  /// Two failures open it at 0.2s. The probe at 1.4s fails, and that at 2.6s closes it.
  @Test func aBreakerOpensProbesAndCloses() throws {
    let design = LoadRun.pair(call: "breaker: {failures: 50%, of: 4, for: 1s}")
    let run = try LoadRun(design, "5/s for 4s", "{down: api, at: 0s, for: 2s}", isTold: true)
    #expect(run.answers.inTime == 7 && run.sent == 10 && run.load.calls[0].shortCircuited == 10)
    let turns: [TraceEvent.Verb] = [.breakerOpened, .breakerOpened, .breakerClosed]
    #expect(run.run.trace.map(\.verb).filter(turns.contains) == turns)
  }

  @Test func jitterSpreadsAHerd() throws {
    func served(_ jitter: String) throws -> Int {
      try LoadRun(LoadRun.pair(call: "retry: 1, backoff: 10s, jitter: \(jitter)", server: "max_waiting: 0"), "20")
        .answers.inTime
    }
    #expect(try served("0%") == 2 && served("full") > 14)
  }

  @Test(arguments: [("front", 2 + 5), ("front/1", 2)]) func onlyACrashOfAllInstancesEmptiesACache(
    crashed: String, calls: Int
  ) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: front}]}
        front: {instances: 2, do: [{call: db, cache: {hits: 100%, keys: 5}}]}
        db: {do: [{read: row}]}
      """
    #expect(
      try LoadRun(design, "10/s for 8s", "{crash: \(crashed), at: 1s, restart: 50ms}").load.nodes[2].ended == calls)
  }

  @Test(arguments: [
    ("overflow: refuse", [AnomalyCode](), 10), ("overflow: drop_oldest", [.lost], 4),
    ("overflow: drop_oldest, dlq: true", [.parked], 4),
  ])
  func aFullChannel(keys: String, outcome: [AnomalyCode], done: Int) throws {
    let run = try LoadRun(
      channel("kind: queue, max_waiting: 4, \(keys)"), "10/s for 1s", "{crash: worker, at: 0s, restart: 5s}")
    #expect(run.run.outcome == outcome && run.server.ended == done && run.load.channels[0].mostWaiting == 4)
  }

  /// 60 records of 10 ms each. A topic has three partitions, and one record of each is worked on at a time.
  @Test(arguments: [("kind: queue", 1, 600), ("kind: topic", 10, 200)])
  func prefetchTakesTheBrokerOutOfTheLoop(kind: String, places: Int, work: Int) throws {
    func time(prefetch: Int) throws -> Int {
      try LoadRun(channel(kind, reader: "{prefetch: \(prefetch)}", worker: "concurrency: \(places)"), "60").milliseconds
    }
    #expect(try (work..<work + 30).contains(time(prefetch: 1)) && time(prefetch: 0) > work + 110)
  }

  @Test func whatIsPrefetchedStillWaits() throws {
    let design = channel("kind: queue", reader: "{prefetch: 100}") + "\nexpect: {drains: {jobs: 100ms}}"
    #expect(try LoadRun(design, "30").run.outcome == [.overload] && LoadRun(design, "5").run.outcome.isEmpty)
  }

  @Test func aUserWhoIsRefusedAtOnceLetsTimePass() throws {
    let run = try LoadRun("nodes: {api: {max_waiting: 0, do: [{read: row}]}}", "{users: 2, for: 100ms}")
    #expect(run.answers.inTime == 10 && run.answers.refused == 100)
  }

  @Test func recordsThatWaitShareAnAppendAndSurviveTheirBroker() throws {
    let run = try LoadRun(channel("kind: queue"), "50", "{crash: jobs/broker, at: 100ms}")
    #expect(try #require(run.load.answers[0].whole.latency).longest < .milliseconds(20))
    #expect(run.server.ended >= 50 && !run.run.outcome.contains(.lost) && !run.run.outcome.contains(.stuck))
  }
}
