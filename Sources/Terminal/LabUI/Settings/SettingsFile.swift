import Primitives
import Results
public import Screen

extension Settings {
  /// Takes what a file chooses, over what was read before it. What is wrong is left out and told.
  public mutating func read(_ text: String, file: String) -> [SettingMistake] {
    do throws(TomlText.Mistake) {
      let toml = try TomlText(text)
      var mistakes: [SettingMistake] = []
      for entry in toml.entries {
        if let mistake = take(entry, of: toml, file: file) { mistakes.append(mistake) }
      }
      return mistakes
    } catch {
      return [SettingMistake(message: error.message, place: .init(error.place, of: Array(text), file: file))]
    }
  }

  private mutating func take(_ entry: TomlText.Entry, of toml: TomlText, file: String) -> SettingMistake? {
    let key = SettingMistake.Place(entry.key, of: toml.characters, file: file)
    let place = SettingMistake.Place(entry.place, of: toml.characters, file: file)
    let origin = Origin.file(file, line: key.line)
    if entry.path.count == 2, entry.path[0] == "keys" {
      return takeKeys(of: entry.path[1], entry.value, from: origin, key: key, place: place)
    }
    if entry.path.count == 2, entry.path[0] == "rules" {
      guard let word = entry.value.word else {
        return SettingMistake(message: "a rule is \"off\", \"errors-only\", \"warning\" or \"error\"", place: place)
      }
      take(Grading(code: entry.path[1], word: word, place: key))
      return nil
    }
    if entry.path == ["depth"] || entry.path == ["check", "depth"] {
      let word = entry.value.word.flatMap { Spelling.value($0, among: SearchDepth.allCases.map(\.rawValue)) }
      depth = word.flatMap(SearchDepth.init).map { ($0, key) }
      return depth == nil ? SettingMistake(message: "`depth` is \"faults\" or \"full\"", place: place) : nil
    }
    // Ignored, it would leave a gate weaker than its owner thinks.
    if entry.path == ["keys"] || entry.path == ["rules"] {
      return SettingMistake(message: "write `[\(entry.path[0])]` on a line, and its entries below it", place: key)
    }
    guard entry.path.count == 1, let setting = Setting(rawValue: entry.path[0]) else {
      let known = Setting.allCases.map(\.rawValue)
      return SettingMistake(
        message: "there is no setting `\(entry.path.joined(separator: "."))`",
        hint: Self.hint(for: entry.path[0], among: known + ["keys", "rules", "depth"]), place: key
      ).ignored
    }
    guard let word = setting.word(of: entry.value) else {
      return SettingMistake(message: "`\(setting.rawValue)` takes \(setting.type)", place: place)
    }
    var mistake = choose(setting, word, from: origin)
    mistake?.message = "`\(word)` is not a valid \(setting.rawValue)"
    mistake?.place = place
    return mistake?.ignored
  }

  private mutating func takeKeys(
    of word: String, _ value: TomlText.Value, from origin: Origin, key: SettingMistake.Place,
    place: SettingMistake.Place
  ) -> SettingMistake? {
    guard let owner = Keyed(word: word) else {
      return SettingMistake(
        message: "there is no action `\(word)`",
        hint: Self.hint(for: word, among: Keyed.all.map(\.word)) + "; `headway keys` lists them",
        place: key
      ).ignored
    }
    let values = if case .list(let values) = value { values } else { [value] }
    var keys: [Key] = []
    for value in values {
      guard case .text(let name) = value else {
        return SettingMistake(message: "a key is text in quotes, such as \"x\" or \"Ctrl-X\"", place: place)
      }
      guard let key = Key(named: name) else {
        return SettingMistake(
          message: "there is no key `\(name)`", hint: "a character, or \(Key.examples)", place: place)
      }
      if let reason = key.unreachable { return SettingMistake(message: "`\(name)` \(reason)", place: place) }
      if !keys.contains(key) { keys.append(key) }
    }
    if case .fault = owner {
      if keys.count > 1 { return SettingMistake(message: "`\(word)` takes one key", place: place) }
      if let key = keys.first, key.isTakenByMenus {
        return SettingMistake(message: "`\(key.name)` is reserved in every menu", place: place)
      }
    }
    choose(KeyChoice(owner: owner, keys: keys, origin: origin, mistake: SettingMistake(message: "", place: place)))
    return nil
  }

  private static func hint(for word: String, among known: [String]) -> String {
    let near = known.filter { $0.contains(word) || word.contains($0) || $0.prefix(3) == word.prefix(3) }
    return near.isEmpty ? "there are \(known.prefix(8).joined(separator: ", "))" : "did you mean `\(near[0])`?"
  }

  /// The text of a file with one more choice in it; everything else of it stays as somebody wrote it.
  ///
  /// - Returns: nil where the file is not understood: what a person is in the middle of must not be touched.
  public static func text(_ text: String, choosing setting: Setting, _ word: String) -> String? {
    guard let toml = try? TomlText(text) else { return nil }
    var characters = toml.characters
    if let entry = toml.entries.first(where: { $0.path == [setting.rawValue] }) {
      characters.replaceSubrange(entry.place, with: setting.literal(word))
      return String(characters)
    }
    let start = toml.firstTable ?? characters.count
    let needsBreak = start > 0 && !characters[start - 1].isNewline
    let line = "\(needsBreak ? "\n" : "")\(setting.rawValue) = \(setting.literal(word))\n"
    characters.insert(contentsOf: line + (toml.firstTable == nil ? "" : "\n"), at: start)
    return String(characters)
  }
}

extension Action {
  /// As files and `headway keys` write it: `step_forward`.
  public var word: String {
    rawValue.inSnakeCase
  }
}

extension Settings {
  /// As a file writes a key.
  public static func literal(of key: Key) -> String {
    // Only text in single quotes takes these two as they are.
    let isSpecial = ["\"", "\\"].contains(key.name)
    return isSpecial ? "'\(key.name)'" : "\"\(key.name)\""
  }
}
