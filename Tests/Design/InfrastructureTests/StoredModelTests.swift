import Checking
import DesignRules
import GraphFile
import Infrastructure
import LabEngine
import ProgressGraph
import Results
import Testing

/// The model that runs and sessions store. `Templates` checks the round trip of every template of the other tests.
struct StoredModelTests {
  private static let model = """
    {"files":[{"name":"t.yaml","spans":[3,5,2]}],"formats":["sam"],"resources":1,\
    "design":"@0 { summary 'a%20b nodes { outside { kind client do [ @0g { effect mail } ] } } }"}
    """

  private func load(_ model: String) -> LoadedGraph {
    Lab.load(Array("#headway-file \(model.utf8.count) (model)\n\(model)\n".utf8), file: "t.yaml")
  }

  @Test func `the first format is read`() {
    let loaded = load(Self.model)
    #expect(loaded.graph?.summary == "a b" && loaded.graph?.isOnPlatform == true)
    #expect(loaded.graphFileText?.contains("{effect: mail}  # guess, from t.yaml:3") == true)
  }

  @Test(
    arguments: [
      ("@0g", "@1g"), ("%20", "%zz"), ("3,5,2", "3,5"), ("3,5,2", "-3,5,2"), ("3,5,2", "99999999999,5,2"), (" ]", ""),
      ("kind client", "kind"), ("design", "other"), ("do [", "do" + String(repeating: " [", count: 1_000)),
    ] as [(String, String)])
  func `a damaged model is an error`(old: String, new: String) {
    let loaded = load(Self.model.replacing(old, with: new))
    #expect(loaded.graph == nil && loaded.diagnostics.map(\.code) == ["HW001"])
  }

  @Test func `an edit of the overlay has the same effect on the model as on the files`() throws {
    let overlay = "from: t.yaml\nsummary: \"@1 {größe} 5% 'a'\"\nnodes: {F: {do: [{effect: mail}]}}\n"
    let loaded = try Templates("Resources: {F: {Type: AWS::Lambda::Function}}", and: ["headway.yaml": overlay]).loaded
    let edited = [loaded, loaded.stored].map { design in
      let file = design.decoded.editable
      let text = String(decoding: file.bytes, as: UTF8.self).replacing("mail", with: "mail, key: id")
      return Lab.load(design.decoded.text(replacing: file, by: Array(text.utf8)), file: design.file).stored.graph
    }
    #expect(edited[0] != nil && edited[0] != loaded.graph && edited[0] == edited[1])
  }
}

extension LoadedGraph {
  /// Expects the same graph, guesses, findings and blind spots from the stored model.
  func expectRoundTrip() {
    guard graph != nil else { return }
    func problems(of design: LoadedGraph) -> [String] {
      let report = Lab.lint(design, RuleOptions())
      return (report.findings + report.diagnostics.filter { $0.topic == .unread || $0.topic == .undeployed }).map {
        "\($0.code) \($0.severity) \($0.subject) \($0.span.file ?? file):\($0.span.line):\($0.span.column)"
      }
    }
    let copy = stored
    #expect(copy.graph == graph)
    #expect(copy.graphFileText == graphFileText)
    #expect(problems(of: copy) == problems(of: self))
  }
}
