import Primitives
import ProgressGraph
import Results
import Testing

/// A key that two requests may share is either shared by the search, or named under `assumes`.
@Suite struct CoarseKeyTests {
  private func check(key: String, isSerial: Bool = true, mail: String, once: String, rest: String = "") throws
    -> GraphReport
  {
    try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: order, key: \(key), retry: 3}]}
        order:
          work: durable
          \(isSerial ? "serial: \(key)" : "")
          do: [{reply: started}, {effect: pay, key: order_id}, {effect: mail, key: \(mail)}]
      expect: {once: [\(once)]}
      \(rest)
      """
    ).check()
  }

  private func assumption(_ field: String) -> [String] {
    ["two requests always differ in `\(field)`, or the second is skipped as a repeat"]
  }

  @Test func `the key of an effect stands for the field that once does not state`() throws {
    let report = try check(key: "customer_id", mail: "mail_id", once: "mail, {pay: order_id}")
    #expect(report.search?.violations.contains { $0.code == .lost && $0.same == ["customer_id"] } == true)
  }

  @Test(arguments: ["{mail: customer_id}", "pay, {mail: customer_id}"])
  func `a key is shared alone unless it belongs to the stated field`(once: String) throws {
    let verdicts = try ["", "workflow: {belongs_to: {order_id: customer_id}}"].map {
      try check(key: "order_id", mail: "customer_id", once: once, rest: $0).verdict(failOn: .error)
    }
    #expect(verdicts == [.fail, .pass])
  }

  @Test(arguments: [(true, "pay"), (false, "{pay: order_id}")])
  func `a doubtful key that is never shared is named`(isSerial: Bool, once: String) throws {
    let report = try check(key: "customer_id", isSerial: isSerial, mail: "mail_id", once: once)
    #expect(report.assumptions == assumption("customer_id"))
  }

  @Test func `a key that raises no doubt, or is declared unique, is not named as doubtful`() throws {
    #expect(try check(key: "order_id", isSerial: false, mail: "order_id", once: "pay").assumptions == [])
    let unique = try check(key: "order_id", mail: "order_id", once: "pay", rest: "workflow: {unique: [order_id]}")
    #expect(unique.assumptions == ["two requests of one entry point always differ in `order_id`"])
  }

  @Test func `a partition key that deduplicates an effect is named`() throws {
    let ledger = try ResultDesign(
      """
      channels: {transfers: {kind: topic, key: account_id}}
      nodes:
        app: {kind: client, do: [{publish: transfers}]}
        ledger: {trigger: transfers, do: [{effect: debit, key: account_id}]}
      """)
    #expect(ledger.check().assumptions == assumption("account_id"))
  }
}
