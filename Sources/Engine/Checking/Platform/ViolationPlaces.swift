import DesignRules
import Documents
import GraphFile
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Locates a violated expectation in the infrastructure files. The overlay only describes code, so a line of it would
/// not tell what to change.
struct ViolationPlaces {
  private let index: GraphIndex
  private let sources: SourceMap
  private var lines: QuotedLines

  init(_ graph: Graph, _ sources: SourceMap) {
    (index, self.sources, lines) = (GraphIndex(graph), sources, QuotedLines(source: sources.source))
  }

  /// The state, `Retry`, event source mapping, queue or function at fault; nil if only the overlay has any of them.
  mutating func span(of violation: ViolationReport) -> SourceSpan? {
    let worker = violation.account?.worker.flatMap(index.node(named:)) ?? index.node(named: violation.subject)
    let channel = index.channel(named: violation.subject)
    let calls = worker.map { graph[$0].handlers.flatMap(index.callers) }?.filter(isState) ?? []
    let states = (failedStates(in: violation) + calls).map { sources.span(of: $0) }
    let mappings = worker.map { self.mappings(of: $0, reading: violation.code == .dup ? nil : channel) } ?? []
    var places: [SourceSpan]
    switch violation.code {
    case .dup:
      let ownStates = graph.stepIDs.filter { isState($0) && graph[$0].verb.callee.map(name) == violation.subject }
      places = (calls + ownStates).filter { sources.steps[$0.index]["retry"] != nil }.map {
        sources.span(of: $0, key: "retry")
      }
      places += (calls + ownStates).map { sources.span(of: $0) } + mappings
    case .lost, .stuck, .parked:
      // A queue holds the retry settings itself; those of a stream are in the mapping.
      let queue = channel.flatMap { graph[$0].kind == .queue ? sources.span(of: $0) : nil }
      places = channel == nil ? states : [queue].compactMap(\.self) + mappings
    case .ooo: places = mappings + states
    case .saga, .partial, .orphan, .diverge, .stale, .state, .overload: places = states
    }
    places += [worker.map { sources.span(of: $0) }, channel.map { sources.span(of: $0) }].compactMap(\.self)
    return places.first(where: isInTemplate).map { lines.span($0) }
  }

  private var graph: Graph { index.graph }

  private func name(_ handler: HandlerID) -> String { graph[graph[handler].node].name }

  private func isState(_ step: StepID) -> Bool { graph[graph[graph[step].handler].node].isManaged }

  private func isInTemplate(_ span: SourceSpan) -> Bool {
    let overlay = sources.source.part(withLine: sources.source.span(of: sources.overlay).line)
    return sources.overlay.isEmpty || sources.source.part(withLine: span.line)?.name != overlay?.name
  }

  /// The states that failed in the violation's run, the first one first. The trace may be that of a section, whose ids
  /// are its own, so states are matched by their place.
  private mutating func failedStates(in violation: ViolationReport) -> [StepID] {
    guard graph.stepIDs.contains(where: isState) else { return [] }
    let events = violation.trace.filter { [.gaveUp, .failed, .branchFailed, .timedOut].contains($0.verb) }
    let places = events.filter { index.node(named: $0.lane.actor).map { graph[$0].isManaged } == true }
    guard !places.isEmpty else { return [] }
    let states = graph.stepIDs.filter(isState).map { (step: $0, span: lines.span(sources.span(of: $0))) }
    return places.compactMap(\.span).withoutRepeats.compactMap { span in states.first { $0.span == span }?.step }
  }

  /// The event source mappings of a node: that of this channel first, if it has one.
  private func mappings(of node: NodeID, reading channel: ChannelID?) -> [SourceSpan] {
    let trigger = ["nodes", graph[node].name, "trigger"]
    let channels = graph[node].handlers.flatMap { graph[$0].channels }
    return (channels.filter { $0 == channel } + channels).compactMap { id in
      sources.span(at: trigger + [graph[id].name]) ?? sources.span(at: trigger + ["0", graph[id].name])
    }
  }
}
