import LogPictures
import Testing

@testable import LogBench
@testable import Reporting

/// Method: reports made by hand, printed and compared with the expected pages.
@Suite struct BenchTextTests {
  private let options =
    "--set replicas=2 --weaken persist_vote=off --reads 0 --unsynced-crashes 1 --clients 2"
  private let ascii = TextStyle(isColoured: false, glyphs: .ascii, width: 100)

  private func text(_ outcome: BenchOutcome, _ style: TextStyle = .plain) -> String {
    String(decoding: BenchText.bytes(of: outcome, style: style), as: UTF8.self)
  }

  @Test func aViolationIsToldStepByStepWithWhatItChanged() {
    #expect(
      text(BenchOutcome(BenchSample.report(), run: "s/x.json")) == """
        raft · every interleaving
        set       replicas=2 fsync=true
        WEAKENED: persist_vote=false
        bounds    appends 1, unsynced-crashes 1
        clients   2
        warning   C9 QuorumSanity: two elections need not meet

                                   1      2      3
                S1     leader t1  [·/1]                 commit 1
                box 2  follower   [·/1]
                committed 1
                a/1 payload and epoch; columns are positions
                [a/1] committed, a/1~ not synced, (a/1) beyond the end, - nothing
                ·/1 an entry that no client appended, such as a no-op
                t1 = term 1; prev 2/t1 = the preceding entry is at position 2, of term 1
                2.. = from position 2; round = a leadership check before a read

           1  S1              append #1; [a]
              ● S1 leads epoch 1
              ● b
                S1     leader t1  [·/1]   a/1~          commit 1
                committed 2
           2  S1 → box 2      Append [a ·] <1>
           3  box 2 ✗ S1      ok  (lost)
              ! R-I4 LeaderCompleteness: S2 leads term 2 without a
              ✗ S1     leader t1  [·/1]   a/1~          commit 1
              = box 2  follower   [·/1]   -     (a/12)

        broken    R-I4 LeaderCompleteness: S2 leads term 2 without a
        violated  C1, R-I4
        explored  321 distinct states, 1234 transitions, depth 7, incomplete
        again     headway log raft \(options) --exhaustive
        saved     headway replay s/x.json
        FAIL  R-I4 LeaderCompleteness in 3 steps

        """)
  }

  @Test func aPageInASCIIHasNothingElse() {
    let page = text(BenchOutcome(BenchSample.report()), ascii)
    #expect(page.utf8.allSatisfy { $0 < 128 } && !page.contains("?"))
    #expect(page.contains("S1 -> box 2") && page.contains("box 2 -x S1") && page.contains("[./1]"))
  }

  @Test func aSearchThatFoundNothingIsItsSummary() {
    let page = text(BenchOutcome(BenchSample.report(broken: false), milliseconds: 1_500))
    #expect(page.contains("\nexplored  321 distinct states, 1234 transitions, depth 7, complete\n"))
    #expect(page.contains("\nnote      no append was acknowledged"))
    #expect(page.contains("\ntime      1.5 s, 822 a second\n"))
    #expect(page.hasSuffix("\nPASS  no invariant is broken\n"))
    #expect(!page.contains("leader t1"), "there is no step to tell")
  }

  @Test func aStopIsNoPass() {
    var report = BenchSample.report(broken: false)
    report.finding.verdict = .inconclusive
    report.finding.isComplete = false
    let end = "\nINCOMPLETE  no invariant is broken so far; it was stopped before the end\n"
    #expect(text(BenchOutcome(report)).hasSuffix(end))
    var beyond = BenchSample.report()
    beyond.finding.verdict = .inconclusive
    beyond.finding.violation?.isWithinTolerance = false
    #expect(
      text(BenchOutcome(beyond)).hasSuffix(
        "\nINCOMPLETE  R-I4 LeaderCompleteness in 3 steps, beyond the tolerated faults; "
          + "it was stopped before the end\n"))
  }

  @Test func schedulesNameTheSeedThatShowsIt() {
    var report = BenchSample.report(BenchSample.order(.seeds(200)))
    report.finding.violation?.seed = 17
    report.finding.schedules = 18
    let page = text(BenchOutcome(report))
    #expect(page.hasPrefix("raft · 200 random schedules · seed 1\n"))
    #expect(page.contains("\nexplored  18 schedules, 1234 steps, 7 in the longest, 5 with an append acknowledged\n"))
    #expect(page.contains("\nagain     headway log raft \(options) --seed 17\n"))
    #expect(page.hasSuffix("\nFAIL  R-I4 LeaderCompleteness in 3 steps (shortened), seed 17\n"))
  }

  @Test func whatWasTurnedOffIsInThePageAndInTheCommand() {
    var order = BenchSample.order()
    order.reductions.turnOff("symmetry")
    order.stateBound = 500
    order.seesEverything = true
    let page = text(BenchOutcome(BenchSample.report(order)))
    #expect(page.contains("\nwithout   symmetry\n"))
    #expect(page.contains(" --exhaustive --without symmetry --budget 500 --go-on\n"))
  }

  @Test func positionsOfSegmentsCountFromZeroAndEmptyRowsHaveFacts() {
    let cell = LogPicture.Cell("b", epoch: 2, isDurable: true, state: .stored)
    var report = BenchSample.report(broken: false)
    report.order.mode = .run
    report.start = LogPicture(
      rows: [
        LogPicture.Row(
          "b1 L2", role: "bookie", isUp: true, isPaused: false, firstPosition: 2 << 32 | 1, cells: [cell, cell],
          facts: ["lac 0"]),
        LogPicture.Row("store", role: "metadata", isUp: false, isPaused: false, facts: ["owner w1"]),
      ], facts: [])
    #expect(
      text(BenchOutcome(report)).contains(
        """

                                  0    1
                b1 L2  bookie     b/2  b/2  lac 0
              ✗ store  metadata             owner w1

        """))
  }

  @Test func aPictureIsShownAtEachStep() {
    let outcome = BenchOutcome(BenchSample.report())
    let start = String(decoding: BenchText.picture(of: outcome, step: 0, style: .plain), as: UTF8.self)
    #expect(start.contains("\nstep 0/3\n") && start.contains("committed 1"))
    let last = String(decoding: BenchText.picture(of: outcome, step: 3, style: .plain), as: UTF8.self)
    #expect(last.contains("\nstep 3/3\n   3  box 2 ✗ S1") && last.contains("(a/12)") && last.contains("committed 2"))
  }

  @Test func aReplaySaysWhetherItIsTheSame() throws {
    let report = BenchSample.report()
    var replay = BenchReplay(report: report, isWhole: true)
    replay.report.steps = BenchSample.steps
    let run = try #require(BenchRunFile(report))
    let same = BenchReplayReport(run: run, replay: replay)
    #expect(same.difference == nil)
    #expect(page(same).hasSuffix("\nThe same run: R-I4 is broken at step 3.\n"))
    #expect(String(decoding: same.json(), as: UTF8.self).contains("\"same\": true"))
    var other = run
    other.words[1] = "S1 -> box 2: Append"
    #expect(BenchReplayReport(run: other, replay: replay).difference?.step == 2)
    other = run
    other.law = "C1"
    #expect(BenchReplayReport(run: other, replay: replay).difference?.what == "it broke C1, and now R-I4 is broken")
    replay.isWhole = false
    replay.report.steps.removeLast()
    let short = BenchReplayReport(run: run, replay: replay)
    #expect(short.difference == .init(step: 3, what: "this step is no longer possible"))
    #expect(page(short).contains("Not the same run: it differs at step 3"))
  }

  private func page(_ replay: BenchReplayReport) -> String {
    String(decoding: replay.text(style: .plain), as: UTF8.self)
  }
}
