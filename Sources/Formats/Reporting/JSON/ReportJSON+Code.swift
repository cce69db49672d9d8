import DesignRules
import Documents
import Results

/// The fields about shared files and cited code. A design without those has none of them.
extension ReportJSON {
  static func write(citationsOf graph: GraphReport, to writer: inout JSONWriter) {
    if let includes = graph.includes { writer.words("includes", includes) }
    guard let sources = graph.sources else { return }
    writer.list("sources", sources) { writer, cited in
      writer.field("source", cited.source)
      writer.field("file", cited.location?.file)
      writer.field("line", cited.location?.line)
      writer.field("state", cited.state.rawValue)
    }
  }

  static func write(_ code: CodeLocation?, to writer: inout JSONWriter) {
    guard let code else { return }
    writer.object("source") { writer in
      writer.field("file", code.file)
      writer.field("line", code.line)
      writer.field("column", code.column)
      writer.field("symbol", code.symbol)
    }
  }

  static func write(dependencesOf finding: Diagnostic, in graph: GraphReport, to writer: inout JSONWriter) {
    guard [RuleBook.goneCode, RuleBook.changedCode].contains(finding.code) else { return }
    writer.list("depends", graph.dependences?.filter { $0.place == finding.subject } ?? []) { writer, dependence in
      writer.field("without", dependence.safeguard)
      writer.field("of", dependence.step)
      writer.words("breaks", dependence.breaks)
      writer.words("faults", dependence.violation.faults.texts)
    }
  }
}
