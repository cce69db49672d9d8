import GraphNodes
import LabEngine
import Primitives
package import ProgressGraph

extension SeenRun {
  /// Moves each span to the step that its attempt has in this run. Step numbers change between versions.
  package func placed(in attempts: RunAttempts) -> SeenRun {
    let steps = AttemptSteps(attempts.entries, in: attempts.deployment.graph)
    var remaining = Dictionary(grouping: events, by: AttemptSteps.key).mapValues(\.count)
    var firstFree: [[String]: Int] = [:]
    var shift = 0
    var placed: [Event] = []
    for var event in events {
      let key = AttemptSteps.key(event)
      let candidates = steps[event]
      remaining[key, default: 0] -= 1
      // 0.3.0 stored no `nth`. Keep the order, leave an attempt for each later span, and take the nearest.
      let free = candidates.indices.dropFirst(firstFree[key] ?? 0)
      let expected = min(event.step, Execution.stepLimit) + shift
      let nearest = free.dropLast(remaining[key] ?? 0).min {
        abs(candidates[$0] - expected) < abs(candidates[$1] - expected)
      }
      guard let index = event.nth.map({ $0 - 1 }) ?? nearest ?? free.first, candidates.indices.contains(index) else {
        continue
      }
      firstFree[key] = index + 1
      shift += candidates[index] - expected
      event.step = candidates[index]
      event.nth = index + 1
      placed.append(event)
    }
    let lost = events.count - placed.count
    let loss = lost == 0 ? nil : "in this version the run lacks \(lost) of the \(events.count) spans"
    return SeenRun(events: placed.sorted { $0.step < $1.step }, mismatch: mismatch ?? loss)
  }
}

/// The steps of a run's attempts in ascending order, by node and label. `SeenRun.Event.nth` counts in these lists.
package struct AttemptSteps {
  private let steps: [[String]: [Int]]

  package init(_ entries: [RunAttempts.Entry], in graph: Graph) {
    let events = entries.filter { $0.step != nil || $0.handler != nil }.map { SeenRun.Event($0, result: "", in: graph) }
    steps = Dictionary(grouping: events, by: Self.key).mapValues { $0.map(\.step).sorted() }
  }

  package subscript(event: SeenRun.Event) -> [Int] { steps[Self.key(event)] ?? [] }

  fileprivate static func key(_ event: SeenRun.Event) -> [String] { [event.node, event.label] }
}

extension SeenRun.Event {
  package init(_ entry: RunAttempts.Entry, result: String, in graph: Graph) {
    self.init(
      step: entry.shownAt, node: graph[entry.node].name, label: entry.step.map { graph[$0].label } ?? "", result: result
    )
  }
}

extension RunAttempts.Entry {
  /// The action in which the lab's trace tells of it.
  package var shownAt: Int { appliedAt ?? start.step }
}
