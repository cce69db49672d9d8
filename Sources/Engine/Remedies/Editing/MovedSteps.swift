import Documents
import Primitives
import ProgressGraph
import Results

/// Steps that an edit has moved to another node. A fault that names one of them follows it there.
struct MovedSteps: Sendable {
  private let origin: String
  let destination: String
  /// The new label for each way in which a fault can name a moved step. For look-up only.
  private var labels: [String: String] = [:]
  /// The nodes that the origin has called only in these steps.
  private let callees: [String]

  private static let pointKeys = ["before", "during", "after", "until", "poison"]
  private static let nodeKeys = ["crash", "pause", "down", "slow", "skew", "deploy", "hold"]
  private static let linkKeys = ["drop", "duplicate", "delay", "reorder", "partition"]

  /// - Parameter steps: of one handler, in file order, and not empty. They are all steps of `destination`.
  init(_ steps: [StepID], of graph: Graph, to destination: String, in edited: Graph) {
    let node = graph.node(of: steps[0])
    let others = graph.stepIDs.filter { graph.node(of: $0) == node && !steps.contains($0) }
    func targets(of steps: [StepID]) -> [String] {
      steps.compactMap { graph[$0].verb.callee }.map { graph[graph[$0].node].name }
    }
    origin = graph[node].name
    self.destination = destination
    callees = targets(of: steps).filter { !targets(of: others).contains($0) }
    let arrived = edited.stepIDs.filter { edited[edited.node(of: $0)].name == destination }
    for (old, new) in zip(steps, arrived) {
      let label = graph[old].label
      var names = others.contains { graph[$0].label == label } ? [] : [label]
      if let handler = graph[graph[old].handler].name { names.append("\(handler)/\(label)") }
      for name in names { labels[name] = edited[new].label }
    }
  }

  /// Rewrites the fault at this path, if it names a moved step or the link of a moved call.
  func updateFault(at path: [String], in text: inout DesignText) throws(NoPlace) {
    let old = (text[path]?.pairs ?? []).map { pair in
      NamedFault.Entry(pair.name, pair.value.text.map { [$0] } ?? pair.value.children.compactMap(\.text))
    }
    for entry in following(old) where !old.contains(entry) {
      let values = entry.values.map(YamlValue.string)
      try text.set(path + [entry.key], to: values.count == 1 ? values[0] : .list(values))
    }
  }

  fileprivate func following(_ fault: [NamedFault.Entry]) -> [NamedFault.Entry] {
    let target = fault.firstIndex {
      Self.nodeKeys.contains($0.key) && $0.values.first?.prefix { $0 != "/" } == origin[...]
    }
    var moved = fault.map { Self.linkKeys.contains($0.key) ? following(link: $0) : $0 }
    for (position, entry) in fault.enumerated() where Self.pointKeys.contains(entry.key) {
      guard let point = entry.values.first else { continue }
      let namesOrigin = point.hasPrefix(origin + "/")
      let name = namesOrigin ? String(point.dropFirst(origin.count + 1)) : point
      guard namesOrigin || target != nil, let label = labels[name] else { continue }
      moved[position] = .init(entry.key, [namesOrigin ? "\(destination)/\(label)" : label])
      guard let target else { continue }
      moved[target] = .init(fault[target].key, fault[target].values.map { destination + $0.dropFirst(origin.count) })
    }
    return moved
  }

  private func following(link: NamedFault.Entry) -> NamedFault.Entry {
    let ends = link.values.flatMap { $0.split(separator: "->") }.map { $0.split(separator: " ").joined(separator: " ") }
    guard ends.contains(origin), ends.contains(where: callees.contains) else { return link }
    let moved = ends.map { $0 == origin ? destination : $0 }
    return .init(link.key, link.values.count == 1 ? [moved.joined(separator: " -> ")] : moved)
  }
}

extension Draft {
  /// Faults of the unedited design, aimed at the same steps in this one. They keep their texts.
  func following(_ faults: [NamedFault]) -> [NamedFault] {
    faults.map { fault in
      let entries = moves.reduce(fault.entries) { $1.following($0) }
      return NamedFault(text: fault.text, entries: entries, site: fault.site, cause: fault.cause)
    }
  }
}
