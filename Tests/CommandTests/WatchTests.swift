import Foundation
import Testing

/// Method: `--watch` as the real program in a pipe, while a test edits the designs and waits for the lines that come.
@Suite struct WatchTests {
  /// A program whose output is read as it comes.
  private final class Watched {
    let process: Process
    private let output = Pipe()
    private var text = ""

    init(_ arguments: [String], in folder: Folder) throws {
      process = try Program.start(
        arguments, in: folder.url, output: output.fileHandleForWriting, messages: try folder.handle("stderr"))
      try output.fileHandleForWriting.close()
    }

    /// What was printed since the last time, up to this text and the end of its line.
    func output(until words: String) -> String {
      while true {
        if let found = text.range(of: words), let end = text[found.upperBound...].firstIndex(of: "\n") {
          defer { text = String(text[text.index(after: end)...]) }
          return String(text[...end])
        }
        let data = output.fileHandleForReading.availableData
        guard !data.isEmpty else { return text }
        text += String(decoding: data, as: UTF8.self)
      }
    }

    func closeReader() throws { try output.fileHandleForReading.close() }
  }

  @Test(arguments: [["lint"], ["check", "--logs", "ideal", "--faults", "0"]])
  func aChangedDesignIsCheckedAgain(_ command: [String]) throws {
    let folder = try Folder()
    try folder.write("designs/a.yaml", Designs.sound)
    let watched = try Watched(command + ["designs", "--watch"], in: folder)
    #expect(watched.output(until: "PASS  ").contains("checked"))
    try folder.write("designs/a.yaml", Designs.wrong)
    #expect(watched.output(until: "ERROR  ").contains("clinet"))
    try folder.write("designs/a.yaml", Designs.sound)
    try folder.write("designs/b.yaml", Designs.sound.replacing("name: sound", with: "name: second"))
    #expect(watched.output(until: "2 graphs: 2 pass").contains("designs/b.yaml"))
    kill(watched.process.processIdentifier, SIGINT)
    watched.process.waitUntilExit()
    #expect(Program.status(of: watched.process) == 130)
    let messages = try folder.text("stderr")
    #expect(messages.contains("changed: designs/a.yaml") && !messages.contains("error:"), "\(messages)")
  }

  @Test func aFileThatAnOverlayNamesIsWatched() throws {
    let folder = try Folder()
    try folder.write("headway.yaml", "from: t.yaml")
    try folder.write("t.yaml", "Resources: {Q: {Type: 'AWS::SQS::Queue'}}")
    let watched = try Watched(["lint", "headway.yaml", "--watch", "--format", "json"], in: folder)
    _ = watched.output(until: "\"verdict\"")
    try folder.write("t.yaml", "Resources: {Q: {Type: 'AWS::Batch::JobQueue'}}")
    #expect(watched.output(until: "AWS::Batch::JobQueue").contains("AWS::Batch::JobQueue"))
    kill(watched.process.processIdentifier, SIGINT)
    watched.process.waitUntilExit()
  }

  @Test(arguments: [".", "live/main.tf"])
  func aModuleAndItsNewFilesAreWatched(_ argument: String) throws {
    let folder = try Folder()
    try folder.write("live/main.tf", "module \"m\" {\n  source = \"../common\"\n}\n")
    try folder.write("common/a.tf", "resource \"aws_sqs_queue\" \"jobs\" {}\n")
    let watched = try Watched(["check", argument, "--faults", "0", "--watch", "--format", "json"], in: folder)
    _ = watched.output(until: "\"verdict\"")
    try folder.write(
      "common/b.tf",
      """
      resource "aws_lambda_function" "work" { timeout = 45 }
      resource "aws_lambda_event_source_mapping" "jobs" {
        event_source_arn = aws_sqs_queue.jobs.arn
        function_name    = aws_lambda_function.work.arn
      }
      """)
    #expect(watched.output(until: "may run for 45 s").contains("HW10"))
    try folder.write("common/a.tf", "resource \"aws_sqs_queue\" \"jobs\" { visibility_timeout_seconds = 41 }\n")
    #expect(watched.output(until: "for 41 s").contains("HW10"))
    kill(watched.process.processIdentifier, SIGINT)
    watched.process.waitUntilExit()
  }

  /// A run that is saved beside a design fails its check from then on.
  @Test func aSavedRunIsAChangeOfItsDesign() throws {
    let folder = try Folder()
    try folder.write("twice.yaml", Designs.twice)
    let options = ["--logs", "ideal"]
    _ = try Program.run(["check", "twice.yaml", "--save", "runs"] + options, in: folder.url)
    let saved = try #require(FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/runs").first)
    let watched = try Watched(["check", "twice.yaml", "--faults", "0", "--watch"] + options, in: folder)
    _ = watched.output(until: "FAIL  ")
    try folder.write("headway-regressions/\(saved)", try folder.text("runs/\(saved)"))
    #expect(watched.output(until: "FAIL  ").contains("headway-regressions/\(saved)"))
    kill(watched.process.processIdentifier, SIGINT)
    watched.process.waitUntilExit()
  }

  @Test func nobodyWatchesForAReaderThatLeft() throws {
    let folder = try Folder()
    try folder.write("a.yaml", Designs.sound)
    let watched = try Watched(["lint", "a.yaml", "--watch"], in: folder)
    _ = watched.output(until: "PASS  ")
    try watched.closeReader()
    watched.process.waitUntilExit()
    #expect(Program.status(of: watched.process) == 0)
  }

  @Test func whatCannotGoWellEndsAtOnce() throws {
    let folder = try Folder()
    try folder.write("a.yaml", Designs.sound)
    for (more, status) in [(["--write-baseline", "x"], 64), (["--output", "no/where"], 2), (["--baseline", "no"], 2)] {
      #expect(try Program.run(["lint", "a.yaml", "--watch"] + more, in: folder.url).status == Int32(status))
    }
  }
}
