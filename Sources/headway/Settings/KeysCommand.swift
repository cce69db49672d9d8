import ArgumentParser
import LabUI
import Reporting
import Screen

/// The keys of the lab, as they are on this machine.
struct KeysCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "keys",
    abstract: "List the lab's key bindings, with your settings applied.",
    discussion: """
      EXAMPLES:
        headway keys
        headway keys --format markdown > KEYS.md

      To rebind an action, in a settings file:
        [keys]
        step_forward = ["n", "Ctrl-F"]
        faster = []
        fault_crash = "x"
        fault_poison = "c"
      """)

  enum Format: String, CaseIterable, ExpressibleByArgument {
    case text, markdown, json
  }

  @Option(help: ArgumentHelp("The output format.", valueName: "text|markdown|json"))
  var format: Format = .text

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the list to this file, atomically.", valueName: "file"),
    completion: .file())
  var output: String?

  func run() throws {
    var files = TakenFiles()
    let delivery = try Delivery(to: output, sparing: &files)
    let keys = try ConfigFiles.current.settings().keyMap().get()
    let lines =
      keys.bindings.map { binding in
        KeyLine(action: binding.action.word, keys: binding.keys.map(\.name), name: binding.name, help: binding.help)
      }
      + FaultWay.allCases.map { way in
        let key = keys.faultKeys[way]?.name
        return KeyLine(
          action: Keyed.fault(way).word, keys: key.map { [$0] } ?? [], name: way.words,
          help: "In the fault menu: \(way.words)")
      }
    switch format {
    case .text: try delivery.deliver(KeyTable.text(lines))
    case .markdown: try delivery.deliver(KeyTable.markdown(lines))
    case .json: try delivery.deliver(KeyTable.json(lines))
    }
  }
}
