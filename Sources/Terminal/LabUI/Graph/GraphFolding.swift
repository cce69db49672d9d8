import GraphDrawing
import LabGraph
import Primitives
import ProgressGraph
import Screen
import Text

/// How much of the graph is shown: groups in one box, and what is near.
extension MapState {
  /// More than this is folded from the start: such a drawing takes seconds and says nothing.
  private static let budget = (boxes: 500, links: 1_000)
  private static let boxesWhenFolded = 60

  /// The groups that a graph of this size begins with: its teams, and where these are too many, neighbours.
  static func initialGroups(of graph: Graph, _ diagram: Diagram) -> [Folding.Group] {
    guard diagram.boxes.count > budget.boxes || diagram.links.count > budget.links else { return [] }
    return diagram.groups(leaving: boxesWhenFolded, beginningWith: teams(of: graph))
  }

  /// The teams with more than one node.
  static func teams(of graph: Graph) -> [Folding.Group] {
    var teams: [Folding.Group] = []
    var positions: [String: Int] = [:]
    for (box, node) in graph.nodes.enumerated() where node.team != "default" {
      if let known = positions[node.team] {
        teams[known].members.append(box)
      } else {
        positions[node.team] = teams.count
        teams.append(Folding.Group(name: node.team, members: [box]))
      }
    }
    return teams.filter { $0.members.count > 1 && $0.members.count < graph.nodes.count }
  }

  /// Puts the selection's group into one box, or takes it out again. Returns what to tell the user.
  mutating func foldOrUnfold(in lab: AppState) -> String {
    guard let group = groupOfSelection(in: lab) else { return "" }
    if !scene.foldedTeams.isEmpty { (look.extent.groups, look.extent.foldsTeamsToFit) = (scene.foldedTeams, false) }
    if look.extent.groups.contains(group) {
      look.extent.groups.removeAll { $0 == group }
      return "\(group.name) is unfolded"
    }
    // Smaller groups inside of it go with it.
    look.extent.groups.removeAll { !Set($0.members).isDisjoint(with: group.members) }
    look.extent.groups.append(group)
    return "\(group.members.count) items folded into one box; \(lab.keys.keyName(of: .fold)) unfolds them"
  }

  /// The group the selection is folded into; else its team; else it and all that hangs on it alone.
  private func groupOfSelection(in lab: AppState) -> Folding.Group? {
    let graph = lab.graph
    guard let box = scene.position(of: lab.selection) else { return nil }
    let groups = look.extent.groups + scene.foldedTeams
    if let folded = groups.first(where: { $0.members.contains(box) }) { return folded }
    let count = scene.whole.boxes.count
    if case .node(let node) = lab.selection, graph[node].team != "default" {
      let team = graph[node].team
      let members = graph.nodeIDs.filter { graph[$0].team == team }.map(\.index)
      if members.count > 1, members.count < count { return Folding.Group(name: team, members: members) }
    }
    let start = scene.position(of: .node(graph.workflow.start ?? NodeID(0))) ?? 0
    let members = scene.whole.dependants(of: box, from: start)
    guard members.count > 1, members.count < count else { return nil }
    return Folding.Group(name: lab.name(of: lab.selection), members: members)
  }

  /// Nil if there is something to fold or unfold.
  func foldingRefusal(in lab: AppState) -> String? {
    groupOfSelection(in: lab) == nil
      ? "\(lab.name(of: lab.selection)) has no team or exclusive dependants to fold" : nil
  }

  /// Switches between the tree and the drawing. A drawing that gave way to the tree comes back at a fixed zoom.
  mutating func toggleTree(in lab: AppState) {
    look.isList = lab.showsDrawing
    refresh(for: lab)
    if !look.isList, scene.isCramped { look.zoom = 1 }
  }

  // MARK: The neighbourhood

  /// Shows one link less, or more, around the selection. From the whole graph it begins with the nearest three.
  mutating func showAround(_ change: Int, in lab: AppState) -> String {
    if scene.followsStory, look.linksAroundStory + change >= 0 {
      look.linksAroundStory += change
      refresh(for: lab)
      guard scene.folding.boxes.contains(nil) else { return "the whole graph" }
      return look.linksAroundStory == 0
        ? "only the story" : "the story, and what is within \(counted(look.linksAroundStory, "link")) of it"
    }
    guard let centre = centre(at: lab.selection) else { return "" }
    let farthest = scene.whole.distances(from: centre).compactMap { $0 }.max() ?? 0
    let links = look.extent.around.map { $0.links + change } ?? min(3, max(1, farthest - 1))
    look.extent.around = links > farthest ? nil : GraphLook.Around(centre: centre, links: links)
    refresh(for: lab)
    let shown = scene.folding.boxes.prefix(scene.whole.boxes.count).count { $0 != nil }
    return look.extent.around == nil
      ? scene.followsStory ? "the story" : "the whole graph"
      : "\(shown) of \(scene.whole.boxes.count) items, within \(links) of \(lab.name(of: lab.selection))"
  }

  /// Distances count the links of the design's map, where a channel belongs to the node that fills it.
  private func centre(at place: Edge.End) -> Int? {
    scene.position(of: place) ?? scene.whole.links.first { $0.channel.map(Edge.End.channel) == place }?.from
  }

  func neighbourhoodRefusal(isLess: Bool, in lab: AppState) -> String? {
    if scene.followsStory, isLess ? look.linksAroundStory > 0 : scene.folding.boxes.contains(nil) { return nil }
    guard let centre = centre(at: lab.selection) else {
      return "\(lab.name(of: lab.selection)) has no box in the drawing"
    }
    guard let around = look.extent.around else {
      guard isLess else { return "the whole graph is shown already" }
      let isAllNear = scene.whole.distances(from: centre).allSatisfy { $0.map { $0 <= 1 } ?? false }
      return isAllNear ? "everything is next to \(lab.name(of: lab.selection))" : nil
    }
    return isLess && around.links == 1 ? "only its direct neighbours are shown" : nil
  }
}

extension AppState {
  /// For the title of the pane: `7 nodes`, `5 of 7 nodes`, `7 nodes, 1 group folded`, `60 nodes, 3 out of sight`.
  func extentWords(in layout: LabLayout) -> String {
    let scene = scene
    let shown = graph.nodeIDs.count { scene.box(of: .node($0)) != nil }
    let groups = scene.folding.shown.boxes.indices.count { scene.folding.isGroup($0) }
    let nodes = shown == graph.nodes.count ? counted(shown, "node") : "\(shown) of \(graph.nodes.count) nodes"
    let hiddenBoxes = hiddenBoxes(in: layout)
    let parts = [
      nodes, groups == 0 ? "" : "\(counted(groups, "group")) folded",
      hiddenBoxes == 0 ? "" : "\(hiddenBoxes) off screen",
    ]
    let hasMore = scene.followsStory && scene.folding.boxes.contains(nil)
    return parts.filter { !$0.isEmpty }.joined(separator: ", ")
      + (hasMore ? "; press \(keys.keyName(of: .moreAround)) for more" : "")
  }

  /// How many boxes have their name beyond the edges of the pane.
  private func hiddenBoxes(in layout: LabLayout) -> Int {
    guard let drawing, let canvas = canvas(in: layout) else { return 0 }
    return drawing.boxes.count { !canvas.viewport.contains(canvas.cell(of: drawing.titlePlace(in: $0))) }
  }

  /// A map of what is on the screen anyway would only hide some of it; one that is on can always be put away.
  var mapRefusal: String? {
    guard showsDrawing, let drawing, let canvas else { return "the graph is shown as a list" }
    return look.hasMap ? nil : GraphMap.refusal(drawing, canvas)
  }
}
