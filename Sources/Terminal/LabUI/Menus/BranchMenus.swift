import LabEngine
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// Branches, bookmarks and views: going from one to another.
extension AppState {
  var currentView: ViewHistory.View {
    ViewHistory.View(point: LabPoint(branch: history.current, step: moment.step), selection: selection)
  }

  /// Shows a step of any branch and stops there.
  mutating func jump(to point: LabPoint) -> [Command] {
    guard point.branch != history.current else { return seek(point.step) }
    playback.isPlaying = false
    return [.show(point)]
  }

  /// A view of before, with what was selected there.
  mutating func show(_ view: ViewHistory.View?) -> [Command] {
    guard let view else { return [] }
    selection = view.selection
    return jump(to: view.point)
  }

  mutating func toggleBookmark() -> [Command] {
    let isSet = history.bookmarks.contains(currentView.point)
    let list = keys.keyName(of: .bookmarks)
    notice = isSet ? "bookmark removed" : "bookmark set at step \(moment.step); \(list) lists them"
    return [.toggleBookmark]
  }

  // MARK: Menus

  func branchMenu() -> Menu {
    let listed = history.listed
    let deleted = history.branches.indices.filter { history.branches[$0].isDeleted }
    let widest = history.branches.map { TextWidth.of($0.name, glyphs: glyphs) }.max() ?? 0
    let items = (listed + deleted).map { position in
      let branch = history.branches[position]
      var label = TextWidth.padded(branch.name, to: min(widest, width / 3), glyphs: glyphs)
      if let origin = branch.origin { label += "  from \(history.branches[origin.branch].name) at step \(origin.step)" }
      label += "  \(branch.tip) steps"
      if !branch.codes.isEmpty { label += "  " + branch.codes.joined(separator: " ") }
      if branch.isDeleted { label += "  (deleted; Enter restores it)" }
      let isCurrent = position == history.current
      var item = Menu.Item(
        keyName: isCurrent ? "*" : " ", label: label, detail: branch.detail, effect: .command(.switchBranch(position)),
        refusal: isCurrent ? "this branch is shown already" : nil)
      if !branch.isDeleted { item.verbs = verbs(for: position, isOnly: listed.count == 1) }
      return item
    }
    return Menu(title: "Branches", items: items, cursor: listed.firstIndex(of: history.current) ?? 0)
  }

  private func verbs(for position: Int, isOnly: Bool) -> [Menu.Verb] {
    var verbs = [Menu.Verb(key: .character("r"), name: "rename", effect: .renameBranch(position))]
    if !isOnly { verbs.append(Menu.Verb(key: .character("d"), name: "delete", effect: .deleteBranch(position))) }
    if position != history.current {
      verbs.append(
        Menu.Verb(key: .character("c"), name: "compare", effect: .command(.compareBranches(history.current, position))))
    }
    return verbs
  }

  func bookmarkMenu() -> Menu {
    let items = history.bookmarks.enumerated().map { rank, point in
      let isHere = point == currentView.point
      return Menu.Item(
        key: Self.digit(rank), label: words(for: point) + (isHere ? "  (here)" : ""), detail: sign(at: point),
        effect: .show(point))
    }
    let last = history.bookmarks.lastIndex { ($0.branch, $0.step) <= (history.current, moment.step) }
    return Menu(title: "Bookmarks", items: items, cursor: last ?? 0)
  }

  /// `step 41 of crash-pay`.
  func words(for point: LabPoint) -> String { "step \(point.step) of \(history.branches[point.branch].name)" }

  /// The key of a numbered line: a digit, then a capital that menus use for nothing else.
  static func digit(_ rank: Int) -> Key? {
    "123456789ABCEFGHIJKLMNOPRSUVWXYZ".unicodeScalars.dropFirst(rank).first.map { .character($0) }
  }

  /// What happened there, where the trace of its branch is at hand.
  private func sign(at point: LabPoint) -> String {
    guard point.branch == history.current else { return history.branches[point.branch].summary }
    return history.events.last { $0.step <= point.step }.map { $0.sentence } ?? ""
  }
}

extension BranchSummary {
  /// What makes it differ, and how it ended in other versions.
  fileprivate var detail: String {
    (earlier.map { "was \($0.words)" } + [summary]).filter { !$0.isEmpty }.joined(separator: "; ")
  }
}
