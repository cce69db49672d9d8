import ClusterModel
import Exploration
import MachineContract
import Primitives

/// The slow explorer that the fast one has to agree with. It keeps states as values, computes every step and
/// fingerprints each state whole, so it relies on nothing that a model declares about its reads.
struct ReferenceExplorer<Rules: Model> {
  /// The first path to each state, in the order in which they were reached.
  private(set) var paths: [[Int]] = [[]]
  private(set) var transitions = 0
  private let reductions: SearchReductions

  init(from start: Path<Rules>, states bound: Int) {
    reductions = start.model.reductions
    var visited: Set = [fingerprint(of: start)]
    var layer = [start]
    while !layer.isEmpty {
      var next: [Path<Rules>] = []
      for state in layer {
        for successor in Self.successors(of: state) {
          transitions += 1
          guard visited.insert(fingerprint(of: successor)).inserted else { continue }
          guard paths.count < bound else { return }
          paths.append(Array(successor.taken.dropFirst(start.taken.count)))
          next.append(successor)
        }
      }
      layer = next
    }
  }

  static func successors(of state: Path<Rules>) -> [Path<Rules>] {
    let reductions = state.model.reductions
    let answers = state.choices.indices.filter { number in
      guard case .deliver(let id) = state.choices[number].action, let envelope = state.cluster[id] else { return false }
      return state.model.isAnswer(envelope.message)
    }
    return state.choices.indices.compactMap { number in
      var after = state
      guard after.take(number) else { return nil }
      let isSkipped: Bool
      if answers.count > state.model.lateAnswers ?? .max {
        isSkipped = !answers.contains(number)
      } else if case .deliver = state.choices[number].action {
        isSkipped = reductions.skipsIdleDeliveries && bringsNoNews(state, after, mayRepeat: false)
      } else if case .fire = state.choices[number].action {
        isSkipped = reductions.skipsRepetitions && bringsNoNews(state, after, mayRepeat: true)
      } else {
        isSkipped = false
      }
      return isSkipped ? nil : after
    }
  }

  private static func bringsNoNews(_ before: Path<Rules>, _ after: Path<Rules>, mayRepeat: Bool) -> Bool {
    after.events.allSatisfy { event in
      switch event {
      case .delivered, .lost, .fired, .armed, .disarmed: true
      case .sent(let id):
        mayRepeat && before.cluster.inFlight.contains { $0.fingerprint == after.cluster[id]?.fingerprint }
      case .refused, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted, .writeAbandoned,
        .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed:
        false
      }
    }
      && before.cluster.machineIDs.allSatisfy {
        before.cluster.fingerprint(of: $0) == after.cluster.fingerprint(of: $0)
      }
  }

  private func fingerprint(of path: Path<Rules>) -> UInt64 {
    reductions.renamings.reduce(.max) { least, renaming in
      var fingerprinter = Fingerprinter(renaming: renaming)
      fingerprinter.feed(path.cluster)
      fingerprinter.feed(path.environment)
      fingerprinter.feed(path.history)
      return min(least, fingerprinter.value)
    }
  }
}
