import Foundation
import LabTesting
import Testing
import Tracing

/// Method: a baseline is written while a mistake is hidden from it, or loses its entries, and gets the name of another
/// release. So the mistake looks like one that only this release finds.
@Suite struct BaselineUpgradeTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: pay, retry: 2}]}
      pay: {do: [{effect: charge}]}
    expect: {once: [charge]}

    """
  private let folder: Folder

  init() throws { folder = try Folder() }

  @discardableResult private func run(_ command: String) throws -> Program {
    try Program.run(command.split(separator: " ").map(String.init), in: folder.url)
  }

  private func write(
    _ design: String = design, by command: String = "check a.yaml", as engine: String = "0.6.9",
    edit: (inout [String: Any]) -> Void = { $0["known"] = [Any]() }
  ) throws {
    try folder.write("a.yaml", design)
    try #require(run("\(command) --write-baseline known.json").status == 0)
    var baseline = try JSONReport(folder.text("known.json")).root
    baseline["engine"] = engine
    edit(&baseline)
    try folder.write("known.json", String(decoding: JSONSerialization.data(withJSONObject: baseline), as: UTF8.self))
  }

  @Test(arguments: ["check a.yaml", "lint a.yaml"]) func anUnchangedDesignStaysKnown(command: String) throws {
    try write()
    let reordered =
      "expect: {once: [charge]}\nname: other\n# A comment.\n" + Self.design.prefix { $0 != "x" }.dropLast()
    for design in [Self.design, reordered] {
      try folder.write("a.yaml", design)
      let result = try run("\(command) --baseline known.json --fail-on warning")
      #expect(result.status == 0 && result.output.contains("\nKNOWN "), "\(result.output)")
      #expect(result.output.contains("note[HW911]") && result.output.contains("--write-baseline"))
    }
  }

  @Test func theSameReleaseExcusesNothing() throws {
    try write(as: RunFile.engineVersion)
    #expect(try run("check a.yaml --baseline known.json").status == 1)
  }

  @Test func anEditEndsTheExcuse() throws {
    try write()
    try folder.write("a.yaml", Self.design.replacing("retry: 2", with: "retry: 3"))
    #expect(try run("check a.yaml --baseline known.json").status == 1)
  }

  @Test(arguments: [
    ("lint a.yaml", "check a.yaml"), ("check a.yaml --faults 0", "check a.yaml"),
    ("lint a.yaml --rule HW202=off", "lint a.yaml"),
  ])
  func whatOtherOptionsFindIsNew(written: String, checked: String) throws {
    try write(by: written) { _ in }
    #expect(try run("\(checked) --baseline known.json").status == 1)
  }

  @Test func anExpiredWaiverIsNoUpgrade() throws {
    let waiver = "allow: [{rule: HW202, because: soon, until: 2030-01-01}]"
    try write(Self.design + waiver, by: "lint a.yaml --today 2029-01-01")
    #expect(try run("lint a.yaml --baseline known.json --today 2031-01-01").status == 1)
  }

  @Test func aNewWayOfAKnownFailureIsDueToTheRelease() throws {
    try write { baseline in
      let causes = baseline["causes"] as? [[String: Any]] ?? []
      baseline["causes"] = causes.map { $0.merging(["ways": [Any]()]) { $1 } }
    }
    #expect(try run("check a.yaml --baseline known.json").output.contains("note[HW911]"))
    try folder.write("a.yaml", Self.design + "horizon: 2d\n")
    #expect(try run("check a.yaml --baseline known.json").status == 1)
  }

  @Test func anEntryThatTheReleaseNoLongerFindsIsANote() throws {
    try write { baseline in
      let known = baseline["known"] as? [[String: Any]] ?? []
      baseline["known"] = known + [known[0].merging(["fingerprint": "0000000000000000:0"]) { $1 }]
    }
    let command = "check a.yaml --baseline known.json --fail-on warning"
    #expect(try run(command).status == 0 && run(command).output.contains("no longer found"))
    try folder.write("a.yaml", Self.design + "horizon: 2d\n")
    #expect(try run(command).status == 1 && run(command).output.contains("HW906"))
  }

  @Test func theShardsOfACheckAgree() throws {
    try write()
    for part in 1...2 { try run("check a.yaml --baseline known.json --shard \(part)/2 --output \(part).json") }
    let merged = try run("merge 1.json 2.json")
    #expect(merged.status == 0 && merged.output.contains("note[HW911]"), "\(merged.output)\(merged.messages)")
  }

  /// With another hash, the baselines that teams have would no longer know their designs.
  @Test func theDigestIsThatOfEarlierReleases() throws {
    try write(by: "lint a.yaml")
    let digests = try JSONReport(folder.text("known.json")).root["digests"] as? [[String]]
    #expect(digests == [["a.yaml", "0faefad12477a6ee"]])
  }

  /// The stored baselines have no digests, and do not know this design. HW214 and late requests came with 0.6.0.
  @Test(arguments: [
    ("0.1.0", "lint items.yaml --fail-on warning", 0), ("0.2.0", "lint items.yaml --fail-on warning", 0),
    ("0.3.0", "lint items.yaml --fail-on warning", 0),
    ("0.5.0", "lint items.yaml --fail-on warning", 0), ("0.6.0", "lint items.yaml --fail-on warning", 1),
    ("0.5.0", "check items.yaml", 1),
    ("0.5.0", "check late.yaml", 0), ("0.6.0", "check late.yaml", 1), ("0.5.0", "check late.yaml --faults 2", 1),
    ("0.1.0", "lint mail.yaml", 1), ("0.5.0", "check mail.yaml", 1),
  ])
  func aStoredBaselineAcceptsOnlyWhatIsNewerThanItself(release: String, command: String, status: Int32) throws {
    let designs = try StoredFiles("0.6.0")
    for name in ["items.yaml", "late.yaml", "mail.yaml"] {
      try folder.write("new/\(name)", designs.text(name) + (name == "late.yaml" ? "max_outage: 1m\n" : ""))
    }
    let baseline = try StoredFiles(release).text("baseline.json")
    try folder.write("known.json", baseline)
    // A design that is gone would make its entries stale.
    for name in baseline.matches(of: /"file": "(.+)"/) { try folder.write(String(name.1), "") }
    let result = try run(command.replacing(" ", with: " new/", maxReplacements: 1) + " --baseline known.json")
    #expect(result.status == status, "\(result.output)\(result.messages)")
  }
}
