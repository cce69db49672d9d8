import LabEngine
import Primitives
import Results

/// What each release began to look for. A baseline of an earlier release cannot list it, so it accepts it with a note
/// (docs/commands.md#after-an-upgrade).
enum Releases {
  /// The codes that are new in each release. `ReleasesTests` compares them with the promises.
  static let codes: KeyValuePairs<String, [String]> = [
    "0.2.0": ["HW110", "HW111", "HW112", "HW113", "HW210", "HW211", "HW510", "HW511", "HW907"],
    "0.3.0": ["HW054", "HW114", "HW212", "HW213", "HW601", "HW602", "HW603", "HW604", "HW605", "HW606"],
    "0.6.0": ["HW055", "HW115", "HW214", "HW908"],
    "0.7.0": [
      "HW043", "HW044", "HW056", "HW057", "HW801", "HW802", "HW803", "HW909", "HW910", "HW911", "HW912", "HW913",
    ],
  ]

  /// The first release with random runs before a PASS.
  static let randomRound = "0.7.0"

  /// The first release that reports it; nil if all do.
  static func since(_ diagnostic: Diagnostic) -> String? {
    diagnostic.since ?? codes.first { $0.value.contains(diagnostic.code) }?.key
  }

  /// The first release whose search makes this run; nil if that is not known.
  static func since(_ run: RunSpecification) -> String? {
    if run.distance != nil || !run.choices.responseTimes.isEmpty { return "0.7.0" }
    if run.faults.contains(where: \.isLostResult) { return "0.7.0" }
    return run.faults.contains(where: \.isLateRequest) ? "0.6.0" : nil
  }

  /// False if either is missing, or is no version number.
  static func isOrdered(_ earlier: String?, before later: String?) -> Bool {
    func numbers(_ version: String?) -> [Int]? {
      let parts = version?.split(separator: ".", omittingEmptySubsequences: false).map { Int($0) } ?? []
      return parts.count == 3 && !parts.contains(nil) ? parts.compactMap(\.self) : nil
    }
    guard let earlier = numbers(earlier), let later = numbers(later) else { return false }
    return earlier.lexicographicallyPrecedes(later)
  }
}
