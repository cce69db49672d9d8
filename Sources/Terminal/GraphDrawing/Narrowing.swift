import Primitives
public import ProgressGraph

/// The map of a story. The box of a node with too many steps keeps only those of the story.
extension Diagram {
  /// `1,4` for the lines 0 and 3. More than three in a row are a range, `2-6`.
  public static func numbers(ofLines lines: [Int]) -> String {
    let runs = (0...(lines.max() ?? 0)).split { !lines.contains($0) }.map { $0.map { String($0 + 1) } }
    return runs.flatMap { $0.count > 3 ? ["\($0[0])-\($0[$0.count - 1])"] : $0 }.joined(separator: ",")
  }

  /// This map of a whole design with its crowded boxes narrowed, and a link where the story's nodes meet only at a row.
  ///
  /// Boxes and links keep their positions.
  ///
  /// - Parameters:
  ///   - places: those of the story.
  ///   - kept: these keep all their steps, unless a line happens there.
  public func narrowed(to story: StorySteps, at places: [Edge.End], keeping kept: [Edge.End], in graph: Graph)
    -> Diagram
  {
    let meetings = meetings(in: story, at: places, in: graph)
    func isCrowded(_ node: NodeID) -> Bool {
      graph[node].handlers.count > 1 || boxes[node.index].steps.count > Self.mostStepsOfStory
    }
    // Beside narrowed boxes, a branch that was not taken would seem to be a part of the story.
    let hidesBranches = graph.nodeIDs.contains(where: isCrowded)
    let crowded = graph.nodeIDs.filter { node in
      let hasBranches = hidesBranches && boxes[node.index].steps.contains { !$0.condition.isEmpty }
      return (isCrowded(node) || hasBranches) && (places.contains(.node(node)) || !kept.contains(.node(node)))
    }
    var map = self
    if !crowded.isEmpty {
      let reader = StepReader(graph)
      let needed = story.lines.compactMap(\.self) + story.before + meetings.flatMap { [$0.from, $0.to] }
      for node in crowded {
        let all = reader.steps(of: node)
        let taken = all.filter { $0.step.id.map(story.taken.contains) == true }
        let shown = Self.shownSteps(among: taken, needed: needed, leadingTo: places, in: graph)
        for link in links.indices where links[link].from == node.index {
          map.links[link].isUntaken = !taken.contains { isLink(links[link], of: $0.edge) }
        }
        map.narrow(node, to: all.filter { $0.step.id.map(shown.contains) == true }, story, in: graph)
      }
    }
    for meeting in meetings { map.add(meeting, in: graph) }
    return map
  }

  /// True if the whole design would show more wires without a step at a narrowed box than a reader can ignore.
  public var hidesManyLinks: Bool {
    let loose = links.filter { boxes[$0.from].isNarrowed && $0.step == nil }
    return loose.grouped(by: \.from).contains {
      $0.map { $0.channel.map(Edge.End.channel) ?? boxes[$0.to].id }.withoutRepeats.count > 2
    }
  }

  /// A box with one handler and at most so many steps is read at a glance.
  private static let mostStepsOfStory = 8
  /// Of a node that the story only passes through.
  private static let mostStepsOnTheWay = 3

  private typealias LinkedStep = (step: Step, edge: Edge?)

  /// The needed steps and the ways from their handlers to the rest of the story. Without any, the node's main work.
  private static func shownSteps(
    among taken: [LinkedStep], needed: [StepID], leadingTo places: [Edge.End], in graph: Graph
  ) -> [StepID] {
    let own = taken.compactMap(\.step.id).filter(needed.contains)
    let ways = taken.filter { $0.edge.map { places.contains($0.to) } == true }.grouped { $0.edge?.to }.map { same in
      same.first { $0.step.id.map(own.contains) == true }
        ?? same.first { way in own.contains { graph[$0].handler == way.step.id.map { graph[$0].handler } } } ?? same[0]
    }
    let work = taken.filter { $0.edge != nil || $0.step.effect != nil }.prefix(own.isEmpty ? mostStepsOnTheWay : 0)
    return own + (ways.isEmpty ? Array(work) : ways).compactMap(\.step.id)
  }

  private mutating func narrow(_ node: NodeID, to shown: [LinkedStep], _ story: StorySteps, in graph: Graph) {
    let leaving = links.indices.filter { links[$0].from == node.index }
    for link in leaving { links[link].step = nil }
    var steps: [Step] = []
    var handlers: [HandlerID] = []
    for (whole, edge) in shown {
      guard let id = whole.id else { continue }
      let handler = graph[id].handler
      if handlers.last != handler {
        handlers.append(handler)
        if let heading = Step(heading: handler, in: graph) { steps.append(heading) }
      }
      let own = leaving.filter { links[$0].step == nil && isLink(links[$0], of: edge) }
      for link in own { links[link].step = steps.count }
      var step = whole
      step.hasLink = !own.isEmpty
      step.condition = graph.isCompensation(id) ? "undo" : ""
      step.storyLines = story.lines.indices.filter { story.lines[$0] == id }
      steps.append(step)
    }
    boxes[node.index].steps =
      steps + boxes[node.index].steps.filter { $0.row.map { story.rows.contains($0.position) } == true }
    boxes[node.index].isNarrowed = true
    boxes[node.index].hiddenHandlers = handlers.isEmpty ? 0 : graph[node].handlers.count - handlers.count
  }

  // MARK: Shared rows

  /// Two steps of different nodes that use one declared row.
  private struct Meeting {
    let row: Int
    /// The one that comes first in the run.
    let from: StepID
    let to: StepID
  }

  /// One for each two nodes of the story that share a row, and of which neither triggers the other.
  private func meetings(in story: StorySteps, at places: [Edge.End], in graph: Graph) -> [Meeting] {
    func node(of step: StepID) -> NodeID { graph[graph[step].handler].node }
    var joined = self
    var meetings: [Meeting] = []
    for row in story.rows {
      let uses = story.taken.filter { graph[$0].row?.declared == row && places.contains(.node(node(of: $0))) }
      let steps = uses.grouped(by: node).map { own in own.first { story.lines.contains($0) } ?? own[0] }
      for step in steps.dropFirst()
      where joined.triggerPath(between: node(of: steps[0]).index, and: node(of: step).index) == nil {
        meetings.append(Meeting(row: row, from: steps[0], to: step))
        joined.add(meetings[meetings.count - 1], in: graph)
      }
    }
    return meetings
  }

  private mutating func add(_ meeting: Meeting, in graph: Graph) {
    let ends = [meeting.from, meeting.to].map { graph[graph[$0].handler].node.index }
    var link = Link(from: ends[0], to: ends[1], kind: .schedule, label: graph[graph.rows[meeting.row].name])
    link.isSharedRow = true
    link.step = boxes[ends[0]].steps.firstIndex { $0.id == meeting.from }
    links.append(link)
  }
}
