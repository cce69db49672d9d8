import ArgumentParser
import Reporting

/// How a report is printed and where it goes.
struct OutputOptions: ParsableArguments {
  enum Format: String, CaseIterable {
    case text, json, sarif, junit, github, gitlab, markdown, concise
  }

  @Flag(
    name: [.customShort("q"), .long], help: "Print only the verdict of a text report, and no progress or notes.")
  var verdictOnly = false

  // Hooks and scripts pass `--quiet` and read the report, so it cannot be the long form of `-q`.
  @Flag(name: .customLong("quiet"), help: "Print the report, but no progress or notes.")
  var hidesNotes = false

  @Option(
    help: ArgumentHelp(
      "The output format. (default: text)", valueName: "text|json|sarif|junit|github|gitlab|markdown|concise"),
    transform: Self.parse)
  var format: Format = .text

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the result to this file, atomically.", valueName: "file"),
    completion: .file())
  var output: String?

  @Option(help: ArgumentHelp("When to use colour; auto means on a terminal.", valueName: "auto|always|never"))
  var color: ColourChoice = .auto

  @Flag(help: "Omit waived, declared and known problems from SARIF, because code scanning shows them as open alerts.")
  var omitSuppressed = false

  var quiet: Bool { hidesNotes || verdictOnly }

  func validate() throws {
    if omitSuppressed, format != .sarif { throw ValidationError("`--omit-suppressed` needs `--format sarif`.") }
  }

  func detail(isVerbose: Bool) throws(CommandFailure) -> ReportText.Detail {
    if isVerbose, verdictOnly { throw CommandFailure(message: "`-q` and `-v` exclude each other", status: 64) }
    return isVerbose ? .full : verdictOnly ? .verdict : .short
  }

  @Sendable private static func parse(_ word: String) throws -> Format {
    guard let format = Format(rawValue: word.lowercased()) else {
      let known = Format.allCases.map { "`\($0.rawValue)`" }
      throw ValidationError("There is no format `\(word)`; there are \(known.joined(separator: ", ")).")
    }
    return format
  }
}

/// `-v` of the commands that print the report of a check.
struct VerboseOption: ParsableArguments {
  @Flag(name: .shortAndLong, help: "List every finding and failing run separately, with traces and coverage.")
  var verbose = false
}
