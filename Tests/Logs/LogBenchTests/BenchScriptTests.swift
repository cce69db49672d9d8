import LogBench
import Primitives
import Testing

/// Method: schedules written by hand, played on Raft.
@Suite struct BenchScriptTests {
  private static func order(_ text: String, _ limits: [Budget: Int] = [.elections: 2]) -> BenchOrder {
    var order = BenchOrder(.raft)
    order.limits[.reads] = 0
    for budget in Budget.allCases { if let limit = limits[budget] { order.limits[budget] = limit } }
    order.script = BenchScript(text, name: "a.steps")
    return order
  }

  private static func report(_ order: BenchOrder) throws -> BenchReport {
    try order.carryOut(crew: OneByOne()) { _ in true }
  }

  /// The line that is refused, with its message.
  private static func refusal(_ text: String, _ limits: [Budget: Int] = [:]) -> (line: Int, message: String)? {
    do {
      _ = try report(order(text, limits))
      return nil
    } catch let refusal as BenchRefusal {
      guard case .script("a.steps", let line, let message) = refusal.complaint else { return nil }
      return (line, message)
    } catch {
      return nil
    }
  }

  @Test func `verbs, names with blanks, comments and the words of actions`() {
    let script = BenchScript(
      "# why\n\n  settle broker 1,  broker 2\r\nmaybe lose A\ndeliver\n\tS1  ->  S2: AppendEntries\n", name: "x")
    #expect(script.lines.map(\.number) == [3, 4, 5, 6])
    #expect(
      script.lines.map(\.wish) == [
        .settle(["broker 1", "broker 2"]), .lose(["A"]), .deliver([]), .action("S1 -> S2: AppendEntries"),
      ])
    #expect(script.lines.map(\.isOptional) == [false, true, false, false])
  }

  @Test func `a run does what the script says, and ends with it`() throws {
    let report = try Self.report(
      Self.order("S1: append a\nsettle S1, S2\nS3: election time-out\nsettle S3\nS3 -> S2: RequestVote\n"))
    #expect(report.finding.verdict == .pass && report.finding.acknowledging == 1)
    #expect(report.steps.first?.words == "S1: append a")
    #expect(report.steps.last?.words == "S3 -> S2: RequestVote t2 last 1/t1")
    // S3 has not heard of the entry, which was none of the script's business.
    #expect(!report.steps.contains { $0.words.hasPrefix("S1 -> S3") })
  }

  @Test func `a step can be spelled as the text report prints it`() throws {
    #expect(try Self.report(Self.order("S3: election timeout\n")).steps.first?.words == "S3: election time-out")
  }

  @Test func `what cannot happen is refused at its line, with what can`() {
    let early = Self.refusal("S1: append a\n# nobody has crashed\nS2: restarts\n", [.crashes: 1])
    #expect(early?.line == 3 && early?.message == "`S2: restarts` cannot happen here; possible steps: `S2: crashes`")
    #expect(Self.refusal("settle S1, S9")?.message == "there is no machine `S9`; there are S1, S2, S3")
    #expect(Self.refusal("S1: append a\nlose S1", [.drops: 1])?.line == 2)
    #expect(Self.refusal("maybe S2: restarts\nS1: append a") == nil)
    #expect(Self.refusal("maybe settle S9")?.line == 1)
    // Neither names a machine.
    #expect(Self.refusal("S1: append a\n: x")?.line == 2 && Self.refusal("maybe")?.line == 1)
  }

  @Test func `a search begins where the script ends, and tells both`() throws {
    var order = Self.order("S2: election time-out\nS2: synced\n")
    order.weakened = [.init("replication_quorum", "1")]
    order.mode = .exhaustive
    order.stateBound = 2_000
    let report = try Self.report(order)
    let violation = try #require(report.finding.violation)
    #expect(violation.law.id == "R-I6" && violation.steps.first?.words == "S2: election time-out")
    #expect(violation.steps.count > report.finding.depth)

    let run = try #require(BenchRunFile(report))
    let renumbered = try run.order.replay(run.choices.map { $0 + 1 }, words: run.words)
    #expect(run.difference(from: renumbered) == nil, "another version may count its choices otherwise")
    let replay = try run.order.replay(run.choices, words: run.words)
    #expect(run.order.script == nil && run.difference(from: replay) == nil)
  }

  @Test func `a script that breaks a law itself leaves nothing to search`() throws {
    var order = Self.order("S1: append a\nS1: synced\n")
    order.weakened = [.init("replication_quorum", "1")]
    order.mode = .seeds(50)
    let report = try Self.report(order)
    #expect(report.finding.verdict == .fail && report.finding.violation?.law.id == "R-I6")
    #expect(report.order.mode == .run && report.finding.violation?.seed == nil && report.finding.transitions == 2)
  }
}
