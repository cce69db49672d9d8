import ArgumentParser
import LogBench
import Primitives
import Text

/// What the log is like.
struct LogOptions: ParsableArguments {
  @Option(help: ArgumentHelp("Choose a setting, such as `replicas=5`. Repeatable.", valueName: "key=value"))
  var set: [String] = []

  @Option(
    help: ArgumentHelp("Disable a protocol rule, such as `persist_vote=off`. Repeatable.", valueName: "knob=value"))
  var weaken: [String] = []
}

/// How much of each thing may happen.
struct LogBounds: ParsableArguments {
  @Option(parsing: .unconditional, help: help(.appends, default: 1), transform: parser(.appends))
  var appends: Int = 1

  @Option(
    parsing: .unconditional,
    help: ArgumentHelp(
      "Independent writers; with 2, one can take over while the other still writes. (default: 1)", valueName: "n"),
    transform: WholeNumber.within(1...BenchOrder.mostClients))
  var clients: Int = 1

  @Option(parsing: .unconditional, help: help(.reads, default: 1), transform: parser(.reads))
  var reads: Int = 1

  @Option(parsing: .unconditional, help: help(.elections), transform: parser(.elections))
  var elections: Int = 0

  @Option(parsing: .unconditional, help: help(.crashes), transform: parser(.crashes))
  var crashes: Int = 0

  @Option(parsing: .unconditional, help: help(.unsyncedCrashes), transform: parser(.unsyncedCrashes))
  var unsyncedCrashes: Int = 0

  @Option(parsing: .unconditional, help: help(.wipes), transform: parser(.wipes))
  var wipes: Int = 0

  @Option(parsing: .unconditional, help: help(.pauses), transform: parser(.pauses))
  var pauses: Int = 0

  @Option(parsing: .unconditional, help: help(.drops), transform: parser(.drops))
  var drops: Int = 0

  @Option(parsing: .unconditional, help: help(.duplicates), transform: parser(.duplicates))
  var duplicates: Int = 0

  @Option(parsing: .unconditional, help: help(.partitions), transform: parser(.partitions))
  var partitions: Int = 0

  @Option(parsing: .unconditional, help: help(.reconfigurations), transform: parser(.reconfigurations))
  var reconfigurations: Int = 0

  @Option(
    parsing: .unconditional,
    help: ArgumentHelp(
      """
      The number of replies that may be in flight while other events happen; requests can always be late. With 0, no \
      fault affects a reply. For --exhaustive. (default: any number)
      """, valueName: "n"),
    transform: WholeNumber.within(0...Budgets.most))
  var lateAnswers: Int?

  var limits: Budgets {
    var limits = Budgets()
    for budget in Budget.allCases { limits[budget] = amount(of: budget) }
    return limits
  }

  private func amount(of budget: Budget) -> Int {
    switch budget {
    case .appends: appends
    case .reads: reads
    case .elections: elections
    case .reconfigurations: reconfigurations
    case .crashes: crashes
    case .unsyncedCrashes: unsyncedCrashes
    case .wipes: wipes
    case .pauses: pauses
    case .drops: drops
    case .duplicates: duplicates
    case .partitions: partitions
    }
  }

  private static func help(_ budget: Budget, default amount: Int = 0) -> ArgumentHelp {
    let meaning = budget.meaning.capitalizedFirst
    return ArgumentHelp("\(meaning). (default: \(amount))", valueName: "n")
  }

  private static func parser(_ budget: Budget) -> @Sendable (String) throws -> Int {
    WholeNumber.within(0...budget.most)
  }
}

/// Numbers of the command line.
enum WholeNumber {
  static func within(_ range: ClosedRange<Int>) -> @Sendable (String) throws -> Int {
    { word in
      do throws(Spelling.Problem) {
        if let number = Int(try Spelling.wholeNumber(word)), range.contains(number) { return number }
      } catch {
        if let cause = error.cause { throw ValidationError(cause) }
      }
      throw ValidationError("A whole number from \(range.lowerBound) to \(range.upperBound).")
    }
  }
}
