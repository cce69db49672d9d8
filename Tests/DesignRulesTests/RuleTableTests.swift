import DesignRules
import GraphFile
import LabTesting
import ProgressGraph
import Testing

/// `docs/rules.md` is made from the rules; `HEADWAY_ACCEPT=1` writes it anew.
@Suite struct RuleTableTests {
  private static let path = #filePath.split(separator: "/").dropLast(3).map { "/\($0)" }.joined() + "/docs/rules.md"

  @Test func theTableInTheDocumentationIsCurrent() {
    let text = Self.table
    if TextFile.acceptsChanges { #expect(TextFile.write(text, to: Self.path)) }
    #expect(TextFile.read(Self.path) == text, "run this test with HEADWAY_ACCEPT=1")
  }

  @Test func codesGoUpAndStandOnce() {
    let codes = RuleBook.guides.map(\.code)
    #expect(codes == codes.sorted() && Set(codes).count == codes.count)
  }

  @Test(arguments: RuleBook.guides.map(\.code))
  func aFileCanWaiveEveryRule(_ code: String) throws {
    let example = try #require(RuleBook.guide(to: code)).passing
    let text = example + "\nallow: [{rule: \(code), because: why}]\n"
    #expect(GraphReader.decode(text, file: "a.yaml").graph?.waivers.first?.rule == code)
  }

  @Test func aRuleThatDoesNotExistCannotBeWaived() {
    let known = Set(RuleBook.guides.map(\.code))
    for number in 100..<600 where !known.contains("HW\(number)") {
      let text = "nodes: {a: {do: [{write: b}]}}\nallow: [{rule: HW\(number), because: why}]\n"
      #expect(GraphReader.decode(text, file: "a.yaml").graph == nil, "HW\(number)")
    }
  }

  /// One line for each finding: what it is, why it matters and what to do about it.
  @Test(arguments: RuleBook.guides.map(\.code))
  func theGuideIsComplete(_ code: String) throws {
    let guide = try #require(RuleBook.guide(to: code))
    #expect(guide.title.count <= 60 && !guide.title.hasSuffix("."))
    #expect(guide.what.hasSuffix(".") && guide.why.hasSuffix("."))
    #expect(!guide.fix.isEmpty && guide.fix.count <= 130 && !guide.fix.hasSuffix("."))
    #expect(!guide.references.isEmpty && guide.references.allSatisfy { $0.contains("https://") })
  }

  private static var table: String {
    var text = """
      # Design rules

      What `headway lint` and `headway check` find in a graph file without running it. `headway explain HW201` tells the \
      whole trace of a rule, with a design that fails and one that passes. A finding that your team accepts goes into the \
      file's `allow` list, with the reason. This page is made from the rules (`Tests/DesignRulesTests`).

      | code | mistake | grade | looks for | do instead |
      |---|---|---|---|---|

      """
    for guide in RuleBook.guides {
      let cells = [guide.code, guide.title, guide.grade.rawValue, guide.what, guide.fix]
      text += "| " + cells.map { $0.split(separator: "|").joined(separator: "\\|") }.joined(separator: " | ") + " |\n"
    }
    return text
  }
}
