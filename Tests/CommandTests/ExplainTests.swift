import Foundation
import LabTesting
import Testing

/// Method: the real program, and what its articles tell people to type.
@Suite struct ExplainTests {
  @Test func everythingThatCanBeLookedUpIsListed() throws {
    let run = try Program.run(["explain"])
    #expect(run.status == 0 && run.messages.isEmpty)
    for word in ["HW201", "DUP", "R-I4", "lease"] { #expect(run.output.contains("  \(word) ")) }
  }

  @Test(arguments: Sweep.table(["HW201", "DUP", "quorum", "sqs", "max_hold", "include", "source"]))
  func whatItTellsToTryWorks(_ code: String) throws {
    let folder = try Folder()
    let article = try Program.run(["explain", code], in: folder.url)
    #expect(article.status == 0)
    let commands = article.output.split(separator: "\n").drop { $0 != "TRY IT" }.dropFirst()
    #expect(!commands.isEmpty)
    for command in commands {
      let words = command.split(separator: " ").map(String.init)
      #expect(words.first == "headway")
      // The words of a quoted fault belong together.
      let text = words.dropFirst().joined(separator: " ")
      let parts = text.split(separator: "'", omittingEmptySubsequences: false)
      let arguments = parts.enumerated().flatMap { position, part in
        position % 2 == 1 ? [String(part)] : part.split(separator: " ").map(String.init)
      }
      let run = try Program.run(arguments, in: folder.url)
      #expect(run.status <= 1, "\(command): \(run.messages)")
    }
  }

  /// Method: the codes whose examples need a run, several commands or a file that is no text; the last command must say
  /// the code, and nothing may be left to guess on the way.
  @Test(
    arguments: Sweep.table(["HW001", "HW003"] + (1...6).flatMap { ["HW60\($0)", "HW90\($0)"] }, small: 1)
      + ["HW043", "HW044", "HW801", "HW802", "HW803"])
  func whatItTellsToTryShowsTheCode(_ code: String) throws {
    let folder = try Folder()
    let article = try Program.run(["explain", code], in: folder.url)
    #expect(article.status == 0 && article.output.contains("WHAT TO DO"))
    var last = ""
    for command in article.output.split(separator: "\n").drop(while: { $0 != "TRY IT" }).dropFirst() {
      let words = command.split(separator: " ").map(String.init)
      guard words.first == "headway" else {
        try Program.start(
          ["-c", String(command)], program: URL(fileURLWithPath: "/bin/sh"), in: folder.url,
          output: FileHandle.nullDevice, messages: FileHandle.nullDevice
        ).waitUntilExit()
        continue
      }
      let run = try Program.run(Array(words.dropFirst()), in: folder.url)
      #expect(run.status <= 2, "\(command): \(run.messages)")
      last = run.output
    }
    #expect(last.contains("[\(code)]"), "\(last)")
  }

  @Test(arguments: ["metastable", "AS DECLARED", "not tested", "inconclusive", "waivers", "backlog"])
  func theWordsOfReportsAreExplained(_ term: String) throws {
    let run = try Program.run(["explain"] + term.split(separator: " ").map(String.init))
    #expect(run.status == 0 && run.output.contains("MEANING"))
  }

  @Test func aTypoGetsASuggestion() throws {
    let run = try Program.run(["explain", "HW2O1"])
    #expect(run.status == 64 && run.messages.contains("did you mean `HW201`?"))
    #expect(try Program.run(["explain", "quorum", "--example", "a.yaml"]).status == 64)
  }
}
