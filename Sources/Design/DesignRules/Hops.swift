import Primitives
import ProgressGraph

/// What starts what: a message its readers, a call its handler, a step those that are nested in it.
///
/// A topic with many writers and readers is one place between them, not an arc for each two, so all of this is linear
/// in the size of the graph.
struct Hops {
  private struct Event: Hashable {
    var channel: ChannelID
    var name: NameID?
  }

  /// The steps that bring themselves about again, those of one circle together and in the order of the file.
  private(set) var circles: [[StepID]] = []
  /// Steps come first, then handlers, then events.
  private var arcs: [(from: Int, to: Int)] = []
  private var places: [Event: Int] = [:]
  private var vertices: Int

  /// - Parameter counts: false for a step that is to be looked past.
  init(_ design: Design, where counts: (StepID) -> Bool) {
    let graph = design.graph
    vertices = graph.steps.count + graph.handlers.count
    for step in graph.stepIDs where counts(step) {
      let handler = graph[step].handler
      arcs.append((graph.steps.count + handler.index, step.index))
      if let parent = graph[step].parent, counts(parent) { arcs.append((parent.index, step.index)) }
      let verb = graph[step].verb
      if let channel = verb.output { lead(from: step, to: Event(channel: channel, name: verb.event)) }
      if let callee = verb.callee { arcs.append((step.index, graph.steps.count + callee.index)) }
      for channel in graph[handler].channels.flatMap({ [$0] + graph[$0].subscriptions }) {
        arcs.append((place(of: Event(channel: channel, name: design.index[step].event)), step.index))
      }
    }
    circles = Components(Arcs(vertices: vertices, arcs)).cycles.map { cycle in
      cycle.filter { $0 < graph.steps.count }.map { StepID($0) }
    }.sorted { left, right in left.lexicographicallyPrecedes(right) }
  }

  private mutating func lead(from step: StepID, to event: Event) {
    let named = place(of: event)
    arcs.append((step.index, named))
    // Steps without `when` take every event.
    if event.name != nil { arcs.append((named, place(of: Event(channel: event.channel, name: nil)))) }
  }

  private mutating func place(of event: Event) -> Int {
    if let known = places[event] { return known }
    places[event] = vertices
    vertices += 1
    return vertices - 1
  }
}
