import ArgumentParser
import Checking
import DesignRules
import Glibc
import LabEngine
import LabUI
import Reporting
import Text

/// Which design rules count, how much, and on which day their waivers are judged.
struct RuleArguments: ParsableArguments {
  /// `HW103=warning`, from the command line.
  struct Regrading: ExpressibleByArgument {
    var code: String
    var regrading: RuleOptions.Regrading
    /// In its canonical spelling.
    let text: String

    static func isKnown(_ code: String) -> Bool {
      RuleBook.guide(to: code) != nil || RuleBook.otherCodes.contains(code)
        || Article.written(.spans).contains { $0.code == code }
    }

    init?(argument: String) {
      let parts = argument.lowercased().split(separator: "=", omittingEmptySubsequences: false).map(String.init)
      guard parts.count == 2, Self.isKnown(parts[0].uppercased()) else { return nil }
      code = parts[0].uppercased()
      text = "\(code)=\(parts[1])"
      if parts[1] == "off" {
        regrading = .off
      } else if parts[1] == "errors-only" {
        regrading = .errorsOnly
      } else if let grade = Grade(rawValue: parts[1]) {
        regrading = .grade(grade)
      } else {
        return nil
      }
    }
  }

  @Option(
    help: ArgumentHelp(
      "Change a rule's severity, drop its warnings, or turn it off: `--rule HW103=off`. Repeatable. A project's "
        + "`headway.toml` does the same for the whole team, under `[rules]`.",
      valueName: "code=off|errors-only|warning|error"))
  var rule: [Regrading] = []

  @Option(
    help: ArgumentHelp(
      "The date to compare with the `until` of waivers. (default: SOURCE_DATE_EPOCH, else today)",
      valueName: "yyyy-mm-dd"),
    transform: Self.parseDay)
  var today: String?

  /// What the project's `headway.toml` says, read once.
  private static let project = Result { () throws(CommandFailure) -> [Regrading] in
    let entries = try ConfigFiles.ofProject.get().gradings.map { grading throws(CommandFailure) -> Regrading? in
      if let entry = Regrading(argument: "\(grading.code)=\(grading.word)") { return entry }
      let isKnown = Regrading.isKnown(grading.code.uppercased())
      let message =
        isKnown ? "a rule is `off`, `errors-only`, `warning` or `error`" : "there is no rule `\(grading.code)`"
      let mistake = SettingMistake(message: message, place: grading.place)
      guard !isKnown, grading.code.wholeMatch(of: /HW[0-9]{3}/) != nil else { throw CommandFailure([mistake]) }
      Console.message(mistake.ignored.text)
      return nil
    }
    return entries.compactMap(\.self)
  }

  /// Tells a mistake in the project's file or the environment before any work is done.
  func refuseMistakes() throws(CommandFailure) {
    _ = try Self.project.get()
    if today == nil { _ = try Self.day() }
  }

  /// The project's, and over them those of the command line.
  var regradings: [Regrading] { ((try? Self.project.get()) ?? []) + rule }

  var options: RuleOptions { RuleOptions(regradings, today: today ?? (try? Self.day())) }

  /// For a command without these options.
  static var ofProject: RuleOptions { options(of: (try? project.get()) ?? []) }

  static func options(of regradings: [Regrading]) -> RuleOptions { RuleOptions(regradings, today: try? day()) }

  /// The codes of the rules that are switched off.
  var off: [String] { options.off }

  /// The one thing about waivers that a graph file cannot know.
  private static func day() throws(CommandFailure) -> String {
    var seconds = time(nil)
    if let word = Console.environment("SOURCE_DATE_EPOCH") {
      // To the end of the year 9999: dates have four digits for it.
      guard let named = Int(word), (0..<253_402_300_800).contains(named) else {
        throw .cannot("SOURCE_DATE_EPOCH is '\(word)', not a number of seconds since 1970")
      }
      seconds = named
    }
    var parts = tm()
    gmtime_r(&seconds, &parts)
    return "\(parts.tm_year + 1900)-\(padded(parts.tm_mon + 1, to: 2))-\(padded(parts.tm_mday, to: 2))"
  }

  @Sendable private static func parseDay(_ word: String) throws -> String {
    guard Lab.isDate(word) else { throw ValidationError("Expected a valid date, such as `2027-01-31`.") }
    return word
  }
}

extension RuleOptions {
  /// Of two about one rule the later one counts.
  init(_ entries: [RuleArguments.Regrading], today: String? = nil) {
    var graded: [String: Regrading] = [:]
    for entry in entries { graded[entry.code] = entry.regrading }
    self.init(graded, today: today)
  }
}
