import Primitives
import ProgressGraph
import Results
import Spans

/// The spans within the span of a step are its parts. Below a missing parent they look like repeats of the step.
extension MappedTrace {
  private struct Try {
    let operation: Operation
    /// True if it lies below a missing parent, with no span of its attempt in between.
    let isFragment: Bool

    /// Outer spans come first.
    var order: (UInt64, UInt64, Int, UInt64) {
      (operation.span.start, ~operation.span.end, isFragment ? 1 : 0, operation.span.id)
    }
  }

  func doubtFragments() {
    guard attempts.contains(where: \.isFragment) else { return }
    var groups: [UInt64: [Try]] = [:]
    for attempt in attempts {
      for operation in attempt.operations where mayHaveParts(operation) {
        guard let step = operation.steps.first else { continue }
        let key = mixed(UInt64(operation.span.instance), UInt64(step.raw))
        groups[key, default: []].append(Try(operation: operation, isFragment: attempt.isFragment))
      }
    }
    for key in groups.keys.sorted() {
      guard let tries = groups[key], tries.count > 1 else { continue }
      doubtRepeats(among: doubtEnclosed(in: tries.sorted { $0.order < $1.order }))
    }
  }

  /// A call or send that no selector names is judged by its receiver.
  private func mayHaveParts(_ operation: Operation) -> Bool {
    operation.span.role == .call ? operation.span.step != nil : !operation.isOutgoing && !operation.isRequest
  }

  /// A fragment that starts within another span of its step may be a part of it. Returns the others that succeeded.
  private func doubtEnclosed(in tries: [Try]) -> [Operation] {
    var (latestEnd, apart): (UInt64?, [Operation]) = (nil, [])
    for each in tries {
      let span = each.operation.span
      if each.isFragment, let latestEnd, span.start < latestEnd || span.end <= latestEnd {
        each.operation.certainty.insert(.guessed)
      } else if each.isFragment, each.operation.hasSucceeded {
        apart.append(each.operation)
      }
      latestEnd = max(latestEnd ?? 0, span.end)
    }
    return apart
  }

  /// Fragments may all be parts of one missing span, unless their fields differ.
  private func doubtRepeats(among fragments: [Operation]) {
    let hasFields = fragments.contains { $0.span.fields != .zero }
    var counted: Set<SIMD4<UInt64>> = []
    for fragment in fragments {
      let isFirst = counted.insert(fragment.span.fields).inserted
      if !isFirst || hasFields && fragment.span.fields == .zero { fragment.certainty.insert(.refutable) }
    }
  }
}
