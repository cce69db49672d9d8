import LabEngine
import LabGraph
import LabTesting
import Primitives
import ProgressGraph
import Remedies
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// The what-if panel, the diff before a write, and the undo of writes. The edits are real, the checks are made up.
@Suite struct WhatIfTests {
  private var state: AppState

  init() throws {
    state = try Checkout.state(width: 120, height: 35)
    (state.isEditable, state.whatIf.design) = (true, Lab.load(Array(Checkout.text.utf8), file: "checkout.yaml"))
  }

  /// In `keys`, a line break is Enter.
  @discardableResult private mutating func press(_ keys: String, at node: String? = nil) -> [Command] {
    if let id = node.flatMap(state.graph.node(named:)) { state.selection = .node(id) }
    return Checkout.press(keys.unicodeScalars.map { $0 == "\n" ? Key.enter : .character($0) }, on: &state)
  }

  private var draft: String { state.whatIf.stages.last?.draft.design.text ?? "" }

  private func shows(_ words: String) -> Bool {
    state.text.split(separator: " ").joined(separator: " ").contains(words)
  }

  private mutating func finishCheck(_ subjects: [String], isComplete: Bool = true) throws {
    var report = GraphReport(file: "checkout.yaml", name: "checkout")
    report.search = SearchReport(faults: 1, runs: 1, states: 1, isComplete: isComplete)
    report.search?.violations = subjects.map {
      ViolationReport(code: .dup, subject: $0, faults: [], steps: 1, isDeclared: false)
    }
    state.whatIf.record(report, of: try #require(state.whatIf.uncheckedOriginal?.design ?? state.whatIf.editedDesign))
  }

  @Test mutating func `the panel does not cover a failure to save`() {
    (state.width, state.height) = (40, 10)
    press("W", at: "shop")
    _ = update(&state, .storage(trouble: "not being saved:" + String(repeating: " a long reason", count: 8)))
    #expect(shows("not being saved"), "\(state.text)")
  }

  @Test mutating func editsAddUpAndUndoTakesTheLastBack() {
    press("Wq1", at: "shop")
    #expect(draft.contains("send: stock-requests") && shows("shop needs 2 other nodes (was 3)"), "\(state.text)")
    press("r0\nt500 ms\n", at: "web")
    #expect(draft.contains("retry: 0, timeout: 500ms") && shows("3 edits"), "\(draft)")
    press("u")
    #expect(draft.contains("retry: 0}") && shows("2 edits"))
    press("kparcel_id\n", at: "shipper")
    #expect(draft.contains("{effect: parcel, key: parcel_id}"))
  }

  @Test mutating func anEdgeEditsOnlyItsOwnCall() throws {
    let pay = try #require(state.graph.node(named: "pay"))
    state.select(.edge(try #require(state.edges(at: .node(pay)).first { $0.to == .node(pay) })))
    press("Wr3\n")
    #expect(draft.contains("{call: pay, retry: 3}") && draft.contains("{call: stock}"))
  }

  @Test(arguments: [
    ("r-1\n", "a whole number"), ("r2\n", "already has retry: 2"), ("t5\n", "with a unit"),
    ("t-1s\n", "cannot be negative"), ("ka: b\n", "the name of a field"),
  ])
  mutating func aBadValueIsRefusedWithItsReason(keys: String, reason: String) {
    press("W" + keys, at: "web")
    #expect(shows(reason) && !state.whatIf.hasEdits, "\(state.text)")
  }

  @Test mutating func anEditThatDoesNotFitSaysWhy() {
    #expect(press("Wq", at: "pay").isEmpty && shows("psp is external"))
    #expect(!shows("q queue"))
    #expect(press("q", at: "mailer").isEmpty && shows("no queue edit applies to mailer"))
  }

  @Test mutating func problemsAreNeverStale() throws {
    press("Wr0\n", at: "web")
    let first = try #require(state.whatIf.editedDesign)
    try finishCheck(["email"])
    try finishCheck(["order", "parcel"])
    #expect(shows("FAIL problems: 1 (was 2)"), "\(state.text)")
    #expect(shows("+ email happens twice - order happens twice - parcel happens twice"), "\(state.text)")
    press("t2s\n")
    state.whatIf.record(Checkout.report, of: first)
    #expect(!shows("problems:") && !shows("email happens twice"))
  }

  @Test mutating func aCutCheckClaimsNothing() throws {
    press("Wr0\n", at: "web")
    try finishCheck([], isComplete: false)
    try finishCheck(["order"])
    #expect(
      shows("problems: unknown (was 1)") && !shows("PASS") && shows("cut short") && !shows("- order"), "\(state.text)")
  }

  @Test mutating func onlyAConfirmedDiffIsWrittenAndUndoRevertsIt() throws {
    #expect(press("Wr0\nw", at: "web").isEmpty)
    #expect(shows("7 - web: {kind: client") && shows("+ web: {kind: client"), "\(state.text)")
    let edit = try #require(state.whatIf.stages.last).draft.edit
    #expect(press("\n") == [.change(.write(edit))])
    for (command, key, next) in [(EditCommand.write(edit), Key.character("u"), EditCommand.revert(edit))]
      + [(.revert(edit), .control("r"), .write(edit))]
    {
      state.noteWritten(command)
      let old = state
      state = try Checkout.state()
      state.takeOverWrites(of: old)
      #expect(Checkout.press([key], on: &state) == [.change(next)])
    }
  }

  @Test mutating func aChangedOrMissingFileIsNotWritten() {
    state.isFileChanged = true
    #expect(press("Wr0\nw\n", at: "web").isEmpty && shows("changed on disk"))
    (state.isFileChanged, state.isEditable, state.layers) = (false, false, [])
    #expect(press("w\n").isEmpty && shows("there is no file"))
  }

  @Test(arguments: Sweep.table([(40, 10), (80, 24), (160, 48)]))
  mutating func theActionsFitEveryScreen(width: Int, height: Int) {
    _ = update(&state, .input(.resized(width: width, height: height)))
    press("Wq1", at: "shop")
    #expect(shows("a add c connect") && shows("t timeout") && shows("+1 edit"), "\(state.text)")
  }

  @Test mutating func quittingAsksAboutPendingEdits() {
    press("Wr0\n", at: "web")
    #expect(Checkout.press([.escape, .character("q")], on: &state).isEmpty && shows("1 edit not written"))
    var leaving = state
    #expect(Checkout.press([.character("d")], on: &leaving) == [.quit(keepsScreen: false)] && !leaving.whatIf.hasEdits)
    _ = Checkout.press([.escape], on: &state)
    #expect(press("WuW").isEmpty && press("q") == [.quit(keepsScreen: false)])
  }

  @Test mutating func oneEscapeStopsTheSearchForRemedies() {
    (state.layers, state.busy) = ([.menu(Menu(title: "Why", items: [], awaitsRemedies: true))], "trying remedies")
    #expect(Checkout.press([.escape], on: &state) == [.letGo] && state.layers.isEmpty)
  }
}
