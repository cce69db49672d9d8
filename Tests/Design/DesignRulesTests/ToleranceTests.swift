import DesignRules
import GraphFile
import Testing

/// Method: a consumer that can repeat two effects (HW202), under tolerances that cover all or part of that risk.
@Suite struct ToleranceTests {
  private func findings(_ entries: [String], more: String = "") throws -> [Finding] {
    let text = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: metric}, {effect: charge}]}
      expect: {tolerate: [\(entries.map { "{anomaly: \($0), because: harmless}" }.joined(separator: ", "))]}
      \(more)
      """
    let graph = try #require(GraphReader.decode(text, file: "a.yaml").graph)
    return RuleBook.judge(graph, RuleOptions(today: "2027-01-01"))
  }

  @Test(arguments: [["DUP"], ["DUP, of: worker"], ["DUP, of: jobs"], ["DUP, of: metric", "DUP, of: charge"]])
  func `a tolerance of the whole risk accepts the finding`(_ entries: [String]) throws {
    #expect(try findings(entries).map(\.because) == ["harmless"])
  }

  @Test(arguments: ["LOST", "DUP, of: metric", "DUP, of: web"])
  func `another tolerance does not`(_ entry: String) throws {
    #expect(try findings([entry]).map(\.because) == [nil])
  }

  @Test(arguments: [("metric", "`charge` can"), ("charge", "`metric` can"), ("worker", "`metric` and `charge` can")])
  func `an open finding does not blame a tolerated effect`(_ tolerated: String, _ beginning: String) throws {
    let found = try #require(findings(["DUP, of: \(tolerated)"]).first)
    #expect(found.message.hasPrefix(beginning) && found.names == ["metric", "charge"])
  }

  @Test(arguments: [("2028-01-01", "waived"), ("2026-01-01", "harmless")])
  func `a waiver beside a tolerance is no finding`(_ until: String, _ reason: String) throws {
    let found = try findings(["DUP"], more: "allow: [{rule: HW202, because: waived, until: \(until)}]")
    #expect(found.map(\.because) == [reason])
  }

  @Test(arguments: [("metrics", "harmless"), ("mail", nil)])
  func `a channel's tolerance covers only work that all comes from it`(_ target: String, _ reason: String?) throws {
    let text = """
      channels: {metrics: queue, mail: queue}
      nodes:
        probe: {kind: client, do: [{send: metrics}]}
        web: {kind: client, do: [{send: \(target)}]}
        alerts: {trigger: metrics, do: [{send: mail}]}
        mailer: {trigger: mail, do: [{effect: receipt}]}
      expect: {tolerate: [{anomaly: DUP, of: metrics, because: harmless}]}
      """
    let found = RuleBook.judge(try #require(GraphReader.decode(text, file: "a.yaml").graph))
    #expect(found.filter { $0.code == "HW202" }.map(\.because) == [reason])
  }

  @Test func `a tolerated symptom does not accept a structural problem`() throws {
    let example = try #require(RuleBook.guide(to: "HW301")).failing
    let text = example.replacing(/expect:.*/, with: "") + "\nexpect: {tolerate: [{anomaly: ORPHAN, because: rare}]}"
    let found = RuleBook.judge(try #require(GraphReader.decode(text, file: "a.yaml").graph))
    #expect(found.contains { $0.code == "HW301" && $0.because == nil })
  }
}
