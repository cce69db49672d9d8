import LabEngine
import LabUI
import Screen
import Stepping
import Testing

/// The design's file says something else than the lab runs: that is told, and afterwards what it has changed.
@Suite struct ChangedDesignTests {
  /// Method: the branches of a design that was changed, one with each fate.
  @Test func whatAChangeHelpedIsTold() throws {
    var state = try Checkout.state()
    let sequels = [
      BranchSequel(name: "calm", before: "clean", outcome: .ran(branch: 0, end: "clean")),
      BranchSequel(name: "payment-dies", before: "DUP charge", outcome: .ran(branch: 2, end: "clean")),
      BranchSequel(name: "drop-parcels", before: "LOST parcel", outcome: .impossible("no channel `parcels`")),
    ]
    _ = update(&state, .redesigned(sequels, command: "headway lab old.json"))
    #expect(state.notice == "the changed design cannot run drop-parcels; `headway lab old.json` opens the old design")
    state.notice = ""
    state.history.failingBranches = [1]
    _ = update(&state, .redesigned([sequels[1]], command: nil))
    #expect(state.layers.isEmpty && state.notice == "on the changed design, this run fails")
  }

  /// Method: somebody else writes the file; the last row says so until the lab has it, and the key asks for it.
  @Test func aChangedFileIsTold() throws {
    var state = try Checkout.state()
    state.isEditable = true
    _ = update(&state, .fileChanged(true))
    #expect(state.text.contains("file has changed: r reloads it"))
    #expect(Checkout.press("r", on: &state) == [.reload])
    _ = Checkout.press(":reload", on: &state)
    #expect(Checkout.press([.enter], on: &state) == [.reload])
    _ = update(&state, .fileChanged(false))
    #expect(!state.text.contains("file has changed"))
  }
}
