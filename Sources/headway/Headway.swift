import ArgumentParser
import Glibc
import Reporting
import Text

/// The program: finds the command, runs it, and turns what it throws into an exit code (docs/commands.md#exit-codes).
struct Headway: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "headway",
    abstract: "A lab for designs that must make progress: run them, break them, see what is lost.",
    discussion: """
      EXAMPLES:
        headway                                  a gallery of designs to open, on a terminal
        headway learn 1.1                        the first lesson
        headway init                             writes first.yaml, a design to start from
        headway lab shop.yaml                    step through a run, and inject faults
        headway check shop.yaml                  every single fault; also folders and templates
        headway fix shop.yaml                    the edits that make it pass
        headway run shop.yaml --fault '{crash: pay, after: work}'

      EXIT CODES:
        0   nothing failed: PASS, KNOWN, or INCOMPLETE for what was not tested, read or deployed
        1   a problem was found                 2   an error, such as an invalid file
        3   incomplete, as at a search limit    64  wrong usage    130, 143  stopped by a signal

      MANUAL:
        Start at docs/README.md. The folders docs, Graphs and Tutorials are in /usr/share/headway
        (Debian package), in share/headway (archive), or at the top of a clone.
      """,
    version: "headway \(version)",
    groupedSubcommands: groups)

  private static let groups = [
    CommandGroup(
      name: "Start", subcommands: [InitCommand.self, LearnCommand.self, LabCommand.self, ImportCommand.self]),
    CommandGroup(
      name: "Check",
      subcommands: [CheckCommand.self, FixCommand.self, LoadCommand.self, LintCommand.self, ObserveCommand.self]),
    CommandGroup(
      name: "Understand",
      subcommands: [
        RunCommand.self, ShowCommand.self, CouplingCommand.self, CompareCommand.self, ExplainCommand.self,
        LogCommand.self,
      ]),
    CommandGroup(name: "Share", subcommands: [RecordCommand.self, ExportCommand.self, ReplayCommand.self]),
    CommandGroup(name: "CI", subcommands: [DiffCommand.self, MergeCommand.self]),
    CommandGroup(
      name: "Setup",
      subcommands: [
        ConfigCommand.self, KeysCommand.self, SchemaCommand.self, CompletionsCommand.self, ServerCommand.self,
      ]),
  ]

  static let commands = groups.flatMap(\.subcommands)

  static func main() {
    Console.secureStreams()
    Interruption.install()
    let arguments = Array(OperatingSystem.arguments.dropFirst())
    CrashReport.install(arguments: arguments)
    Glibc.exit(status(of: arguments))
  }

  /// Runs the program with these arguments and tells its exit code.
  static func status(of arguments: [String]) -> Int32 {
    var arguments = arguments
    if arguments.isEmpty {
      guard Console.isInteractive, names.contains("lab") else {
        Console.message(helpMessage(columns: helpColumns))
        return usage
      }
      arguments = ["lab"]
    }
    // The parser would look at every option first, and then lay the help out twice.
    if arguments == ["--help"] || arguments == ["-h"] { return status(ofPrinting: helpMessage(columns: helpColumns)) }
    if let message = complaint(about: arguments[0]) {
      Console.message("error: \(message)\nSee `headway --help`.")
      return usage
    }
    do {
      var command = try parseAsRoot(arguments)
      try command.run()
      return 0
    } catch let failure as CommandFailure {
      let status = status(of: failure)
      if status == 2, let hint = UsageHints.faultSyntax(in: arguments) { Console.message(hint) }
      return status
    } catch {
      return status(ofParserError: error, in: arguments[0])
    }
  }

  // MARK: Private

  private static let usage: Int32 = 64

  private static var names: [String] { commands.map { $0._commandName } + ["help"] }

  /// Help and version are data that were asked for; everything else the parser says is a message.
  private static func status(ofParserError error: any Error, in command: String) -> Int32 {
    let code = exitCode(for: error)
    let text = fullMessage(for: error, columns: helpColumns)
    if text.isEmpty { return code.rawValue }
    guard code.isSuccess else {
      Console.message(UsageHints.foreignOption(in: text, of: command) ?? inOurWords(text))
      return code.rawValue
    }
    return status(ofPrinting: text)
  }

  private static func status(ofPrinting text: String) -> Int32 {
    do { try Console.output(Array((text + "\n").utf8)) } catch { return status(of: error) }
    return 0
  }

  private static func status(of failure: CommandFailure) -> Int32 {
    if let message = failure.message { Console.message("error: \(message)") }
    return failure.status
  }

  /// The parser begins with a capital; this program's own messages do not.
  private static func inOurWords(_ text: String) -> String {
    text.hasPrefix("Error: ") ? "error: " + text.dropFirst(7) : text
  }

  /// Fixed where nobody watches, so that the help is the same in every pipe.
  private static var helpColumns: Int {
    Console.isTerminal(STDOUT_FILENO) ? min(100, Console.columns(of: STDOUT_FILENO)) : 100
  }

  /// What is wrong with the first word, where it should be a command and is none.
  private static func complaint(about word: String) -> String? {
    if word.hasPrefix("-") || names.contains(word) { return nil }
    if let nearest = nearestWord(to: word, among: names) {
      return "there is no command `\(word)`; did you mean `\(nearest)`?"
    }
    if word.hasSuffix(".yaml") || word.contains("/") {
      return "there is no command `\(word)`; did you mean `headway run \(quoted(word))`?"
    }
    return "there is no command `\(word)`"
  }
}

/// Ends a command with this exit code, and a message on stderr where there is something to say.
struct CommandFailure: Error {
  var message: String?
  var status: Int32

  /// The job could not be done: unreadable input, nowhere to write.
  static func cannot(_ message: String) -> CommandFailure { CommandFailure(message: message, status: 2) }

  /// Ends with a verdict that the report has told already.
  static func verdict(_ status: Int32) -> CommandFailure { CommandFailure(message: nil, status: status) }
}

/// Runs the command of this process's arguments.
///
/// - Parameter examples: reads the files that are embedded in the executable.
public func runHeadway(examples: @escaping @Sendable () -> [ExampleFile]) {
  EmbeddedExamples.provide(examples)
  Headway.main()
}
