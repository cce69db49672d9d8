import ArgumentParser

/// How far `check` searches.
struct SearchArguments: ParsableArguments {
  @Option(
    help: ArgumentHelp("The number of faults to inject per run. (default: 1)", valueName: "0|1|2"),
    transform: Self.parseFaults)
  var faults: Int = 1

  @Option(
    help: ArgumentHelp("Also make this many random runs with one to four faults. (default: 0)", valueName: "n"),
    transform: WholeNumber.within(0...1_000_000))
  var seeds: Int = 0

  @Flag(
    help: """
      Also explore every order of messages, writes and steps; with `--faults 1`, also a crash at each. Extra \
      timer firings come only at rest. For small graphs; `--logs ideal` keeps them small.
      """)
  var exhaustive = false

  @Flag(help: "Run every single fault, also at equivalent parts and in equal attempts. A large design can take days.")
  var everyFault = false

  @Option(
    help: ArgumentHelp(
      "Stop after this time or this many states, and report what was skipped. A run of a race counts as a state.",
      valueName: "duration|states"),
    transform: SearchBudget.argument)
  var budget: SearchBudget?

  @Sendable private static func parseFaults(_ word: String) throws -> Int {
    guard let count = ["0", "1", "2"].firstIndex(of: word) else { throw ValidationError("Expected `0`, `1` or `2`.") }
    return count
  }
}

/// How `check` divides its work, and what it keeps.
struct WorkArguments: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Save the mildest run of each failure in this folder. Outcomes that the file declares are not failures.",
      valueName: "folder"), completion: .directory)
  var save: String?

  @Option(
    help: ArgumentHelp(
      "The number of parallel jobs; the result does not depend on it. (default: one per processor)",
      valueName: "n"),
    transform: WholeNumber.within(1...256))
  var jobs: Int?

  @Option(
    help: ArgumentHelp(
      "Run only shard k of n, and write a part for `headway merge` instead of a report.", valueName: "k/n"))
  var shard: ShardArgument?
}
