import CouplingRuns
public import LabEngine
import LogPictures
import LogStories
import Primitives
public import ProgressGraph
public import Reporting
import Results
public import Stepping
import Text
import Tracing

/// What a pane of the lab shows at one step, as lines that can be read, compared and searched without a screen.
public struct MomentText {
  public enum Pane: String, CaseIterable, Sendable {
    /// Every place with its state, and below it where its messages go.
    case graph
    /// Everything that is known of every place, and of every edge.
    case inspector
    /// Every branch of the run with what is marked on it.
    case time
    /// The replicas of every log and journal.
    case log
    /// The trace of the run, whole.
    case events
    /// Every message, from the step that sent it to the step at which it arrived or was lost.
    case lanes
    /// What must hold, and whether it does.
    case properties
    /// What is not as it was at the moment before, or at another one.
    case diff
    /// For every trigger the tree of its work: which steps are done, in flight, waiting for whom.
    case progress
    /// For every node what must be up with it, what its death does, and what asks it again.
    case coupling
  }

  private let graph: Graph
  private let history: LabHistory
  private let moment: LabMoment
  private let other: LabMoment?

  /// - Parameter other: what the pane `diff` compares with.
  public init(graph: Graph, history: LabHistory, moment: LabMoment, other: LabMoment? = nil) {
    self.graph = graph
    self.history = history
    self.moment = moment
    self.other = other
  }

  public func bytes(pane: Pane, _ options: RunOptions, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    writeTitle(seed: options.seed, to: &text)
    switch pane {
    case .graph: writeGraph(to: &text)
    case .inspector: writeInspector(to: &text)
    case .time: TimelineText(history: history, moment: moment).write(to: &text)
    case .log: writeLogs(to: &text)
    case .events: StreamText(graph: graph, history: history, moment: moment).writeEvents(to: &text)
    case .lanes: StreamText(graph: graph, history: history, moment: moment).writeLanes(to: &text)
    case .properties: writeProperties(to: &text)
    case .diff: writeDifference(to: &text)
    case .progress:
      ProgressText(workflows: moment.progress).write(to: &text)
      if moment.progress.isEmpty { text.line("Nothing has started yet.", .muted) }
    case .coupling: NodeCouplingText(study: CouplingStudy(measuring: graph, options)).write(to: &text)
    }
    return text.bytes
  }

  // MARK: Panes

  private func writeTitle(seed: UInt64, to text: inout StyledText) {
    let branch = history.branches.indices.contains(history.current) ? history.branches[history.current].name : "run"
    let step = "step \(moment.step)/\(history.tip)"
    text.title(graph.name, [scenarioTitle(branch), "seed \(seed)", step, "t=\(clock(moment.time))"])
    text.warn(ofWeakened: history.weakened)
    for fault in moment.activeFaults {
      text.add("now    ", .muted)
      text.line(fault.text, .bad)
    }
    for event in history.events where event.step == moment.step && moment.step > 0 {
      text.add("event  ", .muted)
      text.line(event.sentence)
    }
    text.line()
  }

  private func writeGraph(to text: inout StyledText) {
    // One long name must not push the states of all others off the screen.
    let column = places.map { displayWidth(graph.name(of: $0)) }.filter { $0 <= text.style.width * 2 / 5 }.max() ?? 0
    let edges = EdgeText(graph, moment)
    let rows = moment.rows
    let logs = Dictionary(grouping: moment.logs, by: \.place)
    let anomalies = Dictionary(grouping: moment.anomalies, by: \.place)
    for place in places {
      let status = moment[place]
      text.add(graph.name(of: place), padded: column + 2, .strong)
      if displayWidth(graph.name(of: place)) > column {
        text.line()
        text.blanks(column + 2)
      }
      text.add(kind(of: place), padded: 10, .muted)
      text.add(status.health.rawValue, padded: 9, ink(of: status.health))
      let notes = [
        status.note, status.inbox == 0 ? "" : "inbox \(status.inbox)", status.hasRestarted ? "restarted" : "",
      ]
      let copies = logs[place]?.compactMap(\.replication) ?? []
      let troubles = anomalies[place]?.map { $0.sentence(times: text.style.glyphs == .ascii ? "x" : "×") } ?? []
      let state = (notes + copies + troubles).filter { !$0.isEmpty }.joined(separator: ", ")
      if graph.isOnPlatform { text.hanging(state, indent: column + 21) } else { text.line(state) }
      for row in rows where row.owner.map(Edge.End.node) == place { text.line("  \(row.name): \(row.text)") }
      edges.write(from: place, to: &text)
    }
  }

  private func writeInspector(to text: inout StyledText) {
    for (position, place) in places.enumerated() {
      if position > 0 { text.line() }
      text.add(graph.name(of: place), .strong)
      text.add("  \(kind(of: place))", .muted)
      let status = moment[place]
      text.line("  \(status.health == .up ? "ok" : status.health.rawValue)  \(status.note)", ink(of: status.health))
      write(status.facts, to: &text)
    }
    for edge in history.edges {
      text.line()
      text.add("\(graph.name(of: edge.edge.from)) -> \(graph.name(of: edge.edge.to))", .strong)
      text.line("  \(edge.edge.kind.rawValue)\(edge.edge.isOneWay ? " one-way" : "")", .muted)
      write(edge.facts + [moment.traffic(on: edge.edge)], to: &text)
    }
  }

  private func writeLogs(to text: inout StyledText) {
    let page = LogTable.Page(
      width: text.style.width, crashed: Sign.struck.text(text.style.glyphs), paused: "=", measure: { displayWidth($0) })
    for log in moment.logs {
      text.add(clipped(log.name), .strong)
      text.line("  \(log.runs)", .muted)
      for line in LogTable(log.picture, since: log.before, on: page).lines {
        for piece in line { text.add(benchWords(piece.text, text.style), ink(of: piece.tone)) }
        text.line()
      }
      if !log.consumers.isEmpty { text.line("  consumers: \(log.consumers.joined(separator: "; "))", .accent) }
      writeMachines(of: log, to: &text)
      writeMessages(of: log, to: &text)
      writeDecisions(of: log, to: &text)
      text.line()
    }
    let legend = "a/1 a record and its epoch, \(LogTable.legend)"
    text.paragraph(moment.logs.isEmpty ? "This graph has no log: no channel, and no durable node." : legend, .muted)
  }

  private func writeMachines(of log: LogStatus, to text: inout StyledText) {
    for machine in log.machines where machine.health != .crashed {
      guard let state = machine.state else { continue }
      let timeouts = machine.timeouts.prefix(1).map { "\($0.name) in \($0.dueIn.rough)" }
      let facts = ([state.role] + state.details + timeouts).joined(separator: ", ")
      text.line("  \(machine.name) \(machine.part.words): \(facts)", .muted)
    }
  }

  private func writeDecisions(of log: LogStatus, to text: inout StyledText) {
    for decision in history.logStory.moments.filter({ $0.log == log.position && $0.step <= moment.step }).suffix(40) {
      text.line("  s\(decision.step)  \(decision.event.sentence)")
    }
  }

  /// What its machines have said last, the oldest first.
  private func writeMessages(of log: LogStatus, to text: inout StyledText) {
    for message in log.messages {
      let ends = [message.from, message.to].map { id in log.machines.first { $0.id == id }?.name ?? "client" }
      let isOver = message.journey.ended.map { $0 <= moment.step } ?? false
      let fate = isOver ? (message.journey.loss == nil ? "" : " (lost)") : " (in flight)"
      text.line("  s\(message.journey.sent)  \(ends[0]) -> \(ends[1]): \(message.label.text)\(fate)", .muted)
    }
  }

  private func writeDifference(to text: inout StyledText) {
    let other = other ?? moment
    let changes = MomentDifference(from: other, to: moment, in: graph).changes
    let arrow = text.style.glyphs == .ascii ? "->" : "→"
    let names = widest(changes.map(\.name))
    let labels = min(30, widest(changes.map(\.label)))
    text.line("step \(other.step) \(arrow) step \(moment.step): \(counted(changes.count, "change"))", .muted)
    for change in changes {
      text.add(change.name, padded: names + 2, .strong)
      text.add(change.label, padded: labels + 2, .muted)
      text.add("\(change.before.isEmpty ? "-" : change.before) \(arrow) ", .muted)
      text.line(change.after.isEmpty ? "-" : change.after, .accent)
    }
  }

  private func ink(of tone: LogTable.Tone) -> Ink {
    switch tone {
    case .plain: .plain
    case .name: .strong
    case .muted: .muted
    case .committed: .good
    case .unsynced: .warning
    case .bad: .bad
    case .fact: .accent
    }
  }

  private func write(_ facts: [Fact], to text: inout StyledText) {
    let column = widest(facts.map(\.label))
    for fact in facts {
      text.add(fact.label, indent: 2, padded: column + 2, .muted)
      text.add(fact.value)
      if let before = fact.before { text.add("  (was \(before.isEmpty ? "nothing" : before))", .accent) }
      text.line()
    }
  }

  private func writeProperties(to text: inout StyledText) {
    let column = widest(moment.properties.map(\.name))
    for property in moment.properties {
      let (word, ink) = words(for: property.verdict)
      text.add(word, padded: 10, ink)
      text.add(property.name, padded: column + 2)
      text.line(property.standing(at: moment.step))
    }
    if moment.properties.isEmpty { text.line("The file expects nothing, and nothing went wrong.", .muted) }
    for watch in history.watches {
      text.line("watched   \(watch.expression)  \(watch.words(at: moment.step))", .accent)
    }
    for sometimes in history.coverage.sometimes {
      text.add(sometimes.isOnBranch ? "seen" : "not seen", padded: 10, sometimes.isOnBranch ? .good : .muted)
      text.line("sometimes \(sometimes.name)  \(sometimes.standing)")
    }
    for (reached, missing) in history.coverage.lines { text.line("cover     \(reached)\(missing)") }
  }

  // MARK: Words

  private var places: [Edge.End] { graph.nodeIDs.map { .node($0) } + graph.channelIDs.map { .channel($0) } }

  private func kind(of place: Edge.End) -> String {
    switch place {
    case .node(let node): graph[node].kind.rawValue
    case .channel(let channel): graph[channel].kind.rawValue
    }
  }

  private func ink(of health: PlaceStatus.Health) -> Ink {
    switch health {
    case .up: .good
    case .slow, .paused: .warning
    case .crashed, .down: .bad
    }
  }

  private func words(for verdict: PropertyStatus.Verdict) -> (String, Ink) {
    switch verdict {
    case .holds: ("holds", .good)
    case .violated: ("BROKEN", .bad)
    case .open: ("open", .muted)
    case .notJudged: ("untested", .muted)
    case .observed: ("seen", .warning)
    }
  }
}
