public import Results
import Text

/// Why a check that does not fail is still no plain PASS. The raw value replaces that word.
enum Reservation: String {
  case nothingChecked = "nothing checked"
  case notDeployed = "not deployed yet"
  case partlyChecked = "partly checked"

  /// The weightiest reservation about these designs together; nil if there is none.
  ///
  /// One design with nothing to check among others is none: most repositories have a template for their network.
  init?(_ graphs: [GraphReport], skipped: [SkippedInput] = []) {
    let topics = graphs.flatMap(\.blindSpots).map(\.topic)
    if graphs.allSatisfy(\.hasNothingToCheck), !graphs.isEmpty || !skipped.isEmpty {
      self = .nothingChecked
    } else if topics.contains(.undeployed) {
      self = .notDeployed
    } else if !topics.isEmpty || !skipped.isEmpty || graphs.contains(where: { $0.unjudgedCount > 0 }) {
      self = .partlyChecked
    } else {
      return nil
    }
  }
}

extension Verdict {
  func words(with reservation: Reservation?) -> String { self == .pass ? reservation?.rawValue ?? rawValue : rawValue }
}

extension GraphReport {
  var reservation: Reservation? { Reservation([self]) }

  /// What keeps a check from a plain PASS, such as `2 parts not read`; empty if nothing does.
  public var reservationWords: [String] {
    blindSpotCounts(of: problems) + (hasNothingToCheck ? ["no function, queue or state machine found"] : [])
  }
}

extension Report {
  var reservation: Reservation? { Reservation(graphs, skipped: skipped) }

  /// The verdict in lower case, with a reservation in the place of `pass`.
  var verdictWords: String { verdict.words(with: reservation) }

  /// The counts of what is not read or not deployed, and whether they fail the check.
  var blindSpotWords: [String] {
    let problems = problems
    var words = blindSpotCounts(of: problems.filter(\.isAboutFile))
    if !skipped.isEmpty { words.append("\(counted(skipped.count, "input")) not read") }
    if problems.contains(where: { $0.isBlindSpot && $0.severity == .error && $0.isOpen }) {
      words[words.count - 1] += " (fails with --strict)"
    }
    return words
  }
}

private func blindSpotCounts(of problems: [Problem]) -> [String] {
  func words(_ topic: Diagnostic.Topic, _ noun: String, _ state: String) -> String? {
    let count = problems.count { $0.topic == topic && !$0.isRepeat }
    return count > 0 ? "\(counted(count, noun)) \(state)" : nil
  }
  return [words(.undeployed, "value", "not deployed"), words(.unread, "part", "not read")].compactMap(\.self)
}
