public import Results
import Text

extension SearchRound {
  public var words: String {
    switch self {
    case .noFault: "runs without faults"
    case .simpleRaces: "simple races"
    case .shortFaults: "short faults"
    case .longFaults: "long faults"
    case .deepRaces: "deeper races"
    case .faultsAfterRaces: "faults after races"
    case .racesAfterFaults: "races after faults"
    }
  }
}

extension SearchReport {
  /// What a search that stopped has left, and what to do about that; nil if it has no rounds left.
  var roundsLeftWords: String? {
    guard let stop = rounds.stop, !rounds.left.isEmpty else { return nil }
    let left = enumerated(rounds.left.map(\.words))
    switch stop {
    case .depth: return "\(left) (--depth faults)"
    case .size: return "the design has too many races to try \(left) (`--depth faults` gives a verdict without them)"
    case .failure: return "the search stopped early because the design fails, and did not finish \(left) \(sequel)"
    case .limit:
      let finished = rounds.finished.isEmpty ? "no round" : enumerated(rounds.finished.map(\.words))
      let option = depth == .full && rounds.hasFinished(.longFaults) ? "; see `--depth faults`" : ""
      return "a bound was reached before every fault was tried (finished: \(finished)\(option))"
    }
  }

  /// `roundsLeftWords` in short; nil unless a failure has stopped the search.
  var earlyStopWords: String? {
    guard rounds.stop == .failure, let next = rounds.left.first else { return nil }
    return "\(next.words)\(rounds.left.count > 1 ? " and later rounds" : "") \(sequel)"
  }

  private var sequel: String { "(`--depth \(rounds.hasFinished(.longFaults) ? "full" : "faults")` goes on)" }

  /// The bound of a verdict at a lesser depth.
  var boundWords: String? {
    guard isBounded else { return nil }
    let tried = ["", "single faults and ", "up to two faults and "][faults] + SearchRound.simpleRaces.words
    return "only for \(tried) (--depth faults); not tried: deeper races, and faults together with races"
  }
}

extension Report {
  /// The same for the verdict of a whole check.
  var boundWords: String? {
    let bounds = graphs.compactMap { $0.search?.boundWords }
    return bounds.first.map { (graphs.count > 1 ? "in \(counted(bounds.count, "design")) " : "") + $0 }
  }
}
