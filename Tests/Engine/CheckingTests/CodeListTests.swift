import Checking
import DesignRules
import GraphFile
import LabEngine
import LabTesting
import Reporting
import Testing

/// `docs/codes.txt` holds every code that was ever given out. One that the program no longer has stays there as
/// `retired`, so that nobody gives it to something else. `HEADWAY_ACCEPT=1` adds new ones.
@Suite struct CodeListTests {
  private static let path = Repository.path("docs/codes.txt")
  private static let retired = "retired"

  private static let codes: [(code: String, meaning: String)] =
    DiagnosticCode.allCases.map { ($0.rawValue, String(describing: $0)) }
    + RuleBook.guides.map { ($0.code, $0.title) }
    + [.spans, .code, .budget, .check].flatMap(Article.written).map { ($0.code, $0.title) }

  @Test func noCodeMeansTwoThings() {
    #expect(Set(Self.codes.map(\.code)).count == Self.codes.count)
  }

  @Test func codesAreNeverUsedAgain() throws {
    let known = (TextFile.read(Self.path) ?? "").split(separator: "\n").map(String.init)
    var lines = Self.codes.map { "\($0.code) \($0.meaning)" }
    for line in known where !Self.codes.contains(where: { line.hasPrefix($0.code + " ") }) {
      lines.append("\(line.prefix(5)) \(Self.retired)")
    }
    lines.sort()
    for line in known where line.hasSuffix(" " + Self.retired) {
      #expect(lines.contains(line), "\(line.prefix(5)) meant something else once: take a code that is free")
    }
    if TextFile.acceptsChanges { #expect(TextFile.write(lines.joined(separator: "\n") + "\n", to: Self.path)) }
    #expect(known == lines || TextFile.acceptsChanges, "run this test with HEADWAY_ACCEPT=1 and look at the difference")
  }
}
