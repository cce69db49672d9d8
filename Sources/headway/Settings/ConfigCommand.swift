import ArgumentParser
import LabUI
import Results

/// What a person chose about the lab, and where.
struct ConfigCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "config",
    abstract: "Show the settings of the lab, and where each comes from.",
    discussion: """
      EXAMPLES:
        headway config show --origin        every setting, with the file and line that set it
        $EDITOR "$(headway config path)"    your own file

      Precedence, highest first: a flag, the environment (HEADWAY_THEME, HEADWAY_GLYPHS, HEADWAY_MOUSE, \
      HEADWAY_ANIMATION, HEADWAY_SPEED), the nearest headway.toml in this folder or above, and your own file. Settings \
      affect only the display, never a run. The severities of design rules are read only from the project's file.
      """,
    subcommands: [ConfigPath.self, ConfigShow.self])
}

struct ConfigPath: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "path", abstract: "Print the path of your own settings file, whether it exists or not.")

  func run() throws {
    guard let path = ConfigFiles.current.user else {
      throw CommandFailure.cannot("no home folder is known; set HOME or XDG_CONFIG_HOME")
    }
    try Delivery().deliver(Array("\(path)\n".utf8))
  }
}

struct ConfigShow: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Print the effective settings, in settings file syntax.")

  @Flag(help: "Show where each setting comes from.")
  var origin = false

  func run() throws {
    let settings = try ConfigFiles.current.settings()
    var lines = Setting.allCases.map { setting in
      line("\(setting.rawValue) = \(setting.literal(settings[setting].word))", from: settings[setting].origin)
    }
    if let (depth, place) = settings.depth {
      lines.append(line("depth = \"\(depth.rawValue)\"", from: .file(place.file, line: place.line)))
    }
    if !settings.keyChoices.isEmpty {
      lines += ["", "[keys]"]
      lines += settings.keyChoices.map { choice in
        let names = choice.keys.map { Settings.literal(of: $0) }.joined(separator: ", ")
        return line("\(choice.owner.word) = [\(names)]", from: choice.origin)
      }
    }
    if !settings.gradings.isEmpty {
      lines += ["", "[rules]"]
      lines += settings.gradings.map { grading in
        line("\(grading.code) = \"\(grading.word)\"", from: .file(grading.place.file, line: grading.place.line))
      }
    }
    try Delivery().deliver(Array((lines.joined(separator: "\n") + "\n").utf8))
  }

  private func line(_ text: String, from place: Settings.Origin) -> String {
    guard origin else { return text }
    return text + String(repeating: " ", count: max(1, 24 - text.count)) + "# \(place.text)"
  }
}
