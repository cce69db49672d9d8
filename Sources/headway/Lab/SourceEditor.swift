import Checking
import Curses
import Primitives
import ProgressGraph
import Results

/// Opens the design of a lab or its cited code in the person's editor, at the line of what is selected.
struct SourceEditor {
  /// The person's own, with whatever options it has.
  static var name: String { Console.environment("VISUAL") ?? Console.environment("EDITOR") ?? "vi" }

  let file: DesignFile

  func edit(_ place: Edge.End, on terminal: Terminal) -> DesignFile.Finding {
    let path = file.loaded.part(with: place).map { GraphPaths.folder(of: file.path) + $0 } ?? file.path
    return open(path, line: file.loaded.line(of: place), on: terminal)
  }

  func editCode(of step: StepID, on terminal: Terminal) -> DesignFile.Finding {
    guard let code = ProjectDesign(file.loaded, at: file.path).loaded.codeLocation(of: step) else {
      return .stay("the cited code was not found; `headway lint` says why")
    }
    // The path comes from the design, and must not be taken for an option.
    let finding = open("./" + code.file, line: code.line, on: terminal)
    return if case .stay(DesignFile.unchanged) = finding {
      .stay("`headway check` compares the code with the design")
    } else { finding }
  }

  private func open(_ path: String, line: Int, on terminal: Terminal) -> DesignFile.Finding {
    let editor = Self.name
    guard let status = terminal.lend(to: Self.command(editor, path, line: line)) else {
      return .stay("cannot start '\(editor)'")
    }
    // The shell's own way to say that there is no such program.
    if status == 127 { return .stay("there is no '\(editor)'; set VISUAL or EDITOR") }
    return file.read()
  }

  /// Through the shell: `EDITOR` may hold options of its own.
  private static func command(_ editor: String, _ path: String, line: Int) -> [String] {
    let program = GraphPaths.name(of: editor.split(separator: " ").first.map(String.init) ?? editor)
    let place =
      switch program {
      case "code", "codium": ["-g", "\(path):\(line)"]
      case "hx", "helix", "subl", "zed": ["\(path):\(line)"]
      default: ["+\(line)", path]
      }
    return ["/bin/sh", "-c", "\(editor) \"$@\"", program] + place
  }
}
