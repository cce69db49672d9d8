import DesignDiff
import Primitives
import Results
import Text

/// A node or channel of which two versions of a design ride out different outages.
struct LimitChange {
  let old: OutageLimit
  let new: OutageLimit

  static func all(from old: OutageLimits?, to new: OutageLimits?, _ renames: Renames) -> [LimitChange] {
    (new?.measured ?? []).compactMap { after in
      let place = renames.oldSpelling(after.place)
      let before = old?.measured.first { $0.place == place && $0.isChannel == after.isChannel }
      guard let before, after.isBelow(before) || before.isBelow(after) else { return nil }
      return LimitChange(old: before, new: after)
    }
  }

  var isShorter: Bool { new.isBelow(old) }

  var words: String {
    "\(clipped(new.place)) down: rides out \(length(of: new)) instead of \(length(of: old))"
      + (new.bound == .result ? ", then \(new.request.headline)" : "")
  }

  /// A limit also changes when a scenario gains or loses its load.
  private func length(of limit: OutageLimit) -> String {
    guard old.run.load != new.run.load else { return limit.lengthWords }
    return limit.lengthWords + (limit.run.load.map { " under `\($0)`" } ?? " for one request")
  }
}

extension OutageLimit {
  /// Nil if no outage that was tried changes the result.
  var ridesOutMs: Int? { bound == .result ? Int(length.microseconds / 1_000) : nil }

  /// An unrelated edit shifts the jitter of retries, so a difference of up to a tenth is none.
  fileprivate func isBelow(_ other: OutageLimit) -> Bool {
    bound == .result && (other.bound == .none || !other.isNegligible && length * 10 < other.length * 9)
  }
}
