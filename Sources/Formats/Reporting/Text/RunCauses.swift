import Explaining
import LabEngine
import Primitives
import ProgressGraph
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

  /// A phrase that says how the run's requests differ from those of the default load; nil if they do not.
  public var sharingWords: String? {
    var parts = [starts.map { "started at \(enumerated($0.map { "`\(clipped($0))`" }))" }, fieldWords].compactMap(
      \.self)
    parts += choices.responseTimes.map { "the answer at `\(clipped($0.step))` takes \($0.length.written)" }
    if isRandom == true { parts.append("found by a random run") }
    return parts.isEmpty ? nil : parts.joined(separator: "; ")
  }

  private var fieldWords: String? {
    guard let same else { return nil }
    if same.isEmpty { return "with a single request" }
    let fields = enumerated(same.map { "`\(clipped($0))`" })
    guard let distance = RunSpecification(self).distance else { return "the requests share only \(fields)" }
    return "the requests share \(fields), and come \(distance.exact) apart"
  }
}
