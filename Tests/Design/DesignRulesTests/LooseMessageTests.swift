import DesignRules
import Testing

/// Method: a message beside an outbox is a dual write, unless it joins the transaction or a redelivery sends it.
@Suite struct LooseMessageTests {
  private static let outbox = "{tx: [{write: order, key: id}, {send: mails}]}"

  private func findings(_ steps: String, entry: String = "{call: shop}", trigger: String = "rpc") throws -> [Finding] {
    try RuleTwins.findings(
      """
      rows: {cart: {by: id, states: [open, closed], initial: open}}
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [\(entry)]}
        shop: {trigger: \(trigger), do: [\(steps)]}
      """
    ).filter { $0.code == "HW201" }
  }

  @Test(arguments: [
    ("\(outbox), {publish: events}", Grade.error), ("{publish: events}, \(outbox)", .error),
    ("\(outbox), {choose: {loud: [{publish: events}], quiet: []}}", .error),
    ("{tx: [{write: order}, {write: cart, to: closed}, {send: mails}]}, {publish: events}", .error),
    ("{tx: [{write: cart, to: closed}, {send: mails}]}, {publish: events}", .warning),
  ])
  func `a loose message is reported once`(steps: String, grade: Grade) throws {
    let found = try findings(steps)
    #expect(found.map(\.grade) == [grade] && found.map(\.since) == ["0.7.0"])
    #expect(found.allSatisfy { $0.names.contains("events") })
  }

  @Test func `a message that cannot be lost is not`() throws {
    #expect(try findings("{tx: [{write: order}, {send: mails}, {publish: events}]}") == [])
    #expect(try findings("{choose: {buy: [\(Self.outbox)], browse: [{publish: events}]}}") == [])
    for outbox in [Self.outbox, "{tx: [{send: mails}, {write: order, key: id}]}"] {
      #expect(try findings("\(outbox), {publish: events}", entry: "{send: jobs}", trigger: "jobs") == [])
    }
  }

  @Test func `a plain dual write is as old as the rule`() throws {
    #expect(try findings("{write: order}, {publish: events}").map(\.since) == [nil])
  }
}
