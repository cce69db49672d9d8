import Foundation
import LabTesting
import Primitives
import Testing

/// Method: the real program checks the same designs alone and in parts; what `merge` prints must be what the one check
/// printed, byte for byte, and so its exit code. Then parts that make no whole.
@Suite struct ShardTests {
  private func run(_ arguments: [String], in folder: Folder) throws -> Program {
    try Program.run(arguments + ["--quiet"], in: folder.url)
  }

  /// - Returns: the names of the parts.
  @discardableResult
  private func share(_ count: Int, _ arguments: [String], in folder: Folder) throws -> [String] {
    try (1...count).map { number in
      let name = "part\(number).json"
      let run = try run(["check"] + arguments + ["--shard", "\(number)/\(count)", "--output", name], in: folder)
      #expect(run.output.isEmpty && run.messages.isEmpty, "\(run.messages)")
      return name
    }
  }

  /// One that fails and one that passes, both small: what is compared here is not how much was found.
  private func designs() throws -> Folder {
    let folder = try Folder()
    try folder.write("designs/twice.yaml", Designs.twice)
    try folder.write("designs/sound.yaml", Designs.sound)
    return folder
  }

  @Test(arguments: Sweep.table([2, 1, 5])) func mergedIsWhole(_ count: Int) throws {
    let folder = try designs()
    let arguments = ["designs", "--logs", "ideal", "--seeds", "5", "--rule", "HW103=off"]
    let parts = try share(count, arguments, in: folder)
    for format in ["text", "json", "sarif", "junit", "github", "markdown"] {
      let whole = try run(["check"] + arguments + ["--format", format], in: folder)
      let merged = try run(["merge"] + parts.reversed() + ["--format", format], in: folder)
      #expect(merged.output == whole.output, "\(format)")
      #expect(merged.status == whole.status && whole.status == 1)
    }
  }

  /// Method: one design for each verdict, and what the baseline excuses; the runs that are saved are the same, too.
  @Test func exitCodesBaselinesAndSavedRunsAreThoseOfOneCheck() throws {
    let folder = try designs()
    try folder.write("wrong.yaml", Designs.wrong)
    try folder.write("old.json", "{\"schema\": \"headway.baseline/1\", \"known\": []}")
    let twice = ["designs/twice.yaml", "--logs", "ideal"]
    _ = try run(["check"] + twice + ["--write-baseline", "known.json"], in: folder)
    let cases: [(arguments: [String], status: Int32)] = [
      (["designs/sound.yaml"], 0), (["wrong.yaml", "absent.yaml", "designs/sound.yaml"], 2),
      (twice + ["--baseline", "known.json"], 0), (["designs/sound.yaml", "--baseline", "known.json"], 0),
      (["designs/sound.yaml", "--fail-on", "warning", "--faults", "0"], 0),
    ]
    for (arguments, status) in cases {
      let whole = try run(["check"] + arguments, in: folder)
      let merged = try run(["merge"] + share(2, arguments, in: folder), in: folder)
      #expect(merged.output == whole.output && merged.status == whole.status && whole.status == status, "\(arguments)")
    }
    let whole = try run(["check"] + twice + ["--save", "runs"], in: folder)
    let saved = try FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/runs").sorted()
    try FileManager.default.removeItem(atPath: folder.url.path + "/runs")
    let merged = try run(["merge"] + share(2, twice, in: folder) + ["--save", "runs"], in: folder)
    #expect(merged.output == whole.output && !saved.isEmpty)
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/runs").sorted() == saved)
  }

  @Test func partsThatMakeNoWholeAreNeverGreen() throws {
    let folder = try designs()
    let arguments = ["designs/sound.yaml", "--logs", "ideal"]
    try share(3, arguments, in: folder)
    let text = try folder.text("part2.json")
    try folder.write("half.json", String(text.prefix(text.count / 2)))
    try folder.write("forged.json", text.replacing("\"isComplete\":true", with: "\"isComplete\":null"))
    try folder.write("report.json", run(["check"] + arguments + ["--format", "json"], in: folder).output)
    func other(_ name: String, _ more: [String]) throws {
      _ = try run(["check"] + arguments + more + ["--output", name], in: folder)
    }
    try other("seed.json", ["--shard", "2/3", "--seed", "2"])
    try other("four.json", ["--shard", "2/4"])
    try folder.write("designs/sound.yaml", Designs.sound + "# changed\n")
    try other("changed.json", ["--shard", "2/3"])
    let cases = [
      (["part1.json", "part3.json"], "part 2 of 3 is missing"),
      (["part1.json", "part2.json", "part3.json", "part2.json"], "'part2.json' and 'part2.json' are both part 2 of 3"),
      (["part1.json", "half.json", "part3.json"], "half.json:"),
      (["part1.json", "forged.json", "part3.json"], "the file is damaged or was edited"),
      (["part1.json", "report.json", "part3.json"], "report.json:"),
      (["part1.json", "seed.json", "part3.json"], "--seed is `2`, not `1`"),
      (["part1.json", "four.json", "part3.json"], "'four.json' is one of 4 parts, 'part1.json' one of 3"),
      (["part1.json", "changed.json", "part3.json"], "designs/sound.yaml has different contents in 'changed.json'"),
      (
        ["part1.json", "part4.json", "part3.json"], "cannot read 'part4.json': no such file or directory; did you mean"
      ),
    ]
    for (parts, message) in cases {
      let merged = try run(["merge"] + parts + ["--exit-zero"], in: folder)
      #expect(merged.status == 2 && merged.output.isEmpty, "\(parts)")
      #expect(merged.messages.contains(message), "\(merged.messages)")
    }
  }

  /// A part is read as its own version wrote it: one of another is refused, although its hash is right.
  /// So is one with the same version number and other fields.
  @Test(arguments: [("\"engine\":\"", "\"engine\":\"0."), (",\"part\":", ",\"share\":")])
  func partsOfAnotherVersionAreRefused(original: String, changed: String) throws {
    let folder = try designs()
    try share(1, ["designs/sound.yaml", "--logs", "ideal"], in: folder)
    let text = try folder.text("part1.json")
    var lines = text.replacing(original, with: changed).split(separator: "\n", omittingEmptySubsequences: false)
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name: lines.dropLast(2).map { $0 + "\n" }.joined())
    let digits = String(fingerprinter.value, radix: 16)
    lines[lines.count - 2] = "],\"hash\":\"\(String(repeating: "0", count: 16 - digits.count))\(digits)\"}"
    try folder.write("part1.json", lines.joined(separator: "\n"))
    let merged = try run(["merge", "part1.json"], in: folder)
    #expect(merged.status == 2 && merged.messages.contains("another version of headway made it"), "\(merged.messages)")
  }

  @Test func whatNoPartCanDoIsRefusedBeforeTheWork() throws {
    let folder = try designs()
    for more in [["--save", "runs"], ["--write-baseline", "x"], ["--budget", "100"], ["--format", "sarif"]] {
      #expect(try run(["check", "designs", "--shard", "1/2"] + more, in: folder).status == 64)
    }
    for shard in ["0/2", "3/2", "1", "1/", "a/b"] {
      #expect(try run(["check", "designs", "--shard", shard], in: folder).status == 64, "\(shard)")
    }
    #expect(try folder.names() == ["designs"])
  }
}
