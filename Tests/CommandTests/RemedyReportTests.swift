import Foundation
import LabTesting
import Testing

/// Method: the real program describes the remedy of a small design, as text and as JSON.
@Suite struct RemedyReportTests {
  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write(
      "a.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge}]}
      expect: {once: [charge]}

      """)
  }

  @Test func `a remedy has its name, diff, price, practice and question, in that order`() throws {
    let output = try Program.run(["fix", "a.yaml"], in: folder.url).output
    #expect(
      output.contains(/(?s)idempotency key.*\+ .*key: .*price .*in practice  code to write.*ask first/), "\(output)")
  }

  @Test(arguments: [["fix"], ["check", "-v"]])
  func `JSON has the same`(command: [String]) throws {
    let output = try Program.run(command + ["a.yaml", "--format", "json"], in: folder.url).output
    let fields = [
      #""patterns": ["idempotency key"]"#, #""price": ["#, #""behaviorChanges": []"#, #""inPractice": ["code to write"#,
      #""assumptions": [""#, #""safe": false"#, #""questions": ["does the receiver of `charge`"#,
    ]
    for field in fields { #expect(output.contains(field), "\(output)") }
  }

  @Test func `a moved step is not split between the shared and the own edits`() throws {
    try folder.write(
      "b.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: trip, key: trip_id, retry: 2}]}
        trip:
          engine: temporal
          do:
            - {reply: accepted}
            - {call: mailer, key: trip_id, retry: 3}
            - {call: flight, key: trip_id, retry: 3}
        mailer: {do: [{effect: confirmation_email, key: trip_id}]}
        flight:
          do: [{choose: {free: [{write: seat, key: trip_id}], full: [{fail: SoldOut}]}, recorded: true}]
      expect: {all_or_none: [[confirmation_email, seat]]}
      """)
    let output = try Program.run(["fix", "b.yaml"], in: folder.url).output
    #expect(output.contains("irreversible step last") && !output.contains("Each of them"), "\(output)")
  }

  private func check(_ design: String) throws -> String {
    try folder.write("b.yaml", design)
    return try Program.run(["check", "b.yaml"], in: folder.url).output.replacing(/\s+/, with: " ")
  }

  @Test func `a duplicate names the field by which it is counted`() throws {
    let report = try check(
      """
      rows: {account: {by: account_id, states: [open, closed], initial: open}}
      nodes:
        app: {kind: client, do: [{call: teller}]}
        teller: {do: [{write: account, to: open}, {effect: payout}]}
      expect: {at_most_once: [payout]}
      """)
    #expect(report.contains("`payout` happens twice for one `account_id`"), "\(report)")
  }

  @Test func `a partition key that is an idempotency key is an assumption`() throws {
    let report = try check(
      """
      channels: {transfers: {kind: topic, key: account_id, dlq: true, redrive: ops}}
      nodes:
        app: {kind: client, do: [{publish: transfers}]}
        ledger: {trigger: transfers, do: [{effect: debit, key: account_id}]}
      expect: {once: [debit]}
      """)
    #expect(report.contains("assumes two requests always differ in `account_id`"), "\(report)")
  }
}
