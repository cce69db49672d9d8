import LabGraph
import Primitives
import ProgressGraph
import Screen
import Stepping

/// How the run is looked at, as words that outlast the program. What a later version does not know is passed over.
extension AppState {
  public var memory: [String] {
    var words = ["select=\(name(of: selection))", "focus=\(focus.rawValue)", "bottom=\(bottom.rawValue)"]
    if let zoom = look.zoom { words.append("zoom=\(zoom)") }
    if look.pan.x != 0 || look.pan.y != 0 { words.append("pan=\(look.pan.x),\(look.pan.y)") }
    if look.isList { words.append("list") }
    if look.dimsOthers { words.append("dim") }
    if isInspecting { words.append("inspecting") }
    if look.overlay != .state { words.append("overlay=\(look.overlay)") }
    if !view.showsMap { words.append("view=\(view.rawValue)") }
    if panes.log.line > 0 { words.append("replica=\(panes.log.line)") }
    if let selectedEdge, let edge = edges(at: selection).firstIndex(of: selectedEdge) { words.append("edge=\(edge)") }
    if let selectedReplica { words.append("machine=\(selectedReplica.index)") }
    if case .anomaly(let code, let subject)? = openedProblem, showsStory {
      words.append("story=\(code.rawValue) \(subject)")
    }
    if storyDocking == .docked { words.append("docked") }
    if logView.showsAnatomy { words.append("anatomy") }
    if boundaries != nil { words.append("boundaries") }
    if isEnlarged { words.append("enlarged") }
    if !find.isEmpty { words.append("find=\(find)") }
    return words
  }

  public mutating func recall(_ words: [String]) {
    for word in words {
      let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
      let value = parts.count > 1 ? parts[1] : ""
      switch parts.first {
      case "select": selection = places.first { name(of: $0) == value } ?? selection
      case "bottom": bottom = Int(value).flatMap(Pane.init).flatMap { $0.isInStrip ? $0 : nil } ?? bottom
      case "zoom": map.look.zoom = Int(value).flatMap { (0...3).contains($0) ? $0 : nil }
      case "pan":
        let numbers = value.split(separator: ",").compactMap { Int($0) }
        if numbers.count == 2 { (map.look.pan.x, map.look.pan.y) = (numbers[0], numbers[1]) }
      case "list": map.look.isList = true
      case "dim": map.look.dimsOthers = true
      case "inspecting": isInspecting = true
      case "overlay": switchView(to: ["coupling": .coupling, "progress": .safety][value] ?? view)
      case "view": switchView(to: LabView(rawValue: value) ?? view)
      case "replica": send(.jump(to: (Int(value) ?? 0).clamped(toCount: 10_000)), to: .log)
      case "edge": selectedEdge = edges(at: selection).dropFirst(max(0, Int(value) ?? 0)).first
      case "machine": selectedReplica = UInt16(value).map(MachineID.init(raw:))
      case "story":
        let code = AnomalyCode(rawValue: String(value.prefix { $0 != " " }))
        panes.story = StoryState(
          about: code.map { .anomaly($0, subject: String(value.dropFirst($0.rawValue.count + 1))) })
      case "docked": if graph.logAlone == nil { storyDocking = .docked }
      case "anatomy": logView.showsAnatomy = graph.logAlone != nil
      case "boundaries": showBoundaries(graph.logAlone == nil)
      case "enlarged": isEnlarged = true
      case "find": find = value
      default: break
      }
    }
    // Last, because a view takes the focus.
    focus = Pane.allCases.first { words.contains("focus=\($0.rawValue)") } ?? focus
    if focus == .runs || focus.isAboutProblems { focus(on: focus) }
    let pan = look.pan
    refreshDrawing()
    // Making the drawing anew shows the selection; where the person had it is closer to what was left.
    map.look.pan = pan
  }
}
