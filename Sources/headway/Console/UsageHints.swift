import ArgumentParser
import Text

/// Advice for command-line mistakes that the argument parser does not recognise, or gets wrong.
enum UsageHints {
  /// The error for an option that only other commands have. The parser would suggest a similar spelling with another
  /// meaning, such as `--logs` for `--load`.
  static func foreignOption(in parserMessage: String, of command: String) -> String? {
    guard let option = parserMessage.prefixMatch(of: /Error: Unknown option '(--[a-z-]+)'/)?.output.1,
      Headway.commands.contains(where: { $0._commandName == command })
    else { return nil }
    let owners = Headway.commands.filter { options(of: $0).contains(option) }.map { $0._commandName }
    guard !owners.isEmpty, !owners.contains(command) else { return nil }
    let names = enumerated(owners.map { "`\($0)`" }, limit: 8)
    return "error: `\(command)` has no option `\(option)`; it belongs to \(names)\nSee `headway \(command) --help`."
  }

  /// An example of the syntax, if the value of a `--fault` is not a map.
  static func faultSyntax(in arguments: [String]) -> String? {
    let words = arguments.flatMap { $0.hasPrefix("--fault=") ? ["--fault", String($0.dropFirst(8))] : [$0] }
    guard let (_, fault) = zip(words, words.dropFirst()).first(where: { $0 == "--fault" && !$1.contains("{") })
    else { return nil }
    let target = fault.wholeMatch(of: /crash:? +([A-Za-z0-9_-]+)/)?.output.1 ?? "NODE"
    return "help: a fault is a map in braces, such as --fault '{crash: \(target), after: work}'"
  }

  /// Read from the help, because the parser has no public list of a command's options.
  private static func options(of command: any ParsableCommand.Type) -> [Substring] {
    Headway.helpMessage(for: command, columns: 200).split(separator: "\n").filter { $0.hasPrefix("  -") }.flatMap {
      $0.split { $0 == " " || $0 == "," }.prefix { $0.hasPrefix("-") }
    }
  }
}
