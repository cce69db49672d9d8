import LabGraph
import LabTesting
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabEngine
@testable import LabUI

@Suite struct ViewTests {
  /// Method: a sweep of sizes from one cell to beyond the largest rung, with and without a menu; nothing may trap, and
  /// in the ASCII set no cell may hold anything else.
  @Test func everySizeIsDrawn() throws {
    let base = try Checkout.state(glyphs: .ascii)
    let sizes = [1, 2, 3, 5, 8, 13, 21, 39, 40, 59, 60, 79, 80, 139, 140, 200]
    for width in Sweep.table(sizes, small: 3) {
      for height in [1, 2, 3, 4, 9, 10, 15, 16, 23, 24, 39, 40, 70] {
        var state = base
        _ = update(&state, .input(.resized(width: width, height: height)))
        for keys in ["", "f", ":", "/x"] {
          var state = state
          _ = Checkout.press(keys, on: &state)
          let grid = state.drawn()
          #expect(grid.width == width && grid.height == height)
          #expect(grid.cells.allSatisfy { $0.glyph.isASCII }, "\(width)x\(height) \(keys)")
        }
      }
    }
  }

  /// Method: the same moment without any colour must tell every state apart: by a glyph or a word.
  @Test func statesDifferWithoutColour() throws {
    var seen: Set<String> = []
    for health in PlaceStatus.Health.allCases {
      for glyphs in GlyphSet.allCases {
        var state = try Checkout.state(glyphs: glyphs)
        state.map.look.isList = true
        state.moment.nodes[0].health = health
        let isNew = seen.insert(state.text).inserted
        #expect(isNew, "\(health) \(glyphs)")
      }
    }
  }

  /// Method: at the highest zoom the kind and the work of a box are words of their own, neither cut.
  @Test func aBoxSaysHowItsWorkIsControlled() throws {
    let lines = try Checkout.state(step: 0, width: 260, height: 70).drawn().lines()
    #expect(lines.contains { $0.contains("│ idempotent") } && !lines.contains { $0.contains("service, ") })
  }

  /// Method: the number behind the stroke is the branch's end, whatever the step.
  @Test func theTipDoesNotMoveWithTheStep() throws {
    for step in [0, 1, 14, 40] {
      #expect(try Checkout.state(step: step).text.contains("step \(step)/40"))
    }
  }

  /// Method: a narrow title drops what is less important, never the verdict.
  @Test func theVerdictStays() throws {
    for width in [40, 60, 70, 80, 100, 160, 200] {
      var state = try Checkout.state(step: 31, width: width)
      _ = update(&state, .listed(Checkout.report))
      let title = state.drawn().lines()[0]
      #expect(title.contains("FAIL"), "\(title)")
      #expect(title.contains("step 31/40"))
    }
  }

  /// Method: the title before and after the step that breaks an expectation.
  @Test func aRunFailsFromItsViolationOn() throws {
    #expect(try !Checkout.state(step: 29, width: 120).drawn().lines()[0].contains("this run fails"))
    #expect(try Checkout.state(step: 30, width: 120).drawn().lines()[0].contains("this run fails"))
  }

  @Test(arguments: [40, 60, 80, 160])
  func `the pass of a design never stands alone over a run that fails`(width: Int) throws {
    var report = GraphReport(file: "checkout.yaml", name: "checkout")
    report.search = SearchReport(faults: 1, runs: 212, states: 9310, isComplete: true)
    func title(at step: Int, isFileChanged: Bool = false) throws -> String {
      var state = try Checkout.state(step: step, width: width)
      _ = update(&state, .listed(report))
      state.isFileChanged = isFileChanged
      return state.drawn().lines()[0]
    }
    #expect(try title(at: 29).contains("PASS") && !title(at: 29).contains("fails"))
    #expect(try title(at: 30).contains(width < 60 ? "this run fails" : "PASS, but this run fails"))
    #expect(try title(at: 30, isFileChanged: true).contains("file changed"))
    #expect(try !title(at: 30, isFileChanged: true).contains("but"))
  }

  @Test func `a link that is cut both ways is one active fault`() throws {
    var state = try Checkout.state(step: 14, width: 160)
    let crash = try #require(state.moment.activeFaults.first)
    state.moment.activeFaults += [("web", "shop"), ("shop", "web"), ("shop", "pay")].map {
      ActiveFault(machine: crash.machine, condition: .cutOff(from: $1), scope: .link($0, $1), endsIn: nil)
    }
    #expect(state.drawn().lines()[0].contains("active faults: 3"))
  }

  @Test func `a fix that leaves a consequence or a finding is partial`() {
    let whole = Advice([Advice.Remedy(purpose: "retry", edit: "retry: 2", subject: "pay")])
    var (withConsequence, withFinding) = (whole, whole)
    withConsequence.remainingConsequences = [FailureID(.dup, "reserved")]
    withFinding.remainingFindings = ["HW101"]
    #expect([whole, withConsequence, withFinding].map(\.fixName) == ["Fix", "Partial fix", "Partial fix"])
  }

  /// Method: what changed in a step is shown with the value before.
  @Test func changesShowTheOldValue() throws {
    var state = try Checkout.state(step: 13)
    state.selection = .node(try #require(state.graph.node(named: "pay")))
    state.isInspecting = true
    #expect(state.text.contains("up → CRASHED"))
    Checkout.show(14, in: &state)
    #expect(!state.text.contains("→ CRASHED"))
  }

  /// Method: a menu far longer than the screen shows its cursor at the first and at the last line.
  @Test func longMenusScroll() throws {
    var state = try Checkout.state(height: 24)
    _ = Checkout.press("?", on: &state)
    #expect(state.text.contains("One step forward"))
    _ = Checkout.press([.end], on: &state)
    #expect(state.text.contains("Find a command by its name"))
  }
}
