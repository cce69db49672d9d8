/// The little that is known of a file's language: its comments, its strings and what white space means in it.
enum Language: Sendable {
  case python, ruby, elixir, lua, shell, sql
  /// `c` stands for C, C++, Java, C#, Dart and others in which a function is declared without a keyword.
  case c, script, go, rust, swift, kotlin, scala, php, hcl
  case yaml, toml, json, ini
  /// Any other file. Nothing in it is taken for a comment or a string.
  case plain

  private static let endings: [(Language, String)] = [
    (.python, "py pyi pyx bzl"), (.ruby, "rb rake ru gemspec gemfile rakefile"), (.elixir, "ex exs"), (.lua, "lua"),
    (.shell, "sh bash zsh dockerfile makefile mk"), (.sql, "sql psql"),
    (.c, "c h cc cpp cxx hh hpp m mm java cs dart groovy gradle proto"),
    (.script, "js jsx mjs cjs ts tsx mts cts"), (.go, "go"), (.rust, "rs"), (.swift, "swift"), (.kotlin, "kt kts"),
    (.scala, "scala sc"), (.php, "php"), (.hcl, "tf tfvars hcl"), (.yaml, "yaml yml"), (.toml, "toml"),
    (.json, "json jsonc json5"), (.ini, "ini cfg conf env properties"),
  ]

  init(path: String) {
    let last = path.utf8.split { $0 == "." || $0 == "/" }.last.map { String(decoding: $0, as: UTF8.self) } ?? ""
    let ending = last.lowercased()
    self = Self.endings.first { $0.1.split(separator: " ").contains { $0 == ending } }?.0 ?? .plain
  }

  /// True if `//` and `/*` begin comments.
  var hasSlashComments: Bool { hasBraces || self == .json }

  /// True for the languages that write blocks in braces.
  var hasBraces: Bool {
    switch self {
    case .c, .script, .go, .rust, .swift, .kotlin, .scala, .php, .hcl: true
    case .python, .ruby, .elixir, .lua, .shell, .sql, .yaml, .toml, .json, .ini, .plain: false
    }
  }

  /// True if a block closes with `end`.
  var hasEnds: Bool { self == .ruby || self == .elixir || self == .lua }

  /// True if a symbol is a key.
  var isSettings: Bool { self == .yaml || self == .toml || self == .json || self == .ini }

  /// True if text stands without quotes, so that `a -b` differs from `a-b` and an apostrophe may be a letter.
  var hasBareText: Bool { self == .yaml || self == .ini || self == .shell || self == .plain }

  /// True if line breaks and indentation can decide what a line belongs to.
  var keepsNesting: Bool { self == .python || self == .scala || self == .toml || hasBareText }

  var hasOptionalSemicolons: Bool {
    self == .script || self == .go || self == .swift || self == .kotlin || self == .scala
  }

  /// The two bytes that begin code within a string.
  var interpolation: StaticString? {
    switch self {
    case .ruby, .elixir: "#{"
    case .script, .kotlin, .scala, .hcl: "${"
    case .swift: "\\("
    case .shell: "$("
    case .python, .lua, .sql, .c, .go, .rust, .php, .yaml, .toml, .json, .ini, .plain: nil
    }
  }
}
