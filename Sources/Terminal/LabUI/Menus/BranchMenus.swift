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
