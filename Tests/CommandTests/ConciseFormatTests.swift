import Foundation
import LabTesting
import Testing

/// Method: the real program's lines, read with the problem matcher that the manual gives for VS Code.
struct ConciseFormatTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: pay, retry: 2}]}
      pay: {do: [{effect: charge}]}
    expect: {once: [charge]}

    """

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("a.yaml", Self.design)
  }

  /// The matcher's fields of each line.
  private func problems(_ arguments: String..., status: Int32) throws -> [[String: String]] {
    let page = try #require(TextFile.read(Repository.path("docs/commands.md")))
    let json = try #require(page.firstMatch(of: /"pattern": (\{[^}]*\})/)).1
    let pattern = try #require(JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
    let expression = try Regex(try #require(pattern["regexp"] as? String))
    let run = try Program.run(arguments + ["--format", "concise"], in: folder.url)
    #expect(run.status == status && !run.output.contains("\u{1B}"))
    return try run.output.split(whereSeparator: \.isNewline).map { line in
      let match = try #require(line.wholeMatch(of: expression), "\(line)")
      return pattern.compactMapValues { $0 as? Int }.mapValues { String(match[$0].substring ?? "") }
    }
  }

  @Test(arguments: ["check", "lint"]) func `a problem has a line until it is known`(command: String) throws {
    let first = try #require(problems(command, "a.yaml", status: 1).first)
    #expect(first["file"] == "a.yaml" && first["severity"] == "error" && first["code"] == "HW202")
    #expect(first["line"] != "1" && first["message"]?.contains("charge") == true)
    _ = try Program.run([command, "a.yaml", "--write-baseline", "known.json"], in: folder.url)
    #expect(try problems(command, "a.yaml", "--baseline", "known.json", status: 0).isEmpty)
  }

  @Test func `a path outside the current folder can be opened`() throws {
    let other = try Folder()
    try other.write("b.yaml", Self.design)
    let file = try #require(problems("lint", other.url.path + "/b.yaml", status: 1).first?["file"])
    withExtendedLifetime(other) { #expect(TextFile.read(folder.url.path + "/" + file) == Self.design) }
  }

  @Test func `control characters neither split a line nor reach the terminal`() throws {
    try folder.write("b\n\u{1B}.yaml", Self.design + #""x\ny\e[2J": 1"#)
    let found = try problems("lint", "b\n\u{1B}.yaml", status: 2)
    #expect(found.count == 1 && found.first?["line"] == "5")
  }

  @Test func `a missing file and a check that was cut short have a line too`() throws {
    #expect(try problems("lint", "absent.yaml", status: 2).map { $0["line"] } == ["1"])
    try folder.write("a.yaml", Self.design.replacing("effect: charge", with: "effect: charge, key: id"))
    #expect(try problems("check", "a.yaml", "--budget", "1", status: 3).last?["code"] == "INCOMPLETE")
  }
}
