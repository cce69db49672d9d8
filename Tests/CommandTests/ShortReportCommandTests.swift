import Foundation
import LabTesting
import Testing

/// Method: the real program checks a small design with two mistakes, at each level of detail.
@Suite struct ShortReportCommandTests {
  private static let shop = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}]}
      pay: {do: [{effect: charge}]}
    expect: {once: [charge, order]}

    """

  private func run(_ arguments: [String], on design: String = shop) throws -> Program {
    let folder = try Folder()
    try folder.write("shop.yaml", design)
    return try Program.run(arguments, in: folder.url)
  }

  @Test func `a durable run that undoes another is named as the cause`() throws {
    let design = try #require(TextFile.read(Repository.path("Tests/Fixtures/parcels/one-key-missing.yaml")))
    let words = try run(["check", "shop.yaml"], on: design).output.split(whereSeparator: \.isWhitespace)
    let story =
      /shipments starts a second run for the same request → [^=]*one run fails and undoes the work of the other/
    #expect(words.joined(separator: " ").contains(story))
  }

  @Test func anEntryHasItsEditAndACommandThatShowsTheFailure() throws {
    let check = try run(["check", "shop.yaml"])
    #expect(
      check.status == 1
        && check.output.contains("= fix:  idempotency key (`key: order_id` on step `order`"))
    let look = try #require(check.output.firstMatch(of: /= look: headway lab shop\.yaml --fault '([^']+)'\n/))
    let shown = try run(["run", "shop.yaml", "--fault", String(look.1)])
    #expect(shown.status == 1 && shown.output.contains("`order` happened twice"))
  }

  @Test func tracesComeWithVerboseAndOnlyTheVerdictWithQ() throws {
    #expect(try !run(["check", "shop.yaml"]).output.contains("second time"))
    #expect(try run(["check", "shop.yaml", "-v"]).output.contains("second time"))
    let verdict = try run(["check", "shop.yaml", "-q"])
    #expect(verdict.output == "FAIL  2 errors in shop.yaml; 2 of 2 expectations broken\n" && verdict.messages.isEmpty)
    #expect(try run(["check", "shop.yaml", "-q", "-v"]).status == 64)
  }

  @Test func aDeclaredFailureIsNoPass() throws {
    let design = Self.shop + "scenarios: {twice: {faults: [{drop: pay -> shop}], outcome: [DUP]}}\n"
    for command in [["check", "shop.yaml", "--rule", "HW202=off"], ["run", "shop.yaml", "--scenario", "twice"]] {
      let result = try run(command, on: design)
      #expect(result.status == 0 && !result.output.contains("PASS"))
      #expect(result.output.split(separator: "\n").last?.hasPrefix("KNOWN  ") == true)
    }
  }

  @Test func aMistypedNodeComesFirstAndGetsNoOtherFix() throws {
    let output = try run(["check", "shop.yaml"], on: Self.shop.replacing("call: pay", with: "call: pya")).output
    #expect(output.hasPrefix("warning[HW022]") && output.contains("did you mean `pay`?"))
    #expect(!output.contains("headway fix"))
  }

  @Test func optionsAreGrouped() throws {
    let help = try run(["check", "--help"]).output
    for title in ["SEARCH:", "WHAT FAILS:", "OUTPUT:", "RUNNING:"] { #expect(help.contains("\n\(title)\n")) }
  }
}
