import ArgumentParser
import LabUI

/// What a person chose about the lab, and where.
struct ConfigCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "config",
    abstract: "Show the settings of the lab, and where each comes from.",
    discussion: """
      EXAMPLES:
        headway config show --origin        every setting, with the file and line that chose it
        $EDITOR "$(headway config path)"    your own file

      A flag counts before the environment (HEADWAY_THEME, HEADWAY_GLYPHS, HEADWAY_MOUSE, HEADWAY_ANIMATION, \
      HEADWAY_SPEED), that before the nearest headway.toml here or above, and that before your own file. They are \
      about the screen alone: none changes what a run does. What the design rules weigh stands in the project's file \
      only.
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
    commandName: "show", abstract: "Print the settings that count, as a settings file would say them.")

  @Flag(help: "Say behind each setting where it comes from.")
  var origin = false

  func run() throws {
    let settings = try ConfigFiles.current.settings()
    var lines = Setting.allCases.map { setting in
      line("\(setting.rawValue) = \(setting.literal(settings[setting].word))", from: settings[setting].origin)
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
