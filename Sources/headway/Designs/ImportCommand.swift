public import ArgumentParser
public import Interchange
import LabEngine

/// A graph file made of what another program knows.
struct ImportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import",
    abstract: "Make a graph file of a trace, a diagram or a description of another tool.",
    discussion: """
      EXAMPLES:
        headway import traces.json --from otlp --output shop.yaml
        headway import orders.yaml payments.yaml --from asyncapi
        headway import compose.yaml compose.override.yaml --from compose
        terraform graph | headway import - --from dot

      Several files are one system: applications of AsyncAPI that share channels, parts of a trace, or Compose files \
      of which each changes what those before it say. A drawing is a system by itself: DOT, a \
      flowchart or a sequence diagram in Mermaid, or an SVG picture that `headway export` wrote.

      The result is a graph file to go on with. What could not be taken over is told by line, and the exit code is \
      still 0; with --strict it is 1.
      """)

  @Argument(help: ArgumentHelp("What to read; - is the standard input.", valueName: "file"), completion: .file())
  var paths: [String]

  @Option(help: ArgumentHelp("The language that it is in.", valueName: "asyncapi|otlp|compose|dot|mermaid|svg"))
  var from: DesignImport.Source

  @Option(
    help: ArgumentHelp("Write the graph to this file, whole or not at all.", valueName: "file"), completion: .file())
  var output: String?

  @Flag(help: "Exit with 1 where something could not be taken over.")
  var strict = false

  func run() throws {
    var taken = TakenFiles(reading: paths)
    let delivery = try Delivery(to: output, sparing: &taken)
    var files: [DesignImport.File] = []
    for path in paths {
      do {
        let isInput = path == "-"
        let bytes =
          try isInput
          ? InputFile.readStandardInput(limit: DesignImport.sizeLimit)
          : InputFile.read(path, limit: DesignImport.sizeLimit)
        files.append(DesignImport.File(name: isInput ? "stdin" : GraphPaths.shown(path), bytes: bytes))
      } catch {
        let nearest = GraphPaths.meant(by: path).map { "; did you mean `\($0)`?" }
        throw CommandFailure.cannot("cannot read '\(path)': \(error.message)\(nearest ?? "")")
      }
    }
    let result = DesignImport(files, from: from)
    for remark in result.remarks {
      let word = remark.note.isError ? "error" : "warning"
      let place = "\(remark.file):\(remark.note.line):\(remark.note.column)"
      Console.message(Notes.oneLine("\(place): \(word): \(remark.note.message)"))
    }
    guard let text = result.text else { throw CommandFailure.verdict(2) }
    try delivery.deliver(Array(text.utf8))
    if strict, !result.remarks.isEmpty { throw CommandFailure.verdict(1) }
  }
}

extension DesignImport.Source: ExpressibleByArgument {}
