import ArgumentParser
import LabEngine

/// The JSON Schema of graph files, for editors.
struct SchemaCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "schema",
    abstract: "Print the JSON Schema of graph files, for editors.",
    discussion: """
      EXAMPLES:
        headway schema --output headway.schema.json
        # then, as the first line of a graph file:
        # yaml-language-server: $schema=headway.schema.json
      """)

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the schema to this file, atomically.", valueName: "file"),
    completion: .file())
  var output: String?

  func run() throws {
    var files = TakenFiles()
    try Delivery(to: output, sparing: &files).deliver(Array(Lab.jsonSchema().utf8))
  }
}
