import EngineTesting
import GraphFile
import GraphNodes
import Primitives
import ProgressGraph
import Properties
import Results
import Testing

@testable import LabEngine
@testable import Tracing

/// Method: one server of 10/s under loads whose fate is plain; then what is measured, judged and saved of them.
@Suite struct OverloadTests {
  private static let pause = "{pause: api, at: 3s, for: 5s}"

  private func design(retry: Int, recovers: String = "15s", more: String = "") -> String {
    LoadRun.pair(call: "retry: \(retry)", expect: "{answers: [{within: 500ms, recovers: \(recovers)}]\(more)}")
  }

  private func instants(_ text: String) throws -> [Int64] {
    Arrivals(of: try GraphReader.decodeLoad(text).get(), seed: 1).map(\.microseconds)
  }

  @Test func theNthTriggerStartsAtNOverTheRate() throws {
    #expect(try instants("600000/s for 1ms").last == 998)
    #expect(try instants("[3/s for 1s, 0/s for 1s, 1/s for 2s]") == [0, 333_333, 666_666, 2_000_000, 3_000_000])
    let ramp = try instants("0/s..20/s for 10s")
    #expect(ramp.count == 100 && ramp[25] == 5_000_000)
    #expect(try instants("~50/s for 20s").starts(with: instants("~50/s for 10s")))
  }

  @Test(arguments: [
    ("~ 50 per second for 1 minute", "~50/s for 1m"), ("10..200/s FOR 5min", "10/s..200/s for 5m"),
    ("50/s for 2s", "50/s for 2s"),
    ("{users: 3, think: ~0.5s, for: 1m}", "{users: 3, think: ~500ms, for: 1m}"),
    ("[1/s for 1s, ~90/m for 1h]", "[1/s for 1s, ~90/m for 1h]"),
  ])
  func aLoadReadsBackAsItIsWritten(typed: String, written: String) throws {
    let load = try GraphReader.decodeLoad(typed).get()
    #expect(try load.written == written && GraphReader.decodeLoad(written).get() == load)
  }

  @Test(arguments: [
    "", "50/s", "0/s for 1m", "[1/m for 30s, 1/m for 30s]", "1000/s for 1h", "{users: 3}",
    "{users: 3, count: 2, for: 1s}", "[]", "{think: 1s}",
  ])
  func aMistakenLoadIsRefused(text: String) {
    #expect(throws: FaultMistakes.self) { try GraphReader.decodeLoad(text).get() }
  }

  @Test func anOverloadIsToldByItsKind() throws {
    func kind(_ run: LoadRun) -> LoadReport.Overload? {
      #expect(run.run.outcome == (run.load.isOverloaded ? [.overload] : []))
      return run.load.answers[0].overload
    }
    #expect(try kind(LoadRun(design(retry: 3), "6/s for 30s", Self.pause)) == .metastable)
    #expect(try kind(LoadRun(design(retry: 0), "6/s for 30s", Self.pause)) == nil)
    #expect(try kind(LoadRun(design(retry: 0, recovers: "1s"), "6/s for 30s", Self.pause)) == .slowRecovery)
    #expect(try kind(LoadRun(design(retry: 0), "[5/s for 2s, 20/s..5/s for 20s]")) == .tooMuchLoad)
    #expect(try kind(LoadRun(design(retry: 0), "12/s for 10s")) == .tooMuchLoad)
    #expect(try kind(LoadRun(design(retry: 0), "[5/s for 2s, 12/s for 20s]")) == .tooMuchLoad)
    #expect(try kind(LoadRun(design(retry: 0), "6/s for 30s", "{pause: api, after: work, nth: 9, for: 5s}")) == nil)
  }

  @Test func itTakesAnExpectationAndMayBeTolerated() throws {
    #expect(try LoadRun(LoadRun.pair(), "20").run.outcome.isEmpty)
    #expect(try LoadRun(design(retry: 0), "20").run.violated == ["answers web"])
    let tolerated = try LoadRun(design(retry: 0, more: ", tolerate: [{anomaly: OVERLOAD, because: known}]"), "20").run
    #expect(tolerated.outcome == [.overload] && tolerated.passed)
  }

  @Test(arguments: [(pause, "the load ends too early"), ("{crash: api, at: 1s, restart: never}", "a fault never ends")])
  func whereNothingIsLeftToJudgeThatIsSaid(fault: String, words: String) throws {
    let run = try LoadRun(design(retry: 0), "2/s for 10s", fault)
    #expect(
      run.run.outcome.isEmpty && run.report.diagnostics.contains { $0.code == "HW902" && $0.message.contains(words) })
  }

  @Test(arguments: ["concurrency: 1", "instances: 2", "max_wait: 300ms", "work: durable, concurrency: 1"])
  func littlesLawHoldsToTheMicrosecond(server: String) throws {
    let node = try LoadRun(LoadRun.pair(call: "timeout: none", server: server), "~9/s for 8s").server
    #expect(node.waitTime > .zero && node.waitTime == node.lineTime)
    #expect(node.busyTime == .milliseconds(100) * Int64(node.ended))
  }

  @Test func percentilesAreRightToThreePercent() {
    var histogram = Histogram()
    for number in 1...1_000 { histogram.add(.milliseconds(Int64(number))) }
    for percent in [50, 90, 99] {
      #expect((percent * 10_000...percent * 10_313).contains(Int(histogram.percentile(percent).microseconds)))
    }
  }

  @Test(arguments: ["~8/s for 10s", "{users: 3, think: ~200ms, for: 10s}", "{users: 3, for: 10s}"])
  func lookingIntoARunChangesNothing(load: String) throws {
    let fault = "{crash: web, at: 2s}"
    let (told, hurried) = try (
      LoadRun(design(retry: 1), load, fault, isTold: true), LoadRun(design(retry: 1), load, fault)
    )
    #expect(
      told.load == hurried.load && told.run.stateHash == hurried.run.stateHash && told.run.steps == hurried.run.steps)
    #expect(told.load.triggers > 50, "users go on after a crash")
  }

  /// Cohorts with failures are forgotten but for their verdicts.
  @Test func aLargeRunWithFailuresHasTheSameVerdictInLessMemory() throws {
    let (loaded, plan) = try LoadRun.plan(
      LoadRun.pair(call: "timeout: 250ms", server: "max_waiting: 2").replacing("read:", with: "effect:"), "~12/s for 5m"
    )
    var whole = Execution(Deployment(try #require(loaded.graph), logs: .ideal), load: plan.load, faults: [], seed: 1)
    var forgetting = whole
    whole.finish()
    forgetting.finishForgetting()
    #expect(
      whole.judgement.outcome == [.orphan] && whole.judgement.failed > 0 && forgetting.judgement == whole.judgement)
    #expect(try #require(forgetting.cohorts).rememberedRoots < 3_000)
  }

  @Test func aSavedOverloadReplays() throws {
    let (loaded, plan) = try LoadRun.plan(design(retry: 0), "~20/s for 2s")
    let replay = Lab.replay(try #require(Lab.record(loaded, plan, RunOptions())))
    #expect(replay.replay?.isExact == true && replay.scenarios[0].outcome == [.overload])
  }
}
