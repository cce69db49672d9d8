public import ArgumentParser
import LabEngine
import Primitives
import Reporting
import Results

/// How a result is printed that holds nothing to fix: for people, or as data.
struct DataOptions: ParsableArguments {
  enum Format: String, CaseIterable, ExpressibleByArgument {
    case text, json
  }

  @Option(help: ArgumentHelp("The output format.", valueName: "text|json"))
  var format: Format = .text

  @OptionGroup var place: PlaceOptions
}

/// Where a result goes, in which colours, and what is said beside it.
struct PlaceOptions: ParsableArguments {
  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the result to this file, atomically.", valueName: "file"),
    completion: .file())
  var output: String?

  @Option(help: ArgumentHelp("When to use colour; auto means on a terminal.", valueName: "auto|always|never"))
  var color: ColourChoice = .auto

  @Flag(name: .shortAndLong, help: "Print no progress and no notes, only the result and errors.")
  var quiet = false
}

extension RawRepresentable where Self: ExpressibleByArgument, RawValue == String {
  /// The words that options take count in any letter case.
  public init?(argument: String) { self.init(rawValue: argument.lowercased()) }
}

extension ColourChoice: ExpressibleByArgument {}

/// What a run depends on beside the file: nothing else, and never the clock.
struct EngineOptions: ParsableArguments {
  @OptionGroup var chance: SeedOptions

  @Option(
    help: ArgumentHelp(
      "Store queues, topics and journals in the file's replicated logs, or in ideal logs that never fail.",
      valueName: "replicated|ideal"))
  var logs: LogChoice = .replicated

  var seed: UInt64 { chance.seed }

  var run: RunOptions { RunOptions(seed: seed, logs: logs) }
}

/// The seed: fixed where nobody names one.
struct SeedOptions: ParsableArguments {
  @Option(
    parsing: .unconditional,
    help: ArgumentHelp("The random seed. (default: 1)", valueName: "n"),
    transform: Self.parseSeed)
  var seed: UInt64 = 1

  @Sendable private static func parseSeed(_ word: String) throws -> UInt64 {
    guard let seed = UInt64((try? Spelling.wholeNumber(word)) ?? word) else {
      throw ValidationError("A whole number from 0 to \(UInt64.max).")
    }
    return seed
  }
}

extension LogChoice: ExpressibleByArgument {}

/// What makes a command fail.
struct VerdictOptions: ParsableArguments {
  @Option(help: ArgumentHelp("The lowest severity that fails the command.", valueName: "error|warning"))
  var failOn: Severity = .error

  @Flag(help: Self.exitZeroHelp)
  var exitZero = false

  static let exitZeroHelp: ArgumentHelp =
    "Exit with 0 even if there are findings. Input that cannot be checked still gives 2."
}

extension Severity: ExpressibleByArgument {}

/// A bound on a search: time that passes, or states visited.
enum SearchBudget: Equatable {
  case milliseconds(Int64)
  case states(Int)

  /// A duration, or a plain number of states.
  @Sendable static func argument(_ text: String) throws -> SearchBudget {
    do throws(Spelling.Problem) {
      if text.contains(where: \.isLetter) {
        let milliseconds = try TypedDuration(text).length.microseconds / 1_000
        if milliseconds > 0 { return .milliseconds(milliseconds) }
      } else if let states = Int(try Spelling.wholeNumber(text)), states > 0 {
        return .states(states)
      }
    } catch {
      if let cause = error.cause { throw ValidationError(cause) }
    }
    throw ValidationError("A time such as `30s`, or a number of states; more than zero.")
  }

  /// For work that counts no states.
  @Sendable static func timeArgument(_ text: String) throws -> SearchBudget {
    guard case .milliseconds(let length)? = try? argument(text) else {
      throw ValidationError("A time such as `30s`; more than zero.")
    }
    return .milliseconds(length)
  }
}

extension ForcedChoices {
  static var help: ArgumentHelp {
    ArgumentHelp(
      "Force random choices: branches by name and in order, or choice=option pairs, both numbered from 1.",
      valueName: "1=2,4=1")
  }

  @Sendable static func argument(_ text: String) throws -> ForcedChoices {
    guard let choices = ForcedChoices(text) else {
      throw ValidationError(
        "`\(text)` is not a list of branches, or of choice=option numbers such as `1=2,4=1`, with each choice once.")
    }
    return choices
  }
}
