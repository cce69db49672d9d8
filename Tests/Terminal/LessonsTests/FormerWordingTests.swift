import LabEngine
import Stepping
import Testing

@testable import Lessons

/// Method: goals quote the inspector in the words of 0.1.0 and in today's, and have to hold at the same steps.
@Suite struct FormerWordingTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{parallel: [[{wait: 1s}], [{wait: 2s}]]}]}
    scenarios:
      frozen: {faults: [{pause: shop, at: 500ms, for: 100ms}]}
    """

  private func steps(where goal: (Int) -> String) throws -> [Int] {
    var practice = try #require(Practice(Lab.load(Array(Self.design.utf8), file: "shop.yaml")))
    practice.session.start(try #require(Lab.plan(practice.session.graph, scenario: "frozen", faults: [])))
    return try (0...practice.session.history.tip).filter { step in
      practice.session.go(to: step)
      return practice.isTrue(try Expression(goal(step)))
    }
  }

  @Test(arguments: [
    ("shop.running = '1, 2 strands'", "shop.running = '1, 2 branches'"),
    ("'1, 1 strand' = shop.running", "'1, 1 branch' = shop.running"),
    ("shop.running != '1, 2 strands'", "shop.running != '1, 2 branches'"),
  ])
  func `branches were strands`(former: String, current: String) throws {
    let expected = try steps { _ in current }
    #expect(!expected.isEmpty)
    #expect(try steps { _ in former } == expected)
  }

  @Test func `what went wrong was told in other words`() throws {
    #expect(try steps { "shop.at-s\($0) = 'stops without dying'" }.count == 1)
    #expect(try steps { "shop.at-s\($0) = 'crashes and its disk is gone'" }.isEmpty)
  }

  @Test(arguments: [
    ("kafka", "leader e1", "leader, epoch 1"), ("kafka", "LEO 1 hw 1", "log end 1 high watermark 1"),
    ("kafka", "isr 1 2 3", "ISR 1 2 3"), ("multipaxos", "proposer t1", "proposer, ballot 1"),
    ("bookkeeper", "lac 0 lap", "confirmed to entry 0"), ("virtual_log", "L1 0..", "open from 1"),
    ("sequenced_log", "e1, next 2", "epoch 1, next position 2"), ("object_log", "next 2", "next position 2"),
  ])
  func `a log's abbreviations still match`(name: String, former: String, current: String) throws {
    let design = """
      channels: {orders: {kind: queue, log: {protocol: \(name)}}}
      nodes: {shop: {kind: client, do: [{send: orders}]}, kitchen: {trigger: orders, do: [{effect: meal}]}}
      """
    var practice = try #require(Practice(Lab.load(Array(design.utf8), file: "shop.yaml")))
    let counts = try [former, current].map { text in
      try (0...practice.session.history.tip).filter { step in
        practice.session.go(to: step)
        return practice.isTrue(try Expression("log(orders, '\(text)') >= 1"))
      }
    }
    #expect(!counts[0].isEmpty && counts[0] == counts[1])
  }
}
