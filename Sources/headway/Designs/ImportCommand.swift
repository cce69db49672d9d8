public import ArgumentParser
import Checking
public import Interchange
import LabEngine
import Results

/// A graph file made of what another program knows.
struct ImportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import",
    abstract: "Create a graph file from a trace, a diagram or another tool's description of a system.",
    discussion: """
      EXAMPLES:
        headway import traces.json --output shop.yaml
        headway import orders.yaml payments.yaml
        headway import compose.yaml compose.override.yaml
        headway import README.md --from mermaid

      The format is detected from the content. `otlp` also reads the traces of Jaeger, Zipkin and Tempo, `mermaid` a \
      diagram within Markdown, and `compose` the `.env` beside the first file.

      Several files form one system: AsyncAPI applications that share channels, parts of a trace, or Compose files \
      that override the earlier ones. A diagram is a whole system on its own: DOT, a flowchart or a sequence diagram \
      in Mermaid, or an SVG picture that `headway export` wrote.

      The result is a starting point for your design. Anything that could not be imported is reported with its line, \
      and the exit code is still 0; with --strict it is 1.
      """)

  @Argument(help: ArgumentHelp("The files to read; - is the standard input.", valueName: "file"), completion: .file())
  var paths: [String]

  @Option(
    help: ArgumentHelp(
      "The input format, if it is not detected.", valueName: "asyncapi|otlp|compose|dot|mermaid|svg"))
  var from: DesignImport.Source?

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the graph to this file, atomically.", valueName: "file"),
    completion: .file())
  var output: String?

  @Flag(help: "Exit with 1 if anything could not be imported.")
  var strict = false

  func run() throws {
    let paths = paths.map(GraphPaths.design)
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
        throw CommandFailure.unreadable(path, error)
      }
    }
    // Second to the other formats: a drawing or a README may well quote a template.
    if from == nil, files.count == 1, DesignImport.Source(recognising: files[0]) == nil,
      let loaded = try TemplateFolder(of: paths[0]).load(), let text = loaded.graphFileText
    {
      for note in loaded.omissions {
        let place = "\(note.span.file ?? loaded.file):\(note.span.line):\(note.span.column)"
        Console.message(Notes.oneLine("\(place): warning: \(note.message)"))
      }
      try delivery.deliver(Array(text.utf8))
      if strict, !loaded.omissions.isEmpty { throw CommandFailure.verdict(1) }
      return
    }
    var companions: [String] = []
    let result = DesignImport(files, from: from) { name in
      guard let path = companion(name), let bytes = try? InputFile.read(path, limit: DesignImport.sizeLimit) else {
        return nil
      }
      companions.append(path)
      return bytes.count <= DesignImport.sizeLimit ? bytes : nil
    }
    for path in companions { try taken.spare(path) }
    for remark in result.remarks {
      let word = remark.note.isError ? "error" : "warning"
      let place = "\(remark.file):\(remark.note.line):\(remark.note.column)"
      Console.message(Notes.oneLine("\(place): \(word): \(remark.note.message)"))
    }
    guard let text = result.text else { throw CommandFailure.verdict(2) }
    try delivery.deliver(Array(text.utf8))
    if strict, !result.remarks.isEmpty { throw CommandFailure.verdict(1) }
  }

  /// The path of a file that the first one names. Nil unless it is below the folder of that one, links followed.
  private func companion(_ name: String) -> String? {
    guard paths[0] != "-", !name.hasPrefix("/") else { return nil }
    let given = GraphPaths.folder(of: paths[0])
    guard let folder = GraphPaths.real(given.isEmpty ? "." : given), let path = GraphPaths.real("\(folder)/\(name)")
    else { return nil }
    return path.split(separator: "/").starts(with: folder.split(separator: "/")) ? path : nil
  }
}

extension DesignImport.Source: ExpressibleByArgument {}
