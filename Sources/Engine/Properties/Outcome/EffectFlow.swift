import Primitives
import ProgressGraph

/// The effects that each step and handler leads to, on any branch. A `when` counts only for its event.
///
/// Steps that need a failure count only for what the file lists under `eventually`, which no path excuses.
struct EffectFlow: Sendable {
  private let index: GraphIndex
  /// Indexed by step: what it leads to if it runs, without the steps inside it.
  private var ofRunning: [IdentifierSet<NameID>]
  private var listed = IdentifierSet<NameID>()
  /// Indexed by declared row: what its scans lead to, of the effects under `eventually`.
  private(set) var ofScans: [IdentifierSet<NameID>] = []
  /// By `undo` step, the effects, writes and calls to externals that it can lead to. For lookup only.
  private(set) var ofUndo: [StepID: [NameID]] = [:]

  /// - Parameter names: indexed by step, those of its own effect.
  init(_ index: GraphIndex, names: [[NameID]]) {
    self.index = index
    ofRunning = Self.closure(of: names, in: index) { index[$0].role == .forward }
    let undos = index.graph.steps.compactMap(\.undo).filter { index.vertex(after: $0) != nil }
    if !undos.isEmpty {
      let own = index.graph.stepIDs.map { index.graph[$0].verb.output == nil ? names[$0.index] : [] }
      let possible = Self.closure(of: own, in: index) { _ in true }
      for undo in undos where own[undo.index].isEmpty {
        ofUndo[undo] = eachOnce(own.joined().filter(possible[undo.index].contains))
      }
    }
    let expected = index.graph.expectations
    guard !expected.impliesEventually, !expected.eventually.isEmpty else { return }
    listed = IdentifierSet(expected.eventually)
    var owed = index.graph.stepIDs.map { (names[$0.index] + effects(missedBy: $0)).filter(listed.contains) }
    var onAnyPath = Self.closure(of: owed, in: index) { _ in true }
    while addScans(to: &owed, onAnyPath) { onAnyPath = Self.closure(of: owed, in: index) { _ in true } }
    for step in ofRunning.indices { ofRunning[step].formUnion(onAnyPath[step]) }
  }

  /// Lets each write owe what the scans of its state lead to. Returns false if that adds nothing.
  private mutating func addScans(to owed: inout [[NameID]], _ reached: [IdentifierSet<NameID>]) -> Bool {
    let graph = index.graph
    var hasGrown = false
    ofScans = graph.rows.map { _ in IdentifierSet() }
    for scan in graph.steps.compactMap(\.row) {
      guard let visit = scan.visit, let row = scan.declared else { continue }
      let names = graph.expectations.eventually.filter { name in
        index.steps(of: visit).contains { reached[$0.index].contains(name) }
      }
      ofScans[row].formUnion(IdentifierSet(names))
      for write in graph.stepIDs where graph[write].writesRow && scan.maySelect(after: graph[write]) {
        let new = names.filter { !owed[write.index].contains($0) }
        owed[write.index] += new
        if !new.isEmpty { hasGrown = true }
      }
    }
    return hasGrown
  }

  func effects(of step: StepID, hasBegun: Bool) -> IdentifierSet<NameID> {
    let all = ofRunning[step.index]
    if hasBegun || index[step].role == .forward { return all }
    return IdentifierSet(index.graph.expectations.eventually.filter { listed.contains($0) && all.contains($0) })
  }

  func effects(of handler: HandlerID, event: NameID?) -> IdentifierSet<NameID> {
    var all = IdentifierSet<NameID>()
    for step in index.steps(of: handler) where index.runs(step, for: event) {
      all.formUnion(effects(of: step, hasBegun: false))
    }
    return all
  }

  /// What the consumers would do of `eventually`, if no `when` names the event of this step and it leads to nothing.
  private func effects(missedBy step: StepID) -> [NameID] {
    let verb = index.graph[step].verb
    guard verb.output != nil else { return [] }
    let all = index.receivers(of: step).lazy.flatMap(index.steps(of:))
    let isHandled = all.contains {
      index.runs($0, for: verb.event) && (index[$0].event != nil || !ofRunning[$0.index].isEmpty)
    }
    return isHandled
      ? [] : index.graph.expectations.eventually.filter { name in all.contains { ofRunning[$0.index].contains(name) } }
  }

  /// Steps with the same target and event share one vertex behind them, so that the arcs stay linear in number.
  private static func closure(
    of names: [[NameID]], in index: GraphIndex, through counts: (StepID) -> Bool
  ) -> [IdentifierSet<NameID>] {
    var vertices: [[Int?]: Int] = [:]
    var pairs: [(Int, Int)] = []
    for step in index.graph.stepIDs {
      guard let target = index.vertex(after: step) else { continue }
      let event = index.graph[step].verb.event
      let vertex = vertices[[target, event?.index]] ?? names.count + vertices.count
      pairs.append((step.index, vertex))
      guard vertices.updateValue(vertex, forKey: [target, event?.index]) == nil else { continue }
      let next = index.receivers(of: step).flatMap(index.steps(of:))
      pairs += next.filter { counts($0) && index.runs($0, for: event) }.map { (vertex, $0.index) }
    }
    return Arcs(vertices: names.count + vertices.count, pairs).reachable(names)
  }
}

extension GraphIndex {
  /// False if a `when` of the step, or of a step around it, names another event.
  func runs(_ step: StepID, for event: NameID?) -> Bool {
    self[step].event == nil || graph.nesting(of: step).allSatisfy { graph[$0].when ?? event == event }
  }
}

extension Arcs {
  /// For each of the first vertices, which have these names: the names of all vertices that it leads to, and its own.
  func reachable(_ names: [[NameID]]) -> [IdentifierSet<NameID>] {
    // All members of a cycle reach the same, and what a component leads to is known before it.
    let components = Components(self)
    var reached = Array(repeating: IdentifierSet<NameID>(), count: components.count)
    for (own, component) in zip(names, components.number) { reached[component].formUnion(IdentifierSet(own)) }
    for vertex in components.sourcesFirst.reversed() {
      for next in self[vertex] { reached[components.number[vertex]].formUnion(reached[components.number[next]]) }
    }
    return names.indices.map { reached[components.number[$0]] }
  }
}
