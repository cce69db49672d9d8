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

  @Test func itStartsWithWhatNowHoldsAndBreaks() throws {
    #expect(try diff(Designs.twice, Self.keyed).hasPrefix("old.yaml -> new.yaml\n\nnow holds     once order\n"))
    #expect(try diff(Self.keyed, Designs.twice).contains("\nnow breaks    once order\n"))
  }

  @Test func anUnfinishedCheckClaimsNothing() throws {
    let output = try diff(Designs.twice, Self.keyed, "--budget", "1")
    #expect(output.contains("did not finish") && !output.contains("hold"))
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
