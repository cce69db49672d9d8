import Screen
import Stepping
import Text

extension AppState {
  /// Asks whether a new fault replaces those that the run had already.
  ///
  /// The run with all of them is on the screen by now, and any other key accepts it. So the keys that inject two faults
  /// in a row need no answer between them.
  mutating func ask(about faults: LabSession.AddedFault) {
    let earlier = enumerated(faults.earlier, limit: 3)
    notice = "\(faults.name) as well as \(earlier), in a new run; \(keys.keyName(of: .undo)) goes back"
    // A lesson says which faults it wants, and its card must stay in sight.
    guard faults.canStandAlone, layers.isEmpty, lesson == nil else { return }
    var menu = Menu(
      title: "\(faults.name.capitalizedFirst): instead, or as well?",
      items: [
        Menu.Item(
          keyName: Key.enter.name, label: "as well as \(earlier)", detail: "any other key keeps this run too",
          effect: nil),
        Menu.Item(
          key: .character("I"), label: "instead of \(earlier)", detail: "runs again with this fault alone",
          effect: .command(.keepLastFault)),
      ])
    (menu.passesKeysOn, menu.placement) = (true, .dock)
    open(.menu(menu))
  }
}

extension Menu {
  /// True for a key that closes this menu and then has its usual meaning.
  func passesOn(_ key: Key) -> Bool {
    passesKeysOn && ![.enter, .escape, .up, .down].contains(key) && !items.contains { $0.key == key }
  }
}
