import Foundation
import Testing

/// Method: the real program compares a small design with versions that differ from it by one edit.
@Suite struct DiffCommandTests {
  private static let keyed = Designs.twice.replacing("write: order", with: "write: order, key: order_id")

  private func diff(_ old: String, _ new: String, _ options: String...) throws -> String {
    let folder = try Folder()
    try folder.write("old.yaml", old)
    try folder.write("new.yaml", new)
    return try Program.run(["diff", "old.yaml", "new.yaml"] + options, in: folder.url).output
  }

  @Test func itStartsWithWhatBecameOfTheFailures() throws {
    let fixed = try diff(Designs.twice, Self.keyed)
    #expect(fixed.hasPrefix("old.yaml -> new.yaml\n\ngone  ") && fixed.contains("\nnow holds     once order\n"))
    #expect(fixed.contains("\n1 gone, none worse; 0 breaking, "))
    let broken = try diff(Self.keyed, Designs.twice)
    #expect(broken.contains("\nworse  ") && broken.contains("\nnow breaks    once order\n"))
  }

  @Test func programsGetEachFailureWithItsWays() throws {
    let report = try JSONReport(diff(Designs.twice, Self.keyed, "--format", "json")).root
    let failure = try #require((report["failures"] as? [[String: Any]])?.first)
    #expect(failure["change"] as? String == "gone" && failure["subject"] as? String == "order")
    #expect((failure["was"] as? String)?.hasPrefix("after a ") == true && failure["now"] is NSNull)
  }

  @Test func aRenameIsNoChange() throws {
    let renamed = Designs.twice.replacing("shop", with: "store")
    #expect(try diff(Designs.twice, renamed).contains(/\nrenamed +shop \S+ store\n\nNothing else has changed/))
    let report = try JSONReport(diff(Designs.twice, renamed, "--format", "json")).root
    #expect(report["renamed"] as? [[String: String]] == [["kind": "node", "old": "shop", "new": "store"]])
    #expect((report["changes"] as? [Any])?.isEmpty == true && (report["failures"] as? [Any])?.isEmpty == true)
  }

  @Test func anUnfinishedCheckClaimsNothing() throws {
    let output = try diff(Designs.twice, Self.keyed, "--budget", "1")
    #expect(output.contains("did not finish") && !output.contains("hold") && output.contains("none worse so far"))
  }

  @Test func aCallThatBecomesASendIsOneEntry() throws {
    let queued = Self.keyed.replacing("call: shop, retry: 1", with: "send: jobs")
      .replacing("shop: {", with: "shop: {trigger: jobs, ")
      .replacing("nodes:", with: "channels: {jobs: {kind: queue, dlq: true, redrive: ops}}\nnodes:")
    let entry = /\n(safe|risky|breaking)\s/
    let output = try diff(Self.keyed, queued)
    #expect(output.contains("web sends to `jobs` instead of calling `shop`") && output.matches(of: entry).count == 1)
    #expect(try diff(Self.keyed, queued, "-v").matches(of: entry).count > 3)
  }
}
