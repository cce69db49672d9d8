import Primitives
import ProgressGraph
import Reporting
import Results
public import Stepping
import Text

extension CrashPreview {
  /// What the crash leads to, the longest form first. What it adds to the run comes before what the run has anyway.
  public var outcomes: [String] {
    guard let ending else { return ["unknown: that run is too long", "unknown"] }
    guard !ending.isClean else { return ["it recovers; nothing is lost or repeated", "it recovers"] }
    let all = ending.clauses
    let anyway = usual.clauses
    let added = all.filter { !anyway.contains($0) }
    let shown = added.isEmpty ? all : added
    let remark =
      added.isEmpty ? ", as this run does anyway" : ending.failures.isEmpty ? "; no expectation is broken" : ""
    let first = shown[0] + (shown.count > 1 ? ", and more" : "")
    return [shown.joined(separator: "; ") + remark, first + remark, (added.isEmpty ? "as before, " : "") + first]
  }
}

extension CrashPreview.Ending {
  fileprivate var clauses: [String] {
    // The result of a request says the same as these, in plainer words.
    let others = anomalies.filter { requests.isEmpty || ![.orphan, .parked].contains($0.code) }
    return (failures + others).map(\.damage.unquoted)
      + requests.map { "request \($0.headline)" }.withoutRepeats
  }
}
