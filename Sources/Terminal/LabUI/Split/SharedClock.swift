import Primitives

/// The steps of two runs in the order of virtual time. Steps at one instant are taken together.
struct SharedClock: Sendable {
  /// Where both runs stand, from their starts to their ends.
  private(set) var steps = [(own: 0, other: 0)]

  /// Takes when each step of the two runs was, from step 0.
  init(own: [SimInstant], other: [SimInstant]) {
    var step = steps[0]
    while true {
      let next = (own: own.dropFirst(step.own + 1).first, other: other.dropFirst(step.other + 1).first)
      guard let instant = [next.own, next.other].compactMap(\.self).min() else { return }
      if next.own == instant { step.own += 1 }
      if next.other == instant { step.other += 1 }
      steps.append(step)
    }
  }

  /// Where the first run comes to a step. Its last step stands for the end of both.
  func position(ofOwn step: Int) -> Int {
    let last = steps.count - 1
    return step >= steps[last].own ? last : steps.firstIndex { $0.own == step } ?? last
  }
}
