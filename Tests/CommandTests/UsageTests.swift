import Foundation
import Testing

/// Method: the real program is run with right and wrong command lines; streams and exit codes are compared with
/// docs/commands.md.
@Suite struct UsageTests {
  @Test(arguments: [["--help"], ["-h"], ["help"]])
  func helpIsDataWithExamplesFirst(_ arguments: [String]) throws {
    let run = try Program.run(arguments)
    #expect(run.status == 0)
    #expect(run.messages.isEmpty)
    let examples = try #require(run.output.range(of: "EXAMPLES:"))
    let usage = try #require(run.output.range(of: "USAGE:"))
    #expect(examples.lowerBound < usage.lowerBound)
    #expect(try run.output == Program.run(["help"]).output)
  }

  /// Method: every kind of wrong usage speaks with one voice, and a number that looks like an option is a number.
  @Test(arguments: [
    ["chek"], ["run", "a.yaml", "--seed", "-1"], ["show", "a.yaml", "--step", "-1"], ["lab", "a.yaml", "--step", "-1"],
    ["check", "--jobs", "0", "a.yaml"],
  ])
  func wrongUsageIsTold(_ arguments: [String]) throws {
    let run = try Program.run(arguments)
    #expect(run.status == 64)
    #expect(run.output.isEmpty)
    #expect(run.messages.hasPrefix("error: "))
    #expect(!run.messages.contains("Missing value"))
  }

  @Test func helpIsTheSameInEveryProcess() throws {
    let first = try Program.run(["--help"])
    let second = try Program.run(["--help"], environment: ["COLUMNS": "40", "TERM": "xterm-256color"])
    #expect(first.output == second.output)
  }

  @Test func withoutATerminalTheBareProgramExplainsItself() throws {
    let run = try Program.run([])
    #expect(run.status == 64)
    #expect(run.output.isEmpty)
    #expect(run.messages.contains("USAGE: headway"))
  }

  @Test(arguments: [("chek", "check"), ("rnu", "run"), ("completion", "completions"), ("Replay", "replay")])
  func aMistypedCommandGetsASuggestion(_ typed: String, _ meant: String) throws {
    let run = try Program.run([typed, "x.yaml"])
    #expect(run.status == 64)
    #expect(run.output.isEmpty)
    #expect(run.messages.contains("did you mean `\(meant)`?"))
  }

  @Test func aFileInPlaceOfACommandGetsASuggestion() throws {
    let run = try Program.run(["checkout.yaml"])
    #expect(run.status == 64)
    #expect(run.messages.contains("did you mean `headway run checkout.yaml`?"))
  }

  @Test(arguments: [
    ["--sed", "1"], ["check"], ["check", "--seed", "x", "a.yaml"], ["check", "--sede", "1", "a.yaml"],
    ["check", "--faults", "3", "a.yaml"], ["check", "--faults", "-1", "a.yaml"],
    ["check", "--faults", "two", "a.yaml"],
    ["check", "--seeds", "-1", "a.yaml"], ["check", "--seeds", "x", "a.yaml"],
    ["check", "--seeds", "1000001", "a.yaml"], ["check", "--exhaustive=yes", "a.yaml"],
    ["check", "--jobs", "0", "a.yaml"],
    ["check", "--budget", "5x", "a.yaml"], ["check", "--format", "xml", "a.yaml"],
    ["check", "--format", "xml", "a.yaml"], ["check", "--fail-on", "never", "a.yaml"],
    ["check", "--color", "blue", "a.yaml"], ["check", "--logs", "paper", "a.yaml"], ["run"],
    ["run", "a.yaml", "b.yaml"], ["replay"], ["completions"], ["completions", "csh"], ["schema", "x"],
    ["show", "a.yaml", "--pane", "sky"], ["show", "a.yaml", "--step", "-1"],
  ])
  func wrongUsageEndsWith64AndSaysWhy(_ arguments: [String]) throws {
    let run = try Program.run(arguments)
    #expect(run.status == 64, "\(arguments): \(run.messages)")
    #expect(run.output.isEmpty)
    #expect(!run.messages.isEmpty)
  }

  @Test func aMistypedOptionGetsASuggestion() throws {
    let run = try Program.run(["check", "--seeed", "1", "a.yaml"])
    #expect(run.messages.contains("Did you mean '--seed'?"))
  }

  @Test func helpGroupsTheCommandsAndLongListsOfOptions() throws {
    let help = try Program.run(["--help"]).output
    let groups = help.matches(of: /\n(\w+) SUBCOMMANDS:/).map { String($0.output.1) }
    #expect(groups == ["START", "CHECK", "UNDERSTAND", "SHARE", "CI", "SETUP"])
    #expect(["lab", "learn", "init", "fix"].allSatisfy { help.contains("  headway \($0) ") })
    #expect(try Program.run(["fix", "--help"]).output.contains("\nOUTPUT:\n"))
  }

  @Test func anOptionOfAnotherCommandIsNotTakenForATypo() throws {
    let run = try Program.run(["check", "a.yaml", "--fault", "x"])
    #expect(run.status == 64 && run.messages.contains("it belongs to `lab`") && !run.messages.contains("--faults"))
  }

  @Test func optionsHaveTheirCommonSpellingsAndFaultsAnExample() throws {
    let folder = try Folder()
    try folder.write("a.yaml", Designs.sound)
    _ = try Program.run(["export", "a.yaml", "--format", "dot", "-o", "a.dot"], in: folder.url)
    #expect(try folder.text("a.dot") == Program.run(["export", "a.yaml", "--to", "dot"], in: folder.url).output)
    let quiet = try Program.run(["compare", "a.yaml", "-q"], in: folder.url)
    #expect(quiet.status == 0 && quiet.messages.isEmpty)
    let refused = try Program.run(["run", "a.yaml", "--fault", "crash shop"], in: folder.url)
    #expect(refused.status == 2 && refused.messages.contains("--fault '{crash: shop, after: work}'"))
  }

  @Test func theLegendOfALogFitsEightyColumns() throws {
    #expect(try Program.run(["log", "raft"]).output.split(separator: "\n").allSatisfy { $0.count <= 80 })
  }

  @Test func anUnknownFormatNamesTheKnownOnes() throws {
    let run = try Program.run(["check", "--format", "xml", "a.yaml"])
    #expect(run.status == 64)
    #expect(run.messages.contains("There is no format `xml`; there are `text`, `json`, `sarif`"))
  }

  @Test(arguments: ["bash", "zsh", "fish"])
  func completionsAreAScript(_ shell: String) throws {
    let run = try Program.run(["completions", shell])
    #expect(run.status == 0)
    #expect(run.output.contains("headway"))
    #expect(run.output.contains("replay"))
  }

  @Test func completionsOfBashAreAccepted() throws {
    let folder = try Folder()
    try folder.write("headway.bash", try Program.run(["completions", "bash"]).output)
    let shell = Process()
    shell.executableURL = URL(fileURLWithPath: "/bin/bash")
    shell.arguments = ["-n", folder.url.appendingPathComponent("headway.bash").path]
    try shell.run()
    shell.waitUntilExit()
    #expect(shell.terminationStatus == 0)
  }

  /// Method: the program's own description of its arguments, so that none that is added later is forgotten.
  @Test func shellsCompleteWhatNamesAFile() throws {
    struct Help: Decodable {
      struct Argument: Decodable {
        struct Kind: Decodable {}
        var kind: String
        var valueName: String?
        var completionKind: Kind?
      }
      struct Command: Decodable {
        var commandName: String
        var arguments: [Argument]?
        var subcommands: [Command]?
      }
      var command: Command
    }
    let help = try JSONDecoder().decode(
      Help.self, from: Data(try Program.run(["--experimental-dump-help"]).output.utf8))
    var open = [help.command]
    var count = 0
    while let command = open.popLast() {
      open += command.subcommands ?? []
      for argument in command.arguments ?? [] where argument.kind != "flag" {
        let words = (argument.valueName ?? "").split(separator: "|")
        guard words.contains(where: { ["graph", "run", "file", "part", "folder", "old", "new"].contains($0) }) else {
          continue
        }
        count += 1
        #expect(argument.completionKind != nil, "\(command.commandName) <\(argument.valueName ?? "")>")
      }
    }
    #expect(count > 30)
  }

  @Test func theVersionIsOneLine() throws {
    let run = try Program.run(["--version"])
    #expect(run.status == 0)
    #expect(run.output.wholeMatch(of: /headway \d+\.\d+\.\d+\n/) != nil)
  }
}
