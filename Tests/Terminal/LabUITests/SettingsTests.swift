import ProgressGraph
import Screen
import Testing

@testable import LabUI

/// Method: texts of settings files, and what they come to or where they say that somebody is mistaken.
@Suite struct SettingsTests {
  private func read(_ text: String) -> (settings: Settings, mistakes: [SettingMistake]) {
    var settings = Settings()
    let mistakes = settings.read(text, file: "config.toml")
    return (settings, mistakes)
  }

  @Test func everySettingAndKeyIsTaken() throws {
    let (settings, mistakes) = read(
      """
      theme = "dark" # a remark
      glyphs = 'ascii'
      mouse = false
      animation = false
      speed = 1_00

      [keys]
      step_forward = ["n", "Ctrl-F",
                      "F5"]
      find_next = []
      "faster" = "N"
      find_previous = []
      """)
    #expect(mistakes.isEmpty)
    #expect((settings.theme, settings.glyphs) == (.dark, .ascii))
    #expect(!settings.isMouseOn && !settings.isAnimated && settings[.speed].word == "100")
    #expect(settings[.theme].origin == .file("config.toml", line: 1))
    let keys = try settings.keyMap().get()
    #expect(keys.action(for: .control("f")) == .stepForward)
    #expect(keys.action(for: .character("N")) == .faster)
    #expect(keys.action(for: .character(".")) == nil)
    #expect(keys.keyName(of: .findNext) == ":next match")
  }

  /// Method: one mistake for each text, with its line, its column and a word of what is said.
  @Test(arguments: [
    ("theme = \"drak\"", 1, 9, "`drak` is not a valid theme"), ("\nthem = \"dark\"", 2, 1, "no setting `them`"),
    ("mouse = \"maybe\"", 1, 9, "takes `true` or `false`"), ("speed = 3", 1, 9, "`3` is not a valid speed"),
    ("speed = 3.5", 1, 9, "takes a whole number"), ("mouse = true\nmouse = false", 2, 1, "stands twice"),
    ("theme = \"dark", 1, 9, "no end"), ("theme", 1, 6, "expected `=`"), ("theme = ", 1, 9, "missing"),
    ("[[keys]", 1, 8, "expected `]`"), ("[keys]\nstep_foward = \"x\"", 2, 1, "no action `step_foward`"),
    ("[keys]\nstep_back = \"Hyper-X\"", 2, 13, "no key `Hyper-X`"), ("[keys]\nstep_back = 3", 2, 13, "a key is text"),
    ("[keys]\nstep_back = \"Ctrl-I\"", 2, 13, "is Tab"), ("theme = \"dark\" x", 1, 16, "nothing but a comment"),
    ("[keys]\nfault_crash = \"Up\"", 2, 15, "in every menu"),
    ("[keys]\nfault_crash = [\"a\", \"b\"]", 2, 15, "takes one key"),
    ("theme = \"\\q\"", 1, 10, "stands for nothing"), ("[other]\nx = 1", 2, 1, "no setting `other.x`"),
  ])
  func aMistakeHasAPlace(text: String, line: Int, column: Int, words: String) throws {
    let mistakes = read(text).mistakes
    #expect(mistakes.count == 1)
    let mistake = try #require(mistakes.first)
    #expect(mistake.message.contains(words), "\(mistake.message)")
    #expect([mistake.place?.line, mistake.place?.column] == [line, column])
    #expect(mistake.text.contains("--> config.toml:\(line):\(column)"))
  }

  /// Method: a key that another action has by default, and one that the file gives out twice.
  @Test(arguments: [
    ("[keys]\nstep_forward = \"f\"", 2, "fault_menu"), ("[keys]\nfaster = \"X\"\nslower = \"X\"", 3, "faster"),
    ("[keys]\nfault_clock = \"X\"\nfault_stay_down = \"X\"", 3, "fault_clock"),
    ("\n[keys]\nfault_stay_down = \"c\"", 3, "fault_crash"),
  ])
  func aConflictNamesBoth(text: String, line: Int, other: String) throws {
    let (settings, mistakes) = read(text)
    #expect(mistakes.isEmpty)
    guard case .failure(let conflict) = settings.keyMap() else {
      Issue.record("no conflict")
      return
    }
    #expect(conflict.message.contains("`\(other)`"))
    let later = line == 2 ? "`step_forward`" : other.hasPrefix("fault") ? "`fault_stay_down`" : "`slower`"
    #expect(conflict.message.contains(later))
    #expect(conflict.place?.line == line)
  }

  /// Method: two ways of breaking swap keys, one of them with a key that means something else outside of the menu, and
  /// one has none. The menu goes by it, each line still has a key of its own, and the old key breaks nothing.
  @Test func theFaultMenuHasTheChosenKeys() throws {
    let (settings, mistakes) = read(
      "[keys]\nfault_crash = \"g\"\nfault_pause = \"c\"\nfault_slow = []\nstep_forward = \"s\"\nnext_place = []")
    #expect(mistakes.isEmpty)
    let graph = try Checkout.graph()
    var state = AppState(
      graph: graph, file: "checkout.yaml", seed: 1, history: Checkout.history(of: graph),
      moment: Checkout.moment(1, of: graph), glyphs: .unicode, keys: try settings.keyMap().get(), width: 80, height: 24)
    state.selection = .node(try #require(graph.node(named: "shop")))
    _ = Checkout.press("f", on: &state)
    guard case .menu(let menu)? = state.layers.last else {
      Issue.record("no menu")
      return
    }
    let keys = menu.items.compactMap(\.key)
    #expect(keys.count == menu.items.count && Set(keys).count == keys.count)
    #expect(menu.items.first { $0.key == .character("g") }?.label == "crash, back after 1s")
    #expect(menu.items.first { $0.key == .character("c") }?.label.hasPrefix("pause") == true)
    #expect(!keys.contains(.character("s")))
    #expect(Checkout.press("g", on: &state).count == 1)
  }

  @Test func laterLayersCount() {
    var settings = Settings()
    _ = settings.read("theme = \"dark\"\nspeed = 10", file: "user")
    _ = settings.read("theme = \"light\"", file: "project")
    #expect(settings.choose(.theme, "mono", from: .environment("HEADWAY_THEME")) == nil)
    #expect(settings.choose(.theme, "pink", from: .flag("--theme"))?.message.contains("--theme") == true)
    #expect(settings.theme == .mono)
    #expect(settings[.speed].origin == .file("user", line: 2))
  }

  /// Method: whatever a key is called on the screen, a file may call it so.
  @Test func everyKeyOfTheMapCanBeWritten() {
    for key in KeyMap.standard.flatMap(\.keys) { #expect(Key(named: key.name) == key) }
  }

  /// Method: a choice replaces only its value, or is put in front of the tables; a file with a mistake stays.
  @Test func savingKeepsWhatSomebodyWrote() throws {
    let text = "# mine\ntheme = \"dark\"  # at night\n\n[keys]\nfaster = \"X\""
    let once = try #require(Settings.text(text, choosing: .theme, "light"))
    #expect(once == text.replacingFirst("dark", with: "light"))
    let twice = try #require(Settings.text(once, choosing: .speed, "10"))
    #expect(twice.contains("speed = 10\n\n[keys]\nfaster"))
    #expect(read(twice).mistakes.isEmpty)
    #expect(Settings.text("", choosing: .mouse, "false") == "mouse = false\n")
    #expect(Settings.text("theme = ", choosing: .mouse, "false") == nil)
  }

  /// Method: on the screen each choice counts at once, and only then can be saved.
  @Test func theSettingsMenuChangesTheScreen() throws {
    var state = try Checkout.state()
    state.settingsFile = "/home/me/config.toml"
    #expect(Checkout.press("Pw", on: &state).isEmpty)
    #expect(state.notice == "nothing was changed")
    #expect(Checkout.press("t", on: &state) == [.use(.dark)])
    _ = Checkout.press("gg", on: &state)
    #expect(state.glyphs == .ascii)
    #expect(state.drawn().cells.filter { !$0.glyph.isASCII }.isEmpty, "\(state.text)")
    #expect(Checkout.press("w", on: &state) == [.saveSettings])
  }
}

extension String {
  fileprivate func replacingFirst(_ old: String, with new: String) -> String {
    guard let range = firstRange(of: old) else { return self }
    return replacingCharacters(in: range, with: new)
  }

  private func replacingCharacters(in range: Range<Index>, with new: String) -> String {
    self[..<range.lowerBound] + new + self[range.upperBound...]
  }
}
