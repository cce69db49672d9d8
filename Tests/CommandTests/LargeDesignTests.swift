import Foundation
import LabTesting
import Testing

private let runsLargest = ProcessInfo.processInfo.environment["HEADWAY_LARGE"] == "1"

/// Designs of a company's size get a complete verdict. The two largest take ten minutes, so they run before a release
/// (`HEADWAY_LARGE=1`). Only complete sweeps run all records of the others.
@Suite(.serialized)
struct LargeDesignTests {
  private func search(_ design: String) throws -> (found: [String], represented: Int) {
    let folder = try Folder()
    let check = try Program.run(["check", try folder.write("large.yaml", design), "--format", "json"])
    let search = try #require(try JSONReport(check.output).search())
    #expect([0, 1].contains(check.status) && search["complete"] as? Bool == true)
    #expect(search["runs"] as? Int ?? 0 > 100)
    let violations = search["violations"] as? [[String: Any]] ?? []
    return (violations.map { "\($0["code"] ?? "") \($0["subject"] ?? "")" }, search["represented"] as? Int ?? 0)
  }

  @Test(arguments: [(50, 3), (70, 4)]) func manyRecordsOfOneTrigger(records: Int, readers: Int) throws {
    let design = LargeDesign.fanOut(records: Sweep.count(records), readers: readers)
    let search = try search(design + "expect: {once: [row2]}\n")
    #expect(search.represented == 0 && search.found.contains("DUP row2"))
  }

  @Test(.enabled(if: runsLargest)) func threeTeamsOfFifty() throws {
    #expect(try search(LargeDesign.teams(3, of: 50)).represented == 0)
  }

  @Test(.enabled(if: runsLargest)) func aBusOfThreeHundredWithOneCarelessReader() throws {
    let search = try search(LargeDesign.bus(publishers: 150, readers: 150, careless: [97]))
    #expect(search.found == ["DUP mail97"])
    #expect(search.represented > 300_000)
  }
}
