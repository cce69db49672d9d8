import Foundation
import Testing

/// A bound in the manual names its constant in a comment, such as `200 <!-- CouplingStudy.mostPlaces -->`.
@Suite struct LimitTests {
  @Test func `each bound in the manual equals its constant`() throws {
    let files = try ProjectFiles.all()
    let sources = files.filter { $0.path.hasPrefix("Sources/") }
    let pages = files.filter { $0.path.hasSuffix(".md") }
    let bounds = pages.flatMap { $0.text.matches(of: #/([\d,]+) <!-- (\S+)\.(\w+) -->/#) }
    #expect(!bounds.isEmpty)
    for (_, number, file, constant) in bounds.map(\.output) {
      let declaration = " \(constant) = \(number.replacing(",", with: "_"))\n"
      let isDeclared = sources.contains { $0.path.hasSuffix("/\(file).swift") && $0.text.contains(declaration) }
      #expect(isDeclared, "\(file).\(constant) is not \(number)")
    }
  }
}
