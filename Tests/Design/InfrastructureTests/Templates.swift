import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// Infrastructure files in memory, loaded as the program loads them from a folder.
struct Templates {
  let loaded: LoadedGraph

  init(_ first: String, in texts: [String: String]) throws {
    let bundle = Lab.bundle(Array((texts[first] ?? "").utf8), named: first) { name in
      texts[name].map { Array($0.utf8) }
    } list: { _ in
      texts.keys.sorted()
    }
    loaded = Lab.load(try #require(bundle), file: first)
    loaded.expectRoundTrip()
  }

  init(_ text: String, and others: [String: String] = [:]) throws {
    try self.init("t.yaml", in: others.merging(["t.yaml": text]) { $1 })
  }

  var design: String { loaded.graphFileText ?? "" }
  var report: GraphReport { Lab.check(loaded, CheckOptions(rules: RuleOptions())) }

  /// The lines of the notes that have these words.
  func notes(_ words: String) -> [Int] {
    Lab.lint(loaded, RuleOptions()).diagnostics.filter { $0.severity == .note && $0.message.contains(words) }.map(
      \.span.line)
  }

  /// All but notes, as `HW103 warning t.yaml:2`.
  var told: [String] {
    let report = Lab.lint(loaded, RuleOptions())
    return report.diagnostics.filter { $0.severity != .note }.map {
      "\($0.code) \($0.span.file ?? loaded.file):\($0.span.line)"
    }
      + report.findings.filter { !$0.isSuppressed }.map {
        "\($0.code) \($0.isGuess ? "guess" : $0.severity.rawValue) \($0.span.file ?? loaded.file):\($0.span.line)"
      }
  }
}
