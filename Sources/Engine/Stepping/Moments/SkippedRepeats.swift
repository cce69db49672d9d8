import Primitives
import ProgressGraph
import Results

/// Finds the effects that were asked for again and still happened only once.
enum SkippedRepeats {
  static func steps(in past: ArraySlice<TraceEvent>) -> [StepID] {
    let skips = past.indices.filter { past[$0].verb == .deduplicated }
    return skips.compactMap { past[$0].site }.withoutRepeats.filter { step in
      let own = skips.filter { past[$0].site == step }
      let effect = past[own[0]].subject
      let applied = past.filter { ($0.verb == .did || $0.verb == .wrote) && $0.subject == effect }
      guard applied.allSatisfy({ $0.kind == .effect }) else { return false }
      // A key that two orders share also skips the first effect of the second.
      let keys = Set(applied.map(\.key))
      let roots = Set(applied.map(\.root))
      return roots.count == applied.count
        && own.allSatisfy { roots.contains(past[$0].root) || keys.contains(past[$0].key) }
    }
  }
}
