import Primitives
package import Remedies
import Reporting
import Results
import SessionText
import Text

/// What to know about a fix before accepting it, as sentences.
extension ProblemFix {
  package var cautions: [String] {
    (adds.isEmpty ? [] : ["Adds: \(enumerated(adds.map(\.plainWords).withoutRepeats, limit: 3))."])
      + (isLastResort ? ["A last resort: it retries without end."] : []) + assumptions.map(Self.caution)
  }

  package static func caution(assuming claim: String) -> String { "Assumes that \(claim)." }
}
