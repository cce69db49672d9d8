package import Primitives
package import ProgressGraph
package import Results

/// What the searches of a check try, and within which bounds.
package struct SearchOptions: Sendable {
  package var seed: UInt64
  /// How many faults at a time: 0, 1 or 2.
  package var faults: Int
  /// How many random runs with several faults.
  package var seeds = 0
  /// Whether every interleaving is explored.
  package var isExhaustive = false
  package var depth = SearchDepth.full

  /// The faults that this shard tries.
  package var share = Share.everything
  /// Nil unless the design is a section of a larger one.
  package var scope: FaultScope?
  /// The faults to try, by site; nil for all.
  package var onlySites: Set<NamedFault.Site>?
  /// If set, only the faults at these nodes and on their links are tried.
  package var onlyNodes: [NodeID]?
  /// If set, no race is tried, and no other load. It tests an edit of a design that is too large for more.
  package var onlyLoad: Load?
  /// If true, no race is tried, and the search counts as bounded.
  package var skipsRaces = false
  /// Whether a load that has not failed gets as many races after a short fault as a fixed number of steps allows.
  package var deepensRaces = false
  /// True if the verdict can be good in spite of a failure, since a baseline or the old version of a design has it too.
  package var mayAcceptFailures = false
  /// The faults to try first, such as those that failed before an edit.
  package var firstSites: Set<NamedFault.Site> = []
  /// Whether `EqualAttempts` and `CounterClasses` apply.
  package var thinsRepeats = false
  /// Whether the tally keeps the `Harm`s of each run.
  package var notesHarms = false
  /// If the single faults of one execution path take more actions than this, only representatives are tried.
  package var mostActions = Int.max

  /// The number of distinct states and runs of races after which each kind of search stops.
  package var stateLimit: Int?
  /// The sum of the lengths of the runs after which the fault search begins no further run.
  package var mostSteps = Int.max
  /// Whether combinations of branches run before the faults in spite of `mostSteps`, as they do in a check.
  var runsCombinationsFirst = false
  /// Whether combinations of branches run last, too late to be searched as paths. Within a bound, faults find more.
  var defersCombinations: Bool { mostSteps != .max && !runsCombinationsFirst }

  /// The runs that are worth making when the verdict does not need them: after a failure, or beyond the depth.
  package var optionalRuns = 20_000

  // The tests turn these off for a reference search, to show that they lose nothing.
  var isPruning = true
  var skipsLoops = true
  /// False leaves later requests, response times and the faults of combinations to the random round, to test that.
  var triesAdditions = true

  package init(seed: UInt64, faults: Int = 1) {
    self.seed = seed
    self.faults = faults
  }
}

/// Is told of a search's progress after every run and during long ones, from any thread, and may stop it.
package typealias ProgressHandler = @Sendable (Results.Progress) -> Pace
