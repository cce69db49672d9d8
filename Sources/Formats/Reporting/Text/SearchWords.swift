import Primitives
import Results
import Text

/// The first names of a list, and a count of the others. `--format json` has them all.
func abridged(_ names: [String], separator: String = ", ") -> String {
  let limit = 6
  let more = names.count > limit ? " and \(names.count - limit) more" : ""
  return names.prefix(limit).joined(separator: separator) + more
}

/// What reports say about how a search went, beside what it found.
extension SearchReport {
  /// Why not every fault was tried; nil where every one was.
  var gap: String? {
    if isComplete { return nil }
    if isEndless || omissions[.endlessPath] > 0 {
      return "a run without faults never settles, so no fault was injected into it"
    }
    return leavesOutRounds
      ? "a run without faults never settles: faults were injected in its first cycle only, and run briefly"
      : (isBounded ? nil : roundsLeftWords) ?? "a bound was reached before every fault was tried"
  }

  var faultWords: String {
    switch faults {
    case 0: "without faults"
    case 1: races == nil ? "with 1 fault each" : "with at most 1 fault each"
    case let count: "with at most \(count) faults each"
    }
  }

  /// How far the search for races went; nil where there was none.
  var raceWords: String? {
    guard let races, races.orders > 0 else { return nil }
    let orders = "\(counted(races.orders, "order")) of reads and writes"
    if omissions[.counterValue] > 0 { return "\(orders), at the values of a counter that are near its thresholds" }
    if let holds = races.holds { return "\(orders): all with up to \(counted(holds, "hold")), and none with more" }
    guard isComplete, rounds.hasFinished(.deepRaces) else { return "\(orders) before the search ended" }
    return races.orders == 1 ? "the reads and writes have only 1 order" : "all \(orders)"
  }
}

extension GraphReport {
  var unjudgedCount: Int { expectations.count { $0.notJudged != nil } }

  /// One text for each reason: `answers web; drains jobs (not measured under load)`. A name may have commas.
  var unjudgedWords: [String] {
    expectations.compactMap(\.notJudged).withoutRepeats.map { reason in
      let names = expectations.filter { $0.notJudged == reason }.map { clipped($0.name) }
      return "\(abridged(names, separator: "; ")) (\(reason))"
    }
  }
}

extension InterleavingReport {
  /// How what was explored differs from all that could happen.
  var approximations: [String] {
    var words = [
      "no time passes while a message or a write is in flight; timers then fire shortest first"
    ]
    if heldBack { words.append("replicas hold no elections: the first leader stays") }
    return words
  }
}

extension InterleavingReport.Bound {
  var words: String {
    switch self {
    case .states(let count): "\(count) states"
    case .depth(let count): "\(count) actions on a path"
    case .stopped: "stopped from outside"
    }
  }
}

extension CoverageReport {
  /// `6 of 6 nodes, 9 of 11 steps`; parts that a graph has none of are left out.
  var words: String {
    enumerated(
      parts.filter { $0.total > 0 }.map { part in
        "\(part.reached) of \(part.total) \(part.noun)"
      })
  }
}

extension CoverageReport.Part {
  var noun: String {
    switch name {
    case "halfPoints": "mid-step fault points"
    case "faultKinds": "kinds of fault"
    default: name
    }
  }
}
