import LabEngine
import Screen
import Stepping
import Testing

@testable import LabUI

/// Nobody needs a manual. Every action has a name and a line of help; hints, help and texts follow the
/// keys as they are, and show what works now.
@Suite struct KeyHelpTests {
  @Test func everyActionIsDescribed() {
    #expect(KeyMap.standard.map(\.action.word).sorted() == Action.allCases.map(\.word).sorted())
    for binding in KeyMap.standard {
      #expect(!binding.name.isEmpty && !binding.help.isEmpty)
      #expect(binding.help.count <= 60, "\(binding.action): \(binding.help.count)")
    }
    for key in GalleryKey.all { #expect(!key.name.isEmpty && key.help.count <= 60) }
    for setting in Setting.allCases { #expect(setting.help.count <= 60) }
  }

  /// Method: five steps in four panes, 20 states: every key that the bar shows does something other than refuse.
  @Test(arguments: [0, 7, 13, 31, 40])
  func everyHintWorks(step: Int) throws {
    for pane in [Pane.graph, .time, .events, .properties] {
      var state = try Checkout.state(step: step, width: 160, height: 48)
      state.focus(on: pane)
      #expect((3...7).contains(state.hints.count))
      for (action, hint) in state.hints {
        #expect(state.refusal(of: action) == nil, "\(pane) at \(step): \(hint.name)")
        #expect(state.keys.keyName(of: action) == hint.key)
      }
    }
  }

  @Test func `help lists about thirty keys, and the others still work in it`() throws {
    var state = try Checkout.state(width: 160, height: 48)
    let listed = state.help().items.filter { !$0.isHeading }
    #expect((20...35).contains(listed.count) && listed.contains { $0.keyName == ":" })
    #expect(!listed.contains { $0.keyName == "t" })
    _ = Checkout.press("?t", on: &state)
    guard case .prompt(let prompt)? = state.layers.last else {
      Issue.record("no prompt is open")
      return
    }
    #expect(prompt.purpose == .goToStep)
  }

  /// Method: one action gets another key; the bar, the help, the pane's title and the words on the screen say so.
  @Test func aNewKeyIsSaidEverywhere() throws {
    var settings = Settings()
    let mistakes = settings.read(
      "[keys]\nstep_forward = \"X\"\nhelp = \"F9\"\nfocus_inspector = \"F8\"\nexplain = \"W\"", file: "config.toml")
    #expect(mistakes.isEmpty)
    let graph = try Checkout.graph()
    var state = AppState(
      graph: graph, file: "checkout.yaml", seed: 42, history: Checkout.history(of: graph),
      moment: Checkout.moment(31, of: graph),
      glyphs: .unicode, keys: try settings.keyMap().get(), width: 120, height: 30)
    state.focus(on: .inspector)
    for words in ["X step", "F9 help", "F8 Inspector", "W explains it"] {
      #expect(state.text.contains(words), "\(words) is not in\n\(state.text)")
    }
    _ = Checkout.press(".", on: &state)
    #expect(state.moment.step == 31)
    #expect(state.notice.contains("F9 lists"))
    _ = Checkout.press("X", on: &state)
    #expect(state.moment.step == 32)
    var gallery = GalleryTests.state(keys: state.keys)
    _ = gallery.handle(.key(.character("X")))
    #expect(gallery.text.contains("F9 help"))
  }

  /// Method: by its key, its name, a part of its help, and letters in order; the last one that was run comes first.
  @Test(arguments: [("f", Action.faultMenu), ("undo", .undo), ("ntvnt", .nextNotable), ("one step back", .stepBack)])
  func thePaletteFindsByAnything(typed: String, action: Action) throws {
    var state = try Checkout.state()
    _ = Checkout.press(":" + typed, on: &state)
    guard case .menu(let menu)? = state.layers.last, case .action(let found)? = menu.selected?.effect else {
      Issue.record("nothing is found")
      return
    }
    #expect(found == action)
    _ = Checkout.press([.enter, .escape, .character(":")], on: &state)
    guard case .menu(let again)? = state.layers.last, case .action(action)? = again.items.first?.effect else {
      Issue.record("the last command is not the first")
      return
    }
  }
}
