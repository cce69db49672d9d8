import Screen
import Stepping
import Text

/// What a change of the design, or of the program, has done to the runs of a session.
extension AppState {
  /// The list of runs has the new results, so only what it lacks is said.
  ///
  /// - Parameter command: opens the session of the old design; nil where it was not kept.
  mutating func tell(_ sequels: [BranchSequel], command: String?) {
    let dropped = sequels.filter(\.isImpossible).map(\.name)
    let way = command.map { "; `\($0)` opens the old design" } ?? ""
    if !dropped.isEmpty {
      notice = "the changed design cannot run \(enumerated(dropped, limit: 3))\(way)"
    } else if notice.isEmpty {
      notice = rerunNotice
    }
  }

  public var rerunNotice: String {
    let mark = mark(ofRun: history.current)
    let result = mark == .violated ? "fails" : mark == .open ? "is cut off, or misses a fault" : "breaks no expectation"
    return "on the changed design, this run \(result)"
  }

  mutating func tell(upgraded sequels: [BranchSequel]) {
    let widest = sequels.map { TextWidth.of($0.name, glyphs: glyphs) }.max() ?? 0
    let items = sequels.enumerated().map { rank, sequel in
      let label = TextWidth.padded(sequel.name, to: widest + 2, glyphs: glyphs) + sequel.words
      switch sequel.outcome {
      case .ran(let branch, _):
        return Menu.Item(
          key: Self.digit(rank), label: label, detail: sequel.detail ?? "Enter shows it",
          effect: .command(.switchBranch(branch)))
      case .impossible(let reason): return Menu.Item(label: label, detail: reason, effect: nil, refusal: reason)
      }
    }
    open(.menu(Menu(title: "Runs that differ in this version", items: items)))
  }
}
