import Checking

/// How much of `headway check` a search for remedies runs. A large design goes through these in order, so that a short
/// budget still gives some edits.
public enum CheckExtent: String, Sendable {
  case rules, withoutFaults, withoutRaces, whole
  /// Only for the edits against one entry, which `EntryTrials` has tried.
  case replays

  /// Continues "tried".
  public var words: String {
    switch self {
    case .rules: "against the design rules, the scenarios and a few runs without faults"
    case .withoutFaults: "against the design rules, the scenarios and the runs without faults"
    case .withoutRaces: "under single faults without races"
    case .replays: "against the design rules, by replays of the entry's runs, and by a few runs without faults"
    case .whole: "under single faults and races"
    }
  }

  func narrow(_ options: inout CheckOptions) {
    guard self != .whole else { return }
    options.skipsRaces = true
    options.studiesOutages = false
    if self == .rules { options.faults = 0 }
    if self == .withoutFaults { options.onlySites = [] }
  }
}
