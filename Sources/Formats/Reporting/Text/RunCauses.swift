import Explaining
public import Results
import Text

/// What was injected into a run: real faults, and `hold`s, which break nothing and only force an order of events.
struct RunCauses {
  let faults: [String]
  let holds: [String]

  init(_ directives: [NamedFault]) {
    (faults, holds) = (directives.withoutHolds.texts, directives.filter(\.isHold).texts)
  }

  static let faultlessRace = "a race, which needs no fault"

  /// The injected faults and forced races as a phrase, or `without any fault`.
  var words: String {
    if holds.isEmpty { return faults.isEmpty ? "without any fault" : enumerated(faults) }
    return "\(faults.isEmpty ? Self.faultlessRace : enumerated(faults) + " and a race"): \(enumerated(holds))"
  }
}

extension ViolationReport {
  /// The cause of the violation if it is a race; nil otherwise.
  public var raceWords: String? {
    if faults.isEmpty { return race?.explainsSubject == true ? RunCauses.faultlessRace : nil }
    return faults.contains(where: \.isHold) ? RunCauses(faults).words : nil
  }

  /// The full cause of the violation, for a line that is printed without the violation's own description.
  var causeWords: String { (raceWords ?? RunCauses(faults).words) + (sharingWords.map { "; \($0)" } ?? "") }

  /// A phrase that says which field values the run's requests have in common; nil under the default load.
  public var sharingWords: String? {
    guard let starts else { return fieldWords }
    return "started at \(enumerated(starts.map { "`\(clipped($0))`" }))" + (fieldWords.map { "; \($0)" } ?? "")
  }

  private var fieldWords: String? {
    guard let same else { return nil }
    if same.isEmpty { return "with a single request" }
    return "the requests share only \(enumerated(same.map { "`\(clipped($0))`" }))"
  }
}
