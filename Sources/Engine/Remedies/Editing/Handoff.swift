import Documents
import Primitives
import ProgressGraph

/// An edit that moves consecutive steps to a new consumer, and leaves a `send` to its new queue in their place.
struct Handoff: Hashable, Sendable {
  let first: Change.Part
  let last: Change.Part
  let queue: String
  let consumer: String
  /// The team that redrives the queue's dead letters.
  let owner: YamlValue

  /// The keys that it adds: the `send`, three of the queue, and the trigger.
  static let size = 5

  /// The steps keep the conditions that they ran under. A consumer with one slot would hide their races.
  private static let inheritedKeys = [
    "kind", "engine", "team", "work", "instances", "concurrency", "max_runtime", "dedup_window", "timeout", "retry",
    "backoff", "factor", "max_backoff", "jitter",
  ]

  /// Edits the text of a design, with the faults and expectations that name the moved steps.
  ///
  /// - Parameter load: gives the graph of a text, or nil if that has errors.
  func apply(to text: inout DesignText, of graph: Graph, load: (DesignText) -> Graph?) throws(NoPlace) -> MovedSteps {
    guard let first = graph.step(first), let last = graph.step(last), graph.channel(named: queue) == nil else {
      throw NoPlace()
    }
    let node = graph[graph.node(of: first)].name
    let inherited = Self.inheritedKeys.compactMap { key in
      text[["nodes", node, key]].map { YamlValue.Entry(key: key, value: YamlValue($0)) }
    }
    try text.extract(
      graph.path(of: first), through: graph.path(of: last), to: ["nodes", consumer, "do"],
      after: inherited + [.init(key: "trigger", value: .string(queue))],
      leaving: .init(key: "send", value: .string(queue)))
    try text.set(["channels", queue], to: PatternParts.channel(.queue, owner: owner))
    // The scenarios are invalid until they have the new labels, which only the loader knows.
    var bare = text
    try bare.remove(["scenarios"])
    guard let edited = load(bare) else { throw NoPlace() }
    let steps = graph.stepIDs.filter { graph.nesting(of: $0).contains { $0 >= first && $0 <= last } }
    let moved = MovedSteps(steps, of: graph, to: consumer, in: edited)
    for spot in text.spots where spot.path.first == "scenarios" && spot.path.contains("faults") && spot.text == nil {
      try moved.updateFault(at: spot.path, in: &text)
    }
    return moved
  }
}
