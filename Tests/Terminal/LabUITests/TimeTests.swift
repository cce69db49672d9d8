import LabUI
import ProgressGraph
import Reporting
import Results
import Screen
import SessionText
import Stepping
import Testing

@testable import LabEngine
@testable import Tracing

/// The timeline with its branches, bookmarks, and going back to what was looked at.
@Suite struct TimeTests {
  /// Five branches: two that left the first one, one that left a branch, and another run from the start.
  private func state(width: Int = 160, height: Int = 48) throws -> AppState {
    var state = try Checkout.state(width: width, height: height)
    (state.focus, state.isEnlarged) = (.time, true)
    state.history.branches = [
      BranchSummary(name: "calm", tip: 36, marks: [.init(step: 20, kind: .failure)]),
      BranchSummary(
        name: "early", origin: .init(branch: 0, step: 10), tip: 40, marks: [.init(step: 30, kind: .anomaly)]),
      BranchSummary(name: "late", origin: .init(branch: 0, step: 24), tip: 30),
      BranchSummary(name: "deeper", origin: .init(branch: 1, step: 14), tip: 38),
      BranchSummary(name: "other", tip: 20),
    ]
    state.history.bookmarks = [LabPoint(branch: 0, step: 6), LabPoint(branch: 1, step: 35)]
    return state
  }

  private func rows(_ state: AppState) throws -> [String] {
    let lines = state.drawn().lines()
    let top = try #require(lines.firstIndex { $0.contains("┌ Time") })
    return Array(lines[(top + 1)...].prefix { $0.hasPrefix("│ ") && !$0.hasPrefix("│  ") })
  }

  /// Method: the rows as a person sees them: each branch begins below the step of its parent where it left it, and the
  /// line to one that left earlier passes by those that left later.
  @Test func branchesLeaveTheirParentWhereTheyForked() throws {
    var state = try state()
    // Away from every branch point: the cursor would cover it.
    Checkout.show(28, in: &state)
    let rows = try rows(state).map { String($0.dropFirst(2)) }
    #expect(rows.map { $0.prefix { $0 != " " } } == ["calm", "late", "early", "deeper", "other"])
    let grid = rows.map(Array.init)
    let late = try #require(grid[1].firstIndex(of: "└"))
    let early = try #require(grid[2].firstIndex(of: "└"))
    #expect(grid[0][late] == "┬" && grid[0][early] == "┬" && grid[1][early] == "│")
    let deeper = try #require(grid[3].firstIndex(of: "└"))
    #expect(grid[2][deeper] == "┬" && early < deeper && deeper < late)
    #expect(rows[0].contains("b") && rows[0].contains("!") && rows[2].contains("✗") && rows[2].contains("b"))
    #expect(rows[4].contains("0─"))
  }

  /// Method: a click in each row at the column of a step goes to that step of that branch.
  @Test func aClickSeeksOnAnyRow() throws {
    var state = try state()
    let lines = state.drawn().lines().map(Array.init)
    for (position, name) in state.history.branches.map(\.name).enumerated() {
      let y = try #require(lines.firstIndex { String($0).hasPrefix("│ \(name) ") })
      let last = try #require(lines[y].lastIndex { "─┄▲✗".contains($0) })
      let commands = update(&state, .input(.mouse(MousePress(.left, at: Point(x: last, y: y)))))
      let tip = state.history.branches[position].tip
      let isCurrent = position == state.history.current
      let wanted = isCurrent ? Command.go(to: tip) : .show(LabPoint(branch: position, step: tip))
      #expect(commands == [wanted], "\(name)")
    }
  }

  /// Method: a deleted branch has no row, and what left it hangs on where it came from.
  @Test func aDeletedBranchHasNoRow() throws {
    var state = try state()
    state.history.current = 0
    state.history.branches[1].isDeleted = true
    let names = try rows(state).map { $0.dropFirst(2).prefix { $0 != " " } }
    #expect(names == ["calm", "late", "deeper", "other"])
  }

  /// Method: the keys of the branch menu on the line that is selected.
  @Test func theBranchMenuNamesDeletesAndCompares() throws {
    var state = try state()
    _ = Checkout.press("B", on: &state)
    #expect(Checkout.press([.up, .character("d")], on: &state) == [.deleteBranch(0)])
    #expect(state.notice.contains("u restores it"))
    _ = Checkout.press("B", on: &state)
    #expect(Checkout.press([.up, .character("c")], on: &state) == [.compareBranches(1, 0)])
    _ = Checkout.press("Br", on: &state)
    for _ in 0..<5 { _ = Checkout.press([.backspace], on: &state) }
    #expect(Checkout.press("two words \r".unicodeScalars.map { $0 == "\r" ? .enter : .character($0) }, on: &state)
      == [.renameBranch(1, to: "two words")])
    // The selected branch is shown already; a branch that is the only one cannot go.
    state.history.branches = [state.history.branches[0]]
    state.history.current = 0
    #expect(Checkout.press("Bd", on: &state).isEmpty)
  }

  /// Method: a jump and single steps; Ctrl-O returns over the jump with the selection of then, Ctrl-N comes back.
  @Test func viewsAreGoneBackTo() throws {
    var state = try Checkout.state()
    #expect(Checkout.press([.control("o")], on: &state).isEmpty)
    let selection = state.selection
    _ = Checkout.press("..Gs", on: &state)
    let later = state.selection
    #expect(state.moment.step == 40 && later != selection)
    _ = Checkout.press([.control("o")], on: &state)
    #expect(state.moment.step == 16 && state.selection == selection)
    _ = Checkout.press([.control("n")], on: &state)
    #expect(state.moment.step == 40 && state.selection == later)
  }

  /// Method: the session shows another branch; `~` asks for the one before, each time.
  @Test func tildeSwapsBranches() throws {
    var state = try state()
    #expect(Checkout.press("~", on: &state).isEmpty)
    for (shown, before) in [(3, 1), (1, 3)] {
      state.history.current = before
      var history = state.history
      history.current = shown
      _ = update(&state, .session(history, state.moment))
      #expect(Checkout.press("~", on: &state) == [.switchBranch(before)])
    }
  }

  /// Method: bookmarks are listed, and the one chosen is shown on its branch; branch points are stopped at.
  @Test func bookmarksAndBranchPointsAreReached() throws {
    var state = try state()
    #expect(Checkout.press("b", on: &state) == [.toggleBookmark])
    #expect(Checkout.press("'1", on: &state) == [.show(LabPoint(branch: 0, step: 6))])
    #expect(Checkout.press("'2", on: &state) == [.go(to: 35)])
    Checkout.show(9, in: &state)
    state.history.events = []
    #expect(Checkout.press(">", on: &state) == [.go(to: 10)])
    #expect(Checkout.press(">", on: &state) == [.go(to: 14)])
  }

  /// Method: `DD` asks for the difference from the step before; its lines lead to what they are about.
  @Test func differencesLeadToTheirSubjects() throws {
    var state = try Checkout.state(step: 13)
    let (old, new) = (LabPoint(branch: 1, step: 12), LabPoint(branch: 1, step: 13))
    #expect(Checkout.press("DD", on: &state) == [.compare(old, new)])
    let difference = MomentDifference(
      from: Checkout.moment(12, of: state.graph), to: Checkout.moment(13, of: state.graph), in: state.graph)
    _ = update(&state, .compared(old, new, difference))
    #expect(state.text.contains("state  up → CRASHED"))
    _ = Checkout.press([.enter], on: &state)
    #expect(state.name(of: state.selection) == "pay" && state.focus == .inspector)
  }
}
