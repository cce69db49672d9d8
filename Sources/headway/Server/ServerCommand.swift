import ArgumentParser
import Glibc

/// The language server: findings in an editor, beside the design and the code that it cites.
struct ServerCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "server",
    abstract: "Show findings in an editor, as a language server on standard input and output.",
    discussion: """
      EXAMPLES:
        headway server                   your editor starts this; docs/editor.md has the settings

      It lints the designs of the workspace while you type, and checks them when you save. It logs to stderr.

      Exit code 0: the editor has shut it down; 1: it ended in any other way.
      """)

  func run() throws {
    if Console.isTerminal(STDIN_FILENO) {
      Console.message("note: this command is for an editor to start; see docs/editor.md. Ctrl-D ends it")
    }
    let status = try ServerLoop().run()
    if status != 0 { throw CommandFailure.verdict(status) }
  }
}
