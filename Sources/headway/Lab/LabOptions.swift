public import ArgumentParser
import LabEngine
public import LabUI
import Primitives

/// The option groups of `headway lab`.
enum LabOptions {
  struct Session: ParsableArguments {
    @Flag(help: "Resume the most recent session, of any design.")
    var resume = false

    @Flag(help: "Create the graph file, and build its design in the lab. An existing file is refused.")
    var new = false

    @Flag(help: "Start a new session. The design's previous session is kept.")
    var fresh = false

    @Option(
      name: .customLong("run"), help: ArgumentHelp("Open this saved run.", valueName: "file"), completion: .file())
    var savedRun: String?
  }

  struct Run: ParsableArguments {
    @Option(help: ArgumentHelp("Begin with this scenario of the file.", valueName: "name"))
    var scenario: String?

    @Option(help: .load)
    var load: String?

    @Option(help: ArgumentHelp("Add a fault, in graph file syntax. Repeatable.", valueName: "fault"))
    var fault: [String] = []

    @OptionGroup var requests: RequestOptions

    @Option(help: ForcedChoices.help, transform: ForcedChoices.argument)
    var choose: ForcedChoices = .none

    @OptionGroup var changes: ChangeOptions
    @OptionGroup var engine: EngineOptions
  }

  struct Log: ParsableArguments {
    @Option(help: ArgumentHelp("Open this protocol without a design; `headway log` lists them.", valueName: "name"))
    var `protocol`: String?

    @OptionGroup var rules: LogOptions
  }

  struct View: ParsableArguments {
    @Option(
      parsing: .unconditional, help: ArgumentHelp("Begin at this step. (default: 0)", valueName: "n"),
      transform: ShowCommand.parseStep)
    var step: Int?

    @Option(help: ArgumentHelp("Begin with this node or channel selected.", valueName: "name"))
    var focus: String?

    @Option(help: ArgumentHelp("Begin with this view.", valueName: "name"))
    var view: LabView?

    @Option(help: .beside, completion: .file())
    var beside: String?
  }

  struct Appearance: ParsableArguments {
    @Flag(help: "Do not capture the mouse.")
    var noMouse = false

    @Flag(help: "Do not animate messages between steps.")
    var noAnim = false

    @Option(help: ArgumentHelp("The character set for drawing.", valueName: "auto|unicode|ascii"))
    var glyphs: GlyphChoice?

    @Option(help: ArgumentHelp("The colour theme.", valueName: "name"))
    var theme: Theme?

    @Option(help: ArgumentHelp("When to use colour; auto follows the environment.", valueName: "auto|always|never"))
    var color: ColourChoice = .auto
  }
}

enum GlyphChoice: String, CaseIterable, ExpressibleByArgument {
  case auto, unicode, ascii
}

extension Theme: ExpressibleByArgument {}
extension LabView: ExpressibleByArgument {}
