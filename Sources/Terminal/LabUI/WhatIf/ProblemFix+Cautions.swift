import Primitives
package import Remedies
import Reporting
import Results
import Text

/// What to know about a fix besides its `RemedyNotes`, as sentences.
extension ProblemFix {
  /// What it does about the problems that it `ends`.
  var claim: String {
    switch proof {
    case .ended: "Fixes"
    case .endedInPart: "Fixes in part"
    case .unchecked: "May fix"
    }
  }

  package var cautions: [String] {
    let doubt: [String] =
      switch proof {
      case .ended: isCheckComplete ? [] : ["Its check stopped early, so it may add a problem that was not tried."]
      case .endedInPart: ["It ends this run, but another run still has the mistake."]
      case .unchecked: ["Tried on this problem's runs only; it may add another problem."]
      }
    return doubt + (adds.isEmpty ? [] : ["Adds: \(enumerated(adds.map(\.plainWords).withoutRepeats, limit: 3))."])
      + (isLastResort ? ["A last resort."] : [])
  }
}
