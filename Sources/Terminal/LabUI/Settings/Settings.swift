import Primitives
public import Results
public import Screen

/// One thing about the lab that a person may choose. All of them are about how it looks and behaves, none about what is
/// computed: the same command gives the same bytes whoever runs it.
public enum Setting: String, CaseIterable, Sendable {
  case theme, glyphs, mouse, animation, speed

  /// The words it takes, the standard one among them.
  public var choices: [String] {
    switch self {
    case .theme: Theme.allCases.map(\.rawValue)
    case .glyphs: ["auto"] + GlyphSet.allCases.map(\.rawValue)
    case .mouse, .animation: ["true", "false"]
    case .speed: Playback.speeds.map(String.init)
    }
  }

  public var standard: String {
    switch self {
    case .theme: Theme.terminal.rawValue
    case .glyphs: "auto"
    case .mouse, .animation: "true"
    case .speed: String(Playback().stepsPerSecond)
    }
  }

  /// At most 60 characters.
  public var help: String {
    switch self {
    case .theme: "The colours; terminal keeps your terminal's background"
    case .glyphs: "The characters to draw with; auto follows the locale"
    case .mouse: "Whether the lab captures the mouse"
    case .animation: "Whether messages are animated between steps"
    case .speed: "Playback speed in steps per second"
    }
  }

  /// In the environment.
  public var variable: String { "HEADWAY_\(rawValue.uppercased())" }

  /// As a file says it.
  public func literal(_ word: String) -> String {
    switch self {
    case .theme, .glyphs: "\"\(word)\""
    case .mouse, .animation, .speed: word
    }
  }

  /// The word that a value of a file means; nil where it is of another type.
  func word(of value: TomlText.Value) -> String? {
    guard let word = value.word else { return nil }
    switch self {
    case .theme, .glyphs: return word.first?.isLetter == true ? word : nil
    case .mouse, .animation: return Spelling.flag(word).map(String.init)
    case .speed: return try? Spelling.wholeNumber(word)
    }
  }

  var type: String {
    switch self {
    case .theme, .glyphs: "text in quotes"
    case .mouse, .animation: "`true` or `false`"
    case .speed: "a whole number"
    }
  }
}

/// Everything that was chosen, and where: layers are read one after the other, and the last one counts.
public struct Settings: Sendable {
  public enum Origin: Equatable, Sendable {
    case standard
    case file(String, line: Int)
    case environment(String)
    case flag(String)
    /// Chosen on the screen, and not saved.
    case screen

    public var text: String {
      switch self {
      case .standard: "default"
      case .file(let path, let line): "\(path):\(line)"
      case .environment(let name): name
      case .flag(let name): name
      case .screen: "chosen on the screen"
      }
    }
  }
  public struct Choice: Equatable, Sendable {
    public var word: String
    public var origin: Origin
  }
  /// The keys of one action, or of one way of breaking.
  public struct KeyChoice: Equatable, Sendable {
    public var owner: Keyed
    public var keys: [Key]
    public var origin: Origin
    var mistake: SettingMistake
  }

  /// What a project makes of a design rule. Nothing of the lab: it stands here because a project has one file.
  public struct Grading: Sendable {
    /// As it stands there, and not looked at: `HW103`, `off`.
    public var code: String
    public var word: String
    public var place: SettingMistake.Place
  }

  /// The settings that were chosen. For lookup only.
  private var choices: [Setting: Choice] = [:]
  /// In the order in which they were read.
  public private(set) var gradings: [Grading] = []
  /// How deep a project's checks search. Like the gradings, it is no setting of the lab.
  public internal(set) var depth: (value: SearchDepth, place: SettingMistake.Place)?
  /// In the order in which they were read, one for each owner at most.
  public private(set) var keyChoices: [KeyChoice] = []

  public init() {}

  mutating func take(_ grading: Grading) { gradings.append(grading) }

  public subscript(_ setting: Setting) -> Choice {
    choices[setting] ?? Choice(word: setting.standard, origin: .standard)
  }

  /// Chooses a word; a word that the setting does not take changes nothing and is told.
  public mutating func choose(_ setting: Setting, _ word: String, from origin: Origin) -> SettingMistake? {
    guard let word = Spelling.value(word, among: setting.choices) else {
      let known = setting.choices.map { "`\($0)`" }.joined(separator: ", ")
      return SettingMistake(
        message: "\(origin.text): `\(word)` is not a valid \(setting.rawValue)", hint: "there are \(known)")
    }
    choices[setting] = Choice(word: word, origin: origin)
    return nil
  }

  public var theme: Theme { Theme(rawValue: self[.theme].word) ?? .terminal }
  /// Nil for what the locale can show.
  public var glyphs: GlyphSet? { GlyphSet(rawValue: self[.glyphs].word) }
  public var isMouseOn: Bool { self[.mouse].word == "true" }
  public var isAnimated: Bool { self[.animation].word == "true" }
  /// A position in `Playback.speeds`.
  public var speed: Int { Playback.speeds.firstIndex { String($0) == self[.speed].word } ?? Playback().speed }

  /// The keys as they are after all that was read; the standard ones for whatever nobody chose.
  public func keyMap() -> Result<KeyMap, SettingMistake> {
    var bindings = KeyMap.standard
    var faultKeys = FaultWay.standardKeys
    for position in bindings.indices where KeyMap.yielding.contains(bindings[position].action) {
      bindings[position].keys.removeAll { key in
        keyChoices.contains { if case .action = $0.owner { $0.keys.contains(key) } else { false } }
      }
    }
    for choice in keyChoices {
      switch choice.owner {
      case .action(let action):
        if let position = bindings.firstIndex(where: { $0.action == action }) { bindings[position].keys = choice.keys }
      case .fault(let way): faultKeys[way] = choice.keys.first
      }
    }
    let everywhere = bindings.flatMap { binding in binding.keys.map { ($0, Keyed.action(binding.action)) } }
    let inFaultMenu = FaultWay.allCases.compactMap { way in faultKeys[way].map { ($0, Keyed.fault(way)) } }
    if let conflict = conflict(among: everywhere) ?? conflict(among: inFaultMenu) { return .failure(conflict) }
    return .success(KeyMap(bindings, faultKeys: faultKeys))
  }

  // MARK: Private

  mutating func choose(_ choice: KeyChoice) {
    keyChoices.removeAll { $0.owner == choice.owner }
    keyChoices.append(choice)
  }

  /// The first key that has two owners where only one can be meant.
  private func conflict(among keys: [(Key, Keyed)]) -> SettingMistake? {
    var owners: [Key: Keyed] = [:]
    for (key, owner) in keys {
      if let other = owners.updateValue(owner, forKey: key) { return conflict(over: key, between: other, and: owner) }
    }
    return nil
  }

  private func conflict(over key: Key, between first: Keyed, and second: Keyed) -> SettingMistake {
    // Standard keys are in no conflict, so that somebody chose one of the two: the later choice is where to look.
    let chosen = keyChoices.last { $0.keys.contains(key) && ($0.owner == first || $0.owner == second) }
    let other = chosen?.owner == first ? second : first
    var mistake = chosen?.mistake ?? SettingMistake(message: "")
    mistake.message = "the key `\(key.name)` is bound to both `\(first.word)` and `\(second.word)`"
    mistake.hint = "give `\(other.word)` another key, or none: `\(other.word) = []`"
    return mistake
  }
}
