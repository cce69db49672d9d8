import DesignRules
import GraphFile
import Testing

/// A sound design for one rule, and the single edits that take its protection away.
struct RuleTwins {
  let code: String
  let design: String

  /// The design has no finding of the rule, and the waiver that an earlier release asked for is no finding either.
  func expectSound(after edits: KeyValuePairs<String, String> = [:], formerlyWaived subject: String? = nil) throws {
    let text = try edits.reduce(design) { try edited($0, $1.key, $1.value) }
    #expect(try !Self.findings(text).map(\.code).contains(code), "\(text)")
    guard let subject else { return }
    let waived = text + "\nallow: [{rule: \(code), on: \(subject), because: old}]"
    #expect(try Self.findings(waived).map(\.code) == Self.findings(text).map(\.code), "\(waived)")
  }

  /// Each edit alone brings the finding back.
  func expectFinding(afterEach edits: KeyValuePairs<String, String>) throws {
    for (old, new) in edits {
      #expect(try Self.findings(edited(design, old, new)).map(\.code).contains(code), "\(code): \(old) to \(new)")
    }
  }

  static func findings(_ text: String) throws -> [Finding] {
    let decoded = GraphReader.decode(text, file: "a.yaml")
    return RuleBook.judge(try #require(decoded.graph, "\(decoded.diagnostics.map(\.message)) in \(text)"))
  }

  private func edited(_ text: String, _ old: String, _ new: String) throws -> String {
    try #require(text.ranges(of: old).count == 1, "\(old) must occur once")
    return text.replacing(old, with: new)
  }
}
