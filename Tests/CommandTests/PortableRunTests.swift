import Foundation
import Testing

/// A run can be passed on: its file alone, or a word of less than two kilobytes, replays in another folder and another
/// home, where nothing else of it is.
@Suite struct PortableRunTests {
  private static let crash = "{crash: pay, after: work}"

  /// A folder with nothing in it but the saved run, if there is one.
  private func elsewhere(with run: String? = nil) throws -> (folder: Folder, environment: [String: String]) {
    let folder = try Folder()
    if let run { try folder.write("run.json", run) }
    return (folder, ["HOME": folder.url.path + "/nobody", "LC_ALL": "C"])
  }

  @Test func aCopiedFileReplaysAlone() throws {
    let home = try Folder()
    try home.write("designs/naive.yaml", Designs.naive)
    let saving = ["run", "designs/naive.yaml", "--fault", Self.crash, "--seed", "7", "--save", "run.json"]
    _ = try Program.run(saving, in: home.url)
    let (folder, environment) = try elsewhere(with: home.text("run.json"))
    let replay = try Program.run(["replay", "run.json", "--format", "json"], in: folder.url, environment: environment)
    #expect(replay.status == 0)
    let told = try #require(JSONReport(replay.output).graphs.first?["replay"] as? [String: Any])
    #expect(told["exact"] as? Bool == true)
    #expect(told["steps"] as? Int ?? 0 > 40)
  }

  /// Method: the calm run of the naive design has 48 actions; with a crash it has more and still fits.
  @Test(arguments: [[], ["--fault", crash]])
  func aTokenReplaysAlone(_ options: [String]) throws {
    let home = try Folder()
    try home.write("naive.yaml", Designs.naive)
    let made = try Program.run(["export", "naive.yaml", "--to", "token"] + options, in: home.url)
    let token = made.output.trimmingCharacters(in: .newlines)
    #expect(made.status == 0)
    #expect(token.utf8.count < 2_048)
    #expect(token.wholeMatch(of: /hw1\.[A-Za-z0-9_-]+/) != nil)
    let (folder, environment) = try elsewhere()
    let replay = try Program.run(["replay", token], in: folder.url, environment: environment)
    #expect(replay.status == 0, "\(replay.messages)")
    #expect(replay.output.contains("The same run: "))
    let direct = try Program.run(["run", "naive.yaml", "--exit-zero"] + options, in: home.url).output
    let state = try #require(direct.firstMatch(of: /state [0-9a-f]{16}/)?.0)
    #expect(replay.output.contains(state))
    #expect(try Program.run(["show", token, "--pane", "properties"], in: folder.url).status == 0)
  }

  @Test func aDamagedTokenIsRefused() throws {
    let home = try Folder()
    try home.write("naive.yaml", Designs.naive)
    let token = try Program.run(["export", "naive.yaml", "--to", "token"], in: home.url).output.dropLast()
    let changed = token.prefix(60) + (token.dropFirst(60).first == "A" ? "B" : "A") + token.dropFirst(61)
    for damaged in [
      String(changed), String(token.dropLast(5)), "hw1.", "hw1.!", "hw1." + String(repeating: "A", count: 3_000),
    ] {
      let replay = try Program.run(["replay", damaged], in: home.url)
      #expect(replay.status == 2)
      #expect(replay.output.isEmpty)
      #expect(replay.messages.contains("copy it again"))
    }
  }
}
