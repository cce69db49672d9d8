import LabUI

/// The files that a person's settings stand in, and what all layers together come to: the user's file, over it the
/// project's, over both the environment. A command adds its flags.
struct ConfigFiles {
  /// Nil where not even a home folder is known. It need not exist.
  let user: String?
  /// The nearest `headway.toml`, here or in a folder above.
  let project: String?

  static let projectName = "headway.toml"

  static var current: ConfigFiles {
    ConfigFiles(user: BaseDirectories.current.config.map { "\($0)/config.toml" }, project: nearestProject())
  }

  /// - Throws: after every mistake of every layer was told, each at its place.
  func settings() throws(CommandFailure) -> Settings {
    var settings = Settings()
    var mistakes: [SettingMistake] = []
    for path in [user, project].compactMap(\.self) {
      do throws(InputFile.Failure) {
        guard let text = try Self.text(of: path) else { continue }
        mistakes += settings.read(text, file: path)
      } catch {
        mistakes.append(SettingMistake(message: "cannot read '\(path)': \(error.message)"))
      }
    }
    if let grading = settings.gradings.first(where: { $0.place.file == user }) {
      mistakes.append(
        SettingMistake(
          message: "rule severities are a project setting", hint: "move it to the project's \(Self.projectName)",
          place: grading.place))
    }
    if let place = settings.depth?.place, place.file == user {
      mistakes.append(
        SettingMistake(
          message: "`depth` is a project setting", hint: "move it to the project's \(Self.projectName)", place: place))
    }
    for setting in Setting.allCases {
      guard let word = Console.environment(setting.variable) else { continue }
      if let mistake = settings.choose(setting, word, from: .environment(setting.variable)) { mistakes.append(mistake) }
    }
    if case .failure(let conflict) = settings.keyMap() { mistakes.append(conflict) }
    for mistake in mistakes { Console.message(mistake.text) }
    guard mistakes.allSatisfy(\.isWarning) else { throw CommandFailure.verdict(2) }
    return settings
  }

  /// The project's file alone, read once. Nobody's own file counts: a check says the same to everybody.
  static let ofProject = Result { () throws(CommandFailure) -> Settings in try current.projectSettings() }

  /// - Throws: after every mistake of the project's file was told, each at its place.
  private func projectSettings() throws(CommandFailure) -> Settings {
    guard let project else { return Settings() }
    let text: String?
    do {
      text = try Self.text(of: project)
    } catch {
      throw .cannot("cannot read '\(project)': \(error.message)")
    }
    var settings = Settings()
    let mistakes = settings.read(text ?? "", file: GraphPaths.shown(project))
    for warning in mistakes where warning.isWarning { Console.message(warning.text) }
    guard mistakes.allSatisfy(\.isWarning) else { throw CommandFailure(mistakes.filter { !$0.isWarning }) }
    return settings
  }

  /// Puts what was chosen on the screen into the user's file; everything else in it stays.
  ///
  /// - Returns: what to tell the person.
  func save(_ settings: Settings) -> String {
    guard let user else { return "not saved: no home folder is known" }
    let chosen = Setting.allCases.filter { settings[$0].origin == .screen }
    guard !chosen.isEmpty else { return "nothing was changed" }
    do throws(InputFile.Failure) {
      var text = try Self.text(of: user) ?? ""
      for setting in chosen {
        guard let changed = Settings.text(text, choosing: setting, settings[setting].word) else {
          return "not saved: \(user) has an error; see `headway config show`"
        }
        text = changed
      }
      return write(text, to: user)
    } catch {
      return "not saved: cannot read '\(user)': \(error.message)"
    }
  }

  // MARK: Private

  private func write(_ text: String, to path: String) -> String {
    do throws(OutputFile.Failure) {
      try OutputFile.makeFolder(String(GraphPaths.folder(of: path).dropLast()))
      try OutputFile(path).write(Array(text.utf8))
      return "saved in \(path)"
    } catch {
      return "not saved: \(error.message)"
    }
  }

  /// Nil where there is no such file: most people have none.
  private static func text(of path: String) throws(InputFile.Failure) -> String? {
    guard GraphPaths.exists(path) else { return nil }
    let bytes = try InputFile.read(path, limit: 1 << 20)
    if bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) {
      throw InputFile.Failure(message: "the file is UTF-16; save it as UTF-8")
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  private static func nearestProject() -> String? {
    guard var folder = GraphPaths.real(".").map({ $0[...] }) else { return nil }
    while true {
      let path = "\(folder == "/" ? "" : folder)/\(projectName)"
      if GraphPaths.exists(path) { return path }
      guard let slash = folder.lastIndex(of: "/"), folder.count > 1 else { return nil }
      folder = slash == folder.startIndex ? "/" : folder[..<slash]
    }
  }
}

extension CommandFailure {
  init(_ mistakes: [SettingMistake]) {
    let text = mistakes.map(\.text).joined(separator: "\n")
    // Whoever prints it puts the word in front again.
    self = .cannot(text.hasPrefix("error: ") ? String(text.dropFirst(7)) : text)
  }
}
