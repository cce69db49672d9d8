import LabEngine

/// How reports for people name the program that wrote them: as `--version` does.
let programVersion = "headway \(RunFile.engineVersion)"

extension JSONWriter {
  /// The first two fields of a report: its format, and the version of the program that wrote it.
  mutating func header(schema: String) {
    field("schema", schema)
    field("engine", RunFile.engineVersion)
  }
}
