import LabEngine
import Results
import Searching

/// The random round is the last test of a check that would pass (Sources/Engine/Searching/README.md#the-random-round).
extension SearchSummary {
  func addingRandomRound(
    of search: WholeSearch, after result: WholeSearch.Result, to slice: SearchSlice,
    _ progress: @escaping ProgressHandler
  ) -> SearchSlice {
    let hasEnded = slice.isComplete && (slice.rounds.stop ?? .depth) == .depth && !slice.isEndless
    let mayPass = options.notesWays || slice.found.allSatisfy(\.violation.isDeclared)
    guard options.isFinal, options.faults > 0, options.onlySites == nil, !loaded.searchesForEvidence, hasEnded,
      mayPass
    else { return slice }
    var slice = slice
    let tally = search.randomRound(after: result, progress)
    slice.random = RandomSlice(
      runs: tally.runs, discounted: tally.omissions[.unrealisticEnd], found: found(in: tally, joinedBy: nil))
    if !tally.isComplete { slice.noteStopAfterRounds() }
    return slice
  }
}

extension [SearchSlice] {
  /// Nil unless every shard has had its part, since a single program would have seen the failure that one of them saw.
  var randomRound: RandomSlice? {
    let parts = compactMap(\.random)
    guard parts.count == count else { return nil }
    return RandomSlice(
      runs: parts.reduce(0) { $0 + $1.runs }, discounted: parts.reduce(0) { $0 + $1.discounted },
      found: parts.flatMap(\.found))
  }
}
