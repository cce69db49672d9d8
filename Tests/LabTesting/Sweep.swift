import Glibc

/// How much of a long seeded sweep runs: all of it with `HEADWAY_SWEEP=full`, and otherwise a tenth.
public enum Sweep {
  public static let isComplete = getenv("HEADWAY_SWEEP").map { String(cString: $0) } == "full"

  /// How many of this many seeds run. At least one.
  public static func count(_ all: Int) -> Int { isComplete ? all : (all + 9) / 10 }

  /// The seeds or cases that run: every tenth, from the first.
  public static func sample<Seed>(_ all: some Sequence<Seed>) -> [Seed] {
    all.enumerated().filter { isComplete || $0.offset.isMultiple(of: 10) }.map(\.element)
  }
}
