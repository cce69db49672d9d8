import Checking
import DesignRules
import ProgressGraph
import Results
import Testing

/// Method: two designs have the same tolerance. Only its fault breaks the one, and an everyday fault the other too.
@Suite struct TolerateUnderTests {
  private static func till(retry: Int, _ verb: String = "effect", under: String) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: till, retry: \(retry)}]}
      till: {do: [{\(verb): payout}]}
    expect: {tolerate: [{anomaly: DUP, of: payout, under: [\(under)], because: no proxy}]}
    """
  }

  private static let everyKind = FaultCondition.allCases.map(\.rawValue)

  @Test func `a tolerated duplicate does not hide a retry`() throws {
    #expect(try ResultDesign(Self.till(retry: 0, under: "duplicate")).verdict == .pass)
    #expect(try ResultDesign(Self.till(retry: 2, under: "duplicate")).verdict == .fail)
  }

  @Test(arguments: ["crash", "pause", "slow", "partition", "drop", "duplicate", "delay"])
  func `no kind of fault stands for another`(kind: String) throws {
    let others = Self.everyKind.filter { $0 != kind }.joined(separator: ", ")
    let report = try ResultDesign(Self.till(retry: 2, under: others)).check()
    #expect(report.search?.violations.first?.conditions?.map(\.rawValue) == [kind])
  }

  @Test(arguments: [("1s", Verdict.fail), ("10s", .pass)])
  func `a long outage does not stand for a short one`(backoff: String, expected: Verdict) throws {
    let text = ResultDesign.queued(
      "do: [{call: pay}]", queue: "max_deliveries: 4, backoff: \(backoff), max_backoff: \(backoff)",
      rest: "expect: {tolerate: [{under: [long_outage, poison], because: rare}]}")
    #expect(try ResultDesign(text).verdict == expected)
  }

  @Test func `a failure is not blamed on a long outage if five seconds are enough`() throws {
    let text = ResultDesign.queued(
      "do: [{call: pay}]", queue: "max_deliveries: 4, backoff: 1s, max_backoff: 1s", rest: "expect: {once: [charge]}")
    #expect(try ResultDesign(text).check().search?.violations.map(\.cause) == [.shortFault])
  }

  @Test func `a record that is stored twice counts as a duplicate`() throws {
    let text = ResultDesign.queued(
      "do: [{effect: mail}, {call: pay}]",
      rest: "expect: {tolerate: [{under: [\(Self.everyKind.joined(separator: ", "))], because: any}]}")
    #expect(try ResultDesign(text).verdict == .pass)
  }

  /// No expectation forbids a second `write`, so only the rule objects to that.
  @Test(arguments: ["effect", "write"])
  func `a finding is accepted only if all its runs are`(verb: String) throws {
    func reasons(_ under: String, faults: Int = 1) throws -> [String?] {
      try ResultDesign(Self.till(retry: 2, verb, under: under)).check(faults: faults, rules: RuleOptions()).findings
        .filter { $0.code == "HW202" }.map(\.because)
    }
    let all = Self.everyKind.joined(separator: ", ")
    #expect(try reasons("duplicate") == [nil])
    #expect(try reasons(all) == ["no proxy"])
    #expect(try reasons(all, faults: 0) == [nil])
  }

  @Test(arguments: [false, true])
  func `a tolerated race does not hide a fault`(hasFault: Bool) throws {
    let key = hasFault ? "" : ", key: request_id"
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{read: stock, row: item}, {effect: parcel\(key)}, {write: stock, row: item}]}
      expect: {all_or_none: [], tolerate: [{under: [race], because: one buyer}]}
      """
    #expect(try ResultDesign(text).verdict == (hasFault ? .fail : .pass))
  }
}
