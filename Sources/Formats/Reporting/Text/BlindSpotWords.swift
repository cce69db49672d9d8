public import Results
import Text

/// The reasons for INCOMPLETE that come from what was not read or not deployed.
extension GraphReport {
  /// What keeps a check from a PASS, such as `2 parts not read`; empty if nothing does.
  public var reservationWords: [String] {
    blindSpotCounts(of: problems) + (hasNothingToCheck ? ["no function, queue or state machine found"] : [])
  }
}

extension Report {
  /// One design with nothing to check among others does not count: most repositories have a template for their network.
  var hasNothingToCheck: Bool { graphs.allSatisfy(\.hasNothingToCheck) && !(graphs.isEmpty && skipped.isEmpty) }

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

/// `1 value not deployed`, `2 parts not read`.
private func blindSpotCounts(of problems: [Problem]) -> [String] {
  func words(_ topic: Diagnostic.Topic, _ noun: String, _ state: String) -> String? {
    let count = problems.count { $0.topic == topic && !$0.isRepeat }
    return count > 0 ? "\(counted(count, noun)) \(state)" : nil
  }
  return [words(.undeployed, "value", "not deployed"), words(.unread, "part", "not read")].compactMap(\.self)
}
