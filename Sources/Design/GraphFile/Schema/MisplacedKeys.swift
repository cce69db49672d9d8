import Documents
import Primitives
import Text

/// The help for a key that its map does not take. Advice to delete such a key would hide the risk that it states.
extension Findings {
  /// True if the value would be valid under this key.
  func fits(_ value: Item, _ key: Table.Key) -> Bool {
    var trial = Findings(source: source)
    trial.isTrial = true
    trial.check(Respelling.canonical(value, as: key.shape), key.shape)
    return !trial.hasError
  }

  /// The help for an unknown key: a valid key that it resembles, where it belongs, or else the valid keys.
  mutating func help(forUnknown pair: Pair, of noun: String, among keys: [Table.Key]) -> String {
    if pair.name == "name", noun == "`do`" { return "write it as a `#` comment: blocks are called `do`, `do-2`, …" }
    let valid = keys.map(\.name).withoutRepeats
    let nearest = names.isExhausted ? nil : names.nearest(to: pair.name, among: valid)
    let locations = KeyLocation.all(of: pair.name)
    let home = home(of: pair, among: locations)
    if let nearest {
      return "did you mean `\(nearest)`?" + (home.map { " `\(pair.name)` belongs \($0)" } ?? "")
    }
    if let home { return "move it: it belongs \(home)" }
    if locations.isEmpty, !names.isExhausted, let meant = names.nearest(to: pair.name, among: KeyLocation.names),
      let home = self.home(of: pair, among: KeyLocation.all(of: meant))
    {
      return "did you mean `\(meant)`? It belongs \(home)"
    }

    func list(_ names: [String]) -> String { enumerated(names.map { "`\($0)`" }) }
    let namesake = KeyLocation.phrase(for: Pair(key: pair.key, value: .noKeys), at: locations)
      .map { "with another value, it belongs \($0); " }
    let choices =
      if noun == StepTables.steps.noun {
        "the verbs are " + list(StepTables.steps.tables.map(\.name))
      } else if noun == StepTables.faults.noun {
        "the faults are " + list(StepTables.faults.tables.map(\.name))
      } else if valid.count <= 12 {
        "the keys are " + list(valid)
      } else if namesake == nil {
        "leave it out if it cannot lose or repeat work; `headway schema` lists the keys"
      } else {
        "`headway explain \(pair.name)` has its values"
      }
    return (namesake ?? "") + choices
  }

  /// A key that has the value among its words goes before one that takes any name.
  private func home(of pair: Pair, among locations: [KeyLocation]) -> String? {
    KeyLocation.phrase(for: pair, at: locations.filter { $0.hasWord(pair.value) })
      ?? KeyLocation.phrase(for: pair, at: locations.filter { fits(pair.value, $0.key) })
  }

  /// Amends the advice on a word from another system, if that word is also a key in another map.
  func help(for pair: Pair, besides advice: String) -> String {
    guard !advice.contains("\(pair.name): ") else { return advice }
    // That a value fits says nothing if the key takes any name.
    let anyName = Item(content: .scalar("name", isPlain: true), place: .start)
    let locations = KeyLocation.all(of: pair.name).filter { fits(pair.value, $0.key) && !fits(anyName, $0.key) }
    guard let home = KeyLocation.phrase(for: pair, at: locations) else { return advice }
    let isMeant = locations.contains { $0.hasWord(pair.value) }
    return isMeant ? "move it: it belongs \(home)" : "\(advice); or move it: it is valid \(home)"
  }
}

extension Table {
  /// Where a pair belongs whose key this table has too, but with other words, such as `resume: start` on a node.
  func otherHome(of pair: Pair) -> String? {
    guard case .scalar(let forms)? = key(pair.name)?.shape, forms.count == 1, case .word(let words) = forms[0],
      let text = pair.value.text, Spelling.word(text, among: words) == nil
    else { return nil }
    return KeyLocation.phrase(for: pair, at: KeyLocation.all(of: pair.name).filter { $0.hasWord(pair.value) })
  }
}
