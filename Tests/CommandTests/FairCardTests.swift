import Foundation
import LabTesting
import Testing

/// Method: `check` and `run` judge the file of each column, and must agree with what the card says about it.
struct FairCardTests {
  private static let twoKeys = Repository.path("Tests/Fixtures/cards/two-keys.yaml")
  private static let partitionKey = Repository.path("Tests/Fixtures/cards/partition-key.yaml")

  private let folder: Folder

  init() throws { folder = try Folder() }

  @Test func `if any column passes, the others pass too or say why not`() throws {
    Law.check(Sweep.sample(try PrintedCard.libraryEdges(in: folder), small: 2), minimumPercent: 30) { edge in
      guard let card = try PrintedCard(edge.file, edge.name, in: folder) else { return .skipped("no card") }
      return try expectFairness(of: card) ? .checked : .skipped("no column passes")
    }
  }

  @Test func `a call that passes with two keys is not left broken`() throws {
    let card = try #require(try PrintedCard(Self.twoKeys, "shop -> pay", in: folder))
    #expect(try expectFairness(of: card))
    #expect(card.columns.map(\.verdict) == ["pass", "pass", "pass"])
    #expect(card.columns.map { $0.patterns?.contains("outbox") } == [false, true, true])
    let text = try text(Self.twoKeys, "shop -> pay")
    #expect(["All three pass with these edits.", "idempotency key", "outbox for"].allSatisfy(text.contains), "\(text)")
  }

  @Test func `no column drops the second message of an account`() throws {
    let card = try #require(try PrintedCard(Self.partitionKey, "ledger -> notifier", in: folder))
    #expect(try expectFairness(of: card))
    let scenario = "scenarios: {two: {load: {count: 2, every: 5s, same: [account_id]}, effects: {sms: 2}}}\n"
    for column in card.columns {
      try folder.write("two.yaml", try #require(column.design) + scenario)
      let run = try Program.run(["run", "two.yaml", "--scenario", "two"], in: folder.url)
      #expect(run.status == 0, "\(column.kind): \(run.output)")
    }
  }

  @Test func `a conversion that drops work is not offered`() throws {
    try folder.write(
      "fallback.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: pay, on_error: [{effect: invoice, key: id}]}]}
        pay: {do: [{choose: {fine: [{effect: charge, key: id}], declined: [{fail: Declined}]}}]}
      """)
    let columns = try #require(try PrintedCard("fallback.yaml", "shop -> pay", in: folder)).columns
    #expect(columns.map { $0.impossible?.contains("`invoice` is skipped") } == [nil, true, true])
  }

  @Test func `a call that turns a dead letter into an error of the client says so`() throws {
    try folder.write(
      "spam.yaml",
      """
      channels: {mails: {kind: queue, dlq: true, redrive: mail-team}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{send: mails}, {write: order, key: id}]}
        mailer: {trigger: mails, do: [{choose: {fine: [{effect: email, key: id}], spam: [{fail: Spam}]}}]}
      """)
    let call = try #require(try PrintedCard("spam.yaml", "shop -> mailer", in: folder)).columns[0]
    #expect(call.behaviorChanges == ["`web` gets the error `Spam` in place of `ok`"])
  }

  @Test func `a column that stays behind names its failure and the fault`() throws {
    try folder.write(
      "prepaid.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: pay}, {effect: parcel, key: id}]}
        pay: {do: [{effect: charge, key: id}]}
      expect: {all_or_none: [], implies: [{if: parcel, then: charge, always: true}]}
      """)
    let card = try #require(try PrintedCard("prepaid.yaml", "shop -> pay", in: folder))
    #expect(try expectFairness(of: card))
    #expect(card.columns.map(\.shortfall?.code) == [nil, "STATE", "STATE"])
    #expect(card.columns[1].shortfall?.text.contains("with no fault; no edit that was tried helps") == true)
  }

  @Test func `a warning alone costs no workflow engine`() throws {
    let file = Repository.path("Graphs/checkout/queue-entry.yaml")
    let queue = try #require(try PrintedCard(file, "shop -> pay", in: folder)).columns[1]
    #expect(queue.verdict == "pass" && queue.design?.contains("work: durable") == false)
  }

  @Test func `equal rows are left out, but not with -v or in JSON`() throws {
    let equal = ["check finds", "can reorder"]
    #expect(try equal.filter(text(Self.twoKeys, "shop -> pay").contains) == [])
    #expect(try equal.filter(text(Self.twoKeys, "shop -> pay", "-v").contains) == equal)
    let released = "edits problems answer meaning refusal outage brokerOutage repeats order secondReader parts"
    for column in try #require(try PrintedCard(Self.twoKeys, "shop -> pay", in: folder)).columns {
      #expect(column.cells?.map(\.question).joined(separator: " ") == released)
    }
  }

  @Test func `a failure of all columns is said above the table`() throws {
    try folder.write(
      "far.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{write: order}]}
        admin: {kind: client, do: [{call: reports, retry: 1}]}
        reports: {do: [{effect: fax}]}
      """)
    let text = try text("far.yaml", "web -> shop")
    #expect(text.contains("fail: fax twice.") && !text.contains("fixed") && !text.contains("pass"), "\(text)")
  }

  @Test func `a terminal shows the columns as they come, and ends with the card of a pipe`() throws {
    let arguments = ["compare", Self.twoKeys, "--edge", "shop -> pay"]
    let terminal = try PseudoTerminal(arguments, in: folder.url, columns: 100, rows: 40)
    #expect(try terminal.waitForExit() == 0)
    #expect(terminal.text.contains("not ready"))
    let piped = try Program.run(arguments, in: folder.url)
    #expect(!piped.messages.contains("not ready"))
    let belowProgressLine = terminal.screen.text.drop { !$0.isNewline }
    let shown = belowProgressLine.split(whereSeparator: \.isWhitespace)
    #expect(shown == piped.output.split(whereSeparator: \.isWhitespace))
  }

  private func text(_ file: String, _ edge: String, _ options: String...) throws -> String {
    try Program.run(["compare", file, "--edge", edge, "--budget", "1h"] + options, in: folder.url).output
  }

  /// Returns false if no column passes, so that the others owe no reason.
  private func expectFairness(of card: PrintedCard) throws -> Bool {
    let hasPass = card.columns.contains { $0.verdict == "pass" }
    for column in card.columns {
      guard let design = column.design else {
        #expect(column.impossible?.isEmpty == false)
        continue
      }
      // Without its scenarios, a file declares no failure.
      try folder.write("column.yaml", design.replacing(/\nscenarios:.*(\n([ #].*)?)*\n/, with: "\n"))
      let check = try JSONReport(Program.run(["check", "column.yaml", "--format", "json"], in: folder.url).output)
      if column.verdict == "pass" {
        #expect(check.verdict == "pass" && column.shortfall == nil, "\(column.kind)")
      } else if column.verdict == "inconclusive" {
        let untested = check.list("expectations").first { $0["state"] as? String == "not judged" }
        let name = try #require(untested?["name"] as? String)
        #expect(column.cells?[1].text.contains(name) == true)
      } else if hasPass {
        try expectEvidence(for: #require(column.shortfall, "\(column.kind) gives no reason"), check: check)
      }
    }
    return hasPass
  }

  private func expectEvidence(for shortfall: PrintedCard.Shortfall, check: JSONReport) throws {
    #expect(shortfall.text.contains("ran out of budget") == shortfall.outOfBudget && !shortfall.text.contains("cannot"))
    guard !shortfall.code.hasPrefix("HW") else {
      #expect(check.list("findings").contains { $0["code"] as? String == shortfall.code }, "\(shortfall)")
      return
    }
    let options = try PrintedCard.arguments(in: #require(shortfall.runOptions))
    let faults = zip(options, options.dropFirst()).filter { $0 == "--fault" && !$1.hasPrefix("{hold") }.map(\.1)
    #expect(faults.allSatisfy(shortfall.text.contains), "\(shortfall)")
    let run = try JSONReport(Program.run(["run", "column.yaml", "--format", "json"] + options, in: folder.url).output)
    let outcome = run.list("scenarios").first?["outcome"] as? [String]
    #expect(outcome?.contains(shortfall.code) == true, "\(shortfall)")
  }
}
